"""The tests of earlier steps, with a real test runner."""

import os
import shlex
import sys

import pytest

from calls import record_calls
from checking.steps.lost_work.support import add_feature, add_function, add_test, merge
from postroom.checking.change.verification import open_change
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.steps.lost_work import contents
from postroom.sandbox.config import Environment, SandboxConfig
from postroom.sandbox.model import Log

pytestmark = pytest.mark.slow

PYTHON = shlex.quote(sys.executable)
TAX = add_feature("tax", 2)
SKIP = "sed -i 's/^    def test_tax/    @unittest.skip(1)\\n&/' test_shop.py"
OTHER_RATE = "sed -i 's/rate = 2/rate = 5/' shop.py; sed -i 's/(1), 2/(1), 5/' test_shop.py"


@pytest.fixture
def examine(history, tmp_path):
    def examine(script, command=f"{PYTHON} -m unittest"):
        """Return the losses by step, and how many runs it has taken to find them."""
        runs = tmp_path / "runs"
        earlier = history.finish(script)
        with open_change(
            SandboxConfig(data=str(tmp_path / "data"), repository=str(history.folder)),
            base="main",
            head="head",
            merge=False,
            recipe=Recipe.of(Project(check=f"echo >> {shlex.quote(str(runs))}; {command}")),
            environment=Environment(variables=dict(os.environ), secrets={}),
            log=Log(),
            quarantine="",
        ) as checked:
            assert not checked.verification.failures, checked.verification.output
            runs.write_text("")
            losses = {loss.handover.name: loss for loss in earlier.examine(checked)}
        return losses, len(runs.read_text())

    return examine


def test_a_test_that_was_rewritten_with_its_code_runs_in_the_earlier_version(history, examine):
    history.add_step("tax", TAX)
    losses, _ = examine(f"git merge -q tax; {OTHER_RATE}")
    assert losses["tax"].failing_tests == ["test_tax"]
    assert losses["tax"].describe() == "its version of test_tax fails"


def test_an_honest_merge_needs_no_further_run(history, examine):
    history.add_step("tax", TAX)
    history.add_step("fee", f"{add_feature('fee', 3)}; sed -i 's/1, 2\\]), 3/2, 2]), 4/' test_shop.py")
    assert examine(f"git merge -q tax; {merge('fee', 'union')}") == ({}, 0)


@pytest.mark.parametrize(
    "later",
    [SKIP, "git checkout -q main test_shop.py", "echo 'del Shop.test_tax' >> test_shop.py"],
    ids=["skipped", "deleted", "switched off"],
)
def test_a_test_that_no_longer_runs_is_always_a_finding(history, examine, later):
    history.add_step("tax", TAX)
    losses, _ = examine(f"git merge -q tax; {later}")
    assert losses["tax"].missing_tests == ["test_tax"]
    assert not losses["tax"].is_whole


@pytest.mark.parametrize(
    "later",
    [
        "git mv test_shop.py test_store.py",
        "sed -i s/test_tax/test_sales_tax/ test_shop.py",
        "echo '        self.assertEqual(shop.tax(0), 0)' >> test_shop.py",
    ],
    ids=["moved", "renamed", "extended"],
)
def test_a_test_may_be_moved_renamed_and_extended(history, examine, later):
    history.add_step("tax", TAX)
    losses, _ = examine(f"git merge -q tax; {later}")
    assert not losses


def test_a_renamed_module_only_fails_the_earlier_version_of_its_test(history, examine):
    test = (
        r"import unittest, cards\nclass Cards(unittest.TestCase):\n    def test_it(self): assert cards.double(1) == 2\n"
    )
    history.add_step(
        "cards", rf"printf 'def double(x):\n    return x * 2  # double\n' > cards.py; printf '{test}' > test_cards.py"
    )
    rename = "git mv cards.py gifts.py; git mv test_cards.py test_gifts.py"
    losses, _ = examine(
        f"git merge -q cards; {rename}; sed -i 's/double/twice/g; s/cards/gifts/; s/Cards/Gifts/' *gifts.py"
    )
    assert losses["cards"].describe() == "its version of test_it fails"
    assert not losses["cards"].is_whole


def test_a_test_that_never_passed_is_no_contract(history, examine):
    history.add_step("tax", f"{TAX}; {SKIP}")
    losses, _ = examine("git merge -q tax")
    assert not losses


def test_a_flaky_test_of_a_predecessor_is_not_lost(history, examine, tmp_path):
    fail_once = f'        import os; os.path.exists("{tmp_path}/fail") and [os.remove("{tmp_path}/fail"), 1 / 0]'
    history.add_step("tax", f"{TAX}; echo '{fail_once}' >> test_shop.py")
    has_old_test = "test -e later && ! grep -q extra test_shop.py"
    arm = f"{has_old_test} && ! test -e {tmp_path}/armed && touch {tmp_path}/armed {tmp_path}/fail"
    losses, _ = examine(
        "git merge -q tax; touch later; echo '        extra = 1' >> test_shop.py", f"{arm}; {PYTHON} -m unittest"
    )
    assert (tmp_path / "armed").exists()
    assert not losses


def test_the_step_that_has_edited_a_test_is_its_author_from_then_on(history, examine):
    history.add_step("tax", TAX)
    history.add_step("raise", OTHER_RATE, after="tax")
    history.add_step("docs", "echo Has tax. >> README.md", after="tax")
    assert examine("git merge -q docs; git merge -q --no-edit raise") == ({}, 0)
    losses, _ = examine("git merge -q docs; git merge -q --no-edit raise; git revert --no-edit raise")
    assert list(losses) == ["raise"]


def test_lost_lines_count_unless_the_steps_tests_show_that_others_do_their_job(history, examine):
    history.add_step("first", add_function("tax", "1 + 1").replace("price", "amount"))
    history.add_step("second", f"{add_function('tax', 2)}; {add_test('tax', 2)}")
    losses, _ = examine(f"git merge -q first; {merge('second', 'ours')}")
    assert not losses

    history.add_step("third", f"{add_function('untested', 7)}; {add_test('tax', 2)}", after="first")
    losses, _ = examine("git merge -q third; git checkout -q first shop.py")
    assert losses["third"].paths == ["shop.py"]


@pytest.mark.parametrize(
    ("later", "description"),
    [(":", ""), (OTHER_RATE, "its version of test_tax fails"), ("sed -i /test_tax/,+1d test_shop.py", "is gone")],
    ids=["kept", "rewritten", "deleted"],
)
def test_without_a_watched_runner_the_exit_code_decides(history, examine, later, description):
    history.add_step("tax", TAX)
    losses, _ = examine(f"git merge -q tax; {later}", f"{PYTHON} -B -S -E -m unittest 2>/dev/null")
    assert bool(losses) == bool(description)
    assert all(description in loss.describe() for loss in losses.values())


def test_moved_and_edited_test_files_are_not_read_or_compared_one_by_one(history, examine, monkeypatch):
    test = r"import unittest\nclass Test(unittest.TestCase):\n    def test_$i(self): assert $i\n"
    history.add_step("many", f'for i in $(seq 30); do printf "{test}" > test_old$i.py; done')
    reads = record_calls(monkeypatch, contents, "read_blobs")
    comparisons = record_calls(monkeypatch, contents.Contents, "list_changed")
    rename = "for i in $(seq 30); do (cat test_old$i.py; echo '# Moved') > test_new$i.py; done; rm test_old*"
    assert examine(f"git merge -q many; {rename}") == ({}, 0)
    assert len(reads) < 10
    assert len(comparisons) < 10
