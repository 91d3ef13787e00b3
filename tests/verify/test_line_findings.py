"""How the account of the changed lines is worded."""

import pytest

from postroom.verify.coverage.model import FileLines, LineRange
from postroom.verify.evidence.line_findings import about_lines


@pytest.mark.parametrize(
    ("not_run", "gaps", "level", "text"),
    [
        ([], [], "good", "2 of 2 changed lines"),
        ([(4, 4)], [], "note", "2 of 3 changed lines. Not run: cart.py:4"),
        ([(4, 5), (7, 9)], [(4, 9)], "warning", "2 of 7 changed lines. Not run: cart.py:4-9"),
        ([(4, 8), (20, 20)], [(4, 8)], "warning", "2 of 8 changed lines. Not run: cart.py:4-8, and shorter stretches"),
    ],
)
def test_only_a_gap_is_a_warning(not_run, gaps, level, text):
    not_run = [LineRange(*lines) for lines in not_run]
    gaps = [LineRange(*lines) for lines in gaps]
    [finding] = about_lines([FileLines(path="cart.py", run=[LineRange(1, 2)], not_run=not_run, gaps=gaps)])
    assert finding.level == level
    assert finding.describe() == f"Tests cover {text}"
