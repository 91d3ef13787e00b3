"""Push a run's commit to a forge. Everything here blocks, so callers use a thread."""

import re
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Literal

from postroom.checking.leaks import Leak, Search
from postroom.checking.steps.commits import list_step_commits
from postroom.core.text import some_of
from postroom.core.work import Work
from postroom.forges.errors import ForgeError, Rejected, Temporary
from postroom.forges.forge import Forge
from postroom.git import lfs, objects
from postroom.git.authorship import Authorship, Committer
from postroom.git.heads import Heads, Rewritten
from postroom.git.repository import GitError, Repository
from postroom.unattended.runners.model import Run
from postroom.unattended.runners.workspaces import rewrites
from postroom.unattended.runners.workspaces.commits import Rewrite
from postroom.unattended.runners.workspaces.saving import subject_branch

TIMEOUT_S = 300
SQUASHED = "An intermediate commit had a secret. It was left out of the history before the push."
_REFUSED = re.compile(r"\[(remote )?rejected\]")
_CANNOT_NEGOTIATE = re.compile("negotiate-only|wait-for-done")


@dataclass(frozen=True, kw_only=True)
class Pushed:
    """The outcome of a push."""

    state: Literal["pushed", "empty", "diverged", "withheld"]
    """`pushed` also if the forge already had the commit. `withheld` if only `may_send` kept it from being pushed."""
    commit: str
    head: str
    """The branch's commit on the forge, which is later than `commit` if a person has added to it."""
    base: str
    notes: Sequence[str] = ()
    is_sent: bool = False
    """The commit reached the forge for this run, now or in an earlier attempt."""


@dataclass(frozen=True, kw_only=True)
class CommitPolicy:
    """How a run's commits are made fit for the public."""

    message: str = ""
    authorship: Authorship = field(default_factory=Authorship)
    search: Search | None = None
    """None once a person has released the publication."""


@dataclass(frozen=True, kw_only=True)
class PushRequest:
    """A run's commit, and where it should go."""

    run: Run
    forge: Forge
    url: str
    """The repository that gets the branch."""
    base_url: str
    """The repository that has the bases. It differs from `url` if that is a fork."""
    bases: Sequence[str]
    """The branches that the work may be meant for, best first."""
    commit_policy: CommitPolicy
    issue: str = ""
    """The only issue that the commit messages may close."""
    is_update: bool = False
    """Whether the branch has an open pull request."""
    published: Sequence[str] = ()
    """The branch's former heads on the forge."""
    earlier_work: Sequence[Work] = ()
    """That of the steps before the run."""
    counterpart: str = ""
    """A person's branch that gets the commits instead of the run's own. It is never created."""
    may_send: bool = True
    is_merged: bool = False
    """Whether the branch was merged during the run. If it is gone, the base then stands for it."""
    confirm: Callable[[], None] = lambda: None
    """Called just before the push, which it prevents by raising."""
    has_lease: Callable[[], bool] = lambda: True
    """Called all through the push, which is interrupted once it returns False."""


BranchPusher = Callable[[PushRequest], Pushed]
"""Brings a run's commit to a forge, as `push_branch` does. It is called in a thread."""


class Leaked(Exception):
    """The commits have secrets, so nothing was pushed."""

    def __init__(self, leaks: Sequence[Leak]) -> None:
        self.found = [leak.what for leak in leaks]


def remote_branch(run: Run) -> str:
    """Return the subject's branch, also if the run had to save under another name."""
    return subject_branch(run.branch or "")


def push_branch(request: PushRequest) -> Pushed:
    """Fast-forward the run's branch on the forge, without restoring any of its former heads."""
    return _Push(request).send()


class _Push:
    """Pushes one run's commit to one repository."""

    def __init__(self, request: PushRequest) -> None:
        self._request = request
        self._run = request.run
        self._forge = request.forge
        self._url = request.url
        self._base_url = request.base_url or request.url
        self._git = Repository(request.run.repository or "")
        self._heads = Heads(self._git, remote_branch(request.run))

    def send(self) -> Pushed:
        git = self._git
        request = self._request
        run = self._run
        branch = request.counterpart or remote_branch(run)
        assert run.commit
        in_doubt = self._heads.in_doubt()
        for attempted in in_doubt:
            self._heads.end_push(attempted, has_arrived=self._forge_has(attempted))
        if self._base_url == self._url:
            tips = self._fetch(self._url, [branch, *request.bases])
        else:
            tips = self._fetch(self._base_url, request.bases) | self._fetch(self._url, [branch])
        tip = tips.get(branch, "")
        if request.counterpart and not tip:
            raise Rejected(f"the branch {branch} was deleted", hint=f"The work is on the local branch {run.branch}.")
        base = self._choose_base(tips, tip if request.is_update else "")
        if not request.is_update and not git("diff-tree", "--merge-base", "--name-only", tips[base], run.commit):
            return Pushed(state="empty", commit=run.commit, head=tip, base=base)
        self._refuse_users_commits(run.commit)
        kept = list(tips.values())
        published = [*request.published, *self._heads.known()]
        # A commit that a person has removed keeps its id, or it could not be recognized below.
        has_history = tip or request.is_merged
        lost = rewrites.discarded(git, run.commit, published=published, kept=kept) if has_history else ""
        commit, notes = self._rewrite(run.commit, published=[*kept, lost] if lost else kept)
        if commit != run.commit:
            with suppress(GitError):  # a later run has moved the branch; publishing that run rewrites it
                git("update-ref", "-m", "postroom: publish", f"refs/heads/{run.branch}", commit, run.commit)
        if tip and git.contains(tip, commit):
            is_sent = self._heads.pusher(commit) == run.id or commit in in_doubt
            return Pushed(state="pushed", commit=commit, head=tip, base=base, notes=notes, is_sent=is_sent)
        # Ask again: an earlier attempt may have pushed the rewritten commit itself.
        is_restoring = has_history and rewrites.discarded(git, commit, published=published, kept=kept)
        if is_restoring or (tip and not git.contains(commit, tip)):
            return Pushed(state="diverged", commit=commit, head=tip or tips[base], base=base)
        if not request.may_send:
            return Pushed(state="withheld", commit=commit, head=tip, base=base)
        self._upload(lfs.find_new(git, commit, published=kept))
        request.confirm()
        try:
            self._push(commit, branch, tip=tip)
        except Rejected:
            if self._fetch(self._url, [branch]).get(branch, "") != tip:
                raise Temporary(f"{branch} changed during the push") from None
            raise
        return Pushed(state="pushed", commit=commit, head=commit, base=base, notes=notes, is_sent=True)

    def _rewrite(self, commit: str, *, published: Sequence[str]) -> Rewritten:
        """Return the commit to push; raise Leaked."""
        git = self._git
        policy = self._request.commit_policy
        earlier = self._earlier_rewrites()
        for original, result in earlier.items():
            if commit in (original, result.commit):
                return result
        committer = Committer(git, policy.authorship)
        rewrite = Rewrite(
            git=git,
            committer=committer,
            published=published,
            rewritten={original: result.commit for original, result in earlier.items()},
            message=policy.message or self._run.title,
            issue=self._request.issue,
        )
        if policy.search and policy.search.find(git, commit, published=published):
            new = rewrite.apply(commit, squash=True)
            if leaks := policy.search.find(git, new, published=published):
                raise Leaked(leaks)
            result = Rewritten(new, [*committer.notes, SQUASHED])
        else:
            new = rewrite.apply(commit)
            result = Rewritten(new, committer.notes)
        if new != commit:
            self._heads.add_rewrite(commit, result)
        return result

    def _earlier_rewrites(self) -> dict[str, Rewritten]:
        """Return the recorded rewrites whose result git still has."""
        recorded = self._heads.rewrites()
        if not recorded:
            return {}
        ids = "".join(f"{result.commit}\n" for result in recorded.values())
        present = self._git("rev-list", "--no-walk", "--ignore-missing", "--stdin", stdin=ids).split()
        return {original: result for original, result in recorded.items() if result.commit in present}

    def _upload(self, ids: Sequence[str]) -> None:
        """Send Git LFS objects ahead of their commit, which cannot be checked out without them."""
        for start in range(0, len(ids), 500):
            command = ("lfs", "push", "--object-id", self._url, *ids[start : start + 500])
            try:
                self._remote(*command)
            except ForgeError as error:
                try:
                    self._git(*command, timeout_s=TIMEOUT_S)  # a server of its own needs the user's credentials
                except GitError:
                    raise error from None

    def _push(self, commit: str, branch: str, *, tip: str) -> None:
        """Move the branch on the forge from `tip` to `commit`.

        `commit` contains `tip`, so `--force-with-lease` only refuses a branch that was just reset or deleted.
        """
        options = ["--quiet", "--no-follow-tags", "--no-signed", "--recurse-submodules=no"]
        if tip:
            options.append(f"--force-with-lease=refs/heads/{branch}:{tip}")
        arguments = ["push", *options, self._url, f"{commit}:refs/heads/{branch}"]
        git = self._git.using(**self._forge.git_environment(resend=False))
        self._heads.begin_push(commit, self._run.id)
        try:
            with git.stream(*arguments, timeout_s=TIMEOUT_S, only_while=self._request.has_lease) as output:
                output.read()
        except GitError as error:
            if _REFUSED.search(str(error)):  # the forge may have kept the objects all the same
                self._heads.end_push(commit, has_arrived=False)
            raise self._forge.git_error(str(error)) from None
        self._heads.end_push(commit, has_arrived=True)

    def _forge_has(self, commit: str) -> bool:
        """Whether the forge has a commit, on any branch or none.

        Tell a push that a person has undone from one that never arrived: a forge keeps unreachable commits.
        """
        if not self._git.resolve(commit):
            return False
        try:
            return commit in self._remote("fetch", "--negotiate-only", f"--negotiation-tip={commit}", self._url)
        except ForgeError as error:
            if _CANNOT_NEGOTIATE.search(str(error)):  # git before 2.32, at either end
                return False
            raise

    def _choose_base(self, tips: dict[str, str], tip: str) -> str:
        """Return the first base that has the run's starting point.

        Refuse a starting point that is not on the forge: the push would publish the user's own local commits.
        """
        bases = self._request.bases
        start = self._run.base_commit or ""
        for base in bases:
            if any(self._git.contains(commit, start) for commit in (tips.get(base), tip) if commit):
                return base
        remote = "origin" if self._base_url == self._url else "upstream"
        raise Rejected(
            f"the run started from {start[:10]}, which is not in {bases[0]} on the forge",
            hint=f'Push that commit and retry. To keep local commits out of runs, set base = "{remote}/{bases[0]}".',
        )

    def _refuse_users_commits(self, head: str) -> None:
        """An agent in a terminal may have built on commits that the user has never pushed, and no step has made."""
        works = self._request.earlier_work
        from_terminals = [str(work.commit) for work in works if not work.run_id]
        if not from_terminals:
            return
        public = []
        for url in dict.fromkeys([self._url, self._base_url]):
            public += [line.split()[0] for line in self._remote("ls-remote", "--heads", url).splitlines()]
        suspects = {commit for tip in from_terminals for commit in self._list_commits(tip, public)}
        suspects -= list_step_commits(self._git, works)
        if commits := [commit for commit in self._list_commits(head, public) if commit in suspects]:
            raise Rejected(
                "the push would also publish local commits that earlier steps were built on, and that no checked "
                f"step has made: {some_of([commit[:10] for commit in commits])}",
                hint=f"Read them in {self._git.folder}. If they may be public, push them to any branch, and retry.",
            )

    def _list_commits(self, tip: str, known: Sequence[str]) -> list[str]:
        return objects.list_commits(self._git, tip, published=known)

    def _fetch(self, url: str, branches: Sequence[str]) -> dict[str, str]:
        """Return the commits of those branches that exist on the forge, downloading them if needed."""
        refs = {f"refs/heads/{branch}": branch for branch in branches}
        tips = {}
        for line in self._remote("ls-remote", "--heads", url, *refs).splitlines():
            commit, _, ref = line.partition("\t")
            if ref in refs:
                tips[ref] = commit
        if missing := [ref for ref, commit in tips.items() if not self._git.resolve(commit)]:
            self._remote("fetch", "--quiet", "--no-tags", "--no-write-fetch-head", url, *missing)
        return {refs[ref]: commit for ref, commit in tips.items()}

    def _remote(self, *arguments: str) -> str:
        try:
            return self._git.using(**self._forge.git_environment())(*arguments, timeout_s=TIMEOUT_S)
        except GitError as error:
            raise self._forge.git_error(str(error)) from None
