"""Behaviour specific to GitHub, and the validation of its stand-in."""

import json

import graphql
import pytest

from postroom.forges import errors, git, github_graphql
from postroom.forges.github import GitHub
from postroom.forges.model import Location
from standins.forges import openapi
from standins.forges.github import COPILOT
from standins.forges.web import Reply
from standins.server import Request


async def test_a_fine_grained_token_reads_failed_jobs_through_actions(github):
    github.server.fine_grained = True
    sha = github.branches()["main"]
    github.set_status(sha, "failed", log="1 failed")
    async with github.connect() as forge:
        [check] = (await forge.check_results(sha)).checks
        assert check.state == "failed"
        assert await forge.failure_report(check) == "1 failed"
        assert "only pushing was verified" in (await forge.access()).warnings[0]
    async with github.connect("read-only") as forge:
        assert "cannot write" in (await forge.access()).problems[0]


@pytest.mark.parametrize(
    ("query", "issue"), [({"limit": "5"}, {}), ({"state": "opened"}, {}), ({}, {"iid": 1}), ({}, {"number": "1"})]
)
def test_the_stand_in_cannot_depart_from_the_description(github, query, issue):
    def exchange(query, issue):
        request = Request(method="GET", path="/repos/{owner}/{repo}/issues", query=query, headers={}, body=b"")
        openapi.check_request(request.path, request)
        openapi.complete_reply(request.path, request, Reply(200, [issue]))

    exchange({"state": "open"}, {"number": 1})
    with pytest.raises((KeyError, ValueError)):
        exchange(query, issue)


def test_the_graphql_texts_fit_githubs_schema(github):
    published = openapi.DESCRIPTION.parents[2] / "graphql-schema/schema.json"
    schema = graphql.build_client_schema(json.loads(published.read_bytes()), assume_valid=True)
    texts = [text for name, text in vars(github_graphql).items() if name.isupper() and isinstance(text, str)]
    assert [graphql.validate(schema, graphql.parse(text)) for text in texts] == [[]] * 4
    assert graphql.validate(schema, graphql.parse(github_graphql.LAST_EDIT.replace("lastEditedAt", "editedAt")))


async def test_what_a_deleted_account_wrote_is_read(github):
    github.comment(ref := github.open_issue(by=""), "Me too", by="")
    async with github.connect() as forge:
        assert [(each.action, each.actor) for each in await forge.activities(ref)] == [("opened", ""), ("comment", "")]


async def test_a_reply_to_a_line_comment_is_a_review(github):
    github.commit("work", {"cart": "empty"})
    ref = github.open_pull("work")
    github.review(ref, lines=[("cart", 1, "Fill it")])
    github.record(ref, "replied", "owner", verdict="commented", lines=[("cart", 1, "Still empty")])
    async with github.connect() as forge:
        lines = [line.body for each in await forge.activities(ref) for line in each.line_comments]
    assert lines == ["Fill it", "Still empty"]


async def test_copilots_line_comments_belong_to_its_review_but_nobody_elses_do(github):
    github.commit("work", {"cart": "empty"})
    ref = github.open_pull("work")
    github.review(ref, "Overview", verdict="commented", lines=[("cart", 1, "Fill it")], by=COPILOT)
    [review] = github.items[ref].events
    github.record(ref, "replied", "stranger", id=review.id, lines=[("cart", 1, "Delete it")])
    async with github.connect() as forge:
        found = (await forge.activities(ref))[-1]
    assert found.actor == COPILOT
    assert [each.body for each in found.line_comments] == ["Fill it"]


SSO = "https://github.example/orgs/acme/sso?authorization_request=AB-12"
ALLOW_LIST = "the `acme` organization has an IP allow list enabled, and your IP address is not permitted"


@pytest.mark.parametrize(
    ("message", "headers", "output", "hint"),
    [
        (ALLOW_LIST, {}, "The repository owner has an IP allow list enabled", "VPN"),
        (
            "Resource protected by organization SAML enforcement.",
            {"x-github-sso": f"required; url={SSO}"},
            f"The 'acme' organization has enabled or enforced SAML SSO.\nremote: Visit {SSO} and try again.",
            SSO,
        ),
    ],
)
async def test_an_allow_list_and_single_sign_on_count_as_a_bad_token(github, message, headers, output, hint):
    github.server.intercept = lambda _: Reply(403, {"message": message}, headers)
    async with github.connect() as forge:
        with pytest.raises(errors.BadToken) as caught:
            await forge.can_write("owner")
        pushed = forge.git_error(f"remote: {output}\nfatal: The requested URL returned error: 403")
    for error in (caught.value, pushed):
        assert type(error) is errors.Blocked
        assert error.hint.rstrip(".").endswith(hint)


@pytest.mark.parametrize(
    ("remote", "reason", "kind"),
    [
        ("fatal error in commit_refs", "failure", errors.Temporary),
        ("", "Unable to determine if workflow can be created or updated due to timeout", errors.Temporary),
        ("GH006: A pull request for this branch has been added to a merge queue.", "declined", errors.Temporary),
        ("error: GH006: Protected branch update failed", "protected branch hook declined", errors.Rejected),
    ],
)
def test_a_passing_fault_of_a_push_is_told_from_a_rule(remote, reason, kind):
    assert type(git.classify(f"remote: {remote}\n ! [remote rejected] a -> a ({reason})", "token")) is kind


async def test_a_token_with_an_empty_header_of_scopes_may_still_write(github):
    github.server.scopes = ""
    async with github.connect() as forge:
        access = await forge.access()
    assert access.problems == ()
    assert ["only pushing" in each for each in access.warnings] == [True]


async def test_a_collaborator_with_a_fine_grained_token_is_told_to_use_a_classic_one(github):
    github.tokens["read-only"] = "github_pat_1"
    async with github.connect("read-only") as forge:
        assert "needs a classic one" in (await forge.access()).problems[0]
        github.server.repositories.clear()  # as for a private repository
        with pytest.raises(errors.Missing) as caught:
            await forge.access()
    assert "needs a classic one" in caught.value.hint


async def test_a_fork_needs_the_workflow_scope_whatever_the_agent_changes(github):
    github.server.scopes = "repo"
    location = Location(kind="github", url=github.url, repository=github.name, fork=github.fork().name)
    async with GitHub(location, github.tokens["bot"]) as forge:
        assert "behind its parent's" in (await forge.access()).warnings[0]


@pytest.mark.parametrize("kind", ["github", "gitlab"])
async def test_a_repository_without_pull_requests_is_a_problem(kind, request):
    (hosted := request.getfixturevalue(kind)).has_pulls = False
    async with hosted.connect() as forge:
        assert ["are turned off" in each for each in (await forge.access()).problems] == [True]


async def test_a_repository_that_takes_pull_requests_only_from_collaborators_is_a_problem_for_others(github):
    github.pull_policy = "collaborators_only"
    location = Location(kind="github", url=github.url, repository=github.name, fork=github.fork().name)
    async with GitHub(location, github.tokens["bot"]) as forge:
        assert (await forge.access()).problems == ()
        github.lets_push = lambda account: account != "bot"
        [problem] = (await forge.access()).problems
    assert "Only collaborators may open pull requests" in problem


async def test_an_issue_that_was_transferred_under_its_number_is_not_read_there(github):
    ref, other = github.open_issue(), github.server.create_repository()
    other.open_issue("Another team's")
    moved = Reply(301, headers={"location": f"{github.url}/api/v3/repositories/{other.id}/issues/1"})
    github.server.intercept = lambda request: request.path.endswith(f"{github.name}/issues/1") and moved
    async with github.connect() as forge:
        with pytest.raises(errors.Moved):
            await forge.issue(ref)


@pytest.mark.parametrize(
    ("rules", "is_classic", "is_protected"),
    [
        (["non_fast_forward", "deletion"], False, False),
        (["non_fast_forward", "pull_request"], False, True),
        (["required_signatures"], False, True),
        (["non_fast_forward"], True, True),
    ],
)
async def test_a_ruleset_protects_a_branch_only_if_it_restricts_new_commits(github, rules, is_classic, is_protected):
    github.server.rules = rules
    if is_classic:
        github.protect("main")
    async with github.connect() as forge:
        assert await forge.is_protected("main") == is_protected


@pytest.mark.parametrize("reply", [Reply(403, {"message": "No"}), Reply(404, {"message": "Not Found"}), Reply(200, [])])
async def test_a_branch_whose_rules_cannot_be_read_stays_protected(github, reply):
    github.server.rules = ["deletion"]
    github.server.intercept = lambda request: reply if "/rules/" in request.path else None
    async with github.connect() as forge:
        assert await forge.is_protected("main")
