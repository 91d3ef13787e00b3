"""GitLab: https://docs.gitlab.com/api/rest/"""

import re
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial
from typing import Any
from urllib.parse import quote, unquote

from postroom.core.markup import marker_of, with_marker
from postroom.forges.attachments import Attachments, read_link
from postroom.forges.code_host import with_refusal
from postroom.forges.errors import Denied, Missing, Rejected, Temporary
from postroom.forges.forge import Forge, login, timestamp
from postroom.forges.gitlab_ci import GitLabCi
from postroom.forges.gitlab_notes import note_activities, read_note, with_parents
from postroom.forges.model import (
    Action,
    Activity,
    Blocker,
    Comment,
    CommentId,
    Issue,
    Location,
    NewLineComment,
    NewReview,
    PullRequest,
    Ref,
    Repository,
)

DEVELOPER = 30
TOUCH_INTERVAL = timedelta(minutes=1)
"""A note does not move `updated_at` if that is more recent than this."""
_EDIT = re.compile("changed (the description|title)|marked the (checklist|task)")
_ACTIONS = {
    "add": Action.LABELLED,
    "remove": Action.UNLABELLED,
    "closed": Action.CLOSED,
    "reopened": Action.REOPENED,
    "merged": Action.MERGED,
}
_DRAFT = "Draft: "
_MARKED_AS_DRAFT = "marked this merge request as **draft**"
_OPEN = ("opened", "locked")
"""A merge request is locked while it is being merged."""


class GitLabAttachments(Attachments):
    _path = re.compile(r"(?:[\w.+-]+/)*uploads/([0-9a-f]{10,32}/[^/]+)")

    async def _addresses(self, ref: Ref, keys: list[str]) -> list[str]:
        """Only the API accepts a token. By the project's id, because a renamed project redirects."""
        project = await self._http.get("", lambda raw: int(raw["id"]))
        return [f"/projects/{project}/uploads/{key}" for key in keys]

    async def upload(self, number: int, name: str, png: bytes) -> str:
        project = await self._http.get("", lambda raw: int(raw["id"]))
        files = {"file": (name, png, "image/png")}
        return await self._http.upload(f"/projects/{project}/uploads", lambda raw: read_link(raw["url"]), files=files)

    def _identify(self, link: str) -> str:
        secret, _, name = unquote(super()._identify(link)).partition("/")
        return f"{secret}/{quote(name)}" if re.fullmatch(r"(?!\.+$)[^/\\%]+", name) else ""


class GitLab(Forge):
    scopes = "the scope api (a legacy token)"
    token_page = "/-/user_settings/personal_access_tokens"
    _issues_setting = "Settings > General > Visibility, project features, permissions > Issues"
    is_metered = True
    _ci_type = GitLabCi
    _attachments_type = GitLabAttachments
    _edit_method = "PUT"

    def __init__(self, location: Location, token: str) -> None:
        super().__init__(location, token)
        self._bots: dict[str, bool] = {}

    async def repository(self) -> Repository:
        def read(raw: Any) -> Repository:
            roles = [each["access_level"] for each in raw["permissions"].values() if each]
            return Repository(
                name=raw["path_with_namespace"],
                url=raw["web_url"],
                clone_url=f"{self.url}/{quote(raw['path_with_namespace'])}.git",
                default_branch=raw.get("default_branch"),
                private=raw["visibility"] != "public",
                archived=raw["archived"],
                can_push=max(roles, default=0) >= DEVELOPER,
                id=raw["id"],
                has_issues=raw.get("issues_access_level") != "disabled",
                has_pulls=raw.get("merge_requests_access_level") != "disabled",
                parent=raw.get("forked_from_project", {}).get("path_with_namespace", ""),
            )

        repository = await self._http.get("", read)
        if repository.can_push:
            return repository
        # `permissions` leaves out access through an invited group.
        return repository.model_copy(update={"can_push": await self.can_write(await self.account())})

    async def can_write(self, account: str) -> bool:
        with suppress(Missing, Denied):
            if user := await self._user_id(account):
                return await self._http.get(f"members/all/{user}", lambda raw: bool(raw["access_level"] >= DEVELOPER))
        return False

    async def is_bot(self, account: str) -> bool:
        """A service account can have any name."""
        if account not in self._bots:
            is_bot = None
            with suppress(Missing, Denied):
                if user := await self._user_id(account):
                    is_bot = await self._http.get(f"/users/{user}", lambda raw: raw.get("bot"))
            self._bots[account] = await super().is_bot(account) if is_bot is None else bool(is_bot)
        return self._bots[account]

    async def issue(self, ref: Ref) -> Issue:
        return await self._http.get(_path(ref), _read_issue)

    async def edited_since(self, ref: Ref, at: datetime) -> bool:
        def is_later_edit(raw: Any) -> bool:
            return bool(raw["system"] and _EDIT.search(raw["body"])) and self._comment(ref, raw).created_at >= at

        return any(await self._http.pages(self._comments_path(ref), is_later_edit, self._page))

    async def pull_request(self, number: int) -> PullRequest:
        return await self._http.get(f"merge_requests/{number}", _read_pull)

    async def open_pulls(self) -> list[PullRequest]:
        return await self._http.pages("merge_requests", _read_pull, {"state": "opened", "scope": "all", **self._page})

    async def merges_by_itself(self, number: int) -> bool:
        """The field has kept its name for all kinds of auto-merge."""
        return await self._http.get(f"merge_requests/{number}", lambda raw: bool(raw["merge_when_pipeline_succeeds"]))

    async def retarget(self, number: int, base: str) -> None:
        await self._http.write("PUT", f"merge_requests/{number}", dict, {"target_branch": base})

    async def describe_pull_request(self, number: int, body: str, *, title: str | None = None) -> None:
        content = {"description": body} | ({"title": title} if title else {})
        await self._http.write("PUT", f"merge_requests/{number}", dict, content)

    async def request_review(self, number: int, account: str) -> None:
        """The list replaces the reviewers, so any that there are stay as they are."""
        path = f"merge_requests/{number}"
        if not await self._http.get(path, lambda raw: raw.get("reviewers")) and (user := await self._user_id(account)):
            await self._http.write("PUT", path, dict, {"reviewer_ids": [user]})

    async def was_always_draft(self, pull: PullRequest) -> bool:
        path = f"merge_requests/{pull.number}/notes"
        notes = await self._http.pages(path, lambda raw: str(raw["body"]) if raw["system"] else None, self._page)
        return pull.title.startswith(_DRAFT) and not any(note.startswith(_MARKED_AS_DRAFT) for note in notes)

    async def mark_ready(self, pull: PullRequest) -> None:
        await self._http.write("PUT", f"merge_requests/{pull.number}", dict, {"title": pull.title.removeprefix(_DRAFT)})

    async def post_review(self, number: int, review: NewReview) -> list[NewLineComment]:
        """Each comment is a thread of its own. Publishing draft notes would also publish those of a person."""
        ref = Ref(number=number, pull=True)
        account = await self.account()
        notes = await self._http.pages(self._comments_path(ref), partial(self._comment, ref), self._page)
        posted = {marker_of(note.body) for note in notes if note.author == account}
        if review.marker not in posted:
            await self.create_comment(ref, review.body, marker=review.marker)
        diff_refs = await self._http.get(_path(ref), lambda raw: dict(raw["diff_refs"] or {}))
        is_current = diff_refs.get("head_sha") == review.commit
        unplaced = []
        for index, comment in enumerate(review.comments):
            marker = f"{review.marker}:{index}"
            if marker in posted:
                continue
            if not is_current:
                unplaced.append(comment)
                continue
            try:
                await self._start_thread(ref, comment, diff_refs, marker)
            except Rejected as error:
                unplaced.append(comment.model_copy(update={"body": with_refusal(comment.body, error)}))
        return unplaced

    async def _start_thread(self, ref: Ref, comment: NewLineComment, diff_refs: dict[str, str], marker: str) -> None:
        """Put a comment on its line. An unchanged line needs both of its numbers."""
        position = {
            **diff_refs,
            "position_type": "text",
            "old_path": comment.old_path,
            "new_path": comment.path,
            "new_line": comment.line,
        }
        if comment.old_line:
            position["old_line"] = comment.old_line
        content = {"body": with_marker(comment.body, marker), "position": position}
        await self._http.write("POST", f"{_path(ref)}/discussions", dict, content)

    async def closing_pulls(self, issue: Ref) -> list[str]:
        def read(raw: Any) -> str | None:
            return str(raw["web_url"]) if raw["state"] in _OPEN else None

        return await self._http.pages(f"{_path(issue)}/closed_by", read, self._page)

    async def delete_branch(self, branch: str) -> None:
        with suppress(Missing):
            await self._http.request("DELETE", f"repository/branches/{quote(branch, safe='')}")

    async def _user_id(self, account: str) -> int | None:
        ids = await self._http.pages("/users", lambda raw: int(raw["id"]), {"username": account}) if account else []
        return ids[0] if ids else None

    async def _warnings(self) -> list[str]:
        unknown = "Only pushing was verified for this kind of token. It also has to write to issues and merge requests."
        return [] if await self._read_scopes() else [unknown]

    async def _token_can_comment(self) -> bool:
        scopes = await self._read_scopes()
        return not scopes or "api" in scopes

    async def _read_scopes(self) -> list[str]:
        """Return none if they are unknown, as for an OAuth token. A fine-grained one has only the scope `granular`."""
        try:
            scopes = await self._http.get("/personal_access_tokens/self", lambda raw: list(map(str, raw["scopes"])))
        except (Missing, Rejected, Denied):
            return []
        return [] if "granular" in scopes else scopes

    def _api_url(self) -> str:
        return f"{self.url}/api/v4"

    def _repository_path(self) -> str:
        return f"/projects/{quote(self.location.repository, safe='')}"

    def _comments_path(self, ref: Ref) -> str:
        return f"{_path(ref)}/notes"

    def _comment_path(self, ref: Ref, comment_id: CommentId) -> str:
        return f"{_path(ref)}/notes/{comment_id}"

    async def _react(self, ref: Ref, action: Action, key: int) -> None:
        """A review's key is its first note. GitLab answers 404 to a repetition, and for a system note."""
        await self._http.request("POST", f"{self._comment_path(ref, key)}/award_emoji", body={"name": "eyes"})

    async def _is_protected(self, branch: str) -> bool:
        return await self._http.get(f"repository/branches/{quote(branch, safe='')}", lambda raw: bool(raw["protected"]))

    async def _branch_head(self, branch: str) -> str:
        path = f"repository/branches/{quote(branch, safe='')}"
        return await self._http.get(path, lambda raw: str(raw["commit"]["id"]))

    def _comment(self, ref: Ref, raw: Any) -> Comment:
        return Comment(
            id=raw["id"],
            author=login(raw["author"]),
            body=raw["body"],
            url=f"{self.url}/{self.location.repository}/-/{_path(ref)}#note_{raw['id']}",
            created_at=raw["created_at"],
            updated_at=raw["updated_at"],
        )

    async def _updated_issues(self, since: datetime) -> list[Issue]:
        query = {"updated_after": timestamp(since - TOUCH_INTERVAL), "scope": "all", **self._page}
        pulls = await self._http.pages("merge_requests", _read_issue, query)
        return pulls + await self._http.pages("issues", _read_issue, query)

    async def _open_issues(self, label: str) -> list[Issue]:
        return await self._http.pages(
            "issues", _read_issue, {"state": "opened", "labels": label, "scope": "all", **self._page}
        )

    async def _blockers(self, ref: Ref, project: str) -> list[Blocker]:
        """Below Premium, links only relate issues. Those that the token may not read are left out."""

        def read(raw: Any) -> Blocker | None:
            if raw.get("link_type") != "is_blocked_by" or raw["state"] not in _OPEN:
                return None
            name = raw["references"]["full"].rpartition("#")[0]
            return Blocker(ref=Ref(number=raw["iid"]), project=name, confidential=raw["confidential"])

        return await self._http.pages(f"/projects/{quote(project, safe='')}/{_path(ref)}/links", read)

    async def _timeline(self, issue: Issue, since: datetime) -> list[Activity]:
        path, found = _path(issue.ref), []
        for events in ("resource_label_events", "resource_state_events"):
            found += await self._http.pages(f"{path}/{events}", partial(_read_event, issue), self._page)
        now, query = self._http.date, {"order_by": "created_at", "sort": "asc", **self._page}
        notes = await self._http.pages(
            f"{path}/notes", lambda raw: read_note(raw, self._comment(issue.ref, raw)), query
        )
        if any(note.line for note in notes):
            notes = with_parents(notes, await self._http.pages(f"{path}/discussions", _note_ids, self._page))
        return found + note_activities(issue, notes, now=now)

    async def _pulls(self, target: Repository, head: str, *, closed: bool, since: datetime | None) -> list[PullRequest]:
        pulls = await self._http.pages(
            "merge_requests", _read_pull, {"source_branch": head, "scope": "all", **self._page}
        )
        return [each for each in pulls if each.open != closed]

    async def _pulls_into(self, base: str) -> list[PullRequest]:
        query = {"target_branch": base, "state": "opened", "scope": "all", **self._page}
        return await self._http.pages("merge_requests", _read_pull, query)

    async def _create_pull(self, *, head: str, base: str, title: str, body: str, draft: bool) -> PullRequest:
        title = _DRAFT + title if draft else title
        content = {"source_branch": head, "target_branch": base, "title": title, "description": body}
        path, target = "merge_requests", {}
        if self.fork:  # the request goes there, but the merge request and its number belong to the target
            path = f"/projects/{(await self.fork.repository()).id}/merge_requests"
            target = {"target_project_id": (await self.repository()).id}
        try:
            return await self._http.write("POST", path, _read_pull, {**content, **target})
        except Rejected as error:
            if error.status == 400 and re.search(r"source_branch\W+does not exist", str(error)):
                raise Temporary(str(error), hint="GitLab learns of a push in the background.", status=400) from None
            raise


def _path(ref: Ref) -> str:
    return f"{'merge_requests' if ref.pull else 'issues'}/{ref.number}"


def _note_ids(discussion: Any) -> list[int]:
    return [int(note["id"]) for note in discussion["notes"]]


def _read_issue(raw: Any) -> Issue:
    return Issue(
        ref=Ref(number=raw["iid"], pull="source_branch" in raw),
        title=raw["title"],
        body=raw["description"],
        author=login(raw["author"]),
        url=raw["web_url"],
        open=raw["state"] in _OPEN,
        locked=bool(raw["discussion_locked"]),
        labels=raw["labels"],
        assignees=tuple(map(login, raw["assignees"])),
        created_at=raw["created_at"],
        updated_at=raw["updated_at"],
        confidential=bool(raw.get("confidential")),
    )


def _read_pull(raw: Any) -> PullRequest:
    checked = raw["state"] in _OPEN and raw.get("detailed_merge_status") not in ("unchecked", "checking", "preparing")
    return PullRequest(
        number=raw["iid"],
        title=raw["title"],
        body=raw["description"],
        author=login(raw["author"]),
        url=raw["web_url"],
        open=raw["state"] in _OPEN,
        merged=raw["state"] == "merged",
        draft=raw["draft"],
        head=raw["source_branch"],
        head_sha=raw["sha"],
        base=raw["target_branch"],
        fork=raw["source_project_id"] != raw["target_project_id"],
        conflict=raw["has_conflicts"] if checked else None,
        closed_at=None if raw["state"] in _OPEN else raw.get("merged_at") or raw.get("closed_at"),
        head_repository=raw["source_project_id"],
    )


def _read_event(issue: Issue, raw: Any) -> Activity | None:
    """Read a label event or a state event. A deleted label is null."""
    action, label = _ACTIONS.get(raw.get("action") or raw["state"]), raw.get("label", {"name": ""})
    if not action or not label:
        return None
    return Activity(
        key=str(raw["id"]),
        action=action,
        issue=issue,
        actor=login(raw["user"]),
        at=raw["created_at"],
        target=label["name"],
    )
