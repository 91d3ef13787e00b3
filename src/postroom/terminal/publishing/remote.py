"""A remote of the clone, reached as by the user's own git: with their login and their prompts."""

import re
import subprocess
import time
from collections.abc import Iterable

from postroom.core.console import waiting_for
from postroom.errors import Conflict, NotFound, TooSlow, Unavailable
from postroom.forges.git import is_passing_refusal
from postroom.git import lfs, objects
from postroom.git.remotes import default_remote
from postroom.git.repository import TIMEOUT_S, Repository

RETRY_PAUSES_S = (0.5, 3, 6)


class Remote:
    """A remote, and the branches that it had when this was created."""

    def __init__(self, git: Repository, name: str | None = None, *, is_for_push: bool = False) -> None:
        """By default this is `origin`. A remote may have another address for pushes."""
        name = name or default_remote(git)
        if not name:
            raise NotFound(f"{git.main_folder} has no git remote", hint="git remote add origin URL")
        self._git = git
        self.name = name
        fetch_url = git("remote", "get-url", "--", name)
        self.url = git("remote", "get-url", "--push", "--", name) if is_for_push else fetch_url
        """It may contain a password."""
        self._address = name if self.url == fetch_url else self.url
        listing = self._run("ls-remote", "--symref", "--", self._address, "HEAD", "refs/heads/*")
        heads = re.findall(r"(?m)^(\w+)\trefs/heads/(.+)", listing)
        self.branches: dict[str, str] = {branch: commit for commit, branch in heads}
        default = re.search(r"(?m)^ref: refs/heads/(.+)\tHEAD$", listing)
        if not default or default[1] not in self.branches:  # a forge would make the plan's branch its default
            raise Conflict(
                f"{name} has no default branch yet", hint=f"push your main branch first: git push {name} main"
            )
        self.default_branch = default[1]

    def fetch_tip(self, branch: str) -> str:
        """Return the commit of a branch, or "" if there is none. No ref of the clone moves."""
        tip = self.branches.get(branch, "")
        if tip and not self._git.resolve(tip):
            options = ("--quiet", "--no-tags", "--no-write-fetch-head", "--no-recurse-submodules", "--refmap=")
            self._run("fetch", *options, "--", self._address, f"refs/heads/{branch}")
        return tip

    @property
    def shown_url(self) -> str:
        return _without_logins(self.url)

    def list_unpushed(self, commit: str, *, others: Iterable[str]) -> tuple[list[str], list[str]]:
        """Return the commits that neither this remote nor the `others` have, and those on which they build."""
        revisions = objects.revisions(commit, [*self.branches.values(), *others])
        lines = self._git("rev-list", "--boundary", "--ignore-missing", "--stdin", stdin=revisions).split()
        return [line for line in lines if line[0] != "-"], [line[1:] for line in lines if line[0] == "-"]

    def push(self, commit: str, branch: str) -> None:
        """Create or fast-forward a branch. No hook runs, and the user's settings cannot send anything else."""
        if "filter.lfs.smudge" in self._git.config and lfs.is_used(self._git, [commit]):
            self._run("lfs", "push", self.name, commit)
        options = ("--quiet", "--no-verify", "--no-follow-tags", "--recurse-submodules=no")
        arguments = ("push", *options, "--", self.name, f"{commit}:refs/heads/{branch}")
        for pause_s in RETRY_PAUSES_S:
            try:
                self._run(*arguments)
                return
            except Unavailable as error:
                if not is_passing_refusal(str(error)):
                    raise
            time.sleep(pause_s)
        self._run(*arguments)

    def _run(self, *arguments: str) -> str:
        command = ["git", "-C", str(self._git.folder), *arguments]
        try:
            with waiting_for(f"{self.name} to answer `git {arguments[0]}`"):
                done = subprocess.run(command, capture_output=True, text=True, errors="replace", timeout=TIMEOUT_S)
        except subprocess.TimeoutExpired:
            raise TooSlow(f"git {arguments[0]} did not finish within {TIMEOUT_S:g} s") from None
        if done.returncode:
            output = _without_logins(done.stdout + done.stderr).strip()
            hint = f"make sure that you can push to {self.name} with git, and repeat this command"
            raise Unavailable(f"git {arguments[0]} has failed: {output}", hint=hint)
        return done.stdout


def find_push_remote(git: Repository, branch: str) -> str | None:
    """Return the remote to which `git push` would send a branch, if the settings name one."""
    keys = (f"branch.{branch}.pushremote", "remote.pushdefault", f"branch.{branch}.remote")
    names = [git.config.get(key) for key in keys]
    return next((name for name in names if f"remote.{name}.url" in git.config), None)


def _without_logins(text: str) -> str:
    return re.sub(r"://[^/\s]*@", "://", text)
