"""How the account of the changed lines is worded."""

import pytest

from postroom.checking.coverage.model import FileLines, Landmark, LineRange
from postroom.checking.evidence.line_findings import about_lines
from postroom.checking.findings import Finding


@pytest.mark.parametrize(
    ("not_run", "gaps", "level", "text"),
    [
        ([], [], "good", "2 of 2 changed lines"),
        ([(4, 4)], [], "note", "2 of 3 changed lines. Not run: cart.py:4"),
        ([(4, 5), (7, 9)], [(4, 9)], "warning", "2 of 7 changed lines. Not run: cart.py:4-9"),
        ([(4, 8), (20, 20)], [(4, 8)], "warning", "2 of 8 changed lines. Not run: cart.py:4-8, cart.py:20"),
    ],
)
def test_only_a_gap_is_a_warning(not_run, gaps, level, text):
    not_run = [LineRange(*lines) for lines in not_run]
    gaps = [LineRange(*lines) for lines in gaps]
    [finding] = about_lines([FileLines(path="cart.py", run=[LineRange(1, 2)], not_run=not_run, gaps=gaps)])
    assert finding.level == level
    assert finding.describe() == f"Tests cover {text}"


def test_functions_and_exceptions_are_named_first_and_the_details_have_the_rest():
    not_run = [LineRange(line, line) for line in range(10, 80, 10)]
    landmarks = [Landmark(60, "raise", "raise"), Landmark(70, "function", "refund")]
    [finding] = about_lines([FileLines(path="cart.py", not_run=not_run, gaps=not_run[-1:], landmarks=landmarks)])
    assert finding.describe() == (
        "Tests cover 0 of 7 changed lines. Not run: cart.py:70 (function refund), cart.py:60 (raise), cart.py:10, "
        "cart.py:20, cart.py:30 and 2 more"
    )
    assert finding.output.splitlines()[-2:] == ["cart.py:40", "cart.py:50"]


def test_a_stored_finding_that_names_only_its_gaps_still_says_so():
    finding = Finding.about("lines_not_run", names=["cart.py:4-8"], output="cart.py:4-8\ncart.py:20", total=6)
    assert finding.describe().endswith("cart.py:4-8, and shorter stretches")


def test_coverage_is_not_good_while_any_changed_code_is_not_measured():
    files = [
        FileLines(path="cart.py", run=[LineRange(1, 2)]),
        FileLines(path="cart.html", not_measured=[LineRange(1, 3)], reason="it is a template"),
    ]
    assert [(finding.level, finding.describe()) for finding in about_lines(files)] == [
        ("note", "Tests cover 2 of 5 changed lines; the rest is not measured"),
        ("note", "Not measured: cart.html"),
    ]


def test_a_picture_is_no_code_that_should_have_been_measured():
    files = [FileLines(path="cart.py", run=[LineRange(1, 2)]), FileLines(path="a.png", reason="it is a binary file")]
    assert about_lines(files)[0].level == "good"


def test_lines_that_only_the_import_runs_are_not_counted():
    [finding] = about_lines([FileLines(path="cart.py", run=[LineRange(1, 2)], on_import=[LineRange(1, 2)])])
    assert finding.level == "note"
    assert finding.describe() == "The changed code in cart.py runs on import, so its coverage shows nothing"
