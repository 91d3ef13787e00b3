"""`make test-quick` chooses its tests by a rule."""

import pytest

import quick

LONG = """
import pytest

@pytest.fixture
def browser(): pass

def test_in_a_browser(browser): pass
@pytest.mark.timeout(300)
def test_patient(): pass
@pytest.mark.parametrize("engine", ["postgresql", "sqlite", "third"])
def test_one(engine): pass
def test_two(): pass
def test_three(): pass
"""


@pytest.mark.parametrize("order", [1, -1])
def test_the_files_take_turns_without_their_slow_tests(pytester, order):
    pytester.makepyfile(test_long=LONG, test_short="def test_only(): pass")
    items, _ = pytester.inline_genitems("--disable-plugin-autoload", "-W", "ignore")
    assert [item.name for item in quick.choose(items[::order], 3)] == ["test_one[sqlite]", "test_only", "test_two"]
