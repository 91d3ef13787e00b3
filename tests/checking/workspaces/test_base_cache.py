"""The backup of the dependency caches, as a user for whom permissions count."""

import os
import subprocess
import sys

from patience import PATIENCE_S
from postroom.checking.workspaces.base_cache import BaseCache
from postroom.core.untrusted import UntrustedFolder
from requirements import require
from unattended.runners.repositories import sh

RESTORE = """
from pathlib import Path
from postroom.core.untrusted import UntrustedFolder
from postroom.checking.workspaces.base_cache import BaseCache
assert BaseCache(UntrustedFolder(Path("home")), ["pkg"], store=Path("store")).restore({})
"""


def test_read_only_folders_are_restored(tmp_path):
    sh(tmp_path, "mkdir -p home/pkg/old; echo base > home/pkg/old/code; chmod 555 home/pkg/old")
    BaseCache(UntrustedFolder(tmp_path / "home"), ["pkg"], store=tmp_path / "store").save()
    sh(tmp_path / "home/pkg", "mkdir new; echo change | tee new/code old/code; chmod 555 new")
    command = [sys.executable, "-c", RESTORE]
    if os.getuid() == 0:
        command = [require("bwrap"), "--dev-bind", "/", "/", "--cap-drop", "ALL", *command]
    subprocess.run(command, cwd=tmp_path, check=True, timeout=PATIENCE_S)
    assert sh(tmp_path, "cat home/pkg/*/code") == "base"
