import re

import pytest

from engines import on_sqlite
from postroom.errors import Invalid
from server.pages.support import OWN, press, read, read_text
from work_queue.checks.conftest import REPORT

pytestmark = on_sqlite
DIFF = "diff --git a/cart.py b/cart.py\n--- a/cart.py\n+++ b/cart.py\n@@ -1 +1 @@\n-old\n+<b>new</b>\n"


async def test_a_todos_page_has_the_report_and_the_diff_as_text(ann, person, browser):
    todo = await person.create("inbox", "X")
    failure = {"kind": "check_fails", "check": "pytest", "tests": ["test_total"], "count": 1, "output": "<script>"}
    await ann.finish(todo, "failed", report={"findings": [failure], "diff": DIFF}, warnings=["<i>Edited</i>"])
    page = await read(browser, f"/todos/{todo.id}")
    assert "pytest: test_total fails" in page
    for text in ("&lt;script&gt;", "+&lt;b&gt;new", "&lt;i&gt;Edited"):
        assert text in page

    refusal = await browser.post(f"/todos/{todo.id}", data={"accept": "an-earlier-commit"}, headers=OWN)
    assert "has proposed other work" in refusal.text
    [commit] = re.findall('name="accept" value="(.*?)"', page)
    await press(browser, f"/todos/{todo.id}", accept=commit)
    assert "Completed by hand, 2 warnings: admin accepted it" in await read_text(browser, f"/todos/{todo.id}")


@pytest.mark.parametrize(
    ("is_whole_plan", "scope"), [(True, "since the plan began"), (False, "by the last step alone")]
)
async def test_a_plans_page_has_the_task_the_diff_and_the_pull_request(ann, person, browser, is_whole_plan, scope):
    steps = [{"title": "A"}, {"title": "B", "after": "A"}]
    new = {"title": "P", "queue": "inbox", "steps": steps, "task": "Keep <u>it</u>", "requirements": ["Cards work"]}
    plan = await person.request("POST", "/v1/plans", new)
    first, last = (step["id"] for step in plan["steps"])
    await ann.finish(first, report=REPORT | {"diff": DIFF.replace("cart.py", "first.py")})
    await ann.finish(last, report=REPORT | {"diff": DIFF, "is_diff_cut": True}, is_whole_plan=is_whole_plan)
    path = f"/plans/{plan['id']}"
    page = await read_text(browser, path)
    for text in ("Keep <u>it</u>", "1. Cards work", "+<b>new</b>", f"1 file changed {scope}", "Only the start"):
        assert text in page
    assert "first.py" not in page

    pull = {"url": "https://forge.example/1", "forge": "gitea", "forge_url": "https://forge.example", "number": 1}
    pull |= {"repository": "acme/shop", "state": "open", "branch": "plan"}
    for step, ending in ((first, ", does not have the newest steps' work."), (last, ".")):
        await person.request("PUT", f"/v1/plans/{plan['id']}/pull-request", pull | {"step": step})
        assert f"Pull request 1, open when last seen{ending}" in await read_text(browser, path)


async def test_a_plans_page_says_that_it_has_no_diff(ann, person, browser):
    plan = await person.create_plan("P", {"A": {"title": "A", "queue": "inbox"}})
    await ann.finish(plan.steps[0].id, "unchecked", check=None)
    page = await read_text(browser, f"/plans/{plan.id}")
    assert "No check has stored a diff" in page
    assert "git show aaaaaaaaaaaa" in page


async def test_the_overview_and_the_timeline_say_what_a_check_waits_for(ann, person, browser):
    todo = await ann.claim(await person.create("inbox", "X"))
    await ann.propose(todo)
    await ann.show(state="paused", cause="<b>no port</b>")
    for path in ("/", f"/todos/{todo.id}"):
        assert "is repeated after pauses (no estimate): &lt;b&gt;no port" in await read(browser, path)


@pytest.mark.parametrize(("warnings", "icon"), [([], "unchecked"), (["Deletes a test"], "failed")])
async def test_old_failures_alone_get_no_warning_triangle(ann, person, browser, warnings, icon):
    plan = await person.create_plan("P", {"A": {"title": "A", "queue": "inbox"}})
    await ann.finish(plan.steps[0].id, "old_failures", warnings=warnings, tests={"has_old_failures": True})
    page = await read(browser, f"/plans/{plan.id}")
    assert f'<svg class="{icon}"' in page.partition('id="node-')[2].partition("</a>")[0]


async def test_only_a_checked_step_is_green_in_the_graph(ann, person, browser):
    plan = await person.create_plan("P", {title: {"title": title, "queue": "inbox"} for title in "ABC"})
    checked, unchecked, checking = plan.steps
    await ann.finish(checked.id)
    await ann.finish(unchecked.id, "unchecked", commit="b" * 40, report=REPORT, check=None)
    claimed = await ann.claim(checking.id)
    await ann.propose(claimed)
    page = await read(browser, f"/plans/{plan.id}")
    nodes = [node.partition("</a>")[0] for node in page.split('id="node-')[1:]]
    assert ['<svg class="done"' in node for node in nodes] == [True, False, False]
    for node, text in zip(nodes, [">checked<", ">not checked<", ">checking with ann<"], strict=True):
        assert text in node

    await ann.answer("passed")
    assert "Unmerged: A (aaaaaaaaaaaa), B (bbbbbbbbbbbb), C" in await read_text(browser, f"/plans/{plan.id}")


@pytest.mark.parametrize("finding", [{"kind": "unheard_of"}, {"kind": "flaky", "count": "many"}, "flaky"])
async def test_a_report_that_no_page_could_show_is_refused(ann, person, finding):
    await ann.propose(await ann.claim(await person.create("inbox", "X")))
    with pytest.raises(Invalid):
        await ann.answer("failed", report={"findings": [finding]})
