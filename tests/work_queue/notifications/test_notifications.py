"""Notifications, received by a real ntfy."""

import asyncio
import json
import os
import socket
import sys
from contextlib import closing

import apsw
import pytest
import tomlkit

from cli.in_process import run_command
from engines import on_sqlite
from patience import PATIENCE_S
from postroom.core.problem import Problem
from postroom.queue.notifications import service
from postroom.queue.notifications.sender import Sender
from postroom.queue.outbox.model import EffectFailed, PermanentFailure
from postroom.queue.todos.requests import Outcome
from postroom.server.monitoring.watcher import ProblemWatcher
from processes import client, free_port, serve, until
from work_queue.notifications.support import deliver, effects
from work_queue.outbox.support import PERSON, add, handle, problems, reaches
from work_queue.todos.support import act, claim


@pytest.fixture(autouse=True)
def long_bursts(monkeypatch):
    """Only the test's clock ends a burst."""
    monkeypatch.setattr(service, "JOIN_S", 100)


def write(file, url, **options):
    file.write_text(tomlkit.dumps({"notify": [{"name": "phone", "url": url, **options}]}))


async def configure(post, url, **options):
    write(post.settings.config, url, **options)
    await post.let_pass(0)


async def finish(agent, verb="fail", queue="q", title="Fix the cart"):
    todo = await agent.create(queue, title, max_attempts=1)
    await act(agent, await claim(agent, queue), verb)
    return todo


async def test_events_are_joined_with_links(post, anna, topic):
    await configure(post, topic.url, base_url="http://127.0.0.1:1/")
    await finish(anna, "complete")
    expired = await anna.create("q", "Hangs", max_attempts=1)
    await claim(anna, lease_s=10)
    await post.let_pass(11)
    await anna.create("q", "Unclear")
    asked = await claim(anna)
    question = Outcome(id=asked["id"], lease_id=asked["lease_id"], outcome="asked", note="Which\ncart?")
    await post.app.state.services.todos.leases.finish(PERSON, [question])
    stranger = await anna.create("q", "Hi @everyone", trusted=False)
    await post.app.state.services.blocking.require_approval({"q"})
    [message] = await deliver(post, topic)
    assert message["title"] == "Postroom: 1 question, 1 approval request, 1 dead letter"
    assert message["message"].split("\n\n") == [
        f"Question in q: Unclear\nWhich cart?\nhttp://127.0.0.1:1/todos/{asked['id']}",
        f"Approval needed in q: Hi @\u200beveryone\nhttp://127.0.0.1:1/todos/{stranger['id']}",
        f"Dead letter in q: Hangs\nthe lease ran out\nhttp://127.0.0.1:1/todos/{expired['id']}",
    ]


@on_sqlite
async def test_done_on_request_fits_in_one_message(post, anna, topic):
    await configure(post, topic.url, events=["done"], queues=["q"])
    await finish(anna)
    for queue in ["other", *["q"] * 15]:
        await finish(anna, "complete", queue, "🛒" * 500)
    [message] = await deliver(post, topic)
    assert message["title"] == "Postroom: 15 finished todos"
    assert "and 14 more" in message["message"]


async def test_two_watchers_notify_a_problem_once(post, topic):
    state = post.app.state.services
    await configure(post, topic.url)
    paused, stuck = (
        Problem(kind=kind, name="x", what="x", why="y", since=None, fix="") for kind in ("runner", "source")
    )
    current = [paused, stuck]
    state.monitor.checks.append(lambda: current)
    watchers = [ProblemWatcher(state.notifications, state.monitor) for _ in range(2)]

    async def titles_after(seconds):
        await post.let_pass(seconds)
        await asyncio.gather(*(watcher.check() for watcher in watchers))
        return [message["title"].removeprefix("Postroom: 1 ") for message in await deliver(post, topic)]

    assert await titles_after(0) == ["paused runner"]
    assert await titles_after(300) == ["paused runner", "problem"]
    current.remove(paused)
    assert await titles_after(3600) == ["paused runner", "problem"]
    current.append(paused)
    assert await titles_after(0) == ["paused runner", "problem", "paused runner"]


@on_sqlite
async def test_a_dead_effect_is_notified(post, topic):
    await configure(post, topic.url)
    handle(post, PermanentFailure("rejected"))
    await reaches(post, await add(post), "dead")
    [message] = await deliver(post, topic)
    assert message["message"].startswith("Dead letter in the outbox: Push the branch\nrejected")


@on_sqlite
async def test_a_bad_url_is_a_problem_and_loses_nothing(post, anna, topic, tmp_path, caplog):
    assert "no notifications are configured" in (await run_command(post, "notify", "test"))[2]
    await configure(post, f"file:{tmp_path}/url")
    reason = f"there is no file:{tmp_path}/url"
    await ProblemWatcher(post.app.state.services.notifications, post.app.state.services.monitor).check()
    assert {(each.kind, each.why) for each in await problems(post)} == {("notification", reason)}
    assert await run_command(post, "notify", "test") == (1, f"phone: {reason}\n", "")
    await finish(anna)
    await post.let_pass(100)
    await reaches(post, *await effects(post), "failed")
    (tmp_path / "url").write_text(f"\ufeff# my phone\r\n {topic.url}\r\n")
    await deliver(post, topic)
    assert await run_command(post, "notify", "test") == (0, "phone: sent\n", "")
    assert [each["title"] for each in topic.messages()] == ["Postroom: 1 dead letter", "Postroom: test"]
    assert topic.name not in caplog.text
    assert topic.name not in str([await post.app.state.services.todos.get(PERSON, id) for id in await effects(post)])


@pytest.mark.parametrize(
    ("url", "reason"),
    [
        ("hunter2", "must begin with a service"),
        ("nfty://127.0.0.1/hunter2", "no service nfty://"),
        ("https://127.0.0.1/hunter2", "names no service"),
        ("tgram://hunter2", "missing or malformed"),
        ("env:POSTROOM_NO_SUCH_URL", "there is no env:POSTROOM_NO_SUCH_URL"),
    ],
)
def test_a_bad_url_is_explained_and_not_shown(url, reason):
    with pytest.raises(EffectFailed, match=reason) as failure:
        Sender(url)
    assert "hunter2" not in str(failure.value)


def test_a_failed_send_gives_the_reason_without_the_url(ntfy):
    for address, reason in ((ntfy, "error=4"), (f"127.0.0.1:{free_port()}", "Connection error")):
        with pytest.raises(EffectFailed, match=reason) as failure:
            Sender(f"ntfy://ann:hunter2@{address}/hunter3?mode=private&image=no").send(title="x", body="ü" * 3000)
        assert "hunter" not in str(failure.value)


def skip_waits(data):
    """End the delays and leases in the database of a stopped daemon."""
    with closing(apsw.Connection(str(data / "postroom.db"))) as database:
        for column in ("available_at", "renewed_at"):
            database.execute(f"update todos set {column} = 1 where {column} is not null")


@pytest.mark.matrix
async def test_a_dead_letter_is_notified_although_the_daemon_is_killed(tmp_path, topic, capfd):
    """Killed once after the commit, and once during a send that gets no answer."""
    write(tmp_path / "postroom.toml", "env:PHONE")
    with serve(tmp_path, PHONE=f"nfty://127.0.0.1/{topic.name}"):
        async with client(tmp_path, "anna") as anna:
            await anna.request("POST", "/v1/notifications/test")
            todo = await finish(anna)
    skip_waits(tmp_path)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        silent.settimeout(PATIENCE_S)
        with serve(tmp_path, PHONE=f"json://127.0.0.1:{silent.getsockname()[1]}"):
            connection, _ = silent.accept()
        connection.close()
    skip_waits(tmp_path)
    with serve(tmp_path, PHONE=topic.url):
        await until(topic.messages)
    [message] = topic.messages()
    assert message["message"].endswith(f"/todos/{todo['id']}")
    assert "nfty://" not in capfd.readouterr().err
    assert not any(topic.name.encode() in file.read_bytes() for file in tmp_path.glob("postroom.db*"))


async def test_an_embedded_workers_dead_letters_are_notified_without_its_secrets(post, anna, topic):
    await configure(post, topic.url)
    for title in ("First", "Second"):
        await anna.create("q", title, max_attempts=1)
    handler = "def fail(todo):\n    raise OSError('shop-7f3a9c1e5b: postgresql://shop:hunter2@db/shop')\n"
    (post.settings.data / "tasks.py").write_text(handler)
    words = ["worker", "tasks:fail", "--queue", "q", "--until-empty", "--database", post.settings.database]
    variables = os.environ | {"SHOP_API_TOKEN": "shop-7f3a9c1e5b"}
    worker = await asyncio.create_subprocess_exec(
        sys.executable, "-m", "postroom", *words, cwd=post.settings.data, env=variables
    )
    await asyncio.wait_for(worker.wait(), PATIENCE_S)
    [message] = await deliver(post, topic)
    assert message["title"] == "Postroom: 2 dead letters"
    assert "OSError: [redacted]: postgresql://shop:[redacted]@" in message["message"]
    status = json.dumps(await anna.request("GET", "/v1/status"))
    assert "hunter2" not in status
    assert "7f3a9c1e5b" not in status
