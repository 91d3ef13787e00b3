"""The settings that a repository carries in `.postroom.toml`. They come from the base, which no agent can change."""

import re
from dataclasses import dataclass, fields
from typing import Self

from postroom.core.files import decode, normalize_newlines, parse_toml
from postroom.core.repository import check_directory
from postroom.runners.workspaces.git import Git

FILE = ".postroom.toml"
MAX_BYTES = 64 * 1024
_FENCE = re.compile(r"\A\s*?```\w*$|^```\s*\Z", re.MULTILINE)


class BrokenProject(OSError):
    """The message names the mistake."""


@dataclass(frozen=True, kw_only=True)
class Project:
    """None stands for a setting that is not written."""

    setup: str | None = None
    check: str | None = None
    directory: str | None = None
    instructions: str | None = None
    tests: list[str] | None = None
    """Patterns for the test files."""

    @classmethod
    def read(cls, git: Git, commit: str) -> Self:
        """Return the settings of a commit; raise BrokenProject."""
        if not (entry := git("ls-tree", "--full-tree", commit, "--", FILE)):
            return cls()
        try:
            if not entry.startswith("100"):
                raise ValueError("it is not a regular file")
            return cls.parse(git.read("cat-file", "blob", f"{commit}:{FILE}", limit=MAX_BYTES + 1))
        except ValueError as error:
            raise BrokenProject(f"{FILE} on the base: {error}") from None

    @classmethod
    def parse(cls, content: bytes) -> Self:
        if len(content) > MAX_BYTES:
            raise ValueError(f"it is larger than {MAX_BYTES // 1024} KiB")
        text = normalize_newlines(decode(content)).replace("\N{NO-BREAK SPACE}", " ")  # pasted from a page or a chat
        values = parse_toml(_FENCE.sub("", text))
        names = [each.name for each in fields(cls)]
        for name, value in values.items():
            if name not in names:
                raise ValueError(f"{name[:100]} cannot be set here, only {', '.join(names)}")
            if name == "tests" and not (isinstance(value, list) and all(isinstance(each, str) for each in value)):
                raise ValueError("tests must be a list of strings")
            if name != "tests" and (not isinstance(value, str) or "\0" in value):
                raise ValueError(f"{name} must be a string")
        if "directory" in values:
            values["directory"] = check_directory(values["directory"])
        return cls(**values)
