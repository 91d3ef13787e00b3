"""Whole runs: what the agent hears, and what the reviewer reads."""

import pytest

from checking.cart import FIX, PYTEST, add_cart, add_test, checks_with
from engines import on_sqlite
from postroom.unattended.issues.publishing import evidence
from requirements import require
from unattended.runners.repositories import files, sh

pytestmark = on_sqlite


@pytest.fixture
def begin(rig):
    """Return a run, and the lines of its evidence on a pull request."""
    add_cart(rig.shop)

    async def run(script, *, once=True, command=PYTEST, **settings):
        checks = [] if "check" in settings else checks_with(command)
        settings = {"check_rounds": 2, "checks": checks} | settings
        await rig.configure('case "$task" in *"Your work is saved"*) exit; esac\n' * once + script, **settings)
        _, run = await rig.finish()
        heading, _, *lines = evidence.block([run], commit="c", base="x").split("\n\n<details>")[0].split("\n")[2:]
        assert heading.endswith("clean checkout"), run.note
        return run, [each.removeprefix("- ") for each in lines]

    return run


@pytest.mark.parametrize("sandbox", [False, True])
async def test_a_new_test_is_named_and_a_second_issue_needs_no_setup(rig, begin, sandbox):
    if sandbox:
        require("bwrap")
    script = FIX + add_test("test_total", "assert cart.total == 2")
    run, lines = await begin(script, setup="mkdir out", sandbox=sandbox)
    assert lines == ["✅ `tests`: 2 tests pass", "✅ `test_total` fails without the fix", "▫️ Not measured: `cart.py`"]
    assert run.rounds == 1
    run, _ = await begin(f"{script}echo '# 2' >> cart.py", setup="mkdir out", sandbox=sandbox)
    log = await rig.runners.read_log(run.id)
    assert (log.count("[postroom] setup"), "on the base:" in log) == (1, False), log


async def test_an_ignored_file_cannot_make_the_check_pass(rig, begin):
    script = "mkdir lib; echo 'total = 2' > lib/money.py; echo 'from lib.money import total' > cart.py"
    run, lines = await begin(script)
    assert (run.outcome, lines[0]) == ("failed", "❌ `tests`: `test_cart.py` fails; the check passes on `main`")
    assert "No module named 'lib'" in rig.prompts[1]
    assert "ignores these files of yours, so they are not there: lib/money.py" in rig.prompts[1]


async def test_the_agent_hears_that_its_manifest_breaks_setup(rig, begin):
    sh(rig.shop, "commit package.json 1; commit package-lock.json 1")
    run, lines = await begin("echo 2 > package.json", setup="cmp package.json package-lock.json")
    assert "setup `cmp package.json package-lock.json` failed (exit code 1)\npackage.json" in rig.prompts[1]
    assert (run.outcome, lines[0].startswith("❌ `tests` did not start: ")) == ("failed", True)


async def test_old_failures_let_a_run_pass_and_a_new_one_goes_to_the_agent(rig, begin):
    sh(rig.shop, add_test("test_printer", "assert cart.total == 9") + "git commit -qam red")
    run, _ = await begin(FIX)
    assert run.outcome == "done"
    assert run.rounds == 1
    assert run.check_exit_code == 1
    assert not run.fails_check
    run, lines = await begin("echo 'total = 9' > cart.py")
    assert run.fails_check
    assert lines[1] == "❌ `test_zero` fails here, and not on `main`"
    assert "test_cart.py::test_zero" in rig.prompts[-1]


async def test_removed_assertions_and_a_skipped_test_are_named_and_the_agent_is_told_once(rig, begin):
    sh(rig.shop, add_test("test_tax", "pass") + "git commit -qam tax")
    script = "sed -i -e '/< 9/d' -e 's/^def test_tax/@__import__(\"pytest\").mark.skip\\n&/' test_cart.py\n"
    run, lines = await begin(FIX + script + add_test("test_total", "assert cart.total == 2"))
    assert lines[2] == "✅ `tests`: 2 tests pass (1 skipped)"
    assert "⚠️ `test_tax` passed on `main`, and is now skipped" in lines
    assert "⚠️ An expectation is gone from `test_zero`: `test_cart.py, line 4: assert cart.total < 9 → removed`" in lines
    assert (run.rounds, "test_tax passed on main" in rig.prompts[1]) == (2, True)


async def test_each_check_has_its_verdict_and_an_uncovered_file_is_named(rig, begin):
    sh(rig.shop, "mkdir api web; commit api/a; commit web/a")
    checks = [
        {"name": "lint", "directory": "api", "command": "echo Too long; false"},
        {"directory": "web", "command": 'test "$MODE" = "a b"', "environment": {"MODE": "a b"}},
    ]
    _, lines = await begin(f"echo > web/a.js; echo > web/a.py; {FIX}", checks=checks, unchecked=["web/*.js"])
    assert lines[:3] == [
        "❌ `lint` fails; it fails on `main` too, with the same output",
        "⚠️ No check covers `cart.py`, `web/a.js`",
        '✅ `test "$MODE" = "a b"` passes',
    ]
    assert "done only if `echo Too long; false` in api and `test" in rig.prompts[0]


async def test_a_formatters_edits_become_a_commit_and_copies_are_there(rig, begin):
    (rig.shop / ".env").write_text("A=1")
    check = "test -e .env && sed -i s/2/3/ cart.py && touch junk"
    run, _ = await begin(FIX, check=check, copy=[".env"], reuse_workspace=True)
    assert (run.outcome, sh(rig.shop, f"git show {run.commit}:cart.py")) == ("done", "total = 3")
    assert files(rig.shop, run.commit) == files(rig.shop, "main")
    assert sh(run.workspace, "cat cart.py; git status -s") == "total = 3"


async def test_a_wrapper_gets_the_check_workspace_its_report_and_a_home_of_its_own(begin):
    require("bwrap")
    wrapper = ["bwrap", "--ro-bind", "/", "/", "--dev-bind", "/dev", "/dev", "--setenv HOME {state}"]
    wrapper += ["--bind {state} {state}", "--bind {writable} {writable}", "--chdir", "{workspace}"]
    run, lines = await begin(f"{FIX}touch ~/mine", command=f"test ! -e ~/mine && {PYTEST}", wrapper=wrapper)
    assert lines[0] == "✅ `tests`: 1 test passes", run.note
