"""Gitea and Forgejo. A server describes its API at /swagger.v1.json."""

import re
from collections.abc import Collection
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial
from typing import Any, ClassVar
from urllib.parse import quote

from postroom.core.markup import marker_of
from postroom.forges.attachments import UUID, Attachments, read_link
from postroom.forges.ci import STATUSES, Ci, noting_refusal
from postroom.forges.errors import BadResponse, Denied, Missing, Permanent, Rejected
from postroom.forges.forge import login, timestamp
from postroom.forges.gitea_conflicts import GiteaConflicts
from postroom.forges.github_style import GitHubStyle, read_issue, read_status
from postroom.forges.history import Line, comment_activities, comments_of
from postroom.forges.http import MAX_PAGES, Query
from postroom.forges.model import (
    Action,
    Activity,
    AttachedFile,
    Blocker,
    Check,
    CheckResults,
    Issue,
    LineComment,
    Location,
    NewReview,
    PullRequest,
    Ref,
    Repository,
    Verdict,
)

_STATE_CHANGES = {"close": Action.CLOSED, "reopen": Action.REOPENED, "merge_pull": Action.MERGED}
_VERDICTS = {"APPROVED": Verdict.APPROVED, "REQUEST_CHANGES": Verdict.CHANGES_REQUESTED}
_CLOCK_ERROR = timedelta(days=1)
"""How far the server's clock may be behind ours."""
_DRAFT = "WIP: "
_SCHEDULED, _UNSCHEDULED = "pull_scheduled_merge", "pull_cancel_scheduled_merge"
_OURS = "postroom-screenshot-"


class GiteaCi(Ci):
    async def results(self, sha: str, pull: int | None) -> CheckResults:
        statuses: list[tuple[int, Check]] = []
        refused: list[str] = []
        query: Query = {"sort": "highestindex", "limit": 50}  # despite the name, the oldest comes first
        with noting_refusal(STATUSES, refused):
            path = f"statuses/{quote(sha)}"
            statuses = await self._http.pages(path, lambda raw: (int(raw["id"]), read_status(raw)), query)
        latest = {check.name: check for _, check in sorted(statuses, key=lambda each: each[0])}
        return CheckResults(checks=tuple(latest.values()), refused=tuple(refused))


class GiteaAttachments(Attachments):
    _path = re.compile(rf"(?:[\w.-]+/[\w.-]+/)?attachments/({UUID})")

    async def _addresses(self, ref: Ref, keys: list[str]) -> list[str]:
        """Of an attachment's addresses, only this one accepts a token."""
        return [f"{self._url}/attachments/{key}" for key in keys]

    async def upload(self, number: int, name: str, png: bytes) -> str:
        files = {"attachment": (_OURS + name, png, "image/png")}
        return await self._http.upload(
            f"issues/{number}/assets", lambda raw: read_link(raw["browser_download_url"]), files=files
        )

    async def remove_others(self, number: int, links: Collection[str]) -> None:
        """Gitea shows below a description the attachments that it does not link."""

        def find_others(assets: Any) -> list[int]:
            ours = [each for each in assets or () if re.fullmatch(rf"{_OURS}\w+\.png", each["name"])]
            return [int(each["id"]) for each in ours if each["browser_download_url"] not in links]

        for id in await self._http.get(f"issues/{number}/assets", find_others):
            await self._http.request("DELETE", f"issues/{number}/assets/{id}")


class Gitea(GitHubStyle):
    scopes = "the scopes write:repository, write:issue and read:user"
    token_page = "/user/settings/applications"
    _issues_setting = "Settings > Advanced Settings > Issues, with the built-in tracker"
    _ci_type = GiteaCi
    _attachments_type = GiteaAttachments
    _page: ClassVar[Query] = {"limit": 50}

    def __init__(self, location: Location, token: str) -> None:
        super().__init__(location, token)
        self._conflicts = GiteaConflicts(self._http)

    async def can_write(self, account: str) -> bool:
        try:
            return await self._has_write_permission(account)
        except Missing:
            return False
        except Denied:
            # Only administrators may ask about others. The possible assignees of a personal repository are its
            # writers, but an organisation's include read-only teams.
            assignees = await self._http.pages("assignees", login)
            return account.lower() in map(str.lower, assignees) and not await self._in_organisation()

    async def edited_since(self, ref: Ref, at: datetime) -> bool:
        """Changes of the body are not in the API. The web interface lists them, to tokens only if they are public."""

        def has_later_edit(raw: Any) -> bool:
            times = [each["name"].split('datetime="')[1].partition('"')[0] for each in raw["results"] or ()]
            return any(datetime.fromisoformat(each) >= at for each in times)

        path, query = f"issues/{ref.number}", {"since": timestamp(at)}
        if "change_title" in await self._http.pages(f"{path}/timeline", lambda raw: str(raw["type"]), query):
            return True
        with suppress(Permanent, BadResponse):
            url = f"{self.url}/{quote(self.location.repository)}/{path}/content-history/list"
            return await self._http.get(url, has_later_edit)
        return (await self.issue(ref)).updated_at > at

    async def attached_files(self, issue: Issue) -> list[AttachedFile]:
        """A file counts as that of its text's author. Gitea names no uploader, but any other has write access."""

        def read(raw: Any, *, is_comment: bool) -> dict[int, AttachedFile]:
            return {
                int(asset["id"]): AttachedFile(
                    ref=issue.ref,
                    name=asset["name"],
                    author=login(raw["user"]),
                    created_at=None if is_comment else asset["created_at"],
                    is_editable=True,
                    link=f"/attachments/{asset['uuid']}",
                )
                for asset in raw.get("assets") or ()
                if asset["uuid"] not in (raw["body"] or "") and not asset["name"].startswith(_OURS)
            }

        files = await self._http.get(f"issues/{issue.ref.number}", partial(read, is_comment=False))
        for of_comment in await self._http.pages(self._comments_path(issue.ref), partial(read, is_comment=True)):
            files |= of_comment
        return [files[id] for id in sorted(files, reverse=True)]

    async def pull_request(self, number: int) -> PullRequest:
        return await self._conflicts.confirm(partial(super().pull_request, number))

    async def merges_by_itself(self, number: int) -> bool:
        """The pull request has no such field. Its timeline has each scheduling and each cancellation."""

        def read(raw: Any) -> tuple[int, str] | None:
            return (int(raw["id"]), raw["type"]) if raw["type"] in (_SCHEDULED, _UNSCHEDULED) else None

        return max(await self._http.pages(f"issues/{number}/timeline", read), default=(0, ""))[1] == _SCHEDULED

    async def was_always_draft(self, pull: PullRequest) -> bool:
        def read(raw: Any) -> str | None:
            return str(raw["old_title"]) if raw["type"] == "change_title" else None

        old_titles = await self._http.pages(f"issues/{pull.number}/timeline", read)
        return all(title.startswith(_DRAFT) for title in [*old_titles, pull.title])

    async def mark_ready(self, pull: PullRequest) -> None:
        await self._http.write("PATCH", f"pulls/{pull.number}", dict, {"title": pull.title.removeprefix(_DRAFT)})

    async def closing_pulls(self, issue: Ref) -> list[str]:
        def read(raw: Any) -> str | None:
            pull = raw["ref_issue"] if (raw["type"], raw["ref_action"]) == ("pull_ref", "closes") else None
            return str(pull["html_url"]) if pull and pull["state"] == "open" else None

        return sorted(set(await self._http.pages(f"issues/{issue.number}/timeline", read)))

    async def delete_branch(self, branch: str) -> None:
        with suppress(Missing):
            await self._http.request("DELETE", f"branches/{quote(branch)}")

    def _api_url(self) -> str:
        return f"{self.url}/api/v1"

    async def _in_organisation(self) -> bool:
        try:
            await self._http.request("GET", "teams")
        except (Rejected, Denied) as error:
            return error.status != 405
        return True

    async def _warnings(self) -> list[str]:
        if await self._http.get("", lambda raw: raw["permissions"]["admin"]) or not await self._in_organisation():
            return []
        return [
            "The account cannot see who has write access, so all other accounts are untrusted. "
            "Make it an administrator of the repository, or list the trusted accounts in the settings."
        ]

    async def _token_can_comment(self) -> bool:
        """A token cannot read its scopes, but Gitea checks them before it refuses an empty comment on no issue."""
        try:
            with suppress(Missing, Rejected):
                await self._http.request("POST", "issues/0/comments", body={})
        except Denied:
            return False
        return True

    async def _label_spellings(self, name: str) -> list[str]:
        """The list of labels has no Link header."""
        labels: set[str] = set()
        for page in range(1, MAX_PAGES + 1):
            names = await self._http.pages("labels", lambda raw: str(raw["name"]), {"page": page, **self._page})
            if not names:
                return sorted(label for label in labels if label.casefold() == name.casefold())
            labels.update(names)
        raise BadResponse(f"{self.location.repository} has more than {MAX_PAGES:,} pages of labels")

    async def _updated_issues(self, since: datetime) -> list[Issue]:
        query = {"since": timestamp(since), **self._page}
        issues = await self._http.pages("issues", read_issue, {"state": "all", **query})
        commented = await self._http.pages("issues/comments", _issue_number, query)  # an edit does not update the issue
        for number in set(commented) - {issue.ref.number for issue in issues}:
            with suppress(Missing):
                issues.append(await self.issue(Ref(number=number)))
        return issues

    async def _blockers(self, ref: Ref, project: str) -> list[Blocker]:
        """The list has no Link header. An issue that is hidden from the token has no number, and is always open."""

        def read(raw: Any) -> list[Blocker]:
            if raw["state"] != "open" or not raw["number"]:
                return []
            other = Ref(number=raw["number"], pull=bool(raw.get("pull_request")))
            return [Blocker(ref=other, project=raw["repository"]["full_name"])]

        path, found = f"/repos/{quote(project)}/issues/{ref.number}/dependencies", list[Blocker]()
        for page in range(1, MAX_PAGES + 1):
            if not (entries := await self._http.pages(path, read, {"page": page, **self._page})):
                return found
            found += [each for entry in entries for each in entry]
        raise BadResponse(f"{project}{ref} has more than {MAX_PAGES:,} pages of dependencies")

    async def _timeline(self, issue: Issue, since: datetime) -> list[Activity]:
        """Ask without paging, because Gitea filters each page after cutting it."""
        path, found = f"issues/{issue.ref.number}/timeline", []
        entries = await self._http.pages(path, lambda raw: self._entry(issue, raw), {"since": timestamp(since)})
        activities = [each for entry in entries for each in entry]
        lines = await self._lines(issue.ref) if any(each.action is Action.REVIEW for each in activities) else []
        for each in activities:
            with suppress(Missing):  # a deleted review
                found.append(await self._review(each, lines) if each.action is Action.REVIEW else each)
        return found

    def _entry(self, issue: Issue, raw: Any) -> list[Activity]:
        fields = {"key": str(raw["id"]), "issue": issue, "actor": login(raw["user"]), "at": raw["created_at"]}
        match raw["type"]:
            case "comment":
                return comment_activities(issue, self._comment(issue.ref, raw))
            case "label" if raw["label"]:
                action = Action.LABELLED if raw["body"] else Action.UNLABELLED
                return [Activity(action=action, target=raw["label"]["name"], **fields)]
            case "assignees":
                action = Action.UNASSIGNED if raw["removed_assignee"] else Action.ASSIGNED
                return [Activity(action=action, target=login(raw["assignee"]), **fields)]
            case "review_request" if raw["assignee"] and not raw["removed_assignee"]:
                return [Activity(action=Action.REVIEW_REQUESTED, target=login(raw["assignee"]), **fields)]
            case "review":
                fields["key"] = str(int(raw["review_id"]))
                return [Activity(action=Action.REVIEW, text=raw["body"], url=raw["html_url"], **fields)]
            case kind if kind in _STATE_CHANGES:
                return [Activity(action=_STATE_CHANGES[kind], **fields)]
        return []

    async def _review(self, review: Activity, lines: list[Line]) -> Activity:
        path = f"pulls/{review.issue.ref.number}/reviews/{review.key}"
        verdict = await self._http.get(path, lambda raw: _VERDICTS.get(raw["state"], Verdict.COMMENTED))
        own = sorted(comments_of(review, lines), key=lambda each: (each.path, each.line or 0))
        return review.model_copy(update={"verdict": verdict, "line_comments": tuple(own)})

    async def _lines(self, ref: Ref) -> list[Line]:
        path, lines = f"pulls/{ref.number}/reviews", []
        for review in await self._http.pages(path, _review_with_lines):
            with suppress(Missing):
                lines += await self._http.pages(f"{path}/{review}/comments", _read_line)
        return lines

    async def _react(self, ref: Ref, action: Action, key: int) -> None:
        """A review takes reactions through its entry in the timeline."""

        def read_entry(raw: Any) -> int | None:
            return int(raw["id"]) if (raw["type"], raw["review_id"]) == ("review", key) else None

        ids = [key] if action is Action.COMMENT else await self._http.pages(f"issues/{ref.number}/timeline", read_entry)
        try:
            for comment_id in ids[:1]:
                await self._add_eyes(self._comment_path(ref, comment_id))
        except Denied as error:
            if "not an allowed reaction" not in str(error):  # a server's setting
                raise

    async def _branch_head(self, branch: str) -> str:
        return await self._http.get(f"branches/{quote(branch)}", lambda raw: str(raw["commit"]["id"]))

    async def _pulls_into(self, base: str) -> list[PullRequest]:
        return await self._http.pages("pulls", self._pull, {"base_branch": base, "state": "open", **self._page})

    async def _pulls(self, target: Repository, head: str, *, closed: bool, since: datetime | None) -> list[PullRequest]:
        """Gitea cannot filter by head, and lists the newest first.

        Its route `pulls/{base}/{head}` needs the base, and gives any one of a branch's pull requests.
        """
        pulls = await self._http.pages(
            "pulls",
            lambda raw: (datetime.fromisoformat(raw["created_at"]), self._pull(raw)),
            {"state": "closed" if closed else "open", **self._page},
            until=lambda dated: since is not None and dated[0] < since - _CLOCK_ERROR,
        )
        return [pull for _, pull in pulls]

    async def _submit_review(self, number: int, review: NewReview) -> None:
        """Gitea would also submit the account's pending review: a person's draft, or the rest of a failed request."""
        account = await self.account()
        path = f"pulls/{number}/reviews"

        def read_pending(raw: Any) -> int | None:
            return int(raw["id"]) if raw["state"] == "PENDING" and login(raw["user"]) == account else None

        for pending in await self._http.pages(path, read_pending):
            bodies = await self._http.pages(f"{path}/{pending}/comments", lambda raw: str(raw["body"]))
            if not all(map(marker_of, bodies)):
                raise Rejected(f"{account} has a pending review")
            if bodies:
                await self._http.request("DELETE", f"{path}/{pending}")
        await super()._submit_review(number, review)

    def _position(self, line: int) -> dict[str, Any]:
        return {"new_position": line}

    def _draft_options(self, title: str) -> dict[str, Any]:
        return {"title": _DRAFT + title}

    def _head_branch(self, head: Any) -> str:
        """Unlike `ref`, the label outlives the branch. It is empty for AGit, with which any reader can push."""
        return str(head["label"])

    def _conflict(self, pull: Any) -> bool | None:
        if pull["mergeable"] or pull["merge_base"] == pull["base"]["sha"]:
            return False
        return None if pull.get("draft") else True


def _issue_number(comment: Any) -> int:
    return int((comment["issue_url"] or comment["pull_request_url"]).rpartition("/")[2])


def _review_with_lines(raw: Any) -> int | None:
    return int(raw["id"]) if raw["comments_count"] and raw["state"] != "PENDING" else None


def _read_line(raw: Any) -> Line:
    """Gitea has no threads. It shows the comments on one line as a conversation."""
    line = raw["position"] or raw["original_position"] or None
    return Line(
        id=int(raw["id"]),
        thread=(raw["path"], raw["position"], raw["original_position"], raw["commit_id"]),
        review=str(raw["pull_request_review_id"]),
        author=login(raw["user"]),
        comment=LineComment(path=raw["path"], line=line, body=raw["body"], diff_hunk=raw["diff_hunk"]),
        updated_at=datetime.fromisoformat(raw["updated_at"]),
    )
