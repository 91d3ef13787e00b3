"""How commands show a todo, alone or in a table."""

from typing import Any

from postroom.cli import output
from postroom.cli.command import remember
from postroom.cli.output import Column, age, ago, short
from postroom.cli.tree import OTHER_WAITS, describe_waits
from postroom.cli.work import draw_requirements, draw_work, has_check, label_of
from postroom.core.text import some_of

Todo = dict[str, Any]
"""The command that frees a todo, by what blocks it."""


def say_state(todo: Todo) -> str:
    """Return a todo's state in the word of the screens."""
    if todo["reason"]:
        return "cancelled" if todo["reason"] == "cancelled" else "dead"
    if todo["blocked"] in ("approval", "answer") or _blockers(todo):
        return "blocked"
    return str(output.STATES.get(todo["state"], todo["state"]))


def _blockers(todo: Todo) -> dict[str, str]:
    """Return the standing of each predecessor that a todo still waits for."""
    return {
        each["id"]: each["standing"]
        for each in (todo["after"] if todo["blocked"] == "dependency" else ())
        if each["standing"] != "done" and (each["standing"], each["on_failure"]) != ("failed", "run")
    }


def waits_for(todo: Todo) -> str | None:
    if blockers := _blockers(todo):
        return describe_waits(blockers, {})
    return short(todo["follows"]) if todo["follows"] else OTHER_WAITS.get(todo["blocked"])


COLUMNS = [
    Column("ID", lambda todo: short(todo["id"])),
    Column("STATE", say_state),
    Column("QUEUE", lambda todo: todo["queue"], rank=2),
    Column("TITLE", lambda todo: todo["title"], text=True),
    Column("OWNER", lambda todo: todo["owner"] or (todo["assignee"] and f"for {todo['assignee']}"), rank=3),
    Column("AGE", lambda todo: age(todo["created_at"]), rank=1),
]
VERDICT = Column("VERDICT", label_of)
WAITS_FOR = Column("WAITS FOR", lambda todo: output.cut(waits_for(todo) or "", 32))


def columns_for(todos: list[Todo]) -> list[Column]:
    return [*COLUMNS, VERDICT] if any(map(has_check, todos)) else list(COLUMNS)


def _draw_requirements(todo: Todo) -> list[str]:
    if todo["state"] == "done" and todo.get("work") and todo["work"].get("requirements"):
        return [f"  {line}" for line in draw_requirements(todo["work"]["requirements"])]
    lines = []
    for requirement in todo.get("requirements", ()):
        withdrawal = f" (withdrawn by {requirement['withdrawn_by']})" if requirement["withdrawn_by"] else ""
        lines.append(output.indent(f"{requirement['number']}. {requirement['text']}{withdrawal}"))
    return ["  requirements", *lines] if lines else []


def show_todo(todo: Todo, work: dict[str, Any] | None = None) -> None:
    state = say_state(todo)
    if state == "running":
        state = f"running with {todo['owner']}, whose lease expires in {age(todo['lease_expires_at'])}"
    fields = {
        "state": state,
        "reason": todo["reason"] != state and todo["reason"],
        "waits for": waits_for(todo),
        "author": not todo["trusted"] and "untrusted",
        "approved": todo["approved_by"] and f"{ago(todo['approved_at'])} by {todo['approved_by']}",
        "queue": todo["queue"],
        "repository": todo.get("repository"),
        "plan": todo.get("plan_title"),
        "subject": todo["subject"],
        "for": todo["assignee"],
        "attempt": todo["attempt"] > 1 and f"{todo['attempt']} of {todo['max_attempts']}",
        "starts in": todo["available_at"] and not todo["follows"] and age(todo["available_at"]),
        "follows": todo["follows"] and short(todo["follows"]),
        "created": f"{ago(todo['created_at'])} by {todo['created_by']}",
        "finished": ago(todo["completed_at"]),
        **(work or {}),
        "note": todo["note"] not in [attempt["note"] for attempt in todo["attempts"]] and todo["note"],
    }
    blocks = [output.details(f"{short(todo['id'])}  {todo['title']}", fields)]
    if todo.get("work"):
        blocks += ["  work", *draw_work(todo)]
    blocks += [f"  {name}\n{output.indent(todo[name])}" for name in ("payload", "result") if todo[name] is not None]
    blocks += _draw_requirements(todo)
    for each in todo["after"]:
        blocks.append(f"  after {short(each['id'])}, {each['standing']}: {output.clean(each['title'])}")
        result = (
            f"(a long result: postroom todo show {short(each['id'])})" if each["result_omitted"] else each["result"]
        )
        blocks += [] if result is None else [output.indent(result)]
        blocks += draw_work(each)
    blocks += [output.clean(f"  ⚠️ {warning}") for warning in todo.get("warnings", ())]
    if todo.get("merge_command") and todo["state"] != "done":
        place = output.clean(f", in the folder of {todo['owner']}") if todo["state"] == "claimed" else ""
        blocks.append(f"  to merge their work{place}\n{output.indent(todo['merge_command'])}")
    if check := todo.get("check"):
        duration = f" (one run takes about {check['usual_s']:g} s)" if check["usual_s"] else ""
        blocks.append(f"  `todo complete` runs the check{duration}\n{output.indent(check['command'])}")
        if check["failing"]:
            names = some_of(check["known_failures"], total=check["failing"])
            blocks.append(output.indent(f"Failing already: {names}"))
    for attempt in (attempt for attempt in todo["attempts"] if attempt["outcome"] != "asked"):
        folder = f" in {output.clean(attempt['directory'])}" if attempt.get("directory") else ""
        blocks.append(f"  {attempt['outcome']} with {attempt['owner']}{folder}, {ago(attempt['ended_at'])}")
        blocks += [output.indent(attempt["note"])] if attempt["note"] else []
    for rejection in todo.get("rejections", ()):
        blocks.append(f"  sent back to {rejection['agent']}, {ago(rejection['rejected_at'])}")
        blocks.append(output.indent(rejection["reason"]))
    for each in todo["questions"]:
        verb = "proposed a plan" if each.get("kind") == "plan" else "asked"
        blocks += [f"  {each['asked_by']} {verb}, {ago(each['asked_at'])}", output.indent(each["question"])]
        blocks += [f"  {each['answered_by']} answered", output.indent(each["answer"])] if each["answer"] else []
    output.answer(todo, "\n".join(blocks))
    if todo["blocked"] == "approval":
        output.next_steps("postroom todo approve @last")
    elif todo["blocked"] == "answer":
        output.next_steps(f"postroom todo answer @last --question {len(todo['questions'])} TEXT")
    elif failed := [id for id, standing in _blockers(todo).items() if standing == "failed"]:
        output.next_steps(f"postroom todo retry {short(failed[0])}", "postroom todo unblock @last")
    remember(todo["id"])
