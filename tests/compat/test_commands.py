"""The commands of release 0.1 that need more than the recorded session: panes, streams, files and the MCP bridge."""

import json
import select
import shlex
import subprocess
import tomllib
from contextlib import contextmanager
from pathlib import Path

import pytest

from cli.in_process import invoke
from patience import PATIENCE_S
from postroom.cli.v0_1.differences import DEMOS
from processes import serve
from release_commands_0_1 import session_environment
from requirements import require


class Shell:
    def __init__(self, variables):
        self.variables = variables
        self.home = Path(variables["HOME"])

    def run(self, line, **variables):
        options = {"cwd": self.home, "env": self.variables | variables, "timeout": 30}
        return subprocess.run(line, shell=True, capture_output=True, text=True, **options)

    def invoke(self, words, **variables):
        """Run one command in this process."""
        return invoke(*shlex.split(words), variables=self.variables | variables, folder=self.home)

    def json(self, words, **variables):
        done = self.invoke(f"{words} --json", **variables)
        assert done.returncode == 0, done.stderr
        return json.loads(done.stdout)

    @contextmanager
    def start(self, line, **variables):
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "bufsize": 0}
        with subprocess.Popen(shlex.split(line), cwd=self.home, env=self.variables | variables, **pipes) as process:
            try:
                yield process
            finally:
                process.kill()


@pytest.fixture(scope="module")
def shell(tmp_path_factory):
    home = tmp_path_factory.mktemp("home")
    with session_environment(home) as variables, serve(home / "data", **variables):
        yield Shell(variables)


def rpc(bridge, method, **params):
    bridge.stdin.write(json.dumps({"jsonrpc": "2.0", "id": 1, "method": method, "params": params}).encode() + b"\n")
    return json.loads(bridge.stdout.readline())["result"]


def test_current_commands_neither_import_nor_show_the_old_ones(shell):
    assert "postroom.cli.v0_1" not in shell.run("postroom todo list", PYTHONVERBOSE="1").stderr
    assert "--to " not in shell.invoke("send --help").stdout
    assert "endpoints" not in shell.invoke("--help").stdout


@pytest.mark.parametrize(
    ("words", "code", "error"),
    [
        ("send bob", 2, "Missing argument 'TEXT'"),
        ("send --to bob", 2, "exactly one of TEXT, --file"),
        ("send --to bob Hello --ttl soon", 2, "'soon' is not a duration"),
        ("todo add builds Build --priority 500", 2, "--priority"),
        ("channel lisst", 2, "postroom channel list"),
        ("mcp --token-file /dev/null", 1, "/dev/null is empty"),
        ("demo duo", 1, str(DEMOS)),
    ],
)
def test_an_error_comes_from_the_release_that_was_meant(shell, words, code, error):
    done = shell.invoke(words)
    assert done.returncode == code
    assert error in done.stderr


def test_current_commands_work_with_the_old_api_selected(shell):
    assert shell.json("todo create builds Build", POSTROOM_API="0.1")["title"] == "Build"


def test_stdin_reaches_an_old_command_and_its_request_id_is_idempotent(shell):
    line = """echo '{"pr": 42}' | postroom todo add builds Build --payload - --request-id one --json"""
    first, second = (json.loads(shell.run(line).stdout)["todo"]["id"] for _ in range(2))
    assert first == second
    assert shell.json(f"todo show {first}")["payload"] == {"pr": 42}


@pytest.mark.matrix
def test_a_pane_sends_under_its_attached_name_and_detaches_itself(shell):
    require("tmux")
    script = "postroom attach --name ann; postroom send --to boss Hello; postroom detach; tmux wait -S done; cat"
    tmux = f"tmux -f /dev/null -S {shell.home}/tmux"
    try:
        shell.run(f"{tmux} new -d '{script}' \\; wait done")
        assert "detached" in shell.run(f"{tmux} capture-pane -p").stdout
        assert shell.json("inbox --for boss")["messages"][0]["from"] == "ann"
        attached = shell.json("attach --name ben --pane %0 --tmux-socket tmux")["endpoint"]
        assert shell.json("detach --pane %0 --tmux-socket tmux")["endpoint"]["id"] == attached["id"]
    finally:
        shell.run(f"{tmux} kill-server")


def test_attach_stay_detaches_when_terminated(shell):
    with shell.start("postroom attach --inbox --name guest --stay") as process:
        assert b"attached" in process.stdout.readline()
        process.terminate()
        assert process.wait(PATIENCE_S) == 0
    assert shell.json("endpoints --name guest") == {"endpoints": []}


def test_tail_ends_after_its_count(shell):
    with shell.start("postroom tail --queue watched --what todo --count 1 --json") as tail:
        while not select.select([tail.stdout], [], [], 0.1)[0]:
            shell.json("todo create watched Build")
        assert json.loads(tail.stdout.read())["what"] == "todo.created"


def test_tail_follows_a_todo_by_its_short_id(shell):
    id = shell.invoke("todo add followed Build").stdout.split()[0]
    with shell.start(f"postroom tail {id} --count 1") as tail:
        while not select.select([tail.stdout], [], [], 0.1)[0]:
            shell.invoke(f"todo claim {id}")
            shell.invoke(f"todo release {id}")
        assert b"followed" in tail.stdout.read()


def test_the_bridge_starts_from_the_entry_that_setup_wrote(shell):
    (shell.home / "own.token").write_text(shell.json("token create own")["token"] + "\n")
    line = f"postroom mcp --channel --url unix://{shell.home}/data/postroom.sock --token-file own.token"
    id = shell.json("todo create bridged Build")["id"]
    with shell.start(f"{line} --name cleo --subscribe news", POSTROOM_DATA="elsewhere") as bridge:
        client = {"name": "test", "version": "1"}
        rpc(bridge, "initialize", protocolVersion="2025-06-18", capabilities={}, clientInfo=client)
        assert not rpc(bridge, "tools/call", name="claim_next", arguments={"queues": ["bridged"]}).get("isError")
        assert shell.json(f"todo show {id}")["owner"] == "cleo"
        bridge.stdin.write(b'{"jsonrpc": "2.0", "method": "notifications/initialized"}\n')
        while not select.select([bridge.stdout], [], [], 0.1)[0]:
            shell.json("send --channel news Deployed")
        assert "Deployed" in json.loads(bridge.stdout.readline())["params"]["content"]


def test_a_bridge_without_a_name_gets_the_work_and_mail_of_its_token(shell):
    (shell.home / "plain.token").write_text(shell.json("token create plain")["token"])
    shell.json("todo create assigned Build --for plain")
    with shell.start("postroom mcp --token-file plain.token") as bridge:
        client = {"name": "test", "version": "1"}
        rpc(bridge, "initialize", protocolVersion="2025-06-18", capabilities={}, clientInfo=client)
        claimed = rpc(bridge, "tools/call", name="claim_next", arguments={"queues": ["assigned"], "wait_s": 0})
        assert [todo["owner"] for todo in claimed["structuredContent"]["todos"]] == ["plain"]
        assert rpc(bridge, "tools/call", name="swarm_read", arguments={})["structuredContent"]["mailbox"] == "plain"


def test_setup_writes_only_on_request_and_revokes_the_token_with_its_last_entry(shell, tmp_path):
    project, secret = tmp_path / ".codex/config.toml", shell.home / "data/clients/codex.token"
    shell.json(f"setup codex --project {tmp_path}")
    assert not project.exists()
    for words in (f"--project {tmp_path}", f"--project {tmp_path}", "--http"):
        shell.json(f"setup codex {words} --write")
    arguments = tomllib.loads(project.read_text())["mcp_servers"]["postroom"]["args"]
    assert arguments == ["mcp", "--url", f"unix:{shell.home}/data/postroom.sock", "--token-file", str(secret)]
    assert secret.stat().st_mode & 0o777 == 0o600
    url = tomllib.loads((shell.home / ".codex/config.toml").read_text())["mcp_servers"]["postroom"]["url"]
    access = {"POSTROOM_URL": url.removesuffix("/mcp"), "POSTROOM_TOKEN": secret.read_text()}
    shell.json("setup codex --remove --write")
    assert shell.invoke("todo list", **access).returncode == 0
    shell.json(f"setup codex --project {tmp_path} --remove --write")
    assert shell.invoke("todo list", **access).returncode == 1
    assert not project.exists()


def test_completion_is_installed_once(shell):
    shell.run("postroom --install-completion; postroom --install-completion", SHELL="/bin/bash")
    assert (shell.home / ".bashrc").read_text().count("postroom completion bash") == 1
