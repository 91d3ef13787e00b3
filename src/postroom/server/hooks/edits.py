"""The edit hook: stop a session's first edit of a file that another agent has reserved."""

import asyncio
import re
from collections import defaultdict
from collections.abc import Awaitable, Callable, Collection
from typing import Any

from postroom.core.auth.model import Caller
from postroom.core.repository import Located, locate
from postroom.core.text import clean
from postroom.queue.reservations import wording
from postroom.queue.reservations.service import Reservations
from postroom.server.hooks.model import Said

PATH_ARGUMENTS = ("file_path", "notebook_path", "filePath")
PATCH_ARGUMENTS = ("command", "patchText")
PATCH_HEADER = re.compile(r"^\*\*\* (?:(?:Add|Update|Delete) File|Move to): (.+)", re.MULTILINE)
MAX_FILES = 500
MAX_PATH_BYTES = 1024
"""The hook has half a second, and checks nothing beyond these limits."""


async def check_edit(
    reservations: Reservations,
    caller: Caller,
    said: Said,
    *,
    own: Collection[str],
    has_left: Callable[[], Awaitable[bool]],
) -> str:
    """Return why the edit is stopped, or "". `own` are the agent names under which the session reserves."""
    session = f"{said.session} {clean(said.agent_id):.128}"  # a subagent has not read its parent's warnings
    overlaps = []
    for files in await asyncio.to_thread(_locate_edited, said):
        overlaps += await reservations.warn(caller, files, session=session, own=own)
    if overlaps and await has_left():
        await reservations.forget_warnings(session, overlaps)
    return wording.warning(overlaps) if overlaps else ""


def _locate_edited(said: Said) -> list[Located]:
    repositories: defaultdict[str, list[str]] = defaultdict(list)
    for path in _edited_paths(said.tool_input)[:MAX_FILES]:
        if path.strip() and len(f"{said.cwd}{path}".encode()) <= MAX_PATH_BYTES:
            file = locate([path], said.cwd)
            repositories[file.repository] += file.paths
    return [Located(repository, paths) for repository, paths in repositories.items()]


def _edited_paths(arguments: Any) -> list[str]:
    if not isinstance(arguments, dict):
        return []
    texts = {name: value for name, value in arguments.items() if isinstance(value, str)}
    paths = [texts[name] for name in PATH_ARGUMENTS if name in texts]
    paths += [path for name in PATCH_ARGUMENTS for path in PATCH_HEADER.findall(texts.get(name, ""))]
    return [clean(path) for path in dict.fromkeys(paths)]
