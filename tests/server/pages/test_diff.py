"""Diffs of real repositories, split for display."""

import subprocess

from postroom.server.pages.diff import read_changes
from standins.runs import make_run

COMMIT = "git add -A; git -c user.name=dev -c user.email=dev@shop commit -qm change"


def changes_after(script, folder):
    start = "git init -q; seq 100 > old; echo '-- comment' > gone.sql"
    subprocess.run(["sh", "-ec", f"{start}; {COMMIT}; {script}; {COMMIT}"], cwd=folder, check=True)
    return read_changes(make_run(repository=str(folder), base_commit="HEAD~", commit="HEAD"))


def test_unusual_files_get_their_names_and_counts(tmp_path):
    script = r"""mv old 'new name'; rm gone.sql; mkdir 'a b'; echo 'diff --git a/x b/x' > 'a b/grüße "1"'
        printf '\0' > logo.png"""
    files = changes_after(script, tmp_path).files
    counts = {file.name: (file.added, file.removed) for file in files}
    assert counts == {'a b/grüße "1"': (1, 0), "gone.sql": (0, 1), "logo.png": (0, 0), "new name": (0, 0)}
    assert files[2].notes[-1].startswith("Binary files")
    assert "rename from old" in files[3].notes


def test_a_large_diff_is_marked_as_truncated(tmp_path):
    changes = changes_after("seq 100000 > large", tmp_path)
    assert changes.truncated
    assert 0 < changes.files[0].added < 100_000


def test_a_missing_repository_gives_a_reason(tmp_path):
    assert "moved" in read_changes(make_run(repository=str(tmp_path / "moved"), base_commit="a", commit="b")).error
