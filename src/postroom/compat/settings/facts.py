"""Today's facts as release 0.1 read and named them."""

import re
from dataclasses import dataclass
from typing import Any

from postroom.sources.model import Facts
from postroom.sources.providers.github import CHECKS, NUMBERED
from postroom.sources.providers.provider import Body, Headers, first_line, prose, text, texts, values

GITLAB_LISTS = ("labels", "assignees", "reviewers")
GITHUB_BRANCHES = "pull_request.base.ref deployment.ref ref branches.name"
GITHUB_SUBJECTS = (
    f"comment|review|{CHECKS}|deployment_status|{NUMBERED}"
    "|release|alert|deployment|milestone|package|forkee|head_commit"
)


@dataclass(frozen=True, kw_only=True)
class OldFacts(Facts):
    """`labels` has all labels of the issue, whichever the event concerns."""

    label: str = ""
    """The label that the event adds or removes."""


def correct(provider: str, facts: Facts, headers: Headers, body: Body) -> OldFacts:
    """Replace the facts that 0.1 took from another place in the body. Only forge comments had mentions."""
    changes = CORRECTIONS[provider](facts, headers, body) if provider in CORRECTIONS else {}
    return OldFacts(**{**vars(facts), "new_text": "", "old_text": "", "stops": "", **changes})


def _github(facts: Facts, headers: Headers, body: Body) -> dict[str, Any]:
    subject = next((each for each in values(body, GITHUB_SUBJECTS) if isinstance(each, dict)), {})
    titles = {"push": "head_commit.message", "status": "context", "check_suite": "check_suite.app.name"}
    title = "ref" if facts.kind in ("create", "delete") else titles.get(facts.kind, "")
    check = values(body, CHECKS)[:1]
    branch = text(check, "head_branch check_suite.head_branch") or text(body, GITHUB_BRANCHES)
    targets = facts.targets
    if facts.action in ("unassigned", "review_request_removed"):
        targets = texts(body, "assignee|requested_reviewer.login")
    return {
        "kind": facts.kind or "unknown",
        "title": text(body, f"{NUMBERED}.title {title}") or text(subject, "name title tag_name"),
        "url": text(subject, "html_url target_url") or text(body, "compare target_url repository.html_url"),
        "branch": branch.removeprefix("refs/heads/"),
        "author": text(check, "app.slug check_suite.app.slug") if facts.kind.startswith("check_") else facts.author,
        "item": _integer(subject, "id"),
        "labels": texts(body, f"{NUMBERED}.labels.name"),
        "label": text(body, "label.name") if facts.action in ("labeled", "unlabeled") else "",
        "targets": [] if values(body, "comment|thread") else targets,
        "new_text": prose(body, "comment.body review.body|content"),
    }


def _gitea(facts: Facts, headers: Headers, body: Body) -> dict[str, Any]:
    changes = _github(facts, headers, body) | {"changed": ["labels"] if facts.action == "label_updated" else []}
    if facts.action == "assigned":
        changes["targets"] = texts(body, "assignee.login issue|pull_request.assignee|assignees.login")
    return changes | ({"url": facts.url} if facts.action == "reviewed" else {})


def _gitlab(facts: Facts, headers: Headers, body: Body) -> dict[str, Any]:
    is_issue = facts.kind in ("issue", "work_item", "merge_request")
    subject = "object_attributes" if is_issue else "merge_request|issue"
    changes = body.get("changes") if is_issue and facts.action != "open" else None
    others = [first_line(name) for name in changes if name not in GITLAB_LISTS] if isinstance(changes, dict) else []
    pages = {"pipeline": f"/-/pipelines/{facts.item}", "build": f"/-/jobs/{facts.item}"}
    page = pages.get(facts.kind) or ((sha := text(body, "checkout_sha")) and f"/-/commit/{sha}")
    adds_one_label = facts.action == "update" and "labels" in facts.changed and len(facts.labels) == 1
    return {
        "kind": facts.kind or headers.get("x-gitlab-event", "unknown").removesuffix(" Hook").lower().replace(" ", "_"),
        "number": facts.number or text(body, f"{subject}.iid"),
        "title": text(values(body, "commits")[-1:], "message") or facts.title,
        "url": text(body, "object_attributes.url url") or (facts.url and facts.url + page),
        "branch": text(body, "object_attributes.ref") if facts.kind == "pipeline" else facts.branch,
        "labels": texts(body, "labels.title") or texts(body, f"{subject}.labels.title"),
        "label": facts.labels[0] if adds_one_label else "",
        "changed": [*facts.changed, *others],
        "new_text": prose(body, "object_attributes.note"),
    }


def _generic(facts: Facts, headers: Headers, body: Body) -> dict[str, Any]:
    return {
        "kind": text(dict(headers), "x-event x-event-type") or text(body, "kind type event") or "event",
        "repository": text(body, "repository repository.full_name"),
        "number": _integer(body, "number"),
        "title": text(body, "title subject message name"),
        "url": text(body, "url html_url"),
        "author": text(body, "author user"),
    }


def _standard(facts: Facts, headers: Headers, body: Body) -> dict[str, Any]:
    merged = {**body["data"], **body} if isinstance(body.get("data"), dict) else body
    return _generic(facts, {"x-event": text(body, "type event_type eventType")}, merged)


def _slack(facts: Facts, headers: Headers, body: Body) -> dict[str, Any]:
    if facts.kind == "command":
        return {"title": f"{facts.action} {text(body, 'text')}".strip()}
    return {
        "title": text(body, "event.message.text event.text actions.text.text view.title.text"),
        "item": text(body, "event.message.ts event.ts event.item.ts event.event_ts message.ts view.id"),
    }


def _linear(facts: Facts, headers: Headers, body: Body) -> dict[str, Any]:
    issue = "data" if facts.kind == "Issue" else "data|notification|agentSession.issue"
    before = body["updatedFrom"] if isinstance(body.get("updatedFrom"), dict) else {}
    names = [name.removesuffix("Id") for name in before if name not in ("updatedAt", "sortOrder")]
    changed = [name for name in names if name in facts.changed or any(values(body, f"data.{name}"))]
    assigns = facts.kind == "Issue" and (facts.action == "create" or "assignee" in changed)
    return {
        "number": facts.number or text(body, f"{issue}.number"),
        "url": facts.url or text(body, f"{issue}.url"),
        "title": text(body, f"{issue}.title data.title|name|body"),
        "labels": texts(body, f"{issue}.labels.name"),
        "outcome": text(body, f"{issue}.state.name"),
        "targets": texts(body, "data.assignee.name data.assigneeId")[:1] if assigns else [],
        "changed": list(map(first_line, changed)),
    }


def _sentry(facts: Facts, headers: Headers, body: Body) -> dict[str, Any]:
    return {"outcome": facts.action} if facts.kind == "metric_alert" else {}


def _stripe(facts: Facts, headers: Headers, body: Body) -> dict[str, Any]:
    return {"kind": facts.kind or "unreadable", "title": facts.title.removeprefix(facts.kind).strip()}


CORRECTIONS = {
    "generic": _generic,
    "gitea": _gitea,
    "github": _github,
    "gitlab": _gitlab,
    "linear": _linear,
    "sentry": _sentry,
    "slack": _slack,
    "standard": _standard,
    "stripe": _stripe,
}


def _integer(body: Body, key: str) -> str:
    return str(body[key]) if type(body.get(key)) is int else ""


def bare_number(facts: Facts) -> str:
    """Return `12` for `#12`."""
    found = re.fullmatch(r"[ #!-]*([0-9]{1,19})", facts.number)
    return found[1] if found else ""


def changed_label(facts: Facts) -> str:
    """Return the label that an event is about. Stored rules also apply to sources in today's form."""
    return facts.label if isinstance(facts, OldFacts) else next(iter(facts.provenance.added_labels), "")


def event_title(provider: str, facts: Facts) -> str:
    """Return `{event_title}`, the default title of a todo."""
    place, number, title = facts.repository, bare_number(facts), facts.title or facts.kind
    event, detail = f"{facts.kind} {facts.action}".strip(), facts.title and f": {facts.title}"
    match provider:
        case "generic" | "standard":
            return f"{place}{number and f'#{number}'}: {title}".removeprefix(": ")
        case "linear":
            return f"{place}-{number}: {title}" if place and number else f"linear: {title}"
        case "pagerduty" | "sentry":
            return f"{place or provider}{facts.number}: {facts.title or event}"
        case "stripe":
            return f"stripe: {facts.kind}{detail}"
        case "slack" if facts.id.startswith("Ev"):
            return f"slack {place}".strip() + f": {title}"
        case "slack":
            return f"slack: {title if facts.kind == 'command' else event}"
    is_check = facts.kind in (*CHECKS.split("|"), "pipeline", "build")
    if number and not is_check:
        return f"{place or provider}{facts.number}: {title}"
    what = f"{facts.kind if is_check else event} {facts.outcome}".strip()
    has_branch = facts.branch and (is_check or provider == "gitlab" or facts.kind in ("push", "status"))
    return f"{place or provider}: {what}{f' on {facts.branch}' if has_branch else ''}{detail}"
