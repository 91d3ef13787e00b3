"""A plan in mid-course and some schedules, for the pages."""

from postroom.queue.plans.model import NewPlan
from postroom.queue.plans.service import Plans
from postroom.queue.schedules.model import Definition
from postroom.queue.schedules.service import Schedules
from postroom.queue.todos.requests import Outcome

STEPS = {
    "table": ("Add the gift card table", []),
    "api": ("API for buying and redeeming cards", ["table"]),
    "pdf": ("Render a card as PDF", ["table"]),
    "pay": ("Pay with a card at checkout", ["api"]),
    "admin": ("List cards in the admin area", ["api"]),
    "mail": ("Email the code to the recipient", ["api", "pdf"]),
    "guide": ("Write the help page and announce gift cards in the newsletter", ["pay", "admin", "mail", "pdf"]),
}


async def add_planned_work(todos, caller):
    steps = [{"ref": ref, "title": title, "after": after} for ref, (title, after) in STEPS.items()]
    plan = await Plans(todos).create(caller("admin"), NewPlan(title="Gift cards", queue="features", steps=steps))
    endings = [{"result": "Migration 41"}, {"result": "POST /cards"}, {"outcome": "failed", "note": "No PDF library"}]
    for step, ending in zip(plan.steps, endings, strict=False):
        todo = await todos.claim(caller("builder"), step.id)
        await todos.leases.finish_one(
            caller("builder"), Outcome(id=todo.id, lease_id=todo.lease_id, retry=False, **ending)
        )
    await todos.claim(caller("builder"), plan.steps[3].id, 86_400)
    schedules = Schedules(todos)
    weekly = Definition(queue="features", title="Update the dependencies", cron="0 9 * * mon", timezone="Europe/Berlin")
    await schedules.set(caller("admin"), "updates", weekly)
    await schedules.pause(caller("admin"), "updates")
    await schedules.set(
        caller("admin"), "links", Definition(queue="features", title="Find broken links", every_s=172_800, overlap=True)
    )
    await schedules.run_now(caller("admin"), "links")
