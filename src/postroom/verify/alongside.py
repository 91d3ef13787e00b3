"""Check the mixtures of a change and its base in a second workspace, while its own checks still run.

The results only go into the store. The assessment that follows finds them there, and runs whatever is missing.
"""

import threading
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import contextmanager, nullcontext, suppress
from dataclasses import replace

from postroom.core.checks import Check
from postroom.sandbox.model import Interrupted
from postroom.verify.check_workspace import CheckWorkspace
from postroom.verify.evidence.changes import Changes
from postroom.verify.evidence.model import Base
from postroom.verify.executor import Enclosure, Selection
from postroom.verify.model import Verification
from postroom.verify.recipe import covers
from postroom.verify.testing.scripts import only_lints
from postroom.verify.verifier import Verifier

DELAY_S = 15.0
"""For a quicker check, a second workspace and its setup do not pay."""
MIN_IDLE_CORES = 0.8
"""With less, the second workspace would slow down the checks, and could make their tests time out."""
FOLDER = "alongside"


def check_with_evidence(
    check: Callable[[Enclosure], Verification], verifier: Verifier, commit: str, base: Base
) -> Verification:
    """Return the result of `check`, which checks `commit`. What is unfinished by then is given up."""
    workspace = verifier.workspace
    shell = verifier.shell
    if not (isinstance(workspace, CheckWorkspace) and shell.isolation.keeps_apart):
        return check(nullcontext)
    cancelled = threading.Event()

    def gather() -> None:
        if _count_idle_cores() < MIN_IDLE_CORES:
            return
        # The assessment gets the same error, and reports it.
        with suppress(Interrupted, OSError), verifier.shell.log.in_background() as log:
            second = verifier.in_other_workspace(FOLDER)
            _gather(replace(second, shell=second.shell.in_background(log, cancelled)), commit, base)

    timer = threading.Timer(DELAY_S, gather)

    @contextmanager
    def after_setup() -> Iterator[None]:
        if not timer.ident:  # the checks start again if their workspace was damaged
            timer.start()
        yield

    try:
        return check(after_setup)
    finally:
        timer.cancel()
        cancelled.set()
        if timer.ident:
            timer.join()


def _count_idle_cores() -> float:
    import psutil  # not needed before the first command has ended

    return sum(1 - percent / 100 for percent in psutil.cpu_percent(interval=0.5, percpu=True))


def _gather(verifier: Verifier, commit: str, base: Base) -> None:
    """Check the code without the fix, and the change with the old tests, as `Trees` most likely will."""
    changes = Changes.read(verifier.git, base.commit, commit, verifier.recipe)
    checks = [check for check in verifier.recipe.checks if not only_lints(check.command)]
    new = _select(checks, changes.new_texts)
    old = _select(checks, changes.old_texts)
    if not (new and changes.code):
        return
    verifier.run(base.commit, only={})  # fills this workspace's caches
    verifier.verify(changes.without_fix(), only=new)
    verifier.verify(changes.with_old_tests(), only=old)
    verifier.verify(commit, only=new)


def _select(checks: Iterable[Check], paths: Collection[str]) -> Selection:
    selection = {check.name: sorted(path for path in paths if covers(check, path)) for check in checks}
    return {name: files for name, files in selection.items() if files}
