"""Tell the files that setup and check wrote from the agent's work, by their modification time and size."""

from collections.abc import Iterator, Mapping
from pathlib import Path

from postroom.runners.workspaces.git import Repository
from postroom.runners.workspaces.submodules import GITLINK


def stamp(file: Path) -> str:
    """Return a text that changes whenever the file is written or deleted."""
    try:
        status = file.lstat()
    except OSError:
        return "missing"
    return f"{status.st_mtime_ns} {status.st_size} {status.st_mode}"


def untouched(folder: Path, stamps: Mapping[str, str]) -> dict[str, str]:
    return {path: old for path, old in stamps.items() if stamp(folder / path) == old}


def find_unstaged(source: Repository, *, folder: Path, git_dir: Path, tracked: bool = True) -> Iterator[Path]:
    """Yield the unignored files that differ from the index. `tracked` applies only outside submodules."""
    git = source.working_on(folder).using(GIT_INDEX_FILE=str(git_dir / "index"))
    for path in git.records("ls-files", "--others", "--exclude-standard", *["--modified"] * tracked):
        if path.endswith("/"):  # a nested repository
            yield from (file for file in (folder / path).rglob("*") if ".git" not in file.relative_to(folder).parts)
        else:
            yield folder / path
    for record in git.records("ls-files", "--stage"):
        if record.startswith(GITLINK):
            index = folder / record.partition("\t")[2] / ".git/index"
            if index.is_file() and index.resolve() == index:
                yield from find_unstaged(source, folder=index.parents[1], git_dir=index.parent)
