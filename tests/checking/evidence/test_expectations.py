"""An old test that expects less is told from a harmless rewrite."""

import pytest

from checking.cart import FIX, check_change, kinds, lines
from postroom.checking.evidence.expectations import find_lost_expectations
from postroom.checking.reporting.advice import advise

PY = ("test_a.py", "def test_a():\n    {}\n")
TS = ("a.test.ts", "describe('all', () => {{\nit('a', async () => {{ {} }})\n}})")
GO = ("a_test.go", "package a\nfunc TestA(t *testing.T) {{\n{}\n}}\n")
EQUAL = 'assert f(x) == "A"'
TWO = 'assert f(1) == "A"; assert f(2) == "B"'
TO_BE = "expect(f(x)).toBe('A')"


def compare(language, old, new):
    path, template = language
    return list(find_lost_expectations([(path, template.format(old), template.format(new))]))


@pytest.mark.parametrize(
    ("language", "old", "new"),
    [
        (PY, EQUAL, "assert f(x)"),
        (PY, EQUAL, 'assert f(x)  # == "A"'),
        (PY, EQUAL, "assert f(x) is not None"),
        (PY, EQUAL, "assert isinstance(f(x), str)"),
        (PY, EQUAL, "assert len(f(x)) == 1"),
        (PY, EQUAL, "assert f(x) == ANY"),
        (PY, EQUAL, "f(x)"),
        (PY, EQUAL, 'assert f(x)\ndef test_b():\n    assert g() == "A"'),
        (PY, 'assert "A" == f(x)', "assert f(x)"),
        (PY, "assert f(1) == 1", "assert f(1)"),
        (PY, "assert f(x) == 3", "assert f(x) > 0"),
        (PY, "assert f(x) == []", "assert f(x) is not None"),
        (PY, "assert f(x) == expected", "assert f(x)"),
        (PY, "assert expected == f(x)", "assert f(x)"),
        (PY, "assert a.is_open; assert f(x) == 1", "assert f(x) == ONE"),
        (PY, "assert a.ok; a.close(); assert a.ok", "assert a.ok; a.close()"),
        (PY, "self.assertEqual(f(x), 3)", "self.assertTrue(f(x))"),
        (PY, "m.assert_called_once_with(3)", "m.assert_called_once()"),
        (PY, 'with pytest.raises(E, match="empty"): f()', "with pytest.raises(E): f()"),
        (TS, TO_BE, "expect(f(x)).toBeTruthy()"),
        (TS, TO_BE, "expect(f(x)).toEqual(expect.any(String))"),
        (TS, "expect(f(x)).toBe(true)", "expect(f(x)).toBeDefined()"),
        (TS, "expect(f()).toEqual({a: 1, b: 2})", "expect(f()).toMatchObject({a: 1})"),
        (TS, "assert.equal(f(x), 'A')", "assert.ok(f(x))"),
        (GO, 'if F() != "A" { t.Fatal("no") }', 'if F() == "" { t.Fatal("no") }'),
        (GO, "require.Equal(t, 3, F())", "require.NotZero(t, F())"),
    ],
)
def test_a_test_that_expects_less(language, old, new):
    assert compare(language, old, new)


@pytest.mark.parametrize(
    ("language", "old", "new"),
    [
        (PY, EQUAL, "assert (\n f(x)\n == 'A'\n), 'why'"),
        (PY, EQUAL, 'assert g(x, 1) == "A"'),
        (PY, EQUAL, 'assert f(y) == "B"'),
        (PY, EQUAL, 'expected = "A"; assert f(x) == expected'),
        (PY, EQUAL, "assert f(x) == Grade.BEST"),
        (PY, EQUAL, 'check(x, "A")'),
        (PY, EQUAL, 'check(x)\ndef check(value):\n    assert f(value) == "A"'),
        (PY, TWO, 'assert (f(1), f(2)) == ("A", "B")'),
        (PY, TWO, "for x, grade in TABLE: assert f(x) == grade"),
        (PY, TWO, 'assert f(1) == "A"\ndef test_b():\n    assert f(2) == "B"'),
        (PY, "assert ok(1); assert ok(2)", "check(1); check(2)\ndef check(x):\n    assert ok(x)"),
        (PY, 'self.assertEqual(f(x), "A", "why")', EQUAL),
        (PY, "self.assertIsNotNone(x)", "assert x is not None"),
        (PY, "self.assertIsInstance(x, str)", "assert isinstance(x, str)"),
        (PY, "self.assertRaises(E, f, 1)", "with pytest.raises(E): f(1)"),
        (PY, "assert f(x) == True", "assert f(x)"),
        (PY, "assert len(f(x)) == 0", "assert not f(x)"),
        (PY, "assert f(x) == expected", EQUAL),
        (PY, "assert f(x)", EQUAL),
        (PY, f"{EQUAL}; {EQUAL}", f'{EQUAL}; assert f(x) == "B"'),
        (PY, "assert n >= 0 and n <= 1", "assert n == 1"),
        (TS, TO_BE, 'expect(\nf(x),\n)\n.toStrictEqual("A");'),
        (TS, "assert.equal(f(x), `A`)", TO_BE),
        (TS, "expect(f()).toBe(null)", "expect(f()).toBeNull()"),
        (GO, 'if F() != "A" { t.Fatal("no") }', 'assert.Equal(t, "A", F())'),
    ],
)
def test_a_harmless_rewrite(language, old, new):
    assert compare(language, old, new) == []


@pytest.mark.parametrize("language", [PY, TS, GO])
@pytest.mark.parametrize(
    "text", ["assert", "expect(", "it()", "if { t.Fatal() }", "\udcff", "[" * 3000 + "]" * 3000], ids=len
)
def test_broken_or_deep_code_is_read(language, text):
    assert compare(language, text, f"{text} ") == []


def test_the_report_has_both_lines_unless_the_old_version_fails(shop):
    weaken = "sed -i 's/ < 9//' test_cart.py"
    report = check_change(shop, FIX + weaken)
    assert lines(report)[0] == (
        "⚠️ An expectation is gone from `test_zero`: "
        "`test_cart.py, line 4: assert cart.total < 9 → line 4: assert cart.total`"
    )
    assert any("Restore the assertion" in advise(finding) for finding in report.findings)

    report = check_change(shop, f"echo 'total = 10' > cart.py; {weaken}")
    assert "old_tests_fail" in kinds(report)
    assert "lost_expectations" not in kinds(report)
