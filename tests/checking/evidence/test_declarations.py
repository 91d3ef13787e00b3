"""Where a test's body ends."""

import pytest

from postroom.checking.evidence.declarations import find_tests, only_adds_tests


@pytest.mark.parametrize(
    ("path", "start", "assertion", "end"),
    [
        ("test_cart.py", 'def test_größe():\n    text = """\nreceipt\n"""\n', "    assert text\n", ""),
        ("test_cart.py", "def test_total():\n    total()\n# total(1)\n", "    assert total()\n", ""),
        ("cart.test.ts", "it(`adds €`, () => {\n  const text = `\nreceipt\n`\n", "  expect(text).toBe(1)\n", "})\n"),
        ("cart_test.go", "func TestTotal(t *T) {\n\ttext := `\nreceipt\n`\n", "\tt.Fatal(text)\n", "}\n"),
        ("CartTest.java", "  @Test\n  void total() {\n", "    assertTrue(total());\n", "  }\n"),
    ],
)
def test_a_body_goes_on_after_an_unindented_line(path, start, assertion, end):
    assert find_tests(start + assertion + end, path) != find_tests(start + end, path)


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("test_cart.py", 'def test_total():\n    pass\nEXAMPLE = """\ndef test_example():\n    pass\n"""\n'),
        ("cart.test.js", "test('test_total', () => {})\n/*\ntest('example', () => {})\n*/\nlet a = `\nit('b')\n`"),
    ],
)
def test_an_example_in_a_string_or_a_comment_is_no_test(path, text):
    assert list(find_tests(text, path)) == ["test_total"]


def test_a_body_ends_before_the_next_test():
    text = "describe('cart', () => {\n  it('adds', () => {\n    add()\n  })\n  it('empties', () => empty())\n})"
    assert find_tests(text, "cart.test.js") == {"adds": {(",()=>{", "add()", "})")}, "empties": {(",()=>empty())",)}}


OLD_TESTS = {
    "test_a.py": "from cart import total\nN = 1\nclass TestA:\n    @slow\n    def test_a(self):\n        total('a')\n",
    "a.test.ts": "import { total } from './cart'\ndescribe('a', () => {\n  it('a', () => total('a'))\n})\n",
}


@pytest.mark.parametrize(
    ("path", "old", "new", "expected"),
    [
        ("test_a.py", "N = 1\n", "N = 1  # one\n@slow\ndef test_b(): pass\n", True),
        ("test_a.py", "    @slow\n", "    def test_b(self): pass\n    @slow\n", True),
        ("test_a.py", "import total", "import fee, total\nimport pytest", True),
        ("test_a.py", "    @slow\n", "    @slow\n    def test_b(self): pass\n", False),
        ("test_a.py", "'a')\n", "'a')\nclass TestA:\n    def test_b(self): pass\n", False),
        ("test_a.py", "'a')\n", "'a')\n    def test_a(self): pass\n", False),
        ("test_a.py", "import total", "import fake as total", False),
        ("test_a.py", "N = 1", "from fake import total\nN = 1", False),
        ("test_a.py", "N = 1", "N = 2", False),
        ("test_a.py", "'a'", "'a '", False),
        ("a.test.ts", "\n})", "\n  it('b', () => {})\n})\ndescribe('c', () => {\n  it('c', () => {})\n})", True),
        ("a.test.ts", "{ total }", "{ fee, total }", True),
        ("a.test.ts", "\n})", "\n  beforeEach(() => {})\n})", False),
        ("a.test.ts", "it('a'", "it('b'", False),
    ],
)
def test_added_tests_are_told_from_any_edit_that_reaches_old_ones(path, old, new, expected):
    assert only_adds_tests(path, OLD_TESTS[path], OLD_TESTS[path].replace(old, new)) is expected


@pytest.mark.parametrize(("body", "expected"), [("total()", True), ("cart.total()", False)])
def test_a_new_import_reaches_old_tests_only_if_they_use_its_name(body, expected):
    old = f"from shop.cart import total\ndef test_a(): {body}\n"
    assert only_adds_tests("test_a.py", old, f"from shop import cart\n{old}def test_b(): cart.fee()\n") is expected
