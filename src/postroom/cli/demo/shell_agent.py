"""A scripted team member: a shell that `postroom run` has started in place of an agent program."""

import json
import shlex
import subprocess
from typing import Any

from postroom.cli.demo.shop import CHECK
from postroom.cli.demo.stage import POSTROOM, TIMEOUT_S, Stage, expect, wait_for
from postroom.sandbox import bubblewrap


class ShellAgent:
    """Gets its script one command at a time, so that the story has one order."""

    def __init__(self, stage: Stage, name: str) -> None:
        self.name = name
        self._log = stage.folder / f"{name}.log"
        self._output = stage.folder / f"{name}.output"
        self._exit_code = stage.folder / f"{name}.exit-code"
        self.arguments = ["run", "--name", name, "--worktree", "--check", CHECK, "--", "sh"]
        arguments = list(self.arguments)
        if bubblewrap.find_obstacle():  # the scripts and the shop are the demo's own
            arguments.insert(1, "--no-sandbox")
        with self._log.open("w") as log:
            self._shell = stage.start(*POSTROOM, *arguments, stdin=subprocess.PIPE, stdout=log, stderr=log, bufsize=0)
        self._type(f'postroom() {{ {shlex.join(POSTROOM)} "$@"; }}')

    def run(self, command: str, *, exit_code: int = 0) -> str:
        """Run a command in the agent's shell, and return its output and errors."""
        self._exit_code.write_text("")
        output_file = shlex.quote(str(self._output))
        self._type(f"({command}) </dev/null >{output_file} 2>&1; echo $? >{shlex.quote(str(self._exit_code))}")
        actual_code = wait_for(f"{self.name} to run `{command}`", self._read_exit_code)
        output = self._output.read_text()
        expect(int(actual_code) == exit_code, f"exit code {exit_code} from {self.name}'s `{command}`", output)
        return output

    def postroom(self, *arguments: str, exit_code: int = 0) -> Any:
        """Run a command of Postroom, and return its result or its error."""
        return json.loads(self.run(shlex.join(["postroom", *arguments, "--json"]), exit_code=exit_code))

    def write(self, path: str, text: str) -> None:
        self.run(f"printf %s {shlex.quote(text)} > {path}")

    def commit(self, message: str) -> None:
        self.run(f"git add . && git commit --message={shlex.quote(message)}")

    def kill(self) -> None:
        self._shell.kill()
        self._shell.wait(TIMEOUT_S)

    def _type(self, line: str) -> None:
        assert self._shell.stdin
        self._require_running()
        self._shell.stdin.write(f"{line}\n".encode())

    def _read_exit_code(self) -> str:
        self._require_running()
        return self._exit_code.read_text()

    def _require_running(self) -> None:
        expect(self._shell.poll() is None, f"{self.name} to be running", self._log.read_text())
