"""The real code of earlier releases, from this repository's history."""

import compileall
import hashlib
import io
import subprocess
import sysconfig
import tarfile
import tempfile
import venv
from contextlib import suppress
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[1]
COMMITS = {
    "0.3.0": "6d02e3a",
    "0.4.0": "05aa847",
    "0.5.0": "f0823e0f",
    "0.6.0": "1176594d",
    "0.7.0": "6e13db15",
    "0.8.0": "72fed4e3",
    "0.9.0": "27dc3629",
}


def released_python(version: str) -> str:
    """Return a Python that has this release installed, and today's dependencies.

    With PYTHONPATH instead, the release would report today's version, and `python -I` would start today's code.
    The installation is kept in .cache/, so that its modules are compiled only once.
    """
    dependencies = sysconfig.get_path("purelib")
    folder = ROOT / ".cache/releases" / f"{COMMITS[version]}-{hashlib.sha256(dependencies.encode()).hexdigest()[:8]}"
    if not (folder / "bin/python").exists():
        folder.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=folder.parent) as temporary:
            _install(version, draft := Path(temporary, "venv"), dependencies)
            with suppress(OSError):  # another worker was quicker
                draft.rename(folder)
    return str(folder / "bin/python")


def _install(version: str, folder: Path, dependencies: str) -> None:
    archive = subprocess.run(["git", "archive", f"{COMMITS[version]}:src"], cwd=ROOT, capture_output=True)
    if archive.returncode:
        pytest.skip("this checkout lacks the history: git fetch --unshallow")
    venv.create(folder, symlinks=True)
    [packages] = folder.glob("lib/*/site-packages")
    with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
        files.extractall(packages, filter="data")
    compileall.compile_dir(packages, quiet=1)
    (packages / "dependencies.pth").write_text(f"{dependencies}\n")
    (metadata := packages / f"postroom-{version}.dist-info").mkdir()
    (metadata / "METADATA").write_text(f"Metadata-Version: 2.1\nName: postroom\nVersion: {version}\n")
