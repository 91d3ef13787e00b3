"""The narrowest Claude Code permission rules that allow a denied tool call."""

import re

from postroom.runners.programs.events import Event
from postroom.runners.programs.model import Denial

EDIT_TOOLS = ("Edit", "Write", "MultiEdit", "NotebookEdit")
READ_TOOLS = ("Read", "Glob", "Grep")
WORKTREE = "./**"
"""Each todo has another worktree, so rules name it relatively."""
DENIED_PARTS = re.compile(r"The following parts? requires? approval: (.*)", re.DOTALL)


def narrowest_rules(denied: Event, *, explanation: str, worktree: str) -> list[Denial]:
    """Return the rules for an item of `permission_denials`, given Claude Code's explanation of it."""
    tool, arguments = denied["tool_name"].text, denied["tool_input"]
    if tool == "Bash":
        return _shell_rules(arguments["command"].text, explanation)
    if tool == "WebFetch" and (host := re.match(r"https?://([\w.-]+)", arguments["url"].text)):
        return [Denial(tool=tool, target=f"domain:{host[1]}")]
    if tool in EDIT_TOOLS + READ_TOOLS:
        path = arguments["file_path"].text or arguments["notebook_path"].text or arguments["path"].text
        is_outside = path.startswith("/") and not (worktree and path.startswith(f"{worktree}/"))
        return [Denial(tool="Edit" if tool in EDIT_TOOLS else "Read", target=f"/{path}" if is_outside else WORKTREE)]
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
        rules.append(Denial(tool="Edit", target=WORKTREE))
    return rules


def _escape(command: str) -> str:
    """Escape a command for a rule. A `*` in its arguments stays a wildcard, because Claude Code matches no other."""
    executable, space, arguments = re.sub(r"[\\()]", r"\\\g<0>", command).partition(" ")
    return executable.replace("*", r"\*") + space + arguments
