"""Jira Cloud's REST API, version 3."""

import asyncio
import hashlib
import json
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, suppress
from datetime import datetime
from typing import Any, NamedTuple
from urllib.parse import quote

from postroom.core import markup
from postroom.forges.accounts import jira_id
from postroom.forges.cursor import Cursor
from postroom.forges.errors import Denied, Missing, Moved, Rejected
from postroom.forges.history import comment_activities
from postroom.forges.http import Query
from postroom.forges.jira import records
from postroom.forges.jira.attachments import JiraAttachments
from postroom.forges.jira.from_adf import to_markdown
from postroom.forges.jira.http import TOKEN_HELP, JiraHttp
from postroom.forges.jira.to_adf import to_adf
from postroom.forges.model import Action, Activity, AttachedFile, Attachment, Blocker, Comment, CommentId, Issue, Ref
from postroom.forges.standalone import ProjectAccess, StandaloneTracker

_NEEDED = {"ADD_COMMENTS": "Add comments", "EDIT_OWN_COMMENTS": "Edit own comments"}
_WANTED = {
    "LINK_ISSUES": "Link issues, so pull requests will not appear among an issue's links",
    "USER_PICKER": "Browse users and groups, so only the accounts in trusted_authors are trusted",
}


class Project(NamedTuple):
    key: str
    name: str
    is_archived: bool
    has_customers: bool


class Jira(StandaloneTracker):
    """`url` is the site, or for a token with scopes its address at Atlassian's gateway."""

    title = "Jira"
    project_noun = "project"
    token_help = TOKEN_HELP
    _http: JiraHttp

    def __init__(self, *, url: str, project: str, token: str) -> None:
        super().__init__(url=url, project=project.upper(), token=token)
        self._is_gateway = "/ex/jira/" in self.url
        self._site_url = "" if self._is_gateway else self.url
        self._account = ""
        self._apps: dict[str, bool] = {}
        self._is_done: dict[str, bool] = {}
        """By the id of a status."""

    def _connect(self) -> JiraHttp:
        return JiraHttp(self.url, self._token)

    # Accounts and permissions

    async def account(self) -> str:
        self._account = self._account or await self._http.get("/myself", records.read_account)
        return self._account

    async def can_write(self, account: str) -> bool:
        """Only administrators may ask for another's permissions, but anybody for who can be assigned."""
        if not (who := jira_id(account)):
            return False
        with suppress(Denied, Missing):
            user = {"accountId": who, "expand": "applicationRoles,groups"}
            return await self._http.get("/user", records.is_member, user) and await self._http.get(
                "/user/assignable/search",
                lambda raw: any(each["accountId"] == who for each in raw),
                {"project": self.project, "accountId": who},
            )
        return False

    async def is_bot(self, account: str) -> bool:
        if (who := jira_id(account)) and who not in self._apps:
            with suppress(Denied, Missing):
                kind = await self._http.get("/user", lambda raw: raw.get("accountType"), {"accountId": who})
                self._apps[who] = kind == "app"
        return self._apps.get(who, False)

    async def require_visible(self) -> None:
        await self._project()

    async def access(self) -> ProjectAccess:
        account, project = await self.account(), await self._project()
        granted = await self._http.get(
            "/mypermissions",
            lambda raw: {name for name, each in raw["permissions"].items() if each["havePermission"]},
            {"projectKey": self.project, "permissions": ",".join([*_NEEDED, *_WANTED])},
        )
        problems, warnings = (
            [f"{account} lacks the permission {text}. Ask a Jira administrator for it." for text in texts]
            for texts in ([each[name] for name in each if name not in granted] for each in (_NEEDED, _WANTED))
        )
        if project.is_archived:
            problems.append(f"The project {self.project} is archived. Restore it, or choose another.")
        if self._is_gateway and not await self._has_write_scope():
            problems.append("The token cannot write. Create one that also has the scope write:jira-work.")
        return ProjectAccess(account=account, name=project.name, problems=tuple(problems), warnings=tuple(warnings))

    async def _has_write_scope(self) -> bool:
        """No route lists a token's scopes. The gateway checks them before Jira finds that no issue has the number 0."""
        try:
            await self._http.request("POST", f"{self._path(Ref(number=0))}/comment", body={})
        except (Denied, Missing, Rejected) as error:
            return error.status != 401
        return True

    async def _project(self) -> Project:
        def read(raw: Any) -> Project:
            kind = raw.get("projectTypeKey")
            return Project(raw["key"], raw["name"], bool(raw.get("archived")), kind == "service_desk")

        try:
            project = await self._http.get(self._project_path, read)
        except Missing as error:
            message = f"Jira has no project {self.project} that the token's account can see"
            hint = "Check the project's key, and that the account has the permission Browse projects."
            raise Missing(message, hint=hint, status=error.status) from None
        if project.key != self.project:
            raise Moved(f"the project {self.project} now has the key {project.key}", hint="Update the settings.")
        return project

    # Reading issues

    async def issue(self, ref: Ref) -> Issue:
        """A guest may be allowed to edit a member's issue. The guest is then the author of its text."""
        project, issue = await self._read(self._path(ref))
        if (project, issue.ref) != (self.project, ref):
            hint = "Label it again there, if a source reads that project."
            raise Moved(f"{self.key(ref)} has moved to {project}-{issue.ref.number}", hint=hint)
        authors = [issue.author]
        for editor in dict.fromkeys(edit.actor for edit in await self._edits(ref)):
            if editor != issue.author and not await self.can_write(editor):
                authors.append(editor)
        return issue.model_copy(update={"author": authors[-1], "earlier_authors": tuple(authors[:-1])})

    async def edited_since(self, ref: Ref, at: datetime) -> bool:
        return any(each.at >= at for each in await self._edits(ref))

    async def blockers(self, ref: Ref, *, project: str = "") -> list[Blocker]:
        """A link does not show the other issue's security level, or that it is archived."""
        keys, found = [], []
        with suppress(Denied, Missing):
            keys = await self._http.get(self._path(ref, project), records.read_blocking, {"fields": "issuelinks"})
        for key in keys:
            with suppress(Denied, Missing):
                owner, issue = await self._read(f"/issue/{quote(key, safe='')}")
                if issue.open:
                    owner = "" if owner == self.project else owner
                    found.append(Blocker(ref=issue.ref, project=owner, confidential=issue.confidential))
        return found

    async def attached_files(self, issue: Issue) -> list[AttachedFile]:
        """Jira also lists the embedded files, including those of restricted comments. They go with their text."""
        files = await JiraAttachments(self._http, self._path).list_files(issue.ref)
        if not files:
            return []
        path = f"{self._path(issue.ref)}/comment"
        comments = await self._http.listing(path, "comments", lambda raw: to_markdown(raw.get("body")))
        texts = "\n".join([issue.body, *comments])
        return [file for file in files if not file.link or file.link not in texts]

    def links_attachment(self, text: str) -> bool:
        return bool(JiraAttachments(self._http, self._path).find_links([text]))

    async def images(self, ref: Ref, texts: Sequence[str], *, most: int = 10) -> list[Attachment]:
        return await JiraAttachments(self._http, self._path).images(ref, texts, most)

    async def _read(self, path: str) -> tuple[str, Issue]:
        site = await self._site()
        return await self._http.get(path, lambda raw: records.read_issue(raw, site), {"fields": records.FIELDS})

    async def _label_spellings(self, name: str) -> list[str]:
        suggested = await self._http.get(
            "/jql/autocompletedata/suggestions",
            lambda raw: [each["value"].strip('"') for each in raw.get("results") or ()],
            {"fieldName": "labels", "fieldValue": name},
        )
        return sorted({name, *(each for each in suggested if each.casefold() == name.casefold())})

    async def _updated_issues(self, since: datetime) -> list[Issue]:
        """A number is in milliseconds. A date would be in the account's time zone, and only exact to the minute."""
        return await self._search(f"updated >= {int(since.timestamp() * 1000)}")

    async def indexed_issues(self, label: str) -> list[Issue]:
        issues = []
        for spelling in await self._label_spellings(label) or [label]:
            issues += await self._search_open(spelling)
        if not issues:
            await self.require_visible()
        return issues

    async def _search_open(self, label: str) -> list[Issue]:
        return await self._search(f"labels = {_literal(label)} AND statusCategory != Done")

    async def _open_issues(self, label: str) -> list[Issue]:
        found = []
        for each in await self._search_open(label):
            with suppress(Missing, Moved):
                found.append(await self.issue(each.ref))
        if not found:  # a search in a project that has become invisible finds nothing
            await self.require_visible()
        return [each for each in found if each.open]

    async def _news(self, cursor: Cursor, issue: Issue, started: datetime) -> list[Activity]:
        return await super()._news(cursor, await self.issue(issue.ref), started)

    async def _search(self, condition: str) -> list[Issue]:
        """The results are seconds or minutes old, so callers read each issue again."""
        site = await self._site()
        query = {"jql": f"project = {_literal(self.project)} AND {condition} ORDER BY key", "fields": records.FIELDS}
        found = await self._http.listing("/search/jql", "issues", lambda raw: records.read_issue(raw, site), query)
        if any(project != self.project for project, _ in found):  # the issue has just moved, or the project has
            await self.require_visible()
        return [issue for project, issue in found if project == self.project]

    async def _timeline(self, issue: Issue, since: datetime) -> list[Activity]:
        changes = await self._changes(issue.ref)
        statuses = {value for each in changes if each.field == "status" for value in (each.old, each.new)}
        if statuses - self._is_done.keys():
            self._is_done = (dict.fromkeys(statuses, False) | self._is_done) | await self._http.get(
                f"{self._project_path}/statuses",
                lambda raw: {each["id"]: records.is_done(each) for kind in raw for each in kind["statuses"]},
            )
        found = records.activities_of(issue, changes, {each for each in statuses if self._is_done[each]})
        return found + [
            each for comment in await self._comments(issue.ref) for each in comment_activities(issue, comment)
        ]

    async def _edits(self, ref: Ref) -> list[records.Change]:
        return [each for each in await self._changes(ref) if each.field in ("summary", "description")]

    async def _changes(self, ref: Ref) -> list[records.Change]:
        entries = await self._http.listing(f"{self._path(ref)}/changelog", "values", records.read_changes)
        return [change for entry in entries for change in entry]

    # Writing

    async def find_comment(self, ref: Ref, marker: str) -> Comment | None:
        for each in await self._comments(ref):
            if markup.marker_of(each.body) == marker and await self._is_ours(each):
                return each
        return None

    async def create_comment(self, ref: Ref, body: str, *, marker: str) -> Comment:
        return await self._write_comment("POST", ref, "comment", body, marker)

    async def edit_comment(self, ref: Ref, comment_id: CommentId, body: str, *, marker: str) -> Comment:
        """Edit without notifying the watchers, if Jira allows that. For issues it is reserved for administrators."""
        path = f"comment/{comment_id}"
        with suppress(Denied):
            return await self._write_comment("PUT", ref, path, body, marker, {"notifyUsers": "false"})
        return await self._write_comment("PUT", ref, path, body, marker)

    async def react(self, ref: Ref, action: Action, key: str) -> None:
        """The public API has no reactions."""

    async def ensure_label(self, name: str, *, description: str = "") -> bool:
        """A label exists once somebody types it."""
        if name.split() != [name]:
            raise Rejected(f"a label in Jira cannot contain spaces: {name!r}", hint="Choose another label.")
        return False

    async def link(self, ref: Ref, url: str, *, title: str) -> None:
        target = {"url": url, "title": self._http.redact(title)[:255] or url[:255]}
        body = {"globalId": f"postroom={hashlib.sha256(url.encode()).hexdigest()}", "object": target}
        async with self._writing(ref):
            await self._http.request("POST", f"{self._path(ref)}/remotelink", body=body)

    async def _comments(self, ref: Ref) -> list[Comment]:
        """Leave out other people's restricted comments, which an agent could repeat to anybody."""
        url = await self._issue_url(ref)
        found = await self._http.listing(
            f"{self._path(ref)}/comment",
            "comments",
            lambda raw: (records.read_comment(raw, url), records.is_restricted(raw)),
            {"orderBy": "created", "expand": "properties"},
        )
        return [each for each, is_restricted in found if not is_restricted or await self._is_ours(each)]

    async def _is_ours(self, comment: Comment) -> bool:
        return bool(markup.marker_of(comment.body)) and jira_id(comment.author) == jira_id(await self.account())

    async def _write_comment(
        self, method: str, ref: Ref, path: str, body: str, marker: str, query: Query | None = None
    ) -> Comment:
        """In Service Management it is an internal note, so that no customer gets the agent's words."""
        url = await self._issue_url(ref)
        properties: list[Any] = [{"key": records.MARKER_PROPERTY, "value": {"marker": marker}}]
        if (await self._project()).has_customers:
            properties.append(records.INTERNAL)
        content = {"body": await asyncio.to_thread(to_adf, self._http.redact(body)), "properties": properties}
        async with self._writing(ref):
            return await self._http.write(
                method,
                f"{self._path(ref)}/{path}",
                lambda raw: records.read_comment(raw | {"properties": properties}, url),
                content,
                query,
            )

    @asynccontextmanager
    async def _writing(self, ref: Ref) -> AsyncIterator[None]:
        """An archived issue refuses as if a permission were missing. Like a deleted one, it needs no reply."""
        try:
            yield
        except Denied:
            query = {"fields": "archiveddate"}
            if await self._http.get(self._path(ref), lambda raw: raw.get("fields", {}).get("archiveddate"), query):
                raise Missing(f"{self.key(ref)} is archived") from None
            raise

    # Addresses

    @property
    def _project_path(self) -> str:
        return f"/project/{quote(self.project, safe='')}"

    def _path(self, ref: Ref, project: str = "") -> str:
        return f"/issue/{quote(project or self.project, safe='')}-{ref.number}"

    async def _site(self) -> str:
        """Return the address that people use."""
        self._site_url = self._site_url or await self._http.get("/serverInfo", lambda raw: raw["baseUrl"].rstrip("/"))
        return self._site_url

    async def _issue_url(self, ref: Ref) -> str:
        return f"{await self._site()}/browse/{self.key(ref)}"


def _literal(text: str) -> str:
    """JQL's strings have the escapes of JSON's."""
    return json.dumps(text, ensure_ascii=False)
