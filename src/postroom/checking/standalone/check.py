"""Check a branch of any clone. It may be a stranger's, so it gets what a fork's code gets in a run."""

import os
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass, field, replace
from functools import cache, cached_property
from pathlib import Path

from postroom.checking.change.check import CheckedChange
from postroom.checking.change.report import ChangeReport
from postroom.checking.change.verification import lock_workspace, open_change
from postroom.checking.configuration import Configuration
from postroom.checking.detect.journal import recipes_folder
from postroom.checking.detect.model import TrialOutcome
from postroom.checking.detect.omissions import with_omissions
from postroom.checking.outcome import CannotCheck, Cause, Outcome
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.recipes.resolution import resolve_recipe
from postroom.checking.standalone.attempt import Attempt, assess, has_edited_tests, show_results
from postroom.checking.standalone.model import Revisions, VerifyOptions
from postroom.checking.standalone.recipes import RecipeChooser
from postroom.checking.standalone.revisions import find_revisions
from postroom.checking.standalone.timing import StepTimer
from postroom.checking.testing.commands import one_line
from postroom.core.dialog import Dialog
from postroom.core.file_locks import take_turn
from postroom.core.folders import size
from postroom.core.text import some_of
from postroom.errors import Invalid
from postroom.git.repository import Repository
from postroom.sandbox import bubblewrap, quarantine
from postroom.sandbox.config import Environment, SandboxConfig
from postroom.sandbox.progress import Progress
from postroom.sandbox.registries import consent
from postroom.sandbox.transcript import Transcript

_FOR_BLIND_CHECK = (
    "add a test that calls the changed code, or give --check a command that runs the tests on this checkout's code, "
    "and exits with their result"
)
_FOR_BROKEN_BASE = "repair the base or this machine, or name other commands with --setup and --check"
_FOR_KILLED_CHECK = "look for a test that hangs, raise `command_limit_s`, or give this machine more memory"
_FOR_NO_TESTS = "add a test, or give --check a command that runs the tests to their end"
_HINTS = {
    Cause.CHANGE: "the tests run to their end on the base, so look for what in the change stops them",
    Cause.SHARED_STATE: "reset the database or free the port that the tests use, and try again",
    Cause.OTHER_CODE: "let the tests start their own server on a free port, or update the submodule, and try again",
}
_JOB_FILES = ("GITHUB_ENV", "GITHUB_OUTPUT", "GITHUB_PATH", "GITHUB_STATE", "GITHUB_STEP_SUMMARY")
"""Some test runners write to these, which would fail in the sandbox."""


@dataclass(kw_only=True)
class BranchCheck:
    """One call of `postroom verify`."""

    git: Repository
    options: VerifyOptions
    configuration: Configuration
    dialog: Dialog
    timer: StepTimer
    before_review: Callable[[ChangeReport], None] = lambda report: None
    """Gets the report while a review is still to come."""
    patches: list[Path] = field(default_factory=list)
    """After `run`, a file for each of the reviewer's failing tests."""
    _agreed_logins: list[str] = field(default_factory=list)

    @property
    def login_hint(self) -> str:
        """What to do about a registry's login that has made a command fail, or ""."""
        if hosts := sorted(self._transcript.withheld):
            return " ".join(["repeat the command with", *(f"--registry-login={host}" for host in hosts)])
        return "correct the registry's settings as said above" if self._transcript.login_advice else ""

    def run(self) -> ChangeReport:
        """Return the report, or raise CannotCheck or OSError."""
        withheld = self.configuration.withheld
        revisions = find_revisions(self.git, self.options, self.configuration, self.dialog)
        if self._obstacle and not self.dialog.may_ask:
            hint = "if you trust the change with all your rights, add --no-sandbox"
            raise CannotCheck(f"there is no sandbox: {self._obstacle}", hint=hint)
        if self._obstacle:
            self.dialog.say(f"There is no sandbox: {self._obstacle}")
        if withheld:
            self.dialog.warn(f"the checks do not get the runner's `copy` files: {some_of(withheld)}")
        if self._config.sandbox:
            self._require_logins()
        review = None
        if self.options.review:
            from postroom.checking.standalone.review import BranchReview  # slow to load

            review = BranchReview(self.options, self.configuration, self._config, self.dialog)
            review.announce()

        with self._take_turn():
            attempt = self._check(revisions)
            report = attempt.report
            if not review:
                return report
            self.before_review(report)
            reviewed = review.run(attempt.checked, revisions)
            self.patches = review.save_tests(reviewed, attempt.checked.change.commit)
        return replace(report, findings=[*report.findings, *reviewed])

    def _require_logins(self) -> None:
        variables = {**os.environ, **self._environment.variables}
        try:
            consent.require_logins(self.options.registry_logins, variables, self.configuration.sandbox.registry_logins)
        except Invalid as error:
            raise CannotCheck(str(error), hint=error.hint) from None

    def _check(self, revisions: Revisions) -> Attempt:
        """Check the change, and again after each new host, better recipe or granted login."""
        chooser = None
        while True:
            try:
                chooser = chooser or self._choose(revisions)
                attempt = self._attempt(revisions, chooser)
                if not attempt:
                    continue
                if not (attempt.checked.verification.failures and self._ask_for_logins()):
                    return attempt
            except CannotCheck as error:
                self._show_transcript()
                if not self._ask_for_logins():
                    error.hint = self.login_hint or error.hint
                    raise
            chooser = None  # with the login, another guess may install

    def _show_transcript(self) -> None:
        if self._transcript.has_output:
            self.dialog.say("The commands' whole output is in:")
            self.dialog.quote(str(self._transcript.file))

    def _ask_for_logins(self) -> bool:
        hosts = sorted(self._transcript.withheld.difference(self._agreed_logins))
        if not (hosts and self.dialog.may_ask):
            return False
        self.dialog.say(consent.TERMS)
        if not self.dialog.confirm(f"Try again with your login for {', '.join(hosts)}?", default=False):
            return False
        self._agreed_logins += hosts
        self._transcript.withheld.clear()
        self._transcript.login_advice.clear()
        return True

    def _choose(self, revisions: Revisions) -> RecipeChooser:
        if self._config.sandbox and self._config.registry_logins:
            self.dialog.say(f"Downloads from {', '.join(self._config.registry_logins)} get your login.")
        flags = {"setup": self.options.setup, "check": self.options.check}
        given = {name: command for name, command in flags.items() if command is not None}
        base = revisions.base.commit
        recipe = resolve_recipe(Project.read(self.git, base), self.configuration.commands, flags=given, base=base)
        runner = self.configuration.runner
        knows_hosts = bool(runner and runner.sandbox and runner.model_fields_set & {"sandbox", "allow_hosts"})
        chooser = RecipeChooser(
            git=self.git,
            base=revisions.base,
            recipe=recipe,
            completes=self.options.check is not None,
            is_own_work=self.options.ref is None,
            learns_hosts=self._config.sandbox and not knows_hosts,
            configuration=self.configuration,
            config=self._config,
            environment=self._environment,
            redetect=self.options.redetect,
            dialog=self.dialog,
            progress=self.timer.progress,
            transcript=self._transcript,
            approve=self._approve,
        )
        chooser.choose()
        return chooser

    def _attempt(self, revisions: Revisions, chooser: RecipeChooser) -> Attempt | None:
        """Check the change once. Return None if the base has then led to other hosts or another recipe."""
        outcome = chooser.outcome
        attempt = None
        checking = self._open_change(revisions, outcome)
        with self.dialog.waiting("preparing the workspace"), checking as checked:
            if not (chooser.may_find_better and has_edited_tests(checked)):
                show_results(checked, self.dialog)
                if checked.verification.failures:
                    self._show_transcript()
                    for missing in outcome.missing:
                        self.dialog.warn(missing)
                if chooser.add_hosts(checked):
                    return None
                attempt = assess(checked, outcome, is_guessed=chooser.searches or chooser.completes, dialog=self.dialog)
        if not attempt:
            chooser.reject_if_tampering()
            return None
        chooser.keep_only(attempt.checked.verifier.recipe.checks)
        if (
            (attempt.problems or attempt.is_in_doubt)
            and chooser.may_find_better
            and chooser.find_better(attempt.problems)
        ):
            return None
        if attempt.why_insensitive:
            raise CannotCheck(attempt.why_insensitive, hint=_FOR_BLIND_CHECK)
        return attempt

    def _open_change(self, revisions: Revisions, outcome: TrialOutcome) -> AbstractContextManager[CheckedChange]:
        config = replace(self._config, allow_hosts=[*self._config.allow_hosts, *outcome.reached])
        if config.wrapper:
            place = f"in {config.wrapper[0]}"
        else:
            place = "in the sandbox" if config.sandbox else "without a sandbox"
        for tool, version in outcome.recipe.needs.tools.items():
            place += f", with {tool} {version}".removesuffix(" *")
        self.dialog.say(f"Checking {revisions.name} against {revisions.base.name}, {place}:")
        self._approve(_list_commands(outcome.recipe))
        return open_change(
            config,
            base=revisions.base,
            head=revisions.head,
            recipe=with_omissions(self.git, outcome.recipe),
            environment=self._environment,
            log=Progress(self.timer.progress, self._transcript),
            merge=True,
            quarantine=revisions.subject,
        )

    def _approve(self, commands: str) -> None:
        if not self._obstacle:
            return
        self.dialog.say("This would run the project's code with all your rights:")
        self.dialog.quote(commands)
        if not self.dialog.confirm("Run it?", default=False):
            raise CannotCheck("the change was not checked", hint=self._obstacle)

    @contextmanager
    def _take_turn(self) -> Iterator[None]:
        """Wait for other calls in this clone and its worktrees. Those share a workspace, and perhaps ports."""
        data = Path(self._config.data)
        folder = recipes_folder(self._config)
        data.mkdir(0o700, parents=True, exist_ok=True)
        folder.mkdir(parents=True, exist_ok=True)
        say_once = cache(lambda: self.dialog.say("Waiting for another `postroom verify` in this clone."))
        with take_turn([folder], while_waiting=say_once):
            is_first_call = not self._transcript.file.exists()
            if is_first_call and self.options.ref is None and self.options.setup != "":
                self.dialog.say("This installs the project anew. To use what this clone has, add --local.")
            yield
            if is_first_call:
                self._show_disk_use()

    def _show_disk_use(self) -> None:
        with lock_workspace(self._config, is_quarantined=True) as folder:
            size_mb = size(folder) / 1e6
        if size_mb >= 1:
            self.dialog.say(f"To speed up later calls, {size_mb:,.0f} MB stay in a folder that you may delete:")
            self.dialog.quote(str(folder.parent))

    @cached_property
    def _obstacle(self) -> str | None:
        """Why commands would run unconfined, although the user has not asked for that."""
        if self.options.no_sandbox or self.configuration.sandbox.wrapper:
            return None
        return bubblewrap.find_obstacle()

    @cached_property
    def _transcript(self) -> Transcript:
        return Transcript(recipes_folder(self._config) / "output.log")

    @property
    def _config(self) -> SandboxConfig:
        config = self.configuration.sandbox
        if self.options.install_tools:
            config = replace(config, install_tools=True)
        if self.options.no_sandbox or self._obstacle:
            return replace(config, sandbox=False, wrapper=[])
        return replace(
            config,
            sandbox=not config.wrapper,
            allow_hosts=[*config.allow_hosts, *self.options.allow_hosts],
            registry_logins=sorted({*config.registry_logins, *self.options.registry_logins, *self._agreed_logins}),
        )

    @cached_property
    def _environment(self) -> Environment:
        """Has no secrets even without a sandbox, so that a test does not use one by accident."""
        environment = self.configuration.environment
        allowed = quarantine.for_project(environment.variables, environment.configured)
        return replace(environment, variables={name: allowed[name] for name in allowed if name not in _JOB_FILES})


def require_verdict(report: ChangeReport, login_hint: str = "") -> None:
    """Raise CannotCheck if there is no verdict, as when the machine lacks the test runner."""
    if report.outcome is not Outcome.NO_VERDICT:
        return
    kinds = {finding.kind for finding in report.findings}
    if report.cause in _HINTS:
        hint = _HINTS[report.cause]
    elif "check_killed" in kinds:
        hint = _FOR_KILLED_CHECK
    elif "no_verdict" in kinds:
        hint = _FOR_NO_TESTS
    else:
        hint = login_hint or _FOR_BROKEN_BASE
    raise CannotCheck(report.obstacle, hint=hint)


def _list_commands(recipe: Recipe) -> str:
    commands = [command for entry in recipe.entries for command in (entry.setup, entry.prepare, entry.command)]
    return "\n".join(dict.fromkeys(one_line(command) for command in commands if command))
