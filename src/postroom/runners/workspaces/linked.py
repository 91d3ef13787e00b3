"""Take over the linked worktrees in which release 0.2 ran agents."""

import shutil
from contextlib import suppress
from pathlib import Path

from postroom.runners.workspaces.clone import SHARED_REFS, Clone
from postroom.runners.workspaces.saving import State


def find(clone: Clone) -> Path | None:
    """Find the git directory of a worktree that release 0.2 made in this folder."""
    with suppress(OSError):
        linked = clone.source.git_dir / "worktrees" / clone.folder.name
        if (linked / (linked / "gitdir").read_text().strip()).parent.resolve() == clone.folder:
            return linked
    return None


def adopt(clone: Clone, linked: Path, *, branch: str, base: str, state_file: Path) -> None:
    """Convert a linked worktree into a private clone with the same HEAD, index, reflog and submodules."""
    source = clone.source
    refs, had_vanished = source.refs(*SHARED_REFS), not clone.folder.exists()
    shutil.copytree(linked, clone.git_dir, ignore=shutil.ignore_patterns("commondir", "gitdir"), dirs_exist_ok=True)
    clone.create(head=clone.read("HEAD"), refs=refs)
    for config in linked.glob("modules/**/config"):
        if config.is_file() and (worktree := source.query("config", f"--file={config}", "core.worktree")):
            folder, moved = (config.parent / worktree).resolve(), clone.git_dir / config.relative_to(linked)
            if clone.folder in folder.parents and folder.exists():
                source("config", f"--file={moved}", "core.worktree", str(folder))
                (folder / ".git").write_text(f"gitdir: {moved.parent}\n")
    if had_vanished:
        shutil.rmtree(clone.folder)
    tip = refs.get(f"refs/heads/{branch}", base)
    start = source.query("merge-base", base, tip)
    State(base=base, start=start, tip=tip, refs=refs).write(state_file)
    shutil.rmtree(linked)
