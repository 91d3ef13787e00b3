"""A fetch that fails gives a warning."""

from postroom.core.file_locks import locked
from postroom.git.remotes import fetch
from postroom.git.repository import Repository
from unattended.runners.repositories import sh


def test_a_fetch_that_waits_too_long_for_another_gives_a_warning(tmp_path):
    sh(tmp_path, "git init -qb main; touch .git/postroom-fetch")
    with locked(tmp_path / ".git/postroom-fetch"):
        [warning] = fetch(Repository(tmp_path), "origin", timeout_s=0)
    assert warning.startswith("Could not fetch from origin: another run still holds the lock")
