"""Check the user's own work in a copy of their clone, with what is installed there."""

import os
import posixpath
import shlex
import shutil
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path

from postroom.checking.change.check import ChangeToCheck, check_change
from postroom.checking.change.report import ChangeReport
from postroom.checking.configuration import Configuration
from postroom.checking.execution.verifier import Verifier
from postroom.checking.findings import Finding
from postroom.checking.local_copy.copy import LocalCopy
from postroom.checking.local_copy.folder import lock_local_folder, take_turn_to_test
from postroom.checking.outcome import CannotCheck
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.recipes.resolution import RUNNER_DEFAULTS, resolve_recipe
from postroom.checking.standalone.attempt import show_results
from postroom.checking.standalone.local_recipe import choose_recipe
from postroom.checking.standalone.model import Revisions, VerifyOptions
from postroom.checking.standalone.revisions import find_revisions
from postroom.checking.standalone.timing import StepTimer
from postroom.checking.testing.commands import one_line
from postroom.core.dialog import Dialog
from postroom.git.borrowing import borrow
from postroom.git.listings import Listings
from postroom.git.repository import Repository
from postroom.provisioning.installed import Installed
from postroom.provisioning.sharing import CANNOT_SEE, is_kept_apart, refuse_unsafe_prepare
from postroom.provisioning.templates import parse_templates
from postroom.sandbox.isolation import activate

_RUNTIMES = {".py": "python3", ".js": "node", ".ts": "node", ".tsx": "node", ".go": "go", ".rs": "cargo"}
_FOR_OTHER_CODE = (
    "add a test that loads the changed code. If there is one, install the project as editable (pip install -e .), "
    "put its build into --check, or run the tests outside of a container"
)
_LAST_COMMAND = "command"


def suggest_command(clone: Repository, configuration: Configuration, dialog: Dialog) -> str:
    """Return what a local check of the present folder's files would run, as one command for that folder, or ""."""
    written = resolve_recipe(Project.read(clone, clone.resolve("HEAD")), configuration.commands, flags={})
    files = clone.records("ls-files", "--", str(Path.cwd()))
    with lock_local_folder(Path(configuration.sandbox.data), clone.folder, while_waiting=lambda _: None) as folder:
        try:
            recipe = choose_recipe(
                written, memory=folder / _LAST_COMMAND, root=clone.folder, changed=files, dialog=dialog
            )
        except CannotCheck:
            return ""
    commands = []
    for check in recipe.checks:
        directory = os.path.relpath(clone.folder / check.directory)
        if directory == "." and len(recipe.checks) == 1:
            return check.command
        commands.append(f"(cd {shlex.quote(directory)} && {check.command})")
    return " && ".join(commands)


@dataclass(kw_only=True)
class LocalCheck:
    """One call of `postroom verify --local`. It writes nothing into the clone."""

    clone: Repository
    options: VerifyOptions
    configuration: Configuration
    dialog: Dialog
    timer: StepTimer

    def run(self) -> ChangeReport:
        """Return the report, or raise CannotCheck or OSError."""
        templates = parse_templates(self.options.env, self.options.prepare)
        refuse_unsafe_prepare(self.clone, templates)
        if templates.prepare:
            self.dialog.say(CANNOT_SEE)
        is_apart = is_kept_apart(self.clone, templates)
        say_once = cache(lambda wait: self.dialog.say(f"This check {wait.describe()}."))
        data = Path(self.configuration.sandbox.data)
        with (
            lock_local_folder(data, self.clone.folder, while_waiting=say_once) as folder,
            take_turn_to_test(folder, self.clone.folder, while_waiting=say_once, is_apart=is_apart),
        ):
            work_tree = borrow(self.clone, folder / "source")
            configuration = replace(self.configuration, withheld=[])  # a local check has all the user's files
            revisions = find_revisions(work_tree, self.options, configuration, self.dialog)
            source = Repository(folder / "source")
            changed = Listings(source).changed(revisions.base.commit, revisions.head)
            recipe = self._choose_recipe(source, revisions, folder, changed)
            copy = LocalCopy(folder, self.clone, work_tree, revisions.head)
            secrets = self.configuration.environment.secrets
            sandbox = self.configuration.sandbox
            verifier = copy.build_verifier(recipe, sandbox, secrets, self.timer.progress, templates=templates)
            try:
                self._announce(revisions, verifier, copy.installed, changed)
                report = self._check(verifier, ChangeToCheck(revisions.head, revisions.base), copy)
            finally:
                for warning in copy.close():
                    self.dialog.warn(warning)
            # A mistyped command must not replace one that works. Without its variables, it may reach another database.
            if self.options.check and not (report.obstacle or templates.environment):
                (folder / _LAST_COMMAND).write_text(self.options.check, errors="surrogateescape")
            head = work_tree.resolve("HEAD")
            if head != revisions.head:
                report.findings.append(Finding("uncommitted_work", commit=head))
            return report

    def _choose_recipe(self, source: Repository, revisions: Revisions, folder: Path, changed: set[str]) -> Recipe:
        given = self.options.check
        flags = {"check": given} if given else {}
        defaults = RUNNER_DEFAULTS if self.configuration.runner and not given else None
        in_file = Project.read(source, revisions.base.commit)
        written = resolve_recipe(in_file, self.configuration.commands, flags=flags, defaults=defaults)
        memory = folder / _LAST_COMMAND
        return choose_recipe(written, memory=memory, root=self.clone.folder, changed=changed, dialog=self.dialog)

    def _announce(self, revisions: Revisions, verifier: Verifier, installed: Installed, changed: set[str]) -> None:
        """Name the commands and the runtimes, so that a wrong choice is seen before the tests end."""
        area = verifier.workspace.area
        commands = [check.command.replace(str(area.root), str(self.clone.folder)) for check in verifier.recipe.checks]
        rows = [("command", one_line(verifier.shell.redactor.text(command))) for command in commands]
        with self.dialog.waiting("copying the clone"):
            verifier.workspace.checkout(revisions.head, verifier.recipe)
        folder = area.folder(verifier.recipe.checks[0].directory)
        search_path = activate(verifier.shell.isolation.variables, area, folder).get("PATH")
        names = {_RUNTIMES.get(posixpath.splitext(path)[1], "") for path in changed}
        for name in sorted(names - {""}):
            if program := shutil.which(name, path=search_path):
                rows.append((name, program.replace(str(area.root), str(installed.origin))))
        self.dialog.show(f"Checking {revisions.name} against {revisions.base.name}, in a copy of this clone:", rows)

    def _check(self, verifier: Verifier, change: ChangeToCheck, copy: LocalCopy) -> ChangeReport:
        checked = replace(check_change(verifier, change), doubt="installed")
        show_results(checked, self.dialog)
        if checked.verification.failures:
            self.dialog.say("The commands' whole output is in:")
            self.dialog.quote(str(copy.transcript.file))
            if copy.installed.left_out:
                self.dialog.warn(f"the copy lacks {', '.join(dict.fromkeys(copy.installed.left_out))}")
        assessment = checked.examine()
        if assessment.why_insensitive:
            raise CannotCheck(assessment.why_insensitive, hint=_FOR_OTHER_CODE)
        return assessment.report()
