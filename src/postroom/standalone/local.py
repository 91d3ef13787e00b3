"""Check the user's own work in a copy of their clone, with what is installed there."""

import posixpath
import shutil
from dataclasses import dataclass, replace
from pathlib import Path

from postroom.git.borrowing import borrow
from postroom.git.limits import some_of
from postroom.git.listings import Listings
from postroom.git.repository import Repository
from postroom.onboarding.dialog import Dialog, one_line
from postroom.sandbox import secret_files
from postroom.sandbox.isolation import activate
from postroom.sandbox.progress import Progress
from postroom.sandbox.redaction import Redactor
from postroom.sandbox.shell import Shell
from postroom.sandbox.unconfined import Unconfined
from postroom.standalone.attempt import require_honest_exit_code, show_results
from postroom.standalone.configuration import Configuration
from postroom.standalone.local_folder import lock_local_folder
from postroom.standalone.local_recipe import choose_recipe
from postroom.standalone.local_variables import find_redirected_installs, variables_for_copy
from postroom.standalone.model import CannotCheck, Revisions, VerifyOptions
from postroom.standalone.revisions import find_revisions
from postroom.standalone.timing import StepTimer
from postroom.standalone.transcript import Transcript
from postroom.verify.change_check import ChangeToCheck, check_change
from postroom.verify.environment.copied_workspace import CopiedWorkspace
from postroom.verify.environment.installed import Installed, list_installed
from postroom.verify.evidence.model import Finding
from postroom.verify.execution.verifier import Verifier
from postroom.verify.recipes.project import Project
from postroom.verify.recipes.recipe import Recipe
from postroom.verify.recipes.recipe_sources import resolve_recipe
from postroom.verify.reporting.report import ChangeReport
from postroom.verify.results import Results

_RUNTIMES = {".py": "python3", ".js": "node", ".ts": "node", ".tsx": "node", ".go": "go", ".rs": "cargo"}
_FOR_OTHER_CODE = (
    "add a test that loads the changed code. If there is one, install the project as editable (pip install -e .), "
    "put its build into --check, or run the tests outside of a container"
)
_LAST_COMMAND = "command"


@dataclass(kw_only=True)
class LocalCheck:
    """One call of `postroom verify --local`. It writes nothing into the clone, and stores no result."""

    clone: Repository
    options: VerifyOptions
    configuration: Configuration
    dialog: Dialog
    timer: StepTimer

    def run(self) -> ChangeReport:
        """Return the report, or raise CannotCheck or OSError."""

        def on_wait() -> None:
            self.dialog.say("Waiting for another `postroom verify --local` in this clone.")

        with lock_local_folder(Path(self.configuration.sandbox.data), self.clone.folder, on_wait=on_wait) as folder:
            work_tree = borrow(self.clone, folder / "source")
            revisions = find_revisions(
                work_tree, self.options, runner_base=self.configuration.base, private=(), dialog=self.dialog
            )
            source = Repository(folder / "source")
            changed = Listings(source).changed(revisions.base.commit, revisions.head)
            recipe = self._choose_recipe(source, revisions, folder, changed)
            installed = list_installed(self.clone, work_tree, revisions.head)
            workspace = CopiedWorkspace(
                folder, clone=self.clone.folder, source=source, installed=installed, commit=revisions.head
            )
            transcript = Transcript(folder / "output.log")
            verifier = Verifier(
                recipe=_relocate(recipe, workspace),
                workspace=workspace,
                source=source,
                shell=self._open_shell(folder, workspace, installed, transcript),
                results=Results(folder, is_shared=False),
            )
            try:
                self._announce(revisions, verifier, installed, changed)
                report = self._check(verifier, ChangeToCheck(revisions.head, revisions.base), installed, transcript)
            finally:
                self._warn_of_redirected_installs(verifier.shell, installed)
                if workspace.changed_meanwhile:
                    paths = some_of(sorted(workspace.changed_meanwhile))
                    self.dialog.warn(f"changed in your clone during the check, and missing in some runs: {paths}")
                workspace.close()
            if self.options.check and not report.obstacle:  # a mistyped command must not replace one that works
                (folder / _LAST_COMMAND).write_text(self.options.check, errors="surrogateescape")
            head = work_tree.resolve("HEAD")
            if head != revisions.head:
                report.findings.append(Finding("uncommitted_work", commit=head))
            return report

    def _choose_recipe(self, source: Repository, revisions: Revisions, folder: Path, changed: set[str]) -> Recipe:
        given = self.options.check
        flags = {"check": given} if given else {}
        written = resolve_recipe(Project.read(source, revisions.base.commit), self.configuration.commands, flags=flags)
        memory = folder / _LAST_COMMAND
        return choose_recipe(written, memory=memory, root=self.clone.folder, changed=changed, dialog=self.dialog)

    def _open_shell(
        self, folder: Path, workspace: CopiedWorkspace, installed: Installed, transcript: Transcript
    ) -> Shell:
        config = replace(
            self.configuration.sandbox, data=str(folder), repository=str(installed.origin), sandbox=False, wrapper=[]
        )
        settings = [path for path in installed.tops if posixpath.basename(path).startswith(".env")]
        settings = [path for path in settings if (installed.origin / path).is_file()]
        secrets = secret_files.read(Repository(installed.origin), copied=settings, commits=[], warnings=[])
        return Shell(
            isolation=Unconfined(config=config, variables=variables_for_copy(installed, workspace)),
            area=workspace.area,
            redactor=Redactor(self.configuration.environment.secrets | secrets),
            log=Progress(self.timer.progress, transcript),
        )

    def _announce(self, revisions: Revisions, verifier: Verifier, installed: Installed, changed: set[str]) -> None:
        """Name the commands and the runtimes, so that a wrong choice is seen before the tests end."""
        area = verifier.workspace.area
        commands = [check.command.replace(str(area.root), str(self.clone.folder)) for check in verifier.recipe.checks]
        rows = [("command", one_line(command)) for command in commands]
        with self.dialog.waiting("copying the clone"):
            verifier.workspace.checkout(revisions.head, verifier.recipe)
        folder = area.folder(verifier.recipe.checks[0].directory)
        search_path = activate(verifier.shell.isolation.variables, area, folder).get("PATH")
        names = {_RUNTIMES.get(posixpath.splitext(path)[1], "") for path in changed}
        for name in sorted(names - {""}):
            if program := shutil.which(name, path=search_path):
                rows.append((name, program.replace(str(area.root), str(installed.origin))))
        self.dialog.show(f"Checking {revisions.name} against {revisions.base.name}, in a copy of this clone:", rows)

    def _check(
        self, verifier: Verifier, change: ChangeToCheck, installed: Installed, transcript: Transcript
    ) -> ChangeReport:
        checked = replace(check_change(verifier, change), doubt="installed")
        show_results(checked, self.dialog)
        if checked.verification.failures:
            self.dialog.say("The commands' whole output is in:")
            self.dialog.quote(str(transcript.file))
            if installed.left_out:
                self.dialog.warn(f"the copy lacks {', '.join(dict.fromkeys(installed.left_out))}")
        assessment = checked.examine()
        if assessment.has_passed:
            require_honest_exit_code(assessment.ignored_failures)
        if assessment.blindness:
            raise CannotCheck(assessment.blindness, hint=_FOR_OTHER_CODE)
        return assessment.report()

    def _warn_of_redirected_installs(self, shell: Shell, installed: Installed) -> None:
        if files := find_redirected_installs(shell.isolation.variables, shell.area.root):
            self.dialog.warn(
                f"a check has installed the copy into your environment ({some_of(list(map(str, files)))}). To repair "
                f"that, run `pip install -e .` or your usual install command in {installed.origin}"
            )


def _relocate(recipe: Recipe, workspace: CopiedWorkspace) -> Recipe:
    """Agents often name the clone in a command, as in `cd /home/me/shop && pytest`."""
    entries = [replace(entry, command=workspace.relocation.in_text(entry.command)) for entry in recipe.entries]
    return replace(recipe, entries=entries)
