"""Which files of the user's clone a new worktree or a check's copy gets."""

import pytest

from postroom.git.repository import Repository
from postroom.provisioning.installed import list_installed
from unattended.runners.repositories import sh


@pytest.fixture
def clone(tmp_path):
    sh(tmp_path, "git init -qb main shop")
    sh(tmp_path / "shop", r"printf '.env\nbuild\n__pycache__\n' > .gitignore; git add .; git commit -qm Start")
    return Repository(tmp_path / "shop")


def choose(clone):
    return list_installed(clone, clone, clone.resolve("HEAD"))


def list_paths(installed):
    return {f"{folder}/{name}".lstrip("/") for folder, names in installed.versions.items() for name in names}


@pytest.mark.parametrize(
    ("path", "is_copied"),
    [
        (".env", True),
        ("build/app.js", True),
        ("notes.txt", False),  # untracked, but not ignored
        ("venv/pyvenv.cfg", True),  # an environment counts even if it is not ignored
        ("__pycache__/cart.pyc", False),
        ("build/site-packages/six/__pycache__/six.pyc", True),
    ],
)
def test_ignored_files_and_environments_are_copied(clone, path, is_copied):
    file = clone.folder / path
    file.parent.mkdir(parents=True, exist_ok=True)
    file.touch()
    assert (path in list_paths(choose(clone))) == is_copied


def test_the_largest_folder_is_left_out_and_named_if_the_limit_is_exceeded(clone, monkeypatch):
    monkeypatch.setattr("postroom.provisioning.installed.MAX_BYTES", 10_000)
    sh(clone.folder, "touch .env; mkdir build; head -c 20000 /dev/zero > build/app.js")
    installed = choose(clone)
    assert list_paths(installed) == {".env"}
    [left_out] = installed.left_out
    assert left_out.startswith("build (over the limit")
