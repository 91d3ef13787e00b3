"""What a folder had at each claim. It is kept in the data folder, so that it outlasts the agent and its checker."""

import json
import time
from collections.abc import Collection, Sequence
from dataclasses import asdict, dataclass
from itertools import pairwise
from pathlib import Path

from postroom.core.files import write_atomically
from postroom.core.fingerprint import digest
from postroom.core.folders import delete

KEEP_S = 30 * 24 * 3600


@dataclass(frozen=True, kw_only=True)
class Claim:
    """A folder as an agent found it when it claimed a todo."""

    todo_id: str | None
    commit: str
    ignored: list[str]
    """The outermost paths that git ignores."""
    plan_id: str | None = None
    """Set if the worktree was moved to that plan."""
    is_clean: bool = False
    """The commit has nothing but the plan's start and the earlier steps."""
    time: int = 0
    """In seconds since 1970. It is stored as the name of the file."""


class ClaimLog:
    """The claims in one folder, by any agent."""

    def __init__(self, data: Path, root: Path) -> None:
        self._folder = data / "checkers" / "claims" / digest(str(root))

    def add(self, claim: Claim) -> None:
        self._folder.mkdir(0o700, parents=True, exist_ok=True)
        values = asdict(claim)
        del values["time"]
        write_atomically(self._folder / f"{time.time_ns()}.json", json.dumps(values))
        for file in self._folder.glob("*.json"):
            if int(file.stem) / 1e9 < time.time() - KEEP_S:
                file.unlink(missing_ok=True)

    def move_to(self, other: "ClaimLog") -> None:
        if self._folder.exists():
            other.delete()  # an earlier worktree had that path
            self._folder.rename(other._folder)

    def delete(self) -> None:
        delete(self._folder.resolve())

    def read(self) -> list[Claim]:
        """Return the claims, oldest first."""
        files = sorted(self._folder.glob("*.json"))
        return [Claim(**json.loads(file.read_text()), time=int(file.stem) // 10**9) for file in files]


def find_first(claims: Sequence[Claim], todo_ids: Collection[str | None]) -> Claim | None:
    return next((claim for claim in claims if claim.todo_id in todo_ids), None)


def list_attempts(claims: Sequence[Claim], todo_id: str | None) -> list[tuple[str, str]]:
    """Return the first and the last commit of each attempt at a todo that another todo has followed."""
    attempts = []
    first = ""
    for claim, following in pairwise(claims):
        if claim.todo_id == todo_id:
            first = first or claim.commit
            if following.todo_id != todo_id:
                attempts.append((first, following.commit))
                first = ""
    return attempts
