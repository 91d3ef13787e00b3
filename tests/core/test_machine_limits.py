"""The limits that apply to a machine and its runners, by default and as written."""

import os

import pytest
import tomlkit

from postroom.core import settings_loader
from postroom.core.machine_limits import Capacity, MachineLimits, count_usable_cores
from postroom.core.settings import Runner

RUNNER = {"queues": ["a"], "program": "claude", "repository": "."}


@pytest.fixture
def load(tmp_path, monkeypatch):
    monkeypatch.setattr(Capacity, "read", lambda: Capacity(memory_gb=32, cores=16))

    def write_and_load(*runners, variables=(), **top_level):
        tables = [{"name": f"runner{number}", **RUNNER, **runner} for number, runner in enumerate(runners)]
        (tmp_path / "postroom.toml").write_text(tomlkit.dumps(top_level | {"runner": tables}))
        return settings_loader.load({"data": tmp_path}, dict(variables))

    return write_and_load


def limited_runners(settings):
    return [MachineLimits.of(settings).apply_to(runner) for runner in settings.runner]


@pytest.mark.parametrize(
    ("runners", "top_level", "limits"),
    [
        ([{}, {}], {}, (1, 50, 10)),
        ([{"at_once": 3}, {"at_once": 2}, {}], {}, (5, 50, 10)),
        ([{"daily_budget_usd": 5, "review_budget_usd": 5}], {}, (1, 50, 10)),
        ([{"daily_budget_usd": 80}, {"daily_budget_usd": 40, "review_budget_usd": 25}], {}, (1, 120, 25)),
        ([{"at_once": 3, "daily_budget_usd": 80}], {"at_once": 1, "daily_budget_usd": 50}, (1, 50, 10)),
        ([{}], {"at_once": False, "daily_budget_usd": False, "issue_budget_usd": False}, (None, None, None)),
    ],
)
def test_a_default_limit_undercuts_nothing_that_is_written(load, runners, top_level, limits):
    assert MachineLimits.of(load(*runners, **top_level))[:3] == limits


@pytest.mark.parametrize(
    ("top_level", "at_once", "memory_gb"),
    [({}, [4, 1], [4, 4]), ({"at_once": 2}, [2, 2], [8, 8]), ({"at_once": False}, [4, 1], [4, 16])],
)
def test_a_runners_defaults_follow_the_machine(load, top_level, at_once, memory_gb):
    runners = limited_runners(load({"at_once": 4}, {}, **top_level))
    assert [runner.at_once for runner in runners] == at_once
    assert [runner.memory_limit_gb for runner in runners] == memory_gb


@pytest.mark.parametrize(
    ("written", "memory_gb", "processes"),
    [
        ({}, 16, 1024),
        ({"memory_limit_gb": 9, "process_limit": 30}, 9, 30),
        ({"memory_limit_gb": False, "process_limit": False}, None, None),
        ({"wrapper": ["podman", "run"]}, None, None),
    ],
)
def test_memory_and_processes_are_limited_where_they_can_be_seen(load, written, memory_gb, processes):
    [runner] = limited_runners(load(written))
    assert runner.memory_limit_gb == memory_gb
    assert runner.process_limit == processes


def test_no_limit_survives_being_passed_on(load):
    settings = load({"process_limit": False}, variables={"POSTROOM_AT_ONCE": "false"})
    assert settings.runner[0].model_dump(exclude_unset=True)["process_limit"] is False
    assert MachineLimits.of(load(variables=settings.environment())).at_once is None


@pytest.mark.parametrize("value", [True, 0, -1, "none"])
def test_only_false_lifts_a_limit(load, value):
    with pytest.raises(ValueError, match=r"postroom\.toml:\d+: daily_budget_usd: "):
        load(daily_budget_usd=value)


def test_a_runner_has_the_recommended_behaviour_by_default():
    runner = Runner(name="fixer", **RUNNER)
    assert runner.reuse_workspace
    assert runner.ci
    assert runner.check_merge
    assert runner.pause_on_broken_base


@pytest.mark.parametrize(
    ("quota", "cores"), [("max 100000", 8), ("250000 100000", 2), ("50000 100000", 1), ("1600000 100000", 8)]
)
def test_only_the_cores_of_the_container_are_usable(tmp_path, monkeypatch, quota, cores):
    monkeypatch.setattr(os, "cpu_count", lambda: 8)
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: set(range(8)), raising=False)
    (tmp_path / "cpu.max").write_text(f"{quota}\n")
    assert count_usable_cores(tmp_path) == cores
