"""What a plan's page lists as sent back."""

from server.pages.support import read_text


async def test_each_refusal_stays_after_the_step_is_done(ann, person, browser):
    plan = await person.create_plan("P", {"A": {"title": "Add cards", "queue": "inbox"}})
    other = await person.create_plan("Q", {"A": {"title": "Add tax", "queue": "inbox"}})
    todo = await ann.claim(plan.steps[0].id)
    for verdict, summary in (("failed", "<i>test_a fails"), ("failed", "test_b fails"), ("passed", "")):
        await ann.propose(todo)
        await ann.answer(verdict, summary=summary)
    page = await read_text(browser, f"/plans/{plan.id}")
    assert "Sent back2 times Add cards to ann" in page
    assert page.index("<i>test_a fails") < page.index("test_b fails")
    assert "Sent back" not in await read_text(browser, f"/plans/{other.id}")
