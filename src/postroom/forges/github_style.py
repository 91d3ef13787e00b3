"""The part of GitHub's API that Gitea and Forgejo share."""

from abc import abstractmethod
from typing import Any
from urllib.parse import quote

from postroom.core.markup import marker_of, with_marker
from postroom.forges.code_host import with_refusal
from postroom.forges.errors import Rejected
from postroom.forges.forge import Forge, login
from postroom.forges.model import (
    Check,
    CheckState,
    Comment,
    CommentId,
    Issue,
    NewLineComment,
    NewReview,
    PullRequest,
    Ref,
    Repository,
)

_STATES = {
    "pending": CheckState.PENDING,
    "success": CheckState.PASSED,
    "failure": CheckState.FAILED,
    "error": CheckState.FAILED,
}


class GitHubStyle(Forge):
    async def repository(self) -> Repository:
        return await self._http.get("", self._repository)

    async def issue(self, ref: Ref) -> Issue:
        return await self._http.get(f"issues/{ref.number}", read_issue)

    async def pull_request(self, number: int) -> PullRequest:
        return await self._http.get(f"pulls/{number}", self._pull)

    async def open_pulls(self) -> list[PullRequest]:
        return await self._http.pages("pulls", self._pull, {"state": "open", **self._page})

    async def retarget(self, number: int, base: str) -> None:
        await self._http.write("PATCH", f"pulls/{number}", dict, {"base": base})

    async def describe_pull_request(self, number: int, body: str, *, title: str | None = None) -> None:
        await self._http.write("PATCH", f"pulls/{number}", dict, {"body": body} | ({"title": title} if title else {}))

    async def request_review(self, number: int, account: str) -> None:
        await self._http.request("POST", f"pulls/{number}/requested_reviewers", body={"reviewers": [account]})

    async def post_review(self, number: int, review: NewReview) -> list[NewLineComment]:
        """A review is accepted or refused as a whole. The text of a refused one becomes a comment."""
        ref = Ref(number=number, pull=True)
        account = await self.account()

        def is_posted(raw: Any) -> bool:
            return login(raw["user"]) == account and marker_of(raw["body"] or "") == review.marker

        if any(await self._http.pages(f"pulls/{number}/reviews", is_posted)):
            return []
        if await self.find_comment(ref, review.marker):
            return list(review.comments)
        body = review.body
        if (await self.pull_request(number)).head_sha == review.commit:  # Gitea would count the lines in the new head
            try:
                await self._submit_review(number, review)
                return []
            except Rejected as error:
                body = with_refusal(body, error)
        await self.create_comment(ref, body, marker=review.marker)
        return list(review.comments)

    async def _submit_review(self, number: int, review: NewReview) -> None:
        comments = [
            {"path": comment.path, "body": with_marker(comment.body, review.marker), **self._position(comment.line)}
            for comment in review.comments
        ]
        body = with_marker(review.body, review.marker)
        content = {"event": "COMMENT", "commit_id": review.commit, "body": body, "comments": comments}
        await self._http.write("POST", f"pulls/{number}/reviews", dict, content)

    async def _is_protected(self, branch: str) -> bool:
        return await self._http.get(f"branches/{quote(branch, safe='')}", lambda raw: bool(raw["protected"]))

    async def _add_eyes(self, comment_path: str) -> None:
        await self._http.request("POST", f"{comment_path}/reactions", body={"content": "eyes"})

    async def _create_pull(self, *, head: str, base: str, title: str, body: str, draft: bool) -> PullRequest:
        content: dict[str, Any] = {"head": head, "base": base, "title": title, "body": body}
        content |= self._draft_options(title) if draft else {}
        if self.fork:
            fork = await self.fork.repository()
            content |= {"head": f"{owner_of(fork.name)}:{head}", **await self._fork_options(fork)}
        return await self._http.write("POST", "pulls", self._pull, content)

    async def _fork_options(self, fork: Repository) -> dict[str, Any]:
        """Return further fields for a new pull request from a fork."""
        return {}

    async def _open_issues(self, label: str) -> list[Issue]:
        return await self._http.pages("issues", read_issue, {"state": "open", "labels": label, **self._page})

    async def _has_write_permission(self, account: str) -> bool:
        path = f"collaborators/{quote(account, safe='')}/permission"
        return bool(account) and await self._http.get(
            path, lambda raw: raw["permission"] in ("write", "admin", "owner")
        )

    def _repository_path(self) -> str:
        return f"/repos/{quote(self.location.repository)}"

    def _comments_path(self, ref: Ref) -> str:
        return f"issues/{ref.number}/comments"

    def _comment_path(self, ref: Ref, comment_id: CommentId) -> str:
        return f"issues/comments/{comment_id}"

    def _repository(self, raw: Any) -> Repository:
        return Repository(
            name=raw["full_name"],
            url=raw["html_url"],
            clone_url=f"{self.url}/{quote(raw['full_name'])}.git",
            default_branch=raw["default_branch"],
            private=raw["private"],
            archived=raw["archived"],
            can_push=raw.get("permissions", {}).get("push", False),
            id=raw["id"],
            has_issues=raw["has_issues"] and not raw.get("external_tracker"),  # Gitea counts a link to another tracker
            has_pulls=raw.get("has_pull_requests", True),
            pulls_need_write_access=raw.get("pull_request_creation_policy") == "collaborators_only",
            parent=(raw.get("parent") or {}).get("full_name", ""),
        )

    def _comment(self, ref: Ref, raw: Any) -> Comment:
        return Comment(
            id=raw["id"],
            author=login(raw["user"]),
            body=raw.get("body"),
            url=raw["html_url"],
            created_at=raw["created_at"],
            updated_at=raw["updated_at"],
        )

    def _pull(self, raw: Any) -> PullRequest:
        head, base = raw["head"], raw["base"]
        return PullRequest(
            number=raw["number"],
            title=raw["title"],
            body=raw["body"],
            author=login(raw["user"]),
            url=raw["html_url"],
            open=raw["state"] == "open",
            merged=bool(raw["merged_at"]),
            draft=raw.get("draft", False),
            head=self._head_branch(head),
            head_sha=head["sha"],
            base=base["ref"],
            fork=not head["repo"] or head["repo"]["id"] != base["repo"]["id"] or not self._head_branch(head),
            conflict=self._conflict(raw) if raw["state"] == "open" else None,
            closed_at=None if raw["state"] == "open" else raw["merged_at"] or raw.get("closed_at"),
            head_repository=head["repo"]["id"] if head["repo"] else None,
        )

    @abstractmethod
    def _position(self, line: int) -> dict[str, Any]:
        """Return the fields that put a review's comment on a line of the new side."""

    @abstractmethod
    def _draft_options(self, title: str) -> dict[str, Any]: ...

    @abstractmethod
    def _head_branch(self, head: Any) -> str: ...

    @abstractmethod
    def _conflict(self, pull: Any) -> bool | None: ...


def owner_of(repository: str) -> str:
    return repository.partition("/")[0]


def read_issue(raw: Any) -> Issue:
    return Issue(
        ref=Ref(number=raw["number"], pull=bool(raw.get("pull_request"))),
        title=raw["title"],
        body=raw.get("body"),
        author=login(raw["user"]),
        url=raw["html_url"],
        open=raw["state"] == "open",
        locked=bool(raw.get("locked") or raw.get("is_locked")),
        labels=tuple(label["name"] for label in raw["labels"] or ()),
        assignees=tuple(map(login, raw.get("assignees") or ())),
        created_at=raw["created_at"],
        updated_at=raw["updated_at"],
    )


def read_status(raw: Any) -> Check:
    return Check(
        id=f"status:{raw['id']}",
        name=raw["context"],
        state=_STATES.get(raw.get("state") or raw["status"], CheckState.NEUTRAL),
        description=raw["description"],
        url=raw["target_url"],
        ended_at=raw.get("updated_at"),
    )
