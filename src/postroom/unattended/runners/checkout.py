"""The daemon's work in a runner's clone, except for pushes. Every call blocks, so callers use a thread."""

import re
from collections.abc import Collection, Mapping
from contextlib import suppress
from pathlib import Path

from postroom.core.files import decode, normalize_newlines
from postroom.git import remotes
from postroom.git.diff_lines import OldPosition, shown_lines
from postroom.git.heads import Heads
from postroom.git.issue_templates import list_template_items
from postroom.git.remotes import Remote
from postroom.git.repository import GitError, Repository
from postroom.unattended.runners.model import Run
from postroom.unattended.runners.workspaces import workspace
from postroom.unattended.runners.workspaces.saving import CONTINUATION

MAX_TEMPLATE_BYTES = 16_384
_TEMPLATE = re.compile(r"(.*/)?pull_request_template\.md|.*/merge_request_templates/default\.md", re.IGNORECASE)
_CHOICE = re.compile(r".*/(pull_request_template|merge_request_templates)/[^/]+\.md", re.IGNORECASE)
_TEMPLATE_FOLDERS = (
    *(".", ".github/", ".gitea/", ".forgejo/", "docs/"),
    *(".github/PULL_REQUEST_TEMPLATE/", ".github/pull_request_template/", ".gitlab/merge_request_templates/"),
)


class Checkout:
    """The user's repository in a folder. `credentials` are git's variables for fetching."""

    def __init__(self, folder: str | Path, credentials: Mapping[str, str] | None = None) -> None:
        self._git = Repository(folder, **credentials or {})

    def default_remote(self) -> str | None:
        return remotes.default_remote(self._git)

    def hosted_remotes(self) -> dict[Remote, str]:
        """Map the remotes that are on a host, `origin` first, to their addresses as they are configured."""
        return {remote: self._git.config[f"remote.{remote.name}.url"] for remote in remotes.hosted_remotes(self._git)}

    def remote_with(self, revision: str) -> str | None:
        """Return the remote that a revision names or tracks."""
        upstream = remotes.find_upstream(self._git, revision)
        return upstream.remote if upstream else None

    def obtain(self, commit: str, *, online: bool, remote: str | None) -> bool:
        """Return whether a run has to merge this commit. If the fetch fails, so will that run, and name it.

        Fetch by id rather than by branch: approval of a fork's code covers only that commit.
        """
        if not re.fullmatch(r"[0-9a-f]{40,64}", commit):
            return False
        if online and remote and not self._git.resolve(commit):
            remotes.fetch(self._git, remote, commit)
            return True
        return bool(self._git.resolve(commit))

    def is_ahead(self, commit: str, *, of: str) -> bool:
        """Return whether a commit builds on another."""
        return commit != of and bool(self._git.resolve(of)) and self._git.contains(commit, of)

    def pull_request_templates(self, base: str) -> dict[str, str]:
        """Return the default template on a revision by its path, or else those to choose from."""
        with suppress(GitError):
            paths = self._git.records("ls-tree", "--name-only", "--end-of-options", base, *_TEMPLATE_FOLDERS)
            templates = [*filter(_TEMPLATE.fullmatch, paths)][:1] or [*filter(_CHOICE.fullmatch, paths)]
            return {path: self._read_text(f"{base}:{path}") for path in templates}
        return {}

    def list_template_items(self, base: str, *, online: bool) -> set[str]:
        """Return the checkboxes of the issue templates on a revision. The clone may be behind, so it is fetched."""
        with suppress(GitError):  # the run reports a base that is missing
            return list_template_items(self._git, remotes.current_commit(self._git, base, online=online, warnings=[]))
        return set()

    def recent_subjects(self, base: str) -> list[str]:
        """Return the first lines of the latest commit messages, which show the repository's convention."""
        with suppress(GitError):
            options = ("-10", "--no-merges", "--no-show-signature", "--format=%<(120,trunc)%s", "--end-of-options")
            return [line.rstrip() for line in self._git("log", *options, base, "--").splitlines()]
        return []

    def _read_text(self, blob: str) -> str:
        content = self._git.read("cat-file", "blob", blob, limit=MAX_TEMPLATE_BYTES)
        return normalize_newlines(decode(content, errors="replace"))

    def diff(self, run: Run, *, limit: int) -> workspace.Diff | None:
        """Compare the base with a run's workspace or, after the run, its commit."""
        if run.ended_at is None and run.workspace and run.phase not in (None, "prepare"):
            return workspace.Workspace(repository=self._git.folder, folder=run.workspace, branch="").diff(limit=limit)
        if run.base_commit and run.commit:
            return workspace.diff(self._git.folder, run.base_commit, run.commit, limit=limit)
        return None

    def lines_in_diff(self, run: Run, paths: Collection[str]) -> dict[tuple[str, int], OldPosition]:
        """Return the lines of these files that the diff of a finished run shows."""
        return shown_lines(self._git, str(run.base_commit), str(run.commit), paths)

    def changed_files(self, run: Run) -> list[str]:
        """Return the files in which a finished run's branch differs from its base, or none if git cannot tell."""
        with suppress(GitError):
            return self._git.records("diff-tree", "-r", "--name-only", str(run.base_commit), str(run.commit), "--")
        return []

    def new_files(self, run: Run) -> list[str]:
        """Return the files that a running agent has added to the base."""
        return workspace.Workspace(repository=self._git.folder, folder=run.workspace or "", branch="").new_files()

    def bases(self, run: Run, default: str) -> list[str]:
        """Return the branches that the runner's `base` may mean, best first."""
        named = self.name_base(run.base or "HEAD", default)
        return [default, named] if run.base == "HEAD" else [named, default]  # HEAD may have moved since

    def name_base(self, base: str, default: str) -> str:
        """Return the branch on the forge that a revision stands for."""
        upstream = remotes.find_upstream(self._git, base)
        if upstream:
            return upstream.branch
        return default if base == "HEAD" else base

    def remove_merged(self, branch: str, commit: str, *, url: str) -> list[str]:
        """Delete the local branches of a pull request that was merged at `commit`, and return those that are kept.

        Unmerged work gets another name, so that the subject's next todo starts from the base.
        """
        git = self._git
        kept = []
        pattern = re.compile(
            rf"refs/heads/({re.escape(branch)}(?:({CONTINUATION})*|-(saved|reflog|replaced|abandoned)-\w+))"
        )
        tips = git.refs("refs/heads")
        matches = [match for match in map(pattern.fullmatch, tips) if match]
        if matches and not git.resolve(commit):
            remotes.fetch(git, url, "--end-of-options", commit)
        merged = git.resolve(commit)
        for match in matches:
            ref, name, kind = match.group(0, 1, 3)
            tip = tips[ref]
            is_unmerged = not (merged and git.contains(merged, tip))
            if git.is_checked_out(ref) or (kind and is_unmerged):
                kept.append(name)
                continue
            if is_unmerged:
                kept.append(f"{name}-unmerged-{tip[:8]}")
                git("update-ref", f"refs/heads/{kept[-1]}", tip)
            git("update-ref", "-d", ref, tip)
        for ref in git.refs(f"refs/remotes/*/{branch}"):
            git("update-ref", "-d", ref)
        Heads(git, branch).forget()
        return kept
