"""The plugin for agent programs: hooks, MCP server, skill and the command `/postroom:next`."""

import json
import shlex
import sys
from importlib.metadata import version
from pathlib import Path

from postroom.core.address import data_folder
from postroom.known_programs import KNOWN_PROGRAMS

EVENTS = ("SessionStart", "UserPromptSubmit", "PostToolUse", "Stop")
PLUGINS = {program.command: program.plugin for program in KNOWN_PROGRAMS if program.plugin}
HOOKS = "postroom/hooks/hooks.json"
ABOUT = "postroom/.claude-plugin/plugin.json"
HOOK_SCRIPT = Path(__file__).parents[2] / "cli/hook.py"
"""Installed plugins name this path, so the file cannot move."""


def find_folder(client: str) -> Path:
    """Return the marketplace from which a client installs its plugin."""
    return data_folder().absolute() / "plugins" / client


def build(client: str, server: list[str]) -> dict[Path, bytes]:
    """Return the files of a client's marketplace, with the plugin in it. Its hooks name the client."""
    market, data = find_folder(client), str(data_folder().absolute())
    about = {"name": "postroom", "version": version("postroom"), "description": "A work queue and messages for agents"}
    tools = {
        "command": server[0],
        "args": server[1:],
        "env": {"POSTROOM_DATA": data},  # Codex passes on only the variables named here
        "alwaysLoad": True,  # else Claude Code has to search for them
        "alwaysLoadTools": True,  # the same for Qwen Code
        "default_tools_approval_mode": "approve",  # else `codex exec` refuses them
        **PLUGINS[client].server_fields,
    }
    command = shlex.join(["env", f"POSTROOM_DATA={data}", sys.executable, "-I", "-S", str(HOOK_SCRIPT), client])
    hooks: dict[str, list[dict[str, object]]] = {
        event: [{"hooks": [{"type": "command", "command": f"{command} {event}", "timeout": 3}]}] for event in EVENTS
    }
    if edit_tools := PLUGINS[client].edit_tools:
        # Python exits with 2 if Postroom was uninstalled, and that status would block every edit.
        edit_hook = {"type": "command", "command": f"{command} PreToolUse || true", "timeout": 3}
        hooks["PreToolUse"] = [{"matcher": edit_tools, "hooks": [edit_hook]}]
    offer = {"name": "postroom", "owner": {"name": "Postroom"}, "plugins": [{**about, "source": "./postroom"}]}
    written = {
        ".claude-plugin/marketplace.json": offer,
        ABOUT: {**about, "mcpServers": {"postroom": tools}},
        HOOKS: {"hooks": hooks},
    }
    texts = {"postroom/skills/postroom/SKILL.md": "skill.md", "postroom/commands/next.md": "next.md"}
    return {
        **{market / file: json.dumps(content, indent=2).encode() + b"\n" for file, content in written.items()},
        **{market / file: Path(__file__).with_name(source).read_bytes() for file, source in texts.items()},
    }
