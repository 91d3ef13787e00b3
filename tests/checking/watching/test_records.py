"""Records that cannot be trusted, and the shims."""

import json
import os
import tracemalloc
from pathlib import Path

import pytest

from postroom.checking.testing.model import BadReport
from postroom.checking.testing.paths import Paths
from postroom.checking.watching.records import read_records
from sandbox.support import write_script

START = {"event": "start", "runner": "pytest"}
END = {"event": "end", "is_whole": True}


def passed(file):
    return {"event": "test", "file": file, "name": "test_a", "outcome": "passed"}


def lines(*events):
    return "".join(f"{json.dumps(event)}\n" for event in events)


@pytest.fixture
def record(tmp_path):
    (tmp_path / "records").mkdir()
    (tmp_path / "records/1.jsonl").write_text(lines(START, passed("/checkout/test_tax.py"), END))
    return tmp_path / "records/2.jsonl"


def read(record):
    return read_records(record.parents[1], Paths(Path("/checkout"), "", ["test_tax.py", "src/shop/test_cart.py"]))


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ("", "cut off"),
        (lines(START, passed("/checkout/test_cart.py")), "cut off"),
        (lines(START, END)[:-5], "cut off"),
        (lines(START, passed("/etc/test_cart.py"), END), "outside the checkout"),
        (lines(START, passed("/checkout/../test_cart.py"), END), "outside the checkout"),
        (lines(START, passed("test_cart.py"), END), "outside the checkout"),
        (lines(START, passed(7), END), "malformed"),
        (lines(START, passed("") | {"outcome": "fine"}, END), "malformed"),
        ("[" * 5000 + "\n", "malformed"),
    ],
)
def test_one_bad_record_spoils_all(record, text, problem):
    record.write_text(text)
    with pytest.raises(BadReport, match=problem):
        read(record)


def test_a_huge_record_is_refused_unread(record):
    record.touch()
    os.truncate(record, 200 * 2**20)
    tracemalloc.start()
    try:
        with pytest.raises(BadReport, match="larger than 64 MB"):
            read(record)
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert peak < 10 * 2**20


@pytest.mark.parametrize("make", [os.mkfifo, lambda path: path.symlink_to("1.jsonl")])
def test_a_record_is_a_regular_file(record, make):
    make(record)
    with pytest.raises(BadReport, match="cannot be read"):
        read(record)


def test_an_installed_copy_of_a_test_stands_for_the_original(record):
    record.write_text(lines(START, passed("/checkout/.tox/py/lib/python3.12/site-packages/shop/test_cart.py"), END))
    assert [case.file for case in read(record).report.cases] == ["test_tax.py", "src/shop/test_cart.py"]


def test_a_pass_does_not_count_if_a_bad_record_may_have_hidden_a_failure(project):
    result = project.run('touch "${PATH%%/bin:*}/records/1.jsonl"', keeps_going=True)
    assert result.report_problem == "a record is cut off"
    assert not result.has_passed


@pytest.mark.parametrize(("has_system_program", "output"), [(True, "system"), (False, "go: not found")])
def test_a_version_manager_does_not_loop_with_the_shims(project, tmp_path, monkeypatch, has_system_program, output):
    write_script(
        tmp_path / "manager/go", f'exec "$(PATH=$(echo "$PATH" | /bin/sed "s|{tmp_path}/manager:||"); command -v go)"'
    )
    (tmp_path / "system").mkdir()
    if has_system_program:
        write_script(tmp_path / "system/go", "echo system")
    (tmp_path / "system/rm").symlink_to("/bin/rm")
    monkeypatch.setenv("PATH", f"{tmp_path}/manager:{tmp_path}/system")
    assert project.run("! command -v cargo && go version").command.tail == output
