"""Render docs/reference/python.md from the source, which has the docstrings of attributes too."""

import ast
import re
import textwrap
from collections.abc import Iterator
from pathlib import Path

import postroom

PACKAGE = Path(postroom.__file__).parent
SECTIONS = {
    "Clients": ["client/__init__.py", "server/embedded/__init__.py", "client/sync.py"],
    "Todos": ["client/todos.py"],
    "Claims and outcomes": ["client/claims.py"],
    "Plans": ["client/plans.py"],
    "Schedules": ["client/schedules.py"],
    "Queues": ["client/queues.py"],
    "Messages": ["client/messages.py"],
    "File reservations": ["client/reservations.py"],
    "Workers": ["worker/lifecycle.py", "worker/model.py"],
    "Types": ["client/model.py"],
}
Function = ast.FunctionDef | ast.AsyncFunctionDef


def render() -> str:
    blocks = []
    for title, files in SECTIONS.items():
        blocks.append(f"## {title}")
        for node in (node for file in files for node in _public(PACKAGE / file)):
            blocks += _class(node) if isinstance(node, ast.ClassDef) else _function(node.name, node, node)
    errors = [f"| `{node.name}` | {ast.get_docstring(node)} |" for node in _public(PACKAGE / "errors.py")]
    return "\n\n".join([*blocks, "## Errors", "\n".join(["| Exception | Meaning |", "| --- | --- |", *errors])]) + "\n"


def _public(file: Path) -> list[ast.ClassDef | Function]:
    nodes = [node for node in ast.parse(file.read_text()).body if isinstance(node, ast.ClassDef | Function)]
    return [node for node in nodes if node.name in postroom.__all__ or node.name.endswith("Verbs")]


def _class(node: ast.ClassDef) -> Iterator[str]:
    methods = {each.name: each for each in reversed(node.body) if isinstance(each, Function)}  # getters over setters
    name = "Client" if node.name.endswith("Verbs") else node.name
    if name == node.name:
        yield from _function(name, methods.get("__init__"), node)
    attributes = list(_attributes(node))
    if attributes and name != "NewTodo":  # its fields are the arguments of `create`
        if "__init__" in methods and name == node.name:  # the constructor's arguments may precede them
            yield "Attributes:"
        yield _list_attributes(attributes)
    for method in sorted(methods.values(), key=lambda each: each.lineno):
        if not method.name.startswith("_") and not method.decorator_list:
            yield from _function(f"{name}.{method.name}", method, method)


def _list_attributes(attributes: list[tuple[str, str]]) -> str:
    """Return a list whose first item has all attributes that need no explanation."""
    plain = [f"`{declaration}`" for declaration, note in attributes if not note]
    items = [f"`{declaration}`. {note}" for declaration, note in attributes if note]
    if plain:
        items.insert(0, ", ".join(plain))
    return "\n".join(f"- {item}" for item in items)


def _attributes(node: ast.ClassDef) -> Iterator[tuple[str, str]]:
    """Yield each public attribute's declaration and docstring."""
    for each, following in zip(node.body, [*node.body[1:], None], strict=True):
        match each:
            case ast.AnnAssign(target=ast.Name(id=name)):
                rest, note = f": {_source(each.annotation)}", isinstance(following, ast.Expr) and following.value.value
            case ast.FunctionDef(name=name, decorator_list=[ast.Name(id="property")]):
                rest, note = f": {_source(each.returns)}", ast.get_docstring(each)
            case ast.Assign(targets=[ast.Name(id=name)], value=ast.Constant(value=value)):
                rest, note = f" = {value!r}", None
            case _:
                continue
        if not name.startswith("_"):
            yield name + rest, " ".join((note or "").split())


def _function(name: str, function: Function | None, documented: ast.ClassDef | Function) -> Iterator[str]:
    yield f"### `{name}`"
    if function:
        yield f"```python\n{_signature(name.rpartition('.')[2], function)}\n```"
    summary, _, arguments = (ast.get_docstring(documented) or "").partition("\n\nArgs:\n")
    yield summary
    if arguments:
        yield re.sub(r"(?m)^    (\w+):", r"- `\1`:", re.sub(r"\n {8,}", " ", arguments))


def _signature(name: str, function: Function) -> str:
    parameters = re.sub(r"^self(, /)?(, )?|, \*\*\w+: Never", "", ast.unparse(function.args))
    parameters = re.sub(r": '([^']+)'", r": \1", parameters).replace("=", " = ")
    parameters = parameters.replace(" | None = None", " = None")  # the page's introduction says this once
    prefix = "async " if isinstance(function, ast.AsyncFunctionDef) else ""
    returns = "" if function.name == "__init__" else f" -> {_source(function.returns)}"
    unbreakable = re.sub(r"(?<!,) ", "\xa0", f"{prefix}{name}({parameters}){returns}")
    return textwrap.fill(unbreakable, 100, subsequent_indent="    ", break_long_words=False).replace("\xa0", " ")


def _source(annotation: ast.expr) -> str:
    return ast.unparse(annotation).strip("'")
