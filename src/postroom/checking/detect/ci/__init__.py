"""Learn from a project's CI how it is tested and linted. Nothing is executed. See docs/checking/setup.md."""

from collections.abc import Collection, Iterable

from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.detect.ci import github, gitlab
from postroom.checking.detect.ci.commands import ResolvedJob, resolve
from postroom.checking.detect.ci.model import Notes, Unusable
from postroom.checking.detect.ci.steps import provisions
from postroom.checking.recipes.ci_record import OTHER_CI_PATHS
from postroom.checking.testing import scripts


def read_all(root: Folder, tracked: Collection[str], notes: Notes) -> list[ResolvedJob]:
    """Return the jobs that run for a change, other than Postroom's own."""
    for path in sorted(path for path in tracked if path.startswith(OTHER_CI_PATHS)):
        notes.leave_out(path, "its format is not read")
    jobs: list[ResolvedJob] = []
    for system in (github, gitlab):
        for file in sorted(filter(system.FILES.fullmatch, tracked)):
            try:
                definitions = system.read(root, file, notes)
            except Unusable as error:
                notes.leave_out(file, str(error))
                continue
            for definition in definitions:
                try:
                    job = resolve(definition, root)
                except Unusable as error:
                    notes.leave_out(definition.title, str(error))
                    continue
                if not _only_runs_postroom(job):
                    jobs.append(job)
    return jobs


def usable(jobs: Iterable[ResolvedJob], notes: Notes) -> list[ResolvedJob]:
    """Return the jobs from which the rules may take tests and linters."""
    kept = []
    for job in jobs:
        roles = {command.purpose.role for command in job.commands}
        deployments = (command.purpose.text for command in job.commands if command.purpose.role == "deploy")
        if not (roles & {"test", "lint", "browser"} or any(map(scripts.runs_tests, deployments))):
            continue
        if job.deploys:
            notes.leave_out(job.definition.title, "it deploys or publishes")
        elif roles & {"test", "lint"}:
            kept.append(job)
    return kept


def find_tested(jobs: Iterable[ResolvedJob]) -> set[tuple[str, str]]:
    """Return the folders in which tests run, each with a language."""
    tested = set()
    for job in jobs:
        for command in job.commands:
            if command.purpose.role == "test":
                tested |= {(command.directory, language) for language in command.purpose.languages}
    return tested


def _only_runs_postroom(job: ResolvedJob) -> bool:
    has_unread_checks = job.definition.actions or job.definition.foreign_steps
    return job.runs_postroom and not has_unread_checks and all(map(provisions, job.commands))
