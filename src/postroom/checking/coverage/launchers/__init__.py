"""Programs that a `coverage` command can use in a project that has no coverage tool. They run in its sandbox."""

import re
import shlex
import shutil
from pathlib import Path

COVERAGE_PY = "postroom-coverage-py"
VITEST = "postroom-coverage-vitest"
_FOLDER = Path(__file__).parent
_LAUNCHER = re.compile(rf"(?<![\w/-])({COVERAGE_PY}|{VITEST})(?= )")


def provide(script: str, watch: Path) -> str:
    """Copy the launchers that a script names into the folder of its watch, and return the script with their paths."""
    for name in _LAUNCHER.findall(script):
        shutil.copyfile(_FOLDER / f"{name}.sh", watch / name)
    return _LAUNCHER.sub(lambda name: shlex.join(["sh", str(watch / name[0])]), script)
