"""Scheduling, the cursor, the lease, and a forge that misbehaves."""

import asyncio
from datetime import datetime

import pytest

from engines import on_sqlite
from patience import PATIENCE_S
from postroom.sources.polling.service import Polling
from postroom.sources.polling.store import LEASE_S
from server.pages.support import read
from sources.events import by, event, send
from sources.polling.polled import Polled
from standins.forges.web import Reply
from unattended.issues.webhooks import ask, complete
from unattended.runners.support import run_command


@pytest.fixture
def polled(post, anna, github):
    return Polled(post, anna, github)


async def wait_s(polled):
    """Return the time until the next poll."""
    status = await polled.client.request("GET", "/v1/status")
    return (
        datetime.fromisoformat(status["polls"][0]["next_at"]) - datetime.fromisoformat(status["now"])
    ).total_seconds()


@on_sqlite
async def test_a_quiet_repository_costs_one_conditional_request(polled, github):
    await polled.configure()
    github.server.requests.clear()
    state = await polled.attempt()
    assert {(path.rpartition("/")[2], status) for _, path, status in github.server.requests} == {("issues", 304)}
    assert state["quota_remaining"] == github.server.remaining
    assert state["quota_limit"] == 5000
    assert await wait_s(polled) <= 3600
    github.server.remaining = 900
    await polled.poll()
    assert await wait_s(polled) > 4 * 3600


@on_sqlite
async def test_a_night_offline_is_caught_up_unprompted(post, anna, gitlab, monkeypatch):
    monkeypatch.setattr("postroom.sources.polling.service.LOOK_AGAIN_S", 0.1)
    await Polled(post, anna, gitlab).configure()
    for number in range(30):
        gitlab.open_issue(f"Issue {number}")
        gitlab.server.let_pass(1000)
    await post.let_pass(30_000)
    titles = []
    while len(titles) < 30 and (todos := await anna.claim_next(limit=30, wait_s=30)):
        titles += [todo["payload"]["title"] for todo in todos]
    assert sorted(titles) == sorted(f"Issue {number}" for number in range(30))


@on_sqlite
@pytest.mark.parametrize(
    ("reply", "problem"),
    [
        (Reply(200, b"<html>Sign in</html>"), "HTML instead of JSON. Check the source's URL"),
        (Reply(503, b""), "503. Polling is retried automatically"),
        (Reply(401, {"message": "Bad credentials secret-token-of-bot"}), "Replace the token"),
    ],
)
async def test_a_failure_is_named_and_loses_nothing(polled, github, reply, problem, caplog):
    await polled.configure()
    github.open_issue()
    for path in ("/issues", "/timeline", "/permission") * 3:
        github.server.intercept = lambda request, path=path: reply if request.path.endswith(path) else None
        github.server.let_pass(400)
        await polled.attempt()
        [found] = await polled.problems()
        assert problem in found["why"]
        assert github.tokens["bot"] not in str(found) + caplog.text
    assert 240 < await wait_s(polled) <= 300
    github.server.intercept = lambda request: None
    assert [todo["trusted"] for todo in await polled.poll()] == [True]
    assert await polled.problems() == []


@pytest.mark.parametrize(("status", "header", "pause_s"), [(429, "900", 900), (403, "999999", 3600)])
async def test_a_rate_limit_pauses_the_whole_source(polled, post, github, status, header, pause_s):
    await polled.configure(repositories=[github.name, github.server.create_repository().name])
    github.open_issue()
    refused = []
    reply = Reply(status, {"message": "Slow down"}, {"retry-after": header})
    github.server.intercept = lambda request: refused.append(request) or reply
    await polled.attempt()
    await post.let_pass(pause_s - 100)
    await polled.attempt()
    assert len(refused) == 1
    github.server.intercept = lambda request: None
    await post.let_pass(100)
    assert len(await polled.poll()) == 1


@on_sqlite
async def test_token_problems_are_named_once_and_a_new_token_needs_no_restart(polled, post, github):
    await polled.configure(repositories=[github.name, github.server.create_repository().name])
    polled.token_file.unlink()
    await polled.attempt()
    [problem] = await polled.problems()
    assert problem["what"] == f"forge cannot poll {github.name} and 1 more"
    assert f"Save the token in {polled.token_file}" in problem["why"]
    assert "is running, but forge cannot poll" in await asyncio.to_thread(run_command, post.settings.data, "status")
    polled.token_file.write_text(github.tokens["stranger"])
    assert "only read access" in (await polled.attempt())["error"]
    polled.token_file.write_text(github.tokens["read-only"])
    github.open_issue()
    assert len(await polled.poll()) == 1


async def test_cursor_events_and_wakes_commit_together(polled, post, github, anna, monkeypatch):
    async def fail(tx, poll):
        raise RuntimeError

    await polled.configure()
    github.open_issue("Cart")
    with monkeypatch.context() as broken:
        broken.setattr(post.app.state.services.issues, "wake", fail)
        assert (await polled.attempt())["error"] == "an internal error occurred"
    assert await anna.request("GET", "/v1/events") == await polled.todos() == []
    assert [todo["payload"]["title"] for todo in await polled.poll()] == ["Cart"]


async def test_one_daemon_polls_a_source_and_a_stalled_one_is_fenced_off(polled, post, github):
    stalled, resume, state = asyncio.Event(), asyncio.Event(), post.app.state.services

    class Stalling:
        """Has no method with which a poll could store anything."""

        async def note_other_installations(self, poll, activities):
            pass

        async def find_feedback(self, poll):
            stalled.set()
            await resume.wait()
            return ()

    other = Polling(todos=state.todos, sources=state.sources, issues=Stalling(), daemon="another daemon")
    await polled.configure()
    assert await other.store.acquire("forge")
    github.open_issue()
    async with asyncio.timeout(PATIENCE_S), asyncio.TaskGroup() as tasks:
        tasks.create_task(other.poll_now("forge"))
        await stalled.wait()
        assert await polled.poll() == []
        await post.let_pass(LEASE_S)
        [todo] = await polled.poll()
        resume.set()
    assert [each.error for each in await other.store.states()] == [None]
    assert await polled.todos() == [todo]


async def deliver(client, github, sender):
    body = event(sender, repository={"full_name": github.name}, issue=by(sender, number=1))
    return (await send(client, "github", body, {"x-github-event": "issues"})).json()["todos"]


async def test_a_webhook_starts_a_poll_and_both_make_one_todo(post, anna, github):
    polled = Polled(post, anna, github, name="github")
    await polled.configure(secrets=["secret"])
    github.open_issue()
    assert await deliver(anna, github, "owner") == []
    await complete(anna, *await anna.claim_next(wait_s=30))
    assert len(await polled.poll()) == 1


@on_sqlite
async def test_with_a_token_webhooks_get_permissions_from_the_api(post, anna, github):
    await Polled(post, anna, github, name="github").configure(poll=False, secrets=["secret"], preset=False)
    ids = await deliver(anna, github, "bot") + await deliver(anna, github, "stranger")
    github.server.intercept = lambda request: Reply(503, b"")
    ids += await deliver(anna, github, "owner")
    assert [(await anna.get(id))["trusted"] for id in ids] == [True, False, False]


@on_sqlite
async def test_a_comment_from_before_the_question_is_no_answer(polled, post, github, anna):
    await polled.configure(replies=True)
    issue = github.open_issue()
    await polled.poll()
    github.comment(issue, "Thanks for looking")
    await post.let_pass(30)
    await ask(anna, "Which cart?")
    assert [todo["blocked"] for todo in await polled.poll()] == ["answer"]


@on_sqlite
async def test_a_source_without_secrets_replays_and_samples_but_refuses_webhooks(polled, github, anna):
    await polled.configure(require_label=True)
    github.open_issue()
    await polled.poll()
    [stored] = await anna.request("GET", "/v1/events")
    assert stored["decision"] == "the label postroom is required"
    assert len((await anna.request("POST", "/v1/sources/forge/sample"))["todos"]) == 1
    assert (await anna.http.post("/hooks/forge", json={})).status_code == 401
    await polled.configure(rule=[{"when": {"kind": "issues.opened"}, "queue": "triage"}])
    [id] = (await anna.request("POST", f"/v1/events/{stored['id']}/replay"))["todos"]
    todo = await anna.get(id)
    assert todo["queue"] == "triage"
    assert todo["trusted"]
    assert (await anna.request("POST", "/v1/sources/forge/rotate", {}))["accepts_webhooks"]


@on_sqlite
async def test_the_page_shows_quota_and_errors_as_text(polled, github, browser):
    await polled.configure()
    github.server.intercept = lambda request: Reply(401, {"message": "<b>Expired</b>"})
    await polled.attempt()
    page = await read(browser, "/webhooks")
    assert f"{github.server.remaining:,} of 5,000" in page
    assert "&lt;b&gt;Expired" in page


@on_sqlite
async def test_issues_that_are_turned_off_in_a_quiet_repository_are_a_problem(post, anna, hosted, monkeypatch):
    monkeypatch.setattr("postroom.sources.polling.poller.RECHECK_S", 0)
    polled = Polled(post, anna, hosted)
    await polled.configure(require_label=True)
    hosted.turn_issues_off()
    await polled.attempt()
    [problem] = await polled.problems()
    assert "are turned off" in problem["why"], problem
    assert "under Settings" in str(problem), problem


@on_sqlite
async def test_a_renamed_or_unrelated_fork_is_a_problem(polled, github):
    fork = github.fork()
    await polled.configure(fork=fork.name)
    fork.rename()
    github.open_issue()
    assert f"the fork was renamed to {fork.name}" in (await polled.attempt())["error"]
    fork.parent = None
    assert "is not a fork of" in (await polled.attempt())["error"]


@on_sqlite
async def test_the_commands_show_and_request_polls(polled, post, github):
    async def run(*arguments):
        return await asyncio.to_thread(run_command, post.settings.data, *arguments)

    await polled.configure()
    assert f"forge polls {github.name}: last poll finished" in await run("status")
    assert github.name in await run("source", "polls")
    assert "Requested a poll" in await run("source", "poll", "forge")
