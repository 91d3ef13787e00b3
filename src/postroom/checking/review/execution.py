"""Run a reviewer's test file on one commit, in the clean checkout."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace

from postroom.checking.evidence.tally import Tally, Test
from postroom.checking.execution.verifier import Verifier
from postroom.checking.model import CheckResult, Instrument
from postroom.checking.review.intake import ReviewTest
from postroom.checking.testing.model import SuiteReport
from postroom.checking.workspaces.check_workspace import CheckWorkspace
from postroom.git.edits import commit_with
from postroom.git.repository import Git

TIME_LIMIT_S = 300
MAX_OUTPUT = 3000


class FileResult:
    """What one run shows about one test file. Other files may have run too, as in a Go package."""

    def __init__(self, test: ReviewTest, result: CheckResult) -> None:
        self.result = result
        report = result.report or SuiteReport([], [], is_partial=True)
        cases = [case for case in report.cases if case.file in (test.path, "")]
        self._tally = Tally(report._replace(cases=cases), {test.path: test.source})
        self._tests = {name: counts for name, counts in self._tally.tests.items() if name.file == test.path}
        self.is_unloaded = bool(report.unloaded) and not self._tests
        self.hangs = result.step == "check" and result.command.was_cut_off

    @property
    def is_collected(self) -> bool:
        """Whether the check has run the file, or has tried to."""
        return bool(self._tests) or self.is_unloaded or self.hangs

    @property
    def failing(self) -> set[Test]:
        return {name for name, counts in self._tests.items() if counts.bad}

    @property
    def passing(self) -> set[Test]:
        return {name for name, counts in self._tests.items() if counts.passed and not counts.bad}

    @property
    def passes(self) -> bool:
        return bool(self.passing) and not (self.failing or self._tally.flaky)

    @property
    def fails(self) -> bool:
        return bool(self.failing) or self.is_unloaded or self.hangs

    @property
    def lacks_code(self) -> bool:
        """Whether it fails before any assertion, as for lack of a module or a function."""
        failures = [self._tests[name] for name in self.failing]
        return self.is_unloaded or (bool(failures) and all(counts.lacking_api for counts in failures))

    @property
    def output(self) -> str:
        command = self.result.command
        if self.hangs:
            return f"The test did not finish: {command.failure}"
        if not self.fails:
            return command.tail
        text = self._tally.messages(self.failing, with_unloaded=self.is_unloaded)
        return text if len(text) <= MAX_OUTPUT else f"{text[:MAX_OUTPUT]}\n[cut]"

    def agrees_with(self, other: "FileResult") -> bool:
        return (self.passes, self.fails, self.failing) == (other.passes, other.fails, other.failing)


class Side:
    """A commit that is set up in the verifier's workspace. The log calls it `name`."""

    def __init__(self, verifier: Verifier, commit: str, name: str) -> None:
        self._verifier = verifier
        self._commit = commit
        self._name = name

    def run(
        self, test: ReviewTest, check: str, *, limit_s: int = TIME_LIMIT_S, instrument: Instrument | None = None
    ) -> FileResult:
        verifier = replace(self._verifier, check_limit_s=limit_s, instruments={check: instrument} if instrument else {})
        commit = commit_test(verifier.git, self._commit, test)
        verification = verifier.run(commit, name=f"{self._name}, with only {test.path}", only={check: [test.path]})
        return FileResult(test, verification.results[check])


@contextmanager
def open_side(verifier: Verifier, commit: str, name: str) -> Iterator[Side]:
    """Yield a commit whose one setup serves all tests, or raise OSError."""
    workspace = verifier.workspace
    assert isinstance(workspace, CheckWorkspace)
    workspace.checkout(commit, verifier.recipe, is_narrowed=True)
    if not workspace.is_set_up:
        for _, failure in verifier.set_up(name):
            raise OSError(f"on {name}, {failure.reason}")
    with workspace.keeping_setup():
        yield Side(verifier, commit, name)


def commit_test(git: Git, parent: str, test: ReviewTest) -> str:
    blob = git("hash-object", "-w", "--no-filters", "--stdin", stdin=test.source)
    return commit_with(git, parent, {test.path: f"100644 {blob}"}, "Add a reviewer's test")
