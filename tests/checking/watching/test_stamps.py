"""A pass that the hooks have made up is not remembered in the checkout."""

import pytest

from checking.watching.runners import QUICK

SAMPLE = QUICK["stand-in for pytest"]


@pytest.mark.parametrize("options", [{"keeps_going": True}, {"test_files": [SAMPLE.tax]}])
@pytest.mark.parametrize(("inputs", "write"), [("", "touch"), ("rates.py", "date >")])
def test_make_runs_the_failing_tests_again(project, options, inputs, write):
    project.write(SAMPLE.files | {"Makefile": f"tested: {inputs}\n\t{SAMPLE.command}\n\t{write} tested\n"})
    project.run("make", **options)
    assert project.run("make").has_failed_tests


def test_a_checksum_goes_and_other_files_stay(project):
    project.write(SAMPLE.files | {"empty": ""})
    before = "mkdir -p .task/checksum; touch built; sleep 0.02; echo 1 > .task/checksum/test"
    project.run(f"{before}; {SAMPLE.command} && touch empty && echo 1 > log", keeps_going=True)
    assert not (project.root / ".task/checksum/test").exists()
    for name in ("built", "empty", "log"):
        assert (project.root / name).exists()


def test_the_stamp_of_a_real_pass_stays(project):
    project.write(SAMPLE.files)
    project.run(f"{SAMPLE.command} {SAMPLE.tax} && touch tested", keeps_going=True)
    assert (project.root / "tested").exists()
