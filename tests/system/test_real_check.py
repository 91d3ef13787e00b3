"""`postroom run --check` and `--worktree` with the real agent programs (`make test-agents`)."""

import re
import shlex
from pathlib import Path

import pytest

from leftovers import temporary_folder
from processes import wait_until
from system.user import User
from terminal.checker.support import BREAK, CART, CHECK, feature, make_shop

pytestmark = pytest.mark.agents

COMMANDS = {
    "claude": "claude --permission-mode default --allowedTools Bash,EnterWorktree",
    "codex": "codex --sandbox workspace-write --ask-for-approval never --dangerously-bypass-hook-trust",
    "opencode": "opencode",
    "gemini": "gemini --yolo",
    "copilot": "copilot --allow-all-tools",
    "qwen": "qwen --auth-type openai --yolo",
}
CLAIM = ("claim_next", {"wait_s": 0})
VERIFY = ("verify", {})
COMPLETE = ("complete", {"id": "$td", "lease_id": "$ls", "result": "All tests pass."})
FIX = f"printf %s {shlex.quote(CART)} > src/cart.py"
TAX = feature("tax", commits=False)
FAILURE = "AssertionError: 2 != 3"
ENTER_WORKTREE = [("ToolSearch", {"query": "select:EnterWorktree"}), ("EnterWorktree", {"name": "new"})]
PATCH_COMMAND = re.compile(r"git diff-tree .*? --whitespace=nowarn")
THINK_S = 4
"""A real model needs time too. Without hooks, it takes a few seconds until a turn is seen to have begun."""


@pytest.fixture
def home():
    """Codex's own sandbox hides /dev/shm, where `tmp_path` may be."""
    with temporary_folder(dir="/tmp") as folder:
        yield Path(folder).resolve()


@pytest.fixture
def user(home):
    user = User(home)
    shop = make_shop(user.home.shop)
    user.home.environment["PATH"] = f"{shop}/.venv/bin:{user.home.environment['PATH']}"
    user.let_codex_wait_for_tools()
    user.prepare_other_programs()
    user.home.run("postroom serve --background")
    yield user
    user.close()


def shell(program, command):
    """Return the step with which a program runs a command."""
    if program == "codex":
        return "exec_command", {"cmd": command}
    tool = {"claude": "Bash", "opencode": "bash", "copilot": "bash"}.get(program, "run_shell_command")
    return tool, {"command": command, "description": "Work"}


def start(user, program, options=f"--check '{CHECK}'", arguments=""):
    return user.open(f"postroom run --yes --name ann {options} -- {COMMANDS[program]} {arguments}")


def wait_until_idle(user):
    wait_until(lambda: [agent["status"] for agent in user.ask("agents")] == ["is idle"])


def answer_to(user, step):
    """Return what the model was told after the step with this index in its script."""
    wait_until(lambda: len(user.model.asked) > step + 1)
    turns = user.model.asked[step + 1]
    last_spoken = max(place for place, turn in enumerate(turns) if turn.role == "assistant")
    return "\n".join(turn.text for turn in turns[last_spoken + 1 :])


def assert_only_the_script_ran(user):
    """Mail arrives in order, so whatever Postroom has sent by now comes before the person's message."""
    steps = len(user.model.script)
    wait_until(lambda: len(user.model.asked) >= steps)
    wait_until_idle(user)
    user.wake("ann", "That was all.")
    assert len(user.model.asked) == steps + 1
    assert answer_to(user, steps - 1).count("[postroom") == 1


def is_verify_offered(user):
    """Qwen Code names the tools of MCP servers only in a text."""
    return bool(re.search(r"postroom(__|_|-)verify", " ".join([*user.model.tools, user.model.bodies[-1]])))


@pytest.mark.parametrize("program", COMMANDS)
def test_a_limited_token_reaches_the_tools(user, program):
    user.model.script = [("list_todos", {}), "That is all."]
    user.ask("todo create payroll Salaries")
    user.ask("todo create inbox Tax")
    token = user.ask("token create limited --queue inbox")["token"]
    user.open(f"POSTROOM_TOKEN={token} postroom run --yes --name ann -- {COMMANDS[program]}")

    listed = answer_to(user, 0)
    assert "Tax" in listed
    assert "Salaries" not in listed


@pytest.mark.parametrize("program", COMMANDS)
def test_a_false_claim_is_an_error_and_the_fixed_one_is_done(user, program):
    user.model.script = [CLAIM, shell(program, f"{TAX}; {BREAK}"), COMPLETE, shell(program, FIX), VERIFY, COMPLETE]
    user.model.script.append("It is built.")
    user.ask("todo create inbox Tax")
    start(user, program)

    claim = answer_to(user, 0)
    assert "lease_s" not in claim
    assert CHECK in claim
    refusal = answer_to(user, 2)
    assert FAILURE in refusal
    assert "the todo is still yours" in refusal
    assert "2 tests pass" in answer_to(user, 4)
    assert user.wait_for_todo("done")["work"]["verdict"] == "passed"
    assert_only_the_script_ran(user)
    assert is_verify_offered(user)


@pytest.mark.parametrize("program", COMMANDS)
def test_without_a_check_there_is_no_verify_tool(user, program):
    user.model.script = [CLAIM, COMPLETE, "It is built."]
    user.ask("todo create inbox Tax")
    start(user, program, options="")
    assert user.wait_for_todo("done")["work"]["verdict"] == "unchecked"
    assert_only_the_script_ran(user)
    assert not is_verify_offered(user)


@pytest.mark.parametrize("program", ["claude", "codex"])
def test_a_slow_check_ends_the_turn_and_only_a_failure_wakes_the_agent(user, program):
    gate = user.folder / "gate"  # a check in the sandbox would not see it
    user.model.script = [CLAIM, shell(program, f"{TAX}; {BREAK}"), COMPLETE, "I will wait."]
    user.model.script += [shell(program, f"{FIX}; rm {gate}"), COMPLETE, "I will wait again."]
    user.ask("todo create inbox Tax")
    pane = start(user, program, f"--no-sandbox --check 'until test -e {gate}; do sleep 0.1; done; {CHECK}'")

    assert "still being checked" in answer_to(user, 2)
    wait_until_idle(user)
    assert len(user.model.asked) == 4
    gate.touch()
    mail = answer_to(user, 3)
    assert "was sent back" in mail
    assert FAILURE in mail

    assert "still being checked" in answer_to(user, 5)
    user.see(pane, "I will wait again.")
    gate.touch()
    assert user.wait_for_todo("done")["work"]["verdict"] == "passed"
    assert_only_the_script_ran(user)


@pytest.mark.parametrize(("program", "arguments"), [("claude", ""), ("opencode", ""), ("codex", "--worktree")])
def test_a_turn_that_breaks_a_test_is_told_once(user, program, arguments):
    user.model.think_s = THINK_S
    user.model.script = [shell(program, BREAK), "It is tidy.", shell(program, FIX), "It is fixed."]
    pane = start(user, program, f"--check '{CHECK}' --check-turns", arguments)
    wait_until_idle(user)
    user.say(pane, "Tidy up.")

    mail = answer_to(user, 1)
    assert "Your last turn has broken the check" in mail
    assert FAILURE in mail
    assert_only_the_script_ran(user)


def test_codex_in_its_sandbox_gets_and_hands_over_work_without_writing_to_git(user):
    settings = user.folder / ".codex/config.toml"
    # A user's clone is not in /tmp, where the sandbox may write.
    settings.write_text(f"sandbox_workspace_write.exclude_slash_tmp = true\n{settings.read_text()}")
    first = user.ask("todo create earlier Fee")["id"]
    script = f"postroom todo claim {first}; {feature('fee')}; postroom todo complete {first}"
    user.home.run(f"postroom run --name bob --worktree -- sh -c {shlex.quote(script)}")
    second = user.ask(f"todo create inbox Tax --after {first}")["id"]

    complete = ("complete", {"id": second, "lease_id": "$ls"})
    patch = {"cmd": "false"}  # filled in while the model thinks
    user.model.think_s = THINK_S
    user.model.script = [CLAIM, shell("codex", f"git merge agent/bob; {TAX}; git add ."), VERIFY, complete]
    user.model.script += [("exec_command", patch), complete, "It is built."]
    start(user, "codex", f"--worktree --check '{CHECK}'")

    assert answer_to(user, 1).count("Read-only file system") == 2
    [patch["cmd"]] = PATCH_COMMAND.findall(answer_to(user, 2))
    assert PATCH_COMMAND.search(answer_to(user, 3))
    work = user.wait_for_todo("done")["work"]
    assert work["verdict"] == "passed"
    assert work["is_uncommitted"]
    user.home.run(f"git merge -q {work['commit']}; git merge-base --is-ancestor agent/bob main")
    assert "Ran 3 tests" in user.home.run(f"{CHECK} 2>&1")


@pytest.mark.parametrize(
    ("program", "arguments", "steps", "folder"),
    [
        ("claude", "--worktree new", [], "shop/.claude/worktrees/new"),
        ("claude", "", ENTER_WORKTREE, "shop/.claude/worktrees/new"),
        ("codex", "-C ../other", [], "other"),
    ],
    ids=["claude --worktree", "EnterWorktree", "codex -C"],
)
def test_the_programs_own_worktree_is_checked(user, program, arguments, steps, folder):
    user.home.run("git worktree add -q ../other")
    user.model.script = [CLAIM, *steps, shell(program, f"{TAX}; {BREAK}"), COMPLETE, shell(program, FIX), COMPLETE]
    user.ask("todo create inbox Tax")
    start(user, program, arguments=arguments)

    assert FAILURE in answer_to(user, len(steps) + 2)
    work = user.wait_for_todo("done")["work"]
    assert work["verdict"] == "passed"
    assert work["directory"] == str(user.folder / folder)
    if program == "claude":
        assert [agent["directory"] for agent in user.ask("agents") if agent["is_running"]] == [work["directory"]]
