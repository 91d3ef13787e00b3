"""The first story: a team gets to one tested branch, despite a crash, a false "done" and a careless merge."""

import json
import re
import shlex
from typing import Any

import click

from postroom.cli.demo import narration, shop
from postroom.cli.demo.narration import say
from postroom.cli.demo.shell_agent import ShellAgent
from postroom.cli.demo.stage import POSTROOM, Stage, expect, wait_for

PLAN = {
    "title": "Finish the checkout",
    "queue": "inbox",
    "steps": [
        {"ref": "discounts", "title": "Add discounts", "priority": 1},
        {"ref": "shipping", "title": "Add shipping"},
        {"ref": "merge", "title": "Merge both", "after": ["discounts", "shipping"], "assignee": "lead"},
    ],
}


def play(stage: Stage) -> None:
    """Tell the story while it happens."""
    narration.heading("A lead and two workers.", "These agents are scripts. All else is real.")
    lead = ShellAgent(stage, "lead")
    ann = ShellAgent(stage, "ann")
    bob = ShellAgent(stage, "bob")
    for agent in (lead, ann, bob):
        click.secho(f"$ postroom {shlex.join(agent.arguments)}", dim=True)
    click.echo()

    plan = _split(stage, lead)
    discounts = _claim(ann)
    shipping = _claim(bob)
    question = _send(bob, ann, "Is shipping free from 50 before or after your discount?")
    _send(ann, bob, "After it.", "--reply-to", question["id"])

    bob.write("cart.py", shop.CART + shop.SHIPPING)
    _crash(stage, bob, shipping)

    ann.write("cart.py", shop.CART + shop.WRONG_DISCOUNT)
    ann.write("test_cart.py", shop.CART_TEST + shop.DISCOUNT_TEST)
    ann.commit("Add discounts")
    _complete_falsely(ann, discounts)
    ann.write("cart.py", shop.CART + shop.DISCOUNT)
    ann.commit("Subtract the discount")
    _complete(ann, discounts, "fixes cart.py")

    bob = ShellAgent(stage, "bob")
    shipping = _claim(bob, "restarts, and claims")
    bob.write("test_cart.py", shop.CART_TEST + shop.SHIPPING_TEST)
    bob.commit("Add shipping")
    _complete(bob, shipping, "finishes his work")

    merge = _claim(lead)
    _merge_one_side(lead, merge)
    lead.write("cart.py", shop.CART + shop.DISCOUNT + shop.SHIPPING)
    lead.write("test_cart.py", shop.CART_TEST + shop.DISCOUNT_TEST + shop.SHIPPING_TEST)
    lead.commit("Keep both sides")
    work = _complete(lead, merge, "keeps both sides")
    _confirm(stage, plan, work["branch"])


def _split(stage: Stage, lead: ShellAgent) -> Any:
    file = stage.folder / "plan.json"
    file.write_text(json.dumps(PLAN))
    plan = lead.postroom("plan", "import", str(file))
    say(lead.name, f'splits "{plan["title"]}" into a plan of {len(plan["steps"])} steps')
    return plan


def _claim(agent: ShellAgent, verb: str = "claims") -> Any:
    todo = agent.postroom("todo", "claim-next")
    say(todo["owner"], f'{verb} "{todo["title"]}"')
    return todo


def _send(sender: ShellAgent, recipient: ShellAgent, text: str, *options: str) -> Any:
    """Send a message, and print it as the recipient has read it."""
    sender.postroom("send", recipient.name, text, *options)
    inbox = recipient.postroom("inbox")
    messages = [message for message in inbox if message["sender"] == sender.name]
    expect(messages, f"a message from {sender.name} for {recipient.name}", inbox)
    message = messages[0]
    say(f"{message['sender']} → {message['recipient']}", f'"{message["body"]}"')
    return message


def _crash(stage: Stage, agent: ShellAgent, todo: Any) -> None:
    agent.kill()
    say(agent.name, "crashes in the middle of his work (kill -9)", colour="red")
    path = f"/v1/todos/{todo['id']}"
    wait_for(f"{agent.name}'s todo to return", lambda: stage.get(path)["state"] == "pending")
    say("postroom", f'returns "{todo["title"]}" to the queue: {stage.get(path)["note"]}')


def _complete_falsely(agent: ShellAgent, todo: Any) -> None:
    say(agent.name, 'says "done", without running the tests')
    refusal = agent.postroom("todo", "complete", todo["id"], exit_code=1)["error"]
    work = agent.postroom("todo", "show", todo["id"])["work"]
    failures = re.findall("AssertionError.*", refusal["message"])
    expect(failures and work["verdict"] == "failed", "a failing test to send the work back", refusal)
    say("postroom", f"sends it back: {_headline(work)}", colour="red")
    say("", failures[0], colour="red")


def _merge_one_side(lead: ShellAgent, todo: Any) -> None:
    """Settle the conflicts so that a worker's code and its test are both gone, and the other tests pass."""
    output = lead.run(todo["merge_command"], exit_code=1)
    conflicts = lead.run("git diff --name-only --diff-filter=U").splitlines()
    expect(conflicts, "a conflict", output)
    say(lead.name, f"merges, and gets conflicts in {' and '.join(conflicts)}")
    lead.run("git checkout --ours .")
    lead.commit("Merge both")
    lead.run(shop.CHECK)
    say(lead.name, 'keeps only one side, sees the tests pass, and says "done"')
    refusal = lead.postroom("todo", "complete", todo["id"], exit_code=1)["error"]
    work = lead.postroom("todo", "show", todo["id"])["work"]
    expect(work["verdict"] == "incomplete", "the lost work to send the merge back", refusal)
    loss = refusal["message"].splitlines()[0].removeprefix("❌ ")
    say("postroom", f"sends it back. {loss}", colour="red")


def _complete(agent: ShellAgent, todo: Any, activity: str) -> Any:
    say(agent.name, f'{activity}, and says "done"')
    work = agent.postroom("todo", "complete", todo["id"])["work"]
    expect(work["verdict"] == "passed" and not work["warnings"], f"{agent.name}'s work to pass", work)
    say("postroom", f"accepts it: {_headline(work)} on {work['branch']}", colour="green")
    return work


def _headline(work: Any) -> str:
    """Return the first statement of a verdict, without the command."""
    return str(work["summary"]).removeprefix(f"{shop.CHECK}: ").partition(";")[0]


def _confirm(stage: Stage, plan: Any, branch: str) -> None:
    """Print Postroom's result, and test the branch once more without Postroom."""
    result = json.loads(stage.run(*POSTROOM, "plan", "show", plan["id"], "--json"))["results"][0]["text"]
    expect(result.startswith(f"Tested: {branch} at "), "one tested branch", result)
    say("postroom", result, colour="green")
    clone = stage.folder / "fresh-clone"
    stage.run("git", "clone", "--branch", branch, ".", str(clone))
    output = stage.run(*shop.CHECK.split(), folder=clone)
    expect("Ran 3 tests" in output, "the tests of all steps in a fresh clone", output)
    *_, count, _, outcome = output.splitlines()
    say("git clone", f"of that branch, tested without Postroom: {count}, {outcome}")
