"""Reports that are broken, or written to do harm."""

import json
import os
from pathlib import Path

import pytest

from postroom.checking.testing import junit
from postroom.checking.testing.model import BadReport, SuiteReport
from postroom.checking.testing.reports import read
from postroom.sandbox.output_text import MAX_MESSAGE, MAX_NAME

RECORDED = Path(__file__).parent / "recorded"


def attempt(file: Path, data: bytes | None = None) -> SuiteReport | str:
    if data is not None:
        file.write_bytes(data)
    try:
        return read([file], root=file.parent, directory="", tracked=[], output="")
    except BadReport as error:
        return str(error)


BAD = {
    "it is empty": b" \n",
    "it is not valid XML": b'<testsuite><testcase name="&nbsp;"/></testsuite>',
    "it is not valid JSON": b"{'testResults': []}",
    "it is not a test report": b"<html></html>",
    "it has a document type declaration": b'<!DOCTYPE a [<!ENTITY b "c">]><testsuite name="&b;"/>',
    "it is nested more than 32 levels deep": b"<testsuite>" * 100_000,
    "it is nested too deeply": b'{"a":' + b"[" * 500_000,
    "it has more than 2,000,000 keys and values": b'{"a":[' + b"0," * 2_000_000 + b"0]}",
    "the names of its suites are too long": b'<testsuite name="%s">' % (b"a" * 300) * 30 + b"<testcase/>" * 4000,
    "it has a tag larger than 4 MB": b'<testsuite name="' + b"a" * 6_000_000 + b'"/>',
}


@pytest.mark.parametrize("reason", BAD)
def test_bad_content(tmp_path, reason):
    assert attempt(tmp_path / "report", BAD[reason]) == reason


@pytest.mark.parametrize(
    "value", [{}, {"testResults": [1]}, {"testResults": [{"name": "a", "assertionResults": [{}]}]}]
)
def test_other_json(tmp_path, value):
    assert attempt(tmp_path / "report", json.dumps(value).encode()) == "it is not a test report"


def test_bad_files(tmp_path):
    os.mkfifo(tmp_path / "fifo")
    (tmp_path / "link").symlink_to(RECORDED / "mocha-12.report")
    (tmp_path / "folder").mkdir()
    with open(tmp_path / "large", "wb") as file:
        file.truncate(100_000_000)
    assert {attempt(tmp_path / name) for name in ("fifo", "link", "folder")} == {"it is not a regular file"}
    assert attempt(tmp_path / "large") == "it is larger than 32 MB"
    assert attempt(tmp_path / "absent") == "it is missing"


@pytest.mark.parametrize("name", ["vitest-5", "jest-30"])
def test_no_beginning_of_a_report_counts_as_one(tmp_path, name):
    data = (RECORDED / f"{name}.report").read_bytes().strip()
    assert {attempt(tmp_path / "report", data[:end]) for end in range(1, len(data), 7)} == {"it is cut off"}


def test_too_many_tests(tmp_path, monkeypatch):
    monkeypatch.setattr(junit, "MAX_TESTS", 2)
    data = b"<testsuite>" + b"<testcase/>" * 3 + b"</testsuite>"
    assert attempt(tmp_path / "report", data) == "it has more than 2 tests"


def test_characters_that_xml_forbids(tmp_path):
    case = b'<testcase name="a\x00\xff&#xD800;&#10;&lt;b>"><failure>\x1b[31mred&#x1B;[0m&#8;</failure></testcase>'
    [found] = attempt(tmp_path / "report", b"<testsuite>" + case + b"</testsuite>").cases
    assert (found.function, found.message) == ("a?\ufffd? <b>", "red?")


def test_odd_and_long_texts_in_json(tmp_path):
    titles = ["\ud800\x00\u202e", f"reads {tmp_path}/a.txt", "a" * 9000 + "1", "a" * 9000 + "2"]
    tests = [{"ancestorTitles": [], "title": each, "status": "failed", "failureMessages": [each]} for each in titles]
    value = {"testResults": [{"name": "a.js", "message": "", "assertionResults": tests}]}
    odd, path, first, second = attempt(tmp_path / "report", json.dumps(value).encode()).cases
    assert (odd.function, odd.message, path.function) == ("\ufffd" * 3, "\ufffd" * 3, "reads a.txt")
    assert (len(first.function), len(first.message)) == (MAX_NAME, MAX_MESSAGE)
    assert first.function != second.function


@pytest.mark.parametrize("cut", ["truncated", "+2 more lines"])
def test_a_shortened_message_is_followed_by_the_elements_text_and_not_by_a_pointer_to_it(tmp_path, cut):
    failure = f'<failure message="assert 1...&#10;[{cut}; full report in element text]">E   assert 1 == 2</failure>'
    suite = f'<testsuite name="pytest"><testcase classname="test_a" name="test_b">{failure}</testcase></testsuite>'
    [case] = attempt(tmp_path / "report", f"<testsuites>{suite}</testsuites>".encode()).cases
    assert case.message == "assert 1...\nE   assert 1 == 2"
