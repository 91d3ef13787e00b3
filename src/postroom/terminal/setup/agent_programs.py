"""Read an agent program's settings, and plan the steps that add Postroom to them or remove it."""

import json
import os
import re
import shlex
import shutil
import stat
import subprocess
import sys
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

import tomlkit

from postroom.core.address import data_folder
from postroom.core.files import decode, read_text, write_atomically
from postroom.errors import Conflict, PostroomError, TooSlow
from postroom.known_programs import BY_NAME
from postroom.known_programs.record import Setup
from postroom.terminal.setup import jsonc, plugin
from postroom.terminal.setup.plugin import PLUGINS

NAME = "postroom"
TIMEOUT_S = 60
"""How long an agent program may take to change its settings."""
GONE = "connected to a postroom that is gone"
SCRIPT = "plugin/postroom.js"


def _expand(path: str) -> Path:
    """Expand a leading `${VARIABLE:-DEFAULT}` and `~`, as a shell does."""
    return Path(re.sub(r"^\$\{(\w+):-(.*?)\}", lambda match: os.environ.get(match[1]) or match[2], path)).expanduser()


class AgentProgram(NamedTuple):
    """An agent program, and where it keeps its settings."""

    title: str
    command: str
    setup: Setup

    @property
    def file(self) -> Path:
        """Return the file with its MCP servers."""
        file = _expand(self.setup.file)
        return file if file.exists() else next(file.parent.glob(f"{file.name}c"), file)  # opencode.jsonc

    @property
    def home(self) -> Path:
        """Return the folder with its skills and plugins."""
        return _expand(self.setup.folder)

    @property
    def entry(self) -> dict[str, Any]:
        """Return what the file says of Postroom."""
        if self.setup.has_local_entries:
            return {"type": "local", "command": server()}
        return {"type": "stdio", "command": server()[0], "args": server()[1:]}

    @property
    def own_files(self) -> dict[Path, str]:
        """Return the files that are only for Postroom, each with its source in this package."""
        files = {self.home / "skills/postroom/SKILL.md": "skill.md"}
        if self.setup.script:
            files[self.home / SCRIPT] = self.setup.script
        return files

    def read(self, file: Path) -> dict[str, Any]:
        """Return the settings in a file; raise Conflict if they are not valid JSON, JSONC or TOML."""
        try:
            text = read_text(file) if file.exists() else ""
            settings: dict[str, Any] = tomlkit.parse(text) if "toml" in file.name else jsonc.loads(text)
            dict(settings.setdefault(self.setup.key, {}).get(NAME) or {})
        except (OSError, ValueError) as error:
            raise self.refuse(f"cannot be read ({error})") from None
        except (TypeError, AttributeError):
            raise self.refuse(f'is not an object with servers under "{self.setup.key}"') from None
        return settings

    def find_server(self) -> list[str] | None:
        """Return the command by which the program starts Postroom, or None if it does not know Postroom."""
        entry = self.read(self.file)[self.setup.key].get(NAME)
        if entry is None:
            return None
        command, args = entry.get("command", []), entry.get("args", [])
        return [str(word) for part in (command, args) for word in (part if isinstance(part, list) else [part])]

    def find_plugin(self) -> list[str] | None:
        """Return the command by which the program's plugin starts Postroom, or None if it has no plugin."""
        if self.command not in PLUGINS:
            return None
        file = self.home / PLUGINS[self.command].file
        try:
            if not file.is_file() or not re.search(PLUGINS[self.command].enabled, read_text(file)):
                return None
        except ValueError as error:
            raise Conflict(f"{file}: {error}") from None
        about = plugin.find_folder(self.command) / plugin.ABOUT
        return [json.loads(about.read_bytes())["mcpServers"][NAME]["command"]] if about.exists() else []

    def lacks_edit_hook(self) -> bool:
        """Return whether the program supports the hook for file reservations, but was set up without it."""
        if self.setup.script:
            file = self.home / SCRIPT
        elif self.command in PLUGINS and PLUGINS[self.command].edit_tools:
            file = plugin.find_folder(self.command) / plugin.HOOKS
        else:
            return False
        return not file.exists() or b"PreToolUse" not in file.read_bytes()

    def refuse(self, why: str) -> PostroomError:
        """Return the error for a file that only its user should change."""
        entry = json.dumps({NAME: self.entry}, indent=2)
        hint = f'edit "{self.setup.key}" there yourself:\n{entry}'
        return Conflict(f"{self.file} {why}, so it was left alone", hint=hint)


PROGRAMS = {
    name: AgentProgram(record.title, record.command, record.setup) for name, record in BY_NAME.items() if record.setup
}
"""The programs that `postroom setup` can connect."""


def describe(program: AgentProgram) -> str:
    """Say whether a program is connected."""
    try:
        known = program.find_plugin() or program.find_server()
    except PostroomError:
        return "unknown"
    if known is None:
        return "not connected" if shutil.which(program.command) else "not installed"
    return "connected" if not known or shutil.which(known[0]) else GONE


def server() -> list[str]:
    """Return the command of the MCP server, with its whole path: agent programs may have another PATH."""
    command = shutil.which(sys.argv[0]) or shutil.which(NAME) or Path(sys.executable).with_name(NAME)
    return [os.path.abspath(command), "mcp"]


def plan(program: AgentProgram, remove: bool) -> dict[str, Callable[[], None]]:
    """Return what is left to do to connect a program, or to take that back: steps in words, and their functions."""
    if program.command not in PLUGINS:
        return _plan_settings(program, remove)
    steps: dict[str, Callable[[], None]] = {}
    folder, wanted = plugin.find_folder(program.command), plugin.build(program.command, server())
    is_known = program.find_plugin() is not None
    is_new = is_known and all(file.exists() and file.read_bytes() == data for file, data in wanted.items())
    if is_known and (remove or not is_new):
        steps[f"remove the plugin in {folder}"] = partial(_change_plugin, program.command, {})
    if not remove and not is_new:
        steps[f"install the plugin in {folder}"] = partial(_change_plugin, program.command, wanted)
    return steps | _plan_settings(program, remove=True)  # what it had before there was a plugin


def _change_plugin(command: str, files: dict[Path, bytes]) -> None:
    """Install the plugin that has these files, or remove it if there are none."""
    subcommands = PLUGINS[command].install if files else PLUGINS[command].uninstall
    folder = plugin.find_folder(command)
    data_folder().mkdir(0o700, parents=True, exist_ok=True)  # the daemon may not have run yet
    for file, data in files.items():
        write_file(file, data)
    for words in subcommands:
        _run([command, *(word.format(folder) for word in words.split())])
    if not files:
        shutil.rmtree(folder, ignore_errors=True)


def _plan_settings(program: AgentProgram, remove: bool) -> dict[str, Callable[[], None]]:
    """Return the same for a program that gets the MCP server and the skill one by one."""
    steps: dict[str, Callable[[], None]] = {}
    known, wanted = program.find_server(), [] if remove else server()
    if known is not None and f"{NAME} mcp" not in " ".join(known):
        raise program.refuse(f'has a "{NAME}" entry that belongs to another program')
    if (known or [])[:2] != wanted:  # the user may have added --channel
        what = f"add {shlex.join(wanted)} to" if wanted else f"remove {NAME} from"
        steps[f"{what} {program.file}"] = partial(change_entry, program, None if remove else program.entry)
    others = [other for other in PROGRAMS.values() if other is not program and describe(other) == "connected"]
    for file, source in program.own_files.items():
        is_wanted = not remove or any(file in other.own_files for other in others)
        data = Path(__file__).with_name(source).read_bytes() if is_wanted else None
        if data != (file.read_bytes() if file.exists() else None):
            steps[f"{'write' if data else 'delete'} {file}"] = partial(write_file, file, data)
    return steps


def change_entry(program: AgentProgram, entry: dict[str, Any] | None) -> None:
    """Add or remove the server. The old file is kept, and comes back at the end unless something else has changed."""
    file, known = program.file, program.find_server()
    old = file.with_name(f"{file.name}.before-{NAME}")
    if known is None and file.exists():
        old.unlink(missing_ok=True)  # one that is read-only, as the settings were then
        shutil.copy2(file, old)
    write_file(file, _edit(program, entry).encode())
    if entry is None:
        if program.read(old) == program.read(file) and _list_comments(old) == _list_comments(file):
            write_file(file, old.read_bytes() if old.exists() else None)
        old.unlink(missing_ok=True)


def _edit(program: AgentProgram, entry: dict[str, Any] | None) -> str:
    """Return the text of the settings with or without the server. Comments and layout are kept."""
    file, path = program.file, (program.setup.key, NAME)
    if file.suffix == ".toml":
        settings = program.read(file)
        settings[program.setup.key].pop(NAME, None)
        settings[program.setup.key] |= {NAME: entry} if entry else {}
        return tomlkit.dumps(settings)
    text = decode(file.read_bytes()) if file.exists() else ""
    return jsonc.put(text, path, entry) if entry else jsonc.remove(text, path)


def _list_comments(file: Path) -> list[str]:
    text = read_text(file) if file.exists() else ""
    return re.findall("#.*", text) if "toml" in file.name else jsonc.comments(text)


def _run(command: list[str]) -> None:
    try:
        done = subprocess.run(command, capture_output=True, text=True, stdin=subprocess.DEVNULL, timeout=TIMEOUT_S)
    except subprocess.TimeoutExpired as error:
        raise TooSlow(str(error), hint=shlex.join(command)) from None
    if done.returncode:
        raise Conflict(f"{command[0]} refused: {(done.stderr or done.stdout).strip()}", hint=shlex.join(command))


def write_file(file: Path, data: bytes | None) -> None:
    """Write a file in one step, or delete it with its folder if nothing else is there."""
    file = file.resolve()  # links stay
    if data is not None:
        file.parent.mkdir(parents=True, exist_ok=True)
        mode = None
        if file.exists():
            file.open("ab").close()  # a write-protected file is not replaced
            mode = stat.S_IMODE(file.stat().st_mode)
        write_atomically(file, data, mode=mode)
        return
    file.unlink(missing_ok=True)
    with suppress(OSError):
        file.parent.rmdir()
