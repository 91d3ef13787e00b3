"""Prints Claude Code's events and edits files, following a script that the todo's title selects."""

import json
import os
import sys
import time
import uuid
from pathlib import Path

MARKUP = "</pre><script>document.body.remove()</script><img src=x onerror=document.body.remove()>"
ESCAPES = "\x1b]0;title\x07\x1b[2J\u202e"
CART = '''\
"""The shopping cart."""

from shop.tax import rate


def total(items, country):
    net = sum(item.price * item.count for item in items)
    return net * (1 + rate(country))


def is_empty(items):
    return not items
'''


def emit(type, **fields):
    print(json.dumps({"type": type, "session_id": "5d1c0e52-77b4-4c0f-9a53-0b6f1f3e8a21", **fields}), flush=True)


def say(text, **fields):
    message = {"id": uuid.uuid4().hex, "content": [{"type": "text", "text": text}], "usage": {"input_tokens": 9120}}
    emit("assistant", message=message, **fields)


def use(tool, result, is_error=False, **arguments):
    emit("assistant", message={"content": [{"type": "tool_use", "name": tool, "input": arguments}]})
    emit("user", message={"content": [{"type": "tool_result", "content": result, "is_error": is_error}]})


def write(name, text):
    Path(name).write_text(text)
    use("Write", f"Updated {name}", file_path=name)


def finish(summary):
    say(summary)
    usage = {"input_tokens": 4200, "cache_read_input_tokens": 61_000, "output_tokens": 1850}
    emit("result", subtype="success", is_error=False, result=summary, total_cost_usd=0.42, usage=usage)


def relay(file):
    """Say each line that a test appends to a file, for as long as the file exists."""
    with file.open() as lines:
        while file.exists():
            if line := lines.readline():
                say(line.strip())
            else:
                time.sleep(0.05)


def main(prompt):
    emit("system", subtype="init")
    if "Review" in prompt:
        say("Invalid API key · Please run /login", error="authentication_failed", api_error_status=401)
        emit("result", is_error=True, result="Invalid API key")
    elif "markup" in prompt:
        use(MARKUP + ESCAPES, MARKUP + ESCAPES, command=MARKUP + ESCAPES)
        print("x" * 500, MARKUP + ESCAPES, flush=True)
        write("<img src=x>.txt", MARKUP + ESCAPES + "x" * 500)
        write("cart.py", f"round(1, 2)\n{MARKUP}{ESCAPES}")
        finish(MARKUP + ESCAPES)
    elif "search" in prompt:
        say("Each query scans the whole catalog, so I will add an index.")
        write("search.sql", "create index products_name on products (name);\n")
        relay(Path(os.environ["RELAY"]))
    elif "round(" not in Path("cart.py").read_text():
        say("I will start with the code that computes the total.")
        use("Read", CART, file_path="cart.py")
        use("Read", "File does not exist.", is_error=True, file_path="money.py")
        write("cart.py", CART.replace("net * (1 + rate(country))", "round(net * (1 + rate(country)))"))
        finish("The total is rounded now.")
    else:
        write("cart.py", CART.replace("net * (1 + rate(country))", "round(net * (1 + rate(country)), 2)"))
        write("CHANGES.md", "- Cart totals are rounded to cents.\n")
        finish("The total is rounded to cents, once, after tax is added.")


if __name__ == "__main__":
    main(sys.stdin.read())
