"""Gitea and Forgejo: https://docs.gitea.com/usage/webhooks"""

from dataclasses import replace
from urllib.parse import unquote_to_bytes

from postroom.forges.model import Action
from postroom.sources.model import Facts, IssueState, Provenance
from postroom.sources.providers import github
from postroom.sources.providers.provider import Body, Headers, Provider, numbered, prose, text, texts, values
from postroom.sources.signatures import Signed, hex_sha256

FORGEJO_RUN = "action_run_"
REVIEWS = {"approved": "approved", "rejected": "changes_requested", "comment": "commented"}
ACTIONS = {"label_updated": Action.LABELLED, "label_cleared": Action.UNLABELLED, "reviewed": Action.REVIEW}


def sign(secret: str, signed: Signed) -> dict[str, str]:
    """Sign the body. A form is signed over the JSON in its field."""
    field = signed.body.removeprefix(b"payload=")
    content = signed.body if field == signed.body else unquote_to_bytes(field.replace(b"+", b" "))
    return {"x-gitea-signature": hex_sha256(secret, content)}


def read(headers: Headers, body: Body) -> Facts:
    """Read what is named as in GitHub's bodies, and the few things that are not."""
    kind = headers.get("x-gitea-event", "")
    if kind.startswith(FORGEJO_RUN):
        return _read_run(kind, body)
    facts = github.read_as(kind, body)
    if facts.action == "reviewed":
        written = prose(body, "review.content")
        outcome, item = REVIEWS.get(kind.rpartition("_")[2], ""), text(dict(headers), "x-gitea-delivery")
        return replace(facts, text=written, new_text=written, outcome=outcome, item=item)  # a review has no id
    if facts.action == "assigned":
        return replace(facts, targets=texts(body, "issue|pull_request.assignees.login"))
    if facts.action == "label_updated" and text(body, "issue|pull_request.labels.name"):
        return replace(facts, changed=["labels"])
    return facts


def _read_run(kind: str, body: Body) -> Facts:
    """Read the end of a Forgejo Actions run. Its `prettyref` is a branch, a tag, or a pull request such as `#8`."""
    ref = text(body, "run.prettyref")
    is_pull = ref.startswith("#") and ref[1:].isdecimal()
    return Facts(
        kind=kind,
        action=text(body, "action"),
        repository=text(body, "run.repository.full_name"),
        number=ref if is_pull else "",
        title=text(body, "run.workflow_id"),
        url=text(body, "run.html_url"),
        author="forgejo-actions",
        branch="" if is_pull else ref,
        ref=text(body, "run.commit_sha"),
        outcome=text(body, "run.status"),
        item=text(body, "run.id"),
    )


def provenance(facts: Facts, body: Body) -> Provenance:
    """Read who is behind an event. A review names no user: its author is the sender."""
    found = github.provenance(facts, {**body, "review": None})
    if facts.kind.startswith(FORGEJO_RUN):
        found = replace(found, is_check=True, code="fork" if any(values(body, "run.is_fork_pull_request")) else "own")
    if found.is_check and found.code != "fork":
        return replace(found, code="own" if text(body, "workflow_run|run.event") in github.OWN_TRIGGERS else "unknown")
    return found


def issue(facts: Facts, body: Body) -> IssueState:
    """Read what an event did. `label_updated` also comes for a removal, and when nothing changed."""
    state = github.issue(facts, body)
    if facts.action in ACTIONS:
        state = replace(state, actions=[ACTIONS[facts.action]])
    return replace(state, is_vague=state.did(Action.LABELLED, Action.UNLABELLED, Action.ASSIGNED, Action.UNASSIGNED))


provider = Provider(
    sign=sign,
    read=read,
    provenance=provenance,
    issue=issue,
    subject=numbered,
    id_headers=("x-gitea-delivery",),
    setup="In the repository, open Settings > Webhooks.",
)
