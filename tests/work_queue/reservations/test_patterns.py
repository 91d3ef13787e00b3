"""The normal form of patterns, and their overlap."""

import itertools
import random
import re

import pytest

from postroom.errors import Invalid
from postroom.queue.reservations.patterns import Pattern, normalize


def overlap(left, right):
    left, right = (Pattern(*normalize([each])) for each in (left, right))
    assert left.overlaps(right) == right.overlaps(left)
    return left.shares_prefix(right) and left.overlaps(right)


@pytest.mark.parametrize(
    ("left", "right", "expected"),
    [
        ("src/", "./src//a/../b.py", True),
        ("src", "src/*.py", True),
        ("src", "src2/a.py", False),
        (".", ".env", True),
        ("**/*.py", "README.md", False),
        ("**/*.py", "docs/", True),
        ("*.py", "src/a.py", False),
        ("src/**/*.py", "src/**/*.md", False),
        ("test_*", "*_login.py", True),
        ("app/[id]/page.tsx", "app/[id]/*", True),
        ("app/[id]/page.tsx", "app/i/page.tsx", False),
        ("{{name}}/a b.md", "{{name}}/", True),
        ("cafe\u0301.md", "caf\xe9.md", True),
        pytest.param("*a" * 120 + "b*", "a" * 500, False, id="many stars"),
        pytest.param("**/a/" * 90 + "b", "a/" * 240 + "c", False, id="many globstars"),
    ],
)
def test_overlap(left, right, expected):
    assert overlap(left, right) == expected


@pytest.mark.parametrize(("separator", "one", "many"), [("", "?", "*"), ("/", "*", "**")])
def test_patterns_overlap_exactly_if_some_path_matches_both(separator, one, many):
    """Two patterns of up to five items that overlap have a common match of up to eight."""
    generator = random.Random(1)
    words = ["".join(word) for length in range(9) for word in itertools.product("ab", repeat=length)]
    matches = {}
    for _ in range(150):
        items = generator.choices(["a", "b", one, many], k=generator.randint(1, 5))
        expression = re.compile("".join({one: ".", many: ".*"}.get(item, item) for item in items))
        matches[separator.join([*items, "z"])] = set(filter(expression.fullmatch, words))
    for left, right in itertools.combinations(matches, 2):
        assert overlap(left, right) == bool(matches[left] & matches[right]), (left, right)


def test_alternatives_are_expanded():
    assert normalize(["*.{ts, tsx}", "{a,{b,c}}/", "*.ts\r"]) == ["*.ts", "*.tsx", "a/**", "b/**", "c/**"]


@pytest.mark.parametrize("path", ["/etc/hosts", "a/../../b", " ", "{a,b}" * 90, "é" * 251], ids=range(5))
def test_a_bad_path_is_refused(path):
    with pytest.raises(Invalid, match="path"):
        normalize([path])
