"""The line that breaks a source file follows its style, so that a formatter does not fail before the tests."""

import pytest

from postroom.checking.evidence import mutation


@pytest.mark.parametrize(
    ("name", "code", "ending"),
    [
        ("a.ts", "export type A = B;\n", "\nthrow new Error(String(9973 * 9967));\n"),
        ("a.js", "run()\n", "\nthrow new Error(String(9973 * 9967))\n"),
        ("a.py", "def f():\n    pass\n", "\n\nraise RuntimeError(9973 * 9967)\n"),
        ("a.py", "", "raise RuntimeError(9973 * 9967)\n"),
    ],
)
def test_the_broken_line_is_formatted_like_its_file(tmp_path, name, code, ending):
    (file := tmp_path / name).write_text(code)
    with mutation.broken(tmp_path, [name], mutation.failing_line):
        assert file.read_text() == code + ending
    assert file.read_text() == code
