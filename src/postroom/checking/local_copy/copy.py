"""The copy of a user's clone in which `postroom verify --local` and the checkers run the tests."""

from collections.abc import Callable, Container, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from postroom.checking.execution.history import History
from postroom.checking.execution.results import Results
from postroom.checking.execution.verifier import Verifier
from postroom.checking.local_copy.copied_workspace import CopiedWorkspace
from postroom.checking.local_copy.environment import describe_clone, describe_shared
from postroom.checking.local_copy.variables import CARGO_BUILDS, find_redirected_installs, variables_for_copy
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.watching.servers import OtherServers
from postroom.core.checks import Check
from postroom.core.dotenv import is_settings_file
from postroom.core.fingerprint import digest
from postroom.core.redaction import Redactor, find_in_command
from postroom.core.repository import repository_name
from postroom.core.text import some_of
from postroom.core.untrusted import UntrustedFolder
from postroom.git.repository import Repository
from postroom.git.submodule_mismatches import find_mismatches
from postroom.provisioning import refusals
from postroom.provisioning.confinement import Confinement, Surroundings
from postroom.provisioning.databases.copies import CheckDatabases, Ledger
from postroom.provisioning.installed import list_installed
from postroom.provisioning.settings import read_secret_files
from postroom.provisioning.templates import Templates, choose_name
from postroom.sandbox.allowances import Allowances
from postroom.sandbox.config import SandboxConfig
from postroom.sandbox.progress import Progress
from postroom.sandbox.shell import Shell
from postroom.sandbox.transcript import Transcript


class LocalCopy:
    """Serves one check of one commit, in a folder that the caller has locked. It writes nothing into the clone."""

    def __init__(
        self,
        folder: Path,
        clone: Repository,
        work_tree: Repository,
        commit: str,
        omit: Container[str] = (),
        surroundings: Surroundings | None = None,
    ) -> None:
        """`work_tree` is what `borrow` has written into `folder / "source"`, and `commit` has the clone's files.

        Without `surroundings`, the commands have the user's rights and databases.
        """
        self._folder = folder
        self._clone = clone
        config = SandboxConfig(data=str(folder), repository=str(clone.folder))
        self._surroundings = surroundings or Surroundings(Confinement(), config, clone.folder)
        self._databases = CheckDatabases(Ledger(folder, ""), [])
        self.source = Repository(folder / "source")
        self.installed = list_installed(clone, work_tree, commit, omit, follows=self._surroundings.follows)
        self._mismatches = list(find_mismatches(work_tree, commit))
        self.workspace = CopiedWorkspace(
            folder, clone=clone.folder, source=self.source, installed=self.installed, commit=commit
        )
        self.transcript = Transcript(folder / "output.log")
        self._variables = variables_for_copy(self.installed, self.workspace, self._surroundings.environment)
        if self._surroundings.confinement.is_sandboxed:
            (folder / CARGO_BUILDS).mkdir(exist_ok=True)
            self.workspace.share(writable=[folder / CARGO_BUILDS], read_only=[folder / "go.work"])

    def describe_environment(self) -> str:
        return describe_clone(self.installed, self.workspace, self._variables)

    def build_verifier(
        self,
        recipe: Recipe,
        sandbox: SandboxConfig,
        secrets: dict[str, str],
        on_progress: Callable[[str, str], None] = lambda *_: None,
        *,
        templates: Templates,
        agent: str = "local",
        hosts: Sequence[str] = (),
        is_learning: bool = False,
    ) -> Verifier:
        """The placeholders of the `templates` get values that belong to this agent's checks in this folder.

        A sandbox may reach the `hosts`, or any other machine while it `is_learning`.
        """
        confinement = self._surroundings.confinement
        origin = self.installed.origin
        relocation = self.workspace.relocation
        templates = templates.map(relocation.in_text)
        values = templates.choose_values(Path(sandbox.data), self._clone.folder, agent=agent, role="check")
        filled = templates.fill(values)
        self._remove_settings_files()  # a check that was killed has left its own values there
        self.workspace.own_values = filled.for_file
        recipe = replace(recipe, entries=[_with_options(entry, filled) for entry in recipe.entries])

        ledger = Ledger(Path(sandbox.data), choose_name(self._clone.folder, agent=agent, role="check"))
        self._databases = CheckDatabases(ledger, confinement.databases)
        isolation = self._surroundings.isolate(
            replace(sandbox, data=str(self._folder), repository=str(origin)),
            self._variables | filled.environment,
            configured=filled.environment,
            scratch=self._folder / "sandbox",
            databases=self._databases,
            hosts=hosts,
            is_learning=is_learning,
        )
        isolation.resets = [self._databases.renew]
        redactor = Redactor(secrets | filled.secrets | read_secret_files(self._clone))
        for entry in recipe.entries:
            redactor.learn(find_in_command(entry.command))
        recipe = replace(recipe, entries=[replace(entry, name=redactor.text(entry.name)) for entry in recipe.entries])
        shell = Shell(
            isolation=isolation,
            area=self.workspace.area,
            redactor=redactor,
            log=Progress(on_progress, self.transcript),
            placeholders=values,
        )
        # Agents often name the clone in a command, as in `cd /home/me/shop && pytest`.
        entries = [replace(entry, command=relocation.in_text(entry.command)) for entry in recipe.entries]
        environment = describe_shared(self.installed, self.workspace, self._variables | templates.environment)
        conditions = [confinement.conditions, hosts, is_learning] if confinement.is_sandboxed else []
        reachable = None
        if confinement.is_sandboxed:
            reachable = Allowances.parse(confinement.allow).ports
        return Verifier(
            recipe=replace(recipe, entries=entries),
            workspace=self.workspace,
            source=self.source,
            shell=shell,
            results=Results(Path(sandbox.data), expires_at_once=True),
            environment=digest(repository_name(origin), environment, *self._mismatches, *conditions),
            mismatches=self._mismatches,
            history=History(Path(sandbox.data), origin, recipe, confinement.conditions),
            servers=OtherServers(self._list_checkouts(), own=self.workspace.area.root.resolve(), reachable=reachable),
        )

    def list_refusals(self, verifier: Verifier, *, has_failures: bool, is_users: bool) -> list[str]:
        """Name what the sandbox has kept from tests that have not passed. `is_users` says that no agent wrote them."""
        if not self._surroundings.confinement.is_sandboxed:
            return []
        from postroom.sandbox.local import LocalSandbox  # other commands need not load TLS

        sandbox = verifier.shell.isolation
        assert isinstance(sandbox, LocalSandbox)
        assert verifier.servers
        output = self.transcript.read()
        sentences = refusals.describe_services(sandbox, self._databases, output, verifier.servers.asked_ports)
        if has_failures:
            sentences += refusals.describe_network(sandbox)
        if is_users:
            sentences += refusals.describe_files(sandbox, output)
        return sentences

    def _list_checkouts(self) -> list[Path]:
        """Return the clone, its worktrees, and the copies of other checks."""
        lines = self._clone("worktree", "list", "--porcelain").splitlines()
        worktrees = [Path(line.removeprefix("worktree ")) for line in lines if line.startswith("worktree ")]
        return [folder.resolve() for folder in [*worktrees, *self._folder.parent.glob("*/copy")]]

    def close(self) -> list[str]:
        """Let the next check use the copy, and return warnings about this one."""
        self._databases.close()
        warnings = sorted(self._databases.warnings)
        if files := find_redirected_installs(self._variables, self.workspace.area.root):
            warnings.append(
                "a check has installed its copy of the project into your environment "
                f"({some_of(list(map(str, files)))}). "
                f"To repair that, run `pip install -e .` or your usual install command in {self.installed.origin}"
            )
        if self.workspace.changed_meanwhile:
            paths = some_of(sorted(self.workspace.changed_meanwhile))
            warnings.append(f"some runs lacked these files, which changed in your clone during the check: {paths}")
        self._remove_settings_files()  # the copy may lie here for long
        self.workspace.close()
        return warnings

    def _remove_settings_files(self) -> None:
        files = UntrustedFolder(self.workspace.area.root)
        for path in filter(is_settings_file, self.installed.tops):
            if not files.is_dir(path):
                with suppress(OSError):  # a test may have locked its folder, which then expires with the copy
                    files.delete(path)


def _with_options(entry: Check, options: Templates) -> Check:
    """`--env` replaces a recipe's variables, and `--prepare` runs before the recipe's own."""
    environment = {name: value for name, value in entry.environment.items() if name not in options.environment}
    prepare = options.prepare or entry.prepare
    if options.prepare and entry.prepare:
        prepare = f"({options.prepare}\n) || exit\n{entry.prepare}"
    return replace(entry, environment=environment, prepare=prepare)
