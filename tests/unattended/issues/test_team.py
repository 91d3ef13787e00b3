"""Several daemons in the test's process, on one database or on two. `model/team.py` has real processes."""

import asyncio
import time
from concurrent.futures import Future
from contextlib import asynccontextmanager
from dataclasses import replace
from types import SimpleNamespace
from urllib.parse import urlsplit

import pytest

from asgi_server import serve_app
from cli import in_process
from conftest import Post
from patience import PATIENCE_S
from postroom.core.settings import Settings
from postroom.forges.errors import Temporary
from postroom.queue.outbox import worker
from postroom.queue.outbox.model import EffectFailed
from postroom.queue.todos.requests import NewTodo
from postroom.server.app import create_app
from postroom.unattended.issues.effects import DAEMON
from postroom.unattended.runners.machines import logs, service
from processes import until
from standins.forges.web import serve
from unattended.issues import agent
from unattended.issues.marks import on
from unattended.issues.publishing.project import FIX, STATUS_MARKER, configure, settle

on_postgres = pytest.mark.parametrize("database_url", ["postgresql"], indirect=True)
LOST_S = 901


@pytest.fixture(autouse=True)
def prompt_heartbeats(monkeypatch):
    monkeypatch.setattr(service, "BEAT_EVERY_S", 0)
    monkeypatch.setattr(service, "GRACE_S", 0)


@pytest.fixture
def issue(hosted):
    issue = hosted.open_issue()
    hosted.label(issue)
    return issue


@pytest.fixture
def machine(tmp_path, database_url, tables, hosted, collaborators):
    """Return a function that runs a machine's daemon, which has polled once."""

    @asynccontextmanager
    async def run(name, script=FIX, *, database=database_url, pusher=collaborators.pusher, **runner):
        data = tmp_path / name
        data.mkdir(exist_ok=True)
        polling = {"repositories": [hosted.name], "poll": True, "poll_interval_s": 3600, "respond_to": "comments"}
        configure(data, hosted, runner={"name": name, **runner}, require_label=True, **polling)
        (data / "agent").write_text(f"cat > {data}/task-$POSTROOM_RUN; {script}")
        settings = Settings(data=data, database=database, config=data / "postroom.toml", machine=name)
        app = create_app(settings, replace(collaborators, pusher=pusher))
        async with app.router.lifespan_context(app), serve_app(app, settings.socket):
            await sql(app.state.services, "update poll_leases set expires_at = 0")
            await app.state.services.polling.poll_now("forge")
            yield Post(app, settings)

    return run


async def sql(state, statement):
    return await state.database.transaction(lambda tx: tx.execute(statement))


def offline(request):
    raise Temporary("the network is down")


def tasks(post):
    return [file.read_text() for file in sorted(post.settings.data.glob("task-*"))]


async def answer(post, text):
    [(todo_id,)] = await sql(post.app.state.services, "select id from todos where blocked = 'answer'")
    async with post.agent(None) as admin:
        await admin.answer(todo_id, text)


async def test_the_unpublished_work_of_a_lost_machine_is_done_again_before_newer_work(machine, hosted, issue):
    async with machine("laptop", agent.ask("Which color?"), pusher=offline) as laptop:
        await settle(laptop)
        (laptop.settings.data / "agent").write_text("echo laptop > abandoned")
        await answer(laptop, "Turquoise")
        assert await settle(laptop) == ["the network is down."]
    hosted.comment(issue, "Round the corners too")
    async with machine("server") as server:
        await server.let_pass(LOST_S)
        assert await settle(server) == []
        runs = await sql(
            server.app.state.services,
            "select kind, machine, work_state from runs join todos on todos.id = todo_id order by started_at",
        )
    assert runs == [
        ("issue", "laptop", "abandoned"),
        ("issue", "laptop", "abandoned"),
        ("issue", "server", "pushed"),
        ("feedback", "server", "pushed"),
    ]
    assert "answered: Turquoise" in tasks(server)[0]
    [pull] = hosted.pulls()
    assert "abandoned" not in hosted.files(pull.head)
    assert any("doing it again" in comment.body for comment in hosted.comments(issue))


@on("github")
@pytest.mark.real_push
async def test_a_machine_that_wakes_just_before_its_push_pushes_nothing(machine, hosted, issue, pusher, monkeypatch):
    monkeypatch.setattr(worker, "HEARTBEAT_S", 3600)
    asleep = Future()
    awake = Future()
    refusal = Future()

    def suspended(request):
        asleep.set_result(None)
        awake.result(PATIENCE_S)
        try:
            return pusher(request)
        except EffectFailed as error:
            refusal.set_result(str(error))
            raise

    async with machine("laptop", pusher=suspended) as laptop:
        await until(asleep.done)
        await sql(laptop.app.state.services, "update todos set lease_id = 'ls_other' where kind = 'publish'")
        awake.set_result(None)
        await until(refusal.done)
    assert refusal.result() == "another attempt has taken over"
    assert list(hosted.branches()) == ["main"]


@on("github")
@pytest.mark.real_push
async def test_a_machine_that_wakes_during_its_push_interrupts_git(machine, hosted, issue, pusher, monkeypatch):
    monkeypatch.setattr(worker, "HEARTBEAT_S", 3600)
    refusal = Future()

    def sleep_for_an_hour(request):
        if request.query.get("service") == "git-receive-pack":
            monkeypatch.setattr(worker, "time", SimpleNamespace(time=lambda: time.time() + 3600))
            refusal.result(PATIENCE_S)
        return hosted.server.answer(request)

    def suspended(request):
        with serve(sleep_for_an_hour) as url:
            address = url + urlsplit(request.url).path
            try:
                return pusher(replace(request, url=address, base_url=address))
            except Temporary as error:
                refusal.set_result(str(error))
                raise

    async with machine("laptop", pusher=suspended):
        await until(refusal.done)
    assert refusal.result() == "git push was interrupted"
    assert list(hosted.branches()) == ["main"]


async def test_mail_that_only_a_lost_machine_has_read_is_in_the_next_task(machine, hosted, issue, tmp_path):
    sent = tmp_path / "sent"
    script = f"until test -e {sent}; do sleep 0.02; done; {agent.READ_MAIL} > mail; {FIX}"
    async with machine("laptop", script, pusher=offline) as laptop, laptop.agent(None) as admin:
        await until(lambda: tasks(laptop))
        await admin.send("Use turquoise", recipient="laptop")
        sent.touch()
        await settle(laptop)
    hosted.comment(issue, "Round the corners too")
    async with machine("server") as server:
        await server.let_pass(LOST_S)
        assert await settle(server) == []
    redone, follow_up = tasks(server)
    assert "for whom you work:\n\n> Use turquoise" in redone
    assert "turquoise" not in follow_up


async def test_the_commits_of_a_person_on_a_lost_machine_are_named(machine, hosted, issue):
    async with machine("laptop", pusher=offline) as laptop:
        await settle(laptop)
        [(commit,)] = await sql(laptop.app.state.services, "update runs set taken_by = 'admin' returning head_commit")
    async with machine("server") as server:
        await server.let_pass(LOST_S)
        await settle(server)
        [problem] = (await server.app.state.services.monitor.status(DAEMON)).problems
    assert f"the commits of admin are on the machine laptop, which was lost. Push {commit}" in problem.why
    assert tasks(server) == []


async def test_a_message_that_only_a_lost_machine_has_acted_on_becomes_a_follow_up(machine, issue):
    async with machine("laptop", pusher=offline) as laptop:
        await settle(laptop)
        message = "select 'msg_1', id, 'admin', 'Use turquoise', 'delivered', null, 0 from runs"
        await sql(laptop.app.state.services, f"insert into steering {message}")
    async with machine("server") as server:
        await server.let_pass(LOST_S)
        await until(lambda: any("Use turquoise" in task for task in tasks(server)))
        assert await settle(server) == []


async def test_an_agent_is_told_that_the_files_of_another_machine_are_missing(machine, issue):
    async with machine("laptop", "touch draft" + agent.ask("Is draft right?")) as laptop:
        await settle(laptop)
    async with machine("server") as server:
        await answer(server, "Yes")
        await server.let_pass(LOST_S)
        await settle(server)
    [task] = tasks(server)
    assert "Your branch has only what was pushed" in task
    assert "`git log` shows" not in task


async def test_a_catch_up_without_its_work_becomes_that_work_again(machine, hosted, issue, pusher):
    def overtaken(request):
        hosted.commit(request.run.branch, {"theirs": ""})
        return pusher(request)

    async with machine("laptop", pusher=overtaken, runs_an_hour=1) as laptop:
        state = laptop.app.state.services
        with state.database.signals.watch() as changes:
            async with asyncio.timeout(PATIENCE_S):
                while not await sql(state, "select 1 from todos where kind = 'publish' and state = 'done'"):
                    await changes.get()
    async with machine("server") as server:
        await server.let_pass(LOST_S)
        assert await settle(server) == []
    [task] = tasks(server)
    assert "Postroom has combined" not in task
    [pull] = hosted.pulls()
    assert {"cart", "theirs"} <= set(hosted.files(pull.head))


@on_postgres
async def test_an_answer_waits_for_the_machine_that_has_the_files(machine, hosted, issue):
    async with machine("laptop", "touch draft" + agent.ask("Is draft right?")) as laptop:
        await settle(laptop)
    async with machine("server") as server:
        await answer(server, "Yes")
        hosted.label(hosted.open_issue("A later issue"))
        await server.app.state.services.polling.poll_now("forge")
        await until(hosted.pulls)
        await server.let_pass(61)
        waiting = await server.app.state.services.board.get(DAEMON, f"{hosted.name}{issue}")
        assert waiting.wait_cause == "machine"
        await server.let_pass(-61)  # the other daemon has the real time
        async with machine("laptop"):
            await until(lambda: len(hosted.pulls()) == 2)
    later, answered = hosted.pulls()
    assert later.title == "A later issue"
    assert "draft" in hosted.files(answered.head)


@on_postgres
async def test_each_machine_shows_the_others_and_the_logs_of_their_runs(machine, issue, monkeypatch):
    monkeypatch.setattr(logs, "PART_BYTES", 5)
    async with machine("laptop") as laptop:
        await settle(laptop)
        await until(lambda: not any(laptop.settings.data.glob("runs/*.json")))
        await laptop.app.state.services.runners.shared_logs.upload_new()
    async with machine("server") as server, server.agent(None) as admin:
        [run] = await admin.request("GET", "/v1/runs")
        assert run["machine"] == "laptop"
        assert await admin.request("GET", f"/v1/runs/{run['id']}/log") == "Fixed the cart.\n"
        for seconds, grace_s, expected in [(0, 0, "online"), (61, 0, "away"), (LOST_S, 3600, "away"), (0, 0, "lost")]:
            monkeypatch.setattr(service, "GRACE_S", grace_s)
            await server.let_pass(seconds)
            status = await admin.request("GET", "/v1/status")
            assert {entry["name"]: entry["state"] for entry in status["machines"]} == {
                "laptop": expected,
                "server": "online",
            }


async def problems(post):
    await post.app.state.services.polling.poll_now("forge")
    return [problem.what for problem in (await post.app.state.services.monitor.status(DAEMON)).problems]


async def test_two_installations_report_each_other(machine, hosted, issue):
    expected = [f"another installation of Postroom also works on {hosted.name}"]
    async with machine("first") as first:
        await settle(first)
        hosted.comment(issue, f"Postroom: queued.\n\n{STATUS_MARKER}", by="stranger")
        assert await problems(first) == []
        async with machine("second", database="") as second:
            await settle(second)
            assert await problems(second) == expected
        assert await problems(first) == expected
        await first.let_pass(2 * 86_400)
        assert await problems(first) == []


@pytest.mark.parametrize(
    ("is_polled_first", "database_url"),
    [(True, "sqlite"), (False, "sqlite"), (True, "postgresql")],
    indirect=["database_url"],
)
async def test_a_restored_backup_edits_its_status_comment_and_still_notices_others(
    machine, hosted, issue, database_url, tmp_path, is_polled_first
):
    def command(*words):
        in_process.postroom(tmp_path / "first", *words, POSTROOM_DATABASE=database_url)

    async def work(post):
        new = NewTodo(queue="desk", title="Fix", subject=f"{hosted.kind}:{hosted.name}{issue}")
        await post.app.state.services.todos.create(DAEMON, [new], source="forge")
        assert await settle(post) == []

    hosted.unlabel(issue)
    async with machine("first") as first:
        command("backup", tmp_path / "backup")
        hosted.label(issue)
        await first.app.state.services.polling.poll_now("forge")
        await settle(first)
    if not is_polled_first:  # polls pass over the status comment of an issue without the label
        hosted.unlabel(issue)
    command("restore", tmp_path / "backup", "--replace")
    async with machine("first") as restored:
        await work(restored)
        [status] = hosted.comments(issue)
        assert "queued" in status.body
        assert await problems(restored) == []

        hosted.server.let_pass(120)
        hosted.label(later := hosted.open_issue())
        hosted.comment(later, f"Postroom: queued.\n\n{STATUS_MARKER}", by="bot")
        assert await problems(restored) == [f"another installation of Postroom also works on {hosted.name}"]


@on_postgres
async def test_an_installation_that_has_joined_is_no_longer_reported(machine, hosted, issue):
    async with machine("first") as first:
        await settle(first)
        async with machine("second", database="") as second:
            await settle(second)
        assert len(await problems(first)) == 1
        posted_at = hosted.server.now().timestamp()  # the stand-in's clock runs ahead
        await until(lambda: time.time() > posted_at)
        async with machine("second") as second:
            await second.app.state.services.runners.tick()  # its first heartbeat
            assert await problems(first) == []
