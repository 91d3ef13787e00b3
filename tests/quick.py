"""A pytest plugin: `--quick` runs a cross-section of fixed size, in which a new test file takes part by itself.

It takes the first test of every file, then the second, and so on, each with one set of parameters. It leaves out the
tests that need a server which is slow to start, and those that raise their `timeout`.
"""

from collections import defaultdict
from itertools import chain, zip_longest

import pytest

SIZE = 200
SLOW = {"browser", "gitea", "gitea_server", "postgres", "postgresql"}
"""Names of fixtures, and values of parameters."""


def pytest_addoption(parser):
    parser.addoption("--quick", action="store_true", help=f"run a cross-section of {SIZE} tests")


@pytest.hookimpl(trylast=True)  # after -m and -k
def pytest_collection_modifyitems(config, items):
    if config.getoption("quick"):
        chosen = set(choose(items, SIZE))
        config.hook.pytest_deselected(items=[item for item in items if item not in chosen])
        items[:] = [item for item in items if item in chosen]


def choose(items, size):
    """The result does not depend on the order of the items, which is random."""
    files = defaultdict(dict)
    for item in sorted(items, key=lambda item: (item.path, item.location[1], item.nodeid)):
        if not _is_slow(item):
            files[item.path].setdefault(item.nodeid.partition("[")[0], item)
    rounds = zip_longest(*(functions.values() for functions in files.values()))
    return list(filter(None, chain.from_iterable(rounds)))[:size]


def _is_slow(item):
    values = item.callspec.params.values() if hasattr(item, "callspec") else ()
    names = [*item.fixturenames, *(value for value in values if isinstance(value, str))]
    return bool(SLOW.intersection(names) or item.get_closest_marker("timeout"))
