"""Which of a part's proposals is tried next."""

from postroom.core.checks import Check
from postroom.detect.choice import Choice
from postroom.detect.model import PartResult
from postroom.detect.parts import ProjectPart
from postroom.detect.proposals import Options, Proposal


def test_a_failed_prepare_is_not_repeated_for_another_command():
    first = Check(prepare="make assets", command="pytest")
    same_prepare = Check(prepare="make assets", command="make test")
    without_prepare = Check(command="pytest")
    part = ProjectPart(name="", directory="", language="python", sources=[], patterns=[])
    proposals = [Proposal(check) for check in (first, same_prepare, without_prepare)]
    choice = Choice(Options(part=part, tests=proposals), has_agent=False)
    choice.record(first, PartResult(name="", verdict="red", step="prepare"))
    assert choice.check == without_prepare
