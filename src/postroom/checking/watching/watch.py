"""Prepare the folder through which one command's test runners get their hooks, and leave their records."""

import json
import os
import posixpath
import shlex
import shutil
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from postroom.checking.testing import cargo
from postroom.core.scratch import ScratchFolder
from postroom.core.untrusted import UntrustedFolder
from postroom.sandbox.isolation import Area

RECORDS = "records"
_PURPOSE = "watch"
PREFIX = f"postroom-{_PURPOSE}-"
REPORT_FILE = "report.xml"
COVERAGE = "coverage"
_HOOKS = Path(__file__).with_name("hooks")
_SHIMS = ("node", "go", "cargo")
_PYTHON_SHIMS = ("python", "python3", "pytest")

Sample = Mapping[str, Sequence[str]]
"""For some test files, the only test functions that have to run."""


@dataclass(frozen=True, kw_only=True)
class WatchRequest:
    """What the hooks are to do besides recording. Paths are relative to the checkout."""

    select: Sequence[str] = ()
    """The only test files to run, if there are any. The runners then exit with 0, and their records decide."""
    keeps_going: bool = False
    """Whether a runner exits with 0 if nothing but tests has failed, so that the rest of the command runs too."""
    old_failures: Collection[str] | None = None
    """If given, any other failed test makes its runner fail. The hooks have named these in an earlier run."""
    measure: Sequence[str] = ()
    """The source files whose lines are recorded."""
    only_measures: bool = False
    """Whether the run gives no verdict, so that the hooks may measure in ways that could change its result."""
    notes_reads: bool = False
    """Whether to note that a selected file reads a measured one, or runs git in the checkout."""
    tracked: Collection[str] = ()
    """The commit's files, by which the hooks that measure tell a build from a source."""
    sample: Sample | None = None
    """With one, only what is selected runs, which may be nothing. A runner that can, lists all other tests."""
    keeps_exit_code: bool = False
    """Whether a runner still fails if one of the selected tests does."""

    @property
    def is_narrowed(self) -> bool:
        return bool(self.select) or self.sample is not None


@dataclass(frozen=True)
class Watch:
    """A folder with the hooks. The command must be able to write there."""

    folder: Path

    @property
    def prelude(self) -> str:
        """Shell code that has to run before the command, in the same shell."""
        return f". {self._quote('request.sh')}; . {self._quote('start.sh')}; "

    def _quote(self, name: str) -> str:
        return shlex.quote(str(self.folder / name))


@contextmanager
def open_watch(request: WatchRequest, *, area: Area, directory: str) -> Iterator[Watch]:
    """Yield the watch for a command that starts in a `directory` of a checkout."""
    with ScratchFolder(_PURPOSE) as name:
        folder = Path(name).resolve()
        shutil.copytree(_HOOKS, folder, ignore=shutil.ignore_patterns("__pycache__"), copy_function=shutil.copyfile,
                        dirs_exist_ok=True)  # fmt: skip
        folder.chmod(0o700)
        (folder / RECORDS).mkdir()
        if request.measure:
            (folder / COVERAGE).mkdir()
            scripts = [path for path in request.tracked if path.endswith((".js", ".cjs", ".mjs"))]
            (folder / "tracked-scripts.json").write_text(json.dumps(scripts))
        _write_request(folder, request, Path(os.path.realpath(area.root)))
        startup_files = _write_startup_files(area, directory, folder)
        _write_shims(folder, _SHIMS if startup_files else _SHIMS + _PYTHON_SHIMS)
        try:
            yield Watch(folder)
        finally:
            for environment, path in startup_files:
                with suppress(OSError):  # Python ignores a path that is gone
                    environment.delete(path)


def _write_request(folder: Path, request: WatchRequest, root: Path) -> None:
    """Write the request twice: as JSON, and for the hooks that are shell scripts."""
    keeps_going = request.keeps_going or request.is_narrowed
    selected = [str(root / path) for path in request.select]
    sample = None
    if request.sample is not None:
        sample = {str(root / path): names for path, names in request.sample.items()}
    values = {
        "root": str(root),
        "select": selected if request.is_narrowed else None,
        "sample": sample,
        "keeps_exit_code": request.keeps_exit_code,
        "keeps_going": keeps_going,
        "old_failures": None if request.old_failures is None else list(request.old_failures),
        "measure": [str(root / path) for path in request.measure],
        "only_measures": request.only_measures,
        "notes_reads": selected if request.notes_reads else None,
    }
    (folder / "request.json").write_text(json.dumps(values))
    if request.old_failures is not None:
        (folder / "old-failures").write_bytes("".join(f"{name}\n" for name in request.old_failures).encode())

    variables = {
        "postroom_watch": str(folder),
        "postroom_keeps_going": json.dumps(keeps_going),
        "postroom_selects": json.dumps(request.is_narrowed),
        "postroom_selects_nothing": json.dumps(request.is_narrowed and not selected),
        "postroom_keeps_exit_code": json.dumps(request.keeps_exit_code),
        "postroom_only_measures": json.dumps(request.only_measures),
        "postroom_cargo_targets": " ".join(cargo.select(request.select)),
    }
    assignments = [f"{name}={shlex.quote(value)}\n" for name, value in variables.items()]
    (folder / "request.sh").write_bytes(os.fsencode("".join(assignments)))
    packages = sorted({f"{posixpath.dirname(path)}\n" for path in selected if path.endswith(".go")})
    (folder / "go-packages").write_bytes(os.fsencode("".join(packages)))


def _write_shims(folder: Path, programs: Sequence[str]) -> None:
    (folder / "bin").mkdir()
    sources = [f". {shlex.quote(str(folder / name))}" for name in ("request.sh", "shim.sh")]
    for program in programs:
        shim = folder / "bin" / program
        shim.write_bytes(os.fsencode("\n".join(["#!/bin/sh", f"program={program}", *sources, ""])))
        shim.chmod(0o755)


def _write_startup_files(area: Area, directory: str, folder: Path) -> list[tuple[UntrustedFolder, str]]:
    """Let the project's own Python find the hooks even if a command replaces the PYTHONPATH. Return the new files."""
    line = f"import sys; sys.path.insert(0, {str(folder / 'python')!a})\n"
    written = []
    for environment in {".venv", posixpath.join(directory, ".venv")}:
        with suppress(OSError):  # without such a file, the shims load the hooks
            files = _find_home_of(environment, area)
            for version in files.entries(f"{environment}/lib"):
                packages = f"{environment}/lib/{version}/site-packages"
                if files.is_dir(packages):
                    files.write(f"{packages}/postroom-watch.pth", line.encode())
                    written.append((files, f"{packages}/postroom-watch.pth"))
    return written


def _find_home_of(environment: str, area: Area) -> UntrustedFolder:
    """Return the checkout, or the workspace's other folder to which `workspaces/virtualenvs.py` has moved it."""
    checkout = UntrustedFolder(area.root)
    target = checkout.read_link(environment) if checkout.is_link(environment) else ""
    for folder in area.writable:
        if target == str(folder / environment):
            return UntrustedFolder(folder)
    return checkout
