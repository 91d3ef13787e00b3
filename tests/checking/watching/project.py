"""A folder of files, in which a check's command runs as it does in a workspace."""

import os
import shutil

from postroom.checking.execution.check_command import CheckCommand
from postroom.core.checks import Check
from postroom.core.redaction import Redactor
from postroom.sandbox.config import SandboxConfig
from postroom.sandbox.isolation import Area
from postroom.sandbox.progress import Progress
from postroom.sandbox.shell import Shell
from postroom.sandbox.unconfined import Unconfined

VARIABLES = {"CGO_ENABLED": "0", "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "npm_config_update_notifier": "false"}


class Project:
    def __init__(self, folder):
        self.root = folder / "my shop"
        self.root.mkdir()
        self.tracked = set()
        self.progress = {}
        """The last line of each kind that the user was shown."""

    def write(self, files):
        for name, text in files.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)
            # Python would take it for current, if the file has kept its size and was written in the same second.
            shutil.rmtree((self.root / name).with_name("__pycache__"), ignore_errors=True)
        self.tracked.update(files)

    def run(self, command, *, only="", is_quiet=False, **options):
        config = SandboxConfig(data=str(self.root.parent), repository=str(self.root))
        isolation = Unconfined(config=config, variables=os.environ | VARIABLES, home=self.root.parent)
        log = Progress(self.progress.__setitem__)
        shell = Shell(isolation=isolation, area=Area(self.root, [self.root], []), redactor=Redactor({}), log=log)
        result = CheckCommand(Check(command=command, only=only), shell, tracked=self.tracked, **options).run("check")
        if not is_quiet:
            print(result.command.tail, result.report_problem)
        return result


def outcomes(result):
    return {(case.file, case.function + case.parameters): case.outcome for case in result.report.cases}


def failure(result):
    [message] = [case.message for case in result.report.cases if case.outcome == "failed"]
    return message
