"""What one start of an application yields."""

from dataclasses import dataclass, field

from postroom.checking.finding_kinds import describe_omissions
from postroom.checking.findings import Omission

WIDTH = 1280
HEIGHT = 800
MAX_WIDTH = 2560
MAX_HEIGHT = 4000
"""The browser's window, and where the picture of a larger page ends."""
MAX_PICTURE_BYTES = 4_000_000


@dataclass(frozen=True)
class Shot:
    """One page. It has either a picture or a problem."""

    path: str
    """As the agent has named it, with any steps."""
    status: int = 0
    """The HTTP status after redirects, or 0 without an answer."""
    png: bytes = field(default=b"", repr=False)
    problem: str = ""
    """Why there is no picture, as a clause."""
    left_out: list[Omission] = field(default_factory=list)
    address: str = ""
    """The path at which the browser has ended."""
    title: str = ""
    outline: str = ""
    """The page's fields, buttons and text, from which an agent can correct its steps."""
    has_login: bool = False
    last_step: int = 0
    """The number of the last step that was begun, or 0 during the login."""

    @property
    def location(self) -> str:
        return f'{self.address} ("{self.title}")' if self.title else self.address

    def describe(self) -> str:
        """Tell an agent what the browser has seen."""
        lines = []
        if self.problem:
            lines.append(f"No screenshot: {self.problem}.")
        if self.address:
            lines.append(f"The browser has ended at {self.location}.")
        if self.left_out:
            lines.append(f"{describe_omissions(self.left_out)}.")
        return "\n".join([*lines, self.outline]).strip()


@dataclass(frozen=True)
class Session:
    """The pictures of one commit."""

    shots: list[Shot] = field(default_factory=list)
    problem: str = ""
    """Why there are no shots at all, as a clause."""
    output: str = ""
    """The end of the server's output."""
    refused: list[str] = field(default_factory=list)
    """The hosts that the sandbox has refused the server or its pages."""

    @property
    def first_problem(self) -> str:
        return self.problem or next((shot.problem for shot in self.shots if shot.problem), "")

    def describe(self) -> str:
        """Tell an agent what was seen, and all that may explain a problem."""
        parts = [f"{shot.path}\n{shot.describe()}".strip() for shot in self.shots]
        if self.problem:
            parts.append(f"No screenshots: {self.problem}.")
        if self.refused:
            parts.append(f"The sandbox refused {', '.join(self.refused)}.")
        if self.first_problem and self.output:
            parts.append(f"The last output:\n{self.output}")
        return "\n\n".join(parts)
