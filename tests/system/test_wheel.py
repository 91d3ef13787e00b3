"""The contents of the built package."""

import subprocess
import sys
from pathlib import Path

from commands import postroom
from processes import serve

ROOT = Path(__file__).parents[2]


def test_a_wheel_has_all_that_a_daemon_needs(tmp_path: Path) -> None:
    uv = [str(Path(sys.executable).with_name("uv")), "--offline", "--quiet"]
    subprocess.run([*uv, "build", "--wheel", "--no-build-isolation", "--out-dir", tmp_path, ROOT], check=True)
    [wheel], installed = tmp_path.glob("*.whl"), tmp_path / "installed"
    subprocess.run([*uv, "pip", "install", "--no-deps", "--target", installed, wheel], check=True)
    for file in (ROOT / "src/postroom").rglob("*"):
        assert "__pycache__" in file.parts or (installed / file.relative_to(ROOT / "src")).exists(), file
    with serve(tmp_path / "data", PYTHONPATH=str(installed)):
        postroom(tmp_path / "data", "todo", "create", "builds", "Release", PYTHONPATH=str(installed))
