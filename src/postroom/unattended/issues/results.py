"""Read what an agent has reported as a todo's result."""

from pydantic_core import from_json

from postroom.checking.findings import Finding
from postroom.checking.review.answer import Answer, read_result
from postroom.checking.review.opinions import of_opinions
from postroom.core.markdown import describe_result
from postroom.core.markup import clip, plain
from postroom.core.redaction import redact_message
from postroom.queue.todos.model import Todo
from postroom.unattended.runners.model import Run

MAX_REASON = 300


def summary_of(todo: Todo) -> str:
    """Return a done todo's result as text that may be published."""
    return redact_message(describe_result(from_json(todo.result or "null")))


def optional_field(todo: Todo, name: str) -> str | None:
    """Return a text in a done todo's result, such as `title` or `remaining`, if the agent has given it."""
    result = from_json(todo.result or "null")
    text = result.get(name) if isinstance(result, dict) else None
    return clip(plain(redact_message(text)).strip()) if isinstance(text, str) else None


def text_field(todo: Todo, name: str) -> str:
    """Return a text in a done todo's result, or an empty string."""
    return optional_field(todo, name) or ""


def reply(todo: Todo, run: Run) -> str:
    """Return what the agent reported as its result. Without a report, the result is what the supervisor saw."""
    result = from_json(todo.result or "null")
    is_from_supervisor = isinstance(result, dict) and result.get("session", False) == run.session
    return "" if is_from_supervisor else summary_of(todo).strip()


def read_review(todo: Todo) -> Answer:
    """Return a done review as the agent gave it. Only its run's evidence tells which tests were confirmed."""
    return read_result(from_json(todo.result or "null"))


def opinions_of(todo: Todo, run: Run) -> list[Finding]:
    """Return the remarks without a test of a pull request's review, which its run's evidence lacks."""
    if not (run.is_review and run.outcome == "done"):
        return []
    return of_opinions(read_review(todo).opinions)
