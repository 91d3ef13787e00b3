"""Set other people's text apart in a task, so that it cannot pass for the task's own structure."""

import re


def quoted(text: str) -> str:
    """Return a block quote, which also ends any code fence that the text leaves open."""
    return "\n".join(f"> {line}".rstrip() for line in text.strip("\r\n").splitlines())


def fenced(text: str, language: str = "") -> str:
    """Return a code block that the text cannot close."""
    fence = "`" * max([3, *(len(run) + 1 for run in re.findall("`+", text))])
    return f"{fence}{language}\n{text.strip(chr(10))}\n{fence}"
