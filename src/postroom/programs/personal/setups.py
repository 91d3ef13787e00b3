"""Where Claude Code, Codex and opencode keep a user's files and MCP servers."""

from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import partial
from pathlib import Path

from postroom.programs import claude_settings, codex_settings, opencode_settings
from postroom.programs.base import Program
from postroom.programs.claude import ClaudeCode
from postroom.programs.codex import Codex
from postroom.programs.events import Event, merged, read_json, read_jsonc
from postroom.programs.opencode import Opencode
from postroom.programs.personal import restrictions
from postroom.programs.personal.clone import UserClone
from postroom.programs.personal.model import OWN_NAME, Kind, Location, McpServer, PersonalSetup, Restriction
from postroom.programs.personal.server_entries import ServerReader
from postroom.programs.profile_builder import HostEnvironment

_CLAUDE_FILES: dict[str, Kind] = {
    "CLAUDE.md": "instructions",
    "rules": "rules",
    "skills": "skills",
    "commands": "commands",
    "agents": "subagents",
}
_CODEX_INSTRUCTIONS = ("AGENTS.md", "AGENTS.override.md")
_OPENCODE_FILES: dict[str, Kind] = {"skill": "skills", "skills": "skills", "agent": "subagents", "agents": "subagents"}


def read_setup(program: Program, host: HostEnvironment, clone: UserClone) -> PersonalSetup | None:
    """Return None for a program whose files Postroom does not know; raise ValueError for broken settings."""
    match program:
        case ClaudeCode():
            setup = _read_claude(host, clone)
            restrict = partial(restrictions.of_claude, host=host, clone=clone)
        case Codex():
            setup = _read_codex(host, clone, program)
            restrict = partial(restrictions.of_codex, host=host, clone=clone, arguments=program.arguments)
        case Opencode():
            setup = _read_opencode(host, clone, is_sandboxed=program.is_sandboxed)
            restrict = partial(restrictions.of_opencode, host=host, clone=clone, arguments=program.arguments)
        case _:
            return None
    servers = {name: _restricted(server, restrict) for name, server in setup.servers.items() if name != OWN_NAME}
    return replace(setup, servers=servers)


def _restricted(server: McpServer, restrict: Callable[[McpServer], Iterable[Restriction]]) -> McpServer:
    try:
        return replace(server, restrictions=list(restrict(server)))
    except (OSError, ValueError) as error:
        return replace(server, problem=str(error))


def _read_claude(host: HostEnvironment, clone: UserClone) -> PersonalSetup:
    folder = host.path("CLAUDE_CONFIG_DIR", ".claude")
    user, from_settings = claude_settings.read_user_settings(host)
    host = HostEnvironment({**host.variables, **from_settings})
    state = _read_servers_file(host.path("CLAUDE_CONFIG_DIR", "") / ".claude.json")
    project = state["projects"][str(clone.folder)]
    local: dict[str, Event] = {}
    for layer in (*map(_read_servers_file, clone.untracked(".mcp.json")), project):
        local |= layer["mcpServers"].members
    rejected = [name for name in project[claude_settings.REJECTED].texts if name in local]
    servers = {}
    for name, entry in (state["mcpServers"].members | local).items():
        reader = ServerReader(name, host, clone.folder if name in local else None)
        servers[name] = reader.read_claude(entry, clone.folder)
        if name in project["disabledMcpServers"].texts or name in rejected:
            servers[name] = replace(servers[name], problem="you have turned it off for this project in Claude Code")
    in_clone = [clone.location(kind, f".claude/{name}") for name, kind in _CLAUDE_FILES.items()]
    return PersonalSetup(
        in_home=[Location(kind, folder / name, f".claude/{name}") for name, kind in _CLAUDE_FILES.items()],
        in_clone=[clone.location("instructions", "CLAUDE.md"), clone.location("instructions", "AGENTS.md"), *in_clone],
        servers=servers,
        other_settings=list(user.pick("hooks", "enabledPlugins", "outputStyle")),
    )


def _read_servers_file(file: Path) -> Event:
    """The first reader is quick, and the second names a mistake."""
    return read_json(file) or read_jsonc(file)


def _read_codex(host: HostEnvironment, clone: UserClone, program: Codex) -> PersonalSetup:
    folder = host.path("CODEX_HOME", ".codex")
    user = codex_settings.read_settings(folder, program.arguments)
    local = merged(*map(codex_settings.read_file, clone.untracked(".codex/config.toml")))["mcp_servers"]
    servers = {}
    for name, entry in merged(user["mcp_servers"], local).members.items():
        if entry["enabled"].value is not False:
            servers[name] = ServerReader(name, host, clone.folder if local[name] else None).read_codex(entry)
    in_home = [Location("instructions", folder / name, f".codex/{name}") for name in _CODEX_INSTRUCTIONS]
    in_clone = [clone.location("instructions", name) for name in _CODEX_INSTRUCTIONS]
    in_clone.append(clone.location("skills", ".agents/skills"))
    of_project = [clone.location("skills", ".codex/skills"), clone.location("subagents", ".codex/agents", ".toml")]
    if program.is_sandboxed and clone.is_untracked(".codex"):  # Codex does not trust that folder in a workspace
        in_home += of_project
    else:
        in_clone += of_project
    in_home += [
        Location("skills", folder / "skills", ".codex/skills"),
        Location("skills", host.home / ".agents/skills", ".agents/skills"),
        Location("subagents", folder / "agents", ".codex/agents", ".toml"),
    ]
    return PersonalSetup(
        in_home=in_home,
        in_clone=in_clone,
        servers=servers,
        other_settings=list(user.pick("hooks", "plugins", "model_instructions_file", "agents", "skills")),
    )


def _read_opencode(host: HostEnvironment, clone: UserClone, *, is_sandboxed: bool) -> PersonalSetup:
    folder = opencode_settings.settings_folder(host)
    user = opencode_settings.read_user_settings(host)
    local = merged(*map(read_jsonc, clone.untracked("opencode.json", "opencode.jsonc")))["mcp"]
    servers = {}
    for name, entry in merged(user["mcp"], local).members.items():
        if entry["enabled"].value is not False:
            servers[name] = ServerReader(name, host, clone.folder if local[name] else None).read_opencode(entry)
    in_home = [
        Location("instructions", folder / "AGENTS.md", ".config/opencode/AGENTS.md"),
        Location("instructions", host.home / ".claude/CLAUDE.md", ".claude/CLAUDE.md"),
    ]
    in_clone = [clone.location("instructions", "AGENTS.md"), clone.location("instructions", "CLAUDE.md")]
    for path in (".claude/skills", ".agents/skills"):
        in_home.append(Location("skills", host.home / path, path))
        in_clone.append(clone.location("skills", path))
    for name, kind in _OPENCODE_FILES.items():
        own = Location(kind, folder / name, f".config/opencode/{name}")
        of_project = clone.location(kind, f".opencode/{name}")
        if is_sandboxed and clone.is_untracked(".opencode"):  # with that folder, opencode would wait for npm
            in_home.append(of_project._replace(path=own.path))
        else:
            in_clone.append(of_project)
        in_home.append(own)
    return PersonalSetup(
        in_home=in_home,
        in_clone=in_clone,
        servers=servers,
        other_settings=list(user.pick("plugin", "instructions", "skills")),
    )
