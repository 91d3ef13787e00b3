"""`postroom run` with the real agent programs, in a home that has never seen Postroom (`make test-agents`)."""

import sys

import pytest

from postroom.core.process import read_process
from processes import free_port, serve, wait_until
from system.user import User

pytestmark = pytest.mark.agents

CLAIM = ("claim_next", {"wait_s": 0})
COMPLETE = ("complete", {"id": "$td", "lease_id": "$ls", "result": "built"})
RUN = "postroom run --yes"
NO_TMUX = "env -u TMUX -u TMUX_PANE"
CLAUDE = "claude --permission-mode default"
CODEX = "codex --sandbox danger-full-access"
SLOW_POSTROOM = f"""#!{sys.executable}
import sys, time
from postroom.cli.main import main
time.sleep(6 if sys.argv[1] == "mcp" else 0)
main()
"""


@pytest.fixture
def user(tmp_path_factory):
    user = User(tmp_path_factory.mktemp("home"))
    yield user
    user.close()


def test_one_command_and_one_answer_give_an_agent_that_does_todos_without_tmux(user):
    user.model.script = [CLAIM, COMPLETE, "It is built."]
    pane = user.open(f"{NO_TMUX} postroom run -- {CLAUDE}")
    user.see(pane, "Go ahead?")
    user.tmux("send-keys", "-t", pane, "Enter")
    user.see(pane, "Claude Code v")
    user.ask("todo create inbox Build")
    assert user.wait_for_todo("done")["owner"] == "shop"
    user.see(pane, "It is built.")
    user.wake("shop", "Is the release out?")


def test_three_programs_that_start_at_once_are_all_connected(user):
    user.model.script = [("send_message", {"to": "boss", "body": "Here I am"}), "It is sent."]
    programs = {"ann": CLAUDE, "bob": CLAUDE, "cat": "opencode"}
    panes = [user.open(f"{RUN} --name {name} --channel team -- {program}") for name, program in programs.items()]
    user.see(panes[0], "Claude Code v")
    wait_until(lambda: sum(bool(agent["channels"]) for agent in user.ask("agents")) == 3)
    user.ask("send channel:team Hello")
    for pane in panes:
        user.see(pane, "It is sent.")
    assert user.home.run("postroom inbox boss").count("Here I am") == 3


@pytest.mark.parametrize(
    ("command", "shell"),
    [
        ("claude 'Build it' -p --permission-mode default --allowedTools Bash", "Bash"),
        ("claude -p --permission-mode default --allowed-tools Bash -- 'Build it'", "Bash"),
        ("copilot -p 'Build it' --allow-tool shell --allow-tool write", "bash"),
        ("qwen 'Build it' --auth-type openai --approval-mode auto-edit --allowed-tools Shell", "run_shell_command"),
        ("codex exec --skip-git-repo-check --sandbox danger-full-access 'Build it'", "exec_command"),
    ],
)
def test_the_users_prompt_and_approvals_still_count(user, command, shell):
    user.let_codex_wait_for_tools()
    argument = "cmd" if shell == "exec_command" else "command"
    user.model.script = [CLAIM, (shell, {argument: "touch built", "description": "Build"}), COMPLETE, "It is built."]
    user.home.run("postroom serve --background; postroom todo create builds Build")
    print(user.home.run(f"{RUN} -- {command} < /dev/null"))
    assert "Build it" in str(user.model.asked[0])
    assert (user.home.shop / "built").exists()
    assert user.ask("todo show @last")["state"] == "done"


@pytest.mark.parametrize("program", ["claude", "codex", "copilot", "qwen"])
def test_a_subcommand_still_works(user, program):
    assert "postroom" in user.home.run(f"{RUN} -- {program} mcp list")


@pytest.mark.parametrize("command", [CLAUDE, "codex --dangerously-bypass-hook-trust"])
def test_a_todo_that_waits_is_announced_only_when_slow_tools_are_there(user, command):
    user.model.script = [CLAIM, COMPLETE, "It is built."]
    slow = user.folder / "bin/postroom"
    slow.write_text(SLOW_POSTROOM)
    slow.chmod(0o700)
    user.home.run("postroom serve --background; postroom todo create inbox Build")
    user.open(f"{RUN} -- {command}")
    user.wait_for_todo("done")


def test_codex_uses_a_remote_daemon(user, tmp_path):
    user.let_codex_wait_for_tools()
    user.model.script = [CLAIM, COMPLETE, "It is built."]
    port = free_port()
    with serve(tmp_path, "--port", port):
        token = (tmp_path / "admin-token").read_text()
        user.home.environment |= {"POSTROOM_URL": f"http://127.0.0.1:{port}", "POSTROOM_TOKEN": token}
        user.ask("todo create inbox Build")
        user.trust_hooks(user.open(f"{RUN} --name cat -- codex Go"))
        assert user.wait_for_todo("done")["owner"] == "cat"
    assert not (user.folder / "data/postroom.sock").exists()


def test_codex_is_woken_without_tmux_after_its_first_prompt(user):
    user.model.script = ["Good morning."]
    pane = user.open(f"{NO_TMUX} {RUN} -- codex Hello")
    user.trust_hooks(pane)
    user.see(pane, "Good morning.")
    user.wake("shop", "Is the release out?")


def test_codex_keeps_its_name_beside_another_one_in_the_folder(user):
    user.let_codex_wait_for_tools()
    user.model.script = [CLAIM, COMPLETE, "It is built."]
    user.home.run("postroom serve --background; postroom setup codex")
    other = user.open("codex Hello")
    user.trust_hooks(other)
    user.see(other, "It is built.")
    pane = user.open("postroom run --name cat -- codex")
    user.ask("todo create inbox Build --for cat")
    assert user.wait_for_todo("done")["owner"] == "cat"
    user.see(pane, "It is built.")
    user.wake("cat", "Is the release out?")
    user.wake("shop", "And the notes?")
    user.see(pane, "Is the release out?")
    user.see(other, "And the notes?")


def kill_codex_at_work(user, command):
    """Kill the terminal's process during a command, and wait until its todo is free. Return what it had started."""
    user.let_codex_wait_for_tools()
    wait = ("exec_command", {"cmd": "touch begun; until test -e go; do sleep 0.1; done", "yield_time_ms": 30_000})
    user.model.script = [CLAIM, wait, ("exec_command", {"cmd": "touch late"}), "It is built."]
    user.home.run("postroom serve --background; postroom setup codex; postroom todo create builds Build")
    pane = user.open(command)
    user.trust_hooks(pane)
    wait_until((user.home.shop / "begun").exists)
    codex = user.find_program(pane)
    children = codex.children(recursive=True)
    codex.kill()
    user.wait_for_todo("pending")
    return children


def test_nothing_works_on_after_codex_was_killed(user):
    children = kill_codex_at_work(user, f"{RUN} -- {CODEX} Go")
    wait_until(lambda: not any(read_process(child.pid) for child in children))
    assert len(user.model.asked) == 2
    user.see(user.open(f"{RUN} --name shop -- codex resume --last"), "claim_next")
    user.wake("shop", "Are you back?")


def test_the_shared_server_may_not_go_on_with_the_todo_of_a_killed_codex(user):
    kill_codex_at_work(user, f"{CODEX} Go")
    (user.home.shop / "go").touch()
    wait_until(lambda: len(user.model.asked) >= 4)
    assert not (user.home.shop / "late").exists()
    assert "terminal has closed" in str(user.model.asked[3])
