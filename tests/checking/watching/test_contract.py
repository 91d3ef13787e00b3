"""What every hook has to do, with the real test runners."""

import pytest

from checking.watching.project import failure, outcomes
from checking.watching.runners import HEAVY, QUICK
from postroom.checking.coverage.formats import CoverageReader
from postroom.checking.coverage.measuring import read_watched
from postroom.checking.model import Instrument
from postroom.checking.testing.paths import Paths
from postroom.core.untrusted import UntrustedFolder

SAMPLES = QUICK | HEAVY


def samples(having="command"):
    names = [name for name, sample in SAMPLES.items() if getattr(sample, having)]
    parameters = [pytest.param(name, marks=[pytest.mark.matrix] if name in HEAVY else []) for name in names]
    return pytest.mark.parametrize("sample", parameters, indirect=True)


@pytest.fixture
def sample(request, project):
    sample = SAMPLES[request.param]
    project.write(sample.files)
    sample.install(project.root)
    return sample


def all_outcomes(sample):
    passes, is_skipped, fails, other = sample.names
    return {
        (sample.cart, passes): "passed",
        (sample.cart, is_skipped): "skipped",
        (sample.cart, fails): "failed",
        (sample.tax, other): "passed",
    }


@samples()
def test_each_test_is_recorded_behind_a_wrapper_which_stops_as_usual(project, sample):
    project.write({"check.sh": f"set -e\n{sample.command}\ntouch went-on"})
    result = project.run("sh check.sh")
    assert outcomes(result) == all_outcomes(sample)
    assert "1 is not 2" in failure(result)
    assert not result.report.is_partial
    assert not result.has_passed
    assert not result.is_runner_alone
    assert not (project.root / "went-on").exists()


@samples()
def test_a_command_can_go_on_after_failed_tests_and_still_fails(project, sample):
    result = project.run(f"{sample.bail or sample.command} && mkdir went-on", keeps_going=True)
    assert outcomes(result) == all_outcomes(sample)
    assert (project.root / "went-on").exists()
    assert not result.has_passed
    assert result.is_runner_alone


@samples()
def test_a_command_goes_on_only_after_the_failures_that_are_old(project, sample):
    command = f"{sample.command} && mkdir went-on"
    first = project.run(command, keeps_going=True, old_failures=["another test"])
    assert first.was_stopped
    assert not (project.root / "went-on").exists()
    second = project.run(command, keeps_going=True, old_failures=first.failure_names)
    assert second.is_runner_alone
    assert (project.root / "went-on").exists()


@samples()
def test_the_same_command_runs_only_the_selected_file(project, sample):
    result = project.run(f"{sample.command} && false", test_files=[sample.tax])
    assert outcomes(result) == {(sample.tax, sample.names[3]): "passed"}
    assert result.has_passed
    assert not result.report.is_partial
    assert result.unfinished == []
    assert result.snapshots == []


@samples()
def test_a_selection_can_keep_the_exit_code_of_its_failed_tests(project, sample):
    result = project.run(f"{sample.command} || exit 7", test_files=[sample.cart], keeps_exit_code=True)
    assert result.command.code == 7
    assert "1 is not 2" in failure(result)


@samples()
def test_a_task_that_may_be_cached_runs_all_tests_and_keeps_its_exit_code(project, sample):
    result = project.run(f"TURBO_HASH=1 {sample.command} || exit 7", test_files=[sample.tax])
    assert outcomes(result) == all_outcomes(sample)
    assert result.command.code == 7


@samples()
def test_a_sample_runs_the_named_tests_and_may_list_the_others(project, sample):
    passes, is_skipped, fails, other = sample.names
    result = project.run(sample.command, test_files=[sample.cart], sample={sample.cart: [is_skipped]})
    assert outcomes(result)[sample.cart, is_skipped] == "skipped"
    if result.listed is not None:
        assert result.has_passed
        assert sorted(result.listed[sample.cart]) == sorted([passes, fails])
        assert result.listed[sample.tax] == [other]


@samples()
def test_a_file_that_cannot_be_loaded_is_named(project, sample):
    project.write({sample.tax: sample.unloadable})
    result = project.run(sample.command, test_files=[sample.tax])
    [unloaded] = result.report.unloaded
    assert unloaded.file == sample.tax
    assert "absent" in unloaded.message
    assert not result.has_passed


@samples()
def test_an_early_exit_is_no_whole_pass(project, sample):
    (project.root / sample.cart).unlink()
    project.write({sample.tax: sample.early_exit})
    result = project.run(sample.command)
    assert result.has_failed_tests or result.report_problem or result.report.is_partial


@samples(having="equal_titles")
def test_each_of_two_tests_with_one_title_has_its_outcome(project, sample):
    project.write({sample.tax: sample.equal_titles})
    result = project.run(sample.command, test_files=[sample.tax])
    assert [case.outcome for case in result.report.cases] == ["passed", "failed"]


@samples(having="snapshots")
def test_the_snapshots_are_named(project, sample):
    project.write(sample.snapshots | {sample.tax: sample.snapshot_test})
    result = project.run(sample.command, test_files=[sample.tax])
    if sample.command == "node --test" and "napshot is not a function" in result.command.tail:
        pytest.skip("this version of Node has no snapshots")
    assert result.has_passed
    assert result.snapshots == sorted(sample.snapshots)


@samples(having="source")
def test_lines_are_measured(project, sample):
    def read(watch):
        reader = CoverageReader(
            Paths(project.root, "", project.tracked), {sample.source: 99}, {"example.com/shop": str(project.root)}
        )
        return read_watched(reader, UntrustedFolder(watch))

    result = project.run(
        sample.command,
        instrument=Instrument(
            [sample.source], lambda script, _: script, read, only_measures=sample.source.endswith(".go")
        ),
    )
    runs, does_not_run = sample.lines
    assert outcomes(result) == all_outcomes(sample)
    assert runs in result.coverage.run[sample.source]
    assert does_not_run not in result.coverage.run[sample.source]
    assert does_not_run in result.coverage.missed[sample.source]
