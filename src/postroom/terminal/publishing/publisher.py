"""Publish a plan. Each step starts from what the remote has now, so the command can be killed and repeated."""

import asyncio
import itertools
import os
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Literal

from postroom.checking.configuration import configure
from postroom.checking.leaks import Search
from postroom.checking.local_copy.settings import read_secret_files
from postroom.core import settings_loader
from postroom.core.data_folder import data_folder
from postroom.core.file_locks import exclusively
from postroom.core.files import write_atomically
from postroom.core.listing import some_of
from postroom.core.settings import Settings
from postroom.errors import Conflict, Forbidden, PostroomError
from postroom.forges import credentials
from postroom.forges.errors import ForgeError, Temporary, UnknownForge
from postroom.forges.model import Location, PullRequest
from postroom.forges.remotes import Sources, find_location, find_token
from postroom.git.objects import list_commits
from postroom.git.plan_result import list_step_commits
from postroom.git.remotes import find_upstream
from postroom.git.repository import GitError, Repository
from postroom.terminal.publishing import hosting, wording
from postroom.terminal.publishing.finished_plan import FinishedPlan, name_branch
from postroom.terminal.publishing.remote import Remote

MAX_NAMED_COMMITS = 20


@dataclass(frozen=True, kw_only=True)
class Publication:
    """What has become of a plan."""

    plan: str
    outcome: Literal["opened", "updated", "pushed", "merged"]
    """`pushed` means that no pull request could be opened. With `merged`, nothing was left to do."""
    commit: str
    branch: str
    base: str
    url: str | None = None
    """The pull request, or for `pushed` the page that opens one."""
    description_file: str | None = None
    own_commits: list[str] = field(default_factory=list)
    """The commits that this call has pushed, and that no checked step has made."""
    notes: list[str] = field(default_factory=list)


def publish(
    git: Repository, plan: FinishedPlan, settings: Settings | None, *, draft: bool, say: Callable[[str], None]
) -> Publication:
    """Push the plan's commit, and open or update its pull request. Raise PostroomError."""
    if plan.obstacle and not draft:
        raise Conflict(plan.obstacle, hint=f"postroom plan publish {plan.id} --draft")
    try:
        with exclusively("publish"):
            return _Publisher(git, plan, settings, draft=draft, say=say).run()
    except ForgeError as error:
        hint = "repeat this command later" if isinstance(error, Temporary) else error.hint
        raise PostroomError(str(error), hint=hint or None) from None
    except GitError as error:
        raise PostroomError(str(error)) from None


class _Publisher:
    """Publishes one plan, while no other command does."""

    def __init__(
        self, git: Repository, plan: FinishedPlan, settings: Settings | None, *, draft: bool, say: Callable[[str], None]
    ) -> None:
        self._git = git
        self._plan = plan
        self._draft = draft
        self._say = say
        self._remote = Remote(git)
        self._notes: list[str] = []
        sources = settings_loader.read(settings.config).get("source", []) if settings else []
        self._location = self._locate(sources)
        token = find_token(self._location, sources) if self._location else ""
        self._pulls = hosting.PullRequests(self._location, token) if self._location and token else None

        configuration = configure(git, settings)
        secrets = configuration.environment.secrets | read_secret_files(git)
        if token:
            secrets[token] = "the token for the forge"
        scanner = configuration.runner.secret_scanner if configuration.runner else ""
        self._search = Search(secrets=secrets, scanner=scanner)
        self._scrubber = wording.Scrubber(secrets, _list_folders(git, plan))

    def run(self) -> Publication:
        git = self._git
        plan = self._plan
        branch, pull = self._choose_branch()
        base = pull.base if pull else self._choose_base()
        publication = Publication(plan=plan.id, outcome="merged", commit=plan.commit, branch=branch, base=base)
        if pull and not pull.open:
            if pull.merged:
                return replace(publication, url=pull.url)
            raise Conflict(f"{pull.url} was closed without a merge", hint="reopen it there, and repeat this command")
        if pull and plan.obstacle and not pull.draft:
            hint = "turn it into a draft there, and repeat this command"
            raise Conflict(f"{pull.url} is no draft, so it gets no commit that is not tested", hint=hint)
        base_tip = self._remote.fetch_tip(base)
        if self._has_files(base, base_tip):
            return publication

        tip = self._remote.fetch_tip(branch)
        # The agent may have committed the same files since they were published as uncommitted work.
        commit = tip if tip and git.tree_of(tip) == git.tree_of(plan.commit) else plan.commit
        made = list_step_commits(git, [*plan.works, replace(plan.work, commit=commit)])
        unplanned = [id for id in list_commits(git, commit, published=[base_tip]) if id not in made]
        warnings = [wording.warn_of_unplanned(unplanned)] if unplanned else []
        own_commits = []
        if not (tip and git.contains(tip, commit)):
            own_commits = self._push(commit, branch, tip=tip, base_tip=base_tip, made=made)
        elif tip != commit:
            warnings.append(f"The branch has later commits, up to {tip[:10]}, which this report does not cover")
            self._notes.append(f"{warnings[-1]}.")
        proposal = wording.write_proposal(plan, self._scrubber, commit=commit, warnings=warnings)
        return self._propose(replace(publication, commit=commit, own_commits=own_commits), proposal, pull)

    def _locate(self, sources: Sources) -> Location | None:
        try:
            return find_location(self._remote.url, sources)
        except ForgeError as error:
            if self._remote.url.startswith("http") and not isinstance(error, UnknownForge):
                raise  # git has just reached that host
            self._notes.append(f"The forge of {self._remote.name} was not found: {error}.")
            return None

    def _choose_branch(self) -> tuple[str, PullRequest | None]:
        """Return the plan's branch and its pull request. After one that has ended, further work gets a new branch."""
        first = name_branch(self._scrubber.text(self._plan.title), self._plan.id)
        for branch, following in itertools.pairwise(_number_names(first)):
            if branch == self._remote.default_branch:
                continue
            pull = asyncio.run(self._pulls.find(branch)) if self._pulls else None
            if pull and (pull.open or self._was_in(pull)):
                return branch, pull
            if pull:
                self._notes.append(f"{pull.url} was {'merged' if pull.merged else 'closed'} without the newer work.")
            elif following not in self._remote.branches:
                return branch, None
        raise AssertionError("the names have no end")

    def _was_in(self, pull: PullRequest) -> bool:
        """Whether a pull request had the plan's files. Its head may be gone, and its description edited."""
        git = self._git
        commit = self._plan.commit
        if not git.resolve(pull.head_sha):
            return commit in pull.body
        return git.contains(pull.head_sha, commit) or git.tree_of(pull.head_sha) == git.tree_of(commit)

    def _choose_base(self) -> str:
        """Return the default branch, unless the plan builds on the pushed commits of the user's present branch."""
        git = self._git
        remote = self._remote
        upstream = find_upstream(Repository(git.main_folder), "HEAD")
        tip = remote.fetch_tip(upstream.branch) if upstream and upstream.remote == remote.name else ""
        if not (upstream and tip):
            return remote.default_branch
        ahead = set(list_commits(git, self._plan.commit, published=[remote.fetch_tip(remote.default_branch)]))
        shared = ahead.difference(list_commits(git, self._plan.commit, published=[tip]))
        planned = list_step_commits(git, self._plan.works) | {self._plan.commit}
        return upstream.branch if shared and not shared & planned else remote.default_branch

    def _has_files(self, base: str, base_tip: str) -> bool:
        """Whether the base has, or once had, exactly the plan's files, as after a merge or a squash."""
        git = self._git
        commit = self._plan.commit
        fork = base_tip and git.query("merge-base", base_tip, commit)
        if not fork:
            hint = "git remote --verbose"
            raise Conflict(f"{commit[:12]} has no history in common with {base} on {self._remote.name}", hint=hint)
        trees = git("rev-list", "--format=%T", base_tip, f"^{commit}", "--").split()
        return git.tree_of(commit) in (git.tree_of(fork), *trees)

    def _push(self, commit: str, branch: str, *, tip: str, base_tip: str, made: set[str]) -> list[str]:
        """Return the pushed commits that are the user's own."""
        git = self._git
        remote = self._remote
        if tip and not git.contains(commit, tip):
            hint = f"add a step to the plan that runs `git merge {tip[:12]}`, and publish again"
            raise Conflict(f"{branch} on {remote.name} has commits that the plan's result lacks", hint=hint)
        unpushed, pushed = remote.list_unpushed(commit)
        if leaks := self._search.find(git, commit, published=[base_tip, *pushed]):
            found = some_of([leak.what for leak in leaks])
            hint = "take it out of every commit that has it, since a later commit that deletes it is not enough"
            raise Forbidden(f"nothing was pushed, since the commits have {found}", hint=hint)
        own_commits = [id for id in unpushed if id not in made]
        if own_commits:
            self._say("These unpushed commits are published too. They are your own, or no checked step has made them:")
            log = git(
                "log", "--no-walk=unsorted", "--no-show-signature", "--format=  %h %s", *own_commits[:MAX_NAMED_COMMITS]
            )
            self._say(log)
            if len(own_commits) > MAX_NAMED_COMMITS:
                self._say(f"  and {len(own_commits) - MAX_NAMED_COMMITS:,} more")
        remote.push(commit, branch)
        return own_commits

    def _propose(self, publication: Publication, proposal: wording.Proposal, pull: PullRequest | None) -> Publication:
        """Bring the description to the pull request, or else into a file."""
        branch = publication.branch
        base = publication.base
        file = data_folder() / "publications" / f"{branch.rpartition('/')[2]}.md"
        file.parent.mkdir(0o700, exist_ok=True)
        if self._pulls and pull:
            notes = asyncio.run(self._pulls.update(pull.number, proposal, is_ready=not self._draft))
            return replace(publication, outcome="updated", url=pull.url, notes=[*self._notes, *notes])
        if self._pulls:
            attempt = file.with_suffix(".sent")
            pull = asyncio.run(self._pulls.open(proposal, branch=branch, base=base, draft=self._draft, attempt=attempt))
            return replace(publication, outcome="opened", url=pull.url, notes=self._notes)
        write_atomically(file, hosting.write_body(proposal) + "\n")
        publication = replace(publication, outcome="pushed", description_file=str(file), notes=self._notes)
        if not self._location:
            return publication
        note = f"No token was found. With one in ${credentials.variables(self._location)[0]}, Postroom opens it."
        url = hosting.link_to_new_pull(self._location, branch=branch, base=base)
        return replace(publication, url=url, notes=[*self._notes, note])


def _number_names(first: str) -> Iterator[str]:
    yield first
    for number in itertools.count(2):
        yield f"{first}-{number}"


def _list_folders(git: Repository, plan: FinishedPlan) -> dict[str, str]:
    """Return the folders that a description must not show, each with what it shows instead."""
    folders = {str(Path.home()): "~", str(data_folder()): "$POSTROOM_DATA"}
    for name in ("TMPDIR", "VIRTUAL_ENV", "CONDA_PREFIX"):
        if os.path.isabs(os.environ.get(name, "")):
            folders[os.path.normpath(os.environ[name])] = f"${name}"
    checkouts = [str(git.folder), str(git.main_folder)]
    for _, work in plan.steps:
        if work:
            checkouts += filter(None, (work.directory, work.clone))
    folders |= dict.fromkeys(checkouts, ".")
    return folders | {str(Path(folder).resolve()): replacement for folder, replacement in folders.items()}
