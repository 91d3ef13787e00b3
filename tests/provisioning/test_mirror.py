"""A mirror undoes whatever a command has done to its folder."""

import pytest

from postroom.provisioning.mirror import Mirror, add_path, version_of
from unattended.runners.repositories import sh

FILES = {"top": 1, "a/deep/one": 2, "a/deep/two": 3, "b/deep/one": 4, "b/deep/two": 5}


def update(folder, files=FILES, *, saves=True):
    """Act as a new process, and return the files that had to be written."""
    root = folder / "copy"
    mirror = Mirror(root, folder / "record")
    wanted = {}
    for path, version in files.items():
        add_path(wanted, path, version)
    missing = mirror.prune(wanted)
    for path in missing:
        with (root / path).open("x") as file:
            file.write(str(files[path]))
        mirror.note(path, version_of(wanted, path))
    mirror.seal()
    if saves:
        mirror.save()
    assert {str(file.relative_to(root)): int(file.read_text()) for file in root.rglob("*") if file.is_file()} == files
    return sorted(missing)


@pytest.mark.parametrize("has_find", [True, False])
@pytest.mark.parametrize(
    ("command", "written"),
    [
        ("true", []),
        ("mkdir -p a/deep/new/er; echo 9 > a/deep/new/er/file", []),
        ("cp -p a/deep/one ../old; printf 9 > a/deep/one; touch -r ../old a/deep/one", ["a/deep/one"]),
        ("rm a/deep/two; chmod +x top", ["a/deep/two", "top"]),
        ("mv a ../outside; ln -s ../outside a", ["a/deep/one", "a/deep/two"]),
        ("chmod 0 a/deep", ["a/deep/one", "a/deep/two"]),
        ("mv a c; mv b a; mv c b", sorted(FILES.keys() - {"top"})),
        ("rm -r ../copy", sorted(FILES)),
        ("echo damage > ../record", sorted(FILES)),
    ],
)
def test_only_what_differs_is_written_again(tmp_path, monkeypatch, command, written, has_find):
    update(tmp_path)
    sh(tmp_path / "copy", command)
    if not has_find:
        monkeypatch.setenv("PATH", "/nowhere")
    assert update(tmp_path) == written


def test_a_file_and_a_folder_change_places(tmp_path):
    update(tmp_path)
    assert update(tmp_path, {"top/one": 1, "a": 2, "b/deep/one": 4, "b/deep/two": 6}) == ["a", "b/deep/two", "top/one"]


def test_a_process_that_was_killed_leaves_no_wrong_file(tmp_path):
    update(tmp_path)
    update(tmp_path, FILES | {"a/deep/one": 7}, saves=False)
    assert update(tmp_path) == ["a/deep/one"]
