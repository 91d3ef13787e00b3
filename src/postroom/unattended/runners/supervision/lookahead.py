"""Use the time of the agent's turn in the check workspace. The isolation must keep the two apart."""

import threading
from contextlib import suppress
from dataclasses import replace

from postroom.checking.change.api import Verifier, check_base
from postroom.checking.findings import Base
from postroom.sandbox.model import Interrupted
from postroom.unattended.runners.supervision.journal import Journal
from postroom.unattended.runners.workspaces.workspace import Prepared


class Lookahead:
    """Runs setup and checks the whole base in a thread, until a change needs the workspace."""

    def __init__(self, verifier: Verifier, start: Prepared, *, compared: str, required: Base | None) -> None:
        """The evidence will use the commit `compared`. The runner pauses if the base `required` is broken."""
        self._start = start
        self._compared = compared
        self.required = required
        self.breakage = ""
        """Why the required base is broken, once that is known."""
        self._run_interruption = verifier.shell.interruption
        self._is_cancelled = False
        self._must_give_way = False
        self._can_give_way = False
        self._thread = threading.Thread(target=self._run, args=[verifier])
        self._thread.start()

    def give_way(self, journal: Journal) -> None:
        """Free the workspace. Only the base's setup is finished first, since the change and its evidence use it."""
        self._must_give_way = True
        self.wait(journal)

    def wait(self, journal: Journal) -> None:
        """Wait until the work is done. Each of its commands has a deadline."""
        if self._thread.is_alive():
            step = "waiting for the check workspace"
            journal.announce(step)
            with journal.timeline.step(step):
                self._thread.join()

    def cancel(self) -> None:
        self._is_cancelled = True
        self._thread.join()

    def _find_interruption(self) -> str | None:
        if self._is_cancelled or (self._must_give_way and self._can_give_way):
            return "ended"
        return self._run_interruption()

    def _run(self, verifier: Verifier) -> None:
        # The check of the change gets the same error, and reports it.
        with suppress(Interrupted, OSError), verifier.shell.log.in_background() as log:
            shell = replace(verifier.shell, log=log, interruption=self._find_interruption)
            self._work(replace(verifier, shell=shell))

    def _work(self, verifier: Verifier) -> None:
        start = self._start
        base = self._compared
        is_new_work = start.commit == start.base_commit
        is_stored = len(verifier.stored(base).results) == len(verifier.recipe.checks)
        if is_new_work or not is_stored:
            verifier.run(base, name="the base", only={})
        self._can_give_way = True
        if is_new_work:
            verifier.warm_caches(start.base_commit)
        if self.required:
            self.breakage = check_base(verifier, self.required)
        verifier.verify_base(base)
        if not (self._must_give_way or verifier.workspace.needs_own_setup(start.commit, verifier.recipe)):
            verifier.run(start.commit, only={})
