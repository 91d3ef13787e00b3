"""The text of pull requests and replies."""

import re
from collections.abc import Sequence

from pydantic_core import from_json, to_json

from postroom.forges.markup import code_block, inert_line, quote
from postroom.issues.publishing.effects import Message
from postroom.queue.todos.model import Todo
from postroom.runners.model import Run

MAX_QUOTE = 10_000


def clip(text: str, limit: int = MAX_QUOTE) -> str:
    """Keep both ends of a long text: a summary starts with its point, and a log ends with it."""
    if len(text) <= limit:
        return text
    return f"{text[: limit // 2]}\n[{len(text) - limit:,} characters omitted]\n{text[-limit // 2 :]}"


def markdown(message: Message) -> str:
    parts = [message.text, message.quote and quote(clip(message.quote)), message.log and code_block(clip(message.log))]
    return "\n\n".join(filter(None, parts))


def summary_of(todo: Todo) -> str:
    """Return a done todo's result as text."""
    result = from_json(todo.result or "null")
    if isinstance(result, dict) and isinstance(result.get("summary"), str):
        result = result["summary"]
    return result if isinstance(result, str) else "" if result is None else to_json(result, indent=2).decode()


def report(opening: str, *, todo: Todo, runs: Sequence[Run], commit: str) -> Message:
    """Describe a todo's work, keeping observations apart from the agent's claims. `runs` are newest first."""
    run = runs[0]
    if run.check_command and run.check_exit_code is not None:
        verdict = "failed" if run.check_exit_code else "passed"
        check = f"{_code(run.check_command)} {verdict} (exit code {run.check_exit_code})"
    else:
        check = "none was run"
    summary = summary_of(todo) or run.summary
    lines = [
        f"{opening}\n\n**Observed by Postroom**\n",
        f"- Commit: {commit}",
        f"- Check: {check}",
        *([f"- The agent was refused: {', '.join(map(_code, run.refusals))}"] if run.refusals else []),
        f"- Cost: {_cost(runs)}",
        f"- Trace: `postroom trace {todo.id}`",
        "\n**Summary by the agent**" if summary else "",
    ]
    return Message(text="\n".join(lines).strip(), quote=summary)


def question(todo: Todo, *, on_forge: bool) -> Message:
    text = "The agent has a question. Reply here to answer it."
    if on_forge:
        text += " Only replies by people with write access reach the agent; to pass on another one, quote it."
    return Message(text=text, quote=todo.note or "")


def failure(todo: Todo, *, responds: bool) -> Message:
    ways = f"{'comment here, or ' if responds else ''}run `postroom todo retry {todo.id}`"
    return Message(text=f"Postroom could not finish this work. To try again, {ways}.", log=todo.note or "")


def settled(url: str) -> Message:
    return Message(text=f"A later attempt has succeeded: {url}")


def reply(todo: Todo, run: Run) -> str:
    """Return what the agent reported as its result. Without a report, the result is what the supervisor saw."""
    result = from_json(todo.result or "null")
    return "" if isinstance(result, dict) and result.get("session", False) == run.session else summary_of(todo).strip()


def unpublished(effect: Todo) -> Message:
    text = f"The work is done but could not be published. `postroom trace {effect.id}` shows the reason and the fix."
    return Message(text=text)


def _cost(runs: Sequence[Run]) -> str:
    costs = [run.cost_usd for run in runs if run.cost_usd is not None]
    tokens = sum(run.input_tokens + run.output_tokens for run in runs)
    parts = [f"${sum(costs):.2f}" if costs else "", f"{tokens:,} tokens" if tokens else ""]
    return (", ".join(filter(None, parts)) or "not reported") + (f" ({len(runs)} runs)" if len(runs) > 1 else "")


def _code(text: str) -> str:
    line = inert_line(text)
    ticks = max(re.findall("`+", line), default="")
    return f"`{ticks} {line} {ticks}`" if ticks else f"`{line}`"
