"""A forge without HTTP, for testing the rules above the clients. It passes the contract suites in `tests/forges`.

It follows GitHub's conventions, but is never late, and has no quota and no faults. Git reaches it as a local folder.
"""

import re
import socket
import tempfile
from contextlib import contextmanager
from pathlib import Path

from postroom.core.markup import marker_of, with_marker
from postroom.forges import errors
from postroom.forges.attachments import MAX_BYTES, UUID, Attachments
from postroom.forges.ci import SEARCHED_BYTES, Ci
from postroom.forges.forge import Forge
from postroom.forges.history import Line, comment_activities, comments_of
from postroom.forges.http import Usage
from postroom.forges.model import (
    Action,
    Activity,
    Blocker,
    Check,
    CheckResults,
    Comment,
    Issue,
    LineComment,
    Location,
    PullRequest,
    Ref,
    Repository,
)
from standins.forges.driver import git, line_range
from standins.forges.simulated import SimulatedRepository
from standins.forges.standin import StandIn
from standins.forges.web import Reply

ACTIONS = {
    "labeled": Action.LABELLED,
    "unlabeled": Action.UNLABELLED,
    "assigned": Action.ASSIGNED,
    "unassigned": Action.UNASSIGNED,
    "review_requested": Action.REVIEW_REQUESTED,
    "closed": Action.CLOSED,
    "reopened": Action.REOPENED,
    "merged": Action.MERGED,
    "reviewed": Action.REVIEW,
    "replied": Action.REVIEW,
}


class MemoryServer(StandIn):
    kind = "github"
    shared_numbers = True

    @classmethod
    @contextmanager
    def serve(cls):
        """The address is reserved but refuses connections, so that a stray request fails."""
        with tempfile.TemporaryDirectory(prefix="postroom-") as folder, socket.socket() as reserved:
            reserved.bind(("127.0.0.1", 0))
            server = cls(Path(folder))
            server.url = f"http://127.0.0.1:{reserved.getsockname()[1]}"
            yield server

    def create_repository(self):
        repository = MemoryRepository(self, f"owner/shop-{len(self.repositories) + 1}")
        self.repositories.append(repository)
        return repository

    def now(self):
        return super().now().replace(microsecond=0)

    def upload_link(self, uuid, name):
        return str(uuid), f"{self.url}/attachments/{uuid}"


class MemoryRepository(SimulatedRepository):
    def connect_forge(self, location, token):
        return MemoryForge(self.server, location, token)


class MemoryForge(Forge):
    scopes = "write access"
    token_page = "/tokens"
    _issues_setting = "Settings"
    _api_url = _repository_path = _comments_path = _comment_path = None  # only HTTP needs them

    def __init__(self, server, location, token):
        self.location = location
        self.url = location.url
        self.usage = Usage()
        self.fork = None
        if location.fork:
            self.fork = MemoryForge(server, Location(kind="github", url=self.url, repository=location.fork), token)
        self._server = server
        self._token = token
        self._ci = _Ci(self)
        self._attachments = _Attachments(self)

    async def aclose(self):
        pass

    # Access

    def hosted(self, name=""):
        """Return the simulated repository, if the token may read it."""
        self._holder()
        try:
            return self._server.lookup(name or self.location.repository)
        except Reply:
            raise errors.Missing("there is no such repository") from None

    def _holder(self):
        for name, token in self._server.tokens.items():
            if token == self._token:
                return name
        raise errors.BadToken("the token is not valid", hint="Replace the token.")

    def _writable(self):
        if self._holder() == "read-only":
            raise errors.Denied("the token cannot write", hint=f"It needs {self.scopes}.")
        if self.hosted().archived:
            raise errors.Locked("the repository is archived")
        return self.hosted()

    async def account(self):
        return self._holder().replace("read-only", "bot")

    async def can_write(self, account):
        return account.lower() in ("owner", "bot")

    async def _token_can_comment(self):
        return self._holder() != "read-only"

    async def _token_can_push(self, repository):
        return await self._token_can_comment()

    async def repository(self):
        hosted = self.hosted()
        return Repository(
            id=hosted.id,
            name=hosted.name,
            url=f"{self.url}/{hosted.name}",
            clone_url=hosted.clone_url,
            default_branch="main",
            private=hosted.private,
            archived=hosted.archived,
            can_push=hosted.lets_push(await self.account()),
            has_issues=hosted.has_issues,
            parent=hosted.parent.name if hosted.parent else "",
        )

    async def ensure_label(self, name, *, description=""):
        if await self._label_spellings(name):
            return False
        if not (await self.repository()).can_push:
            raise errors.Denied("the label is missing, and the account may not create it")
        self._writable().label_names.append(name)
        return True

    async def _label_spellings(self, name):
        return [label for label in self.hosted().labels() if label.casefold() == name.casefold()]

    # Issues

    def _clock(self):
        return self._server.now()

    def _item(self, number):
        for item in self.hosted().find():
            if item.ref.number == number:
                return item
        raise errors.Missing(f"#{number} does not exist")

    def _link(self, ref):
        return f"{self.url}/{self.hosted().name}/{'pull' if ref.pull else 'issues'}/{ref.number}"

    async def issue(self, ref):
        item = self._item(ref.number)
        return Issue(
            ref=item.ref,
            title=item.title,
            body=item.body,
            author=item.by,
            url=self._link(item.ref),
            open=item.state == "open",
            locked=item.locked,
            labels=sorted(item.labels),
            assignees=sorted(item.assignees),
            created_at=item.created_at,
            updated_at=item.updated_at,
        )

    async def edited_since(self, ref, at):
        return any(event.kind in ("edited", "renamed") and event.at >= at for event in self._item(ref.number).events)

    async def _updated_issues(self, since):
        return [await self.issue(item.ref) for item in self.hosted().find() if item.updated_at >= since]

    async def _open_issues(self, label):
        return [await self.issue(item.ref) for item in self.hosted().find(state="open", label=label)]

    async def _blockers(self, ref, project):
        blockers = self.hosted(project).items[ref].blockers
        return [Blocker(ref=ref, project=other.name) for other, ref in blockers if other.items[ref].state == "open"]

    async def _timeline(self, issue, since):
        events = self._item(issue.ref.number).events
        lines = [line for event in events for line in _lines_of(event)]
        activities = []
        for event in events:
            if event.kind == "commented":
                activities += comment_activities(issue, self._comment(issue.ref, event))
            elif event.kind in ACTIONS:
                activity = Activity(
                    key=str(event.id),
                    action=ACTIONS[event.kind],
                    issue=issue,
                    actor=event.by,
                    at=event.at,
                    target=event.target,
                    text=event.body,
                    url=f"{issue.url}#review-{event.id}" if event.verdict else "",
                    verdict=event.verdict or None,
                )
                activities.append(activity.model_copy(update={"line_comments": comments_of(activity, lines)}))
        return activities

    # Comments

    def _comment(self, ref, event):
        return Comment(
            id=event.id,
            author=event.by,
            body=event.body,
            url=f"{self._link(ref)}#comment-{event.id}",
            created_at=event.at,
            updated_at=event.edited_at or event.at,
        )

    async def find_comment(self, ref, marker):
        for event in self._item(ref.number).events:
            if event.kind == "commented" and event.by == await self.account() and marker_of(event.body) == marker:
                return self._comment(ref, event)
        return None

    async def create_comment(self, ref, body, *, marker):
        item = self._item(ref.number)
        account = await self.account()
        if item.locked and not await self.can_write(account):
            raise errors.Locked(f"{ref} is locked")
        event = self._writable().record(item.ref, "commented", account, body=with_marker(body, marker))
        return self._comment(ref, event)

    async def edit_comment(self, ref, comment_id, body, *, marker):
        item = self._item(ref.number)
        for event in item.events:
            if event.id == int(comment_id):
                self._writable().edit_comment(item.ref, event.id, with_marker(body, marker))
                return self._comment(ref, event)
        raise errors.Missing("the comment was deleted")

    async def _react(self, ref, action, key):
        self._writable().add_reaction(key, await self.account(), "eyes")

    # Pull requests

    async def pull_request(self, number):
        item = self._item(number)
        if item.source:
            item.source.pushed()  # git pushes to the folder unnoticed
        is_open = item.state == "open"
        return PullRequest(
            number=number,
            title=item.title,
            body=item.body,
            author=item.by,
            url=self._link(item.ref),
            open=is_open,
            merged=item.state == "merged",
            draft=item.draft,
            head=item.head,
            head_sha=item.sha,
            base=item.base,
            fork=item.fork,
            conflict=not self.hosted().merged_tree(item) if is_open else None,
            closed_at=item.closed_at,
            head_repository=item.source.id if item.source else None,
        )

    async def _find_pulls(self, **fields):
        return [await self.pull_request(item.ref.number) for item in self.hosted().find(pull=True, **fields)]

    async def open_pulls(self):
        return await self._find_pulls(state="open")

    async def _pulls(self, target, head, *, closed, since):
        return [pull for pull in await self._find_pulls(head=head) if pull.open != closed]

    async def _pulls_into(self, base):
        return await self._find_pulls(base=base)

    async def _create_pull(self, *, head, base, title, body, draft):
        hosted = self._writable()
        source = (self.fork or self).hosted()
        if hosted.find(source=source, head=head, state="open"):
            raise errors.Rejected("a pull request already exists")
        ref = hosted.open_pull(head, title, body, by=await self.account(), base=base, source=source)
        hosted.items[ref].draft = draft
        return await self.pull_request(ref.number)

    async def merges_by_itself(self, number):
        return self._item(number).auto_merge

    async def retarget(self, number, base):
        self._item(number).base = base

    async def describe_pull_request(self, number, body, *, title=None):
        item = self._item(number)
        self._writable().edit(item.ref, by=await self.account(), body=body, title=title or item.title)

    async def was_always_draft(self, pull):
        return not any(event.kind == "convert_to_draft" for event in self._item(pull.number).events)

    async def mark_ready(self, pull):
        self._item(pull.number).draft = False

    async def request_review(self, number, account):
        self._writable().request_review(Ref(number=number, pull=True), account, by=await self.account())

    async def post_review(self, number, review):
        item = self._item(number)
        body = with_marker(review.body, review.marker)
        if body not in self.hosted().review_texts(item.ref):
            comments = review.comments if item.sha == review.commit else ()
            lines = [(comment.path, comment.line, with_marker(comment.body, review.marker)) for comment in comments]
            self._writable().review(item.ref, body, verdict="commented", lines=lines, by=await self.account())
        [posted] = [event for event in item.events if event.body == body]
        return [] if posted.lines else list(review.comments)

    async def closing_pulls(self, issue):
        pulls = self.hosted().referring(issue, "(closes|fixes|resolves) ")
        return [self._link(item.ref) for item in pulls if item.state == "open"]

    # Git

    async def _branch_head(self, branch):
        return self.hosted().branches().get(branch, "")

    async def _is_protected(self, branch):
        return self.hosted().is_protected(branch)

    async def delete_branch(self, branch):
        git(self._writable().folder, "update-ref", "-d", f"refs/heads/{branch}")

    def git_rewrites(self, instead_of=""):
        return [(f"url.{self.hosted().folder}.insteadOf", url) for url in (self.git_url, instead_of) if url]


class _Ci(Ci):
    def __init__(self, forge):
        self._forge = forge
        self._logs = {}

    async def results(self, sha, pull):
        checks = []
        for status in self._forge.hosted().statuses.get(sha, ()):
            check = Check(
                id=str(status.id),
                name=status.name,
                state=status.state,
                description=status.description,
                url=f"{self._forge.url}/checks/{status.id}",
                job_id=None if status.log is None else status.id,
                ended_at=status.at,
            )
            self._logs[check.id] = status.log
            checks.append(check)
        return CheckResults(checks=checks, refused=())

    async def _await_log(self, check):
        return self._logs[check.id].encode()[-SEARCHED_BYTES:]


class _Attachments(Attachments):
    _path = re.compile(f"attachments/({UUID})")

    def __init__(self, forge):
        self._forge = forge
        self._url = forge.url

    async def upload(self, number, name, png):
        return self._forge.hosted().upload(None, png, name)

    async def _addresses(self, ref, keys):
        return keys

    async def _download(self, address):
        content = self._forge.hosted().uploads.get(address)
        if content is None:
            raise errors.Missing("the file does not exist")
        if len(content) > MAX_BYTES:
            raise errors.Rejected("it is larger than 5 MB")
        return content


def _lines_of(review):
    for id, (path, line, text) in enumerate(review.lines, review.id):
        first, last = line_range(line)
        comment = LineComment(path=path, start_line=first, line=last, body=text)
        thread = review.thread or id
        yield Line(id=id, thread=thread, review=str(review.id), author=review.by, comment=comment, updated_at=review.at)
