"""A runner's reviewer finds a regression before anybody else sees the work."""

import pytest

from checking.review.cents import BASE, CHANGE, CHECK, FIX, REMARKS, TESTS, answer, write
from engines import on_sqlite
from processes import until
from unattended.runners.repositories import files, sh

pytestmark = on_sqlite

FINDS_REGRESSION = write(TESTS) + answer(REMARKS[:1])
FINDS_NOTHING = "echo NO REMARKS"


async def configure(rig, script, *, review=FINDS_REGRESSION, check=CHECK, **settings):
    reviewer = ["-c", f"(cat; printf '\\0') >> $RIG/reviews\n{review}"]
    await rig.configure(script, check=check, reviewer="sh", reviewer_arguments=reviewer, **settings)


@pytest.fixture
def shop(rig):
    sh(rig.shop, write(BASE) + "git add .; git commit -m Cart")
    return rig.shop


def reviews(rig):
    return (rig.folder / "reviews").read_text().split("\0")[:-1]


def findings(run):
    return [finding.describe() for finding in run.evidence if finding.kind.startswith("review_")]


async def retry(rig, todo):
    await rig.boss.request("POST", f"/v1/todos/{todo.id}/run-now")
    _, run = await rig.finish(todo.id, 2)
    return run


async def work(rig, reaction, **settings):
    await configure(rig, f'case "$task" in *"def test_cents"*) {reaction};; *) {write(CHANGE)};; esac', **settings)
    _, run = await rig.finish()
    assert run.outcome == "done"
    assert run.rounds == 2
    assert len(reviews(rig)) == 1
    return run


@pytest.mark.parametrize("check", [CHECK, f"{CHECK} test_cart.py"], ids=["all files", "one file"])
async def test_the_test_of_a_fixed_finding_stays_in_the_change(rig, shop, check):
    run = await work(rig, write(FIX), check=check)
    assert files(shop, run.branch) == {*BASE, "test_cents.py"}
    assert findings(run) == [
        "Fixed after a review, and test_cents.py now passes: Cents are lost",
        "The changes after the review were not reviewed, since a run has only one review",
    ]


async def test_an_intended_difference_is_shown_with_its_reason(rig, shop):
    run = await work(rig, "echo test_cents.py: The caller rounds.")
    assert files(shop, run.branch) == {*BASE}
    assert run.evidence[-1].level == "warning"
    assert run.evidence[-1].describe().endswith("Cents are lost. The author keeps this, and says: The caller rounds")


async def test_the_work_of_a_failed_attempt_is_reviewed(rig, shop):
    await configure(rig, f"{write(CHANGE)}exit 1")
    todo, _ = await rig.finish()
    await configure(rig, "propose complete result Done")
    run = await retry(rig, todo)
    assert not run.changed
    assert findings(run) == ["Reproduced by a test, at cart.py:2: Cents are lost"]


async def test_findings_outlive_an_interruption_of_their_fix(rig, shop):
    await configure(rig, f'case "$task" in *"def test_cents"*) touch half; exit 1;; *) {write(CHANGE)};; esac')
    todo, _ = await rig.finish()
    await configure(rig, write(FIX), review=FINDS_NOTHING)
    run = await retry(rig, todo)
    assert "Fix what you agree with" in rig.prompts[-1]
    assert "test_cents.py" in files(shop, run.branch)
    assert findings(run)[0] == "Fixed after a review, and test_cents.py now passes: Cents are lost"


async def test_a_follow_up_has_only_its_own_part_reviewed(rig, shop):
    await configure(rig, "echo First part > notes", review=answer([{"text": "Too short"}]))
    await rig.finish(await rig.create(subject="cart"))
    await configure(rig, "echo Second part > more", review=FINDS_NOTHING)
    _, run = await rig.finish(await rig.create(subject="cart"))
    assert "+Second part" in reviews(rig)[1]
    assert "+First part" not in reviews(rig)[1]
    assert "Too short" in findings(run)[0]

    sh(shop, "commit unrelated text")
    await configure(rig, "git merge -q --no-edit main", review="exit 1")
    _, merged = await rig.finish(await rig.create(subject="cart"))
    assert merged.changed
    assert len(reviews(rig)) == 2
    assert findings(merged) == findings(run)


async def test_a_review_without_a_result_is_made_up_for(rig, shop):
    await configure(rig, "echo First part > notes", review="exit 1")
    _, run = await rig.finish(await rig.create(subject="cart"))
    assert findings(run) == ["The review has no result: exit code 1"]
    await configure(rig, "echo Second part > more", review=FINDS_NOTHING)
    _, run = await rig.finish(await rig.create(subject="cart"))
    assert "+First part" in reviews(rig)[1]
    assert findings(run) == ["The reviewing agent found nothing to report"]


async def test_a_crash_in_the_turn_for_the_findings_is_named(rig, shop):
    run = await work(rig, "exit 7")
    assert run.warnings == ["The agent's turn ended before it had answered Postroom's remarks: exit code 7"]


async def test_a_mistyped_reviewer_is_named_before_any_run(rig):
    await rig.configure(check="true", reviewer="cluade")
    await until(lambda: rig.runners.list_runners()[0].gaps)
    [gap] = rig.runners.list_runners()[0].gaps
    assert gap.what == "fixer has no program cluade on its PATH, so its work is not reviewed"
