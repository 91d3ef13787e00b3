"""Set other people's text apart in a task, so that it cannot pass for the task's own structure."""

import json
import re

_NAMED_FIELDS = ("title", "commit_message", "remaining")


def quoted(text: str) -> str:
    """Return a block quote, which also ends any code fence that the text leaves open."""
    return "\n".join(f"> {line}".rstrip() for line in text.strip("\r\n").splitlines())


def fenced(text: str, language: str = "") -> str:
    """Return a code block that the text cannot close."""
    longest = max(map(len, re.findall("`+", text)), default=0)
    fence = "`" * max(3, longest + 1)
    body = text.strip("\n")
    return f"{fence}{language}\n{body}\n{fence}"


def to_json(value: object) -> str:
    return json.dumps(value, indent=2, ensure_ascii=False)


def describe_payload(payload: object) -> str:
    """Show a todo's texts as they were written, `text` first, and the rest as JSON."""
    if isinstance(payload, str):
        return quoted(payload)
    if not isinstance(payload, dict):
        return "" if payload is None else fenced(to_json(payload), "json")
    texts = {name: value for name, value in payload.items() if isinstance(value, str) and _is_prose(name, value)}
    parts = [quoted(texts.get("text", ""))]
    parts += [f"{to_json(name)}:\n\n{quoted(value)}" for name, value in texts.items() if name != "text"]
    if rest := {name: value for name, value in payload.items() if name not in texts}:
        parts.append(fenced(to_json(rest), "json"))
    return "\n\n".join(filter(None, parts))


def describe_result(result: object) -> str:
    """Return a done todo's result as text."""
    if isinstance(result, dict):
        texts = [result[name] for name in ("summary", "description", "body") if isinstance(result.get(name), str)]
        if texts:
            return str(texts[0])
        rest = {name: value for name, value in result.items() if name not in _NAMED_FIELDS and value is not None}
        result = rest or None
    if result is None or isinstance(result, str):
        return result or ""
    return fenced(to_json(result), "json")


def _is_prose(name: str, value: str) -> bool:
    return name == "text" or "\n" in value or len(value.split()) > 10
