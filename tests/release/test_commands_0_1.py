"""Every command and option of release 0.1 is accepted, and a recorded session has the same outcomes."""

import click
import pytest

from cli.in_process import invoke
from postroom.cli import v0_1 as cli
from postroom.cli.v0_1.pigeon import pigeon
from processes import serve
from release_commands_0_1 import FOLDER, play, read_session, session_environment
from release_commands_0_1 import run as run_process

STATUS_COUNTERS = {
    "clock_skew_ms", "doorbell", "engine_version", "gita", "hooks", "listeners", "post", "sweep", "uptime_s",
    "waiting_claims", "waiting_readers",
}  # fmt: skip
"""The internals of `status --json`, a listed difference of the HTTP API."""


def find_missing(path, words):
    program, *names = path.split()
    command = cli.postroom if program == "postroom" else pigeon
    while names and isinstance(command, click.Group):
        command = command.find(names.pop(0))
    if command is None:
        return ["the command"]
    options = {name: each for each in command.params if isinstance(each, click.Option) for name in each.opts}
    arguments = sum(isinstance(each, click.Argument) for each in command.params) - len(names)
    missing = [word for word in words if word.isupper()][arguments:]
    for word in (word for word in words if word.startswith("--") and word != "--version"):  # today's tree has it
        name, takes_value, choices = word.partition("=")
        option, wanted = options.get(name), set(filter(None, choices.split("|")))
        if not option or option.is_flag == bool(takes_value) or wanted - set(getattr(option.type, "choices", wanted)):
            missing.append(word)
    return missing


def test_every_command_and_option_is_accepted():
    inventory = dict(line.split(":") for line in (FOLDER / "commands.txt").read_text().splitlines())
    assert {path: gone for path, words in inventory.items() if (gone := find_missing(path, words.split()))} == {}


def test_the_guard_reports_what_is_missing():
    words = ["BODY", "MORE", "--to=", "--cc=", "--wait=never", "--wait-reply="]
    assert find_missing("postroom send", words) == ["MORE", "--cc=", "--wait=never", "--wait-reply="]


def run(words, variables):
    if "tail" in words:  # it sets the process's alarm clock
        return run_process(words, variables)
    result = invoke(*words[1:], program=words[0], variables=variables, folder=variables["HOME"])
    return result.returncode, result.stdout


@pytest.fixture
def variables(tmp_path_factory):
    home = tmp_path_factory.mktemp("home")
    with session_environment(home) as variables, serve(home / "data", **variables):
        yield variables


@pytest.mark.matrix
def test_the_session_has_the_recorded_output_with_the_old_api(variables):
    outcomes = play(variables | {"POSTROOM_API": "0.1"}, run)
    for (line, outcome), (_, recorded) in zip(outcomes, read_session(), strict=True):
        if "--json" in line:  # new keys break no program
            assert set(outcome.split()) >= set(recorded.split()) - STATUS_COUNTERS, line
        else:
            assert outcome == recorded, line


def test_the_session_runs_unchanged(variables):
    listed_differences = {"postroom todo next review": "4"}
    expected = [(line, listed_differences.get(line, outcome[0])) for line, outcome in read_session()]
    assert [(line, outcome[0]) for line, outcome in play(variables, run)] == expected
