"""One review: the earlier findings, the reviewer's command for trying tests, and the verdict on its remarks.

`postroom verify --review` and a runner's `reviewer` use it through `reviewer.py`. A run that reviews a pull request
has a conversation already, and calls it directly.
"""

import shlex
import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from postroom.checking.findings import Finding
from postroom.checking.review import findings, instructions, opinions, task
from postroom.checking.review.answer import Remark
from postroom.checking.review.findings import failed_review, recheck_findings
from postroom.checking.review.intake import Refused, ReviewTest, take_test
from postroom.checking.review.reproduction import Outcome, Reproducer
from postroom.core.markdown import fenced
from postroom.core.scratch import ScratchFolder
from postroom.git.listings import Listings
from postroom.sandbox.channel import Channel
from postroom.sandbox.cleanup import beside_command
from postroom.sandbox.model import Interrupted
from postroom.sandbox.shell import Shell

MAX_TESTS = 10
POLL_S = 0.1
_UNEXPLAINED = "The reviewer ended before it could explain this test, so the difference may be intended."
_VERDICTS = {
    "reproduced": "reproduces a regression",
    "example": "is an opinion with an example",
    "passes": "shows no regression",
    "unconfirmed": "shows nothing",
}


class Confirmation(NamedTuple):
    """What has become of the remarks that have a test."""

    findings: list[Finding]
    feedback: str
    """Tells the reviewer why some are not confirmed."""


class _Tried(NamedTuple):
    name: str
    test: ReviewTest | None
    outcome: Outcome

    def describe(self) -> str:
        verdict = _VERDICTS[self.outcome.status] if self.test else "is refused"
        return f"The test {self.name} {verdict}: {self.outcome.reason}."

    def explain(self) -> str:
        parts = [self.describe()]
        if self.outcome.output:
            parts.append(fenced(self.outcome.output))
        if self.outcome.base_output:
            parts += ["On the base:", fenced(self.outcome.base_output)]
        return "\n".join(parts)


class ReviewSession:
    """Takes tests from the workspace of `shell`. In the sandbox, the reviewer may try them during its turn."""

    def __init__(self, reproducer: Reproducer, shell: Shell, earlier: Sequence[Finding]) -> None:
        """Give the workspace the base's instruction files, and run the earlier tests. Raise OSError."""
        self._reproducer = reproducer
        change = reproducer.checked.change
        self._replaced = instructions.restore(
            shell, reproducer.verifier.git, base=change.base.commit, commit=change.commit
        )
        self.earlier = recheck_findings(earlier, reproducer)
        self.shell = shell
        """For the reviewer's turns."""
        self._folder = ScratchFolder("review")
        self._channel = None
        self._last_tries: dict[str, Outcome] = {}
        if shell.isolation.config.sandbox:
            self._channel = Channel(Path(self._folder.name).resolve(), "try")
            self.shell = replace(shell, area=shell.area._replace(writable=[*shell.area.writable, self._channel.folder]))

    def close(self) -> None:
        self._folder.cleanup()

    def list_rules(self, *, may_write: bool = True) -> list[str]:
        rules = [task.GOAL]
        if self._replaced:
            rules.append(task.BASE_INSTRUCTIONS)
        if not (may_write and self._reproducer.suites):
            return [*rules, task.WITHOUT_TESTS]
        rules.append(task.WITH_TESTS)
        if self._channel:
            rules.append(task.TRY.format(command=shlex.quote(str(self._channel.command))))
        return rules

    @contextmanager
    def serving(self) -> Iterator[None]:
        """Answer the reviewer's command until the block ends, which cancels an unfinished call."""
        ended = threading.Event()
        thread = threading.Thread(target=self._serve, args=[ended])
        thread.start()
        try:
            yield
        finally:
            ended.set()
            thread.join()

    def confirm(self, remarks: Sequence[Remark]) -> Confirmation:
        """Judge the tests that the remarks name, as they are in the workspace now.

        A remark is dropped only if its test passes on the change.
        """
        verifier = self._reproducer.verifier
        try:
            results = self._try([remark.test for remark in remarks], self._reproducer.judge)
        except OSError as error:
            failure = failed_review(verifier.sanitize(f"its tests cannot run: {error}"))
            return Confirmation([failure, *opinions.of_opinions(remarks)], "")
        known = [findings.test_of(finding) for finding in self.earlier]
        confirmed = []
        unconfirmed = []
        problems = []
        for remark, tried in zip(remarks, results, strict=True):
            verifier.shell.log.announce(tried.describe())
            if not (tried.test and tried.outcome.status in findings.CONFIRMED):
                problems.append(tried.explain())
                if tried.outcome.status != "passes":
                    unconfirmed.append(opinions.of_opinion(remark, tried.outcome.reason))
            elif tried.test not in known:
                opinion = opinions.of_opinion(remark)
                confirmed.append(findings.with_failing_test(opinion, tried.test, tried.outcome, self._reproducer))
        confirmed.sort(key=lambda finding: finding.kind != "review_reproduced")
        standing = [*confirmed, *opinions.join_surplus(unconfirmed)]
        if refuted := len(problems) - len(unconfirmed):
            standing.append(Finding("review_unconfirmed", count=refuted))
        feedback = task.NOT_CONFIRMED.format(problems="\n\n".join(problems)) if problems else ""
        return Confirmation(standing, feedback)

    def salvage(self) -> list[Finding]:
        """Judge the tests that a reviewer has tried with success, if it has ended without an answer."""
        paths = [path for path, outcome in self._last_tries.items() if outcome.status == "reproduced"]
        confirmation = self.confirm([Remark(_UNEXPLAINED, test=path) for path in paths])
        return [finding for finding in confirmation.findings if finding.kind != "review_opinion"]

    def _serve(self, ended: threading.Event) -> None:
        channel = self._channel
        while channel and not ended.wait(POLL_S):
            with suppress(OSError, Interrupted):  # if the reviewer damages the folder, its tests run after the turn
                if request := channel.take():
                    channel.answer(request, self._answer(request.arguments, ended))

    def _answer(self, names: Sequence[str], ended: threading.Event) -> str:
        verifier = self._reproducer.verifier
        with beside_command(), verifier.shell.log.in_background() as log:
            verifier = replace(verifier, shell=verifier.shell.in_background(log, ended))
            try:
                results = self._try(names, replace(self._reproducer, verifier=verifier).try_once)
            except OSError as error:
                return verifier.sanitize(f"The tests cannot run: {error}")
        self._last_tries |= {tried.test.path: tried.outcome for tried in results if tried.test}
        return "\n\n".join(tried.explain() for tried in results)

    def _try(self, names: Sequence[str], run: Callable[[Sequence[ReviewTest]], list[Outcome]]) -> list[_Tried]:
        tests: dict[int, ReviewTest] = {}
        outcomes: dict[int, Outcome] = {}
        for position, name in enumerate(names):
            try:
                tests[position] = self._take(name, beside=list(tests.values()))
            except Refused as reason:
                outcomes[position] = Outcome("unconfirmed", str(reason))
        outcomes.update(zip(tests, run(list(tests.values())), strict=True))
        return [_Tried(name, tests.get(position), outcomes[position]) for position, name in enumerate(names)]

    def _take(self, name: str, *, beside: Sequence[ReviewTest]) -> ReviewTest:
        if len(beside) >= MAX_TESTS:
            raise Refused(f"at most {MAX_TESTS} tests are run")
        test = take_test(name, self.shell, self._reproducer.verifier.recipe, tracked=self._tracked)
        earlier = {finding.test_file: finding.test_source for finding in self.earlier if finding.test_source}
        if test in beside or earlier.get(test.path, test.source) != test.source:
            raise Refused("another remark has that file, and each needs its own")
        return test

    @cached_property
    def _tracked(self) -> set[str]:
        return set(Listings(self._reproducer.verifier.git).entries(self._reproducer.checked.change.commit))
