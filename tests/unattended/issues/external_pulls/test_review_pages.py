"""What the web pages say about a review and its request."""

import pytest

from engines import on_sqlite
from server.pages.support import read, read_text
from unattended.issues import agent

pytestmark = on_sqlite


@pytest.mark.real_run
async def test_the_pages_have_the_opinions_with_their_code_as_code(theirs, browser):
    remarks = [{"path": "feature", "line": 1, "text": "Rename `<total>` to <b>sum</b>"}]
    await theirs.begin("true" + agent.complete(summary="One problem.", remarks=remarks), review_pull_requests=True)
    [todo] = await theirs.ask("@bot review")
    [run] = await theirs.state.runners.list_runs(todo.id)
    issue_page = f"/issues/{theirs.repository}%23{theirs.ref.number}"
    for path in (issue_page, f"/runs/{run.id}", f"/todos/{todo.id}"):
        page = await read(browser, path)
        assert page.count("Rename <code>&lt;total&gt;</code> to &lt;b&gt;") == 1, path
        assert "It matches the rule" not in page
    assert "owner commented. This started a round." in await read_text(browser, issue_page)


async def test_an_open_pull_request_says_once_that_it_needs_a_review(talk, browser):
    await talk.opened()
    for path in ("/issues", f"/issues/{talk.repository}%23{talk.issue.number}"):
        text = await read_text(browser, path)
        assert "Ready for review" in text
        assert "for a review" not in text
    [todo] = await talk.todos()
    assert "It matches the rule" in await read_text(browser, f"/todos/{todo.id}")
