"""What the check says about the base and the mixed trees, and what the agent is told of it."""

import sys

import pytest

from engines import on_sqlite
from postroom.checking.findings import Finding
from postroom.unattended.runners.supervision.inspection import is_explained
from unattended.runners.repositories import files, sh
from unattended.runners.rig import say

FIX = "echo 'total = 2' > cart.py\n"
NEW_TEST = "echo 'import cart; assert cart.total == 2' > test_new.py\n"


@pytest.fixture
def begin(rig):
    """The check counts its runs, and insists on a clean working tree."""

    async def run(script, *, old_test="import cart; assert cart.total > 0", check="true", **settings):
        sh(rig.shop, f"test -e cart.py || {{ commit cart.py 'total = 1'; commit test_old.py '{old_test}'; }}")
        tests = f"for test in test_*.py; do {sys.executable} -S $test || exit; done"
        check = f'echo >> $RIG/checked; test -z "$(git status --porcelain)" && {check} && {tests}'
        await rig.configure(script, check=check, **settings)
        return await rig.finish()

    return run


def kinds(run):
    return {each.kind: each.paths for each in run.evidence}


def count(rig, name):
    return len((rig.folder / name).read_text())


@on_sqlite
async def test_a_new_test_fails_without_the_fix_and_the_base_is_checked_once(rig, begin):
    _, run = await begin(FIX + NEW_TEST)
    new = ["test_new.py"]
    assert kinds(run) == {
        "clean_checkout": [],
        "check_passes": [],
        "base_passes": [],
        "fails_without_fix": new,
        "lines_not_measured": ["cart.py"],
        "new_files": new,
    }
    assert 'File "test_new.py"' in run.evidence[3].output
    assert run.evidence[3].level == "note"  # an exit code does not show which test has failed
    assert (run.rounds, count(rig, "checked")) == (1, 3)
    assert (sh(rig.shop, f"git show {run.branch}:cart.py"), run.other_branches, run.warnings) == ("total = 2", [], [])
    _, run = await begin(FIX + NEW_TEST + "echo '# more' | tee -a test_old.py")
    assert ("old_tests_pass" in kinds(run), count(rig, "checked")) == (True, 6)


@on_sqlite
async def test_the_agent_is_told_once_that_its_test_shows_nothing(rig, begin):
    todo, run = await begin(FIX + "echo pass > test_new.py")
    assert (todo["state"], run.rounds, "passes_without_fix" in kinds(run), count(rig, "checked")) == (
        "done",
        2,
        True,
        3,
    )
    assert "also passes without the fix, with the changed test files (test_new.py)" in rig.prompts[1]
    follow_up = await rig.boss.request("POST", f"/v1/todos/{todo['id']}/follow-up", {"text": "More"})
    assert (await rig.finish(follow_up["id"]))[1].rounds == 1


@on_sqlite
async def test_the_agent_may_mend_its_test(begin):
    _, run = await begin(FIX + f"if test -e test_new.py; then {NEW_TEST} else echo pass > test_new.py; fi")
    assert (run.rounds, "fails_without_fix" in kinds(run)) == (2, True)


@on_sqlite
async def test_a_red_base_gets_one_more_turn_and_no_further_attempt(rig, begin):
    todo, run = await begin(FIX + "echo Not from my change", old_test="assert False")
    assert (todo["reason"], run.rounds, list(kinds(run))) == (
        "refused",
        2,
        ["clean_checkout", "check_fails", "base_fails", "no_tests", "not_examined"],
    )
    assert ("also fails on the base" in rig.prompts[1], "Not from my change" in todo["note"]) == (True, True)


@on_sqlite
async def test_a_check_that_failed_and_then_passed_is_named(begin):
    _, run = await begin(FIX, check="{ ! grep -q 2 cart.py || ! mkdir $RIG/failed; }")
    assert (run.outcome, list(kinds(run))[1:4]) == ("done", ["check_passes", "base_passes", "flaky"])


@on_sqlite
async def test_a_check_that_hangs_on_another_tree_loses_no_work(rig, begin):
    hang = "{ grep -q 2 cart.py || ! test -e test_new.py || { rm cart.py; touch junk; sleep 600; }; }"
    _, run = await begin(FIX + NEW_TEST, check=hang, command_limit_s=4)
    [unknown] = [each for each in run.evidence if each.kind == "new_tests_unobserved"]
    assert (run.outcome, unknown.reason, run.other_branches) == ("done", "it took longer than 4 s", [])
    assert files(rig.shop, run.branch) == {"cart.py", "test_old.py", "test_new.py"}


@on_sqlite
async def test_setup_follows_the_manifests_of_each_tree(rig, begin):
    sh(rig.shop, "commit .gitignore installed; commit requirements.txt tax==1")
    script = """echo tax==2 | tee installed > requirements.txt
        echo 'assert "2" in open("installed").read()' > test_new.py"""
    _, run = await begin(script, setup="cp requirements.txt installed", reuse_workspace=True)
    assert ("fails_without_fix" in kinds(run), kinds(run)["dependencies"]) == (True, ["requirements.txt"])
    assert sh(run.workspace, "cat installed; git status --short --branch") == f"tax==2\n## {run.branch}"


@on_sqlite
async def test_a_reviewers_remarks_go_to_the_author_once_and_its_edits_are_undone(rig, begin):
    (reviewer := rig.folder / "claude").write_text(
        '#!/bin/sh\n(echo "$* $POSTROOM_TOKEN"; cat) > $RIG/review; echo x | tee cart.py junk' + say("- Name it better")
    )
    reviewer.chmod(0o700)
    _, run = await begin(FIX + "echo Set the total", reviewer=str(reviewer))
    assert run.evidence[-1] == Finding("review_remarks", output="- Name it better")
    assert run.rounds == 2
    assert run.cost_usd == 0.25
    assert "Name it better" in rig.prompts[1]
    asked = (rig.folder / "review").read_text()
    assert all(each in asked for each in ("--tools Read,Grep,Glob none", "+total = 2", "> Set the total", "# Fix it"))
    assert (files(rig.shop, run.branch), sh(rig.shop, f"git show {run.branch}:cart.py")) == (
        {"cart.py", "test_old.py"},
        "total = 2",
    )


@on_sqlite
async def test_naming_a_file_explains_no_changed_expectation(rig):
    sh(rig.shop, "commit rate 16; mkdir tests; commit tests/rate.sh 'grep 16 rate'")
    script = "echo 19 > rate; echo 'grep 19 rate' > tests/rate.sh; echo rate.sh expected the old rate."
    await rig.configure(script, check="sh tests/rate.sh")
    _, run = await rig.finish()
    assert "old_tests_fail" in [finding.kind for finding in run.evidence]
    assert run.rounds == 2  # without a test report, a changed test cannot be told from a removed one


@pytest.mark.parametrize(
    ("kind", "tests", "expected"),
    [
        ("lost_expectations", ["tests/test_tax.py::TestTax::test_rate[de]"], True),
        ("lost_expectations", ["test_tax.py::test_rate", "test_tax.py::test_total"], False),
        ("lost_expectations", ["test_tax.py::test_rat"], False),
        ("passes_without_fix", ["test_tax.py::test_rate"], False),
    ],
)
def test_a_result_explains_a_finding_by_naming_all_its_old_tests(kind, tests, expected):
    assert is_explained(Finding.about(kind, tests=tests), "`test_rate` in test_tax.py had the old rate.") == expected
