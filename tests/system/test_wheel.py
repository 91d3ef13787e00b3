"""The contents of the built package."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from commands import postroom
from processes import serve

pytestmark = pytest.mark.matrix
ROOT = Path(__file__).parents[2]
MISTAKES = """
from postroom import Clint  # type: ignore[attr-defined]
from postroom import SyncClient

client = SyncClient()
client.create("q", "x", priority="high")  # type: ignore[arg-type]
client.create("q", "x", prioritty=1)  # type: ignore[arg-type]
client.claim_next("q", limt=1)  # type: ignore[call-arg]
client.get("td_1").titel  # type: ignore[attr-defined]
"""
"""Strict mode reports each of these comments that hides no error."""


@pytest.fixture(scope="module")
def installed(tmp_path_factory: pytest.TempPathFactory) -> Path:
    tmp_path = tmp_path_factory.mktemp("wheel")
    uv = [str(Path(sys.executable).with_name("uv")), "--offline", "--quiet"]
    subprocess.run([*uv, "build", "--wheel", "--no-build-isolation", "--out-dir", tmp_path, ROOT], check=True)
    [wheel], installed = tmp_path.glob("*.whl"), tmp_path / "installed"
    subprocess.run([*uv, "pip", "install", "--no-deps", "--target", installed, wheel], check=True)
    return installed


def test_a_wheel_has_all_that_a_daemon_needs(installed: Path, tmp_path: Path) -> None:
    for file in filter(Path.is_file, (ROOT / "src/postroom").rglob("*")):
        assert "__pycache__" in file.parts or (installed / file.relative_to(ROOT / "src")).exists(), file
    with serve(tmp_path / "data", PYTHONPATH=str(installed)):
        postroom(tmp_path / "data", "todo", "create", "builds", "Release", PYTHONPATH=str(installed))


def test_the_documented_examples_pass_strict_type_checks(installed: Path, tmp_path: Path) -> None:
    for page in ["python", "workers"]:
        text = (ROOT / f"docs/queue/{page}.md").read_text()
        examples = re.findall(r"^```python ?(\S*)\n(.*?)^```$", text, re.MULTILINE | re.DOTALL)
        assert examples
        for number, (file, code) in enumerate(examples):
            with open(tmp_path / (Path(file).name or f"{page}_{number}.py"), "x") as saved:
                saved.write(code)
    (tmp_path / "mistakes.py").write_text(MISTAKES)
    # The examples use none of these libraries, which are slow to check.
    (tmp_path / "mypy.ini").write_text("[mypy]\n[mypy-aiohttp.*,apsw.*,httpx2.*,pydantic.*]\nfollow_imports = skip\n")
    mypy = [sys.executable, "-m", "mypy", "--strict", "--cache-dir", os.devnull, "."]
    environment = os.environ | {"PYTHONPATH": str(installed)}
    run = subprocess.run(mypy, cwd=tmp_path, env=environment, capture_output=True, text=True)
    assert run.returncode == 0, run.stdout + run.stderr
