"""Workspaces have an ordinary path although the data folder is under ~/.local, or has a space."""

from pathlib import Path

import pytest

from engines import on_sqlite
from postroom.git import places
from postroom.unattended.runners.workspaces import disk
from requirements import require
from unattended.runners.repositories import make_repository, sh

ORDINARY = "! pwd -P | grep -F /."


@pytest.fixture
def data(request, tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    data = tmp_path / getattr(request, "param", ".local/d")
    data.mkdir(parents=True)
    return data


@pytest.fixture
def settings(settings, data):
    return settings.model_copy(update={"data": data})


@on_sqlite
async def test_agent_and_check_have_ordinary_paths_that_count_towards_the_disk_limit(rig, data, tmp_path):
    require("bwrap")
    shop = make_repository(tmp_path).rename(tmp_path / ".shop")
    settings = {"sandbox": True, "reuse_workspace": True}
    program = {"program": "sh", "arguments": ["-c", f"{ORDINARY} && touch a"]}
    await rig.configure(repository=str(shop), check=ORDINARY, **program, **settings)
    _, run = await rig.finish()
    assert run.outcome == "done", run.note
    assert Path(run.workspace).is_relative_to(tmp_path / "postroom-workspaces")
    assert (tmp_path / "postroom-workspaces").stat().st_mode & 0o077 == 0
    assert (disk.usage(data, "fixer").workspaces, len(disk.CheckFolder.find(data))) == (1, 1)
    assert disk.remove_runner(data, "fixer") == []
    assert not (tmp_path / "postroom-workspaces").exists()


@on_sqlite
@pytest.mark.parametrize("data", [".local/d", "A S/d"], indirect=True)
async def test_without_a_usable_home_they_stay_inside_and_a_subject_keeps_its_path(rig, data, tmp_path):
    await rig.configure("date +%N >> a")
    (tmp_path / "postroom-workspaces").touch()
    _, first = await rig.finish(await rig.create(subject="cart"))
    (tmp_path / "postroom-workspaces").unlink()
    _, second = await rig.finish(await rig.create(subject="cart"))
    assert first.workspace == second.workspace
    assert len(sh(Path(second.repository), f"git show {second.commit}:a").split()) == 2
    assert Path(first.workspace).is_relative_to(data)


@pytest.mark.parametrize("target", ["big", "My Disk"])
def test_a_link_chooses_the_place(data, tmp_path, target):
    (data / "checks").symlink_to(tmp_path / target)
    assert places.choose(data, "checks").resolve() == tmp_path / target


@pytest.mark.parametrize(
    ("home", "folder", "is_inside"),
    [
        ("ann", "data", True),
        ("ann", "Library/Application Support/postroom", False),
        ("Ann Lee", "Library/Application Support/postroom", True),
        ("Ann Lee", ".local/share/postroom", False),
    ],
)
def test_checkouts_leave_the_data_folder_only_for_a_better_path(tmp_path, monkeypatch, home, folder, is_inside):
    monkeypatch.setenv("HOME", str(tmp_path / home))
    data = tmp_path / home / folder
    data.mkdir(parents=True)
    assert places.choose(data, "checks").is_relative_to(data) == is_inside
