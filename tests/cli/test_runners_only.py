"""`status` and `doctor` for a user who has a runner and no interactive agent."""

import shutil
import subprocess
import sys

from processes import serve


def test_nobody_is_asked_to_connect_an_agent_or_install_tmux(tmp_path):
    (tmp_path / "claude").symlink_to(shutil.which("true"))
    subprocess.run(["git", "init", "--quiet", tmp_path], check=True)
    runner = f'name = "fixer"\nqueues = ["q"]\nprogram = "{tmp_path}/claude"\nrepository = "{tmp_path}"'
    (tmp_path / "postroom.toml").write_text(f"[[runner]]\n{runner}")
    environment = dict.fromkeys(("PATH", "HOME", "POSTROOM_DATA"), str(tmp_path))
    with serve(tmp_path):
        status, doctor = (
            subprocess.run([sys.executable, "-m", "postroom", name], env=environment, capture_output=True, text=True)
            for name in ("status", "doctor")
        )
    assert ("waits for work" in status.stdout, "No agent yet" in status.stdout) == (True, False)
    assert "✓ agents" in doctor.stdout
    assert "✓ tmux" in doctor.stdout
