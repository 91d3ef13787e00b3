"""What a change of a todo's payload, or a completion, means for its requirements. No I/O."""

from pydantic_core import from_json

from postroom.core.checklist import read_checklist, text_of
from postroom.core.requirement_results import Answers, RequirementResult, read_answer
from postroom.core.requirements import Requirement, RequirementList
from postroom.errors import Invalid
from postroom.queue.todos.model import Todo


def follow_payload(todo: Todo, payload: object, *, author: str) -> list[Requirement]:
    """Return a todo's requirements for a new payload. Those that did not come from the old one stay."""
    old = read_checklist(text_of(from_json(todo.payload or "null")))
    new = read_checklist(text_of(payload))
    others = [requirement.text for requirement in todo.requirements if requirement.text not in old.unticked]
    requirements = RequirementList(todo.requirements, author=author)
    requirements.follow(new.unticked, kept=others)
    return requirements.requirements


def read_claims(todo: Todo, tests: Answers, *, agent: str) -> list[RequirementResult]:
    """Return what a completion has answered. Raise Invalid if that is about a requirement which the todo lacks."""
    by_number = {str(requirement.number): requirement for requirement in todo.requirements}
    if unknown := sorted(tests.keys() - by_number.keys()):
        hint = f"its requirements are {', '.join(by_number)}" if by_number else "it has none, so name no tests"
        raise Invalid(f"todo {todo.id} has no requirement {unknown[0]!r}", field="tests", hint=hint)
    return [read_answer(by_number[number], tests[number], agent=agent) for number in by_number if number in tests]
