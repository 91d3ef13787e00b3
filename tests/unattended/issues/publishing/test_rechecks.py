"""When the base moves, our open pull requests are checked again without an agent."""

import httpx2
import psutil
import pytest

from engines import on_sqlite
from postroom.unattended.issues.effects import DAEMON
from postroom.unattended.issues.model import FEEDBACK
from postroom.unattended.issues.publishing.evidence_store import EvidenceStore
from postroom.unattended.issues.reconciling import rechecks
from processes import until
from unattended.issues.marks import on
from unattended.issues.publishing.project import Project, settle, settle_rechecks
from unattended.issues.publishing.proxy import pass_through, serve_proxy

pytestmark = pytest.mark.real_run
CHECK = """\
if test -e "$DATA/hold" && test "${POSTROOM_RUN%-*}" = recheck; then
  echo $$ > "$DATA/hold"; mv "$DATA/hold" "$DATA/held"; exec sleep 600
fi
for call in calls/*; do grep -qxf "$call" functions || { echo "$call: no such function"; exit 1; }; done
"""
RENAME = {"functions": "sum\n", "calls/cart": "sum\n"}
ADD_CALL = "echo total > calls/tax; echo Added the tax."


class Shop(Project):
    """A project whose check fails if a file in `calls/` names no function."""

    async def configure(self, runner_settings=None, **source):
        runner = {"setup": 'test ! -e "$DATA/offline"', "check": "sh check.sh"}
        runner |= {"check_merge": True}
        runner["environment"] = {"DATA": str(self.post.settings.data)}
        await super().configure(runner=runner | (runner_settings or {}), poll_interval_s=3600, **source)

    async def push(self, files, branch="main"):
        """Commit as a person, and let the daemon notice that."""
        self.hosted.commit(branch, files)
        await self.state.polling.poll_now("forge")
        return self.hosted.branches()[branch]

    async def recheck(self, after_s=rechecks.QUIET_S):
        await self.post.let_pass(after_s)
        assert await settle_rechecks(self.post) == []
        return await self.pull()

    async def begin_slow_recheck(self):
        """Return the process of a check that does not end by itself."""
        data = self.post.settings.data
        (data / "hold").touch()
        await self.post.let_pass(rechecks.QUIET_S)
        await until((data / "held").exists)
        return psutil.Process(int((data / "held").read_text()))

    async def pull(self):
        async with self.hosted.connect() as forge:
            return await forge.pull_request(self.hosted.pulls()[0].ref.number)

    async def open_draft(self):
        self.hosted.commit("main", {"calls/cart": "typo\n"})
        await self.work(ADD_CALL)
        pull = await self.pull()
        assert pull.draft
        assert "the base fails too" in self.status()
        issue = await self.state.board.get(DAEMON, self.subject)
        assert issue.waits_for == "a repair of main"
        return pull


@pytest.fixture
async def shop(post, hosted, monkeypatch):
    monkeypatch.setattr(rechecks, "POLL_S", 0.05)
    hosted.commit("main", {"check.sh": CHECK, "functions": "total\n", "calls/cart": "total\n"})
    shop = Shop(post, hosted)
    await shop.configure()
    return shop


@on_sqlite
@on("github")
async def test_a_burst_of_merges_that_breaks_a_pull_request_gets_one_check_and_one_comment(shop, hosted, anna):
    await shop.work(ADD_CALL)
    await shop.push(RENAME)
    await shop.recheck(rechecks.QUIET_S / 2)
    tip = await shop.push({"other": ""})
    assert "❌" not in (await shop.recheck(rechecks.QUIET_S / 2)).body
    pull = await shop.recheck()
    assert "❌ `sh check.sh` fails, and passes on `main`" in pull.body
    assert tip[:7] in pull.body
    [comment] = shop.comments(pull.ref)
    assert "The merge fails the checks" in comment
    assert "fails on its merge" in shop.status()
    issue = await shop.state.board.get(DAEMON, shop.subject)
    assert "check_fails" in [finding.kind for finding in issue.evidence]
    link = await anna.request("POST", "/v1/links")
    await anna.http.get("/sign-in?" + link["url"].partition("?")[2])
    assert "Its checks fail" in (await anna.http.get("/")).text
    assert issue.pull.rounds == 0
    assert len(await shop.state.runners.list_runs()) == 1

    answer = await shop.work("echo The function has a new name.", kind=FEEDBACK)
    [run] = await shop.state.runners.list_runs(answer.id)
    assert run.rounds == 1
    assert hosted.branches()[pull.head] == pull.head_sha
    assert "fails on its merge" in shop.status()

    await shop.work("cp functions calls/tax")
    assert "❌" not in (await shop.pull()).body
    assert "ready for review" in shop.status()


@on_sqlite
@on("gitlab", "gitea")
async def test_a_draft_is_lifted_once_the_base_is_repaired_but_not_that_of_a_person(shop, hosted):
    await shop.open_draft()
    await shop.push({"calls/cart": "total\n"})
    pull = await shop.recheck()
    assert not pull.draft
    assert "❌" not in pull.body
    assert "ready for review" in shop.status()

    hosted.make_draft(pull.ref)
    head = await shop.push({"other": ""}, pull.head)
    pull = await shop.recheck()
    assert pull.draft
    assert head[:7] in pull.body
    [comment] = shop.comments(pull.ref)
    assert "The checks pass now" in comment


@on_sqlite
@on("gitlab")
async def test_a_draft_with_auto_merge_stays_and_a_failed_edit_is_repeated(shop, hosted):
    draft = await shop.open_draft()
    hosted.set_auto_merge(draft.ref)
    with serve_proxy(hosted.url) as proxy:
        await shop.configure(url=proxy.url)
        proxy.intercept = lambda write, forward: httpx2.Response(502) if write == "edit" else forward()
        await shop.push({"calls/cart": "total\n"})
        await shop.post.let_pass(rechecks.QUIET_S)
        assert await settle_rechecks(shop.post)
        proxy.intercept = pass_through
        await shop.work("echo Nothing to change.")  # its publication ends the backoff
    assert (await shop.pull()).draft
    assert "auto-merge is on" in shop.comments(draft.ref)[0]


@on_sqlite
@pytest.mark.matrix
async def test_a_check_gives_way_to_a_request(shop):
    file = shop.post.settings.config
    file.write_text(f"at_once = false\n{file.read_text()}")  # or the request would wait for the check's slot
    await shop.work(ADD_CALL)
    tip = await shop.push({"other": ""})
    check = await shop.begin_slow_recheck()
    await shop.work("echo total > calls/fee")
    await until(lambda: not check.is_running())
    assert tip[:7] in (await shop.recheck()).body


@on_sqlite
async def test_a_conflict_with_the_squashed_pull_request_costs_no_turn(shop, hosted):
    await shop.work(ADD_CALL)
    hosted.commit("main", {"calls/tax": "total\n"})
    todo = await shop.work("echo total >> calls/tax")
    [run] = await shop.state.runners.list_runs(todo.id)
    assert run.rounds == 1
    assert "merge_conflict" in [finding.kind for finding in run.evidence]


@on_sqlite
async def test_a_broken_base_fails_no_pull_request_and_new_settings_are_tried(shop):
    check = """test ! -e needs-redis && echo '<testsuite><testcase name="total"/></testsuite>' > {report}"""
    await shop.configure({"pause_on_broken_base": True, "check": check})
    await shop.work(ADD_CALL)
    tip = await shop.push({"needs-redis": ""})
    assert "main is broken too" in (await shop.recheck()).body

    await shop.configure({"pause_on_broken_base": True})
    pull = await shop.recheck(rechecks.RETRY_S)
    assert "main is broken too" not in pull.body
    assert tip[:7] in pull.body
    assert shop.comments(pull.ref) == []


@on_sqlite
async def test_what_cannot_be_checked_is_named_without_a_comment_and_tried_again(shop):
    await shop.work(ADD_CALL)
    offline = shop.post.settings.data / "offline"
    offline.touch()
    await shop.push({"other": ""})
    assert "main is broken too: setup" in (await shop.recheck()).body

    offline.unlink()
    pull = await shop.recheck(rechecks.RETRY_S)
    assert "not checked" not in pull.body
    assert shop.comments(pull.ref) == []

    (shop.post.settings.data / "agent").write_text("exit 1")  # the repair fails
    await shop.push({"calls/tax": "other\n"})
    assert "has conflicts" in (await shop.recheck()).body


@on_sqlite
@pytest.mark.matrix
async def test_a_killed_check_is_repeated_and_leaves_no_process(shop, hosted):
    await shop.work(ADD_CALL)
    await shop.push(RENAME)
    check = await shop.begin_slow_recheck()
    [process] = [
        parent
        for parent in check.parents()
        if "postroom.unattended.runners.rechecks.recheck_process" in parent.cmdline()
    ]
    process.kill()
    assert "is not checked" in (await shop.recheck()).body
    pull = await shop.recheck(rechecks.RETRY_S)
    assert "❌" in pull.body
    assert not check.is_running() or check.status() == psutil.STATUS_ZOMBIE

    hosted.merge(pull.ref)
    await shop.state.polling.poll_now("forge")
    assert await settle(shop.post) == []
    assert not await EvidenceStore(shop.state.database).get(shop.subject)


async def test_the_pull_request_of_a_lost_machine_is_checked_by_another(shop):
    await shop.work(ADD_CALL)
    statement = "update pull_evidence set daemon = 'daemon:lost', runner = 'laptop'"
    await shop.state.database.transaction(lambda tx: tx.execute(statement))
    await shop.push(RENAME)
    await shop.recheck()
    assert "the check fails on its merge" in shop.status()
