"""A gate, and which replies pass it."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

from postroom.queue.todos.model import Todo

_APPROVAL = re.compile(
    r"(?:<?@[\w.\[\]-]+>?[,:]? +|/postroom +)?[`*\"]*approved?(?: +plan)?(?: +(\d{1,6}))?[`*\".!]*", re.IGNORECASE
)


@dataclass(frozen=True)
class Gate:
    """A question of Postroom's own."""

    kind: Literal["plan", "budget"]
    number: int = 1
    """Counts the versions of a plan. An approval names it, so that a late one cannot pass a revision."""
    text: str = ""
    """The agent's plan, or what the work has cost."""
    lease_id: str = ""
    asked_at: int | None = None
    answer: str | None = None
    answered_at: int | None = None

    @property
    def is_passed(self) -> bool:
        return read_approval(self.answer or "") == self.number

    def belongs_to(self, todo: Todo) -> bool:
        """Return whether this is one of a todo's questions, which may be copies."""
        return any(question.asked_at == self.asked_at for question in todo.questions)

    @property
    def instructions(self) -> str:
        if self.kind == "budget":
            return "Reply `approve`, and nothing else, to allow that budget once more."
        reply = "approve" if self.number == 1 else f"approve {self.number}"
        return (
            f"This is plan {self.number}. No code is published until you reply `{reply}`, and nothing else. "
            "Any other reply has the agent revise the plan."
        )

    @property
    def question(self) -> str:
        return f"{self.text}\n\n{self.instructions}"


def read_approval(reply: str) -> int | None:
    """Return the number that a reply approves, if it says nothing else outside quotations."""
    paragraphs = [paragraph.strip() for paragraph in re.split(r"\n\s*\n", reply)]
    own = [paragraph for paragraph in paragraphs if not all(line.startswith(">") for line in paragraph.splitlines())]
    match = _APPROVAL.fullmatch(" ".join(" ".join(own).split()))
    return int(match[1] or 1) if match else None


def last_plan(gates: Sequence[Gate]) -> Gate | None:
    """Return the latest plan that a person was asked about or, before that, one that was begun."""
    return next((gate for gate in reversed(gates) if gate.kind == "plan"), None)
