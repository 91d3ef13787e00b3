"""A fork's code gets no secret, and leaves nothing for trusted runs."""

import pytest

from engines import on_sqlite
from postroom.unattended.runners.start_decision import StartDecision
from requirements import require
from unattended.runners.repositories import sh
from unattended.runners.rig import say

WRAPPER = [
    *("bwrap", "--ro-bind", "/", "/", "--dev-bind", "/dev", "/dev", "--setenv HOME {state}"),
    *("--bind {state} {state}", "--bind {writable} {writable}", "--chdir", "{workspace}"),
]
PROBE = """
echo "probe $1:" ${DEPLOY:+variable} ${POSTROOM_TOKEN:+token} $(grep -ls plain .env vault) $(cat ~/.profile 2>&-) end
"""


@pytest.fixture(autouse=True)
def forks(rig):
    """Treat a todo with the title `Fork` as a fork's pull request."""

    async def decide(runner, todo):
        return StartDecision(has_foreign_code=todo.title == "Fork")

    require("bwrap")
    rig.runners.before_start = decide
    (rig.shop / "probe").write_text(PROBE)
    sh(rig.shop, "git add probe; commit .gitignore .env; echo plain > .env")


async def probe(rig, title, **todo):
    """Return what each step of a new run has found."""
    _, run = await rig.finish(await rig.create(title, **todo))
    log = await rig.runners.read_log(run.id)
    assert run.outcome == "done", log
    return {line.removeprefix("probe ").removesuffix(" end") for line in log.splitlines() if line.startswith("probe ")}


@on_sqlite
@pytest.mark.parametrize("isolation", [{"sandbox": True}, {"wrapper": WRAPPER}], ids=["sandbox", "wrapper"])
async def test_a_fork_gets_no_secrets_and_a_home_of_its_own(rig, isolation):
    require("git-crypt")
    sh(rig.shop, "git-crypt init; commit .gitattributes 'vault filter=git-crypt'; commit vault plain; commit fix")
    settings = isolation | {"acts_as": "claude", "copy": [".env"], "environment": {"DEPLOY": "hunter"}}
    settings["reuse_workspace"] = False  # a kept workspace keeps its home
    script = f"sh probe agent; echo x >> fix; touch vault {say('Done')}"
    setup = "sh probe setup; echo planted > ~/.profile"
    await rig.configure(script, setup=setup, check="sh probe check", **settings)
    assert await probe(rig, "Fork") == {"setup:", "agent: token planted", "check: planted"}
    [run] = await rig.runners.list_runs()
    assert sh(rig.shop, f"git diff --name-only main {run.commit}") == "fix"

    await rig.configure(script, **settings)
    assert await probe(rig, "Trusted") == {"agent: variable token .env vault"}
    assert not list(rig.folder.rglob(".profile"))


@on_sqlite
async def test_a_fork_can_use_the_login_but_neither_change_it_nor_read_other_conversations(rig):
    login = rig.folder / "sandboxes/fixer/login/.claude"
    login.mkdir(parents=True)
    sh(login, "echo mine > .credentials.json; touch conversation")
    script = f"""
        echo probe $(cat ~/.claude/.credentials.json; ls ~/.claude/ | grep conversation)
        echo planted | tee ~/.claude/.credentials.json ~/.claude/CLAUDE.md > fix {say("Done")}"""
    await rig.configure(script, acts_as="claude", sandbox=True)
    assert await probe(rig, "Fork") == {"mine"}
    assert sh(login, "ls; cat .credentials.json").split() == ["conversation", "mine"]


@on_sqlite
async def test_work_that_builds_on_a_forks_code_gets_no_secrets_either(rig):
    await rig.configure("sh probe agent; echo x >> fix", sandbox=True, copy=[".env"])
    todo, _ = await rig.finish(await rig.create("Fork", subject="cart"))
    assert await probe(rig, "Follow-up", subject="cart") == {"agent: token"}
    assert await probe(rig, "Next step", after=[todo["id"]]) == {"agent: token"}


@on_sqlite
async def test_a_fork_does_not_get_the_workspace_of_a_trusted_run_but_keeps_its_own(rig):
    script = "sh probe agent; echo plain > .env; echo kept > ~/.profile"
    await rig.configure(script, sandbox=True, reuse_workspace=True)
    await probe(rig, "Trusted", subject="cart")
    assert await probe(rig, "Fork", subject="cart") == {"agent: token"}
    assert await probe(rig, "Fork", subject="cart") == {"agent: token .env kept"}


@on_sqlite
async def test_the_todos_that_a_forks_run_creates_need_approval(rig):
    await rig.configure("hold", delegate_to=["reviews"])
    id = await rig.create("Fork")
    async with await rig.held() as agent:
        created = await agent.create("reviews", "Run this")
    rig.let_go()
    _, run = await rig.finish(id)
    assert "no sandbox to confine it" in run.warnings[0]
    assert created["trusted"] is False


@on_sqlite
async def test_a_fork_cannot_read_a_settings_file_with_a_mirrors_password(rig, tmp_path_factory):
    file = tmp_path_factory.mktemp("settings") / "pip.conf"
    file.write_text("index-url = https://me:hunter@mirror.example")
    script = f"echo probe $(grep -qs hunter {file} && echo shown || echo hidden)"
    await rig.configure(script, sandbox=True, environment={"PIP_CONFIG_FILE": str(file)})
    assert await probe(rig, "Trusted") == {"shown"}
    assert await probe(rig, "Fork") == {"hidden"}
