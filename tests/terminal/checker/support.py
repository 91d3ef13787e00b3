"""A small project, and agents that `postroom run` has started in it. Each is a shell that a test drives."""

import json
import os
import shlex
import subprocess
import sys
from functools import cache
from pathlib import Path
from typing import NamedTuple

import psutil

from cli import in_process
from patience import PATIENCE_S
from postroom.sandbox import bubblewrap
from postroom.terminal.checker.launch.start import MEMBER_VARIABLE
from processes import wait_until
from unattended.runners.repositories import sh

CHECK = "python -m unittest"
CART = "def total(prices):\n    return sum(prices)\n"
TEST = """import unittest
from cart import total
class Cart(unittest.TestCase):
    def test_total(self): self.assertEqual(total([1, 2]), 3)
"""
BREAK = "sed -i 's/sum(prices)/max(prices)/' src/cart.py"
COMMIT = "git add -A; git commit -qm Work"
_END = "-- exit code "
_PRETEND_CORES = """import sys
if "postroom" in sys.orig_argv:
    from postroom.core import machine_limits
    machine_limits.count_usable_cores = lambda: {count}
"""


@cache
def choose_sandbox():
    """Return the option that a launch needs on a machine without a sandbox, such as a Mac."""
    return ["--no-sandbox"] if bubblewrap.find_obstacle() else []


def make_shop(folder):
    """Return a clone with a test that passes, and an environment in which it is installed as editable."""
    (folder / "src").mkdir(parents=True)
    (folder / "src/cart.py").write_text(CART)
    (folder / "test_cart.py").write_text(TEST)
    (folder / ".gitignore").write_text(".venv\n__pycache__\n.env\n")
    sh(folder, "git init -qb main; git config user.name tester; git config user.email tester@example.com")
    sh(folder, f"git add .; git commit -qm Start; {shlex.quote(sys.executable)} -m venv --without-pip .venv")
    [packages] = folder.glob(".venv/lib/*/site-packages")
    (packages / "shop.pth").write_text(f"{folder}/src\n")
    return folder


def feature(name, *, commits=True):
    """Return the shell commands that add a module with a test."""
    test = f"import unittest, {name}\nclass Test(unittest.TestCase):\n"
    test += f"    def test_{name}(self): assert {name}.run() == 1\n"
    script = f"printf 'def run():\\n    return 1\\n' > src/{name}.py; printf %s {shlex.quote(test)} > test_{name}.py"
    return f"{script}; git add .; git commit -qm {name}" if commits else script


def append_feature(name):
    """Return the commands that add a function and its test to the ends of the shop's files."""
    function = rf"printf 'def {name}():\n    return \"{name}\"\n' >> src/cart.py".replace('\\"', '"')
    test = f"echo '    def test_{name}(self): self.assertTrue(__import__(\"cart\").{name}())' >> test_cart.py"
    return f"{function}; {test}; {COMMIT}"


def do_step(agent, id, script):
    claimed = agent.claim(id)
    agent.do(claimed["merge_command"] or ":")
    agent.do(script)
    return agent.complete(id)


def result_of(team, plan):
    [result] = team.ask("plan", "show", plan)["results"]
    assert team.run("plan", "show", plan).splitlines()[-1] == result["text"]
    return result


def ask(words, *, folder, variables):
    """Return the JSON that a person's command prints. Benchmarks start a process for it, as a user would."""
    if "PYTEST_CURRENT_TEST" in os.environ:
        done = in_process.invoke(*words, "--json", folder=folder, variables=variables)
    else:
        command = [sys.executable, "-m", "postroom", *words, "--json"]
        done = subprocess.run(command, cwd=folder, env=variables, capture_output=True, text=True, timeout=PATIENCE_S)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)


class Output(NamedTuple):
    code: int
    text: str


class Agent:
    """`postroom run OPTIONS -- sh`."""

    def __init__(self, name, options, *, folder, variables, python=sys.executable):
        self.name = name
        command = [python, "-m", "postroom", "run", "--name", name, *options, "--", "sh"]
        self.process = subprocess.Popen(
            command,
            cwd=folder,
            env=variables,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        self.greeting = self.do("true")
        self.folder = Path(self.do("pwd").strip())

    def begin(self, script):
        self.process.stdin.write(f'(set -e\n{script}\n) </dev/null; echo "{_END}$?"\n')
        self.process.stdin.flush()

    def finish(self):
        lines = []
        while _END not in (line := self.process.stdout.readline()):
            assert line, "".join(lines)
            lines.append(line)
        text, _, code = line.partition(_END)
        return Output(int(code), "".join([*lines, text]))

    def attempt(self, script):
        self.begin(script)
        return self.finish()

    def do(self, script):
        output = self.attempt(script)
        assert output.code == 0, output.text
        return output.text

    def claim(self, id):
        return json.loads(self.do(f"postroom todo claim {id} --json"))

    def complete(self, id):
        """Return the todo's work."""
        return json.loads(self.do(f"postroom todo complete {id} --result Done --json"))["work"]

    def insist(self, id):
        """Return the work of a todo that is sent back once."""
        assert "complete the todo again" in self.is_sent_back(id)
        return self.complete(id)

    def verify(self):
        """Return the text of the MCP tool. The bridge ends with its input, so that stays open until the answer."""
        request = json.dumps({"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": "verify"}})
        answer = '"$HOME/answer-$$"'
        wait = f"until test -s {answer}; do sleep 0.05; done"
        script = f"rm -f {answer}; {{ echo {shlex.quote(request)}; {wait}; }} | postroom mcp > {answer}"
        print(script, file=self.process.stdin)  # `do` has a subshell, which the bridge would take for another agent
        return json.loads(self.do(f"cat {answer}"))["result"]["content"][0]["text"]

    def is_sent_back(self, id):
        """Return the error of a completion that has to be refused."""
        output = self.attempt(f"postroom todo complete {id}")
        assert output.code == 1, output.text
        return output.text

    def await_mail(self):
        return [message["body"] for message in json.loads(self.do(f"postroom inbox --wait {PATIENCE_S}s --json"))]

    def find_checkers(self):
        """Return the checkers that run in the agent's folder."""
        processes = psutil.process_iter(["cmdline", "cwd"])
        here = [process for process in processes if process.info["cwd"] == str(self.folder)]
        return [process for process in here if "postroom.terminal.checker.process" in (process.info["cmdline"] or ())]

    def find_checker(self):
        return next(iter(self.find_checkers()), None)

    def kill(self):
        for process in [psutil.Process(self.process.pid), *psutil.Process(self.process.pid).children(recursive=True)]:
            process.kill()
        self.close()

    def close(self):
        self.process.stdin.close()
        self.process.kill()
        self.process.wait(PATIENCE_S)
        self.process.stdout.close()


class Team:
    """A person at a clone, and the agents that they have started."""

    def __init__(self, clone, data):
        self.clone = clone
        self.data = data
        self.agents = []
        self.options = []
        """For each launch with a check or a worktree."""
        commands = data.with_name("bin")
        commands.mkdir(exist_ok=True)
        (commands / "postroom").write_text(f'#!/bin/sh\nexec {shlex.quote(sys.executable)} -m postroom "$@"\n')
        (commands / "postroom").chmod(0o755)
        self.variables = {
            "HOME": str(data.parent),
            "PATH": f"{clone}/.venv/bin:{commands}:{os.environ['PATH']}",
            "VIRTUAL_ENV": str(clone / ".venv"),
            "POSTROOM_DATA": str(data),
        }

    def share(self, folder):
        """Let the checks of the agents that start from now on use a folder of the test's."""
        self.options += ["--allow", str(folder)]

    def leave_sandbox(self):
        """For a test that looks at the checks' processes, or is about what they share with the user."""
        self.options.append("--no-sandbox")

    def pretend_cores(self, count):
        """Let the agents that start from now on see this many cores."""
        startup = self.data.with_name("startup")
        startup.mkdir()
        (startup / "sitecustomize.py").write_text(_PRETEND_CORES.format(count=count))
        self.variables["PYTHONPATH"] = str(startup)

    def start(self, name, *options, check=CHECK, folder=None):
        options = [*options, "--check", check] if check else list(options)
        if check or "--worktree" in options:
            options += [*self.options, *choose_sandbox()]
        self.agents.append(Agent(name, options, folder=folder or self.clone, variables=self.variables))
        return self.agents[-1]

    def start_member(self, name, check=CHECK):
        """Start an agent as `postroom team start` would."""
        self.variables[MEMBER_VARIABLE] = "1"
        member = self.start(name, "--worktree", check=check)
        del self.variables[MEMBER_VARIABLE]
        return member

    def await_start(self, agent):
        """Wait for the end of the run on an agent's starting commit. Later agents with that commit make none."""
        wait_until(lambda: " took " in (self.data / f"checkers/{agent.name}.log").read_text())
        return agent

    def run(self, *words):
        command = [sys.executable, "-m", "postroom", *words]
        done = subprocess.run(
            command, cwd=self.clone, env=self.variables, capture_output=True, text=True, timeout=PATIENCE_S
        )
        assert done.returncode == 0, done.stderr
        return done.stdout

    def attempt(self, *words):
        """Run a command that may fail, and return its process."""
        command = [sys.executable, "-m", "postroom", *words]
        return subprocess.run(
            command,
            cwd=self.clone,
            env=self.variables,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=PATIENCE_S,
        )

    def ask(self, *words):
        return ask(words, folder=self.clone, variables=self.variables)

    def create(self, title, *options):
        return self.ask("todo", "create", "inbox", title, *options)["id"]

    def plan(self, *options, **steps):
        """Create steps, each given with its predecessors. Return the ids of the plan and the steps."""
        file = self.data.with_name("plan.json")
        file.write_text(json.dumps([{"ref": ref, "title": ref, "after": after} for ref, after in steps.items()]))
        plan = self.ask("todo", "import", str(file), "--queue", "inbox", *options)
        return plan["id"], *(step["id"] for step in plan["steps"])

    def show(self, id):
        return self.ask("todo", "show", id)

    def await_todo(self, id, condition):
        wait_until(lambda: condition(self.show(id)))
        return self.show(id)

    def close(self):
        """The checkers end by themselves, as long as the daemon runs."""
        checkers = [checker for agent in self.agents for checker in agent.find_checkers()]
        for agent in self.agents:
            agent.close()
        wait_until(lambda: not any(map(is_running, checkers)))


def is_running(process):
    try:
        return process.status() != psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return False
