#!/usr/bin/env python
"""What the stand-in for Claude Code does with a prompt when it is the lead or a worker of the manual.

It follows Postroom's skill through the command line. Usage: teammate.py PROMPT
"""

import json
import re
import subprocess
import sys
from pathlib import Path

STEPS = {"Store gift cards": "ann", "Pay with a card": "bob"}
SMALL_WORK = {"Round the total": "rounding", "Cards should expire": "expiry"}
"""The task and the review that the lead answers itself, each with the module that it writes."""
MODULE = "def amount():\n    return 1\n"
TEST = "import {name}\n\n\ndef test_{name}():\n    assert {name}.amount() == 1\n"


def run(command, stdin=""):
    return subprocess.run(command, shell=True, input=stdin, capture_output=True, text=True, check=True).stdout


def commit_module(name):
    Path(f"{name}.py").write_text(MODULE)
    Path(f"test_{name}.py").write_text(TEST.format(name=name))
    run(f"git add . && git commit --allow-empty -m {name}")


def do_step(id):
    todo = json.loads(run(f"postroom todo claim {id} --json"))
    payload = str(todo["payload"])
    modules = [name for words, name in SMALL_WORK.items() if words in payload]
    if modules:
        commit_module(modules[0])
    elif "given you this task" in payload and not todo["after"]:
        for title, assignee in STEPS.items():
            run(f"postroom todo create {todo['queue']} '{title}' --for {assignee} --plan {id}")
        return
    elif not todo["after"]:
        commit_module(todo["title"].split()[-1])
    run(f"postroom todo complete {id} --result 'Gift cards work.'")


def react(prompt):
    if notice := re.search(r"(td_[\w-]+).*claim", prompt, re.DOTALL):
        do_step(notice[1])


if __name__ == "__main__":
    react(sys.argv[1])
