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
MODULE = "def amount():\n    return 1\n"
TEST = "import {name}\n\n\ndef test_{name}():\n    assert {name}.amount() == 1\n"


def run(command, stdin=""):
    return subprocess.run(command, shell=True, input=stdin, capture_output=True, text=True, check=True).stdout


def do_step(id):
    todo = json.loads(run(f"postroom todo claim {id} --json"))
    if "given you this task" in str(todo["payload"]) and not todo["after"]:
        for title, assignee in STEPS.items():
            run(f"postroom todo create {todo['queue']} '{title}' --for {assignee} --plan {id}")
        return
    if not todo["after"]:
        name = todo["title"].split()[-1]
        Path(f"{name}.py").write_text(MODULE)
        Path(f"test_{name}.py").write_text(TEST.format(name=name))
        run(f"git add . && git commit --allow-empty -m {name}")
    run(f"postroom todo complete {id} --result 'Gift cards work.'")


def react(prompt):
    if notice := re.search(r"(td_[\w-]+).*claim", prompt, re.DOTALL):
        do_step(notice[1])


if __name__ == "__main__":
    react(sys.argv[1])
