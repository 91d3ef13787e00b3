"""Publish a plan. Each step starts from what the remote has now, so the command can be killed and repeated."""

import asyncio
import itertools
import os
from collections.abc import Awaitable, Callable, Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Literal

import httpx2

from postroom.checking.configuration import configure
from postroom.checking.leaks import Search
from postroom.checking.steps.commits import is_plain_merge, list_step_commits
from postroom.core import settings_loader
from postroom.core.console import waiting_for
from postroom.core.data_folder import data_folder
from postroom.core.file_locks import LockBusy, exclusively
from postroom.core.files import write_atomically
from postroom.core.plans import PlanPull, name_branch
from postroom.core.settings import Settings
from postroom.core.text import some_of
from postroom.errors import Conflict, Forbidden, PostroomError, Unavailable
from postroom.forges import credentials, http
from postroom.forges.errors import ForgeError, Temporary
from postroom.forges.model import PullRequest
from postroom.forges.remotes import Sources
from postroom.forges.responses import Response
from postroom.git.merging import MergeConflict, merge_commit
from postroom.git.objects import list_commits
from postroom.git.remotes import find_upstream
from postroom.git.repository import GitError, Repository
from postroom.git.unpushed import find_unpushed
from postroom.provisioning.settings import read_secret_files
from postroom.terminal.publishing import hosting, wording
from postroom.terminal.publishing.destination import find_destination
from postroom.terminal.publishing.finished_plan import FinishedPlan
from postroom.terminal.publishing.pre_push import HookOptions, Push, has_hook, run_hook
from postroom.terminal.publishing.pull_state import describe_pull

MAX_NAMED_COMMITS = 20


class TargetConflict(Conflict):
    """The plan's commit cannot be pushed before a revision has merged other people's commits."""


@dataclass(frozen=True, kw_only=True)
class PublishOptions:
    """What the user has asked for, and the way to the user."""

    say: Callable[[str], None]
    agrees: Callable[[], bool]
    """Asks whether the commits that were just named may be pushed."""
    draft: bool = False
    dry_run: bool = False
    hook: HookOptions = field(default_factory=HookOptions)


@dataclass(frozen=True, kw_only=True)
class Publication:
    """What has become of a plan."""

    plan: str
    outcome: Literal["opened", "updated", "unchanged", "pushed", "merged", "dry_run"]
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
    pull_request: PlanPull | None = None
    preview: str = ""
    """For a dry run: the commits, where they would go, and the description."""


def publish(git: Repository, plan: FinishedPlan, settings: Settings | None, options: PublishOptions) -> Publication:
    """Push the plan's commit, and open or update its pull request. Raise PostroomError."""
    if plan.obstacle and not options.draft:
        raise Conflict(plan.obstacle, hint=f"postroom plan publish {plan.id} --draft")
    with explaining_errors(), exclusively("publish"):
        return _Publisher(git, plan, settings, options).run()


@contextmanager
def explaining_errors() -> Iterator[None]:
    """Raise the errors of the forge and of git as PostroomError. Unavailable may pass by itself.

    A slow request to the forge is announced.
    """
    token = http.tap.set(_announce_if_slow)
    try:
        yield
    except Temporary as error:
        raise Unavailable(str(error), hint="repeat this command later") from None
    except ForgeError as error:
        raise PostroomError(str(error), hint=error.hint or None) from None
    except (GitError, LockBusy) as error:
        raise PostroomError(str(error)) from None
    finally:
        http.tap.reset(token)


async def _announce_if_slow(request: httpx2.Request, send: Callable[[], Awaitable[Response]]) -> Response:
    with waiting_for(f"an answer from {request.url.netloc.decode()}"):
        return await send()


def read_sources(settings: Settings | None) -> Sources:
    return list(settings_loader.read(settings.config).get("source", [])) if settings else []


class _Publisher:
    """Publishes one plan, while no other command does."""

    def __init__(self, git: Repository, plan: FinishedPlan, settings: Settings | None, options: PublishOptions) -> None:
        self._git = git
        self._plan = plan
        self._options = options
        destination = find_destination(git, plan.start, read_sources(settings))
        self._remote = destination.push
        self._home = destination.home
        self._location = destination.location
        self._pulls = destination.pulls
        self._notes = destination.notes

        self._configuration = configuration = configure(git, settings)
        secrets = configuration.environment.secrets | read_secret_files(git)
        if destination.token:
            secrets[destination.token] = "the token for the forge"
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
                return self._add_pull(publication, pull)
            raise Conflict(f"{pull.url} was closed without a merge", hint="reopen it there, and repeat this command")
        if pull and plan.obstacle and not pull.draft:
            hint = "turn it into a draft there, and repeat this command"
            raise Conflict(f"{pull.url} is not a draft, so an untested commit is not pushed to it", hint=hint)
        base_tip = self._home.fetch_tip(base)
        if self._has_files(base, base_tip):
            return publication

        tip = self._remote.fetch_tip(branch)
        # The agent may have committed the same files since they were published as uncommitted work.
        commit = tip if tip and git.tree_of(tip) == git.tree_of(plan.commit) else plan.commit
        made = list_step_commits(git, [*plan.works, replace(plan.work, commit=commit)])
        commits = list_commits(git, commit, published=[base_tip])
        unplanned = [id for id in commits if id not in made and not is_plain_merge(git, id)]
        warnings = [wording.warn_of_unplanned(unplanned)] if unplanned else []
        must_push = not (tip and git.contains(tip, commit))
        own_commits = []
        if must_push:
            self._refuse_conflicts(commit, branch, base, tip=tip, base_tip=base_tip)
            own_commits = self._inspect(commit, base_tip=base_tip, unplanned=unplanned)
        elif tip != commit:
            warnings.append(f"The branch has later commits, up to {tip[:10]}, which this report does not cover")
            self._notes.append(f"{warnings[-1]}.")
        publication = replace(publication, commit=commit, own_commits=own_commits)
        proposal = wording.write_proposal(plan, self._scrubber, commit=commit, warnings=warnings)
        if self._options.dry_run:
            return self._preview(publication, proposal, commits)
        if must_push:
            self._push(commit, branch, tip=tip, own_commits=own_commits)
        return self._propose(publication, proposal, pull, has_pushed=must_push)

    def _choose_branch(self) -> tuple[str, PullRequest | None]:
        """Return the plan's branch and its pull request. After one that has ended, further work gets a new branch."""
        first = name_branch(self._scrubber.text(self._plan.title), self._plan.id)
        for branch, following in itertools.pairwise(_number_names(first)):
            if branch == self._remote.default_branch:
                continue
            pull = asyncio.run(self._pulls.find(branch, since=self._plan.created_at)) if self._pulls else None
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
        """Return the plan's target. Without one, that is the default branch or one on which the plan builds."""
        git = self._git
        remote = self._home
        if start := self._plan.start:
            if start.target in remote.branches:
                return start.target
            if start.target:
                self._notes.append(f"{remote.name} has no branch {start.target}, so its default branch is the target.")
            return remote.default_branch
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
            raise Conflict(f"{commit[:12]} has no history in common with {base} on {self._home.name}", hint=hint)
        trees = git("rev-list", "--format=%T", base_tip, f"^{commit}", "--").split()
        return git.tree_of(commit) in (git.tree_of(fork), *trees)

    def _refuse_conflicts(self, commit: str, branch: str, base: str, *, tip: str, base_tip: str) -> None:
        hint = f"postroom plan revise {self._plan.id}"
        if tip and not self._git.contains(commit, tip):
            raise TargetConflict(f"{branch} on {self._remote.name} has commits that the plan's result lacks", hint=hint)
        try:
            merge_commit(self._git, base_tip, commit)
        except MergeConflict as conflict:
            problem = f"nothing was pushed, since the plan conflicts with {base} in {some_of(conflict.paths)}"
            raise TargetConflict(problem, hint=hint) from None

    def _inspect(self, commit: str, *, base_tip: str, unplanned: Collection[str]) -> list[str]:
        """Refuse what must not be pushed, and return the unpushed commits that no step has made."""
        git = self._git
        unpushed, pushed = self._remote.list_unpushed(commit, others=self._home.branches.values())
        if leaks := self._search.find(git, commit, published=[base_tip, *pushed]):
            found = some_of([leak.what for leak in leaks])
            hint = "take it out of every commit that has it, since a later commit that deletes it is not enough"
            raise Forbidden(f"nothing was pushed, since the commits have {found}", hint=hint)
        for missing in find_unpushed(git, git("merge-base", base_tip, commit), commit):
            problem = f"the commit {missing.commit[:12]} of the submodule {missing.path} is not on its remote"
            folder = missing.folder or Path(self._plan.work.directory or "", missing.path)
            hint = f"push it from where it was made, such as {folder}, and repeat this command"
            raise Conflict(f"nothing was pushed, since {problem}", hint=hint)
        return [id for id in unpushed if id in unplanned]

    def _push(self, commit: str, branch: str, *, tip: str, own_commits: Sequence[str]) -> None:
        options = self._options
        remote = self._remote
        if own_commits:
            options.say("No checked step of this plan has made these commits, which are not pushed yet:")
            options.say(self._list(own_commits))
            if not options.agrees():
                hint = f"to push them too: postroom plan publish {self._plan.id} --yes"
                raise Forbidden("nothing was pushed, since that would publish those commits", hint=hint)
        if has_hook(self._git):
            options.say("Running the pre-push hook on the plan's files…")
            hook = options.hook
            if self._plan.work.is_sandboxed is False:  # the user has let these files run without one
                hook = hook._replace(wants_sandbox=False)
            run_hook(self._git, Push(remote.name, remote.shown_url, commit, branch, tip), self._configuration, hook)
        remote.push(commit, branch)

    def _list(self, commits: Sequence[str]) -> str:
        options = ("--no-walk=unsorted", "--no-show-signature", "--format=  %h %s")
        lines = [self._git("log", *options, *commits[:MAX_NAMED_COMMITS])] if commits else []
        if len(commits) > MAX_NAMED_COMMITS:
            lines.append(f"  and {len(commits) - MAX_NAMED_COMMITS:,} more")
        return "\n".join(lines)

    def _preview(self, publication: Publication, proposal: wording.Proposal, commits: Sequence[str]) -> Publication:
        lines = [
            f"Nothing was pushed. {publication.branch} on {self._remote.shown_url} would have these commits,",
            f"for {publication.base} on {self._home.shown_url}:",
            self._list(commits),
        ]
        if publication.own_commits:
            lines += [
                "You would be asked about these, which no checked step has made:",
                self._list(publication.own_commits),
            ]
        lines += ["", proposal.title, "", hosting.write_body(proposal)]
        return replace(publication, outcome="dry_run", preview="\n".join(lines), notes=self._notes)

    def _add_pull(self, publication: Publication, pull: PullRequest) -> Publication:
        assert self._location
        record = describe_pull(self._location, pull, step=self._plan.step)
        return replace(publication, url=pull.url, pull_request=record, notes=self._notes)

    def _propose(
        self, publication: Publication, proposal: wording.Proposal, pull: PullRequest | None, *, has_pushed: bool
    ) -> Publication:
        """Bring the description to the pull request, or else into a file."""
        plan = self._plan
        draft = self._options.draft
        branch = publication.branch
        base = publication.base
        file = data_folder() / "publications" / f"{branch.rpartition('/')[2]}.md"
        file.parent.mkdir(0o700, exist_ok=True)
        if self._pulls and pull:
            self._notes += asyncio.run(self._pulls.update(pull.number, proposal, is_ready=not draft))
            if plan.pull_request and plan.pull_request.step != plan.step:
                is_changed = has_pushed or publication.commit not in pull.body  # an earlier call may have pushed
                text = wording.write_update(plan, self._scrubber, commit=publication.commit, has_pushed=is_changed)
                asyncio.run(self._pulls.comment_once(pull, text, marker=f"plan-update:{plan.step}"))
            return self._add_pull(replace(publication, outcome="updated" if has_pushed else "unchanged"), pull)
        if self._pulls:
            attempt = file.with_suffix(".sent")
            pull = asyncio.run(self._pulls.open(proposal, branch=branch, base=base, draft=draft, attempt=attempt))
            return self._add_pull(replace(publication, outcome="opened"), pull)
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
