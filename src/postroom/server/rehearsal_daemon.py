"""The daemon of a rehearsal: `postroom serve`, with a narrower view of the forge. It ends with its parent."""

import os
import sys
from datetime import datetime
from pathlib import Path
from threading import Thread
from typing import Any, ClassVar

from postroom.core import settings_loader
from postroom.forges import connect, http
from postroom.forges.model import Activity, CheckResults, Issue, Ref
from postroom.server import serve
from postroom.unattended.rehearsal.names import Name
from postroom.unattended.rehearsal.traffic import Traffic


class Confined:
    """Overrides a `Forge`, so that no other issue, account or CI takes part.

    The rehearsal's issue is closed, so that no other daemon takes it, and is shown as open.
    """

    rehearsal: ClassVar[Name]

    @property
    def _real(self) -> Any:
        return super()

    async def issue(self, ref: Ref) -> Issue:
        return _as_open(await self._real.issue(ref))

    async def check_results(self, sha: str, *, pull: int | None = None) -> CheckResults:
        found: CheckResults = await self._real.check_results(sha, pull=pull)
        own = tuple(each for each in found.checks if each.name == str(self.rehearsal))
        return found.model_copy(update={"checks": own})

    async def _updated_issues(self, since: datetime) -> list[Issue]:
        return [_as_open(each) for each in await self._real._updated_issues(since) if str(self.rehearsal) in each.title]

    async def _timeline(self, issue: Issue, since: datetime) -> list[Activity]:
        account = await self._real.account()
        found: list[Activity] = await self._real._timeline(issue, since)
        return [each for each in found if each.actor == account and (issue.ref.pull or each.action != "closed")]


def _as_open(issue: Issue) -> Issue:
    return issue if issue.ref.pull else issue.model_copy(update={"open": True})


def _end_with_parent() -> None:
    os.read(sys.stdin.fileno(), 1)
    os._exit(0)


def main(id: str) -> None:
    Thread(target=_end_with_parent, daemon=True).start()
    Confined.rehearsal = Name(id)
    connect.MIXINS.append(Confined)
    http.tap.set(Traffic(Path.cwd()).exchange)
    serve.run(settings_loader.load({"data": Path.cwd(), "port": 0, "hooks_port": 0}))


if __name__ == "__main__":
    main(*sys.argv[1:])
