"""A command through which an agent, in its sandbox, asks Postroom to run something outside. It needs no daemon.

Requests and answers are files in a shared folder, which works with every agent program.
"""

import shlex
from pathlib import Path
from typing import NamedTuple

from postroom.core.untrusted import UntrustedFolder

MAX_REQUEST_BYTES = 64 * 1024
WAIT_S = 540
"""Claude Code ends a command after ten minutes."""
_CLIENT = """\
#!/bin/sh
cd {folder} || exit
if [ "$1" != wait ]; then
    call=$(mktemp call-XXXXXX)
    printf '%s\\0' "$@" > "$call" && echo "$call" > last && mv "$call" "$call.request"
elif ! call=$(cat last 2>/dev/null); then
    echo "There is nothing to wait for."
    exit
fi
end=$(($(date +%s) + {wait_s}))
until [ -e "$call.done" ]; do
    if [ "$(date +%s)" -ge "$end" ]; then
        echo "Still running: $(cat status 2>/dev/null)"
        echo "To go on waiting: $0 wait"
        exit
    fi
    sleep 0.2
done
cat "$call.answer"
"""


class Request(NamedTuple):
    """One call of the command."""

    name: str
    arguments: list[str]


class Channel:
    """Postroom's end. The agent can write in the folder, so nothing there is trusted."""

    def __init__(self, folder: Path, name: str) -> None:
        self.folder = folder
        self.command = folder / name
        self._files = UntrustedFolder(folder)
        script = _CLIENT.format(folder=shlex.quote(str(folder)), wait_s=WAIT_S)
        self._files.write(self.command.name, script.encode(), 0o755)

    def waiting(self) -> list[str]:
        entries = self._files.entries("")
        return sorted((name for name in entries if name.endswith(".request")), key=lambda name: entries[name].st_mtime)

    def take(self) -> Request | None:
        for name in self.waiting():
            try:
                content = self._files.read(name, MAX_REQUEST_BYTES)
            finally:
                self._files.delete(name)
            return Request(name.removesuffix(".request"), content.decode(errors="replace").split("\0")[:-1])
        return None

    def show_status(self, text: str) -> None:
        self._files.write("status", text.encode(errors="replace"))

    def answer(self, request: Request, text: str) -> None:
        self._files.write(f"{request.name}.answer", f"{text}\n".encode(errors="replace"))
        self._files.write(f"{request.name}.done", b"")
