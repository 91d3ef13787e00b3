"""What a user's settings forbid an MCP server to do. The bridge enforces it, since the sandbox turns approvals off.

Nobody can answer a question during a run, so a tool that the settings ask about is forbidden too.
Each `of_PROGRAM` raises OSError or ValueError if the server must not come at all: the settings rule it out, or one of
their files cannot be read.
"""

import re
from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from functools import partial
from pathlib import Path

from postroom.programs import codex_settings, opencode_settings
from postroom.programs.arguments import option_value
from postroom.programs.events import Event, merged, read_jsonc
from postroom.programs.personal.clone import UserClone
from postroom.programs.personal.model import McpServer, Restriction, Tool
from postroom.programs.profile_builder import HostEnvironment

CLAUDE_MANAGED = Path("/etc/claude-code")
CODEX_MANAGED = Path("/etc/codex")


def of_claude(server: McpServer, host: HostEnvironment, clone: UserClone) -> Iterator[Restriction]:
    """Yield the deny and ask rules, and the hooks that stay outside the sandbox."""
    home = host.path("CLAUDE_CONFIG_DIR", ".claude")
    files = [home / "settings.json"]
    for folder in clone.levels:
        files += [folder / ".claude/settings.json", folder / ".claude/settings.local.json"]
    files += [home / "remote-settings.json", CLAUDE_MANAGED / "managed-settings.json"]
    files += sorted(CLAUDE_MANAGED.glob("managed-settings.d/*.json"))
    layers = {file: read_jsonc(file) for file in files}
    if (CLAUDE_MANAGED / "managed-mcp.json").exists():
        raise ValueError(f"{CLAUDE_MANAGED}/managed-mcp.json allows only its own servers")
    for file, settings in layers.items():
        if key := _find_claude_exclusion(server, settings):
            raise ValueError(f"{key} in {file} rules it out")
        for kind in ("deny", "ask"):
            rules = settings["permissions"][kind]
            if not isinstance(rules.value, list | None):
                raise ValueError(f"permissions.{kind} in {file} must be a list")
            for rule in rules.items:
                yield Restriction(f"the {kind} rule {rule.text} in {file}", partial(_matches_rule, rule.text, server))
        if not clone.tracks(file):  # or else the workspace has it, and Claude Code runs its hooks
            yield from _of_hooks(server, settings, file)
    installed = read_jsonc(home / "plugins/installed_plugins.json")["plugins"]
    for name, is_enabled in merged(*layers.values())["enabledPlugins"].members.items():
        for installation in installed[name].items if is_enabled else ():
            for path in ("hooks/hooks.json", ".claude-plugin/plugin.json"):
                file = Path(installation["installPath"].text, path)
                yield from _of_hooks(server, read_jsonc(file), file)


def _find_claude_exclusion(server: McpServer, settings: Event) -> str:
    """Return the key of a setting that keeps Claude Code from starting a server."""
    if any(_describes(entry, server) for entry in settings["deniedMcpServers"].items):
        return "deniedMcpServers"
    allowed = settings["allowedMcpServers"]
    exact = [entry for entry in allowed.items if entry["serverUrl" if server.url else "serverCommand"]]
    if allowed.value is not None and not any(_describes(entry, server) for entry in exact or allowed.items):
        return "allowedMcpServers"
    locked = settings["strictPluginOnlyCustomization"]
    if locked.value is True or "mcp" in locked.texts:
        return "strictPluginOnlyCustomization"
    if server.is_for_clone and server.name in settings["disabledMcpjsonServers"].texts:
        return "disabledMcpjsonServers"
    return ""


def _describes(entry: Event, server: McpServer) -> bool:
    if pattern := entry["serverUrl"].text.lower().rstrip("/"):
        return fnmatchcase(server.url.lower(), pattern) or fnmatchcase(server.url.lower(), f"{pattern}/*")
    return entry["serverName"].text == server.name or entry["serverCommand"].value == list(server.command)


def _matches_rule(rule: str, server: McpServer, tool: Tool) -> bool:
    """A rule about some arguments of a tool counts for all of them."""
    pattern = rule.partition("(")[0]
    return pattern == _join("__", "mcp", server.name) or fnmatchcase(
        _join("__", "mcp", server.name, tool.name), pattern
    )


def _of_hooks(server: McpServer, settings: Event, file: Path) -> Iterator[Restriction]:
    """Yield the hooks of Claude Code or Codex that could refuse a call. Only running one would show whether it does."""
    for group in settings["hooks"]["PreToolUse"].items:
        if not all(hook["async"] for hook in group["hooks"].items):
            source = f"a PreToolUse hook in {file}, which a run lacks"
            yield Restriction(source, partial(_matches_hook, group["matcher"].text, server))


def _matches_hook(matcher: str, server: McpServer, tool: Tool) -> bool:
    name = _join("__", "mcp", server.name, tool.name)
    names = (name, name.replace("-", "_"))  # Codex allows no hyphen
    if re.fullmatch(r"[\w|, -]+", matcher):
        return any(listed in names for listed in re.split(r"[|, ]+", matcher))
    try:
        return any(re.search(matcher, candidate) for candidate in names)
    except re.error:  # such as `*`, which stands for all tools
        return True


def of_codex(
    server: McpServer, host: HostEnvironment, clone: UserClone, arguments: Sequence[str]
) -> Iterator[Restriction]:
    """Yield each file's lists of tools, approval modes and hooks. No file lifts another's restriction."""
    home = host.path("CODEX_HOME", ".codex")
    layers = {CODEX_MANAGED / "config.toml": codex_settings.read_file(CODEX_MANAGED / "config.toml")}
    layers[home / "config.toml"] = codex_settings.read_settings(home, arguments)
    projects = [folder / ".codex" for folder in clone.levels]
    requirements = CODEX_MANAGED / "requirements.toml"
    for file in (*(folder / "config.toml" for folder in projects), CODEX_MANAGED / "managed_config.toml", requirements):
        layers[file] = codex_settings.read_file(file)
    for folder in (CODEX_MANAGED, home, *projects):
        layers[folder / "hooks.json"] = read_jsonc(folder / "hooks.json")
    if layers[requirements]["mcp_servers"].value is not None:
        raise ValueError(f"{requirements} allows servers by their commands, and a run reaches yours through another")
    if merged(*layers.values())["mcp_servers"][server.name]["enabled"].value is False:
        raise ValueError("Codex's settings for this project disable it")
    for file, settings in layers.items():
        entry = settings["mcp_servers"][server.name]
        yield Restriction(f"mcp_servers.{server.name} in {file}", partial(_is_forbidden_by_codex, entry))
        yield from _of_hooks(server, settings, file)


def _is_forbidden_by_codex(entry: Event, tool: Tool) -> bool:
    if entry["enabled_tools"].value is not None and tool.name not in entry["enabled_tools"].texts:
        return True
    if tool.name in entry["disabled_tools"].texts:
        return True
    mode = entry["tools"][tool.name]["approval_mode"].text or entry["default_tools_approval_mode"].text
    if mode == "writes":
        return not tool.is_read_only
    return mode not in ("", "auto", "approve")


def of_opencode(
    server: McpServer, host: HostEnvironment, clone: UserClone, arguments: Sequence[str]
) -> Iterator[Restriction]:
    """Yield the rules of the agent that a run starts, and the questions of subagents. opencode applies their `deny`."""
    layers = [*opencode_settings.read_user_files(host), *opencode_settings.read_overrides(host, clone.levels)]
    settings = merged(*layers)
    if settings["mcp"][server.name]["enabled"].value is False:
        raise ValueError("opencode's settings for this project disable it")
    rules = Event(opencode_settings.merge_rules(layers))
    primary = option_value(arguments, "--agent") or settings["default_agent"].text or "build"
    own = [rules["agent"][primary]["permission"], opencode_settings.list_permissions(rules)]
    source = f"opencode's permissions for its agent {primary}"
    yield Restriction(source, lambda tool: _find_action(own, server, tool) != "allow")
    for name, agent in rules["agent"].members.items():
        if name not in (primary, "build", "plan") and settings["agent"][name]["mode"].text != "primary":
            source = f"opencode's permissions for its subagent {name}"
            yield Restriction(source, partial(_is_asked, agent["permission"], server))


def _is_asked(permissions: Event, server: McpServer, tool: Tool) -> bool:
    return _find_action([permissions], server, tool) == "ask"


def _find_action(tables: Sequence[Event], server: McpServer, tool: Tool) -> str:
    """Return what opencode does about a call: the last matching rule decides, in the first table that has one."""
    name = _join("_", server.name, tool.name)
    for table in tables:
        for pattern, rule in reversed(table.members.items()):
            action = rule.text or rule["*"].text
            if action and fnmatchcase(name, pattern):
                return action
    return "allow"


def _join(separator: str, *names: str) -> str:
    """Return a name as the programs write it in rules."""
    return re.sub(r"[^A-Za-z0-9_-]", "_", separator.join(names))
