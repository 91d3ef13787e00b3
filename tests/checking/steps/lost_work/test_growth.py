"""Looking for lost work starts no process, and scans no list of all files, for each file."""

import sys

import pytest

from calls import record_calls
from checking.steps.lost_work.support import History, add_feature
from postroom.checking.steps.lost_work.work import EarlierWork
from postroom.git.repository import Git, Repository

MODULE = r"import os\ndef run_$i():\n    return alpha_$i\n"
OTHER_MODULE = r"import re\ndef go_$i():\n    yield beta_$i\n"


def write_files(count, text, folder="old"):
    return f'mkdir -p {folder}; for i in $(seq {count}); do printf "{text}" > {folder}/$i.py; done'


def move(history, count):
    history.add_step("first", write_files(count, MODULE))
    return "git merge -q first; git mv old new"


def drop(history, count):
    history.add_step("first", write_files(count, MODULE))
    return "git merge -q --no-edit --no-ff -s ours first"


def keep_one_side(history, count):
    history.add_step("first", write_files(count, MODULE))
    history.add_step("second", write_files(count, OTHER_MODULE))
    return "git merge -q first; git merge -q --no-edit -s ours second"


def drop_after_an_edit(history, count):
    history.add_step("first", write_files(count, MODULE))
    history.add_step("second", "for file in old/*; do echo edited >> $file; done", after="first")
    return "git merge -q second; git rm -qr old"


def keep_one_side_of_one_file(history, count):
    history.do(f"seq {10 * count} > list")
    history.add_step("first", "awk 'NR % 10 { print; next } { print $0, \"a\" }' list > new; mv new list")
    history.add_step("second", "awk 'NR % 10 { print; next } { print $0, \"b\" }' list > new; mv new list")
    return "git merge -q first; git merge -q --no-edit -s ours second"


def find_losses(history, script):
    """Return the losses, and how many calls of Python functions it has taken to find them."""
    head = history.do(f"git switch -qC head main; {script}")
    calls = 0

    def count(frame, event, argument):
        nonlocal calls
        calls += event == "call"

    sys.setprofile(count)
    try:
        earlier = EarlierWork(
            Repository(history.folder), history.lineage, repository="shop", head=head, start=history.start
        )
    finally:
        sys.setprofile(None)
    return earlier.losses, calls


@pytest.mark.parametrize("prepare", [move, drop, keep_one_side, drop_after_an_edit, keep_one_side_of_one_file])
def test_ten_times_the_files_need_no_more_processes_and_at_most_ten_times_the_calls(tmp_path, monkeypatch, prepare):
    processes = record_calls(monkeypatch, Git, "stream")
    costs = []
    for count in (10, 100):
        history = History(tmp_path / str(count))
        processes.clear()
        losses, calls = find_losses(history, prepare(history, count))
        assert bool(losses) == (prepare is not move)
        costs.append((len(processes), calls))
    (few_processes, few_calls), (many_processes, many_calls) = costs
    assert many_processes <= few_processes
    assert many_calls <= 10 * few_calls


def test_lost_steps_of_one_file_need_no_process_for_each_pair(history, monkeypatch):
    names = [f"step{number}" for number in range(12)]
    for number, name in enumerate(names):
        history.add_step(name, add_feature(name, number))
    processes = record_calls(monkeypatch, Git, "stream")
    losses, _ = find_losses(history, "; ".join(f"git merge -q --no-edit --no-ff -s ours {name}" for name in names))
    assert len(losses) == len(names)
    assert len(processes) < 10 * len(names)
