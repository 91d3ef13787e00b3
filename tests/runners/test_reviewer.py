"""A runner's reviewer finds a regression before anybody else sees the work."""

from engines import on_sqlite
from review.cents import BASE, CHANGE, CHECK, FIX, REMARKS, TESTS, answer, write
from runners.repositories import files, sh

pytestmark = on_sqlite


async def work(rig, reaction):
    sh(rig.shop, write(BASE) + "git add .; git commit -m Cart")
    reviewer = ["-c", f"echo review >> $RIG/reviews\n{write(TESTS)}{answer(REMARKS[:1])}"]
    script = f'case "$task" in *"def test_cents"*) {reaction};; *) {write(CHANGE)};; esac'
    await rig.configure(script, check=CHECK, clean_check=True, reviewer="sh", reviewer_arguments=reviewer)
    _, run = await rig.finish()
    assert run.outcome == "done"
    assert run.rounds == 2
    assert (rig.folder / "reviews").read_text() == "review\n"
    return run


async def test_the_test_of_a_fixed_finding_stays_in_the_change(rig):
    run = await work(rig, write(FIX))
    assert files(rig.shop, run.branch) == {*BASE, "test_cents.py"}
    assert run.evidence[-1].describe() == "Fixed after a review, and test_cents.py now passes: Cents are lost"


async def test_an_intended_difference_is_shown_with_its_reason(rig):
    run = await work(rig, "echo test_cents.py: The caller rounds.")
    assert files(rig.shop, run.branch) == {*BASE}
    assert run.evidence[-1].level == "warning"
    assert run.evidence[-1].describe().endswith("Cents are lost. The author keeps this, and says: The caller rounds")
