"""Name the checks of a commit's CI that a recipe does not run. Nothing is checked out or executed."""

import re
from collections.abc import Iterator
from posixpath import join

from postroom.detect import ci
from postroom.detect.candidates.folder import Folder
from postroom.detect.ci.commands import Command, ResolvedJob
from postroom.detect.ci.model import Notes
from postroom.detect.ci.roles import examine
from postroom.detect.ci.steps import provisions, runs_in_container
from postroom.detect.commit_folder import open_commit
from postroom.detect.parts import folder_of, is_within
from postroom.detect.proof import arguments, ci_steps
from postroom.git.listings import Listings
from postroom.git.repository import Git
from postroom.verify.recipe import Recipe

_SHARD = re.compile(r"--(test-)?shard[= ]\S+")


def list_omitted_checks(git: Git, recipe: Recipe) -> list[str]:
    """Return the commands, actions and unread jobs of the base's CI that may check a change, and that do not run."""
    entries = Listings(git).entries(recipe.base)
    root = open_commit(git, entries)
    unread = Notes()
    names: list[str] = []
    jobs = ci.read_all(root, entries, unread)
    checks_before_merge = any(not job.definition.is_after_merge for job in jobs)
    for job in jobs:
        has_known_check = any(command.purpose.role in ("test", "lint", "browser") for command in job.commands)
        if has_known_check or not (checks_before_merge and job.definition.is_after_merge):
            names += _list_in_job(job, recipe, root)
    return list(dict.fromkeys([*names, *unread.names]))


def _list_in_job(job: ResolvedJob, recipe: Recipe, root: Folder) -> Iterator[str]:
    if ci_steps.deploys(job) and not ci_steps.checks_changes(job):
        return
    for command in job.commands:
        is_check = command.purpose.role != "deploy" and not (provisions(command) or ci_steps.is_housekeeping(command))
        if not is_check or ci_steps.is_elsewhere(command, recipe.directory):
            continue
        may_test_elsewhere = runs_in_container(command) and bool(ci_steps.unit_test_calls(command))
        if ci_steps.is_used(command, recipe, root) and not may_test_elsewhere:
            continue
        if _has_its_tests(recipe, command, root):
            yield from ci_steps.find_unused_linters(command, recipe, root)
        else:
            yield ci_steps.name_of(command.text)
    for step in job.definition.foreign_steps:
        if not ci_steps.is_elsewhere(step, recipe.directory):
            yield ci_steps.name_of(step.script)
    yield from job.definition.actions


def _has_its_tests(recipe: Recipe, command: Command, root: Folder) -> bool:
    """Return whether a check calls a step's test runners in other words, or for all of its shards or paths at once."""
    calls = "\n".join(ci_steps.unit_test_calls(command))
    if not calls or runs_in_container(command):
        return False
    wanted = arguments.words_of(calls)
    unsharded = arguments.words_of(_SHARD.sub("", calls))
    whole = {word for word in unsharded if not root.exists(join(command.directory, word))}
    for check in recipe.checks:
        script = examine(check.command, folder_of(root, check.directory)).text
        words = arguments.words_of("\n".join(arguments.runner_calls(script)))
        if is_within(command.directory, check.directory) and words in (wanted, unsharded, whole):
            return True
    return False
