"""Try a repository through `detect`."""

import os
import re
import sys
import sysconfig
from dataclasses import dataclass, field
from pathlib import Path
from tempfile import mkdtemp

from postroom.checking.detect.agent_protocol import AgentTurn
from postroom.checking.detect.detection import detect
from postroom.checking.detect.model import TrialRequest
from postroom.checking.detect.steps import TrialProgress
from postroom.sandbox.config import Environment, SandboxConfig
from standins.forges.driver import git

QUICK_PYTHON = f"""
test "$2" = venv || exec {sys.executable} "$@"
mkdir -p .venv/bin .venv/lib/python{sysconfig.get_python_version()}/site-packages
ln -sf {os.path.realpath(sys.executable)} .venv/bin/python
printf '#!/bin/sh' > .venv/bin/pip
chmod +x .venv/bin/pip
: > .venv/bin/activate
echo 'home = {sys.base_prefix}/bin' > .venv/pyvenv.cfg
echo 'include-system-site-packages = false' >> .venv/pyvenv.cfg
"""
"""A `python3` whose virtual environments have a pip that does nothing. Installing the real one takes seconds."""


@dataclass
class ScriptedAgent:
    name: str = "agent"
    script: str = "true"
    prompts: list[str] = field(default_factory=list)

    def model_keys(self, variables, logins):
        return []

    def take_turn(self, shell, prompt, *, session, budget, show):
        """Run the script, with the number of the turn in $turn and the agent's command in $recipe."""
        self.prompts.append(prompt)
        command = re.search(r"(\S*/recipe) prove|$", self.prompts[0])[1] or ""
        output = shell.run(f"turn={len(self.prompts)}; recipe={command}; {self.script}").tail
        return AgentTurn(output, session="session", cost_usd=1)


class Trial:
    """A repository, the programs that its commands find first, and what its trials have said."""

    def __init__(self, folder):
        self.folder = folder
        self.repository = folder / "shop"
        self.agent = ScriptedAgent()
        self.allows_ci = False
        self.questions = []
        self.warnings = []
        self.steps = []
        self.interrupts_at = None
        self.variables = {
            "PATH": f"{self.folder}/bin:{os.environ['PATH']}",
            "HOME": str(self.folder),
            "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
            "npm_config_offline": "true",
            "npm_config_update_notifier": "false",
        }
        git(folder, "init", "--quiet", "--template=", self.repository)
        (folder / "bin").mkdir()
        self.install("python3", QUICK_PYTHON)

    def install(self, name, script):
        program = self.folder / "bin" / name
        program.write_text(f"#!/bin/sh\n{script}\n")
        program.chmod(0o755)

    def commit(self, files):
        for name, text in files.items():
            (self.repository / name).parent.mkdir(parents=True, exist_ok=True)
            (self.repository / name).write_text(text)
        git(self.repository, "add", ".")
        git(self.repository, "commit", "--quiet", "-m", "Change files")

    def run(self, *, sandbox=False, budget=None, resumes=False, proved=None, **commands):
        """Search as `init` does. With a `budget`, the agent may go on. For `proved` checks, find a preview."""
        config = SandboxConfig(
            name="shop", data=f"{self.folder}/data", repository=str(self.repository), sandbox=sandbox
        )
        request = TrialRequest(
            config=config,
            base="HEAD",
            commands=commands,
            search="preview" if proved else "files",
            budget=budget,
            resumes=resumes,
            learns_hosts=True,
            proposes_extras=True,
        )
        return detect(
            request,
            Environment(variables=self.variables, secrets={}),
            self.agent,
            failed=proved,
            scratch=Path(mkdtemp(dir=self.folder)),
            progress=TrialProgress(self._report, self._ask, offer_agent=lambda _: True),
            interruption=lambda: "Ctrl-C" if self.interrupts_at in self.steps else None,
        )

    def _report(self, kind, text):
        if kind == "warning":
            self.warnings.append(text)
        elif kind == "step":
            self.steps.append(text.partition(":")[0])

    def _ask(self, commands):
        self.questions.append(commands)
        return self.allows_ci
