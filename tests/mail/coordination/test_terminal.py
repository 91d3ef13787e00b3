"""Protocol 0.1, as coordination engines and other programs see it at the socket."""

import asyncio
import json
import os
import shutil
import socket
import stat
import subprocess
import sys
from collections.abc import AsyncIterator
from datetime import datetime
from pathlib import Path
from typing import Any

import pytest

from cli.in_process import run_command
from conftest import Post
from patience import PATIENCE_S
from postroom.coordination import CoordinationEngineAdapter, WakeRequest
from postroom.core.caller import read_process
from postroom.core.settings import OpencodeServer, Settings
from postroom.errors import Unavailable
from postroom.mail.coordination import socket as lines
from postroom.mail.coordination.socket import listen
from postroom.mail.delivery import opencode
from postroom.mail.delivery.tmux import Tmux
from postroom.queue.todos import service
from processes import until
from standins import reference_client
from standins.opencode import FakeOpencode
from standins.registry import Gita
from standins.simulated_tmux import also_simulated
from standins.terminal import Terminal

PING = b'{"op": "ping", "protocol": "0.1"}\n'


async def exchange(post: Post, sent: bytes) -> Any:
    """Write bytes on a connection of their own, and return the answer, or None if there was none."""

    def talk() -> bytes:
        with socket.socket(socket.AF_UNIX) as connection:
            connection.settimeout(PATIENCE_S)
            connection.connect(str(post.settings.terminal_socket))
            connection.sendall(sent)
            return b"".join(iter(lambda: connection.recv(65536), b""))

    return json.loads(await asyncio.to_thread(talk) or "null")


async def ask(post: Post, op: str, **fields: Any) -> Any:
    """Return the answer to an operation, or its error."""
    answer = await exchange(post, json.dumps({"op": op, "protocol": "0.1", **fields}).encode() + b"\n")
    return answer if answer["ok"] else answer["error"]


@pytest.mark.parametrize(
    ("line", "code", "field"),
    [
        (b"\n", "invalid", None),
        (b"[1]\n", "invalid", None),
        (b"\xff\n", "invalid", None),
        (b'{"op": "ping", "op": "ping"}\n', "invalid", None),
        (b'{"op": ["ping"]}\n', "invalid", "op"),
        (b'{"op": "dance"}\n', "invalid", "op"),
        (b'{"op": "ping", "protocol": "1.0"}\n', "unsupported_protocol", "protocol"),
        (b"{" * 1_000_000, "too_large", None),
        (b"{" * 200_000 + b"\n", "too_large", None),
    ],
)
async def test_a_wrong_line_is_answered(post: Post, line: bytes, code: str, field: str | None) -> None:
    error = (await exchange(post, line))["error"]
    assert (error["code"], error.get("field")) == (code, field)
    assert (await exchange(post, PING + PING))["ok"]


async def test_slow_silent_and_endless_programs_are_dropped(post: Post, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(lines, "LIMIT_S", 0.2)
    assert await exchange(post, b"") is None
    assert await exchange(post, b"{") is None
    _, writer = await asyncio.open_unix_connection(str(post.settings.terminal_socket))
    with pytest.raises(ConnectionError):
        while True:
            writer.write(b"{" * 65536)
            await writer.drain()
    assert (await exchange(post, PING))["ok"]


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can become another user")
async def test_another_user_is_refused(post: Post) -> None:
    path = post.settings.terminal_socket
    assert stat.S_IMODE(path.stat().st_mode) == 0o600
    for file in (path, path.parent):
        file.chmod(0o777)
    asking = "import os, socket, sys; os.setuid(65534); s = socket.socket(socket.AF_UNIX); s.connect(sys.argv[1]); "
    asking += "s.sendall(b'{}\\n'); print(s.recv(9999).decode())"
    process = await asyncio.create_subprocess_exec(
        sys.executable, "-c", asking, path.name, cwd=path.parent, stdout=subprocess.PIPE
    )
    assert json.loads((await process.communicate())[0])["error"]["code"] == "forbidden"


def test_a_socket_file_belongs_to_one_daemon(tmp_path: Path) -> None:
    path = tmp_path / "socket"
    with listen(path), pytest.raises(Unavailable, match="another daemon listens there"):
        listen(path)
    with listen(path):  # what the first one left behind is replaced
        assert stat.S_IMODE(path.stat().st_mode) == 0o600
    path.unlink()
    path.write_text("mine")
    with pytest.raises(Unavailable, match="another kind of file"):
        listen(path)
    assert path.read_text() == "mine"
    with pytest.raises(Unavailable, match="too long"):
        listen(tmp_path / ("x" * 120))


@pytest.fixture
async def fake() -> AsyncIterator[FakeOpencode]:
    async with FakeOpencode() as server:
        yield server


@pytest.fixture
def settings(settings: Settings, fake: FakeOpencode) -> Settings:
    settings.opencode = [OpencodeServer(url=fake.url)]
    return settings


@pytest.fixture(scope="module")
def registered(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder in which the real gita has registered two repositories."""
    gita = Gita(tmp_path_factory.mktemp("gita"))
    for name in ("alpha", "beta"):
        gita.repository(name)
    return gita.home


@pytest.fixture
def gita(registered: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Gita:
    """gita, with a copy of those repositories."""
    shutil.copytree(registered, tmp_path, dirs_exist_ok=True)
    registry = tmp_path / "gita/repos.csv"
    registry.write_bytes(registry.read_bytes().replace(bytes(registered), bytes(tmp_path)))
    gita = Gita(tmp_path)
    monkeypatch.setenv("GITA_PROJECT_HOME", str(tmp_path))
    return gita


async def test_a_client_written_from_the_contract_alone(post: Post, gita: Gita) -> None:
    script = Path(reference_client.__file__)
    words = [str(script), str(post.settings.terminal_socket), "alpha", "beta", "gamma"]
    process = await asyncio.create_subprocess_exec(sys.executable, "-I", *words, stderr=subprocess.PIPE)
    assert not (await process.communicate())[1].decode()


def wake(**changes: Any) -> dict[str, Any]:
    """Return the fields of a request to send."""
    return {"client_id": "engine", "idempotency_key": "1", "target_repo": "alpha", "body": "Wake up.", **changes}


async def register(post: Post, name: str, *repositories: str, **more: Any) -> str:
    return str((await ask(post, "register", name=name, repositories=repositories or ["alpha"], **more))["endpoint_id"])


async def test_who_is_silent_gets_nothing_until_the_next_heartbeat(post: Post, gita: Gita) -> None:
    endpoint = await register(post, "ann")
    await post.let_pass(61)
    [shown] = (await ask(post, "endpoints"))["endpoints"]
    assert (shown["endpoint_id"], shown["live"], shown["repositories"]) == (endpoint, False, ["alpha"])
    assert (await ask(post, "endpoints", live=True))["endpoints"] == []
    assert (await ask(post, "send", **wake()))["code"] == "unavailable"
    assert (await ask(post, "history"))["messages"] == []
    await ask(post, "heartbeat", endpoint_id=endpoint)
    await post.let_pass(1)
    assert (await ask(post, "send", **wake()))["endpoint_id"] == endpoint


@also_simulated
async def test_a_pane_that_has_just_closed_is_not_woken(post: Post, gita: Gita, terminal: Terminal) -> None:
    server, pid = terminal.tmux("display-message", "-p", "#{pid} #{pane_pid}").split()
    await register(post, "ann", place=f"tmux:{terminal.socket}:{server}:%0")
    terminal.tmux("kill-server")
    await until(lambda: read_process(int(pid)) is None)
    assert (await ask(post, "send", **wake()))["code"] == "unavailable"


async def test_nobody_has_gone_while_no_daemon_ran(post: Post, gita: Gita, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(service, "LONGEST_GAP_MS", 15_000)
    await register(post, "ann")
    await post.let_pass(3600)
    assert (await ask(post, "send", **wake()))["ok"]


@pytest.mark.parametrize("end", ["unregister", "silence"])
async def test_a_wake_follows_its_repository_to_the_next_agent(post: Post, gita: Gita, end: str) -> None:
    old = await register(post, "ann")
    sent = await ask(post, "send", **wake())
    if end == "unregister":
        await ask(post, "unregister", endpoint_id=old)
    else:
        await post.let_pass(61)
    assert await ask(post, "send", **wake()) == sent | {"deduplicated": True}
    new = await register(post, "bob", delivery_max_attempts=2)
    assert await ask(post, "send", **wake()) == sent | {"deduplicated": True, "endpoint_id": new}
    shown = (await ask(post, "message", message_id=sent["message_id"]))["message"]
    assert (shown["agent"], shown["max_attempts"]) == ("bob", 2)
    other = await register(post, "carl")
    assert (await ask(post, "send", **wake(endpoint_id=other)))["code"] == "conflict"
    assert await ask(post, "send", **wake()) == sent | {"deduplicated": True, "endpoint_id": new}


async def test_half_a_character_is_refused_by_name(post: Post, gita: Gita) -> None:
    await register(post, "ann")
    for field, value in [("body", "\ud800"), ("metadata", {"a": "\ud800"}), ("correlation_id", "\ud800")]:
        error = await ask(post, "send", **wake(**{field: value}))
        assert (error["code"], error["field"]) == ("invalid", field)


async def test_the_same_wake_many_times_at_once_is_one_message(post: Post, gita: Gita) -> None:
    await register(post, "ann")
    answers = await asyncio.gather(*[ask(post, "send", **wake()) for _ in range(20)])
    assert len({answer["message_id"] for answer in answers}) == 1
    assert [answer["deduplicated"] for answer in answers].count(False) == 1


async def test_repositories_are_those_that_gita_has_now(post: Post, gita: Gita) -> None:
    await register(post, "ann", "alpha", "beta")
    assert (await ask(post, "send", **wake(sender_repo="beta")))["ok"]
    gita.run("rename", "beta", "other name")
    assert (await ask(post, "send", **wake(sender_repo="beta")))["field"] == "sender_repo"
    assert (await ask(post, "send", **wake(idempotency_key="2", sender_repo="other name")))["ok"]
    (gita.home / "work" / "alpha" / ".git").rename(gita.home / "moved")
    assert (await ask(post, "send", **wake()))["field"] == "target_repo"
    file = gita.home / "gita" / "repos.csv"
    file.write_bytes(b"only a path\r\n")
    assert "cannot be read" in (await ask(post, "send", **wake()))["message"]
    file.unlink()
    assert "required = false" in (await ask(post, "send", **wake()))["hint"]


async def replay(post: Post, file: Path) -> tuple[int, list[tuple[str, str]]]:
    """Run `postroom replay`, and return its exit code, and the outcome and message of each line."""
    code, outcomes, _ = await run_command(post, "replay", str(file), "--json", agent="")
    return code, [(outcome["outcome"], outcome["message"]) for outcome in outcomes]


async def test_a_capture_is_replayed_once(post: Post, gita: Gita, tmp_path: Path) -> None:
    assert (await ask(post, "send", **wake(body="Nobody is there.")))["code"] == "unavailable"
    endpoint = await register(post, "ann")
    first = await ask(post, "send", **wake(metadata={"lease_id": "1", "api_key": "tk_secret"}))
    await ask(post, "send", **wake())
    await ask(post, "ack", message_id=first["message_id"])
    await ask(post, "history")
    file = post.settings.capture
    assert "tk_secret" not in file.read_text()
    capture = tmp_path / "copy.jsonl"
    capture.write_text(file.read_text() + "no JSON\n" + json.dumps({"request": {"op": "send"}, "answer": {}}) + "\n")
    await register(post, "bob")  # now the capture has to say who was meant
    code, outcomes = await replay(post, capture)
    assert [outcome for outcome, _ in outcomes] == [
        *("refused", "skipped", "sent", "deduplicated", "skipped", "refused", "refused")
    ]
    assert code == 1
    again = await replay(post, capture)
    assert again == (1, [("deduplicated" if way == "sent" else way, message) for way, message in outcomes])
    [sent] = (await ask(post, "history", client_id="tamq-replay"))["messages"]
    assert (sent["idempotency_key"], sent["endpoint_id"]) == (first["message_id"], endpoint)
    assert (await ask(post, "message", message_id=first["message_id"]))["message"]["state"] == "acknowledged"
    assert {way for way, _ in (await replay(post, file))[1]} == {"refused", "skipped", "deduplicated"}


async def test_a_full_disk_stops_the_capture_only(post: Post, gita: Gita, caplog: pytest.LogCaptureFixture) -> None:
    post.settings.capture.symlink_to("/dev/full")
    await register(post, "ann")
    assert (await ask(post, "send", **wake()))["ok"]
    assert [record.name for record in caplog.records] == ["postroom.mail.coordination.operations"]


async def shown(post: Post, id: str, *fields: str) -> tuple[Any, ...]:
    message = (await ask(post, "message", message_id=id))["message"]
    return tuple(message[field] for field in fields)


async def test_a_program_fetches_what_it_has_to_acknowledge(post: Post, gita: Gita) -> None:
    await register(post, "anna", delivery_ack_mode="acknowledged", delivery_max_attempts=2)
    id = (await ask(post, "send", **wake()))["message_id"]
    async with post.agent("anna") as anna:
        for attempt in (1, 2):
            [message] = (await anna.request("GET", "/v1/inbox"))["messages"]
            assert (message["id"], message["body"]) == (id, "Wake up.")
            assert await shown(post, id, "state", "attempt_count") == ("awaiting_ack", attempt)
            assert (await shown(post, id, "ack_deadline"))[0]
            await post.let_pass(31)
    assert await shown(post, id, "state", "last_failure_reason") == ("failed", "ack_timeout")
    assert (await ask(post, "send", **wake()))["state"] == "failed"
    assert (await ask(post, "history", state="failed"))["messages"][0]["message_id"] == id
    assert (await ask(post, "retry", message_id=id))["message"]["state"] == "pending"
    assert await shown(post, id, "attempt_count", "last_failure_reason") == (0, "it was not acknowledged in time")
    for _ in range(2):
        assert (await ask(post, "ack", message_id=id))["message"]["state"] == "acknowledged"
    assert (await ask(post, "retry", message_id=id))["code"] == "conflict"


async def test_a_session_gets_its_wake_when_it_is_idle(
    post: Post, gita: Gita, fake: FakeOpencode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(opencode, "STORED_S", 0.1)
    monkeypatch.setattr(opencode.Opencode, "delays", Tmux.delays)
    session = fake.session("a")
    session.works = True
    await register(post, "ann", place="ses_a", delivery_max_attempts=6)
    body = '{"op": "ack"} \x1b[201~ done'
    id = (await ask(post, "send", **wake(body=body)))["message_id"]
    await eventually(post, id, deferred_reason="is working")
    assert await shown(post, id, "state", "attempt_count", "body") == ("pending", 0, body)
    fake.silent.add("ses_a")
    session.works = False
    for attempt, wait_s in enumerate((5, 15, 60, 300, 300), 1):
        await eventually(post, id, attempt_count=attempt, lease_expires_at=None)
        error, *times = await shown(post, id, "last_failure_reason", "updated_at", "next_attempt_at")
        failed_at, next_at = map(datetime.fromisoformat, times)
        assert ("not stored" in error, (next_at - failed_at).total_seconds()) == (True, wait_s)
        await post.let_pass(wait_s)
    await eventually(post, id, state="failed", attempt_count=6, next_attempt_at=None)
    fake.silent.clear()
    await ask(post, "retry", message_id=id)
    await eventually(post, id, state="injected", attempt_count=1, acknowledged_at=None)
    assert f'msg_id="{id}"' in session.prompts[0]
    assert (await ask(post, "ack", message_id=id))["message"]["state"] == "acknowledged"


async def eventually(post: Post, id: str, **expected: Any) -> None:
    """Wait until a message is shown so."""
    async with asyncio.timeout(PATIENCE_S):
        while await shown(post, id, *expected) != tuple(expected.values()):
            await asyncio.sleep(0.02)


async def test_an_agent_that_is_attached_in_a_repository_is_woken_for_it(post: Post, gita: Gita) -> None:
    inner = gita.repository("alpha/inner")
    async with post.agent("ann") as ann:
        ann.http.headers["postroom-directory"] = str(inner / "src")
        endpoint = (await ann.request("POST", "/v1/agents", {}))["endpoint_id"]
    assert (await ask(post, "send", **wake(target_repo="inner")))["endpoint_id"] == endpoint
    assert (await ask(post, "send", **wake(idempotency_key="2")))["code"] == "unavailable"


async def test_the_page_about_the_protocol_shows_a_request_that_works(post: Post, gita: Gita) -> None:
    page = (Path(__file__).parents[3] / "docs/mail/coordination.md").read_text()
    request = json.loads(page.partition("```json\n")[2].partition("\n")[0])
    gita.repository(request["target_repo"])
    await register(post, "ann", request["target_repo"])
    assert (await exchange(post, json.dumps(request).encode() + b"\n"))["ok"]


async def test_an_agent_is_found_in_a_repository_that_gita_adds_or_renames_later(
    post, anna, bob, tmp_path, monkeypatch
):
    registry = Gita(tmp_path / "late")
    monkeypatch.setenv("GITA_PROJECT_HOME", str(registry.home))
    headers = {"postroom-directory": str(registry.home / "work/shop")}
    attached = (await anna.http.post("/v1/agents", json={}, headers=headers)).json()
    await bob.http.post("/v1/agents", json={"repositories": ["blog"]}, headers=headers)
    registry.repository("coordination-engine")
    registry.repository("shop")
    adapter = CoordinationEngineAdapter(post.settings.terminal_socket)
    sent = await asyncio.to_thread(adapter.wake, WakeRequest("shop", "Wake up.", "lease-1", "trigger-1"))
    assert sent["endpoint_id"] == attached["endpoint_id"]
    registry.run("rename", "shop", "store")
    sent = await ask(post, "send", client_id="engine", idempotency_key="2", target_repo="store", body="Wake up.")
    assert sent["endpoint_id"] == attached["endpoint_id"]
    endpoints = (await ask(post, "endpoints"))["endpoints"]
    assert [endpoint["repositories"] for endpoint in endpoints] == [["store"], ["blog"]]
