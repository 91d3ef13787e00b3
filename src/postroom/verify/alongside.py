"""Check a change's other trees in a second workspace, while its own checks still run.

The results only go into the store. The assessment that follows finds them there, and runs whatever is missing.
"""

import os
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext, suppress
from dataclasses import replace

from postroom.sandbox.isolation import Contacts
from postroom.sandbox.model import Interrupted, Log
from postroom.verify.assessment import Assessment
from postroom.verify.check_workspace import HOME, CheckWorkspace
from postroom.verify.evidence.changes import Changes
from postroom.verify.evidence.model import Base
from postroom.verify.model import Verification
from postroom.verify.recipe import covers
from postroom.verify.verifier import Enclosure, Verifier

DELAY_S = 15.0
"""For a quicker check, a second workspace and its setup do not pay."""
FOLDER = "alongside"


def check_with_evidence(
    check: Callable[[Enclosure], Verification], verifier: Verifier, commit: str, base: Base
) -> Verification:
    """Return the result of `check`, which checks `commit`. If it passes, wait for the evidence that is under way."""
    workspace = verifier.workspace
    shell = verifier.shell
    if not (isinstance(workspace, CheckWorkspace) and shell.isolation.keeps_apart and (os.cpu_count() or 1) > 1):
        return check(nullcontext)
    cancelled = threading.Event()
    started = threading.Event()

    def gather() -> None:
        started.set()
        with suppress(Interrupted, OSError):  # the assessment gets the same error, and reports it
            _gather(_in_second_workspace(verifier, workspace, cancelled), commit, base)

    timer = threading.Timer(DELAY_S, gather)

    @contextmanager
    def after_setup() -> Iterator[None]:
        if not timer.ident:  # the checks start again if their workspace was damaged
            timer.start()
        yield

    try:
        verification = check(after_setup)
        timer.cancel()
        if started.is_set() and not (verification.failures or verification.edits):
            shell.log.announce("measuring coverage, and trying the tests without the fix")
            timer.join()  # each command has a deadline
        return verification
    finally:
        timer.cancel()
        cancelled.set()
        if timer.ident:
            timer.join()


def _in_second_workspace(verifier: Verifier, workspace: CheckWorkspace, cancelled: threading.Event) -> Verifier:
    first = verifier.shell
    assert first.isolation.home
    folder = first.isolation.home.parent / FOLDER
    isolation = replace(first.isolation, home=folder / HOME, contacts=Contacts())
    shell = replace(
        first,
        isolation=isolation,
        log=Log(),
        interruption=lambda: "ended" if cancelled.is_set() else first.interruption(),
    )
    return replace(verifier, workspace=workspace.another(folder, isolation), shell=shell, instruments={})


def _gather(verifier: Verifier, commit: str, base: Base) -> None:
    """Assess the change from its changed test files. For the checks without any, the base's results stand in."""
    changes = Changes.read(verifier.git, base.commit, commit, verifier.recipe)
    if not changes.all:
        return
    verifier.warm_caches(base.commit)
    results = dict(verifier.verify_base(base.commit).results)
    only = {}
    for check in verifier.recipe.checks:
        files = sorted(path for path in changes.new_texts if covers(check, path))
        if check.only and files:
            only[check.name] = files
    if only:
        results |= verifier.verify(commit, only=only).results
    Assessment(verifier, commit, Verification(results), base=base, compare=True).evidence()
