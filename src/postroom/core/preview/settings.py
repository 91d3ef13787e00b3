"""How a project's application starts for screenshots. The settings file and `.postroom.toml` both have that."""

import re
from dataclasses import dataclass, field
from typing import Any, get_type_hints

from postroom.core.checks import parse_table
from postroom.core.preview.browser_steps import parse_steps


@dataclass(frozen=True, kw_only=True)
class Preview:
    command: str = ""
    """Shell command that serves the application, such as `npm run dev`."""
    port: int = 0
    """Port on which it listens."""
    directory: str = ""
    """Subfolder of the repository in which its commands start."""
    prepare: str = ""
    """Shell command that runs before each start, to create sample data and an account."""
    login: list[str] = field(default_factory=list)
    """Steps that log in, such as `["/login", "fill Name = demo", "fill Password = demo", "press Enter"]`."""
    start_page: str = ""
    """Path that `init` opens to try the preview. By default `/`, or the page on which the login ends."""


def parse_preview(table: Any) -> Preview:
    """Raise ValueError with the mistake."""
    preview = Preview(**parse_table(table, get_type_hints(Preview))) if isinstance(table, dict) else Preview()
    if not (preview.command.strip() and preview.port):
        raise ValueError('preview needs a command and a port: preview = { command = "npm run dev", port = 5173 }')
    if preview.start_page and not re.fullmatch(r"/\S*", preview.start_page):
        raise ValueError('the start_page of a preview is a path, such as "/board"')
    try:
        parse_steps(preview.login)
    except ValueError as error:
        raise ValueError(f"in the preview's login, {error}") from None
    return preview
