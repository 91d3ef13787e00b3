"""Which changed files count as the scripts of a check."""

import json

import pytest

from checking.coverage.project import Shop
from postroom.checking.evidence.changes import Changes
from postroom.checking.evidence.diff_findings import DiffReading
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.git.repository import Git

TASKS = {
    "Makefile": "CI = scripts/ci.sh\ntest: lint\n\t@$(CI)\n\nlint:\n\tpython -u tools/lint.py\n\tmypy cart.py\n"
    "deploy:\n\tscripts/deploy.sh\n",
    "web/package.json": json.dumps({"scripts": {"check": "npm run test:unit", "test:unit": "node bin/unit.js"}}),
}
SCRIPTS = {
    "scripts/ci.sh": '# unlike scripts/deploy.sh\n. "$(dirname "$0")/steps"\npython cart.py\npython scripts/style.py\n',
    "scripts/steps": "#!/bin/bash\nsh tests/cart.sh; scripts/ci.sh\n",
    "scripts/style.py": "",
    "scripts/deploy.sh": "true\n",
    "tools/lint.py": "",
    "web/bin/unit.js": "",
    "greet.sh": "echo Hello\n",
    "cart.py": "",
}
CI = {"scripts/ci.sh", "scripts/steps", "scripts/style.py"}


@pytest.fixture(scope="module")
def change(tmp_path_factory):
    shop = Shop(tmp_path_factory.mktemp("scripts"))
    base = shop.commit(TASKS | SCRIPTS | {"tests/cart.sh": "./greet.sh\n"})
    return Git(shop.root), base, shop.commit(dict.fromkeys(SCRIPTS, "exit(0)\n"))


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("make test", {*CI, "tools/lint.py"}),
        ("make lint", {"tools/lint.py"}),
        ("make", {*CI, "tools/lint.py", "scripts/deploy.sh"}),
        ("sh scripts/ci.sh", CI),
        ("cd web && npm run check", {"web/bin/unit.js"}),
        ("pytest", set()),
    ],
)
def test_the_scripts_that_a_command_leads_to_configure_the_check(change, command, expected):
    recipe = Recipe.of(Project(check=command))
    assert DiffReading(Changes.read(*change, recipe), recipe).configuration == expected
