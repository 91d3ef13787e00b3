import os
from contextlib import ExitStack

import pytest

from checking.review.cents import BASE, CHANGE, CHECK, write
from postroom.checking.change.verification import open_change
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.review.reproduction import Reproducer
from postroom.sandbox.config import Environment, SandboxConfig
from postroom.sandbox.model import Log
from unattended.runners.repositories import sh


@pytest.fixture
def reproducer_for(tmp_path):
    def check(base=BASE, change=CHANGE, **project):
        commit = "git add -A; git commit -qm Change\n"
        sh(
            tmp_path,
            f"git init -qb main shop; cd shop\n{write(base)}{commit}git switch -c fix\n{write(change)}{commit}",
        )
        checking = open_change(
            SandboxConfig(data=str(tmp_path / "data"), repository=str(tmp_path / "shop")),
            base="main",
            head="fix",
            merge=True,
            recipe=Recipe.of(Project.of({"check": CHECK} | project)),
            environment=Environment(variables=dict(os.environ), secrets={"hunter2-hunter2": "a password"}),
            log=Log(),
            quarantine="",
        )
        checked = stack.enter_context(checking)
        assert checked.examine().report().has_passed
        return Reproducer(checked, checked.verifier)

    with ExitStack() as stack:
        yield check
