"""Replacing an old settings file loses nothing, and can be repeated."""

import codecs
import tomllib
from pathlib import Path

import pytest

from postroom.core import settings_loader
from postroom.core.conversion.rewrite import rewrite
from postroom.core.conversion.settings import convert
from postroom.unattended.onboarding import document

OLD = """\
# Our queue.
port = 7000  # 7373 is taken

[[source]]
name = "ci"  # from Jenkins
provider = "generic"
secrets_env = ["CI_SECRET"]
scheme = "bearer"

[[source.rule]]
name = "red"  # only failures

[source.rule.match]
outcome = "failure"

[[runner]]
name = "shop"
evidence = true

[[runner.checks]]
run = "make test"  # slow
"""


@pytest.fixture
def file(tmp_path):
    file = tmp_path / "postroom.toml"
    file.write_text(OLD)
    return file


@pytest.fixture
def data(tmp_path):
    return tmp_path / "data"


def assert_converted(file, data):
    assert tomllib.loads(file.read_text()) == convert(tomllib.loads(OLD), file.parent).values
    assert [copy.read_text() for copy in data.glob("postroom.toml.old-?")] == [OLD]


def test_the_file_is_converted_once_and_a_copy_is_kept(file, data):
    copy = rewrite(file, data)
    assert copy.stat().st_mode & 0o777 == 0o600
    assert rewrite(file, data) is None
    assert_converted(file, data)


def test_comments_and_permissions_stay(file, data):
    file.chmod(0o640)
    rewrite(file, data)
    assert file.read_text().count("#") == OLD.count("#")
    assert file.stat().st_mode & 0o777 == 0o640


def test_the_copy_has_the_bytes_of_a_file_from_windows(file, data):
    content = codecs.BOM_UTF16_LE + OLD.replace("\n", "\r\n").encode("utf-16-le")
    file.write_bytes(content)
    assert rewrite(file, data).read_bytes() == content
    assert tomllib.loads(file.read_text())["port"] == 7000


def test_a_table_that_is_spread_over_the_file_keeps_its_values(file, data):
    text = '[[runner]]\nname = "a"\n[gita]\nrequired = false\n[[runner.checks]]\nrun = "x"\n[[runner]]\nname = "b"\n'
    file.write_text(text)
    rewrite(file, data)
    assert tomllib.loads(file.read_text()) == convert(tomllib.loads(text), file.parent).values


@pytest.mark.parametrize("interrupted", ["postroom.toml.old-1", "postroom.toml"])
def test_an_interrupted_conversion_can_be_repeated(file, data, interrupted, monkeypatch):
    replace = Path.replace

    def interrupt(draft, target):
        if target.name == interrupted:
            raise KeyboardInterrupt
        return replace(draft, target)

    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(Path, "replace", interrupt)
        rewrite(file, data)
    assert file.read_text() == OLD
    rewrite(file, data)
    assert_converted(file, data)


def test_a_symbolic_link_stays_one(file, data, tmp_path):
    link = tmp_path / "link.toml"
    link.symlink_to(file)
    rewrite(link, data)
    assert link.is_symlink()
    assert_converted(file, data)


def test_a_read_only_file_is_left_alone(file, data):
    file.chmod(0o444)
    with pytest.raises(PermissionError):
        rewrite(file, data)
    assert file.read_text() == OLD


def test_a_second_conversion_keeps_the_first_copy(file, data):
    first = rewrite(file, data)
    file.write_text("port = 1")
    assert rewrite(file, data).read_text() == "port = 1"
    assert first.read_text() == OLD


def test_a_table_that_a_command_adds_to_an_old_file_gets_the_current_defaults(file, data, monkeypatch):
    monkeypatch.setenv("POSTROOM_DATA", str(data))
    document.store(file, {"runner": {"name": "new"}})
    old, new = settings_loader.read(file)["runner"]
    assert old["check_merge"] is False
    assert new == {"name": "new"}
    assert (data / "postroom.toml.old-1").read_text() == OLD


def test_a_new_file_has_its_format(tmp_path):
    file = tmp_path / "new.toml"
    document.store(file, {"runner": {"name": "new"}})
    assert file.read_text() == 'format = 2\n\n[[runner]]\nname = "new"\n\n'


def test_an_added_line_separates_no_comment_from_its_table(tmp_path):
    file = tmp_path / "postroom.toml"
    file.write_text('[[runner]]\nname = "shop"  # mine\n\n# for the tests\n[runner.environment]\nMODE = "test"\n')
    rewrite(file, tmp_path)
    assert "# mine\ncheck_merge = false\n\n# for the tests\n[runner.environment]" in file.read_text()
