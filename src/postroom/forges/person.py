"""What a person does on a forge, and Postroom never does by itself. Only a rehearsal uses this."""

from abc import ABC, abstractmethod
from typing import Any, ClassVar, Literal
from urllib.parse import quote

from postroom.forges.errors import BadResponse
from postroom.forges.forge import Forge
from postroom.forges.http import MAX_PAGES
from postroom.forges.model import ForgeKind, PullRequest, Ref

Right = Literal["issues", "code", "pulls", "comments", "statuses"]


class Person(ABC):
    """Acts with the token and the connections of a client. Any request may raise a ForgeError."""

    needs: ClassVar[dict[Right, str]]
    """What a token and its account need for each right, in the forge's words."""

    def __init__(self, forge: Forge) -> None:
        self._forge, self._http = forge, forge._http

    @abstractmethod
    async def open_issue(self, title: str, body: str) -> Ref: ...

    @abstractmethod
    async def own_issues(self, title: str) -> list[Ref]:
        """Return the account's open issues with this title."""

    @abstractmethod
    async def close(self, ref: Ref) -> None: ...

    async def comment(self, ref: Ref, body: str) -> None:
        await self._http.write("POST", self._forge._comments_path(ref), dict, {"body": body})

    async def labels(self) -> list[str]:
        return [each["name"] for each in await self._list("labels")]

    @abstractmethod
    async def add_label(self, ref: Ref, name: str) -> None: ...

    async def delete_label(self, name: str) -> None:
        await self._http.request("DELETE", f"labels/{quote(name, safe='')}")

    @abstractmethod
    async def fail_status(self, pull: PullRequest, *, name: str, description: str) -> None:
        """Give a pull request's head a failed commit status."""

    async def _list(self, path: str) -> list[Any]:
        return await self._http.pages(path, dict, self._forge._page)


class GitHubPerson(Person):
    needs: ClassVar[dict[Right, str]] = {
        "issues": "write access, and the scope repo or the permission to write Issues",
        "code": "write access, and the scope repo or the permission to write Contents",
        "pulls": "the scope repo or the permission to write Pull requests",
        "comments": "the scope repo or the permission to write Pull requests",
        "statuses": "write access, and the scope repo or the permission to write Commit statuses",
    }
    _author_filter: ClassVar[str] = "creator"

    async def open_issue(self, title: str, body: str) -> Ref:
        content = {"title": title, "body": body}
        return await self._http.write("POST", "issues", lambda raw: Ref(number=raw["number"]), content)

    async def own_issues(self, title: str) -> list[Ref]:
        def read(raw: Any) -> Ref | None:
            return Ref(number=raw["number"]) if raw["title"] == title and not raw.get("pull_request") else None

        query = {"state": "open", self._author_filter: await self._forge.account(), **self._forge._page}
        return await self._http.pages("issues", read, query)

    async def close(self, ref: Ref) -> None:
        await self._http.write("PATCH", f"{'pulls' if ref.pull else 'issues'}/{ref.number}", dict, {"state": "closed"})

    async def add_label(self, ref: Ref, name: str) -> None:
        await self._http.request("POST", f"issues/{ref.number}/labels", body={"labels": [name]})

    async def fail_status(self, pull: PullRequest, *, name: str, description: str) -> None:
        content = {"state": "failure", "context": name, "description": description}
        await self._http.write("POST", f"statuses/{pull.head_sha}", dict, content)


class GiteaPerson(GitHubPerson):
    needs: ClassVar[dict[Right, str]] = {
        "issues": "write access, and the scope write:issue",
        "code": "write access, and the scope write:repository",
        "pulls": "the scope write:repository",
        "comments": "the scope write:issue",
        "statuses": "write access, and the scope write:repository",
    }
    _author_filter = "created_by"

    async def add_label(self, ref: Ref, name: str) -> None:
        await self._http.request("POST", f"issues/{ref.number}/labels", body={"labels": await self._label_ids(name)})

    async def delete_label(self, name: str) -> None:
        for id in await self._label_ids(name):
            await self._http.request("DELETE", f"labels/{id}")

    async def _label_ids(self, name: str) -> list[int]:
        return [each["id"] for each in await self._list("labels") if each["name"] == name]

    async def _list(self, path: str) -> list[Any]:
        """These lists have no Link header."""
        found: list[Any] = []
        for page in range(1, MAX_PAGES + 1):
            if not (more := await self._http.get(path, lambda raw: list(raw or ()), {"page": page, "limit": 50})):
                return found
            found += more
        raise BadResponse(f"{self._forge.location.repository} has more than {MAX_PAGES:,} pages of {path}")


class GitLabPerson(Person):
    needs: ClassVar[dict[Right, str]] = {
        "issues": "the role Reporter, and the scope api",
        "code": "the role Developer, and the scope api",
        "pulls": "the role Developer, and the scope api",
        "comments": "the scope api",
        "statuses": "the role Developer, and the scope api",
    }

    async def open_issue(self, title: str, body: str) -> Ref:
        content = {"title": title, "description": body}
        return await self._http.write("POST", "issues", lambda raw: Ref(number=raw["iid"]), content)

    async def own_issues(self, title: str) -> list[Ref]:
        query = {"state": "opened", "scope": "created_by_me", **self._forge._page}
        return await self._http.pages(
            "issues", lambda raw: Ref(number=raw["iid"]) if raw["title"] == title else None, query
        )

    async def close(self, ref: Ref) -> None:
        path = f"{'merge_requests' if ref.pull else 'issues'}/{ref.number}"
        await self._http.write("PUT", path, dict, {"state_event": "close"})

    async def add_label(self, ref: Ref, name: str) -> None:
        await self._http.write("PUT", f"issues/{ref.number}", dict, {"add_labels": name})

    async def fail_status(self, pull: PullRequest, *, name: str, description: str) -> None:
        content = {"state": "failed", "name": name, "description": description, "ref": pull.head}
        await self._http.write("POST", f"statuses/{pull.head_sha}", dict, content)


PEOPLE: dict[ForgeKind, type[Person]] = {"github": GitHubPerson, "gitlab": GitLabPerson, "gitea": GiteaPerson}
