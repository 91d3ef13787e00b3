"""A gate, and which replies pass it."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

from postroom.core.markup import code_span
from postroom.core.money import dollars
from postroom.programs import Usage
from postroom.queue.todos.model import Todo
from postroom.unattended.runners.configuration.budget import MIN_BUDGET_USD
from postroom.unattended.runners.model import Run
from postroom.unattended.runners.start_decision import PlanRequest
from postroom.unattended.task_text import PLAN_FIRST

MAX_PLAN = 9000
"""With the instructions, a plan must fit into a question and a comment, so that people see all that they approve."""
_ADDRESS = r"<?@[\w.\[\]-]+>?[,:]? +|/postroom +"
_APPROVAL = re.compile(rf"(?:{_ADDRESS})?[`*\"]*approved?(?: +plan)?(?: +(\d{{1,6}}))?[`*\".!]*", re.IGNORECASE)
_ASSENT = re.compile(
    r"[👍🚀✅🎉🙏]|:?\+1\b:?|\b(?:"
    r"(?:i )?approved?(?: (?:it|this))?(?: (?:the )?plan)?(?: \d+)?|lgtm|ok(?:ay)?|yes|ship it"
    r"|(?:(?:the |this )?plan )?(?:looks |sounds )?(?:good|great|fine|perfect)(?: plan| to me)?"
    r"|(?:please )?(?:go ahead|go for it|proceed)(?: please)?|thanks(?: a lot)?|thank you"
    r")\b",
    re.IGNORECASE,
)
"""Phrases that ask for no change. Any other word might, so it gets a revised plan."""


@dataclass(frozen=True)
class Gate:
    """A question of Postroom's own."""

    kind: Literal["planning", "plan", "budget"]
    """`planning` only marks a run that is to write a plan. Nobody is asked about that."""
    number: int = 1
    """Counts the versions of a plan. An approval names it, so that a late one cannot pass a revision."""
    text: str = ""
    """The agent's plan, or what the work has cost."""
    is_repeated: bool = False
    todo_id: str = ""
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
    def topic(self) -> str:
        """What is to be approved."""
        return "more spending" if self.kind == "budget" else f"plan {self.number}"

    @property
    def approval(self) -> str:
        """The reply that passes it."""
        return "approve" if self.number == 1 else f"approve {self.number}"

    @property
    def instructions(self) -> str:
        reply = self.approval
        if self.kind == "budget":
            lead = "That reply was not an approval, so the work stays stopped. " if self.is_repeated else ""
            return f"{lead}To allow the same budget once more, reply with just `{reply}`."
        lead = f"This is plan {self.number}."
        if self.is_repeated:
            lead = f"That reply did not start the work, and asked for no change. This is still plan {self.number}."
        return (
            f"{lead} To approve it, reply with just `{reply}`. Until then, no code is published. "
            "For a revised plan, reply with what should change."
        )

    @property
    def question(self) -> str:
        return f"{self.text}\n\n{self.instructions}"


@dataclass(frozen=True, kw_only=True)
class IssueBudget:
    """What a subject may spend before a person is asked, and what it has spent."""

    limit_usd: float
    renewed_at: int
    """When more spending was last approved, or 0."""
    spent: Usage
    """The cost since then, also of the runs that retention has deleted."""
    runs: Sequence[Run]
    """Those of the subject that are still stored, oldest first."""

    @property
    def left_usd(self) -> float:
        left_usd = self.limit_usd - self.spent.total_usd
        return left_usd if left_usd >= MIN_BUDGET_USD else 0

    def describe_stop(self, title: str) -> str:
        """Say which work has used up its budget, and how far it has come."""
        period = " since the last approval" if self.renewed_at else ""
        sentences = [
            f"Postroom has stopped the work on {code_span(title)} at its budget of {dollars(self.limit_usd)}.",
            f"The agent has used {self.spent.describe_cost()}{period}, at list prices.",
        ]
        if self.spent.unreported_usd:
            sentences.append("The estimate is for requests whose cost was not reported, because a turn was cut off.")
        if self.runs:
            sentences.append(self._describe_progress())
        return " ".join(sentences)

    def _describe_progress(self) -> str:
        lead = "After one run" if len(self.runs) == 1 else f"After {len(self.runs)} runs"
        saved = [run for run in self.runs if run.branch and not run.is_review]
        if not saved:
            return f"{lead}, no file is changed yet."
        checked = [run for run in saved if run.commit == saved[-1].commit and run.check_exit_code is not None]
        if not checked:
            return f"{lead}, its changes are saved, but not checked yet."
        if checked[-1].lacks_verdict:
            return f"{lead}, its changes are saved, but the checks give no verdict."
        return f"{lead}, its changes are saved, and {'fail' if checked[-1].fails_check else 'pass'} the checks."


def read_approval(reply: str) -> int | None:
    """Return the number that a reply approves, if it says nothing else outside quotations."""
    match = _APPROVAL.fullmatch(_own_words(reply))
    return int(match[1] or 1) if match else None


def is_only_assent(reply: str) -> bool:
    """Return whether a reply, such as "Approved, thanks!", agrees and says nothing else outside quotations."""
    words = _own_words(reply)
    rest, count = _ASSENT.subn("", re.sub(f"^(?:{_ADDRESS})", "", words))
    return count > 0 and not rest.strip(' -—,.!`*"')


def _own_words(reply: str) -> str:
    paragraphs = [paragraph.strip() for paragraph in re.split(r"\n\s*\n", reply)]
    own = [paragraph for paragraph in paragraphs if not all(line.startswith(">") for line in paragraph.splitlines())]
    return " ".join(" ".join(own).split())


def last_plan(gates: Sequence[Gate]) -> Gate | None:
    """Return the latest plan that a person was asked about."""
    return next((gate for gate in reversed(gates) if gate.kind == "plan"), None)


def needs_plan(gates: Sequence[Gate], todo: Todo, request: PlanRequest | None) -> bool:
    """Return whether a todo's code has to wait for a plan. Once one is begun, only its approval ends the wait."""
    plan = last_plan(gates)
    begun_for = [gate.todo_id for gate in gates if gate.kind == "planning"]
    needs_own = request == "own" or todo.kind == PLAN_FIRST or todo.id in begun_for
    if not plan:
        return needs_own or bool(request or begun_for)
    return not plan.is_passed or (needs_own and not plan.belongs_to(todo))


def find_plan_fault(text: str) -> str | None:
    """Return why nobody can be asked to approve a text."""
    if not text.strip():
        return "the result has no plan"
    if len(text) > MAX_PLAN:
        return f"the plan is longer than {MAX_PLAN:,} characters"
    return None
