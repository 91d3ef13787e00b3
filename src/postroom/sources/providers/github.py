"""GitHub: https://docs.github.com/en/webhooks"""

from postroom.forges.model import Action
from postroom.sources.model import Code, Facts, IssueState, Provenance
from postroom.sources.providers.provider import (
    Body,
    Headers,
    Provider,
    code_origin,
    numbered,
    prose,
    text,
    texts,
    values,
)
from postroom.sources.signatures import Refused, over_body

CHECKS = "check_run|check_suite|workflow_run|workflow_job"
NUMBERED = "pull_request|issue|discussion"
THINGS = f"comment|review|{CHECKS}|{NUMBERED}|release|alert|deployment|milestone|package"
TAGS = "release.tag_name deployment.sha ref"
TITLES = f"{NUMBERED}|milestone.title head_commit.message context {THINGS}.name check_suite.app.name {TAGS}"
BRANCHES = (
    f"{CHECKS}.head_branch check_run.check_suite.head_branch pull_request.base.ref deployment.ref ref branches.name"
)
OWN_TRIGGERS = ("push", "schedule", "workflow_dispatch", "merge_group", "release")
"""What starts a workflow on the repository's own code."""
ISSUE_ACTIONS = {
    "opened": Action.OPENED,
    "reopened": Action.REOPENED,
    "edited": Action.EDITED,
    "closed": Action.CLOSED,
    "labeled": Action.LABELLED,
    "unlabeled": Action.UNLABELLED,
    "assigned": Action.ASSIGNED,
    "unassigned": Action.UNASSIGNED,
    "review_requested": Action.REVIEW_REQUESTED,
}
ACTIONS = {
    "issues": ISSUE_ACTIONS,
    "pull_request": ISSUE_ACTIONS,
    "issue_comment": {"created": Action.COMMENT, "edited": Action.COMMENT_EDITED},
    "pull_request_review": {"submitted": Action.REVIEW},
    "pull_request_review_comment": {"created": Action.REVIEW},
}


def read(headers: Headers, body: Body) -> Facts:
    """Read a request of GitHub. Gitea sends the same headers beside its own, but signs and reports differently."""
    if "x-gitea-event" in headers:
        raise Refused('it comes from Gitea or Forgejo: use a source with provider = "gitea"')
    return read_as(headers.get("x-github-event", ""), body)


def read_as(kind: str, body: Body) -> Facts:
    """Read an event of this kind. Gitea's bodies are much the same."""
    action = text(body, "action")
    # Only the newest text counts: an approval without words must not repeat the pull request's description.
    newest = next((name for name in f"comment|review|{NUMBERED}".split("|") if body.get(name)), "comment")
    written = prose(body, f"{newest}.body")
    is_new = action in ("opened", "created", "submitted") or (action == "edited" and values(body, "changes.body"))
    pulls = texts(body, f"{CHECKS}.pull_requests.number")
    number = text(body, f"{NUMBERED}.number") or (pulls[0] if len(pulls) == 1 else "")
    return Facts(
        kind=kind,
        action=action,
        repository=text(body, "repository.full_name"),
        number=number and f"#{number}",
        title=text(body, TITLES),
        text=prose(body, "description check_run.output.title") if kind in ("status", "check_run") else written,
        url=text(body, f"{THINGS}.html_url target_url compare repository.html_url"),
        author=_author(kind, body),
        branch=_branch(body),
        ref=text(body, f"{CHECKS}.head_sha pull_request.head.sha comment.commit_id sha after {TAGS}"),
        outcome=text(body, f"{CHECKS}.conclusion review.state deployment_status.state state"),
        item=text(body, f"{THINGS}.id"),
        labels=texts(body, "label.name" if action == "labeled" else f"{NUMBERED}.labels.name"),
        targets=_targets(kind, action, body),
        new_text=written if is_new else "",
        old_text=prose(body, "changes.body.from"),
    )


def _branch(body: Body) -> str:
    """A review is about the head branch. A fork's branch gets its owner's name, since a fork has a `main` too."""
    reviewed = text(body, "pull_request.head.ref") if body.get("review") else ""
    branch = reviewed or text(body, BRANCHES).removeprefix("refs/heads/")
    head = text(body, "pull_request.head.repo.full_name" if reviewed else "workflow_run.head_repository.full_name")
    is_fork = code_origin(head, text(body, "repository.full_name")) == "fork"
    return f"{head.partition('/')[0]}:{branch}" if is_fork else branch


def _author(kind: str, body: Body) -> str:
    """Return who acted. A check was run by its service: the person who pushed still wants to know that it failed."""
    if kind in CHECKS.split("|"):
        return text(body, "check_run|check_suite.app.slug") or "github-actions"
    return text(body, "sender.login")


def _targets(kind: str, action: str, body: Body) -> list[str]:
    """Return who was asked to review or assigned, or whose pull request was reviewed."""
    if action == "review_requested":
        owner = text(body, "organization.login repository.owner.login")
        teams = [f"{owner}/{team}" for team in texts(body, "requested_team.slug")]
        return texts(body, "requested_reviewer.login") + teams
    if action == "assigned":
        return texts(body, "assignee.login")
    return texts(body, "pull_request.user.login") if kind.startswith("pull_request_") else []


def provenance(facts: Facts, body: Body) -> Provenance:
    """Read who is behind an event. In an organization, a MEMBER or COLLABORATOR may have only read access."""
    actor = text(body, "sender.login")
    written = [each for each in values(body, f"comment|review|answer|{NUMBERED}") if each]
    writing = ("OWNER", "COLLABORATOR") if text(body, "repository.owner.type") == "User" else ("OWNER",)
    writers = texts(body, "repository.owner.login")
    writers += [text(each, "user.login") for each in written if text(each, "author_association") in writing]
    if facts.kind == "push" and "pusher" in body:
        writers.append(actor)
    is_check = facts.kind in ("status", *CHECKS.split("|"))
    return Provenance(
        is_public=True,
        actor=actor,
        is_check=is_check,
        authors=[text(each, "user.login") for each in written],
        writers=writers,
        code=_checked_code(body) if is_check else _proposed_code(body),
        added_labels=texts(body, "label.name") if facts.action == "labeled" else [],
    )


def _proposed_code(body: Body) -> Code:
    """Return the origin of a pull request's code. A comment's payload has only a link to the pull request."""
    if body.get("pull_request") or any(values(body, "issue.pull_request")):
        return code_origin(text(body, "pull_request.head.repo.full_name"), text(body, "repository.full_name"))
    return "own"


def _checked_code(body: Body) -> Code:
    """Return the origin of a checked commit. A branch name proves nothing, since a fork has a `main` too."""
    if trigger := text(body, "workflow_run.event"):
        origin = code_origin(text(body, "workflow_run.head_repository.full_name"), text(body, "repository.full_name"))
        return origin if origin == "fork" or trigger in (*OWN_TRIGGERS, "pull_request") else "unknown"
    for head in values(body, f"{CHECKS}.pull_requests.head"):
        is_own = code_origin(text(head, "repo.id"), text(body, "repository.id")) == "own"
        if is_own and text(head, "sha") == text(body, f"{CHECKS}.head_sha"):
            return "own"
    return "own" if text(body, "branches.name") else "unknown"  # a status lists the branches that contain its commit


def issue(facts: Facts, body: Body) -> IssueState:
    """Read what an event did to its issue or pull request."""
    action = ACTIONS.get(facts.kind, {}).get(facts.action)
    target = texts(body, "label.name assignee.login")
    heads = texts(body, f"{CHECKS}.pull_requests.head.sha") or [facts.ref]
    return IssueState(
        actions=[action] if action else [],
        is_closed=text(body, "issue|pull_request.state") == "closed",
        is_outdated=facts.action in ("rerequested", "requested_action") or facts.ref not in heads,
        is_deleted=facts.kind == "issues" and facts.action in ("deleted", "transferred"),
        labels=texts(body, "issue|pull_request.labels.name"),
        assignees=texts(body, "issue|pull_request.assignees.login"),
        added=target if action in (Action.LABELLED, Action.ASSIGNED) else [],
        removed=target if action in (Action.UNLABELLED, Action.UNASSIGNED) else [],
    )


provider = Provider(
    sign=over_body("x-hub-signature-256", "sha256="),
    read=read,
    provenance=provenance,
    issue=issue,
    subject=numbered,
    id_headers=("x-github-delivery",),
    no_work=("ping",),
    setup="In the repository, open Settings > Webhooks, and choose application/json.",
)
