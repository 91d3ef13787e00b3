"""Find the new migrations that no check runs. No I/O."""

import re
from collections.abc import Iterator

from postroom.checking.coverage.languages import is_migration
from postroom.checking.coverage.measuring import is_as_good
from postroom.checking.evidence.mutation import MARKER
from postroom.checking.evidence.observations import Observations
from postroom.checking.execution.flaky import count_failures
from postroom.checking.execution.runs import Run, Tree
from postroom.checking.findings import Finding
from postroom.checking.model import CheckResult

MAX_RUNS = 5
_CRASH_CODE = 97
_BREAK = re.compile(f'{MARKER}|(?<!")planted by Postroom')


def list_runs(seen: Observations) -> Iterator[Run]:
    """Break each one that the hooks have not seen running, as in `prepare` or in a program without hooks."""
    only = seen.head.with_prerequisites(_list_checks(seen), list(seen.head.results))
    for path in _list_unseen(seen)[:MAX_RUNS]:
        yield Run(Tree.MIGRATION, dict.fromkeys(only, ()), broken=[path])


def about_migrations(seen: Observations) -> list[Finding]:
    unknown = set(_list_unseen(seen))
    not_run: set[str] = set()
    for run, results, error in seen.history:
        if run.tree is Tree.MIGRATION and not error:
            pairs = [(results[name], seen.head.results[name]) for name in _list_checks(seen)]
            if all(is_as_good(result, usual) for result, usual in pairs):
                not_run.update(run.broken)
            elif any(_has_met_break(result, usual) for result, usual in pairs):
                unknown.difference_update(run.broken)
    findings = [Finding.about("migration_not_run", not_run), Finding.about("migration_unobserved", unknown - not_run)]
    return [finding for finding in findings if finding.paths]


def _has_met_break(result: CheckResult, usual: CheckResult) -> bool:
    """Any other failure may be that of a linter, which has only read the file."""
    has_new_failures = bool(count_failures(result) - count_failures(usual))
    has_crashed = result.command.code == _CRASH_CODE or bool(_BREAK.search(result.command.tail))
    return result.step == "prepare" or has_new_failures or has_crashed


def _list_unseen(seen: Observations) -> list[str]:
    """Tools import migrations that they do not apply, so only the lines of functions count."""
    changes = seen.facts.changes
    paths = {path for path, change in changes.code.items() if change.status == "A" and is_migration(path)}
    for result in seen.head.results.values():
        paths.difference_update(result.migrations)
    if paths:
        paths -= {file.path for file in seen.survey_lines().account() if file.run != file.on_import}
    old_blobs = set(changes.old_files.values())
    return sorted(path for path in paths if changes.code[path].new.id not in old_blobs)  # the others have only moved


def _list_checks(seen: Observations) -> list[str]:
    return [name for name, result in seen.head.results.items() if not (result.is_linter and result.is_runner_alone)]
