"""GitLab: https://docs.gitlab.com/user/project/integrations/webhooks/"""

from dataclasses import replace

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
from postroom.sources.signatures import Signed, standard

THINGS = "merge_request|issue|object_attributes"
LISTS = ("labels", "assignees", "reviewers")
REVIEWED = ("approved", "approval", "unapproved", "unapproval")
OWN_TRIGGERS = ("push", "schedule", "web", "api", "trigger")
"""What starts a pipeline on the project's own code."""
ACTIONS = {
    "open": Action.OPENED,
    "reopen": Action.REOPENED,
    "close": Action.CLOSED,
    "merge": Action.MERGED,
    "approved": Action.REVIEW,
}


def sign(secret: str, signed: Signed) -> dict[str, str]:
    """Sign with a signing token, which begins with `whsec_`. Any other secret is sent as it is."""
    return standard(secret, signed) if secret.startswith("whsec_") else {"x-gitlab-token": secret}


def read(headers: Headers, body: Body) -> Facts:
    """Read an event. The author of a pipeline or job is GitLab, not the person who has pushed."""
    kind = text(body, "object_kind event_name")
    check = kind in ("pipeline", "build")
    merge = kind == "merge_request" or ("merge_request" in body and kind == "note")
    number = "" if check else text(body, f"{THINGS}.iid")
    # GitLab before 16.11 does not say that a comment is new.
    action = text(body, "object_attributes.action action") or ("create" if kind == "note" else "")
    written = prose(body, "object_attributes.note object_attributes.description")
    is_new = action in ("create", "open") or (action == "update" and values(body, "changes.description"))
    added = {name: _added(action, name, body) for name in LISTS}
    branch = text(body, "merge_request|object_attributes.target_branch object_attributes.ref ref")
    if check and (proposed := text(body, "merge_request.source_branch")):
        branch = f"fork:{proposed}" if _code(kind, body) == "fork" else proposed
    return Facts(
        kind=kind,
        action=action,
        repository=text(body, "project.path_with_namespace path_with_namespace"),
        number=number and ("!" if merge else "#") + number,
        title=text(body, f"{THINGS}.title build_name commit.title commits.message name tag"),
        text=written,
        url=text(body, "object_attributes.url url project.web_url"),
        author="gitlab-ci" if check else text(body, "user.username user_username"),
        branch=branch.removeprefix("refs/heads/"),
        ref=text(body, f"{THINGS}.last_commit.id object_attributes.sha sha checkout_sha after tag"),
        outcome=action if action in REVIEWED else text(body, "object_attributes.status build_status status"),
        item=text(body, "object_attributes.id build_id"),
        labels=added["labels"] or texts(body, "labels.title"),
        targets=texts(body, "assignees.username") if action in REVIEWED else added["reviewers"] or added["assignees"],
        changed=[name for name in LISTS if added[name]],
        new_text=written if is_new else "",
        old_text=prose(body, "changes.description.previous"),
    )


def _added(action: str, name: str, body: Body) -> list[str]:
    """Return the labels or people that an event has added, or asked again."""
    if action == "open":
        return texts(body, f"{name}.title|username")
    before, now = (texts(body, f"changes.{name}.{when}.title|username") for when in ("previous", "current"))
    again = [person for person in values(body, name) if values(person, "re_requested") == [True]]
    return [entry for entry in now if entry not in before] + texts(again, "username")


def provenance(facts: Facts, body: Body) -> Provenance:
    """Read who is behind an event. Payloads have no roles, and name authors only by id."""
    actor = text(body, "user.username user_username")
    is_check = facts.kind in ("pipeline", "build")
    ids = [] if is_check else [text(each, "author_id") for each in values(body, f"{THINGS}|snippet") if each]
    namespace = text(body, "project.path_with_namespace").rpartition("/")[0]  # in a personal project, its owner
    return Provenance(
        is_public=True,
        actor=actor,
        is_check=is_check,
        authors=[id and (actor if id == text(body, "user.id") else f"id:{id}") for id in ids],
        writers=[namespace, actor] if facts.kind in ("push", "tag_push") else [namespace],
        code=_code(facts.kind, body),
        added_labels=_added("update", "labels", body) if facts.action == "update" else [],
    )


def _code(kind: str, body: Body) -> Code:
    """Return the origin of the code in a merge request or pipeline."""
    if merge := body.get("object_attributes" if kind == "merge_request" else "merge_request"):
        return code_origin(text(merge, "source_project_id"), text(merge, "target_project_id"))
    if kind in ("pipeline", "build") and text(body, "object_attributes.source") not in OWN_TRIGGERS:
        return "unknown"
    return "own"


def issue(facts: Facts, body: Body) -> IssueState:
    """One `update` can report several changes."""
    if not facts.number or facts.kind not in ("issue", "work_item", "merge_request", "note"):
        return IssueState()
    state = IssueState(
        is_closed=text(body, "issue|merge_request|object_attributes.state") in ("closed", "merged"),
        labels=texts(body, "labels.title issue|merge_request.labels.title"),
        assignees=texts(body, "assignees.username"),
    )
    if facts.kind == "note":
        return replace(state, actions=[Action.COMMENT if facts.action == "create" else Action.COMMENT_EDITED])
    if facts.action != "update":
        return replace(state, actions=[ACTIONS[facts.action]] if facts.action in ACTIONS else [])
    (labelled, unlabelled), (assigned, unassigned) = (_difference(body, name) for name in ("labels", "assignees"))
    happened = {
        Action.LABELLED: labelled,
        Action.UNLABELLED: unlabelled,
        Action.ASSIGNED: assigned,
        Action.UNASSIGNED: unassigned,
        Action.EDITED: values(body, "changes.title|description"),
        Action.REVIEW_REQUESTED: "reviewers" in facts.changed,
    }
    actions = [action for action, evidence in happened.items() if evidence]
    return replace(state, actions=actions, added=labelled + assigned, removed=unlabelled + unassigned)


def _difference(body: Body, name: str) -> tuple[list[str], list[str]]:
    before, now = (texts(body, f"changes.{name}.{when}.title|username") for when in ("previous", "current"))
    return [each for each in now if each not in before], [each for each in before if each not in now]


provider = Provider(
    sign=sign,
    read=read,
    provenance=provenance,
    issue=issue,
    subject=numbered,
    id_headers=("webhook-id", "idempotency-key"),
    time_header="webhook-timestamp",
    setup="In the project, open Settings > Webhooks. Its signing token works too.",
)
