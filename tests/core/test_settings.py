"""Where a setting comes from, and how a mistake is reported."""

from pathlib import Path

import pytest

from postroom.core.settings_loader import load, set_database
from postroom.mail.delivery.programs import load_programs
from postroom.sources.settings_file import edit_sources, load_sources

SOURCE = """[[source]]
name = "forge"
provider = "gitea"
secrets = ["sésame"]
"""
RUNNER = """[[runner]]
name = "fixer"
queues = ["inbox"]
program = "claude"
repository = "."
"""


def test_flags_win_over_the_environment_and_that_over_the_file(tmp_path: Path) -> None:
    file = tmp_path / "postroom.toml"
    file.write_text('port = 1\ndata = "/file"\ndatabase = "file"\n')
    settings = load({"port": 3, "config": file}, {"POSTROOM_PORT": "2", "POSTROOM_DATA": "/environment"})
    assert (settings.port, str(settings.data), settings.database) == (3, "/environment", "file")


def test_each_mistake_is_named_by_its_place(tmp_path: Path) -> None:
    file = tmp_path / "postroom.toml"
    file.write_text('\nprot = 1\ndata = "/file"\n[[source]]\n[[source]]\nname = 7\n')
    with pytest.raises(ValueError) as mistakes:
        load({"port": "x"}, {"POSTROOM_PORT": "2", "POSTROOM_DATA": str(tmp_path)})
    assert str(mistakes.value).splitlines() == [
        "--port: must be a whole number, without a unit",
        f"{file}:2: prot: there is no such field; did you mean port?",
    ]


@pytest.fixture
def file(tmp_path):
    return tmp_path / "postroom.toml"


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_files_saved_on_windows_are_read_and_edited(file, encoding):
    for edit in (
        lambda: set_database(file, "sqlite:///x"),
        lambda: edit_sources(file, file.parent, lambda tables: None),
    ):
        file.write_text(f"port = 1\n{SOURCE}", encoding=encoding, newline="\r\n")
        assert load({"config": file}, {}).port == 1
        edit()
        assert load_sources(file)["forge"].secrets == ["sésame"]
    file.write_text("# no programs yet\n", encoding=encoding)
    assert load_programs(file) == load_programs(file.with_name("missing"))


@pytest.mark.parametrize(
    ("text", "error"),
    [
        (SOURCE.replace("source", "sources"), r":1: sources: .*did you mean source\?"),
        (f'{SOURCE}\n[[rule]]\nqueue = "carts"', r":6: rule: .*did you mean source.rule\?"),
        (f"{SOURCE}port = 1", ":5: source.port: .*above the first table"),
        (f"{SOURCE}  [[ source ]]\n  name = 7", ":6: source.name: "),
        (SOURCE.replace("[[source]]", "[source]"), r":1: source: write \[\[source\]\]"),
        (f"{RUNNER}at_once = 0", ":6: runner.at_once: "),
        ("port =\u00a07000", "line 1, column 7.*NO-BREAK SPACE"),
        (RUNNER * 2, "two runners have the same name: fixer"),
        ('[[webhook]]\nname = "a"\nurl = "u"\nsecrets = ["hunter2"]', ":4: webhook.secrets: (?!.*hunter2)"),
    ],
)
def test_a_reload_validates_the_whole_file(file, text, error):
    file.write_text(text)
    with pytest.raises(ValueError, match=error):
        load_sources(file)


def test_a_provider_may_be_capitalized(file):
    file.write_text(SOURCE.replace("gitea", "GitHub"))
    assert load_sources(file)["forge"].provider == "github"


def test_secrets_from_files_and_variables(file, monkeypatch):
    monkeypatch.setenv("HOME", str(file.parent))
    monkeypatch.setenv("FORGE_SECRET", "three\r")
    file.with_name("secret").write_text("one\r\n# the old secret\r\ntwo\r\n", encoding="utf-8-sig")
    file.write_text(SOURCE.replace('"sésame"', '"file:~/secret", "env:FORGE_SECRET"'))
    assert load_sources(file)["forge"].secrets == ["one", "two", "three"]


def test_variables_may_end_in_cr_and_start_with_a_tilde(file, monkeypatch):
    monkeypatch.setenv("HOME", str(file.parent))
    settings = load({}, {"POSTROOM_DATA": "~\r", "POSTROOM_LOG": "json\r"})
    assert (settings.data, settings.config, settings.log) == (file.parent, file, "json")
