"""GitHub and GitHub Enterprise: https://docs.github.com/rest"""

import re
from datetime import datetime
from typing import Any
from urllib.parse import quote

from postroom.forges.errors import Denied, Missing, Rejected
from postroom.forges.forge import login
from postroom.forges.git import WORKFLOW_SCOPE
from postroom.forges.github_attachments import GitHubAttachments, is_hosted
from postroom.forges.github_ci import GitHubCi
from postroom.forges.github_graphql import ADD_EYES, LAST_EDIT, MARK_READY, ask
from postroom.forges.github_style import GitHubStyle, owner_of, read_issue
from postroom.forges.history import Line, comment_activities, comments_of
from postroom.forges.http import Query
from postroom.forges.model import Action, Activity, Blocker, Issue, LineComment, PullRequest, Ref, Repository, Verdict

_ACTIONS = {
    "labeled": Action.LABELLED,
    "unlabeled": Action.UNLABELLED,
    "assigned": Action.ASSIGNED,
    "unassigned": Action.UNASSIGNED,
    "review_requested": Action.REVIEW_REQUESTED,
    "closed": Action.CLOSED,
    "reopened": Action.REOPENED,
    "merged": Action.MERGED,
}
_HARMLESS_RULES = {"creation", "deletion", "non_fast_forward", "branch_name_pattern", "copilot_code_review"}
"""The rules of a ruleset that do not restrict new commits on an existing branch."""
NO_WORKFLOWS = f"A change to .github/workflows cannot be pushed without the token's {WORKFLOW_SCOPE}"
STALE_FORK = (
    "While the fork's workflow files are behind its parent's, nothing can be pushed without the token's "
    + WORKFLOW_SCOPE
)
FINE_GRAINED = (
    "A fine-grained token works only in the repositories of its own account or organisation. "
    "A collaborator needs a classic one."
)


def api_url(url: str) -> str:
    return url.replace("://", "://api.") if is_hosted(url) else f"{url}/api/v3"


class GitHub(GitHubStyle):
    scopes = "the scope repo (fine-grained: write Contents, Issues and Pull requests; read Actions and Commit statuses)"
    token_page = "/settings/tokens"
    _issues_setting = "Settings > General > Features > Issues"
    _ci_type = GitHubCi
    _attachments_type = GitHubAttachments
    _color = "5319e7"

    async def can_write(self, account: str) -> bool:
        try:
            return await self._has_write_permission(account)
        except (Missing, Denied):
            return False

    async def edited_since(self, ref: Ref, at: datetime) -> bool:
        """The timeline has changes of the title. Only GraphQL has changes of the body."""

        def is_later_rename(raw: Any) -> bool:
            return raw.get("event") == "renamed" and datetime.fromisoformat(raw["created_at"]) >= at

        def is_later_edit(raw: Any) -> bool:
            if raw.get("errors"):
                return True
            edited = raw["data"]["node"]["lastEditedAt"]
            return edited is not None and datetime.fromisoformat(edited) >= at

        if any(await self._http.pages(f"issues/{ref.number}/timeline", is_later_rename, self._page)):
            return True
        node = await self._http.get(f"issues/{ref.number}", lambda raw: str(raw["node_id"]))
        return await ask(self._http, LAST_EDIT, node, is_later_edit)

    async def _is_protected(self, branch: str) -> bool:
        """Any ruleset sets `protected`, and only classic protection sets `protection.enabled`."""

        def read_flags(raw: Any) -> tuple[bool, bool]:
            return raw["protected"], raw.get("protection", {}).get("enabled", True)

        name = quote(branch, safe="")
        is_protected, is_classic = await self._http.get(f"branches/{name}", read_flags)
        if is_classic or not is_protected:
            return is_protected
        try:
            rules = await self._http.pages(f"rules/branches/{name}", lambda raw: str(raw["type"]), self._page)
        except (Denied, Missing):
            return True
        return not rules or not _HARMLESS_RULES.issuperset(rules)

    async def merges_by_itself(self, number: int) -> bool:
        return await self._http.get(f"pulls/{number}", lambda raw: raw.get("auto_merge") is not None)

    async def was_always_draft(self, pull: PullRequest) -> bool:
        events = await self._http.pages(f"issues/{pull.number}/timeline", lambda raw: raw.get("event"), self._page)
        return "convert_to_draft" not in events

    async def mark_ready(self, pull: PullRequest) -> None:
        node = await self._http.get(f"pulls/{pull.number}", lambda raw: str(raw["node_id"]))
        await ask(self._http, MARK_READY, node, dict)

    async def closing_pulls(self, issue: Ref) -> list[str]:
        """The timeline has each reference, but does not say whether it closes."""
        name = re.escape(self.location.repository)

        def read(raw: Any) -> str | None:
            pull = raw["source"].get("issue", {}) if raw.get("event") == "cross-referenced" else {}
            if not pull.get("pull_request") or pull["state"] != "open":
                return None
            is_here = re.search(f"/{name}/pull/", pull["html_url"], re.IGNORECASE)
            reference = rf"(?:(?:{name}){'?' if is_here else ''}#|\S+/{name}/issues/){issue.number}\b"
            closes = re.search(
                rf"\b(?:close[sd]?|fix(?:e[sd])?|resolve[sd]?):?\s+{reference}", pull.get("body") or "", re.I
            )
            return str(pull["html_url"]) if closes else None

        return sorted(set(await self._http.pages(f"issues/{issue.number}/timeline", read, self._page)))

    async def delete_branch(self, branch: str) -> None:
        try:
            await self._http.request("DELETE", f"git/refs/heads/{quote(branch)}")
        except (Missing, Rejected) as error:
            if "Reference does not exist" not in str(error):
                raise

    def _api_url(self) -> str:
        return api_url(self.url)

    async def _warnings(self) -> list[str]:
        if scopes := await self._read_scopes():
            return [] if "workflow" in scopes else [STALE_FORK if self.fork else NO_WORKFLOWS]
        return [
            f"GitHub does not reveal this token's permissions, so only pushing was verified. It needs {self.scopes}."
        ]

    async def _token_can_comment(self) -> bool:
        scopes = await self._read_scopes()
        return not scopes or "repo" in scopes or "public_repo" in scopes

    async def _read_scopes(self) -> list[str]:
        """Return none if they are unknown: a fine-grained token has no header, and an app's user token an empty one."""
        header = (await self._http.request("GET", "/user")).headers.get("x-oauth-scopes", "")
        return header.replace(",", " ").split()

    def _token_limit(self) -> str:
        return FINE_GRAINED if self._token.startswith("github_pat_") else ""

    async def _updated_issues(self, since: datetime) -> list[Issue]:
        """The URL has no `since`, because a constant URL keeps its ETag."""
        query: Query = {"state": "all", "sort": "updated", "direction": "desc", "per_page": 30}
        return await self._http.pages("issues", read_issue, query, until=lambda issue: issue.updated_at < since)

    async def _blockers(self, ref: Ref, project: str) -> list[Blocker]:
        def read(raw: Any) -> Blocker | None:
            name = "/".join(raw["repository_url"].split("/")[-2:])
            return Blocker(ref=Ref(number=raw["number"]), project=name) if raw["state"] == "open" else None

        path = f"/repos/{quote(project)}/issues/{ref.number}/dependencies/blocked_by"
        return await self._http.pages(path, read, self._page)

    async def _timeline(self, issue: Issue, since: datetime) -> list[Activity]:
        number = issue.ref.number
        entries = await self._http.pages(f"issues/{number}/timeline", lambda raw: self._entry(issue, raw), self._page)
        found = [each for entry in entries for each in entry]
        if merge := next((each for each in found if each.action is Action.MERGED), None):  # a merge also logs "closed"
            found = [each for each in found if each.action is not Action.CLOSED or each.at < merge.at]
        reviews = await self._reviews(issue, since) if issue.ref.pull else []
        return list({each.id: each for each in found + reviews}.values())  # keeps the timeline's order within a second

    async def _reviews(self, issue: Issue, since: datetime) -> list[Activity]:
        """The timeline is not enough: it omits reviews that only reply to line comments."""
        path = f"pulls/{issue.ref.number}"
        reviews = await self._http.pages(f"{path}/reviews", lambda raw: _read_review(issue, raw), self._page)
        reviews = [each for each in reviews if each.at >= since]
        lines = await self._http.pages(f"{path}/comments", _read_line, self._page) if reviews else []
        return [each.model_copy(update={"line_comments": comments_of(each, lines)}) for each in reviews]

    async def _react(self, ref: Ref, action: Action, key: int) -> None:
        """Only GraphQL can react to a review. One without a text shows no reaction, so a line comment gets it."""
        if action is Action.COMMENT:
            return await self._add_eyes(self._comment_path(ref, key))
        path = f"pulls/{ref.number}/reviews/{key}"
        if node := await self._http.get(path, lambda raw: str(raw["node_id"]) if raw["body"] else ""):
            await ask(self._http, ADD_EYES, node, dict)
        elif lines := await self._http.pages(f"{path}/comments", lambda raw: int(raw["id"]), self._page):
            await self._add_eyes(f"pulls/comments/{lines[0]}")
        return None

    async def _branch_head(self, branch: str) -> str:
        try:
            return await self._http.get(f"git/ref/heads/{quote(branch)}", lambda raw: str(raw["object"]["sha"]))
        except Rejected as error:
            if error.status == 409:  # an empty repository
                return ""
            raise

    def _entry(self, issue: Issue, raw: Any) -> list[Activity]:
        event = raw.get("event")
        if event == "commented":
            return comment_activities(issue, self._comment(issue.ref, raw))
        if event == "reviewed" and (review := _read_review(issue, raw)):
            return [review]
        if event not in _ACTIONS:
            return []
        named = raw.get("label") or raw.get("requested_team")
        target = named["name"] if named else login(raw.get("assignee") or raw.get("requested_reviewer"))
        actor, at = login(raw["actor"]), raw["created_at"]
        return [Activity(key=str(raw["id"]), action=_ACTIONS[event], issue=issue, actor=actor, at=at, target=target)]

    async def _create_pull(self, *, head: str, base: str, title: str, body: str, draft: bool) -> PullRequest:
        """Only admins can read the cap on outsiders' pull requests. At that cap, GitHub answers a bare 404."""
        try:
            return await super()._create_pull(head=head, base=base, title=title, body=body, draft=draft)
        except (Denied, Missing) as error:
            if not self.fork:
                raise
            hint = (
                f"{self.location.repository} may limit the open pull requests of accounts without write access. "
                f"Close one, or ask a maintainer for an exemption. {error.hint}"
            )
            raise Denied(f"GitHub refuses the pull request: {error}", hint=hint.strip(), status=error.status) from None

    async def _fork_options(self, fork: Repository) -> dict[str, Any]:
        """By default GitHub lets maintainers push to the branch, and refuses an account that may not grant that."""
        owner = owner_of(fork.name).lower()
        sibling = {"head_repo": fork.name} if owner == owner_of(fork.parent).lower() else {}
        return {"maintainer_can_modify": owner == (await self.account()).lower(), **sibling}

    async def _pulls(self, target: Repository, head: str, *, closed: bool, since: datetime | None) -> list[PullRequest]:
        query = {"head": f"{owner_of(target.name)}:{head}", "state": "closed" if closed else "open", **self._page}
        return await self._http.pages("pulls", self._pull, query)

    async def _pulls_into(self, base: str) -> list[PullRequest]:
        return await self._http.pages("pulls", self._pull, {"base": base, "state": "open", **self._page})

    def _position(self, line: int) -> dict[str, Any]:
        return {"line": line, "side": "RIGHT"}

    def _draft_options(self, title: str) -> dict[str, Any]:
        return {"draft": True}

    def _head_branch(self, head: Any) -> str:
        return str(head["ref"])

    def _conflict(self, pull: Any) -> bool | None:
        return None if pull.get("mergeable") is None else not pull["mergeable"]


def _read_review(issue: Issue, raw: Any) -> Activity | None:
    if raw["state"].lower() not in tuple(Verdict):  # pending or dismissed
        return None
    return Activity(
        key=str(raw["id"]),
        action=Action.REVIEW,
        issue=issue,
        actor=login(raw["user"]),
        at=raw["submitted_at"],
        text=raw["body"],
        url=raw["html_url"],
        verdict=raw["state"].lower(),
    )


def _read_line(raw: Any) -> Line:
    era = "" if raw.get("line") else "original_"  # an outdated comment has only its original lines
    comment = LineComment(
        path=raw["path"],
        line=raw.get(f"{era}line"),
        start_line=raw.get(f"{era}start_line"),
        body=raw["body"],
        diff_hunk=raw["diff_hunk"],
    )
    thread = raw.get("in_reply_to_id") or raw["id"]  # always the thread's first comment
    review = str(raw["pull_request_review_id"])
    return Line(
        id=int(raw["id"]),
        thread=thread,
        review=review,
        author=login(raw["user"]),
        comment=comment,
        updated_at=datetime.fromisoformat(raw["updated_at"]),
    )
