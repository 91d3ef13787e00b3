"""One team of a Linear workspace."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from datetime import datetime, timedelta
from typing import Any, TypeVar
from uuid import uuid4

from postroom.core.markup import STATUS_MARKER, shorten
from postroom.forges.cursor import Cursor
from postroom.forges.errors import BadResponse, Denied, Missing, Moved, Rejected
from postroom.forges.history import comment_activities
from postroom.forges.http import MAX_PAGES
from postroom.forges.linear import comments, history, queries, records
from postroom.forges.linear.api import SCOPES, Api
from postroom.forges.linear.uploads import download_images, links_upload
from postroom.forges.model import Action, Activity, Attachment, Blocker, Comment, CommentId, Issue, Ref
from postroom.forges.responses import CHECK_URL, parsing
from postroom.forges.standalone import ProjectAccess, StandaloneTracker

T = TypeVar("T")
SETTLED = timedelta(seconds=15)
"""An issue that was read this long after its last update is not read again until its next."""


class Linear(StandaloneTracker):
    title = "Linear"
    project_noun = "team"
    token_help = (
        "Create a personal API key in Linear under Settings > Security & access, with the permissions Read and Write."
    )
    _http: Api
    _account = ""

    def _connect(self) -> Api:
        return Api(self.url, self._token)

    # Accounts and set-up

    async def account(self) -> str:
        if not self._account:
            self._account = await self._http.call(queries.VIEWER, lambda data: records.account(data["viewer"]))
        return self._account

    async def can_write(self, account: str) -> bool:
        def are_members(data: Any) -> bool:
            users = data["users"]["nodes"]
            return bool(users) and all(each["active"] and not each["guest"] and not each["app"] for each in users)

        is_person = bool(account) and not account.lower().endswith((records.BOT, records.EXTERNAL))
        return is_person and await self._http.call(queries.USERS, are_members, name=account)

    async def require_visible(self) -> None:
        await self._http.call(queries.TEAM, self._team, team=self.project)

    async def access(self) -> ProjectAccess:
        """Linear does not list a key's permissions, but checks them before it looks for the comment to edit."""
        _, name = await self._http.call(queries.TEAM, self._team, team=self.project)
        problems = []
        try:
            await self._http.call(queries.EDIT_COMMENT, bool, id=str(uuid4()), input={"body": "."})
        except Denied:
            problems.append(f"The key cannot write. Create one with {SCOPES}.")
        except (Missing, Rejected):
            pass
        return ProjectAccess(account=await self.account(), name=name, problems=tuple(problems))

    async def ensure_label(self, name: str, *, description: str = "") -> bool:
        team, _ = await self._http.call(queries.TEAM, self._team, team=self.project)
        if await self._http.call(
            queries.LABELS, lambda data: data["issueLabels"]["nodes"], team=self.project, name=name
        ):
            return False
        label = {"teamId": team, "name": name, "description": description}
        try:
            return await self._http.call(queries.CREATE_LABEL, bool, input=label)
        except (Denied, Rejected) as error:
            raise Denied(str(error), hint="A team can reserve the management of labels for its owners.") from None

    # Issues

    async def issue(self, ref: Ref) -> Issue:
        return await self._read(self.key(ref), records.read_issue, "labels", "history")

    async def edited_since(self, ref: Ref, at: datetime) -> bool:
        def in_history(raw: Any) -> bool:
            return history.edited_since(records.read_issue(raw), raw, at)

        def in_description(data: Any) -> bool:  # the history may learn of typing later
            content = data["issue"]["documentContent"]
            return bool(content) and datetime.fromisoformat(content["updatedAt"]) > at

        key = self.key(ref)
        return await self._read(key, in_history, "history") or await self._http.call(
            queries.TEXT_CHANGED, in_description, id=key
        )

    async def blockers(self, ref: Ref, *, project: str = "") -> list[Blocker]:
        def parse(raw: Any) -> list[Blocker]:
            found = []
            for issue in (each["issue"] for each in raw["inverseRelations"] if each["type"] == "blocks"):
                other = "" if issue["team"]["key"].upper() == self.project.upper() else issue["team"]["key"]
                is_hidden = bool(other) and issue["team"]["visibility"] != "public"
                if records.is_open(issue):
                    found.append(Blocker(ref=Ref(number=issue["number"]), project=other, confidential=is_hidden))
            return found

        with suppress(Missing, Moved, Denied):
            return await self._read(f"{project or self.project}-{ref.number}", parse, "inverseRelations")
        return []

    def links_attachment(self, text: str) -> bool:
        return links_upload(self._http, text)

    async def images(self, ref: Ref, texts: Sequence[str], *, most: int = 10) -> list[Attachment]:
        return await download_images(self._http.root, self._token, ref, texts, most)

    async def link(self, ref: Ref, url: str, *, title: str) -> None:
        """Linear refuses a second link, and its own integration with the forge may add the first at any moment."""

        def has_link(raw: Any) -> bool:
            return any(each["url"] == url for each in raw["attachments"])

        if not await self._read(self.key(ref), has_link, "attachments"):
            try:
                await self._http.call(queries.LINK, bool, id=self.key(ref), url=url, title=title)
            except Rejected:
                if not await self._read(self.key(ref), has_link, "attachments"):
                    raise

    # Comments

    async def find_comment(self, ref: Ref, marker: str) -> Comment | None:
        def oldest(raw: Any) -> Comment | None:
            digest = comments.marker_digest(raw["id"], marker)
            ours = [each for each in raw["comments"] if each["user"] and each["user"]["isMe"]]
            found = [records.read_comment(each, marker) for each in ours if each["id"].endswith(digest)]
            return min(found, key=lambda each: each.created_at, default=None)

        return await self._read(self.key(ref), oldest, "comments")

    async def create_comment(self, ref: Ref, body: str, *, marker: str) -> Comment:
        id = await self._read(self.key(ref), lambda raw: str(raw["id"]))
        return await self._http.call(
            queries.CREATE_COMMENT,
            lambda data: records.read_comment(data["commentCreate"]["comment"], marker),
            input={"id": comments.new_id(id, marker), "issueId": id, "body": self._body(body)},
        )

    async def edit_comment(self, ref: Ref, comment_id: CommentId, body: str, *, marker: str) -> Comment:
        """A comment keeps the marker that it was created with."""
        await self._read(self.key(ref), bool)  # the readers of another team are not ours
        return await self._http.call(
            queries.EDIT_COMMENT,
            lambda data: records.read_comment(data["commentUpdate"]["comment"], marker),
            id=str(comment_id),
            input={"body": self._body(body)},
        )

    async def react(self, ref: Ref, action: Action, key: str) -> None:
        if action is Action.COMMENT:
            with suppress(Missing, Rejected):
                await self._http.call(queries.REACT, bool, id=key)

    def _body(self, text: str) -> str:
        return comments.without_mentions(shorten(text.replace(self._token, "[redacted]")))

    # Polling

    async def _news(self, cursor: Cursor, issue: Issue, started: datetime) -> list[Activity]:
        """Polls overlap, and reading every recent issue in each of them would use up the quota of a busy team."""
        read = f"{issue.ref}:read:{issue.updated_at.timestamp()}"
        if read in cursor.seen:
            return []
        found = history.news(cursor, *await self._history(issue, cursor.since), started=started)
        if started >= issue.updated_at + SETTLED:
            cursor.seen[read] = issue.updated_at
        return found

    async def _history(self, issue: Issue, since: datetime) -> tuple[Issue, list[Activity]]:
        opened, *others = await self._timeline(issue, since)
        found = [opened, *others] if opened.at >= since else others
        return opened.issue, sorted(found, key=lambda each: each.at)

    async def _timeline(self, issue: Issue, since: datetime) -> list[Activity]:
        """One query has the issue and its history. The list starts with OPENED, which carries that copy."""

        def parse(raw: Any) -> list[Activity]:
            new = records.read_issue(raw)
            opened = Activity(
                key="0", action=Action.OPENED, issue=new, actor=new.author, at=new.created_at, text=new.body
            )
            status_digest = comments.marker_digest(raw["id"], STATUS_MARKER)
            said: list[Activity] = []
            for comment in raw["comments"]:
                marker = STATUS_MARKER if comment["id"].endswith(status_digest) else ""
                said += comment_activities(new, records.read_comment(comment, marker))
            return [opened, *history.changes(new, raw, since), *(each for each in said if each.at >= since)]

        return await self._read(self.key(issue.ref), parse, "labels", "history", "comments")

    async def _label_spellings(self, name: str) -> list[str]:
        return [name]  # the filter ignores letter case

    async def _updated_issues(self, since: datetime) -> list[Issue]:
        """The issues lack their labels, which cost most, and `updated_at` counts their comments."""
        found = await self._search(queries.UPDATED, "issues", "comments", since=since.isoformat())
        with parsing("Linear"):
            commented = [each["issue"] | {"updatedAt": each["updatedAt"]} for each in found["comments"]]
            issues = [records.read_issue(each) for each in (*found["issues"], *commented) if not each["trashed"]]
        return list({each.ref: each for each in sorted(issues, key=lambda each: each.updated_at)}.values())

    async def _open_issues(self, label: str) -> list[Issue]:
        found = await self._search(queries.LABELLED, "issues", label=label)
        with parsing("Linear"):
            return [records.read_issue(await self._with_lists(each, ["labels"])) for each in found["issues"]]

    # Paging

    async def _search(self, query: str, *lists: str, **variables: str) -> dict[str, list[Any]]:
        """Read all pages of a query's lists in the team. Each list's cursor is the variable of the same name."""
        found: dict[str, list[Any]] = {name: [] for name in lists}

        def add(data: Any) -> bool:
            self._team(data)
            for name in lists:
                found[name] += data[name]["nodes"]
                if data[name]["nodes"]:
                    variables[name] = data[name]["pageInfo"]["endCursor"]
            return any(data[name]["pageInfo"]["hasNextPage"] for name in lists)

        for _ in range(MAX_PAGES):
            if not await self._http.call(query, add, team=self.project, **variables):
                return found
        raise _endless()

    async def _read(self, key: str, parse: Callable[[Any], T], *lists: str) -> T:
        """Read an issue with the whole of some lists. Linear also finds a moved issue by its former key."""
        raw = await self._http.call(queries.issue(*lists), lambda data: data["issue"], id=key)
        with parsing("Linear"):
            if raw["trashed"]:
                raise Missing(f"{key} was deleted")
            if (current := f"{raw['team']['key']}-{raw['number']:.0f}").upper() != key.upper():
                raise Moved(f"{key} was moved, and is now {current}")
            return parse(await self._with_lists(raw, lists))

    async def _with_lists(self, raw: Any, lists: Sequence[str]) -> Any:
        """Replace the first page of each list with all of its items."""
        for name in lists:
            page, raw[name] = raw[name], raw[name]["nodes"]
            for _ in range(MAX_PAGES):
                if not page["pageInfo"]["hasNextPage"]:
                    break
                after = page["pageInfo"]["endCursor"]
                page = (await self._http.call(queries.next_page(name), dict, id=raw["id"], after=after))["issue"][name]
                raw[name] += page["nodes"]
            else:
                raise _endless()
        return raw

    def _team(self, data: Any) -> tuple[str, str]:
        """Return the team's id and name."""
        for team in data["teams"]["nodes"]:
            return team["id"], team["name"]
        hint = "Give the prefix of its issues, such as ENG. The key, and its owner, need access to the team."
        raise Missing(f"Linear has no team {self.project} that this API key can see", hint=hint)


def _endless() -> BadResponse:
    return BadResponse(f"Linear returned more than {MAX_PAGES:,} pages", hint=CHECK_URL)
