"""Push a run's commit to a forge. Everything here blocks, so callers use a thread."""

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Literal

from postroom.forges.errors import ForgeError, Rejected, Temporary
from postroom.forges.forge import Forge
from postroom.runners.model import Run
from postroom.runners.workspaces import rewrites
from postroom.runners.workspaces.commits import defuse_commits
from postroom.runners.workspaces.git import GitError, Repository
from postroom.runners.workspaces.heads import Heads
from postroom.runners.workspaces.saving import CONTINUATION

TIMEOUT_S = 300
_REFUSED = re.compile(r"\[(remote )?rejected\]")
_CANNOT_NEGOTIATE = re.compile("negotiate-only|wait-for-done")


@dataclass(frozen=True, kw_only=True)
class Pushed:
    state: Literal["pushed", "empty", "diverged"]
    """`pushed` also if the forge already had the commit."""
    commit: str
    head: str
    """The branch's commit on the forge, which is later than `commit` if a person has added to it."""
    base: str


def remote_branch(run: Run) -> str:
    """Return the subject's branch, also if the run had to save under another name."""
    return re.sub(f"({CONTINUATION})+$", "", run.branch or "")


class Push:
    """One run's way to one repository. If that is a fork, the bases are at `base_url`."""

    def __init__(self, run: Run, forge: Forge, url: str, *, base_url: str = "") -> None:
        self._run, self._forge, self._url, self._base_url = run, forge, url, base_url or url
        self._git = Repository(run.repository or "")
        self._heads = Heads(self._git, remote_branch(run))

    def send(self, *, bases: Sequence[str], issue: str, is_update: bool, published: Sequence[str]) -> Pushed:
        """Fast-forward the branch on the forge. The base is the first of `bases` that has the run's starting point."""
        git, run, branch = self._git, self._run, remote_branch(self._run)
        assert run.commit
        for each in self._heads.in_doubt():
            self._heads.end_push(each, has_arrived=self._forge_has(each))
        if self._base_url == self._url:
            tips = self._fetch(self._url, [branch, *bases])
        else:
            tips = self._fetch(self._base_url, bases) | self._fetch(self._url, [branch])
        tip = tips.get(branch, "")
        base = self._choose_base(bases, tips, tip if is_update else "")
        commit = defuse_commits(git, run.commit, published=tips.values(), issue=issue)
        if not is_update and not git("diff-tree", "--merge-base", "--name-only", tips[base], commit):
            return Pushed(state="empty", commit=commit, head=tip, base=base)
        if commit != run.commit:
            with suppress(GitError):  # a later run has moved the branch; publishing that run rewrites it
                git("update-ref", "-m", "postroom: publish", f"refs/heads/{run.branch}", commit, run.commit)
        if tip and git.contains(tip, commit):
            return Pushed(state="pushed", commit=commit, head=tip, base=base)
        kept, published = list(tips.values()), [*published, *self._heads.known()]
        if tip and (not git.contains(commit, tip) or rewrites.discarded(git, commit, published=published, kept=kept)):
            return Pushed(state="diverged", commit=commit, head=tip, base=base)
        try:
            self._push(commit, branch)
        except Rejected:
            if self._fetch(self._url, [branch]).get(branch, "") != tip:
                raise Temporary(f"{branch} changed during the push") from None
            raise
        return Pushed(state="pushed", commit=commit, head=commit, base=base)

    def _push(self, commit: str, branch: str) -> None:
        options = ("--quiet", "--no-follow-tags", "--no-signed", "--recurse-submodules=no")
        self._heads.begin_push(commit)
        try:
            self._remote("push", *options, self._url, f"{commit}:refs/heads/{branch}", resend=False)
        except ForgeError as error:
            if _REFUSED.search(str(error)):  # the forge may have kept the objects all the same
                self._heads.end_push(commit, has_arrived=False)
            raise
        self._heads.end_push(commit, has_arrived=True)

    def _forge_has(self, commit: str) -> bool:
        """Tell a push that a person has undone from one that never arrived: a forge keeps unreachable commits."""
        if not self._git.resolve(commit):
            return False
        try:
            return commit in self._remote("fetch", "--negotiate-only", f"--negotiation-tip={commit}", self._url)
        except ForgeError as error:
            if _CANNOT_NEGOTIATE.search(str(error)):  # git before 2.32, at either end
                return False
            raise

    def _choose_base(self, bases: Sequence[str], tips: dict[str, str], tip: str) -> str:
        """Refuse a starting point that is not on the forge: the push would publish the user's own local commits."""
        start = self._run.base_commit or ""
        for base in bases:
            if any(self._git.contains(commit, start) for commit in (tips.get(base), tip) if commit):
                return base
        remote = "origin" if self._base_url == self._url else "upstream"
        raise Rejected(
            f"the run started from {start[:10]}, which is not in {bases[0]} on the forge",
            hint=f'Push that commit and retry. To keep local commits out of runs, set base = "{remote}/{bases[0]}".',
        )

    def _fetch(self, url: str, branches: Sequence[str]) -> dict[str, str]:
        """Return the commits of those branches that exist on the forge, downloading them if needed."""
        refs = {f"refs/heads/{branch}": branch for branch in branches}
        lines = self._remote("ls-remote", "--heads", url, *refs).splitlines()
        tips = {ref: commit for commit, _, ref in (line.partition("\t") for line in lines) if ref in refs}
        if missing := [ref for ref, commit in tips.items() if not self._git.resolve(commit)]:
            self._remote("fetch", "--quiet", "--no-tags", "--no-write-fetch-head", url, *missing)
        return {refs[ref]: commit for ref, commit in tips.items()}

    def _remote(self, *arguments: str, resend: bool = True) -> str:
        try:
            return self._git.using(**self._forge.git_environment(resend=resend))(*arguments, timeout_s=TIMEOUT_S)
        except GitError as error:
            raise self._forge.git_error(str(error)) from None
