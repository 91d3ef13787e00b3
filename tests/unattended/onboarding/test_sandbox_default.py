"""A runner has the sandbox unless a person has decided otherwise."""

import pytest

from postroom.core.settings import Runner
from postroom.errors import Invalid
from postroom.unattended.onboarding import sandboxing

RUNNER = {"name": "fixer", "queues": ["inbox"], "program": "sh", "repository": "/shop"}


class Person:
    def __init__(self, answer):
        self.may_ask = answer is not None
        self._answer = answer

    def say(self, text=""):
        pass

    def confirm(self, question, *, default):
        return self._answer


@pytest.mark.parametrize(
    ("settings", "expected"), [({}, True), ({"wrapper": ["env"]}, False), ({"sandbox": False}, False)]
)
def test_a_runner_that_was_written_by_hand(settings, expected):
    assert Runner(**RUNNER, **settings).sandbox is expected


def test_init_goes_without_a_sandbox_only_if_a_person_says_so(monkeypatch, tmp_path):
    def choose(answer, wanted=None):
        return sandboxing.choose_sandbox(wanted, runner=Runner(**RUNNER), data=tmp_path, dialog=Person(answer))

    monkeypatch.setattr(sandboxing, "find_obstacle", lambda: None)
    assert choose(None)
    monkeypatch.setattr(sandboxing, "find_obstacle", lambda: "the sandbox needs Linux")
    assert not choose(True)
    assert not choose(None, wanted=False)
    for answer in (None, False):
        with pytest.raises(Invalid, match="needs Linux"):
            choose(answer)
