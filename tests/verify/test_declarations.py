"""Where a test's body ends."""

import pytest

from postroom.verify.evidence.declarations import find_tests, has_lost_assertions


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
def test_an_assertion_counts_wherever_it_is_in_the_body(path, start, assertion, end):
    assert has_lost_assertions(path, start + assertion + end, start + end)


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
