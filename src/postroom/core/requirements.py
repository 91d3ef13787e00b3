"""What a todo or a plan has to do, as numbered sentences. `requirement_results.py` has the tests behind them."""

import json
from collections.abc import Collection, Iterable, Sequence
from dataclasses import asdict, dataclass, replace

from postroom.errors import Invalid, TooLarge

MAX_REQUIREMENTS = 50
MAX_LENGTH = 500


@dataclass(frozen=True, kw_only=True)
class Requirement:
    """One thing that a task asks for. Its number and text never change: to reword it is to withdraw it and add one."""

    number: int
    text: str
    author: str
    is_later: bool = False
    """It was added to an existing list, or after a step was done."""
    withdrawn_by: str | None = None


class RequirementList:
    """Changes the requirements of a todo or a plan, in the name of one author."""

    def __init__(self, requirements: Iterable[Requirement], *, author: str, has_work: bool = False) -> None:
        self.requirements = list(requirements)
        self._author = author
        self._is_later = has_work or bool(self.requirements)

    def include(self, items: Iterable[str | int]) -> list[Requirement]:
        """Return the requirements with these numbers or texts. A new text is added."""
        numbers = {str(requirement.number) for requirement in self.requirements}  # a model may put one in quotes
        included = set()
        for item in items:
            included.add(self._add(item) if isinstance(item, str) and item not in numbers else self._get(int(item)))
        return sorted(included, key=lambda requirement: requirement.number)

    def withdraw(self, number: int) -> None:
        requirement = self._get(number)
        if not requirement.withdrawn_by:
            self.requirements[number - 1] = replace(requirement, withdrawn_by=self._author)

    def follow(self, texts: Sequence[str], *, kept: Collection[str] = ()) -> None:
        """Add the new texts, and withdraw the requirements that are neither among them nor `kept`."""
        for requirement in list(self.requirements):
            if requirement.text not in texts and requirement.text not in kept:
                self.withdraw(requirement.number)
        self.include(texts)

    def _get(self, number: int) -> Requirement:
        if not 1 <= number <= len(self.requirements):
            hint = "to add one, give its text"
            raise Invalid(f"there is no requirement {number}", field="requirements", hint=hint)
        return self.requirements[number - 1]

    def _add(self, text: str) -> Requirement:
        current = [requirement for requirement in self.requirements if not requirement.withdrawn_by]
        for requirement in current:
            if requirement.text == text:
                return requirement
        check_limits([*(requirement.text for requirement in current), text])
        number = len(self.requirements) + 1
        self.requirements.append(Requirement(number=number, text=text, author=self._author, is_later=self._is_later))
        return self.requirements[-1]


def check_limits(texts: Sequence[str]) -> None:
    """Raise TooLarge if there are too many requirements, or if one is too long."""
    if len(texts) > MAX_REQUIREMENTS:
        problem = f"a task may have at most {MAX_REQUIREMENTS} requirements, such as unticked items of a checklist"
        raise TooLarge(problem, field="requirements", hint="split the task")
    for number, text in enumerate(texts, 1):
        if len(text) > MAX_LENGTH:
            problem = f"a requirement may have at most {MAX_LENGTH} characters, and number {number} has {len(text):,}"
            raise TooLarge(problem, field="requirements", hint="move its details into a paragraph of their own")


def load_requirements(stored: str | None) -> tuple[Requirement, ...]:
    return tuple(Requirement(**values) for values in json.loads(stored or "[]"))


def dump_requirements(requirements: Sequence[Requirement]) -> str | None:
    return json.dumps([asdict(requirement) for requirement in requirements]) if requirements else None
