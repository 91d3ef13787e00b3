"""A repository with a change, whose lines say in a comment what is expected of them."""

import os
import re
import subprocess
import sys
from textwrap import dedent

from postroom.checking.change.decide import next_run
from postroom.checking.change.perform import perform, read_facts
from postroom.checking.change.verification import open_verifier
from postroom.checking.evidence.facts import ChangeToCheck
from postroom.checking.evidence.observations import Observations
from postroom.checking.execution.runs import Tree
from postroom.checking.findings import Base
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.sandbox.config import Environment, SandboxConfig
from postroom.sandbox.model import Log

CATEGORIES = ("run", "not_run", "not_measured", "no_code")
PYTEST = f"PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 {sys.executable} -m pytest --junitxml={{report}}"
MARK = re.compile(r"(?m) +(?:#|//) (run|not_run|not_measured)$")
FOR_COVERAGE = (Tree.COVERAGE_OF_FILES, Tree.COVERAGE, Tree.CRASHES)
COVERAGE_PY = "postroom-coverage-py {coverage} {tests}"


class StepLog(Log):
    def __init__(self):
        self.steps = []
        self.failed_measurements = []

    def begin(self, step, script):
        self.steps.append(step)

    def end(self, step, result):
        if result.failure and step.endswith("with coverage"):
            self.failed_measurements.append(step)

    def write(self, text):
        print(text, end="")


class Shop:
    def __init__(self, folder):
        self.root = folder / "shop"
        self.root.mkdir()
        self.log = StepLog()
        self._marked = {}
        self.git("init", "-qb", "main")
        self.base = self.commit({".gitignore": "node_modules\n.venv\n"})

    def git(self, *arguments):
        command = ["git", "-c", "user.name=test", "-c", "user.email=test@example.com", *arguments]
        return subprocess.check_output(command, cwd=self.root, text=True).strip()

    def commit(self, files):
        for path, content in files.items():
            file = self.root / path
            file.parent.mkdir(parents=True, exist_ok=True)
            if isinstance(content, str):
                self._marked[path] = dedent(content).lstrip("\n")
                content = MARK.sub("", self._marked[path]).encode()
            file.write_bytes(content)
        self.git("add", "-A")
        self.git("commit", "-qm", "Change")
        return self.git("rev-parse", "HEAD")

    def account(self, settings, *, sandbox=False, numbered_as="", passes=True):
        """Return the account of all commits since `base`, by path. The log has only the steps of that account."""
        config = SandboxConfig(data=str(self.root.parent / "data"), repository=str(self.root), sandbox=sandbox)
        environment = Environment(variables=dict(os.environ), secrets={})
        recipe = Recipe.of(Project.of(settings))
        commit = self.git("rev-parse", "HEAD")
        with open_verifier(config, recipe, base=self.base, environment=environment, log=self.log) as verifier:
            head = verifier.verify(commit)
            assert bool(head.failures) is not passes
            self.log.steps.clear()
            change = ChangeToCheck(commit, Base(self.base, "main"), merge_of=numbered_as)
            seen = Observations(read_facts(verifier, change, head))
            while (run := next_run(seen, wants_evidence=True)) and run.tree in FOR_COVERAGE:
                seen = seen.after(perform(run, verifier, seen.facts))
        return {file.path: file for file in seen.survey_lines().account()}

    def assert_as_marked(self, file):
        """Compare with the category that ends each line. A line without one is no code."""
        categories = {line: category for category in CATEGORIES for line in lines_in(getattr(file, category))}
        wrong = []
        for number, text in enumerate(self._marked[file.path].splitlines(), 1):
            mark = MARK.search(text)
            if categories[number] != (mark[1] if mark else "no_code"):
                wrong.append(f"{file.path}:{number} is {categories[number]}: {text}")
        assert not wrong, "\n".join([file.reason, *wrong])


def lines_in(ranges):
    return [line for first, last in ranges for line in range(first, last + 1)]
