"""Learn from a project's CI how it is tested and linted. Nothing is executed. See docs/reference/trial.md."""

from collections.abc import Collection, Iterable

from postroom.detect.candidates.folder import Folder
from postroom.detect.ci import github, gitlab
from postroom.detect.ci.commands import ResolvedJob, resolve
from postroom.detect.ci.model import Notes, Unusable
from postroom.detect.ci.steps import provisions
from postroom.verify.ci_record import OTHER_CI_PATHS
from postroom.verify.testing import scripts


def read(root: Folder, tracked: Collection[str], notes: Notes) -> list[ResolvedJob]:
    """Return the jobs that test or lint a change."""
    return usable(read_all(root, tracked, notes), notes)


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
        try:
            if _checks_changes(job):
                kept.append(job)
        except Unusable as error:
            notes.leave_out(job.definition.title, str(error))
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


def _checks_changes(job: ResolvedJob) -> bool:
    """Return whether a job tests or lints. Raise Unusable if it does, but must not run here."""
    roles = {command.purpose.role for command in job.commands}
    deployments = (command.purpose.text for command in job.commands if command.purpose.role == "deploy")
    if not (roles & {"test", "lint", "browser"} or any(map(scripts.runs_tests, deployments))):
        return False
    if job.definition.deploys or "deploy" in roles:
        raise Unusable("it deploys or publishes")
    return bool(roles & {"test", "lint"})
