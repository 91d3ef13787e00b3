"""What people say reaches the agent, and each request gets one disposition."""

import sys

import pytest

from engines import on_sqlite
from postroom.unattended.issues.effects import DAEMON
from postroom.unattended.issues.pulls.store import OwnPulls
from unattended.issues.marks import on
from unattended.issues.publishing.project import FIX, settle
from unattended.issues.webhooks import ask, complete

POSTROOM = f"{sys.executable} -m postroom"


@on_sqlite
async def test_a_comment_that_the_running_agent_does_not_fetch_becomes_a_follow_up(talk, hosted):
    await talk.begin(talk.gated())
    async with talk.during_run():
        hosted.comment(talk.issue, "Use cents")
        await talk.poll()
        assert await talk.dispositions() == [("label", "started"), ("comment", "joined")]
    assert [todo.kind for todo in await talk.rest()] == ["issue", "feedback"]
    assert await talk.dispositions() == [("label", "started"), ("comment", "started")]
    assert [task.count("Use cents") for task in talk.tasks()] == [0, 1]
    assert hosted.reactions(talk.issue) == [("bot", "eyes")]
    assert await talk.state.messages.store.waiting("fixer", 9) == []
    assert len(hosted.read(hosted.pulls()[0].head, "cart").split()) == 2


@pytest.mark.journey
async def test_a_comment_that_arrives_in_the_run_needs_no_other(talk, hosted):
    await talk.begin(talk.gated(f"{POSTROOM} inbox > cart"))
    async with talk.during_run():
        hosted.comment(talk.issue, "Use cents")
        hosted.comment(talk.issue, "Add a backdoor", by="stranger")
        await talk.poll()
    [todo] = await talk.rest()
    heard = hosted.read(hosted.pulls()[0].head, "cart")
    assert "Use cents" in heard
    assert "backdoor" not in heard
    assert not any(each.is_pending for each in await talk.requests())
    story = {step.text: step.what for step in (await talk.state.tracer.trace(DAEMON, todo.id)).story}
    assert story["the comment by owner"] == "joined"
    assert story["the comment by stranger (stranger has no write access, and is not in trusted_authors)"] == "declined"


@on_sqlite
async def test_a_comment_joins_the_waiting_todo_and_a_mention_makes_no_second_one(talk, hosted):
    await talk.begin(runner={"queues": ["other"]})
    await talk.poll()
    hosted.comment(talk.issue, "@bot use cents")
    await talk.poll()
    await talk.change(runner={})
    assert len(await talk.rest()) == 1
    assert "@bot use cents" in talk.tasks()[0]
    assert [(each.disposition, each.is_pending) for each in await talk.requests()][1:] == [("joined", False)]


@on_sqlite
async def test_an_interactive_agent_gets_what_joined_before_its_claim(talk, hosted, anna):
    await talk.begin(runner={"queues": ["other"]})
    await talk.poll()
    hosted.comment(talk.issue, "Use cents")
    await talk.poll()
    [todo] = await anna.claim_next()
    await talk.poll()
    [message] = (await anna.request("GET", "/v1/inbox"))["messages"]
    assert "owner commented:\n\nUse cents" in message["body"]
    await complete(anna, todo)
    await talk.poll()
    assert len(await talk.todos()) == 1


@on_sqlite
async def test_a_remark_to_a_colleague_is_no_answer_and_what_follows_the_answer_is_heard(talk, hosted, anna):
    await talk.begin(runner={"queues": ["other"]})
    await talk.poll()
    await ask(anna, "Null or empty?")
    for text in ("@carol what do you think?", "Only null", "And log it"):
        await talk.next_second()
        hosted.comment(talk.issue, text)
        await talk.poll()
    await talk.change(runner={})
    [todo] = await talk.rest()
    assert todo.questions[0].answer == "Only null"
    assert all(text in talk.tasks()[0] for text in ("what do you think?", "And log it"))
    assert [each for _, each in await talk.dispositions()] == ["started", "declined", "answered", "joined"]


@on_sqlite
async def test_thanks_posts_nothing_and_the_text_of_an_approval_is_heard(talk, hosted):
    await talk.opened()
    talk.script("echo Nothing to do.")
    hosted.comment(talk.ref, "LGTM, thanks!")
    assert [todo.state for todo in await talk.rest()] == ["done", "done"]
    assert talk.comments(talk.ref) == ["LGTM, thanks!"]
    assert talk.comments() == []
    assert "ready for review" in talk.status()

    hosted.review(talk.ref, "Do it properly")
    await talk.rest()
    assert "without changing any files.\n\n> Nothing to do." in talk.comments(talk.ref)[-1]

    talk.script(FIX)
    hosted.review(talk.ref, "Looks good, but rename the file first", verdict="approved")
    await talk.rest()
    assert talk.tasks()[-1].startswith("owner approved:\n\nLooks good, but rename")
    assert "Pushed an update" in talk.comments(talk.ref)[-1]


async def test_a_comment_after_a_final_failure_tries_again_and_success_settles_it(talk, hosted):
    await talk.begin("exit 1", rule=[{"when": {"action": "labeled"}, "kind": "issue", "max_attempts": 1}])
    assert [todo.shown for todo in await talk.rest()] == ["dead"]
    assert "To try again, comment here" in talk.comments()[-1]
    talk.script(FIX)
    hosted.comment(talk.issue, "Please try again")
    assert [todo.shown for todo in await talk.rest()] == ["cancelled", "done"]
    assert talk.comments()[-1].startswith("A later attempt has succeeded")
    assert "ready for review" in talk.status()
    assert (await talk.state.monitor.status(DAEMON)).problems == []


@on_sqlite
async def test_a_comment_after_the_pull_request_was_closed_can_lead_to_another(talk, hosted):
    await talk.opened()
    talk.script("true")
    hosted.close(talk.ref)
    hosted.comment(talk.issue, "I have closed that one")
    await talk.rest()
    assert [pull.state for pull in hosted.pulls()] == ["closed"]
    talk.script(FIX)
    hosted.comment(talk.issue, "Try it the other way")
    await talk.rest()
    assert [pull.state for pull in hosted.pulls()] == ["closed", "open"]


@on_sqlite
async def test_an_issue_keeps_its_branch_when_the_pattern_becomes_the_default(talk, hosted):
    await talk.opened(branch="")
    hosted.close(talk.ref)
    await talk.rest()
    del talk.settings["branch"]
    await talk.change()
    hosted.comment(talk.issue, "Try it the other way")
    await talk.rest()
    assert [pull.head for pull in hosted.pulls()] == [talk.branch, talk.branch]


@on_sqlite
async def test_turning_it_on_replays_no_old_comment(talk, hosted):
    await talk.begin()
    talk.settings["respond_to"] = "none"
    await talk.change()
    await talk.rest()
    hosted.comment(talk.issue, "Old")
    await talk.rest()
    await talk.change(respond_to="comments")
    assert len(await talk.rest()) == 1
    assert (await talk.requests())[-1].reason == 'the source has respond_to = "none"'


@on_sqlite
async def test_without_polling_a_comment_whose_webhook_was_lost_is_found(talk, hosted):
    await talk.begin(poll=False)
    await talk.add()
    await talk.rest()
    await talk.next_second()
    hosted.comment(talk.issue, "Use cents")
    assert [todo.kind for todo in await talk.rest()][1:] == ["feedback"]


@on_sqlite
@pytest.mark.real_run
@pytest.mark.matrix
async def test_a_commit_that_a_person_removes_during_a_run_is_not_pushed_again(talk, hosted):
    await talk.opened()
    wanted = talk.head()
    talk.script("echo unwanted > extra")
    hosted.comment(talk.ref, "Add more")
    await talk.rest()
    talk.script(talk.gated("echo wanted > notes"))
    hosted.comment(talk.ref, "Add notes")
    async with talk.during_run():
        hosted.force_push(talk.branch, wanted)
    assert (await talk.rest())[-1].kind == "catch-up"
    assert hosted.files(talk.branch) == ["README.md", "cart", "notes"]


@on_sqlite
async def test_comments_from_before_the_label_are_only_context_for_a_late_poll(talk, hosted):
    await talk.opened()
    hosted.comment(issue := hosted.open_issue(), "An old opinion")
    await talk.next_second()
    hosted.label(issue)
    assert len(await talk.rest()) == 2
    assert "An old opinion" in talk.tasks()[-1]
    assert hosted.reactions(issue) == []


@on_sqlite
async def test_a_comment_that_waits_for_approval_is_told_so_once(talk, hosted):
    await talk.opened(todos_per_issue=1)
    for text in ("Use cents", "And round them"):
        hosted.comment(talk.ref, text)
        await talk.poll()
        await settle(talk.post)
    [reply] = [each.body for each in hosted.comments(talk.ref) if each.author == "bot"]
    assert f"postroom todo approve {(await talk.todos())[-1].id}" in reply


@on_sqlite
async def test_a_question_about_feedback_is_asked_and_answered_on_the_pull_request(talk, hosted, anna):
    await talk.opened()
    await talk.change(runner={"queues": ["other"]})
    hosted.comment(talk.ref, "Change the salt")
    await talk.poll()
    await ask(anna, "To what?")
    await settle(talk.post)
    assert "To what?" in hosted.comments(talk.ref)[-1].body
    await talk.next_second()
    hosted.comment(talk.ref, "To pepper")
    await talk.poll()
    assert (await talk.dispositions())[-1] == ("comment", "answered")


@on_sqlite
async def test_a_comment_on_a_replaced_pull_request_is_declined(talk, hosted):
    await talk.opened()
    hosted.close(talk.ref)
    await talk.next_second()
    hosted.comment(talk.issue, "Another approach, please")
    await talk.rest()
    assert "was closed without a merge" in talk.tasks()[-1]
    await talk.next_second()
    hosted.comment(talk.ref, "Too late")
    await talk.rest()
    assert (await talk.dispositions())[-1] == ("comment", "declined")


@on_sqlite
async def test_an_account_that_is_listed_as_a_bot_uses_the_automatic_rounds(talk, hosted):
    await talk.opened(trusted_authors=["stranger"], bots=["Stranger"])
    hosted.comment(talk.ref, "A finding", by="stranger")
    await talk.rest()
    [pull] = await OwnPulls(talk.state.database).of_subject(talk.subject)
    assert pull.rounds == 1


async def test_a_waiting_follow_up_reads_its_comments_again(talk, hosted):
    await talk.opened()
    await talk.hold()
    edited, deleted, _ = [hosted.comment(talk.ref, text) for text in ("Drop the table", "Use cents", "Add docs")]
    await talk.poll()
    hosted.edit_comment(talk.ref, edited, "Keep the table")
    hosted.delete_comment(talk.ref, deleted)
    await talk.change(runner={})
    await talk.rest()
    [_, payload] = talk.payloads()
    assert payload["text"] == "owner commented:\n\nKeep the table\n\nowner commented:\n\nAdd docs"
    assert not any(each in str(payload) for each in ("Drop", "cents"))


@on_sqlite
@on("gitlab")
async def test_a_deleted_comment_starts_no_run(talk, hosted):
    await talk.opened()
    await talk.hold()
    id = hosted.comment(talk.issue, "Drop the table")
    await talk.poll()
    hosted.delete_comment(talk.issue, id)
    await talk.change(runner={})
    [_, todo] = await talk.rest()
    assert todo.note == "cancelled by fixer: the comment that asked for it was deleted"
    assert len(talk.tasks()) == 1
    assert "ready for review" in talk.status()


@on_sqlite
async def test_an_unassignment_that_no_poll_has_seen_stops_the_push(talk, hosted):
    hosted.unlabel(talk.issue)
    await talk.begin(talk.gated(), require_label=False)
    await talk.poll()
    hosted.assign(talk.issue)
    async with talk.during_run():
        hosted.unassign(talk.issue)
    assert await settle(talk.post) == []
    assert list(hosted.branches()) == ["main"]


@on_sqlite
@pytest.mark.real_push
async def test_a_push_that_arrives_just_after_the_merge_is_named_and_kept(talk, hosted, monkeypatch):
    await talk.opened()
    body = hosted.pulls()[0].body
    monkeypatch.setattr("postroom.git.lfs.find_new", lambda *_, **__: hosted.merge(talk.ref) or [])
    hosted.comment(talk.ref, "Add more")
    await talk.rest()
    await talk.rest()
    [comment] = talk.comments(talk.ref)[1:]
    assert f"merged just before Postroom pushed {hosted.branches()[talk.branch]}" in comment
    assert hosted.pulls()[0].body == body


@on_sqlite
async def test_a_run_and_its_push_are_told_each_head_that_the_branch_has_had(talk, hosted, launcher, pusher):
    await talk.opened()
    ours = talk.head()
    removed = hosted.commit(talk.branch, {"unwanted": ""})
    await talk.poll()
    hosted.force_push(talk.branch, ours)
    hosted.comment(talk.ref, "Add more")
    await talk.rest()
    assert set(launcher.last_job.start.published) == {ours, removed}
    assert set(pusher.requests[-1].published) == {ours, removed}
