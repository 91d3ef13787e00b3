"""From a done todo to a pull request. `test_pushing.py` has the rules of the push itself."""

from contextlib import asynccontextmanager

import httpx2
import pytest

from engines import on_sqlite
from postroom.unattended.issues.effects import DAEMON
from postroom.unattended.issues.pulls.store import OwnPulls
from processes import until
from standins.forges.driver import git
from unattended.issues.marks import on
from unattended.issues.publishing.project import FIX, run_until_idle, settle
from unattended.issues.publishing.proxy import pass_through

pytestmark = on_sqlite


@asynccontextmanager
async def during_run(project):
    gate = project.post.settings.data / "gate"
    await project.add(f"test -f {gate}.passed || touch {gate}; while test -f {gate}; do sleep 0.05; done; {FIX}")
    await until(gate.exists)
    try:
        yield
    finally:
        gate.rename(f"{gate}.passed")


@pytest.mark.real_push
@on("github", "gitlab", "gitea")
async def test_one_pull_request_is_opened_and_then_updated_even_after_a_rename(project, hosted):
    await project.work()
    [pull] = hosted.pulls()
    [own] = await OwnPulls(project.state.database).list_open()
    assert pull.title == "Fix the cart"
    assert own.base == "main"
    assert own.head == hosted.branches()[pull.head]
    for part in ("Closes #1", own.head, "✅ `test -f README.md` passes", "Fixed the cart.\n"):
        assert part in pull.body
    assert f"ready for review.\n\nPull request: {own.url}" in project.status()

    hosted.rename()
    await project.work()
    assert len(hosted.pulls()) == 1
    assert len(hosted.read(pull.head, "cart").split()) == 2
    [update] = project.comments(pull.ref)
    assert hosted.branches()[pull.head] in update
    assert project.comments() == []


@pytest.mark.real_run
async def test_no_change_is_a_comment_even_if_setup_wrote_files(project, hosted):
    await project.configure(runner={"setup": "touch lockfile"})
    await project.work("echo It works as intended.")
    assert hosted.pulls() == []
    assert list(hosted.branches()) == ["main"]
    [comment] = project.comments()
    assert "without changing any files.\n\n> It works as intended." in comment


@pytest.mark.real_run
async def test_a_change_that_was_undone_opens_no_pull_request(project, hosted):
    await project.work("touch x; git add x; git commit -qm x; git rm -q x")
    assert hosted.pulls() == []
    assert "without changes" in project.status()


async def test_nothing_is_written_unless_the_source_turns_it_on(project, hosted):
    await project.configure(replies=False, publish=False)
    assert (await project.work()).state == "done"
    assert hosted.comments(project.issue) == []
    assert list(hosted.branches()) == ["main"]
    assert not project.state.todos.transitions.is_observed("done", ["inbox"])

    await project.configure(replies=False)
    await project.work("true")
    assert hosted.comments(project.issue) == []
    assert len(hosted.pulls()) == 1


@pytest.mark.real_run
@on("memory", "gitea")
async def test_agent_text_and_commit_messages_close_no_other_issue(project, hosted):
    other = hosted.open_issue("Another")
    text = f"Closes {other}, thanks @stranger"
    await project.work(f"touch a; git add a; git commit -qm '{text}'; echo '{text}'; echo /close")
    await project.work()
    [pull] = hosted.pulls()
    assert git(project.folder, "rev-parse", pull.head).strip() == hosted.branches()[pull.head]
    log = git(project.folder, "log", "--format=%s", f"main..{pull.head}")
    assert log.replace("\u200b", "").splitlines() == ["Fix", text]
    assert not any(part in log + pull.body for part in ("@stranger", f"Closes {other}", "\n/close"))
    if hosted.kind == "gitea":  # only the real forge acts on commit messages
        hosted.api("POST", f"pulls/{pull.ref.number}/merge", retry_on=(405,), Do="merge")
        assert [hosted.api("GET", f"issues/{number}")["state"] for number in (1, 2)] == ["closed", "open"]


@on("memory", "github", "gitlab")
async def test_unwanted_work_does_not_start(project, hosted):
    acts = {hosted.unlabel: "label postroom was removed", hosted.close: "#1 was closed", hosted.delete_issue: "deleted"}
    for act, reason in acts.items():
        act(project.issue)
        todo = await project.work()
        assert todo.reason == "cancelled"
        assert reason in todo.note
    assert await project.state.runners.list_runs() == []


async def test_work_that_is_withdrawn_during_the_run_is_not_pushed(project, hosted):
    async with during_run(project):
        hosted.close(project.issue)
    assert await settle(project.post) == []
    assert list(hosted.branches()) == ["main"]
    assert "not published, because #1 was closed" in project.status()


async def test_only_a_new_request_replaces_a_closed_pull_request(project, hosted):
    await project.work()
    pulls, before = OwnPulls(project.state.database), hosted.branches()
    async with during_run(project):
        hosted.close(hosted.pulls()[0].ref)
    assert await settle(project.post) == []
    assert hosted.branches() == before
    await pulls.set_state((await pulls.list_open())[0], "closed")
    await project.work()
    assert [pull.state for pull in hosted.pulls()] == ["closed", "open"]


@pytest.mark.parametrize("can_fetch", [True, False])
async def test_commits_that_a_person_pushes_during_a_run_are_kept(project, hosted, can_fetch):
    await project.configure(runner={"fetch": can_fetch})
    await project.work()
    [pull] = hosted.pulls()
    async with during_run(project):
        hosted.commit(pull.head, {"theirs": "kept"})
    problems = await settle(project.post)
    assert ["`git fetch` works" in each for each in problems] == ([] if can_fetch else [True])
    assert hosted.read(pull.head, "theirs") == "kept"
    assert len(hosted.read(pull.head, "cart").split()) == (3 if can_fetch else 1)


async def test_work_without_an_issue_targets_the_base_of_the_runner(project, hosted):
    hosted.commit("develop", {"new": "feature"})
    await project.configure(runner={"base": "origin/develop"})
    await project.work(subject=None, title="Repair the build")
    [own] = await OwnPulls(project.state.database).list_open()
    assert own.title == "Repair the build"
    assert own.base == "develop"
    assert "Closes" not in hosted.pulls()[0].body


async def test_work_on_a_pull_request_of_a_person_is_proposed_to_its_branch(project, hosted):
    await project.configure(push_to_pull_requests=False)
    head = hosted.commit("feature", {"new": "feature"})
    theirs = hosted.open_pull("feature")
    await project.work(subject=f"github:{hosted.name}#{theirs.number}", facts={"labels": []})
    [own] = await OwnPulls(project.state.database).list_open()
    assert own.base == "feature"
    assert hosted.branches()["feature"] == head
    assert f"\n\nFollows up on #{theirs.number}\n" in hosted.pulls()[1].body


@pytest.mark.real_push
@on("github", "gitlab")
async def test_a_read_only_token_is_a_problem_that_a_retry_fixes_without_another_run(project, hosted, caplog):
    await project.configure(account="read-only")
    await project.add()
    problems = await settle(project.post)
    assert any("git push" in each and "write access" in each for each in problems)
    assert (await project.state.monitor.status(DAEMON)).problems
    assert hosted.tokens["read-only"] not in f"{problems}{caplog.text}"
    await project.configure()
    await project.retry_dead()
    assert len(hosted.pulls()) == len(await project.state.runners.list_runs()) == 1
    assert "ready for review" in project.status()


@pytest.mark.real_push
@on("memory", "gitea")
async def test_a_rejected_push_is_named_and_announced(project, hosted):
    hosted.protect("postroom/*")
    await project.add()
    [problem] = await settle(project.post)
    assert "branch protection" in problem
    [comment] = project.comments()
    assert "could not be published" in comment
    assert "held" not in project.status()


@on("github")
async def test_an_outage_postpones_the_start_and_never_repeats_the_run(project, hosted, proxy):
    proxy.intercept = lambda write, forward: httpx2.Response(502)
    id = await project.add()
    await settle(project.post)
    todo = await project.state.todos.get(DAEMON, id)
    assert todo.state == "pending"
    assert todo.attempt == 0
    assert "502" in todo.note

    responses = [
        ("HTML instead of JSON", httpx2.Response(200, html="<h1>Log in</h1>")),
        *[("503", httpx2.Response(503))] * 4,
        ("Replace the token", httpx2.Response(401, json={"message": "Bad credentials"})),
        ("403", httpx2.Response(403, headers={"retry-after": "90"})),
        ("429", httpx2.Response(429, headers={"retry-after": "999999"})),
    ]
    for reason, response in responses:
        proxy.intercept = lambda write, forward, response=response: response if write == "pull" else forward()
        await project.post.let_pass(1200)
        [problem] = await settle(project.post)
        assert reason in problem
    proxy.intercept = pass_through
    for seconds, pulls in ((3000, 0), (601, 1)):
        await project.post.let_pass(seconds)
        await settle(project.post)
        assert len(hosted.pulls()) == pulls
    assert len(await project.state.runners.list_runs()) == 1


@on("github")
async def test_a_pull_request_closed_after_a_lost_response_is_not_opened_again(project, hosted, proxy):
    proxy.intercept = lambda write, forward: forward() and None if write == "pull" else forward()
    await project.add()
    await settle(project.post)
    hosted.close(hosted.pulls()[0].ref)
    await project.post.let_pass(60)
    assert await settle(project.post) == []
    assert len(hosted.pulls()) == 1


@pytest.mark.parametrize("is_opened", [False, True])
@pytest.mark.real_run
@pytest.mark.matrix
@on("github")
async def test_a_rewrite_before_the_pull_request_is_stored_stands(project, hosted, proxy, is_opened):
    proxy.intercept = lambda write, forward: (is_opened and forward() and None) if write == "pull" else forward()
    await project.add("touch unwanted")
    await settle(project.post)
    [branch] = hosted.branches().keys() - {"main"}
    git(hosted.folder, "branch", "--force", branch, hosted.commit("by-hand", {"wanted": ""}))
    hosted.pushed()
    proxy.intercept = pass_through
    (project.post.settings.data / "agent").write_text(FIX)
    await project.post.let_pass(60)
    await project.work()
    assert git(hosted.folder, "ls-tree", "--name-only", branch).split() == ["README.md", "cart", "wanted"]


@pytest.mark.parametrize("has_arrived", [False, True])
@pytest.mark.real_run
@pytest.mark.matrix
@on("github")
async def test_a_push_with_an_unknown_outcome_is_repeated_unless_it_was_undone(project, hosted, proxy, has_arrived):
    def lose_the_push(write, forward):
        response = forward() if write != "push" or has_arrived else None
        return None if write == "push" else response

    proxy.intercept = lose_the_push
    await project.add("touch ours")
    await settle(project.post)
    [run] = await project.state.runners.list_runs()
    assert (run.branch in hosted.branches()) == has_arrived
    git(hosted.folder, "branch", "--force", run.branch, hosted.commit("by-hand", {"theirs": ""}))
    hosted.pushed()
    proxy.intercept = pass_through
    (project.post.settings.data / "agent").write_text(FIX)
    await project.post.let_pass(60)
    await project.work()
    files = set(git(hosted.folder, "ls-tree", "--name-only", run.branch).split())
    assert files - {"README.md", "cart"} == ({"theirs"} if has_arrived else {"ours", "theirs"})


async def test_the_pull_request_has_the_approved_title_and_not_a_later_edit(project, hosted):
    hosted.edit(project.issue, title="Not approved", by="stranger")
    await project.work()
    assert [pull.title for pull in hosted.pulls()] == ["Fix the cart"]


async def test_an_issue_that_keeps_failing_has_the_reason_and_holds_up_no_other(project, hosted):
    todo = await project.work("exit 3", max_attempts=5)
    assert "another will follow" in project.status()
    assert todo.note.partition("\n")[0] in project.status()
    for _ in range(2):
        await project.state.todos.run_now(DAEMON, todo.id)
        await settle(project.post)
    assert [run.outcome for run in await project.state.runners.list_runs()] == ["failed"] * 3
    other = await project.work(subject=f"github:{hosted.name}{hosted.open_issue()}", facts={"labels": []})
    assert other.state == "done"


@on("gitlab")
async def test_the_merge_request_opens_once_gitlab_knows_the_branch(project, hosted, post):
    await project.add()
    assert ["in the background" in note for _, note, _ in await run_until_idle(post)] == [True]
    await post.let_pass(60)
    assert await settle(post) == []
    assert len(hosted.pulls()) == 1


@on("github")
async def test_a_push_counts_as_published_before_its_pull_request_is_stored(project, hosted, proxy, launcher, pusher):
    proxy.intercept = lambda write, forward: None if write == "pull" else forward()
    await project.add()
    await settle(project.post)
    head = hosted.branches()[launcher.last_job.branch]
    await project.post.let_pass(60)
    await settle(project.post)
    assert [list(request.published) for request in pusher.requests] == [[], [head]]


async def test_a_daemon_that_lacks_the_source_says_so_and_a_retry_publishes(project, hosted, post):
    await project.configure(account="read-only", replies=False)
    await project.add()
    await settle(post)
    await project.configure(name="other")
    await project.state.todos.retry_all(DAEMON, await project.state.outbox.find_dead())
    await post.let_pass(0)
    [problem] = await settle(post)
    assert "lacks the source forge" in problem

    await project.configure()
    await project.retry_dead()
    assert len(hosted.pulls()) == 1


async def test_an_attempt_is_superseded_once_a_later_run_is_done(project, launcher):
    await project.work("exit 1", max_attempts=1)
    failed = launcher.last_job.id
    await project.work()
    assert launcher.last_job.start.superseded_runs == []
    await project.work()
    assert launcher.last_job.start.superseded_runs == [failed]


@on("memory")
async def test_work_that_is_not_published_outlasts_the_retention(project, hosted, post):
    await project.configure(account="read-only")
    await project.add()
    await settle(post)
    await post.let_pass(100 * 86_400)
    await project.configure()
    await project.retry_dead()
    assert len(hosted.pulls()) == 1
    post.app.state.services.todos.retention.paused_until = 0
    await post.let_pass(1)
    assert not await project.state.runners.list_runs()
