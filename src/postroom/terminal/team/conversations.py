"""Find an agent's conversations where its program keeps them. It has a worktree of its own, so the folder tells."""

import json
import re
import subprocess
from collections.abc import Callable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from postroom.core.console import warn
from postroom.programs import program_for
from postroom.programs.claude import ClaudeParser
from postroom.programs.codex import CodexParser
from postroom.programs.events import Event
from postroom.programs.model import Usage
from postroom.programs.parser import Parser
from postroom.programs.session_files import written_at
from postroom.terminal.setup.agent_programs import PROGRAMS

TIMEOUT_S = 30
_MAX_CLAUDE_FOLDER = 200
"""Claude Code cuts a longer name, and adds a hash."""


class _Conversation(NamedTuple):
    id: str
    directory: str
    file: Path | None = None


def count_tokens(worktree: Path, spans: Sequence[tuple[float, float]]) -> int:
    """Return the tokens that Claude Code or Codex has recorded in a worktree during these times. Raise OSError."""
    since = min(start for start, _ in spans)
    tokens = 0
    for list_conversations, parser_type in ((_list_of_claude, ClaudeParser), (_list_of_codex, CodexParser)):
        for conversation in list_conversations("", worktree, since):
            if conversation.file and Path(conversation.directory).is_relative_to(worktree):
                parser = parser_type(spent=Usage())
                parser.session = conversation.id
                for file in [conversation.file, *conversation.file.with_suffix("").rglob("*.jsonl")]:
                    _read_records(file, parser, spans)
                tokens += parser.usage.tokens
    return tokens


def _read_records(file: Path, parser: Parser, spans: Sequence[tuple[float, float]]) -> None:
    with file.open(errors="replace") as lines:
        for line in lines:
            record = Event.parse(line)
            at = written_at(record) if record else 0
            if record and any(start <= at <= end for start, end in spans):
                parser.read_record(record, "")


def find_resume_command(command: Sequence[str], worktree: Path, *, since: float) -> list[str] | None:
    """Return the command that resumes the program's conversation in this worktree, if one was active `since` then."""
    program = Path(command[0]).name
    if program not in _LISTERS:
        return None
    made_at = (worktree / ".git").stat().st_mtime  # an earlier worktree may have had the same path
    try:
        for conversation in _LISTERS[program](command[0], worktree, max(since, made_at)):
            if Path(conversation.directory).is_relative_to(worktree):
                return [command[0], *program_for(program).resume_options(conversation.id), *command[1:]]
    except (OSError, subprocess.SubprocessError, ValueError, LookupError, TypeError) as error:
        warn(f"the conversations of {program} cannot be read: {error}")
    return None


def _list_of_claude(executable: str, worktree: Path, since: float) -> Iterator[_Conversation]:
    folder = re.sub(r"[^A-Za-z0-9]", "-", str(worktree))[:_MAX_CLAUDE_FOLDER]
    for file in _newest_first(PROGRAMS["claude"].home.glob(f"projects/{folder}*/*.jsonl"), since):
        first = next((entry for entry in _read_entries(file) if entry.get("type") == "user"), None)
        if first and first.get("entrypoint", "cli") == "cli":  # and not `claude -p`, which a test may have called
            yield _Conversation(id=file.stem, directory=first["cwd"], file=file)


def _list_of_codex(executable: str, worktree: Path, since: float) -> Iterator[_Conversation]:
    for file in _newest_first(PROGRAMS["codex"].home.glob("sessions/*/*/*/rollout-*.jsonl"), since):
        about = next(_read_entries(file), {}).get("payload", {})
        if about.get("source") in ("cli", "vscode"):  # and not `codex exec` or a subagent
            yield _Conversation(id=about["id"], directory=about["cwd"], file=file)


def _list_of_opencode(executable: str, worktree: Path, since: float) -> Iterator[_Conversation]:
    listing = subprocess.run(
        [executable, "session", "list", "--format", "json"],
        cwd=worktree,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        check=True,
        timeout=TIMEOUT_S,
    )
    sessions = json.loads(listing.stdout.strip() or "[]")
    for session in sorted(sessions, key=lambda session: session["updated"], reverse=True):
        if session["updated"] >= 1000 * since:
            yield _Conversation(id=session["id"], directory=session["directory"])


def _newest_first(files: Iterable[Path], since: float) -> list[Path]:
    times = {file: file.stat().st_mtime for file in files}
    return sorted((file for file in times if times[file] >= since), key=times.__getitem__, reverse=True)


def _read_entries(file: Path) -> Iterator[dict[str, Any]]:
    with file.open("rb") as lines:
        for line in lines:
            if line.endswith(b"\n"):  # a crash may have cut the last one
                yield json.loads(line)


_LISTERS: dict[str, Callable[[str, Path, float], Iterator[_Conversation]]] = {
    "claude": _list_of_claude,
    "codex": _list_of_codex,
    "opencode": _list_of_opencode,
}
