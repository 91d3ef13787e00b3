"""A pytest plugin: `--part` runs a part of the tests, chosen by rules that need no list of tests.

`main` has every behavior once, `matrix` has all other tests, and `quick` is a cross-section of `main`.
The parts do not depend on the order of the tests, which is random.
"""

from collections import defaultdict
from itertools import chain, zip_longest

import pytest

VARIANTS = {
    "database_url": ["sqlite"],
    "engine": ["sqlite"],
    "hosted": ["github", "gitlab"],
    "standalone": ["linear"],
    "each_git": ["git"],
    "seed": [],
}
"""Parameters that repeat a behavior in other surroundings, each with the values that `main` prefers."""

EVERYWHERE = ("tests/core/db/", "tests/work_queue/todos/", "tests/forges/")
"""The store and contract suites, whose subject is the difference between engines or between forges."""

QUICK_SIZE = 200
SLOW = {"browser", "gitea", "gitea_server", "postgres", "postgresql"}
"""Names of fixtures, and values of parameters."""


def pytest_addoption(parser):
    parser.addoption("--part", choices=["main", "matrix", "quick"], help="run only this part of the tests")


@pytest.hookimpl(trylast=True)  # after -m and -k
def pytest_collection_modifyitems(config, items):
    if part := config.getoption("part"):
        chosen = set(choose(items, part))
        config.hook.pytest_deselected(items=[item for item in items if item not in chosen])
        items[:] = [item for item in items if item in chosen]


def choose(items, part):
    behaviors = {}
    for item in sorted(items, key=_preference):
        if not item.get_closest_marker("matrix"):
            behaviors.setdefault(_behavior(item), item)
    main = set(behaviors.values())
    return {"main": main, "matrix": set(items) - main, "quick": _cross_section(main)}[part]


def _parameters(item):
    return item.callspec.params if hasattr(item, "callspec") else {}


def _behavior(item):
    """Return what the variants of a test have in common."""
    if item.nodeid.startswith(EVERYWHERE):
        return item.nodeid
    others = [(name, id(value)) for name, value in _parameters(item).items() if name not in VARIANTS]
    return item.nodeid.partition("[")[0], *others


def _preference(item):
    values = _parameters(item)
    ranks = [[*best, values[name]].index(values[name]) for name, best in VARIANTS.items() if name in values]
    return ranks, item.nodeid


def _cross_section(items):
    """Take the first test of every file, then the second, and so on, each with one set of parameters."""
    files = defaultdict(dict)
    for item in sorted(items, key=lambda item: (item.path, item.location[1], item.nodeid)):
        if not _is_slow(item):
            files[item.path].setdefault(item.nodeid.partition("[")[0], item)
    rounds = zip_longest(*(functions.values() for functions in files.values()))
    return list(filter(None, chain.from_iterable(rounds)))[:QUICK_SIZE]


def _is_slow(item):
    names = [*item.fixturenames, *(value for value in _parameters(item).values() if isinstance(value, str))]
    return bool(SLOW.intersection(names) or item.get_closest_marker("slow"))
