"""A repository with `shop.py`, and a check workspace for it in the real sandbox."""

import os
import shlex
import shutil
import struct
import sys
import zlib
from pathlib import Path

from postroom.checking.execution.results import Results
from postroom.checking.execution.verifier import Verifier
from postroom.checking.preview.camera import photograph
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.workspaces.check_workspace import HOME, CheckWorkspace
from postroom.core.redaction import Redactor
from postroom.sandbox.config import SandboxConfig
from postroom.sandbox.kinds import isolation_for
from postroom.sandbox.shell import Shell
from requirements import require
from unattended.runners.repositories import make_repository, sh

SERVE = f"{sys.executable} shop.py 127.0.0.1 8000"
WITH_LOGIN = {
    "command": SERVE,
    "port": 8000,
    "prepare": "echo demo >> users",
    "login": ["/login", "fill Name = demo", "fill Password = sesame", "click Log in"],
}
RED, BLUE = (255, 0, 0), (0, 0, 255)
COMPLETE = """
import re, sys
from postroom.cli.main import main
sys.argv[1:1] = ["todo", "complete", re.search(r"id (\\S+) and", task := sys.stdin.read())[1]]
assert "paths of the application in `screenshots`" in task
main()
"""


def complete(*paths):
    """Return the shell code with which an agent names paths."""
    return "\n" + shlex.join([sys.executable, "-c", COMPLETE, *(f"--screenshot={each}" for each in paths)])


def add_shop(repository):
    require("bwrap")
    require("chromium")
    shutil.copy(Path(__file__).with_name("shop.py"), repository)
    sh(repository, "git add shop.py; commit color red")


def describe(png):
    """Return a picture's width, its height and the color of its first pixel."""
    data, offset = b"", 8
    while offset < len(png):
        size, kind = struct.unpack_from(">I4s", png, offset)
        data += png[offset + 8 : offset + 8 + size] * (kind == b"IDAT")
        offset += size + 12
    return *struct.unpack_from(">II", png, 16), tuple(zlib.decompress(data)[1:4])


class Studio:
    def __init__(self, root):
        self.root, self.shop = root, make_repository(root)
        add_shop(self.shop)
        (root / "data/shared").mkdir(parents=True)

    def verifier(self, command=SERVE, *, project=(), variables=(), secrets=(), **settings):
        settings = {"command_limit_s": 100, "sandbox": True, **settings}
        config = SandboxConfig(data=f"{self.root}/data", repository=str(self.shop), **settings)
        variables, folder = dict(variables), self.root / "slot"
        isolation = isolation_for(config)(
            config=config, variables=os.environ | variables, configured=list(variables), home=folder / HOME
        )
        place = CheckWorkspace(folder, isolation, base="main")
        shell = Shell(isolation=isolation, area=place.area, redactor=Redactor(secrets), interruption=lambda: None)
        recipe = Recipe.of(Project.of({"preview": {"command": command, "port": 8000}, **dict(project)}))
        return Verifier(recipe=recipe, workspace=place, shell=shell, results=Results(self.root))

    def photograph(self, *paths, verifier=None, **settings):
        return photograph(verifier or self.verifier(**settings), sh(self.shop, "git rev-parse main"), paths)
