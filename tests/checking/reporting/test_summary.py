"""A report begins with its findings, and has at most two lines of notes."""

import pytest

from postroom.checking.findings import Finding, with_review
from postroom.checking.reporting.markdown import render_markdown
from postroom.checking.reporting.text import render_text

NOTES = [
    Finding.about("removed_lines", ["test_cart.py"], number=1, is_minor=True),
    Finding("check_excused", check="ruff", total=3),
    Finding.about("ci_checks_not_run", names=["mypy ."]),
    Finding.about("single_lines_not_run", names=["cart.py:3"], number=1, total=2),
    Finding.about("lines_not_measured", ["cart.html"]),
]
FINDINGS = [Finding("check_passes", check="tests"), *NOTES, Finding.about("ci", ["ci.yml"])]


def test_verdicts_and_coverage_stay_and_other_notes_are_counted():
    assert render_text(FINDINGS, commit="abc").splitlines()[1:] == [
        "⚠️ Changes CI (ci.yml)",
        "✅ tests passes",
        "▫️ ruff fails here and on the base, with no new finding (3 old); "
        "Tests cover 1 of 2 changed lines. Not run: cart.py:3",
        "▫️ In CI, but not run here: mypy . (+2 notes with --verbose)",
    ]


@pytest.mark.parametrize("option", ["verbose", "all_notes"])
def test_all_notes_on_request(option):
    assert render_text(FINDINGS, commit="abc", **{option: True}).count("▫️") == len(NOTES)


def test_markdown_sorts_in_the_lines_of_a_run_and_has_the_other_notes_under_the_fold():
    report = render_markdown(FINDINGS, commit="abc", more_lines=["⚠️ Squashed", "▫️ Refused", "[The run](url)"])
    summary, details = report.split("<details>")
    assert summary.index("Squashed") < summary.index("✅")
    notes = "- ▫️ Refused; 1 check of CI did not run here (+3 notes under Details)"
    assert summary.endswith(f"{notes}\n\n[The run](url)\n\n")
    assert details.count("▫️") == 3


def test_a_long_note_is_counted_instead_of_cut():
    opinion = Finding("review_opinion", remark="Rename it. " * 20)
    assert render_text([opinion], commit="abc").endswith("\n▫️ 1 note with --verbose")


@pytest.mark.parametrize("kind", ["passes_without_fix", "passes_either_way"])
def test_only_the_review_speaks_of_the_test_of_a_fixed_finding(kind):
    fixed = Finding("review_fixed", test_file="test_cents.py", tests=["test_cents"])
    assert with_review([Finding.about(kind, ["test_cents.py"], tests=["test_cents"])], [fixed]) == [fixed]
    both = Finding.about(kind, ["test_cents.py", "test_tax.py"], tests=["Cart::test_cents", "test_tax"])
    assert with_review([both], [fixed]) == [Finding.about(kind, ["test_tax.py"], tests=["test_tax"]), fixed]


def test_checks_that_did_not_run_are_mentioned_even_if_their_names_are_too_long():
    omitted = Finding.about("ci_checks_not_run", names=["pre-commit run " * 10, "mypy ."])
    assert render_text([omitted], commit="abc").endswith("\n▫️ 2 checks of CI did not run here (+1 note with --verbose)")
