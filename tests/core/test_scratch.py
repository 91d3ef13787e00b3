"""Temporary folders do not outlast a kill for long."""

import os
import subprocess
import sys
from pathlib import Path

from postroom.core.scratch import ScratchFolder, delete_abandoned

KILLED = """import os, pathlib; from postroom.core.scratch import ScratchFolder
with ScratchFolder("test") as name:
    pathlib.Path(name, "secret").touch()
    os.kill(os.getpid(), 9)"""


def test_only_the_folders_of_ended_processes_are_deleted(tmp_path, monkeypatch):
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    subprocess.run([sys.executable, "-c", KILLED], env=os.environ | {"TMPDIR": str(tmp_path)})
    assert len(list(tmp_path.glob("*/secret"))) == 1
    (tmp_path / "postroom-notes").mkdir()
    (tmp_path / "postroom-notes/mine").touch()
    (tmp_path / "postroom-link_scratch").symlink_to("postroom-notes")
    (tmp_path / "postroom-new_scratch").mkdir()

    with ScratchFolder("test") as name:
        Path(name, "used").touch()
        delete_abandoned()
        assert os.listdir(name) == ["used"]

    assert sorted(os.listdir(tmp_path)) == ["postroom-link_scratch", "postroom-new_scratch", "postroom-notes"]
    assert os.listdir(tmp_path / "postroom-notes") == ["mine"]
