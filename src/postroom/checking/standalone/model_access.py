"""Get the reviewer of `postroom verify` to its model. The branch's code can reach whatever the reviewer can."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path

from postroom.checking.configuration import Configuration
from postroom.core.caller import TRIAL_RUN
from postroom.core.dialog import Dialog
from postroom.core.fingerprint import digest
from postroom.core.folders import delete
from postroom.core.untrusted import UntrustedFolder
from postroom.programs import Program, program_for
from postroom.sandbox.config import SandboxConfig, folders_of
from postroom.sandbox.profile import SandboxProfile
from postroom.sandbox.shell import Shell


@dataclass(kw_only=True)
class ModelAccess:
    """Prefers an API key, which stays outside the sandbox. Otherwise it lends a copy of a login."""

    program: Program
    configuration: Configuration
    config: SandboxConfig

    @property
    def payer(self) -> str:
        if self._login_folder and self._login_folder == self._runner_login:
            return "the login of your runner's sandbox"
        return program_for(self.program.executable).account(self._variables, self._own.folders.login).description

    def find_obstacle(self, dialog: Dialog, *, is_agreed: bool) -> str:
        """Return why there can be no review, or "". This asks before the branch's code could read a login."""
        program = self.program
        config = self.config
        if not (program.is_known and (config.sandbox or config.wrapper)):
            return ""
        if config.sandbox and not (self._profile.reaches_model or self._login_folder):
            key = program.headless.key
            return f"{program.executable} cannot reach its model from the sandbox: set {key}, or log in"
        if is_agreed or (config.sandbox and self._profile.relays):
            return ""
        dialog.say(
            "The reviewer runs the branch's code, which could then read that login. If the reviewer renews its copy "
            f"of a login, you may have to log in again. A key in {program.headless.key} would stay outside the sandbox."
        )
        if dialog.may_ask and dialog.confirm("Do you trust this branch with the login?", default=False):
            return ""
        return f"your login was not shared; agree with --share-login, or set {program.headless.key}"

    @contextmanager
    def granted(self, shell: Shell) -> Iterator[Shell]:
        """Yield a shell with the model. The conversation and any copy of a login are deleted afterwards."""
        logins = self._own.folders.login
        folder = logins.parent
        try:
            self._copy_login(logins)
            isolation = replace(
                shell.isolation,
                config=replace(shell.isolation.config, name=self._own.name),
                variables=self._variables | {"POSTROOM_RUN": TRIAL_RUN},
                model_keys=self.program.model_keys(self._variables, logins),
                quarantine=folder / "quarantine",
            )
            yield replace(shell, isolation=isolation)
        finally:
            delete(folder)

    def _copy_login(self, logins: Path) -> None:
        login = self.program.headless.login
        delete(logins.parent)  # an earlier call may have been killed
        if login and self._login_folder:
            target = logins / login.folder
            target.mkdir(0o700, parents=True)
            UntrustedFolder(self._login_folder).copy_to(UntrustedFolder(target), login.files[0])

    @cached_property
    def _login_folder(self) -> Path | None:
        """Where the login is that the sandbox needs: the runner's, or else the user's own."""
        login = self.program.headless.login
        if not (login and self.config.sandbox) or self._profile.reaches_model:
            return None
        own = Path.home() / login.folder
        if moved := self._variables.get(login.variable):
            own = Path(moved, login.subfolder)
        for folder in (self._runner_login, own.resolve()):
            if folder and UntrustedFolder(folder).is_file(login.files[0]):
                return folder
        return None

    @property
    def _runner_login(self) -> Path | None:
        runner = self.configuration.runner
        if not (runner and self.program.headless.login):
            return None
        return folders_of(Path(self.config.data), runner.name).login / self.program.headless.login.folder

    @cached_property
    def _profile(self) -> SandboxProfile:
        """What the program has without any login."""
        return self.program.sandbox_profile(self._variables, Path(os.devnull))

    @property
    def _own(self) -> SandboxConfig:
        return replace(self.config, name=f"_review-{digest(self.config.repository)[:8]}")

    @property
    def _variables(self) -> dict[str, str]:
        return self.configuration.environment.variables
