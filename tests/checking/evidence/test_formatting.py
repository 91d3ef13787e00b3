"""Edits that a formatter alone can have made."""

import pytest

from postroom.checking.evidence.formatting import is_reformatted


@pytest.mark.parametrize(
    ("path", "old", "new", "expected"),
    [
        ("a.py", "def f( a,b ): return ['x',a]\n", 'def f(\n    a,\n    b,\n):\n    return ["x", a]\n', True),
        ("a.py", "x = a + \\\n  b\n", "x = (\n    a\n    + b\n)\n", True),
        ("a.js", "f('a',[1,2])\n", 'f("a", [1, 2]);\n', True),
        ("a.py", "x = (a + b) * c\n", "x = a + b * c\n", False),
        ("a.py", "x = (a,)\n", "x = (a)\n", False),
        ("a.py", "assert (a, b)\n", "assert a, b\n", False),
        ("a.py", "if a:\n    b()\n    c()\n", "if a:\n    b()\nc()\n", False),
        ("a.py", "x = 'a\\n b'\n", "x = 'a\\nb'\n", False),
        ("a.py", "x = '{a}'\n", "x = f'{a}'\n", False),
        ("a.py", "x = (\n", "x =  (\n", False),
        ("a.txt", "a b", "a  b", False),
    ],
)
def test_only_the_layout_may_differ(path, old, new, expected):
    assert is_reformatted(path, old, new) is expected
