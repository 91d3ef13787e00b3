"""What the parts of the benchmark of a checked "done" share."""

import os
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import report
from processes import serve
from terminal.checker.support import Agent, Team
from unattended.runners.repositories import sh

CHECK = "python -m pytest --disable-plugin-autoload -q"


def commit_base(clone: Path) -> None:
    sh(clone, "git init -qb main; git config user.name tester; git config user.email tester@example.com")
    sh(clone, "git add .; git commit -qm base")


@contextmanager
def serve_team(make_clone: Callable[[Path], None]) -> Iterator[Team]:
    """Yield a team with default settings, a daemon, and no agents yet."""
    with TemporaryDirectory(prefix="postroom-") as folder:
        root = Path(folder).resolve()
        make_clone(root / "shop")
        team = Team(root / "shop", root / "data")
        del team.variables["VIRTUAL_ENV"]
        team.variables["PATH"] = f"{os.path.dirname(sys.executable)}:{team.variables['PATH']}"
        with serve(team.data):
            try:
                yield team
            finally:
                team.close()


def time_script(agent: Agent, script: str) -> float:
    started = time.monotonic()
    agent.do(script)
    return time.monotonic() - started


def publish(heading: str, about: str, rows: list[list[str]]) -> None:
    report.publish("done", heading, f"{about}\n{report.to_markdown(rows)}")
