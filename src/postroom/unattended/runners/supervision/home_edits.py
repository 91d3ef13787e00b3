"""Set aside what an agent writes to instruct later agents, and tell the user where it is."""

from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import mkdtemp

from postroom.core.untrusted import UntrustedFolder
from postroom.sandbox.config import Folders
from postroom.sandbox.conversations import ConversationFolders
from postroom.sandbox.profile import StateFolder
from postroom.unattended.runners.workspaces.naming import list_paths

_STARTUP_FILES = (".profile", ".bash_profile", ".bash_login", ".bashrc", ".zshenv", ".zprofile", ".zshrc")
"""The shells of agent programs run these. They are in the shared home, since setup may write them too."""


@contextmanager
def setting_edits_aside(
    folders: Folders, state: StateFolder, links: Collection[str], warn: Callable[[list[str]], None]
) -> Iterator[None]:
    """Watch one turn. `links` are the paths in the home that lead to the user's files."""
    conversation = ConversationFolders(state, folders.login)
    home = UntrustedFolder(folders.home)
    warn(_move_aside(conversation.root, conversation.find_edits(links), folders))  # after a supervisor that was killed
    before = _stamp_files(home, _STARTUP_FILES)
    try:
        yield
    finally:
        after = _stamp_files(home, [*_STARTUP_FILES, *links])
        changed = [path for path in after if after[path] != before.get(path)]
        warn(_move_aside(conversation.root, conversation.find_edits(links), folders))
        warn(_move_aside(home.root, changed, folders))


def _stamp_files(home: UntrustedFolder, paths: Collection[str]) -> dict[str, int]:
    statuses = {path: home.stat(path) for path in paths if path in _STARTUP_FILES or not home.is_link(path)}
    return {path: status.st_ctime_ns for path, status in statuses.items() if status}


def _move_aside(root: Path, paths: list[str], folders: Folders) -> list[str]:
    """Return the warning that names the paths, if there are any."""
    if not paths:
        return []
    names = list_paths([f"~/{path}" for path in paths])
    try:
        kept = mkdtemp(dir=folders.home.parent, prefix="edits-")
        for path in paths:
            UntrustedFolder(root).move_to(UntrustedFolder(Path(kept)), path)
    except OSError as error:
        return [f"The agent's changes to {names} could not be set aside: {error}"]
    return [f"The agent's changes to {names} do not affect later turns or your own files. They are kept in {kept}."]
