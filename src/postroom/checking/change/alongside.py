"""Beside a change's slow checks, follow the plan for its test files in a second workspace.

This decides nothing. The results go into the store, where the plan for the whole checks then finds them.
"""

import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace

from postroom.checking.change.decide import next_run
from postroom.checking.change.perform import perform, read_facts
from postroom.checking.evidence.changes import Changes
from postroom.checking.evidence.facts import ChangeToCheck
from postroom.checking.evidence.observations import Observations
from postroom.checking.execution.runs import FinishedRun, Tree
from postroom.checking.execution.verifier import Verifier
from postroom.checking.recipes.recipe import covers
from postroom.checking.testing.scripts import only_lints
from postroom.checking.workspaces.check_workspace import CheckWorkspace
from postroom.sandbox.model import Interrupted

DELAY_S = 15.0
"""For a quicker check, a second workspace and its setup do not pay."""
MIN_IDLE_CORES = 0.8
"""With less, the second workspace would slow down the checks, and could make their tests time out."""
FOLDER = "alongside"


@contextmanager
def gathering_alongside(verifier: Verifier, change: ChangeToCheck) -> Iterator[None]:
    """Enclose the checks of a change. What is unfinished at their end is given up."""
    workspace = verifier.workspace
    if not (isinstance(workspace, CheckWorkspace) and verifier.shell.isolation.keeps_apart):
        yield
        return
    cancelled = threading.Event()

    def gather() -> None:
        while not (workspace.is_checking or cancelled.wait(0.2)):
            pass
        if cancelled.wait(DELAY_S) or _count_idle_cores() < MIN_IDLE_CORES:
            return
        with suppress(Interrupted, OSError), verifier.shell.log.in_background() as log:  # the plan gets it again
            second = verifier.in_other_workspace(FOLDER)
            _follow_plan(replace(second, shell=second.shell.in_background(log, cancelled)), change)

    thread = threading.Thread(target=gather)
    thread.start()
    try:
        yield
    finally:
        cancelled.set()
        thread.join()


def _count_idle_cores() -> float:
    import psutil  # not needed before the first command has ended

    return sum(1 - percent / 100 for percent in psutil.cpu_percent(interval=0.5, percpu=True))


def _follow_plan(verifier: Verifier, change: ChangeToCheck) -> None:
    changes = Changes.read(verifier.git, change.base.commit, change.commit, verifier.recipe)
    only = {}
    for check in verifier.recipe.checks:
        files = sorted(path for path in changes.new_texts if covers(check, path))
        if files and changes.code and not only_lints(check.command):
            only[check.name] = files
    if not only:
        return
    verifier.run(change.base.commit, only={})  # fills this workspace's caches
    facts = read_facts(verifier, change, verifier.verify(change.commit, only=only))
    recipe = replace(facts.recipe, entries=[entry for entry in facts.recipe.entries if entry.name in only])
    seen = Observations(replace(facts, recipe=recipe, sources=(), stored_on_base=list(only)))
    while run := next_run(seen, wants_evidence=True):
        if run.tree in (Tree.OLD_TESTS, Tree.WITHOUT_FIX) and all(run.only.values()):
            seen = seen.after(perform(run, verifier, facts))
        else:
            seen = seen.after(FinishedRun(run, {}, "it is left to the first workspace"))
