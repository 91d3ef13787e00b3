"""Find the cause in a failed command's output. Its end often has only advice, or the path of a log file."""

import re

from postroom.core.text import truncate

MAX_CAUSE = 400
MAX_LINE = 160
_CAUSE_LINES = 3
_STATED_ERROR = re.compile(r"(?i)(^|\s)([\w.]*(error|exception):|fatal:|err_\w+)\s+\S+\s+\S")
"""A label and a message of several words, such as `KeyError: no tax`. A single word is usually a code."""
_FAILURE = re.compile(r"(?i)(^|\s)(error|err|fatal|failed|not found)[:!.]?(\s|$)")
_WARNING = re.compile(r"(?i)\W*(\w+ )?warn")


def find_cause(output: str) -> str:
    """Return, on one line, the part of an output that most likely says why the command has failed."""
    lines = output.splitlines()
    return truncate(" | ".join(_without_repetition([lines[index] for index in _locate(lines)])), MAX_CAUSE)


def end_with_cause(output: str, line_count: int) -> str:
    """Return the last lines of an output. If the cause comes before them, it is put in front."""
    lines = output.splitlines()
    end = lines[-line_count:]
    if any(index < len(lines) - line_count for index in _locate(lines)):
        end = [find_cause(output), "…", *end]
    return "\n".join(end)


def cut_middle(lines: list[str], line_count: int, note: str) -> list[str]:
    """Return the first and the last lines, with the `note` between them. A cause in the middle is kept."""
    if len(lines) <= line_count:
        return lines
    half = line_count // 2
    start = _locate(lines)[0]
    cause = ["…", *lines[start : start + _CAUSE_LINES]] if half <= start < len(lines) - half else []
    return [*lines[:half], *cause, note, *lines[-half:]]


def _locate(lines: list[str]) -> list[int]:
    """Return the index of the first stated error, or of the lines around the first failure, or of the last line."""
    filled = [index for index, line in enumerate(lines) if line.strip()]
    candidates = [index for index in filled if not _WARNING.match(lines[index])]
    for index in candidates:
        if _STATED_ERROR.search(lines[index]):
            return [index]
    for position, index in enumerate(candidates):
        if _FAILURE.search(lines[index]):
            before = candidates[:position][-1:]  # a script complains just before the tool that has started it
            after = [later for later in candidates[position + 1 :] if not lines[later].endswith(".log")]
            return [*before, index, *after]
    return filled[-1:]


def _without_repetition(lines: list[str]) -> list[str]:
    """Remove the words with which the line before also begins, such as a tool's name and log level."""
    parts = []
    previous: list[str] = []
    for line in lines:
        words = line.split()
        start = 0
        while start < min(len(words), len(previous)) and words[start] == previous[start]:
            start += 1
        if words[start:]:
            parts.append(truncate(" ".join(words[start:]), MAX_LINE if len(lines) > 1 else MAX_CAUSE))
        previous = words
    return parts
