"""`repair_authors`, and pull requests that merge by themselves."""

import pytest

from engines import on_sqlite
from postroom.unattended.issues.effects import DAEMON
from postroom.unattended.issues.ledger.service import Board
from standins.forges.driver import git
from unattended.issues.feedback.followed import Followed
from unattended.issues.marks import on
from unattended.issues.publishing.project import FIX, settle

pytestmark = on_sqlite


async def open_update(theirs, script=FIX):
    await theirs.begin(script, by=theirs.author, repair_authors=[theirs.author], push_to_pull_requests=False)


@pytest.mark.real_run
async def test_a_listed_authors_pull_request_is_repaired_only_once_it_is_red(theirs, hosted):
    await open_update(theirs, "git switch feature && touch cart && git add cart && git commit -m Mend")
    other = hosted.commit("other", {"other": ""})
    hosted.open_pull("other", by="bot")
    hosted.set_status(other, "failed")
    hosted.set_status(theirs.first, "pending")
    assert await theirs.rest() == []
    hosted.set_status(theirs.first, "failed", description="No such import")
    [todo] = await theirs.rest()
    assert todo.kind == "repair"
    assert "No such import" in theirs.tasks()[0]
    assert len(theirs.commits()) == 2
    assert not git(theirs.folder, "branch", "--list", "feature")


@on("github")
async def test_a_red_head_that_its_author_has_just_pushed_over_is_left_alone(theirs, hosted):
    await open_update(theirs)
    hosted.server.lag_s = 3600
    hosted.commit("feature", {"feature": "mended\n"})
    hosted.set_status(theirs.first, "failed")
    assert await theirs.rest() == []


async def test_repairs_that_stay_red_end(theirs, hosted):
    await open_update(theirs)
    for _ in range(5):
        hosted.set_status(theirs.head(), "failed")
        todos = await theirs.rest()
    assert len(todos) == 3
    assert len(theirs.commits()) == 4
    assert sum("stopped after 3" in each for each in theirs.comments()) == 1


@on("memory", "github", "gitlab")
async def test_a_push_that_would_be_merged_unread_is_held(theirs, hosted):
    await open_update(theirs)
    hosted.set_status(theirs.first, "pending")
    hosted.set_auto_merge(theirs.ref)
    hosted.set_status(theirs.first, "failed")
    await theirs.rest(failures=1)
    assert theirs.head() == theirs.first
    assert (await theirs.listed()).is_held
    assert "auto-merge is on" in theirs.status()
    assert "auto-merge is on" in theirs.comments()[-1]
    hosted.set_auto_merge(theirs.ref, False)
    await theirs.retry_dead()
    assert len(theirs.commits()) == 2


async def test_so_is_one_to_our_own_pull_request_until_a_person_releases_it(post, hosted):
    ours = await Followed(post, hosted).open(poll=True)
    hosted.set_auto_merge(ours.ref)
    hosted.set_status(head := ours.head(), "failed")
    await ours.state.polling.poll_now("forge")
    [note] = await settle(post)
    assert ours.head() == head
    assert "auto-merge is on" in note
    await Board(ours.state.todos).release(DAEMON, ours.subject)
    assert await settle(post) == []
    assert ours.head() != head
    hosted.set_status(ours.head(), "passed")
    assert [each.state for each in hosted.pulls()] == ["merged"]
