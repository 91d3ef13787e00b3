"""A small Python project with one test."""

import shutil
import sys

from checking.verifying import verify
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.reporting.summary import MARKS, Summary
from postroom.core.markup import code_span, inert
from postroom.sandbox.config import SandboxConfig
from standins import small_pytest
from unattended.runners.repositories import sh

PYTEST = f"PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 PY_COLORS=1 {sys.executable} -m pytest --junitxml={{report}}"
OLD = "import cart\ndef test_zero():\n    assert cart.total >= 0\n    assert cart.total < 9\n"
FIX = "echo 'total = 2' > cart.py\n"


def add_test(name, body, file="test_cart.py"):
    return f"printf 'def {name}():\\n    {body}\\n' >> {file}\n"


def add_cart(repository):
    """Commit the project. Without its `pytest.py`, the real pytest runs."""
    shutil.copy(small_pytest.__file__, repository / "pytest.py")
    sh(
        repository,
        f"echo 'total = 1' > cart.py; echo '{OLD}' > test_cart.py; git add .; commit .gitignore 'lib/\nout/'",
    )


def checks_with(command=PYTEST):
    return [{"name": "tests", "command": command, "only": f"{PYTEST} {{files}}"}]


def check_change(shop, script, *, sandbox=False, **project):
    """Verify what a script changes on a branch from `main`."""
    sh(shop, f"git switch -C fix main\n{script}\ngit add -A; git commit -m fix")
    config = SandboxConfig(data=str(shop.parent / "data"), repository=str(shop), sandbox=sandbox)
    return verify(config, base="main", head="fix", recipe=Recipe.of(Project.of(project or {"checks": checks_with()})))


def lines(report):
    """Return every line of a report, with its notes unfolded."""
    return [f"{MARKS[line.level]} {line.text}" for line in Summary(report.findings, code_span, inert).lines]


def kinds(report):
    return {finding.kind: finding.paths for finding in report.findings}


def statuses(report):
    return {test.name: test.new or test.old for test in report.tests}
