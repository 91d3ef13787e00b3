"""A label or a mention on a person's pull request."""

import json
import uuid

import pytest

from engines import on_sqlite
from postroom.sources.providers import PROVIDERS
from postroom.sources.signatures import Signed, WebhookRequest
from requirements import require
from standins.forges.driver import git
from unattended.issues import agent
from unattended.issues.marks import on
from unattended.issues.publishing.project import settle
from unattended.issues.publishing.proxy import pass_through, serve_proxy

pytestmark = on_sqlite


@pytest.mark.real_run
@on("memory", "gitlab")
async def test_a_mention_gives_one_push_to_that_branch_and_nothing_else_changes(theirs, hosted):
    await theirs.begin()
    git(theirs.folder, "branch", "feature", "main")
    git(theirs.folder, "update-ref", "refs/remotes/origin/feature", "main")
    mine = git(theirs.folder, "for-each-ref", "refs/heads/feature", "refs/remotes/origin/feature")
    await theirs.ask("@bot do it for me", by="stranger")
    assert len(await theirs.ask("@bot update the tests")) == 1
    first, pushed = theirs.commits()
    [task], [pull], [evidence] = (
        theirs.tasks(),
        hosted.pulls(),
        [each for each in theirs.comments() if "Pushed" in each],
    )
    assert first == theirs.first
    assert pull.title == "Add a feature"
    assert pull.body == "In my words."
    assert "update the tests" in task
    assert "branch, `feature`" in task
    assert "do it for me" not in task
    assert f"Checked by Postroom at {pushed}" in evidence
    listed = await theirs.listed()
    assert listed.title == "Add a feature"
    assert listed.state == "done, and pushed to this pull request"
    assert listed.state in theirs.status()

    assert len(await theirs.ask("And the docs")) == 1
    theirs.script("true" + agent.complete(summary="Because."))
    await theirs.ask("@bot why?")
    assert theirs.head() == pushed
    assert "Because." in theirs.comments()[-1]
    hosted.merge(theirs.ref)
    await theirs.rest()
    assert theirs.head() == pushed
    assert hosted.branches().keys() == {"main", "feature"}
    assert git(theirs.folder, "for-each-ref", "refs/heads/feature", "refs/remotes/origin/feature") == mine


async def test_a_label_asks_to_mend_checks_conflicts_and_reviews(theirs, hosted):
    await theirs.begin("echo both > feature", by=theirs.author)
    base = hosted.commit("main", {"feature": "ours\n"})
    hosted.set_status(theirs.first, "failed", name="lint")
    hosted.review(theirs.ref, "Rename it", verdict="commented")
    hosted.label(theirs.ref, "bug")
    assert await theirs.rest() == []
    async with hosted.connect() as forge:
        while not (await forge.pull_request(theirs.ref.number)).conflict:
            pass
    await theirs.next_second()
    hosted.label(theirs.ref)
    assert len(await theirs.rest()) == 1
    [task] = theirs.tasks()
    assert all(each in task for each in ("The check lint failed", "conflicts with main", "Rename it"))
    assert hosted.store.parents(theirs.head()) == [theirs.first, base]
    assert await theirs.dispositions() == [("label", "started")]


@pytest.mark.parametrize(
    "act",
    [
        "pushes",
        pytest.param("drops", marks=pytest.mark.real_run),
        pytest.param("rebases", marks=[pytest.mark.real_run, pytest.mark.matrix]),
    ],
)
async def test_what_the_author_does_during_the_run_stands(theirs, hosted, act):
    await theirs.begin()
    theirs.script(theirs.gated("touch ours"))
    hosted.commit("feature", {"unwanted": ""}, message="Fixes #5 for @ann")  # a rewrite would change its id
    hosted.comment(theirs.ref, "@bot please")
    async with theirs.during_run():
        if act == "pushes":
            head = hosted.commit("feature", {"more": ""})
        else:
            hosted.commit("main", {"more": ""})
            head = theirs.first if act == "drops" else hosted.commit("rebased", {"feature": "theirs\n"})
            hosted.force_push("feature", head)
    await theirs.rest()
    expected = {"pushes": {"more", "unwanted"}, "drops": set(), "rebases": {"more"}}[act]
    assert set(theirs.files()) == {"README.md", "feature", "ours", *expected}
    assert head in theirs.commits()
    assert sum("Pushed" in each for each in theirs.comments()) == 1


@pytest.mark.real_push
@on("github")
async def test_a_repeated_publication_pushes_and_comments_once(theirs, hosted):
    pushes = []

    def lose_answer(write, forward):
        answer = forward()
        pushes.extend([write] * (write == "push"))
        return None if write == "push" else answer

    with serve_proxy(hosted.url) as proxy:
        await theirs.begin(url=proxy.url)
        proxy.intercept = lose_answer
        hosted.comment(theirs.ref, "@bot please")
        await theirs.rest(failures=1)
        proxy.intercept, head = pass_through, theirs.head()
        await theirs.post.let_pass(60)
        await theirs.rest()
    assert len(pushes) == 1
    assert theirs.commits() == [theirs.first, head]
    assert sum(f"Pushed {head}" in each for each in theirs.comments()) == 1


@pytest.mark.parametrize(("hosted", "why"), [("memory", "protected"), ("gitlab", "default")], indirect=["hosted"])
async def test_a_protected_or_default_branch_gets_a_second_pull_request(theirs, hosted, why):
    if why == "protected":
        await theirs.begin()
        hosted.protect("feature")
    else:
        hosted.commit("stable", {"old": ""})
        hosted.commit("main", {"feature": ""})
        await theirs.begin(ref=hosted.open_pull("main", base="stable"))
        theirs.branch = "main"
    before = theirs.head()
    await theirs.ask()
    _, second = hosted.pulls()
    assert theirs.head() == before
    assert second.base == theirs.branch
    assert why in second.body
    assert why in theirs.tasks()[0]
    assert theirs.files(second.head) == ["README.md", "cart", "feature"]


async def open_fork(theirs, **settings):
    hosted, fork = theirs.hosted, theirs.hosted.fork(by="stranger")
    fork.commit("feature", {"feature": "seen\n"}, by="stranger")
    place = {} if hosted.kind == "gitea" else {"source": fork}
    ref = hosted.open_pull("feature" if place else "stranger:feature", by="stranger", **place)
    await theirs.begin(ref=ref, **settings)
    return fork


async def test_a_fork_runs_only_in_the_sandbox(theirs, hosted):
    await open_fork(theirs)
    [todo] = await theirs.ask()
    assert todo.reason == "cancelled"
    assert theirs.tasks() == []
    assert "only in a sandbox" in theirs.comments()[-1]


@pytest.mark.journey
@on("memory", "gitea")
async def test_a_fork_runs_only_as_the_commit_that_was_asked_about(theirs, hosted):
    require("bwrap")
    (theirs.data / "runs.sock").hardlink_to(theirs.post.settings.socket)  # the in-process daemon has one listener
    runner = {"sandbox": True, "arguments": ["-c", "cp feature copy"]}
    fork = await open_fork(theirs, runner=runner | {"queues": ["other"]})
    hosted.comment(theirs.ref, "@bot please")
    await theirs.next_second()
    head = fork.commit("feature", {"feature": "seen next\n"}, by="stranger")
    async with hosted.connect() as forge:
        while (await forge.issue(theirs.ref)).updated_at <= (await forge.activities(theirs.ref))[-1].at:
            pass
    await theirs.poll()
    assert await theirs.todos() == []
    await settle(theirs.post)
    assert "ask again" in theirs.comments()[-1]

    hosted.comment(theirs.ref, "@bot now")
    await theirs.poll()
    last = fork.commit("feature", {"feature": "never seen\n"}, by="stranger")
    await theirs.change(runner=runner)
    await theirs.rest()
    _, second = hosted.pulls()
    assert [run.has_foreign_code for run in await theirs.post.app.state.services.runners.list_runs()] == [True]
    assert hosted.read(second.head, "copy") == "seen next\n"
    assert "in a fork" in second.body
    assert fork.branches()["feature"] == last
    assert head in theirs.commits(second.head)


@pytest.mark.real_push
async def test_removing_the_label_ends_the_work_but_not_later_mentions(theirs, hosted):
    await theirs.begin()
    theirs.script(theirs.gated())
    hosted.label(theirs.ref)
    async with theirs.during_run():
        hosted.unlabel(theirs.ref)
    await theirs.rest()
    assert theirs.head() == theirs.first
    await theirs.next_second()
    await theirs.ask()
    assert len(theirs.commits()) == 2


async def send(theirs, kind, **body):
    """Deliver a webhook from the owner."""
    provider, name = theirs.hosted.kind, theirs.repository
    body |= {"repository": {"full_name": name}, "sender": {"login": "owner"}, "object_kind": kind}
    body |= {"project": {"path_with_namespace": name}, "user": {"username": "owner", "id": 1}}
    raw, contract = json.dumps(body).encode(), PROVIDERS[provider]
    headers = {f"x-{provider}-event": kind, contract.id_headers[0]: uuid.uuid4().hex}
    await theirs.state.webhooks.receive("forge", WebhookRequest(headers | contract.sign("secret", Signed(raw)), raw))
    return await theirs.rest()


@on("memory", "gitlab")
async def test_webhooks_alone_bring_a_mention_and_a_label(theirs, hosted):
    await theirs.begin(poll=False)
    number, id, label = theirs.ref.number, hosted.comment(theirs.ref, "@bot please"), {"name": "postroom"}
    if hosted.kind == "github":
        pull = {"number": number, "title": "Add a feature", "user": {"login": "owner"}}
        comment = {"id": id, "body": "@bot please", "user": {"login": "owner"}}
        await send(
            theirs, "issue_comment", action="created", issue=pull | {"pull_request": {"url": "x"}}, comment=comment
        )
        hosted.label(theirs.ref)
        pull |= {"labels": [label], "head": {"sha": theirs.head(), "repo": {"full_name": hosted.name}}}
        todos = await send(theirs, "pull_request", action="labeled", pull_request=pull, label=label)
    else:
        pull = {"iid": number, "title": "Add a feature", "author_id": 1, "last_commit": {"id": theirs.first}}
        pull |= {"source_project_id": 1, "target_project_id": 1}
        await send(
            theirs, "note", merge_request=pull, object_attributes={"id": id, "note": "@bot please", "author_id": 1}
        )
        hosted.label(theirs.ref)
        labels = [{"title": "postroom"}]
        changes = {"labels": {"previous": [], "current": labels}}
        todos = await send(
            theirs, "merge_request", object_attributes=pull | {"action": "update"}, labels=labels, changes=changes
        )
    assert [each.kind for each in todos] == ["feedback", "issue"]
    assert len(theirs.commits()) == 3


async def test_without_the_setting_a_label_does_nothing_and_a_mention_opens_a_second_pull_request(theirs, hosted):
    await theirs.begin(push_to_pull_requests=False)
    hosted.label(theirs.ref)
    assert await theirs.rest() == []
    await theirs.ask()
    assert theirs.head() == theirs.first
    assert len(hosted.pulls()) == 2
