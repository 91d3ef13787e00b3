"""Which stored results a later process may rely on."""

from unittest.mock import Mock

from postroom.checking.execution import results
from postroom.checking.execution.results import Results
from postroom.checking.model import CheckResult, Verification
from postroom.sandbox.model import CommandResult


def test_a_failure_with_a_refused_host_counts_only_if_it_is_seen_again(tmp_path):
    command = CommandResult(1, "exit code 1", "", refusal="The sandbox refused a host.")
    failure = Verification({"tests": CheckResult(step="check", script="pytest", command=command)})
    Results(tmp_path).put("key", failure)
    assert Results(tmp_path).get("key") is None
    assert Results(tmp_path).get_expired("key") == failure


def test_a_pass_does_not_outlive_a_failure_that_cannot_be_stored(tmp_path, monkeypatch):
    passed = CheckResult(step="check", script="pytest", command=CommandResult(0, None, ""))
    failed = CheckResult(step="check", script="pytest", command=CommandResult(1, "exit code 1", ""))
    Results(tmp_path).put("key", Verification({"tests": passed}))
    assert Results(tmp_path).get("key")
    monkeypatch.setattr(results, "write_atomically", Mock(side_effect=OSError("the disk is full")))
    Results(tmp_path).put("key", Verification({"tests": failed}))
    assert Results(tmp_path).get("key") is None
