"""Read the verdicts that earlier checks of a repository have left in its history."""

from collections.abc import Sequence
from pathlib import Path

from postroom.checking.change.api import History
from postroom.checking.findings import MAX_NAME, MAX_PATHS
from postroom.checking.recipes.api import Project, Recipe
from postroom.checking.steps.api import find_present
from postroom.core.check_requests import Handover, KnownCheck
from postroom.git.repository import Repository
from postroom.terminal.checker.launch.start import Launch


def describe_check(launch: Launch, git: Repository, commit: str, predecessors: Sequence[Handover]) -> KnownCheck:
    """Return what any check of this repository has seen on a commit, or on its newest ancestor."""
    history, check = _open_history(launch, git)
    last = history.find_last_verdict(check, git, commit)
    if not last:
        return KnownCheck(command=launch.shown_command)

    # That ancestor may lack a predecessor that has repaired a test, and the test has to stay repaired.
    failures = list(last.old_failures)
    for earlier in find_present(git, [handover.work.commit for handover in predecessors if handover.work.commit]):
        seen = history.read(check, git.tree_of(earlier))
        if seen.has_verdict:
            failures = [name for name in failures if name in seen.old_failures]
    return KnownCheck(
        command=launch.shown_command,
        usual_s=round(last.duration_s, 1),
        failing=len(failures),
        known_failures=[name[:MAX_NAME] for name in failures[:MAX_PATHS]],
    )


def has_verdict_on(launch: Launch, git: Repository, commit: str) -> bool:
    history, check = _open_history(launch, git)
    return history.read(check, git.tree_of(commit)).has_verdict


def _open_history(launch: Launch, git: Repository) -> tuple[History, str]:
    """Return the history, and the name that the command has in it."""
    recipe = Recipe.of(Project(check=launch.command, directory=launch.subfolder))
    [check] = recipe.checks
    return History(Path(launch.sandbox.data), git.folder, recipe, launch.confinement.conditions), check.name
