"""What the messages of failed tests say."""

import pytest

from postroom.checking.evidence.failures import is_missing_api
from postroom.checking.testing.signatures import signature

JEST = "Error: expect(received).toBe(expected)\n\nExpected: 19\nReceived: {}\n    at {} (tax.test.js:3:9)"


@pytest.mark.parametrize(
    ("before", "after", "is_same"),
    [
        ("KeyError: 'de'", "assert 0 == 19", False),
        ("assert 'retry in 5s' == 'retry in 3s'", "assert 'retry in 0s' == 'retry in 3s'", False),
        ("assert 'localhost:81' == 'localhost:80'", "assert 'localhost:0' == 'localhost:80'", False),
        ("assert 'tax.py:3' == 'tax.py:4'", "assert 'tax.py:0' == 'tax.py:4'", False),
        ("assert '/tmp/x1/a' == 'b'", "assert '/tmp/x1/c' == 'b'", False),
        (JEST.format("12:30:00", "rate"), JEST.format("00:00:00", "rate"), False),
        (JEST.format("0xff", "rate"), JEST.format("0x00", "rate"), False),
        (JEST.format(1700000000000, "rate"), JEST.format(1800000000000, "rate"), False),
        ("tax_test.go:9: the timeout is 5s", "tax_test.go:9: the timeout is 50ms", False),
        ("tax_test.go:9: wrong cart {Total:3}", "tax_test.go:9: wrong cart {Total:0}", False),
        ("tax_test.go:9: got 5s, want 3s", "tax_test.go:12: got 5s, want 3s", True),
        (
            "(7) panicked at src/tax.rs:3:5:\nassertion failed",
            "(8) panicked at src/tax.rs:9:5:\nassertion failed",
            True,
        ),
        ("assert 1.5 == 19", "assert 0.5 == 19", False),
        (JEST.format(7, "rate"), JEST.format(0, "rate"), False),
        (JEST.format(7, "rate"), JEST.format(7, "lookUp"), True),
        ("KeyError\nname = 'x1'\nE   KeyError\ntax.py:3", "KeyError\nname = 'y2'\nE   KeyError\ntax.py:9", True),
        ("assert <Cart at 0x7f01> is None", "assert <Cart at 0x7fa2> is None", True),
        ("No such file: '/tmp/pytest-1/a'", "No such file: '/tmp/pytest-2/a'", True),
        (
            "tax_test.go:9: no answer from localhost:4001 in 3ms",
            "tax_test.go:12: no answer from localhost:4002 in 5ms",
            True,
        ),
    ],
)
def test_two_failures_are_the_same_if_error_and_values_are(before, after, is_same):
    assert (signature(before) == signature(after)) is is_same


@pytest.mark.parametrize(
    ("message", "expected"),
    [
        ("AttributeError: module 'cart' has no attribute 'fee'", True),
        ("AttributeError: 'Cart' object has no attribute 'fee'", True),
        ("TypeError: total() got an unexpected keyword argument 'tax'", True),
        ("TypeError: total() takes 1 positional argument but 2 were given", True),
        ("TypeError: cart.fee is not a function", True),
        ("AttributeError: __enter__", True),
        ("TypeError: 'Cart' object is not subscriptable", True),
        ("TypeError: object of type 'Cart' has no len()", True),
        ("TypeError: unsupported operand type(s) for +: 'Cart' and 'int'", True),
        ("TypeError: cart is not iterable", True),
        ("TypeError: 'NoneType' object is not iterable", False),
        ("AttributeError: 'NoneType' object has no attribute 'price'", False),
        ("TypeError: unsupported operand type(s) for +: 'int' and 'str'", False),
        ("TypeError: id.trim is not a function\n    at label (src/cart.js:3:9)\n    at a.test.js:1:2", False),
        ("TypeError: id.trim is not a function\n \u276f label src/cart.ts:3:9", False),
        ("TypeError: cart.fee is not a function\n    at Object.<anonymous> (test/cart.js:3:9)", True),
        ('AttributeError: X has no attribute \'a\'\n File "test_a.py", line 1\n File "cart.py", line 2', False),
        ("TypeError: f() got an unexpected keyword argument\n>  return f(*args, **kwargs)\ncart.py:3: TypeError", True),
        ("assert 1 == 2\nexcept ImportError:", False),
    ],
)
def test_a_missing_name_or_parameter_is_told_from_wrong_behavior(message, expected):
    assert is_missing_api(message) is expected
