"""A forge is both a tracker and a code host. This is what the HTTP clients of all forges share."""

from abc import abstractmethod
from collections.abc import AsyncIterator, Collection, Sequence
from contextlib import asynccontextmanager, suppress
from datetime import UTC, datetime
from typing import Any, ClassVar, Self

from postroom.core.markup import marker_of, with_marker
from postroom.forges import git
from postroom.forges.attachments import Attachments
from postroom.forges.ci import Ci
from postroom.forges.code_host import CodeHost
from postroom.forges.errors import Denied, ForgeError, Locked, Missing, Moved, Rejected
from postroom.forges.http import Http, Query, exchange
from postroom.forges.model import (
    Access,
    Action,
    Attachment,
    Blocker,
    Check,
    CheckResults,
    Comment,
    CommentId,
    Location,
    Ref,
    Repository,
)
from postroom.forges.tracker import Tracker

__all__ = ["Forge", "login", "timestamp"]


class Forge(Tracker, CodeHost):
    """One repository, seen with one token. Any request may raise a ForgeError.

    Keep the instance between polls: it holds the connections and the cache for conditional requests.
    """

    scopes: ClassVar[str]
    """What a token needs, as a phrase for messages."""
    token_page: ClassVar[str]
    """The path of the web page that creates tokens."""
    _issues_setting: ClassVar[str]
    """Where a repository's issues are turned on."""
    _ci_type: ClassVar[type[Ci]]
    _attachments_type: ClassVar[type[Attachments]]
    _page: ClassVar[Query] = {"per_page": 100}
    _edit_method: ClassVar[str] = "PATCH"
    _color: ClassVar[str] = "#5319e7"

    def __init__(self, location: Location, token: str) -> None:
        self.location = location
        self.url = location.url.rstrip("/")
        self._token = token.removeprefix("\ufeff").strip()
        self._http = Http(
            api_url=self._api_url(), repository_path=self._repository_path(), token=self._token, scopes=self.scopes
        )
        self.usage = self._http.usage
        self._ci = self._ci_type(self._http)
        self._attachments = self._attachments_type(self._http, self.url)
        self._account = ""
        fork = Location(kind=location.kind, url=location.url, repository=location.fork)
        self.fork: Forge | None = type(self)(fork, token) if location.fork else None

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    async def aclose(self) -> None:
        await self._http.client.aclose()
        if self.fork:
            await self.fork.aclose()

    # Setup and permissions

    async def account(self) -> str:
        self._account = self._account or await self._http.get("/user", login)
        return self._account

    async def require_visible(self) -> None:
        await self.repository()

    def issues_are_off(self, repository: Repository) -> ForgeError:
        """Return the error for a repository without `has_issues`."""
        hint = f"Turn them on at {repository.url}, under {self._issues_setting}."
        return Denied(f"the issues of {repository.name} are turned off", hint=hint)

    async def access(self) -> Access:
        """Check the token's rights without changing anything."""
        account, limit = await self.account(), self._token_limit()
        try:
            repository = await self.repository()
        except Missing as error:
            raise Missing(str(error), hint=f"{error.hint} {limit}".strip(), status=error.status) from None
        problems, warnings = [], await self._warnings()
        if repository.name.lower() != self.location.repository.lower():
            warnings.append(f"The repository is now named {repository.name}. Update the settings and the git remote.")
        target = await self.push_target(repository)
        if not repository.can_push and self.fork:
            warnings.append(
                f"{account} cannot write to {repository.name}, so the account may be unable to set labels, and the "
                "forge may hide who can write. List the maintainers in trusted_authors: otherwise their labels may "
                "wait for your approval, and their reviews start nothing."
            )
        if archived := next((each for each in (repository, target) if each.archived), None):
            problems.append(f"{archived.name} is archived. Unarchive it.")
        elif not target.can_push:
            problems.append(f"{account} cannot push to {target.name}. Give the account write access.")
        elif not (await self._token_can_push(target) and await self._token_can_comment()):
            advice = f"Create one with {self.scopes} at {self.url}{self.token_page}. {limit}".strip()
            problems.append(f"The token cannot write. {advice}")
        if not repository.has_pulls:
            problems.append(f"The pull requests of {repository.name} are turned off. Turn them on in its settings.")
        elif self.is_barred_from_pulls(repository):
            problems.append(
                f"Only collaborators may open pull requests in {repository.name}. Give {account} write access."
            )
        return Access(account=account, repository=repository, problems=tuple(problems), warnings=tuple(warnings))

    def is_barred_from_pulls(self, repository: Repository) -> bool:
        """Return whether the account can push to its fork, but may not open a pull request from there."""
        return bool(self.fork) and repository.pulls_need_write_access and not repository.can_push

    async def ensure_label(self, name: str, *, description: str = "") -> bool:
        """Create a label unless it exists in any letter case. Return whether it was created."""
        if await self._label_spellings(name):
            return False
        label = {"name": name, "color": self._color, "description": description}
        try:
            await self._http.write("POST", "labels", dict, label)
        except (Denied, Missing) as error:
            if (repository := await self.repository()).can_push:
                raise
            message = f'{repository.name} has no label "{name}", and {await self.account()} may not create it'
            hint = "Ask a maintainer to create the label, or to give the account write access."
            raise Denied(message, hint=hint, status=error.status) from None
        return True

    # Blockers

    async def blockers(self, ref: Ref, *, project: str = "") -> list[Blocker]:
        try:
            found = await self._blockers(ref, project or self.location.repository)
        except (Denied, Missing, Moved, Rejected):  # an older server, a turned-off feature, or a narrow token
            return []
        own = self.location.repository.lower()
        return [each.model_copy(update={"project": ""}) if each.project.lower() == own else each for each in found]

    # Images

    def links_attachment(self, text: str) -> bool:
        return bool(self._attachments.find_links([text]))

    async def images(self, ref: Ref, texts: Sequence[str], *, most: int = 10) -> list[Attachment]:
        return await self._attachments.images(ref, texts, most)

    async def upload_image(self, number: int, name: str, png: bytes) -> str:
        return await self._attachments.upload(number, name, png)

    async def remove_other_images(self, number: int, links: Collection[str]) -> None:
        await self._attachments.remove_others(number, links)

    # Checks

    async def check_results(self, sha: str, *, pull: int | None = None) -> CheckResults:
        return await self._ci.results(sha, pull)

    async def failure_report(self, check: Check, *, size: int = 8000) -> str:
        return await self._ci.failure_report(check, size)

    # Comments

    async def find_comment(self, ref: Ref, marker: str) -> Comment | None:
        account = await self.account()
        async with self._diagnosing(ref):
            comments = await self._http.pages(self._comments_path(ref), lambda raw: self._comment(ref, raw), self._page)
        ours = [each for each in comments if each.author == account and marker_of(each.body) == marker]
        return min(ours, key=lambda each: each.id, default=None)

    async def create_comment(self, ref: Ref, body: str, *, marker: str) -> Comment:
        content = {"body": with_marker(body, marker)}
        async with self._diagnosing(ref):
            return await self._http.write(
                "POST", self._comments_path(ref), lambda raw: self._comment(ref, raw), content
            )

    async def edit_comment(self, ref: Ref, comment_id: CommentId, body: str, *, marker: str) -> Comment:
        path, content = self._comment_path(ref, comment_id), {"body": with_marker(body, marker)}
        async with self._diagnosing(ref):
            return await self._http.write(self._edit_method, path, lambda raw: self._comment(ref, raw), content)

    async def react(self, ref: Ref, action: Action, key: str) -> None:
        if action in (Action.COMMENT, Action.REVIEW) and key.isdecimal():
            with suppress(Missing, Locked):
                await self._react(ref, action, int(key))

    # Git

    def git_environment(
        self, *, instead_of: str = "", resend: bool = True, settings: Sequence[tuple[str, str]] = ()
    ) -> dict[str, str]:
        rewrites = [*self.git_rewrites(instead_of), *(self.fork.git_rewrites() if self.fork else ())]
        once = [(f"http.{self.url}/.extraHeader", "Connection: close"), ("http.version", "HTTP/1.1")]
        return git.environment(self.url, self._token, *rewrites, *settings, *([] if resend else once))

    def git_error(self, output: str) -> ForgeError:
        return git.classify(output, self._token)

    # Shared steps

    @asynccontextmanager
    async def _diagnosing(self, ref: Ref) -> AsyncIterator[None]:
        """Name the cause of a vague error: Gitea answers 500 for a deleted issue, GitLab a bare 403 for a lock."""
        try:
            yield
        except Denied as error:
            repository = await self.repository()
            if repository.archived:
                raise Locked(f"{repository.name} is archived", hint="Unarchive it.", status=error.status) from None
            if not repository.can_push and (await self.issue(ref)).locked:
                hint = "Unlock the conversation, or give the account write access."
                raise Locked(f"{repository.name}{ref} is locked", hint=hint, status=error.status) from None
            raise
        except ForgeError as error:
            if error.status == 500:
                await self.issue(ref)
            raise

    def _clock(self) -> datetime:
        return self._http.date

    async def _label_spellings(self, name: str) -> list[str]:
        labels = await self._http.pages("labels", lambda raw: str(raw["name"]), self._page)
        return sorted({label for label in labels if label.casefold() == name.casefold()})

    async def _token_can_push(self, repository: Repository) -> bool:
        """Make the first request of a push, which works for tokens whose scopes the API does not reveal."""
        url, client = f"{repository.clone_url}/info/refs?service=git-receive-pack", self._http.client
        request = client.build_request("GET", url, headers={"authorization": git.authorization(self._token)})
        response = await exchange(client, request, name=f"GET {url}", tail=1)
        if response.status not in (200, 401, 403, 404):
            raise response.error(token=self._token, scopes=self.scopes)
        return response.status == 200

    # What each forge supplies

    async def _warnings(self) -> list[str]:
        return []

    def _token_limit(self) -> str:
        """Return a sentence if this kind of token may be refused whatever its permissions."""
        return ""

    @abstractmethod
    async def _blockers(self, ref: Ref, project: str) -> list[Blocker]:
        """List the open blockers of an issue, each with the name of its repository."""

    @abstractmethod
    async def _token_can_comment(self) -> bool: ...

    @abstractmethod
    def _api_url(self) -> str: ...

    @abstractmethod
    def _repository_path(self) -> str: ...

    @abstractmethod
    def _comments_path(self, ref: Ref) -> str: ...

    @abstractmethod
    def _comment_path(self, ref: Ref, comment_id: CommentId) -> str: ...

    @abstractmethod
    async def _react(self, ref: Ref, action: Action, key: int) -> None: ...

    @abstractmethod
    def _comment(self, ref: Ref, raw: Any) -> Comment: ...


def login(user: Any) -> str:
    """Return the name in any forge's user object, which is null for a deleted account."""
    return "" if user is None else str(user.get("login") or user["username"])


def timestamp(at: datetime) -> str:
    return at.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
