"""Who hears of a pull request, how many are open, and what the list of issues says."""

import sys
import time
from types import SimpleNamespace
from urllib.parse import quote

import click
import httpx2
import pytest

from engines import on_sqlite
from postroom.checking.findings import Finding
from postroom.cli.agent import draw_agents
from postroom.core.db import connect
from postroom.core.db.copy import open_side
from postroom.core.db.schema import VERSIONS, load_migrations
from postroom.core.money import cost_of
from postroom.errors import Forbidden, Invalid, NotFound
from postroom.unattended.issues.effects import DAEMON
from postroom.unattended.issues.ledger.model import Round
from postroom.unattended.issues.ledger.service import Board
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.runners.gates.service import Gates
from postroom.unattended.runners.store import RunStore
from processes import until
from unattended.issues.marks import on
from unattended.issues.publishing.project import FIX


@on_sqlite
@on("memory", "github", "gitlab")
async def test_whoever_set_the_label_is_asked_for_a_review(talk, hosted):
    await talk.opened()
    assert hosted.reviewers(talk.ref) == ["owner"]
    if hosted.kind == "github":
        hosted.review(talk.ref, "Rename it")
        await talk.rest()
        assert hosted.reviewers(talk.ref) == ["owner", "owner"]


async def test_further_issues_wait_for_a_merge_and_the_totals_outlive_the_todos(talk, hosted, post, anna, launcher):
    (agent := talk.data / "claude").write_text(f"#!/bin/sh\n{FIX}")
    agent.chmod(0o700)
    launcher.reported = {"cost_usd": 0.25}
    launcher.findings = [Finding("base_passes")]
    hosted.label(second := hosted.open_issue("Second"))
    await talk.opened(max_open_pull_requests=1, runner={"program": str(agent), "arguments": []})
    issues = {each["name"]: each for each in (await anna.request("GET", "/v1/issues"))["issues"]}
    first, waiting = (issues[f"{hosted.name}{each}"] for each in (talk.issue, second))
    assert first["state"] == "ready for review"
    assert first["waits_for"] == "a review"
    assert first["cost_usd"] == 0.25
    assert waiting["state"] == "queued"
    assert "at most 1" in waiting["waits_for"]
    assert waiting["pull"] is None
    assert "at most 1 may be open" in hosted.comments(second)[0].body

    hosted.merge(talk.ref)
    await talk.rest()
    for act in (hosted.close, hosted.reopen, hosted.close):
        act(hosted.pulls()[1].ref)
        await talk.rest()
    await post.let_pass(20 * 86_400)
    assert await talk.todos() == []
    page = await anna.request("GET", "/v1/issues?limit=1")
    [total], rest = page["totals"], await anna.request("GET", f"/v1/issues?cursor={quote(page['next_cursor'])}")
    assert [total[name] for name in ("program", "merged", "closed", "cost_per_merge_usd")] == ["claude", 1, 1, 0.5]
    assert {each["state"] for each in page["issues"] + rest["issues"]} == {"merged", "the pull request was closed"}
    issue = await anna.request("GET", f"/v1/issues/{quote(first['name'].upper())}")
    assert issue["title"] == "Fix the cart"
    assert issue["evidence"][1]["kind"] == "base_passes"
    assert len(issue["rounds"]) == 1


@on_sqlite
async def test_a_cancelled_round_does_not_replace_the_pull_requests_evidence(talk, hosted, anna):
    await talk.opened()
    published = (await talk.listed()).evidence
    await talk.hold()
    hosted.comment(talk.ref, "One more thing")
    [todo] = await talk.look()
    await anna.request("POST", f"/v1/todos/{todo.id}/cancel")
    await Ledger(talk.state.database).set_evidence([todo.id], [Finding("check_passes", number=6)], 0)
    issue = await talk.listed()
    assert issue.rounds[-1].evidence
    assert issue.evidence == published


@pytest.mark.parametrize("has_replies", [True, False])
async def test_a_cancelled_runs_cost_is_the_same_everywhere(talk, hosted, post, anna, launcher, has_replies):
    launcher.reported = {"cost_usd": 0.25, "unreported_usd": 0.5}
    await talk.begin(talk.gated())
    if not has_replies:
        talk.settings["respond_to"] = "none"
        await talk.change(replies=False)
    file = post.settings.config
    file.write_text(f"daily_budget_usd = 14\nissue_budget_usd = 10\n{file.read_text()}")
    await post.let_pass(0)
    async with talk.during_run():
        [todo] = await talk.todos()
        await anna.request("POST", f"/v1/todos/{todo.id}/cancel")
    await until(lambda: not any(talk.data.glob("runs/*.json")))

    page = await anna.request("GET", "/v1/issues")
    issue = await anna.request("GET", f"/v1/issues/{quote(page['issues'][0]['name'])}")
    [run] = await anna.request("GET", "/v1/runs")
    [day] = await anna.request("GET", "/v1/runners/costs")
    for record in (run, day, *day["programs"], issue, *issue["rounds"], *page["issues"], *page["totals"]):
        assert cost_of(record) == "$0.25 + $0.50 estimated"
    assert (issue["left_usd"], day["left_usd"]) == (9.25, 13.25)

    transport = httpx2.AsyncHTTPTransport(uds=str(post.settings.socket), verify=False)
    async with httpx2.AsyncClient(transport=transport, base_url="http://postroom.localhost:7373") as browser:
        await browser.get((await anna.request("POST", "/v1/links"))["url"])
        remainders = {"/runs": "$13.25 left", f"/issues/{quote(issue['name'])}": "$9.25 of $10.00 left"}
        for path in (*remainders, "/issues", f"/runs/{run['id']}", f"/todos/{todo.id}"):
            text = (await browser.get(path)).text
            assert "$0.25 + $0.50 estimated" in text
            assert remainders.get(path, "") in text


async def test_the_killed_turns_of_release_0_7_still_count(database_url):
    now = int(time.time() * 1000)
    with open_side(database_url) as old:
        old.connection.execute(VERSIONS)
        for number, sql in load_migrations(old.dialect, old.marks).items():
            if number <= 40:
                old.connection.execute(sql)
        old.connection.execute(f"""
            insert into queues (name) values ('fixes');
            insert into todos (id, queue, title, kind, priority, max_attempts, created_at, updated_at, created_by)
            values ('td_1', 'fixes', 'Fix it', 'task', 0, 5, 0, 0, 'anna');
            insert into runs (id, runner, agent, todo_id, lease_id, subject, program, started_at, ended_at, cost_usd,
                              unreported_usd)
            values ('run_1', 'fixer', 'fixer', 'td_1', 'ls_1', 's', '/opt/claude/bin/claude', 0, {now}, 0.75, 9),
                   ('run_2', 'fixer', 'fixer', 'td_1', 'ls_2', 's', 'opencode', 0, {now}, null, 0.125);
            insert into program_costs values ('fixer', {now // 86_400_000}, 'claude', 1, 0, 1, 0, 0, 0, 0.75);
            insert into ledger_rounds values ('td_1', 's', '', '', 'claude', 2, 0, null, null, null, '[]', 0, '{{}}');
        """)
    db = await connect(database_url)
    try:
        [day] = await RunStore(db).costs(2)
        budget = await Gates(db).read_budget("s", 10)
        [row] = await db.run("ledger.rounds", subjects=["s"])
    finally:
        await db.close()
    assert [(share.program, share.unreported_usd) for share in day.programs] == [("claude", 9), ("opencode", 0.125)]
    assert budget.left_usd == 0.125
    assert cost_of(vars(Round(*row))) == "$0.75 + $9.12 estimated"


@on_sqlite
async def test_the_list_is_for_admins_and_names_mistakes(post):
    board = post.app.state.services.board
    with pytest.raises(Forbidden):
        await board.find(type(DAEMON)("anna", "agent"))
    with pytest.raises(Invalid, match="cursor"):
        await board.find(DAEMON, cursor="x")
    with pytest.raises(NotFound, match="acme/shop#7"):
        await board.get(DAEMON, "acme/shop#7")


@on_sqlite
async def test_the_pages_render_markdown_and_nothing_active(talk, hosted, post, anna, launcher):
    launcher.findings = [Finding("no_tests")]
    text = "**bold** <script>x</script> ![i](http://127.0.0.1/i.png) [j](javascript:x) \u202e"
    hosted.edit(talk.issue, title="<b>Cart</b>", body=text)
    await talk.opened(script=f"touch a; echo '{text}'")
    [run], transport = (
        await talk.state.runners.list_runs(),
        httpx2.AsyncHTTPTransport(uds=str(post.settings.socket), verify=False),
    )
    async with httpx2.AsyncClient(transport=transport, base_url="http://postroom.localhost:7373") as browser:
        await browser.get((await anna.request("POST", "/v1/links"))["url"])
        paths = ("/issues", f"/issues/{hosted.name}%231", f"/todos/{run.todo_id}", f"/runs/{run.id}")
        pages = [(await browser.get(path)).raise_for_status().text for path in paths]
    for page in pages:
        assert "Pull request 2</a>" in page
        assert not any(each in page for each in ("<script>x", "<img", 'href="javascript', "\u202e", "<b>Cart"))
    assert all("<strong>bold</strong>" in page and "No test file has changed" in page for page in pages[1:])
    assert "added the label" in pages[2]
    assert "The task</summary>" in pages[3]


@on_sqlite
async def test_the_pages_say_what_people_and_agents_did(talk, hosted, post, anna):
    await talk.begin(f"{sys.executable} -m postroom inbox > cart", require_label=False, runner={"queues": ["other"]})
    await talk.poll()
    issue = hosted.open_issue("Fix `<b>` in ``a`` `cart")
    hosted.label(issue)
    await talk.change(runner={})
    todo = (await talk.rest())[-1]
    hosted.review(next(each.ref for each in hosted.pulls() if f"Closes {issue}" in each.body), verdict="approved")
    await anna.request("POST", f"/v1/todos/{todo.id}/follow-up", {"text": "More docs"})
    await talk.rest()
    await post.let_pass(120)
    transport = httpx2.AsyncHTTPTransport(uds=str(post.settings.socket), verify=False)
    async with httpx2.AsyncClient(transport=transport, base_url="http://postroom.localhost:7373") as browser:
        await browser.get((await anna.request("POST", "/v1/links"))["url"])
        page, agents = [
            (await browser.get(path)).text for path in (f"/issues/{hosted.name}%23{issue.number}", "/agents")
        ]
    assert "<h1>Fix <code>&lt;b&gt;</code> in ``a`` `cart</h1>" in page
    deeds = ("opened the issue", "added the label", "approved</a>.</dd>", "started nothing")
    assert [page.count(each) for each in deeds] == [1, 1, 1, 0]
    assert "Idle" in agents.partition('id="agent-fixer"')[2].partition("</tr>")[0]


def test_the_commands_tell_working_idle_and_away_apart():
    agent = dict.fromkeys(("status", "todo", "alive", "endpoint_id", "directory", "branch", "seen_at")) | {"queues": []}
    differences = {"a": {"todo": "td_1", "alive": True}, "b": {"endpoint_id": "ep_1"}, "fixer": {}, "gone": {}}
    agents = [agent | {"name": name} | more for name, more in differences.items()]
    rows = click.unstyle(draw_agents(agents, [{"name": "fixer"}])).splitlines()[1:]
    assert [row.split()[1] for row in rows] == ["working", "idle", "idle", "away"]


def test_an_agent_that_is_away_is_not_said_to_have_no_check():
    fields = ("status", "todo", "alive", "endpoint_id", "directory", "branch", "seen_at", "check")
    agent = dict.fromkeys(fields) | {"queues": []}
    differences = {"checked": {"alive": True, "check": "pytest"}, "unchecked": {"alive": True}, "gone": {}}
    agents = [agent | {"name": name} | more for name, more in differences.items()]
    checked, unchecked, gone = click.unstyle(draw_agents(agents, [])).splitlines()[1:]
    assert checked.endswith("none yet")
    assert unchecked.endswith("no check")
    assert "check" not in gone


async def test_the_pull_requests_of_release_0_3_are_listed_and_counted(database_url):
    with open_side(database_url) as old:
        old.connection.execute(VERSIONS)
        for number, sql in load_migrations(old.dialect, old.marks).items():
            if number <= 24:
                old.connection.execute(sql)
        for number, state in enumerate(("merged", "closed", "open"), 1):
            old.connection.execute(f"""
                insert into pull_requests values ('forge', 'Acme/shop', {number}, 'gitea:Acme/shop#{number}', '', '',
                  'Title', '', '', '', '', '', '', '{state}', 0, 1000, {"null" if state == "open" else 61000}, null)
            """)
    db = await connect(database_url)
    try:
        page = await Board(SimpleNamespace(db=db)).find(DAEMON, repository="acme/shop")
    finally:
        await db.close()
    assert [(each.merged, each.closed, each.time_to_merge_s) for each in page.totals] == [(1, 1, 60)]
    assert [each.name for each in page.issues] == ["Acme/shop#2", "Acme/shop#1", "Acme/shop#3"]


@on("memory", "github", "gitlab")
async def test_work_is_found_by_its_pull_request(talk, hosted):
    await talk.opened()
    board, mark = talk.state.board, "!" if hosted.kind == "gitlab" else "#"
    issue = await board.get(DAEMON, talk.subject)
    for name in (issue.url, url := issue.pull.url, f"{url}/files#diff-1", f"{hosted.name}{mark}{talk.ref.number}"):
        assert (await board.get(DAEMON, name)).subject == talk.subject
    with pytest.raises(NotFound):
        await board.get(DAEMON, f"{hosted.name}{'#!'.strip(mark)}2")


async def test_an_issue_names_the_runner_that_cannot_start(talk, anna):
    await talk.begin(runner={"program": "no-such-program", "arguments": []})
    await talk.poll()
    [issue] = (await anna.request("GET", "/v1/issues"))["issues"]
    assert issue["state"] == "queued"
    assert "fixer cannot start: " in issue["waits_for"]
    assert "no-such-program" in issue["waits_for"]
