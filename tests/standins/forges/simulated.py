"""The state behind the stand-ins for forges: issues in memory, and a real bare repository."""

import itertools
import re
import uuid
from dataclasses import dataclass, field
from datetime import datetime
from fnmatch import fnmatch
from pathlib import Path

from postroom.forges.model import Ref
from standins.forges.driver import CLONE_IDENTITY, PNG, Hosted, SeenComment, SeenPull, git, line_range
from standins.forges.git_store import GitStore
from standins.forges.pushes import Refusal

ids = itertools.count(1000)
REVIEW = "code review"
"""The name of the job that only pull requests have. No merge waits for it."""
QUEUE_LOCK = """\
error: GH006: Protected branch update failed for {ref}.

- A pull request for this branch has been added to a merge queue. Branches that
  are queued for merging cannot be updated. To modify this branch, dequeue the
  associated pull request."""


@dataclass(kw_only=True)
class Event:
    kind: str
    """As in GitHub's timeline, or `edited` for a change of the body."""
    by: str
    at: datetime
    id: int = field(default_factory=lambda: 1000 * next(ids))
    """Leaves room for the ids of a review's line comments."""
    edited_at: datetime | None = None
    target: str = ""
    body: str = ""
    verdict: str = ""
    lines: tuple = ()
    thread: int | None = None
    """For a reply, the id of the line comment that began the thread."""


@dataclass(kw_only=True)
class Item:
    ref: Ref
    title: str
    body: str
    by: str
    created_at: datetime
    updated_at: datetime
    state: str = "open"
    locked: bool = False
    draft: bool = False
    auto_merge: bool = False
    queued: str = ""
    """The commit that the merge queue is testing for it."""
    confidential: bool = False
    labels: set = field(default_factory=set)
    assignees: set = field(default_factory=set)
    events: list = field(default_factory=list)
    blockers: list = field(default_factory=list)
    """The repository and the ref of each."""
    head: str = ""
    base: str = "main"
    sha: str = ""
    fork: bool = False
    source: "SimulatedRepository | None" = None
    """The repository with the branch. `open_fork_pull` makes none."""
    closed_at: datetime | None = None
    reactions: list = field(default_factory=list)
    """The id of a comment or review, the account and the reaction's name."""

    def read_head(self):
        """Return the head that a request gets to see."""
        return (self.source and self.state == "open" and self.source.known_head(self.head, self.sha)) or self.sha


@dataclass(kw_only=True)
class Status:
    id: int
    name: str
    state: str
    description: str
    at: datetime
    log: str | None
    """A status with a log is a job of the forge's own CI."""
    annotations: tuple = ()
    reason: str = ""
    run: "Run | None" = None


@dataclass(kw_only=True)
class Run:
    """A workflow run on GitHub, or a pipeline on GitLab."""

    id: int = field(default_factory=lambda: next(ids))
    sha: str
    workflow: str = "ci"
    event: str = "pull_request"
    state: str = ""
    """If it does not follow from the jobs: passed, queued, pending, invalid, unapproved, or unstarted (no billing)."""
    parent: "Run | None" = None
    """GitLab: the pipeline that triggered this one, by a bridge named after the workflow."""
    merges: str = ""
    """GitLab: the head commit, if the pipeline runs on merged results."""


class SimulatedRepository(Hosted):
    def __init__(self, server, name, parent=None):
        self.server, self.name, self.kind, self.url, self.tokens = server, name, server.kind, server.url, server.tokens
        self.id = next(ids)
        self.former_name = None
        self.archived, self.protected = False, []
        self.items, self.deleted, self.statuses, self.label_names = {}, set(), {}, []
        self.runs, self.uploads, self.private = [], {}, False
        self.folder = server.folder / f"{self.id}.git"
        self.parent, self.has_issues, self.has_pulls = parent, True, True
        self.pull_policy = "all"
        self._tips, self._moves = {}, {}
        self.store = GitStore.create(self.folder)
        if parent:
            for branch, commit in parent.branches().items():
                self.store.fetch(parent.store, commit)
                self.store.set_branch(branch, commit)
        else:
            tree = self.store.write_tree({"README.md": self.store.write_file(b"# Shop\n")})
            self.store.set_branch("main", self.store.commit(tree, [], "Initial commit"))

    def fork(self, *, by="bot"):
        self.server.repositories.append(type(self)(self.server, f"{by}/{self.name.split('/')[-1]}", self))
        return self.server.repositories[-1]

    def turn_issues_off(self):
        self.has_issues = False

    def lets_push(self, account):
        return self.name.startswith(f"{account}/") if self.parent else account != "stranger"

    def clone(self, folder):
        git("/", "clone", "--quiet", "--no-hardlinks", *CLONE_IDENTITY, self.folder, folder)
        config = Path(folder, ".git/config")
        config.write_text(config.read_text().replace(str(self.folder), self.clone_url))
        return Path(folder)

    def branches(self):
        return self.store.branches()

    def files(self, branch):
        return sorted(self.store.files(self.branches()[branch]))

    def commits(self, branch):
        branches = self.branches()
        merged = self.store.history(branches["main"])
        return [commit for commit in self.store.history(branches[branch]) if commit not in merged]

    def read(self, branch, path):
        entry = self.store.files(self.branches()[branch])[path]
        return self.store.read(entry.id).content.decode()

    def commit(self, branch, files, *, message="Change files", by="owner"):
        branches = self.branches()
        commit = self._commit_files(branches.get(branch, branches["main"]), files, message, by)
        self.force_push(branch, commit)
        return commit

    def force_push(self, branch, commit):
        """Move a branch to a commit that the repository has."""
        with self.server.lock:
            self.store.set_branch(branch, commit)
            self.pushed()

    def _commit_files(self, parent, files, message, author):
        entries = {path: self.store.write_file(text.encode()) for path, text in files.items()}
        tree = self.store.write_tree(self.store.files(parent) | entries)
        return self.store.commit(tree, [parent], message, author=author)

    def pushed(self):
        branches, now = self.branches(), self.server.now()
        self._moves |= {
            name: (self._tips.get(name), now) for name, sha in branches.items() if sha != self._tips.get(name)
        }
        self._tips = branches
        for target in filter(None, (self, self.parent)):
            for item in target.find(source=self, state="open"):
                if branches.get(item.head, item.sha) != item.sha:
                    target._copy_head(item)
                    item.sha, item.updated_at = branches[item.head], self.server.now()
            target._merge_what_is_ready()

    def known_head(self, branch, sha):
        """Return what the API still takes for a branch's head, or None if it does not know the branch yet."""
        old, at = self._moves.get(branch, (sha, None))
        return old if at and self.server.is_late("head", self.id, branch, sha, since=at) else sha

    def find_conflict(self, item, shown_sha):
        """Return None while that is being computed, which a request sets off after each move of head or base."""
        base = self.branches().get(item.base)
        if shown_sha != item.sha or self.server.is_late("merge", self.id, item.ref, item.sha, base):
            return None
        return not self.merged_tree(item)

    def _copy_head(self, item):
        if item.fork:
            head = item.source.branches()[item.head]
            self.store.fetch(item.source.store, head)
            self.store.set_ref(f"refs/pull/{item.ref.number}/head", head)

    def merged_tree(self, item):
        """Return None for a conflict."""
        base = self.branches().get(item.base)
        if not base:
            return None
        merged = self.store.merge(base, item.sha)
        return None if merged.has_conflict else merged.tree

    def find(self, *, pull=None, label=None, **fields):
        """Return matching items, newest first. None matches everything."""
        return [
            item
            for item in reversed(list(self.items.values()))
            if pull in (None, item.ref.pull)
            and label in (None, *item.labels)
            and all(value in (None, getattr(item, name)) for name, value in fields.items())
        ]

    def record(self, ref, kind, by, **fields):
        event = Event(kind=kind, by=by, at=self.server.now(), **fields)
        self.items[ref].events.append(event)
        self.server.touch(self.items[ref], event)
        return event

    def _open(self, *, pull, **fields):
        taken = [ref for ref in (*self.items, *self.deleted) if self.server.shared_numbers or ref.pull == pull]
        ref, now = Ref(number=len(taken) + 1, pull=pull), self.server.now()
        self.items[ref] = Item(ref=ref, created_at=now, updated_at=now, **fields)
        return ref

    def open_issue(self, title="Fix the cart", body="", *, by="owner"):
        return self._open(pull=False, title=title, body=body, by=by)

    def open_pull(self, head, title="A change", body="", *, by="owner", base="main", source=None):
        source = source or self
        branch = {"head": head, "sha": source.branches()[head], "source": source, "fork": source is not self}
        ref = self._open(pull=True, title=title, body=body, by=by, base=base, **branch)
        self._copy_head(self.items[ref])
        return ref

    def open_fork_pull(self, head, title="A change", body=""):
        sha = self._commit_files(self.branches()["main"], {}, title, "stranger")
        return self._open(pull=True, title=title, body=body, by="stranger", head=head, sha=sha, fork=True)

    def edit(self, ref, *, by="owner", **fields):
        for name, value in fields.items():
            if getattr(self.items[ref], name) != value:
                setattr(self.items[ref], name, value)
                self.record(ref, {"title": "renamed", "body": "edited"}[name], by)

    def label(self, ref, name="postroom", *, by="owner"):
        if name not in self.label_names:
            self.label_names.append(name)
        if name not in self.items[ref].labels:
            self.items[ref].labels.add(name)
            self.record(ref, "labeled", by, target=name)

    def unlabel(self, ref, name="postroom", *, by="owner"):
        self.items[ref].labels.remove(name)
        self.record(ref, "unlabeled", by, target=name)

    def assign(self, ref, account="bot", *, by="owner"):
        self.items[ref].assignees.add(account)
        self.record(ref, "assigned", by, target=account)

    def unassign(self, ref, account="bot", *, by="owner"):
        self.items[ref].assignees.remove(account)
        self.record(ref, "unassigned", by, target=account)

    def request_review(self, ref, account="bot", *, by="owner"):
        self.record(ref, "review_requested", by, target=account)

    def comment(self, ref, body, *, by="owner"):
        return self.record(ref, "commented", by, body=body).id

    def edit_comment(self, ref, comment_id, body, *, by="owner"):
        [event] = [each for each in self.items[ref].events if each.id == comment_id]
        if (self.server.now() - event.at).total_seconds() < 1:
            self.server.let_pass(1)
        event.body, event.edited_at = body, self.server.now()
        self.server.touch(self.items[ref], event)

    def delete_comment(self, ref, comment_id):
        self.items[ref].events = [each for each in self.items[ref].events if each.id != comment_id]

    def review(self, ref, body="", *, verdict="changes_requested", lines=(), by="owner"):
        self.record(ref, "reviewed", by, body=body, verdict=verdict, lines=tuple(lines))

    def review_texts(self, ref):
        reviews = [event for event in self.items[ref].events if event.verdict]
        assert all(review.verdict == "commented" for review in reviews)
        return [review.body for review in reviews]

    def line_comments(self, ref):
        lines = [line for event in self.items[ref].events for line in event.lines]
        return sorted((path, number, text.partition("\n\n<!--")[0]) for path, number, text in lines)

    def diff_positions(self, item):
        """Map the path and number of each line on the new side of a diff to its old path, and its old number if any."""
        patch = git(self.folder, "-c", "core.quotePath=false", "diff", f"{item.base}...{item.sha}")
        positions = {}
        for file in patch.split("diff --git ")[1:]:
            header, *hunks = file.split("\n@@ ")
            old_path, path = re.match("a/(.*) b/(.*)", header).groups()
            for hunk in hunks:
                old, new = (itertools.count(int(start)) for start in re.match(r"-(\d+)\S* \+(\d+)", hunk).groups())
                for line in hunk.splitlines()[1:]:
                    old_line = next(old) if line[0] in " -" else None
                    if line[0] in " +":
                        positions[path, next(new)] = (old_path, old_line)
        return positions

    def reply(self, ref, path, line, text, *, by="owner"):
        thread = next(
            number
            for event in self.items[ref].events
            for number, (other_path, other_line, _) in enumerate(event.lines, event.id)
            if (other_path, line_range(other_line)[1]) == (path, line_range(line)[1])
        )
        self.record(ref, "replied", by, verdict="commented", lines=((path, line, text),), thread=thread)

    def reactions(self, ref):
        return [(account, name) for _, account, name in self.items[ref].reactions]

    def add_reaction(self, target, account, name):
        """Return whether the reaction is new, or None if there is no such comment."""
        for item in self.find():
            if any(event.id == int(target) // 1000 * 1000 for event in item.events):
                if is_new := (int(target), account, name) not in item.reactions:
                    item.reactions.append((int(target), account, name))
                return is_new
        return None

    def upload(self, ref, content=PNG, name="screenshot.png"):
        key, link = self.server.upload_link(uuid.uuid4(), name)
        self.uploads[key] = content
        return link

    def make_private(self):
        self.private = True

    def set_status(self, sha, state, *, name="ci", description="", log=None):
        status = Status(id=next(ids), name=name, state=state, description=description, at=self.server.now(), log=log)
        if log is not None:
            status.run = self._current_run(sha)
        self.statuses[sha] = [*(each for each in self.statuses.get(sha, ()) if each.name != name), status]
        self._merge_what_is_ready()

    def start_run(self, sha, **fields):
        """Start a workflow run or pipeline. It supersedes earlier ones, whose jobs the forge still lists."""
        self.runs.append(Run(sha=sha, **fields))
        return self.runs[-1]

    def _current_run(self, sha):
        runs = [each for each in self.runs if (each.sha, each.workflow, each.parent) == (sha, "ci", None)]
        return runs[-1] if runs else self.start_run(sha)

    def add_job(self, sha, state, *, name="ci", log="", annotations=(), reason="", run=None):
        """Add a job. Further states are cancelled, timed_out, unstarted (a billing stop) and, on GitHub, unapproved.

        `annotations` holds (path, line, message), which only GitHub has. `reason` replaces GitHub's usual one.
        """
        status = Status(id=next(ids), name=name, state=state, description="", at=self.server.now(), log=log)
        status.annotations, status.reason, status.run = tuple(annotations), reason, run or self._current_run(sha)
        others = [each for each in self.statuses.get(sha, ()) if (each.name, each.run) != (name, status.run)]
        self.statuses[sha] = [*others, status]
        self._merge_what_is_ready()

    def break_ci(self, sha):
        """Fail a run for an invalid workflow file or .gitlab-ci.yml."""
        self.start_run(sha, state="invalid")

    def jobs(self, run):
        return [each for statuses in list(self.statuses.values()) for each in statuses if each.run is run]

    def block(self, ref, blocker, *, project=None):
        self.items[ref].blockers.append((project or self, blocker))

    def unblock(self, ref, blocker):
        self.items[ref].blockers.remove((self, blocker))

    def close(self, ref, *, by="owner"):
        self.items[ref].state, self.items[ref].closed_at = "closed", self.server.now()
        self.record(ref, "closed", by)

    def reopen(self, ref, *, by="owner"):
        self.items[ref].state, self.items[ref].closed_at = "open", None
        self.record(ref, "reopened", by)

    def reviewers(self, ref):
        return [each.target for each in self.items[ref].events if each.kind == "review_requested"]

    def referring(self, ref, pattern=""):
        """Return the pull requests whose description names an issue."""
        return [each for each in self.find(pull=True) if re.search(rf"(?i){pattern}{ref}\b", each.body)]

    def merge(self, ref, *, by="owner"):
        item = self.items[ref]
        self.store.set_branch(item.base, self._squash(item))
        item.state, item.closed_at, item.auto_merge = "merged", self.server.now(), False
        self.record(ref, "merged", by)
        for number in re.findall(r"(?i)\b(?:close|fixe?|resolve)[sd]?:? \S*(?:#|/issues/)(\d+)", item.body):
            for issue in self.find(ref=Ref(number=number), state="open"):
                self.close(issue.ref, by=by)

    def _squash(self, item):
        return self.store.commit(self.merged_tree(item), [self.branches()[item.base]], item.title)

    def enqueue(self, ref, *, by="owner"):
        """Add a pull request to GitHub's merge queue, and return the commit whose checks decide about the merge."""
        item = self.items[ref]
        item.queued, item.auto_merge = self._squash(item), False
        self.start_run(item.queued, event="merge_group")
        self.record(ref, "added_to_merge_queue", by)
        self.server.let_pass(1)
        return item.queued

    def dequeue(self, ref, reason="manual", *, by="owner"):
        item = self.items[ref]
        self.record(ref, "removed_from_merge_queue", by, target=item.queued, body=reason)
        item.queued = ""

    def find_lock(self, ref):
        """Return the refusal of a push to the branch of a queued pull request."""
        pulls = [item for target in filter(None, (self, self.parent)) for item in target.find(source=self)]
        is_locked = any(each.queued and ref == f"refs/heads/{each.head}" for each in pulls)
        return Refusal("protected branch hook declined", QUEUE_LOCK.format(ref=ref)) if is_locked else None

    def _merge_what_is_ready(self):
        for item in [each for each in self.find(state="open") if each.queued or each.auto_merge]:
            states = {each.state for each in self.statuses.get(item.queued or item.sha, ()) if each.name != REVIEW}
            if item.queued and ("failed" in states or states == {"passed"}):
                self.dequeue(item.ref, "failed_checks" if "failed" in states else "merged")
            if states == {"passed"} and self.merged_tree(item):
                self.merge(item.ref)

    def lock(self, ref):
        self.items[ref].locked = True

    def delete_issue(self, ref):
        self.deleted.add(self.items.pop(ref).ref)

    def protect(self, branch):
        self.protected.append(branch)
        git(self.folder, "config", "--add", "receive.hideRefs", f"refs/heads/{branch.removesuffix('/*')}")

    def is_protected(self, branch):
        return any(fnmatch(branch, pattern) for pattern in self.protected)

    def make_draft(self, ref):
        item = self.items[ref]
        item.draft = True
        if self.kind == "gitlab":
            item.title = f"Draft: {item.title}"
        self.record(ref, "convert_to_draft", "owner")

    def set_auto_merge(self, ref, is_on=True):
        self.items[ref].auto_merge = is_on
        self._merge_what_is_ready()

    def archive(self):
        self.archived = True

    def rename(self):
        self.former_name, self.name = self.name, f"{self.name}-renamed"

    def labels(self):
        return list(self.label_names)

    def comments(self, ref):
        events = self.items[ref].events
        return [SeenComment(id=each.id, author=each.by, body=each.body) for each in events if each.kind == "commented"]

    def pulls(self):
        return [
            SeenPull(ref=each.ref, title=each.title, body=each.body, head=each.head, state=each.state, base=each.base)
            for each in reversed(self.find(pull=True))
        ]
