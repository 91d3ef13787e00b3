"""`postroom verify --review`: choose the program, say who pays, and let it review the checked change."""

import shutil
from collections.abc import Sequence
from dataclasses import replace
from os.path import abspath
from pathlib import Path, PurePath

from postroom.checking.change.check import CheckedChange
from postroom.checking.change.verification import lock_workspace
from postroom.checking.configuration import Configuration
from postroom.checking.detect.journal import recipes_folder
from postroom.checking.detect.model import Budget
from postroom.checking.findings import Finding
from postroom.checking.outcome import CannotCheck
from postroom.checking.review import findings, opinions, task
from postroom.checking.review.execution import commit_test
from postroom.checking.review.findings import failed_review
from postroom.checking.review.reproduction import Reproducer
from postroom.checking.review.reviewer import Reviewer, reviewing_program
from postroom.checking.standalone.model import Revisions, VerifyOptions
from postroom.checking.standalone.model_access import ModelAccess
from postroom.core.dialog import Dialog
from postroom.core.fingerprint import digest
from postroom.git.patches import compare
from postroom.git.repository import Repository
from postroom.programs import KNOWN
from postroom.programs.action_log import ActionLog
from postroom.sandbox.config import SandboxConfig
from postroom.sandbox.progress import Progress


class _ReviewProgress(Progress):
    """Shows the outcome of each test whole. A step's name would be cut."""

    def announce(self, step: str) -> None:
        self.report("part", step)


class BranchReview:
    """The review of one call. `announce` comes before the checks, so that nobody has to wait for its question."""

    def __init__(
        self, options: VerifyOptions, configuration: Configuration, config: SandboxConfig, dialog: Dialog
    ) -> None:
        name, arguments = _choose_program(options.program, configuration)
        program = reviewing_program(name, arguments, config)
        self._name = PurePath(name).name
        self._reviewer = Reviewer(program, Budget(options.review_usd, options.review_minutes))
        self._access = ModelAccess(program=program, configuration=configuration, config=config)
        self._shares_login = options.share_login
        self._config = config
        self._git = Repository(config.repository)
        self._dialog = dialog
        self._obstacle = ""

    def announce(self) -> None:
        budget = self._reviewer.budget
        self._dialog.say(
            f"After the checks, {self._name} reviews the change, with {self._access.payer}. It stops after "
            f"{budget.minutes:g} minutes, or when it has reported a cost of ${budget.usd:g}."
        )
        if self._reviewer.program.is_known and not self._config.sandbox:
            self._dialog.warn("outside the sandbox, the reviewer may only read, so it cannot prove its remarks")
        self._obstacle = self._access.find_obstacle(self._dialog, is_agreed=self._shares_login)
        if self._obstacle:
            self._dialog.warn(f"there will be no review, since {self._obstacle}")

    def run(self, checked: CheckedChange, revisions: Revisions) -> list[Finding]:
        if self._obstacle:
            return [failed_review(self._obstacle)]
        self._dialog.say(f"{self._name} is reviewing {revisions.name}:")
        try:
            with self._dialog.waiting("waiting for the reviewer"), lock_workspace(self._config, is_quarantined=True):
                return self._review(checked, revisions)
        except OSError as error:
            return [failed_review(checked.verifier.sanitize(str(error)))]
        finally:
            cost = self._reviewer.usage.describe_cost()
            self._dialog.say(f"The review cost {cost}." if cost else "The review's cost is unknown.")

    def save_tests(self, reviewed: Sequence[Finding], commit: str) -> list[Path]:
        """Write a patch for each failing test, outside the user's clone."""
        folder = recipes_folder(self._config) / "reviews"
        folder.mkdir(exist_ok=True)
        files = []
        for test in [findings.test_of(finding) for finding in reviewed if finding.test_source]:
            diff = compare(self._git, commit, commit_test(self._git, commit, test), task.MAX_DIFF_BYTES)
            file = folder / f"{PurePath(test.path).stem}-{digest(test)[:6]}.patch"
            file.write_bytes(diff.patch.encode())
            files.append(file)
        return files

    def _review(self, checked: CheckedChange, revisions: Revisions) -> list[Finding]:
        head = revisions.head
        fork = self._git("merge-base", revisions.base.commit, head)
        messages = self._git("log", "--reverse", "--no-merges", "--no-show-signature", "--format=%B", f"{fork}..{head}")
        description = opinions.shorten(f"{revisions.description}\n\n{messages}".strip())
        material = task.describe_change(self._git, fork, head, description)

        def show(action: str) -> None:
            self._dialog.progress("step", shell.sanitize(f"reviewer: {action}"))

        log = _ReviewProgress(self._dialog.progress)
        verifier = replace(checked.verifier, shell=replace(checked.verifier.shell, log=log))
        checkout = self._reviewer.check_out(verifier, head, base=revisions.base.commit)
        with self._access.granted(checkout) as shell:
            shell = replace(shell, log=ActionLog(self._reviewer.program, show))
            return self._reviewer.review(Reproducer(checked, verifier), shell, material)


def _choose_program(named: str | None, configuration: Configuration) -> tuple[str, list[str]]:
    """Return the named program, the runner's reviewer, its agent, or the first that is installed, with arguments."""
    runner = configuration.runner
    candidates = list(KNOWN)
    if named:
        candidates = [abspath(named) if "/" in named else named]
    elif runner and runner.reviewer:
        candidates = [runner.reviewer]
    elif runner and PurePath(runner.program).name in KNOWN:
        candidates = [runner.program]
    for name in filter(shutil.which, candidates):
        return name, runner.reviewer_arguments if runner and name == (runner.reviewer or runner.program) else []
    hint = "install an agent program, or name one with --program"
    raise CannotCheck(f"there is no program to review with: {', '.join(candidates)} cannot be found", hint=hint)
