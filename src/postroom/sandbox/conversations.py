"""Give each conversation the agent program's folders to itself. With other conversations it shares only the login."""

import json
import os
import stat
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

from postroom.core.untrusted import UntrustedFolder
from postroom.known_programs import KNOWN_PROGRAMS
from postroom.sandbox.profile import LOGIN_MOUNT_POINT, StateFolder

CONVERSATIONS = "conversations"
MAX_ACCOUNT_BYTES = 16 * 1024 * 1024
_INSTRUCTIONS = {name for program in KNOWN_PROGRAMS for name in program.user_instructions}
_COLLECTIONS = ("rules", "skill", "skills", "command", "commands", "agent", "agents")


class ConversationFolders:
    """One conversation's copies of the folders in the home from which a program loads anything.

    In the sandbox, each is mounted below the path of `logins`. The links in the home, which runs share, thus have the
    same targets for all conversations.
    """

    def __init__(self, state: StateFolder, logins: Path) -> None:
        self._state = state
        self._logins = logins
        self._paths = [state.path, *state.other_paths]
        self.root = logins.with_name(CONVERSATIONS) / state.conversation
        self._login = UntrustedFolder(logins / state.path)
        self._own = UntrustedFolder(self.root / state.path)

    @property
    def state_folder(self) -> Path:
        """Where the program's state is on this machine. A conversation of release 0.7 has it beside the login."""
        is_old = self._state.is_resumed and not self._own.root.exists()
        return self._login.root if is_old else self._own.root

    @property
    def links(self) -> dict[str, str]:
        """Targets by their paths in the sandbox's home."""
        return {path: str(self._logins / path) for path in self._paths}

    def prepare(self) -> list[str]:
        """Create the folders, and return the options with which bubblewrap mounts them."""
        folders = {str(self._logins / path): self.root / path for path in self._paths}
        folders[str(self._login.root)] = self.state_folder
        folders[LOGIN_MOUNT_POINT] = self._login.root
        options = []
        self.root.mkdir(0o700, parents=True, exist_ok=True)
        os.utime(self.root)  # it expires when it is not used
        for inside, outside in folders.items():
            outside.mkdir(0o700, parents=True, exist_ok=True)
            options += ["--bind", str(outside), inside]
        if self._own.root.exists():
            self.return_login()  # after a supervisor that was killed
            self._link_login()
            self._copy_account()
        return options

    def return_login(self) -> None:
        """Share renewed credentials that a program has written in place of their link, and not through it."""
        for name in self._state.login_files[:1]:
            written = self._own.stat(name)
            shared = self._login.stat(name)
            if written and stat.S_ISREG(written.st_mode) and not (shared and shared.st_mtime > written.st_mtime):
                self._own.move_to(self._login, name)

    def _link_login(self) -> None:
        """Link the credentials, since copies would invalidate each other when they are renewed."""
        for name in (*self._state.login_files[:1], *self._state.login_locks):
            self._own.delete(name)
            (self._own.root / name).symlink_to(f"{LOGIN_MOUNT_POINT}/{name}")

    def _copy_account(self) -> None:
        """Copy what the login's other files say about the account. They may also hold settings, such as servers."""
        for name in self._state.login_files[1:]:
            if not self._own.stat(name):
                with suppress(OSError, ValueError, TypeError):  # the program asks its provider instead
                    content = json.loads(self._login.read(name, MAX_ACCOUNT_BYTES))
                    account = {key: content[key] for key in self._state.account_keys if key in content}
                    self._own.write(name, json.dumps(account).encode(), 0o600)

    def find_edits(self, links: Collection[str]) -> list[str]:
        """Return the instructions, skills and the like that an agent has written, or put in place of these links."""
        files = UntrustedFolder(self.root)
        paths = list(links)
        for folder in self._paths:
            paths += [f"{folder}/{name}" for name in _INSTRUCTIONS]
            for collection in _COLLECTIONS:
                with suppress(PermissionError):
                    names = files.entries(f"{folder}/{collection}")
                    paths += [f"{folder}/{collection}/{name}" for name in names if not name.startswith(".")]
        return sorted({path for path in paths if files.stat(path) and not files.is_link(path)})
