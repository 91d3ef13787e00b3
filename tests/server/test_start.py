"""The daemon and its supervisors start without what they may never need."""

import subprocess
import sys

from patience import PATIENCE_S

SCRIPT = """
import asyncio, pathlib, sys
import postroom.server.serve
from postroom.core.settings import Settings

async def start(app):
    async with app.router.lifespan_context(app):
        print(*sys.modules.keys() & {"mcp", "postroom.checking.execution.verifier"})
        print(*(each.path for each in app.routes if "dependant" in vars(each)))

settings = Settings(data=pathlib.Path.cwd(), config=pathlib.Path("postroom.toml"))
asyncio.run(start(postroom.server.serve.create_app(settings)))
"""


def test_the_tools_the_verifier_and_the_routes_are_not_loaded(tmp_path):
    said = subprocess.check_output([sys.executable, "-c", SCRIPT], cwd=tmp_path, text=True, timeout=PATIENCE_S)
    assert said.split() == ["/openapi.json", "/health"]


def test_a_supervisor_loads_no_slow_library():
    script = "import sys, postroom.unattended.runners.supervisor; print(*sys.modules)"
    modules = subprocess.check_output([sys.executable, "-c", script], text=True, timeout=PATIENCE_S).split()
    assert not {"markdown_it", "pydantic", "httpx2"} & set(modules)
