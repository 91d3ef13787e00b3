"""A diff, split into files and blocks of lines for display."""

import re
from dataclasses import dataclass, field
from itertools import groupby

from postroom.core.redaction import Redactor
from postroom.git.patches import MAX_SHOWN_BYTES, Diff
from postroom.queue.todos.model import Todo
from postroom.server.checker_routes import WorkReport
from postroom.server.pages.view import View
from postroom.unattended.runners.checkout import Checkout
from postroom.unattended.runners.model import Run

LINE_KINDS = {"+": "added", "-": "removed", "@": "hunk"}


@dataclass(frozen=True, kw_only=True)
class FileDiff:
    name: str
    notes: list[str]
    """Git's header lines about renames, modes and binary files."""
    blocks: list[tuple[str, str]]
    """The kind and text of consecutive lines of one kind."""
    added: int
    removed: int


@dataclass(frozen=True, kw_only=True)
class Changes:
    files: list[FileDiff] = field(default_factory=list)
    truncated: bool = False
    error: str = ""


def read_changes(run: Run, redactor: Redactor | None = None) -> Changes:
    """Compare the base with a run's workspace or, after the run, its commit. Blocks while git runs."""
    if run.repository is None:
        return Changes(error="this run was recorded without its commits")
    try:
        diff = Checkout(run.repository).diff(run, limit=MAX_SHOWN_BYTES)
    except OSError as error:
        if run.machine:
            return Changes(error=f"{error} (the run was on {run.place})")
        return Changes(error=str(error))
    if not diff:
        return Changes()
    return _parse_diff(diff._replace(patch=(redactor or Redactor([])).text(diff.patch)))


async def read_stored_report(view: View, todo: Todo) -> tuple[WorkReport | None, Changes]:
    """Return the report of a todo's check, and its diff. That is redacted, and needs no clone on this machine."""
    stored = await view.services.checks.read_report(todo)
    if not stored:
        return None, Changes()
    report = WorkReport.model_validate_json(stored)
    return report, _parse_diff(Diff(report.diff, report.is_diff_cut))


def _parse_diff(diff: Diff) -> Changes:
    files = [_parse_file(patch) for patch in re.split(r"^diff --git ", diff.patch, flags=re.MULTILINE)[1:]]
    return Changes(files=files, truncated=diff.truncated)


def _parse_file(patch: str) -> FileDiff:
    paths, *lines = patch.replace("\r\n", "\n").removesuffix("\n").split("\n")
    first_hunk = next((number for number, line in enumerate(lines) if line.startswith("@@")), len(lines))
    header, body = lines[:first_hunk], lines[first_hunk:]
    renamed = [line.removeprefix("rename to ") for line in header if line.startswith("rename to ")]
    by_kind = groupby(body, lambda line: LINE_KINDS.get(line[:1], "context"))
    return FileDiff(
        # Without a rename, `paths` is "a/NAME b/NAME", and NAME may contain spaces.
        name=_unquote(renamed[0] if renamed else paths[len(paths) // 2 + 1 :].replace("b/", "", 1)),
        notes=[line for line in header if not line.startswith(("index ", "--- ", "+++ ", "rename to "))],
        blocks=[(kind, "\n".join(group)) for kind, group in by_kind],
        added=sum(line.startswith("+") for line in body),
        removed=sum(line.startswith("-") for line in body),
    )


def _unquote(path: str) -> str:
    """Undo the C-style quoting that git applies to unusual file names."""
    if not (path.startswith('"') and path.endswith('"')):
        return path
    return path[1:-1].encode().decode("unicode_escape", "replace").encode("latin-1", "replace").decode(errors="replace")
