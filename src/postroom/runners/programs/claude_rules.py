"""Claude Code's permission rules: those of a trusted repository, and the narrowest for a denied tool call."""

import json
import re
from collections.abc import Mapping
from pathlib import Path

from postroom.runners.programs.events import Event
from postroom.runners.programs.model import Denial

EDIT_TOOLS = ("Edit", "Write", "MultiEdit", "NotebookEdit")
READ_TOOLS = ("Read", "Glob", "Grep")
WORKSPACE = "./**"
"""Each todo has another workspace, so rules name it relatively."""
DENIED_PARTS = re.compile(r"The following parts? requires? approval: (.*)", re.DOTALL)


def repository_rules(repository: str, environment: Mapping[str, str]) -> list[str]:
    """Return the allow rules in the user's checkout, if the user has trusted it in Claude Code.

    Claude Code ignores the workspace's copy of them, because its trust does not extend to a clone.
    """
    rules = _read_json(Path(repository, ".claude/settings.json"))["permissions"]["allow"].items
    home = environment.get("CLAUDE_CONFIG_DIR") or environment.get("HOME")
    if rules and home and _read_json(Path(home, ".claude.json"))["projects"][repository]["hasTrustDialogAccepted"]:
        return [rule.text for rule in rules if rule.text]
    return []


def _read_json(file: Path) -> Event:
    try:
        return Event(json.loads(file.read_bytes()))
    except (OSError, ValueError):  # a missing or broken file grants nothing
        return Event(None)


def narrowest_rules(denied: Event, *, explanation: str, workspace: str) -> list[Denial]:
    """Return the rules for an item of `permission_denials`, given Claude Code's explanation of it."""
    tool, arguments = denied["tool_name"].text, denied["tool_input"]
    if tool == "Bash":
        return _shell_rules(arguments["command"].text, explanation)
    if tool == "WebFetch" and (host := re.match(r"https?://([\w.-]+)", arguments["url"].text)):
        return [Denial(tool=tool, target=f"domain:{host[1]}")]
    if tool in EDIT_TOOLS + READ_TOOLS:
        path = arguments["file_path"].text or arguments["notebook_path"].text or arguments["path"].text
        is_outside = path.startswith("/") and not (workspace and path.startswith(f"{workspace}/"))
        return [Denial(tool="Edit" if tool in EDIT_TOOLS else "Read", target=f"/{path}" if is_outside else WORKSPACE)]
    return [Denial(tool=tool)] if tool else []


def _shell_rules(command: str, explanation: str) -> list[Denial]:
    """Return a rule for each denied part of a command, and one for the files that it redirects into."""
    listed = DENIED_PARTS.search(explanation)
    parts: list[str] = []
    for piece in listed[1].split(", ") if listed else [command]:
        if parts and f"{parts[-1]}, {piece}" in command:  # the comma belongs to the command
            parts[-1] += f", {piece}"
        else:
            parts.append(piece)
    rules = [Denial(tool="Bash", target=_escape(part)) for part in parts if part]
    if explanation.startswith("Output redirection") and "inside the working directories" in explanation:
        rules.append(Denial(tool="Edit", target=WORKSPACE))
    return rules


def _escape(command: str) -> str:
    """Escape a command for a rule. A `*` in its arguments stays a wildcard, because Claude Code matches no other."""
    executable, space, arguments = re.sub(r"[\\()]", r"\\\g<0>", command).partition(" ")
    return executable.replace("*", r"\*") + space + arguments
