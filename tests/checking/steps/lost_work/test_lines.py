"""What git alone shows of the work of earlier steps."""

import textwrap

import pytest

from checking.steps.lost_work.support import COMMIT, add_feature, merge

TAX = add_feature("tax", 2)
FEE = add_feature("fee", 3)
BOTH = ["shop.py", "test_shop.py"]


def list_lost(earlier):
    return {loss.handover.name: loss.paths for loss in earlier.losses}


@pytest.mark.parametrize(
    ("first", "second", "side", "lost"),
    [
        (TAX, FEE, "ours", {"second": BOTH}),
        (TAX, FEE, "theirs", {"first": BOTH}),
        (TAX, FEE, "union", {}),
        ("echo Has tax. >> README.md", "echo Has fees. >> README.md", "theirs", {"first": ["README.md"]}),
        ("sed -i s/things/books/ README.md", "sed -i s/things/toys/ README.md", "ours", {"second": ["README.md"]}),
        (r"printf '\0a' > logo.png", r"printf '\0b' > logo.png", "ours", {"second": ["logo.png"]}),
        ("echo \"hash = 'a'\" > uv.lock", "echo \"hash = 'b'\" > uv.lock", "ours", {"second": ["uv.lock"]}),
        (TAX, TAX, "ours", {}),
    ],
    ids=["ours", "theirs", "both", "last lines", "one line", "binary", "lock file", "the same change"],
)
def test_a_merge_that_keeps_one_side_loses_the_other(history, first, second, side, lost):
    history.add_step("first", first)
    history.add_step("second", second)
    earlier = history.finish(f"git merge -q first; {merge('second', side)}")
    assert list_lost(earlier) == lost
    assert all(loss.is_whole and not loss.is_unmerged for loss in earlier.losses)


@pytest.mark.parametrize(
    ("first", "second", "resolution"),
    [
        (
            "sed -i s/things/books/ README.md",
            "sed -i s/things/toys/ README.md",
            "sed -i 's/books/& and toys/' README.md",
        ),
        ("echo a > uv.lock", "echo b > uv.lock", "echo made again > uv.lock"),
        (r"printf '\0a' > logo.png", r"printf '\0b' > logo.png", r"printf '\0ab' > logo.png"),
    ],
    ids=["line", "lock file", "binary"],
)
def test_a_conflict_that_is_settled_by_a_new_version_loses_nothing(history, first, second, resolution):
    history.add_step("first", first)
    history.add_step("second", second)
    assert not history.finish(f"git merge -q first; {merge('second', 'ours')}; {resolution}").losses


@pytest.mark.parametrize(
    "step",
    [TAX, "git rm -q README.md", "sed -i '/unused\\|nobody/d' shop.py", "chmod +x shop.py", "git mv shop.py store.py"],
    ids=["added", "deleted file", "deleted lines", "mode", "renamed"],
)
def test_a_revert_loses_any_kind_of_change(history, step):
    history.add_step("first", step)
    assert not history.finish("git merge -q first; echo more > other.txt").losses
    [loss] = history.finish("git merge -q first; git revert --no-edit first").losses
    assert loss.is_whole == ("git mv" not in step)  # the lines of a renamed file are still there


def test_lines_that_a_step_has_only_moved_do_not_hide_its_revert(history):
    checks = "".join(f"check_{number}(cart)\n" for number in range(4))
    charges = "".join(f"charge_{number}(cart)\n" for number in range(5))
    history.start = history.do(f"printf '{checks}{charges}' > pay.py")
    history.add_step("lock", f"printf '{charges}with lock:\n{textwrap.indent(checks, '    ')}' > pay.py")
    assert not history.finish("git merge -q lock; echo more >> pay.py").losses
    [loss] = history.finish("git merge -q lock; git revert --no-edit lock").losses
    assert loss.is_whole


def test_moved_lines_are_lost_if_they_are_gone_from_their_new_place(history):
    history.add_step("sort", "(tail -n 2 shop.py; head -n 2 shop.py) > new; mv new shop.py")
    [loss] = history.finish("git merge -q sort; : > shop.py").losses
    assert loss.paths == ["shop.py"]
    assert not loss.is_whole


@pytest.mark.parametrize(
    "later",
    [
        "git mv shop.py store.py",
        "tail -n 3 shop.py > tax.py; git checkout -q main shop.py",
        "sed -i 's/    /\\t/' shop.py",
        "sed -i 's/$/\\r/' shop.py",
        "sed -i 's/tax/vat/; s/rate/factor/' shop.py test_shop.py",
        "sed -i '/rate = 2/d; s/price . rate.*/2 * price/' shop.py",
    ],
    ids=["renamed file", "moved", "indented", "line ends", "renamed", "rewritten"],
)
def test_lines_that_are_moved_or_rewritten_are_not_lost(history, later):
    history.add_step("tax", TAX)
    assert not history.finish(f"git merge -q tax; {later}").losses


def test_a_new_line_beside_the_side_that_was_kept_is_no_rewrite(history):
    history.add_step("first", "echo Prices include tax. >> README.md")
    history.add_step("second", "echo Fees are extra. >> README.md")
    earlier = history.finish(f"git merge -q first; {merge('second', 'ours')}; echo Enjoy >> README.md")
    assert list_lost(earlier) == {"second": ["README.md"]}


@pytest.mark.parametrize("way", ["git merge -q --no-edit -X ours tax", "git cherry-pick -X ours tax"])
def test_a_line_from_before_the_merge_is_no_rewrite(history, way):
    history.add_step("tax", f"{TAX}; echo Has tax. >> README.md")
    earlier = history.finish(f"echo Has fees. >> README.md; {COMMIT}; {way}")
    assert list_lost(earlier) == {"tax": ["README.md"]}


def test_the_line_of_the_next_step_is_no_rewrite(history):
    history.add_step("tax", "echo Has tax. >> README.md")
    history.add_step("fee", "echo Has fees. >> README.md", after="tax")
    assert list_lost(history.finish("git merge -q fee; sed -i /tax/d README.md")) == {"tax": ["README.md"]}


@pytest.mark.parametrize(
    "way", ["git merge -q --squash tax", "git cherry-pick -x tax", "git diff main tax | git apply"]
)
def test_work_counts_without_its_commit(history, way):
    history.add_step("tax", TAX)
    earlier = history.finish(f"echo own > own.txt; {COMMIT}; {way}; {COMMIT}; sed -i 's/tax/vat/; s/rate/f/' *.py")
    assert not earlier.losses
    assert earlier.list_merged() == [history.lineage.predecessors[0].work.commit]


def test_a_commit_that_never_had_a_line_has_not_rewritten_it(history):
    history.add_step("books", "sed -i s/things/books/ README.md")
    earlier = history.finish("sed -i s/things/toys/ README.md")
    [loss] = earlier.losses
    assert loss.is_unmerged
    assert earlier.list_merged() == []


def test_the_latest_step_is_to_be_merged_even_if_it_only_takes_work_back(history):
    history.add_step("tax", TAX)
    history.add_step("undo", "git revert --no-edit tax", after="tax", verdict="incomplete")
    assert history.finish(":").list_unmerged() == [history.lineage.predecessors[1].work.commit]


def test_the_same_lines_in_another_steps_file_have_not_moved_there(history):
    history.add_step("tax", "echo 'RATE = 1' > tax.py")
    history.add_step("fee", "echo 'RATE = 1' > fee.py")
    assert list_lost(history.finish("git merge -q tax")) == {"fee": ["fee.py"]}


def test_a_removed_line_is_not_back_because_another_step_has_written_the_same(history):
    history.add_step("tidy", "sed -i /sells/d README.md")
    history.add_step("title", "sed -i '1i It sells things.' README.md")
    assert not history.finish("git merge -q tidy; git merge -q --no-edit title").losses


def test_code_without_its_tests_is_no_whole_loss(history):
    history.add_step("tax", TAX)
    [loss] = history.finish("git merge -q tax; git checkout -q main test_shop.py").losses
    assert loss.paths == ["test_shop.py"]
    assert not loss.is_whole


@pytest.mark.parametrize(
    ("second", "lost"),
    [({}, {}), ({"has_base": False}, {"tax": ["README.md"]}), ({"verdict": "by_hand"}, {"tax": ["README.md"]})],
    ids=["checked", "not checked", "by hand"],
)
def test_a_loss_that_a_check_has_seen_is_not_asked_about_again(history, second, lost):
    history.add_step("tax", f"{TAX}; echo Has tax. >> README.md")
    history.add_step("fee", "git checkout -q main README.md; echo fee > fee.txt", after="tax", **second)
    assert list_lost(history.finish("git merge -q fee")) == lost


def test_a_step_without_a_recorded_base_begins_after_its_predecessors(history):
    history.add_step("tax", TAX, has_base=False)
    history.add_step("fee", "echo fee > fee.txt", after="tax", has_base=False)
    assert list_lost(history.finish("git merge -q fee; git revert --no-edit tax")) == {"tax": BOTH}


def test_changes_that_no_step_has_made_are_named(history):
    history.do(f"git switch -qc left; echo left > left.txt; sed -i /sells/d README.md; {COMMIT}")
    history.add_step("tax", f"{TAX}; echo Has tax. >> README.md", after="left")
    earlier = history.finish("git merge -q tax; echo own > own.txt")
    assert earlier.find_foreign(history.lineage.predecessors[0].work.commit) == ["README.md", "left.txt"]
