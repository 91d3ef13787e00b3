"""Coverage reports, good and bad."""

import os
import tracemalloc
from pathlib import Path

import pytest

from postroom.checking.coverage.formats import CoverageReader
from postroom.checking.testing.paths import Paths
from postroom.core.untrusted import UntrustedFolder

PATH = "api/größe.go"
LCOV = "TN:\nSF:größe.go\nDA:1,3,checksum\nDA:2,0\nDA:99999999999,1\nend_of_record\n"
GO = "mode: set\nexample.com/shop/größe.go:1.2,1.9 1 1\nexample.com/shop/größe.go:2.2,2.9 1 0\n"
COBERTURA = """<?xml version="1.0"?><!DOCTYPE coverage SYSTEM "coverage-04.dtd">
<coverage><sources><source>/shop/api</source></sources><class filename="größe.go">
<lines><line number="1" hits="3"/><line number="2" hits="0"/></lines></class></coverage>"""


def read(folder, text=None):
    if text is not None:
        (folder / "report").write_text(text)
    paths = Paths(Path("/shop"), "api", [PATH, "größe.go"])
    return CoverageReader(paths, {PATH: 5}, {"example.com/shop": "/shop/api"}).read(UntrustedFolder(folder), "report")


@pytest.mark.parametrize("text", [LCOV, GO, COBERTURA], ids=["lcov", "go", "cobertura"])
def test_a_report_is_read_unless_it_is_cut_off(tmp_path, text):
    measurement = read(tmp_path, text)
    assert measurement.run == {PATH: [1]}
    assert measurement.missed == {PATH: [2]}
    assert read(tmp_path, "\ufeff" + text.replace("\n", "\r\n")) == measurement
    assert "cut off" in read(tmp_path, text[:-5]).problem


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        (None, "is missing"),
        ("", "is empty"),
        ("{}", "is not LCOV"),
        ("<testsuite/>", "not Cobertura"),
        ('<!DOCTYPE coverage [<!ENTITY a "b">]><coverage/>', "not Cobertura"),
        ("<coverage><class/></coverage>", "malformed"),
        (LCOV.replace("DA:2", "DA:x"), "malformed"),
        (LCOV.replace("SF:", "SF:/elsewhere/api/"), "outside the repository"),
        (LCOV.replace("SF:", "SF:../../"), "outside the repository"),
    ],
)
def test_a_bad_report_is_named(tmp_path, text, problem):
    measurement = read(tmp_path, text)
    assert problem in measurement.problem
    assert measurement.run == {}


@pytest.mark.parametrize("sources", ["", "<source>/shop/api</source><source>/shop/worker</source>"])
def test_a_name_that_fits_two_files_is_not_outside_the_repository(tmp_path, sources):
    listed = '<class filename="util.py"><line number="1" hits="1"/></class>'
    (tmp_path / "report").write_text(f"<coverage><sources>{sources}</sources>{listed}</coverage>")
    paths = Paths(Path("/shop"), "", ["api/util.py", "worker/util.py"])
    measurement = CoverageReader(paths, {"api/util.py": 5}, {}).read(UntrustedFolder(tmp_path), "report")
    assert measurement.problem == ""
    assert measurement.ambiguous == ["api/util.py"]
    assert measurement.run == {"api/util.py": []}


@pytest.mark.parametrize(
    ("start", "megabytes", "problem"),
    [(LCOV, 200, "larger than 100 MB"), ("SF:", 30, "cut off"), ('<coverage a="', 30, "not Cobertura")],
)
def test_a_huge_report_takes_little_memory(tmp_path, start, megabytes, problem):
    (tmp_path / "report").write_text(start + "x" * 5_000_000)
    os.truncate(tmp_path / "report", megabytes * 2**20)
    tracemalloc.start()
    try:
        assert problem in read(tmp_path).problem
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert peak < 15 * 2**20
