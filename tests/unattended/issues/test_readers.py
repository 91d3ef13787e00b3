"""A reader sees issues, runs, logs and costs, but no hidden work and no credential, and can change nothing."""

import re
from types import SimpleNamespace
from urllib.parse import quote

import httpx2
import pytest

from core.http.calls import OPEN, list_calls, send
from engines import on_sqlite
from patience import PATIENCE_S
from postroom.core.auth.model import Caller, NewToken
from postroom.core.auth.readers import READER_ROUTES
from postroom.core.db import connect
from postroom.core.db.copy import create_tables, open_side
from postroom.server.tools import build_server
from postroom.unattended.issues.effects import DAEMON
from postroom.unattended.runners.run_files import RunFiles
from postroom.unattended.runners.status.visibility import Visibility
from processes import until
from server.pages.support import ORIGIN, OWN, press, read, read_text
from unattended.issues import agent
from unattended.issues.marks import on
from unattended.issues.publishing.project import FIX, Project, settle

PRIVATE = "the-merger-with-Initech"
PASSWORD = "pa55&<word>-of-the-registry"
LEAKED = "ghp_" + "aB3dE6" * 6
SIGN_IN = {"/sign-in", "/sign-out", "/join"}
"""These take a code instead of a token."""


@pytest.fixture
async def project(post, hosted):
    project = Project(post, hosted)
    await project.configure(runner={"environment": {"REGISTRY_PASSWORD": PASSWORD}, "delegate_to": ["inbox"]})
    return project


@pytest.fixture
async def reader(post):
    """A client with both a reader's token and a reader's browser session."""
    auth = post.app.state.services.auth
    token = await auth.add(DAEMON, NewToken(name="rita", role="reader"))
    session = auth.create_session(token.id)
    headers = {"authorization": f"Bearer {token.token}", **OWN}
    transport = httpx2.AsyncHTTPTransport(uds=str(post.settings.socket))
    async with httpx2.AsyncClient(transport=transport, base_url=ORIGIN, headers=headers, timeout=PATIENCE_S) as client:
        client.cookies.set("postroom-7373", session)
        yield client


async def list_all_calls(post, *, id, name):
    """Return a request for every route, page and tool."""
    known = {"id": id, "name": name, "wait_s": 0, "queue": "inbox", "source": "forge", "page": "/"}
    known |= {"client": "claude", "event": "Stop", "request_id": "chk_1"}
    calls = list(list_calls(post.app, await build_server().list_tools(), known))
    return [call for call in dict.fromkeys(calls) if call.name not in {*OPEN, *SIGN_IN}]


async def read_rows(post):
    """Return all rows, except for the daemon's own heartbeats and its count of refused webhooks."""

    async def read_tables(tx):
        tables = {name for (name,) in await tx.execute("select name from sqlite_schema where type = 'table'")}
        tables -= {"clock", "dispatchers", "outlets", "refusals"}
        return {table: await tx.execute(f"select * from {table}") for table in tables}

    return await post.app.state.services.database.transaction(read_tables)


async def count_visible(reader):
    issues = (await reader.get("/v1/issues")).json()["issues"]
    runs = (await reader.get("/v1/runs")).json()
    return {"issues": len(issues), "runs": len(runs)}


async def read_everything(reader, project, run):
    """Return the answer of each route that is open to readers, about one run and its issue."""
    folder = RunFiles(project.post.settings.data, run.id).screenshots
    folder.mkdir(exist_ok=True)
    (folder / "after.png").write_bytes(b"\x89PNG")
    answers = {}
    for route in READER_ROUTES - {"/changes"}:
        path = route.replace("{name:path}", quote(run.subject)).format(id=run.id, name="after.png")
        answers[route] = await reader.get(path, follow_redirects=True)
    return answers


async def check_hidden(reader, project):
    assert await count_visible(reader) == {"issues": 0, "runs": 0}
    runs = await project.state.runners.list_runs()
    assert runs
    for run in runs:
        for route, answer in (await read_everything(reader, project, run)).items():
            assert answer.status_code == (404 if "{" in route else 200), route
            assert PRIVATE not in answer.text, route
        assert (await reader.get(f"/v1/runs/{run.id[-6:]}")).status_code == 404
        assert (await reader.get("/v1/runs", params={"todo_id": run.todo_id})).json() == []


async def test_a_reader_sees_the_work_without_credentials_or_buttons(project, reader, hosted, launcher):
    launcher.reported = {"cost_usd": 0.25}
    credentials = [hosted.tokens["bot"], project.post.settings.token_file.read_text(), PASSWORD]
    title = f"Revoke {' '.join(credentials)}"
    await project.work(f"{FIX}; echo '{title}'", title=title, facts={"title": title})
    [run] = await project.state.runners.list_runs()

    answers = await read_everything(reader, project, run)
    for route, answer in answers.items():
        assert answer.status_code == 200, route
        for text in (*credentials, "of-the-registry"):
            assert text not in answer.text, route
        assert "<form" not in answer.text.partition("<footer>")[0], route  # that has Sign out
    for link in {link for answer in answers.values() for link in re.findall('href="(/[^"]*)"', answer.text)}:
        assert (await reader.get(link, follow_redirects=True)).status_code == 200, link
    assert answers["/v1/runs/{id}"].json()["title"] == "Revoke [redacted] [redacted] [redacted]"
    assert "Fixed the cart." in answers["/runs/{id}.log"].text
    assert f'href="/runs/{run.id}"' in answers["/issues/{name:path}"].text
    assert "$0.25" in answers["/runs"].text


@on_sqlite
@on("gitlab")
async def test_no_route_page_or_tool_lets_a_reader_change_anything_or_see_hidden_work(project, reader, hosted, post):
    hosted.items[project.issue].confidential = True
    await project.add(f"echo {PRIVATE} | tee cart", title=PRIVATE, facts={"title": PRIVATE})
    await settle(post)
    [run] = await project.state.runners.list_runs()
    await project.state.background.stop()
    before = await read_rows(post)
    settings = post.settings.config.read_text()

    calls = await list_all_calls(post, id=run.id, name="fixer")
    calls += await list_all_calls(post, id=run.todo_id, name="forge")
    assert {call.name for call in calls} >= READER_ROUTES
    for call in dict.fromkeys(calls):
        status, text = await send(reader, call, {})
        assert PRIVATE not in text, call
        if call.method == "GET" and call.name in READER_ROUTES:
            assert status in (200, 303, 400, 404), call
        elif call.path.startswith("/hooks/"):
            assert status in (401, 404), call  # only a signature counts there
        else:
            assert status == 403, (call, text)
            assert "rita is a reader" in text, call
    assert await read_rows(post) == before
    assert post.settings.config.read_text() == settings


@on("gitlab")
async def test_a_confidential_issue_is_hidden_from_the_start_with_the_work_that_it_causes(project, reader, hosted):
    hosted.items[project.issue].confidential = True
    marker = project.post.settings.data / "delegated"
    script = f"echo {PRIVATE} | tee cart; test -f {marker} && exit; touch {marker}{agent.delegate(PRIVATE)}"
    id = await project.add(script, title=PRIVATE, facts={"title": PRIVATE}, delay_s=3600)
    assert len((await project.state.board.find(DAEMON)).issues) == 1
    assert await count_visible(reader) == {"issues": 0, "runs": 0}

    await project.state.todos.run_now(DAEMON, id)
    await settle(project.post)
    await check_hidden(reader, project)
    await project.state.board.release(DAEMON, project.subject)
    await settle(project.post)
    await check_hidden(reader, project)
    assert (await reader.get(f"/v1/issues/{hosted.name}{hosted.pulls()[0].ref}")).status_code == 404

    hosted.items[project.issue].confidential = False
    await project.work()
    assert await count_visible(reader) == {"issues": 1, "runs": 3}


@on_sqlite
@on("gitlab")
async def test_an_issue_that_becomes_confidential_disappears(talk, reader, hosted):
    await talk.opened()
    assert await count_visible(reader) == {"issues": 1, "runs": 1}
    hosted.items[talk.issue].confidential = True
    hosted.label(talk.issue, "security")
    await talk.rest()
    await check_hidden(reader, talk)


@on_sqlite
@on("gitlab")
async def test_work_from_gitlab_that_names_no_issue_is_hidden(project, reader):
    await project.add(title=PRIVATE, facts={"title": PRIVATE}, subject=None, delay_s=3600)
    await project.work(title=PRIVATE, facts={"title": PRIVATE}, subject=None)
    await check_hidden(reader, project)


@pytest.mark.real_push
@pytest.mark.parametrize("way", ["release", "remove"])
async def test_work_with_a_secret_is_hidden_until_its_release(project, reader, browser, hosted, way):
    await project.add(f"echo {LEAKED} > .env; echo {PRIVATE} | tee cart", title=PRIVATE)
    await settle(project.post)
    await check_hidden(reader, project)
    if way == "release":
        path = f"/issues/{quote((await project.state.board.get(DAEMON, project.subject)).name)}"
        refusal = await browser.post(path, data={"release": "an earlier hold"}, headers=OWN)
        assert "held for other work" in refusal.text
        [hold] = re.findall('name="release" value="(.*?)"', await read(browser, path))
        await press(browser, path, release=hold)
    else:
        await project.add("rm .env")
    await settle(project.post)
    assert len(hosted.pulls()) == 1
    shown = int(way == "release")
    assert await count_visible(reader) == {"issues": shown, "runs": shown}


@on_sqlite
@on("gitlab")
async def test_hidden_work_does_not_cut_a_list_short(project, reader, hosted, post, monkeypatch):
    monkeypatch.setattr("postroom.unattended.runners.status.visibility.SCAN_SIZE", 1)
    for title in ("first", PRIVATE, "second", PRIVATE):
        other = Project(post, hosted)
        hosted.items[other.issue].confidential = title == PRIVATE
        await other.add(title=title, facts={"title": title})
        await settle(post)

    runs = await reader.get("/v1/runs?limit=1")
    older_runs = await reader.get(runs.links["next"]["url"])
    assert [run["title"] for run in runs.json() + older_runs.json()] == ["second", "first"]
    page = (await reader.get("/v1/issues?limit=1")).json()
    rest = (await reader.get("/v1/issues", params={"limit": 1, "cursor": page["next_cursor"]})).json()
    assert [issue["title"] for issue in page["issues"] + rest["issues"]] == ["second", "first"]
    assert rest["next_cursor"] is None


@on_sqlite
async def test_a_reader_gets_only_the_cause_of_a_pause(project, reader, browser):
    pause = {"holder": "fixer", "cause": "failures", "reason": f"at {PRIVATE}", "ends_at": None, "default_ms": 10**7}
    await project.state.database.run("runners.pause", **pause)
    await project.add()
    await until(lambda: project.state.runners.list_runners()[0].pause)
    assert PRIVATE in await read(browser, "/runs")
    assert "Paused until" in await read_text(reader, "/runs")
    for path in ("/runs", "/issues", "/v1/issues", "/v1/runners"):
        assert PRIVATE not in await read(reader, path)


@pytest.mark.parametrize("tracker", ["jira", "linear"])
async def test_work_of_an_earlier_release_is_hidden_if_it_may_be_confidential(database_url, tracker):
    holds = {"github:a/b#1": "", f"{tracker}:ENG-1": "", "todo:td_1": "", "github:a/b#2": "secret:td_2"}
    with open_side(database_url) as side:
        create_tables(side, 30)
        for subject, hold in holds.items():
            side.connection.execute(
                "insert into ledger_issues (subject, source, repository, name, title, updated_at, hold) "
                f"values ('{subject}', '', '', '', '', 0, '{hold}')"
            )
    database = await connect(database_url)
    issues = [SimpleNamespace(subject=subject) for subject in holds]
    visible = await Visibility(database).filter(Caller("rita", "reader"), issues)
    await database.close()
    assert visible == (issues[:1] if tracker == "jira" else issues[:3])
