"""`make test`, `make test-matrix` and `make test-quick` choose their tests by rules."""

from collections import Counter

import pytest

import selection

SUITE = """
import pytest

@pytest.fixture(params=["postgresql", "sqlite"])
def database_url(): pass

@pytest.fixture
def chromium(): pass

def test_in_a_browser(chromium): pass

@pytest.mark.slow
def test_patient(): pass

@pytest.mark.matrix
def test_storm(): pass

@pytest.mark.parametrize("text", ["empty", "long"])
def test_input(database_url, text): pass

@pytest.mark.parametrize("database_url", ["postgresql"], indirect=True)
def test_one_engine(database_url): pass

@pytest.mark.parametrize("hosted", ["gitea", "gitlab"])
def test_forge(database_url, hosted): pass
"""

STORIES = """
import pytest

@pytest.fixture
def rig(): pass

@pytest.mark.matrix
def test_heavy(rig): pass

@pytest.mark.parametrize("text", ["empty", "long"])
def test_telling(rig, text): pass

def test_edge(rig): pass

@pytest.mark.journey
def test_kill(): pass

def test_rule(): pass
"""

TABLES = """
import pytest

@pytest.mark.parametrize("case", range(4))
def test_cheap(case): pass

@pytest.mark.slow
@pytest.mark.parametrize("case", range(8))
def test_story(case): pass

@pytest.mark.matrix
@pytest.mark.parametrize("case", range(2))
def test_heavy(case): pass
"""

STORED_DATA = """
import pytest

@pytest.mark.matrix
@pytest.mark.parametrize("release", range(3))
def test_opens(release): pass
"""


@pytest.fixture(params=[1, -1], ids=["forward", "backward"])
def collect(request, pytester):
    """Give a function that collects files, and returns a function from a part to the names of its tests."""

    def collect_files(files):
        pytester.makepyfile(**files)
        items, _ = pytester.inline_genitems("--disable-plugin-autoload", "-W", "ignore")
        return lambda part: {item.name for item in selection.choose(items[:: request.param], part)}

    return collect_files


@pytest.fixture
def choose(collect):
    contract = "import pytest\n@pytest.mark.parametrize('hosted', ['github', 'gitlab'])\ndef test_both(hosted): pass"
    return collect({"tests/test_suite": SUITE, "tests/forges/test_some_contract": contract})


def test_main_has_cheap_behaviors_once_and_the_matrix_has_heavy_programs_and_variants(choose):
    assert choose("main") == {
        *("test_both[github]", "test_both[gitlab]", "test_patient", "test_forge[sqlite-gitlab]"),
        *("test_input[sqlite-empty]", "test_input[sqlite-long]"),
    }
    assert choose("matrix") == {
        "test_input[postgresql-empty]",
        "test_input[postgresql-long]",
        "test_forge[sqlite-gitea]",
        "test_forge[postgresql-gitlab]",
        "test_in_a_browser",
        "test_one_engine[postgresql]",
        "test_storm",
    }


def test_main_has_the_first_story_of_each_file_and_the_matrix_has_the_others(collect):
    another = "import pytest\n@pytest.mark.slow\ndef test_elsewhere(): pass"
    choose = collect({"tests/test_some_stories": STORIES, "tests/test_another_story": another})
    assert choose("main") == {"test_telling[empty]", "test_rule", "test_elsewhere"}
    assert choose("matrix") == {"test_heavy", "test_telling[long]", "test_edge", "test_kill"}


def test_in_the_quick_part_the_files_take_turns_without_their_slow_tests(choose, monkeypatch):
    monkeypatch.setattr(selection, "QUICK_SIZE", 2)
    assert choose("quick") == {"test_both[github]", "test_input[sqlite-empty]"}


@pytest.fixture
def items(pytester):
    pytester.makepyfile(**{"tests/test_some_tables": TABLES, "tests/release/test_data": STORED_DATA})
    collected, _ = pytester.inline_genitems("--disable-plugin-autoload", "-W", "ignore")
    return collected


def test_a_sample_has_every_function_and_all_cases_that_are_cheap_or_open_stored_data(items):
    counts = Counter(item.originalname for item in selection.sample(items, seed=1))
    assert counts == {"test_cheap": 4, "test_opens": 3, "test_story": 2, "test_heavy": 1}


def test_the_seed_alone_chooses_a_sample_and_every_case_gets_its_turn(items):
    assert selection.sample(items, seed=1) == selection.sample(items[::-1], seed=1)
    assert {item for seed in range(30) for item in selection.sample(items, seed)} == set(items)
