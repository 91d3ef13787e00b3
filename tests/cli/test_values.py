"""Durations and JSON-or-text values mean what was typed."""

import click
import pytest

from postroom.cli.command import Duration, Value


@pytest.mark.parametrize(
    ("typed", "seconds"),
    [
        ("90", 90),
        ("1h30m", 5400),
        ("5min", 300),
        ("1 hour 5 secs", 3605),
        ("1.5H", 5400),
        ("250ms", 0.25),
        ("1w", 604800),
    ],
)
def test_durations(typed, seconds):
    assert Duration()(typed) == seconds


@pytest.mark.parametrize("typed", ["", "h", "1h30", "1 2", "-5m", "1,5h", "1month", "1M", "366d", "nan", "1.2.3s"])
def test_invalid_or_ambiguous_durations_are_refused(typed):
    with pytest.raises(click.BadParameter):
        Duration()(typed)


@pytest.mark.parametrize("typed", ["1234e56", "3.10", "1e5", "-0", "0123", "[WIP] cart", '{"a": 1}\n{"a": 2}\n'])
def test_text_is_kept(typed):
    assert Value()(typed) == typed


@pytest.mark.parametrize(("typed", "value"), [("42", 42), ("3.5\n", 3.5), ("true", True), ('{"a": 1.50}', {"a": 1.5})])
def test_json_is_parsed(typed, value):
    assert Value()(typed) == value


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_json_file_from_windows(tmp_path, monkeypatch, encoding):
    monkeypatch.setenv("HOME", str(tmp_path))
    (tmp_path / "build.json").write_text('{"build": 7}\r\n', encoding=encoding)
    assert Value()(f"@{tmp_path}/build.json") == Value()("@~/build.json") == {"build": 7}


def test_malformed_json_is_refused_unless_it_is_in_a_text_file(tmp_path):
    malformed = '{\n"build": 7,}'
    for name in ("build.json", "build.txt"):
        (tmp_path / name).write_text(malformed)
    for typed in (malformed, f"@{tmp_path}/build.json"):
        with pytest.raises(click.BadParameter, match=r"line 2 column 1[12]"):
            Value()(typed)
    assert Value()(f"@{tmp_path}/build.txt") == malformed


def test_json_whose_quotes_the_shell_removed_gets_a_warning(capsys):
    assert Value()("{build: 7}") == "{build: 7}"
    assert "stored as text" in capsys.readouterr().err
