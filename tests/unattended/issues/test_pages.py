"""What the overview and the Issues page say about issues and tasks."""

from engines import on_sqlite
from server.pages.support import OWN, read, read_text
from unattended.issues import agent
from unattended.issues.publishing.project import FIX, settle


async def do_task(talk, browser, script, **runner):
    """Start a task in the overview's box, and return its todo's id once the run has ended."""
    await talk.configure(runner=runner)
    talk.script(script)
    form = {"text": "Fix the cart\n\nIt counts **twice**.", "runner": "fixer"}
    answer = await browser.post("/tasks", data=form, headers=OWN)
    await settle(talk.post)
    return answer.headers["location"].removeprefix("/todos/")


async def test_the_overview_names_an_issue_at_the_limit_of_open_pull_requests(talk, hosted, anna, browser):
    hosted.label(second := hosted.open_issue("Second"))
    await talk.opened(max_open_pull_requests=1)
    page = await read_text(browser, "/")
    assert "2 things wait for you 0 todos running, 1 waiting" in page
    assert f"""{hosted.name}{second} "Second" cannot start It waits for a review of Postroom's other pull""" in page

    hosted.merge(talk.ref)
    await talk.rest()
    assert [wait["kind"] for wait in (await anna.request("GET", "/v1/status"))["waits"]] == ["review"]


async def test_the_overview_tells_a_plan_from_a_question(talk, hosted, browser):
    hosted.label(talk.issue, "postroom-plan")
    await talk.begin("echo '## Count **once**'")
    await talk.rest()
    assert "A plan to approve: Count once" in await read_text(browser, "/")
    assert "**" not in await read_text(browser, "/runs")


@on_sqlite
async def test_the_list_tells_a_passing_check_from_a_failing_one(talk, browser):
    await talk.opened()
    page = await read_text(browser, "/issues")
    assert "Check passed" in page
    assert "unchecked" not in page
    later_round = """
        insert into ledger_rounds (todo_id, subject, title, state, program, runs, tokens, evidence, created_at)
        select 'td_later', subject, title, 'done', program, 1, 0, '[]', created_at + 1 from ledger_rounds
    """
    await talk.state.database.transaction(lambda tx: tx.execute(later_round))
    assert "Last round unchecked. Before it:Check passed" in await read_text(browser, "/issues")
    await talk.state.database.transaction(
        lambda tx: tx.execute("update ledger_rounds set check_exit_code = 1, evidence = '[]'")
    )
    assert "Check failed" in await read_text(browser, "/issues")


async def test_a_task_without_a_forge_is_listed(talk, browser):
    id = await do_task(talk, browser, FIX)
    assert "Task without a forge" in await read_text(browser, "/issues")
    assert f'href="/todos/{id}">Fix the cart' in await read(browser, "/issues")


@on_sqlite
async def test_a_tasks_page_has_its_text_question_answer_and_link(talk, anna, browser):
    id = await do_task(talk, browser, FIX + agent.ask("How exact?"), publish_to="forge")
    path = f"/issues/td_{id[-6:]}"
    assert f'href="/todos/{id}">Answer' in await read(browser, path)
    talk.script(f"{FIX}; echo It counts once now.")
    await anna.request("POST", f"/v1/todos/{id}/answer", {"answer": "To the cent"})
    await settle(talk.post)
    page = await read_text(browser, path)
    for text in ("It counts twice.", "How exact?", "To the cent", "It counts once now.", "Todo and runs"):
        assert text in page
    assert "Task without a forge" not in await read_text(browser, "/issues")
