"""Which stored results a later process may rely on."""

from postroom.sandbox.model import CommandResult
from postroom.verify.model import CheckResult, Verification
from postroom.verify.results import Results


def test_a_failure_with_a_refused_host_counts_only_if_it_is_seen_again(tmp_path):
    command = CommandResult(1, "exit code 1", "", refusal="The sandbox refused a host.")
    failure = Verification({"tests": CheckResult(step="check", script="pytest", command=command)})
    Results(tmp_path).put("key", failure)
    assert Results(tmp_path).get("key") is None
    assert Results(tmp_path).get_expired("key") == failure
