"""Two commands lead the real agent programs from a task to a pull request, despite a crash (`make test-agents`)."""

import json
import re
import shlex
import time

import pytest

from processes import wait_until
from system.team import Desk, Member
from terminal.team.office import kill_all_of

pytestmark = pytest.mark.agents

TASK = "- Add a 'fee' and a \"tax\"\n- Keep $HOME as it is"
START = [
    *("--yes", "--check", "python -m unittest"),
    *("--lead", "claude --permission-mode default --allowedTools Bash"),
    *("--worker", "codex --sandbox danger-full-access --ask-for-approval never"),
    *("--worker", "opencode"),
]
OLD_TEST = "import cart, unittest\nclass Test(unittest.TestCase):\n    def test_list(self): list(cart.EXTRAS)\n"
SHOP = {".gitignore": "__pycache__\n", "cart.py": "EXTRAS = []\n", "test_cart.py": OLD_TEST}
TEST = (
    "import cart, unittest\nclass Test(unittest.TestCase):\n    def test_{0}(self): self.assertIn('{0}', cart.EXTRAS)\n"
)
STEPS = [{"ref": "fee", "title": "fee", "assignee": "ann"}, {"ref": "tax", "title": "tax", "assignee": "bob"}]


def work(todo):
    """Both workers change the same line. The first attempt at the fee lasts until the crash."""
    name = todo["title"]
    if todo.get("after"):
        resolve = "echo \"EXTRAS = ['fee', 'tax']\" > cart.py"
        return [("shell", resolve), ("complete", {"result": "Adds a fee and a tax."})]
    if name not in ("fee", "tax"):
        return [("create_for", {"queue": "team-shop", "title": "Steps", "plan": todo["id"], "steps": STEPS})]
    edit = f"echo \"EXTRAS = ['{name}']\" > cart.py; printf %s {shlex.quote(TEST.format(name))} > test_{name}.py"
    if name == "fee" and "attempts" not in todo:
        return [("shell", f"{edit}; touch ~/half-done; sleep 600")] + [("shell", "sleep 5")] * 100
    commit = "git add .; git commit -qm Work"
    complete = ("complete", {"result": f"Adds a {name}."})
    if name == "fee":  # it hands over the uncommitted files from before the crash
        return [complete]
    return [("shell", f"{edit}; {commit}"), complete]


def tmux(desk, *words):
    return desk.home.run(shlex.join(["tmux", *words]))


def trust_hooks(desk, name):
    panes = dict(line.split() for line in tmux(desk, "list-panes", "-aF", "#{@postroom_agent} #D").splitlines())
    while "Trust all" in tmux(desk, "capture-pane", "-p", "-t", panes[name]):
        tmux(desk, "send-keys", "-t", panes[name], "2", "Enter")
        time.sleep(2)  # Codex takes no keys while it starts


def read_plan(desk):
    return json.loads(desk.home.run("postroom plan show --json"))


@pytest.fixture
def members():
    return [Member(program, work) for program in ("claude", "codex", "opencode")]


@pytest.fixture
def desk(tmp_path, gitea, members):
    lead, ann, bob = members
    desk = Desk(tmp_path, claude=lead.url, codex=ann.url, opencode=bob.url)
    home = desk.shop.parent
    desk.home.environment |= {"TMUX_TMPDIR": str(home), "GITEA_TOKEN": gitea.tokens["bot"]}
    (home / ".gitconfig").write_text("[user]\nname = tester\nemail = tester@example.com\n")
    gitea.commit("main", SHOP)
    (desk.shop / "README.md").unlink()
    gitea.log_in(gitea.clone(desk.shop))
    yield desk
    print(desk.home.run("for pane in $(tmux list-panes -aF '#D'); do tmux capture-pane -pt $pane; done"))
    kill_all_of(home)


def test_a_team_survives_a_crash_and_its_plan_becomes_a_pull_request(desk, gitea, members):
    lead, ann, bob = members

    output = desk.home.run(shlex.join(["postroom", "team", "start", *START, TASK]))
    assert "ann waits for you in its pane" in output
    trust_hooks(desk, "ann")
    wait_until(desk.shop.with_name("half-done").exists)
    wait_until(lambda: read_plan(desk)["counts"].get("done"))

    kill_all_of(desk.shop.parent)
    ann.steps = []
    assert "Back in their conversations: lead, ann, bob." in desk.home.run("postroom team start")

    wait_until(lambda: read_plan(desk)["state"] == "done")
    desk.home.run("postroom send bob 'Are you there?'")
    wait_until(lambda: "Are you there?" in bob.heard[-1])
    for member in members:
        first_message = re.search(r"msg_[\w-]+", "".join(member.heard))[0]
        assert first_message in str(member.asked[-1]), member.program
    assert read_plan(desk)["task"] == TASK
    assert "has lost its worker" not in str(lead.heard)

    assert re.search(r"Spent: .*lead \d+ s, [\d,]+ tokens", desk.home.run("postroom plan show"))
    desk.home.run("postroom plan publish")
    [pull] = gitea.pulls()
    assert "Adds a fee and a tax." in pull.body
    assert "3 tests pass" in pull.body
    gitea.clone(desk.shop.with_name("fresh"))
    assert "Ran 3 tests" in desk.home.run(f"cd ../fresh; git switch -q {pull.head}; python -m unittest 2>&1")

    gitea.merge(pull.ref)
    assert "Kept" not in desk.home.run("postroom team stop; postroom team clean --yes")
    assert len(desk.home.run("git worktree list").splitlines()) == 1
    assert desk.home.run("git for-each-ref --format='%(refname)' refs/heads refs/postroom") == "refs/heads/main\n"
