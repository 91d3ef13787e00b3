"""A pytest plugin: `--part` runs a part of the tests, chosen by rules that need no list of tests.

`main` has each cheap behavior once, and the first story of each file. `matrix` has the other stories and whatever needs
a heavy program, and repeats each behavior with one of its surroundings changed at a time.
`quick` is a cross-section of `main`.
The parts do not depend on the order of the tests, which is random.

`--sample` keeps every test function, but only some cases of the costly ones. The run's random seed chooses them.
"""

import math
import random
from collections import defaultdict
from itertools import chain, zip_longest

import pytest

VARIANTS = {
    "database_url": ["sqlite"],
    "engine": ["sqlite"],
    "hosted": ["memory", "github", "gitlab"],
    "standalone": ["linear"],
    "each_git": ["git"],
    "terminal": ["simulated"],
    "seed": [],
}
"""Parameters that repeat a behavior in other surroundings, each with the values that `main` prefers."""

EVERYWHERE = "tests/forges/"
"""The contract suites, whose subject is the difference between forges."""

HEAVY_FIXTURES = {"chromium", "gitea_server", "postgres", "terminal"}
HEAVY_VALUES = {
    "database_url": "postgresql",
    "engine": "postgresql",
    "form": "postgresql",
    "hosted": "gitea",
    "tracked": "gitea",
}
"""Parameters that choose a heavy fixture. A test that starts such a program in another way is marked `matrix`."""

STORY_FIXTURES = {"launcher", "rig", "shop", "thread_launcher", "trial", "trial_runner"}
"""Fixtures that give a test runs, a trial or a git repository. Such a story costs about a second of CPU."""

QUICK_SIZE = 200

SAMPLE_SHARE = 0.25
NEVER_SAMPLED = "tests/release/test_data.py"
"""That the stored data of every release opens is a promise, and each of its cases has data of its own."""


def pytest_addoption(parser):
    parser.addoption("--part", choices=["main", "matrix", "quick"], help="run only this part of the tests")
    parser.addoption("--sample", action="store_true", help="run only some cases of each costly test function")


def pytest_report_header(config):
    if config.getoption("sample"):
        return f"sample: only {SAMPLE_SHARE:.0%} of the cases of each costly test function run, and at least one"
    return None


@pytest.hookimpl(trylast=True)  # after -m and -k
def pytest_collection_modifyitems(config, items):
    chosen = set(items)
    if part := config.getoption("part"):
        chosen = set(choose(items, part))
    if config.getoption("sample"):
        chosen = sample(chosen, config.getoption("randomly_seed"))
    config.hook.pytest_deselected(items=[item for item in items if item not in chosen])
    items[:] = [item for item in items if item in chosen]


def choose(items, part):
    variants = defaultdict(list)
    for item in sorted(items, key=_preference):
        variants[_behavior(item)].append(item)
    light = [first for first, *_ in variants.values() if not _is_heavy(first)]
    cheap = {item for item in light if not _is_story(item)}
    main = cheap | _first_stories(light)
    if part == "main":
        return main
    if part == "quick":
        return _cross_section(main)
    return {item for group in variants.values() for item in _vary_each(group)} - main


def sample(items, seed):
    """Return the cheap tests, and a share of the cases of each story and each test that is marked `matrix`."""
    chosen = set()
    costly = defaultdict(list)
    for item in sorted(items, key=_position):
        is_costly = _is_story(item) or item.get_closest_marker("matrix")
        if is_costly and not item.nodeid.startswith(NEVER_SAMPLED):
            costly[item.nodeid.partition("[")[0]].append(item)
        else:
            chosen.add(item)
    generator = random.Random(seed)
    for cases in costly.values():
        chosen.update(generator.sample(cases, math.ceil(SAMPLE_SHARE * len(cases))))
    return chosen


def _first_stories(items):
    """Return the first story of each file, with one set of parameters."""
    stories = {}
    for item in sorted(items, key=_position):
        if _is_story(item):
            stories.setdefault(item.path, item)
    return set(stories.values())


def _vary_each(variants):
    """Yield the first variant with each engine, the first with each forge, and so on, but not every combination."""
    seen = set()
    for item in variants:
        surroundings = {(name, _parameters(item).get(name)) for name in VARIANTS}
        if not surroundings <= seen:
            seen |= surroundings
            yield item


def _is_heavy(item):
    real = [name for name in item.fixturenames if _parameters(item).get(name) != "simulated"]
    if item.get_closest_marker("matrix") or HEAVY_FIXTURES.intersection(real):
        return True
    return any(_parameters(item).get(name) == value for name, value in HEAVY_VALUES.items())


def _is_story(item):
    return _is_slow(item) or not STORY_FIXTURES.isdisjoint(item.fixturenames)


def _is_slow(item):
    return any(marker.name in ("slow", "journey") for marker in item.iter_markers())


def _position(item):
    return item.path, item.location[1], item.nodeid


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
    return _is_heavy(item), ranks, item.nodeid


def _cross_section(items):
    """Take the first test of every file, then the second, and so on, each with one set of parameters."""
    files = defaultdict(dict)
    for item in sorted(items, key=_position):
        if not _is_slow(item):
            files[item.path].setdefault(item.nodeid.partition("[")[0], item)
    rounds = zip_longest(*(functions.values() for functions in files.values()))
    return list(filter(None, chain.from_iterable(rounds)))[:QUICK_SIZE]
