"""The demo's repository, and the code that the scripts add to it."""

from postroom.cli.demo.stage import Stage

CHECK = "python3 -m unittest"
CART = "def total(prices):\n    return prices[0] + sum(prices[1:])\n"
FIXED_CART = "def total(prices):\n    return sum(prices)\n"
WRONG_DISCOUNT = "\n\ndef discounted(amount, percent):\n    return amount * percent / 100\n"
DISCOUNT = "\n\ndef discounted(amount, percent):\n    return amount * (100 - percent) / 100\n"
SHIPPING = "\n\ndef shipping(amount):\n    return 0 if amount >= 50 else 5\n"
TEST_CLASS = """\
import unittest

import cart


class Test(unittest.TestCase):"""
TEST = """
    def {name}(self):
        self.assertEqual(cart.{call}, {expected})
"""
CART_TEST = TEST_CLASS + TEST.format(name="test_two_items", call="total([2, 3])", expected=5)
DISCOUNT_TEST = TEST.format(name="test_ten_percent_off", call="discounted(100, 10)", expected=90)
SHIPPING_TEST = TEST.format(name="test_free_shipping", call="shipping(50)", expected=0)
EMPTY_CART_TEST = TEST_CLASS + TEST.format(name="test_empty_cart", call="total([])", expected=0)


def create(stage: Stage) -> None:
    """Commit a cart that fails when it is empty, and a test that misses this."""
    stage.shop.mkdir()
    (stage.shop / "cart.py").write_text(CART)
    (stage.shop / "test_cart.py").write_text(CART_TEST)
    (stage.shop / ".gitignore").write_text("__pycache__\n")
    stage.run("git", "init", "--initial-branch=main")
    stage.run("git", "config", "user.name", "demo")
    stage.run("git", "config", "user.email", "demo@example.com")
    stage.run("git", "add", ".")
    stage.run("git", "commit", "--message=Add the cart")
