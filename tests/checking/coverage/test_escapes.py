"""Crashes are planted only for a gap, and only if something may have escaped the hooks."""

import sys

import pytest

UNITTEST = f"{sys.executable} -m unittest"
BRANCH = "def total(price):\n    if price:\n        return 1\n"
FUNCTION = "def unused():\n    return 2\n"
TEST = """
import cart, subprocess, sys, unittest
class Cart(unittest.TestCase):
    def test_total(self):
        cart.total(0)
"""
CLEARED = "        subprocess.check_call([sys.executable, '-c', 'import cart'], env={})"


@pytest.mark.parametrize(
    ("source", "action", "not_run", "plants"),
    [
        (BRANCH + FUNCTION, "", [(3, 3), (5, 5)], False),
        (BRANCH + FUNCTION, CLEARED, [(3, 3), (5, 5)], True),
        (BRANCH, CLEARED, [], False),
    ],
    ids=["gap", "gap and escape", "escape"],
)
def test_only_a_doubtful_gap_costs_another_run(shop, source, action, not_run, plants):
    shop.base = shop.commit({"test_cart.py": TEST + action})
    shop.commit({"cart.py": source})
    file = shop.account({"check": UNITTEST})["cart.py"]
    assert file.not_run == not_run
    assert not_run or "subprocess" in file.reason
    assert any("crashes" in step for step in shop.log.steps) == plants


def test_a_check_that_is_not_measured_may_run_the_lines(shop):
    shop.base = shop.commit({"test_cart.py": TEST})
    shop.commit({"cart.py": BRANCH})
    checks = [{"name": "unit", "command": UNITTEST}, {"name": "clean", "command": f"env -i {UNITTEST}"}]
    assert shop.account({"checks": checks})["cart.py"].not_measured == [(3, 3)]
