"""Find the arms of expressions: the parts that may be skipped although their statement runs."""

from collections.abc import Iterator
from itertools import pairwise
from typing import NamedTuple

from tree_sitter import Node

JAVASCRIPT_CRASH = b'"postroom".length ? (() => { throw new Error("planted by Postroom") })() : '
"""May precede the body of an arrow function, or an arm of `?:`."""
_THROW = b'(() => { throw new Error("planted by Postroom") })() '
_EXIT = b'__import__("os")._exit(97)'
_COMPREHENSIONS = ("list_comprehension", "set_comprehension", "dictionary_comprehension", "generator_expression")
_LAZY_OPERATORS = ("&&", "||", "??")


class Arm(NamedTuple):
    """A child of an expression that may be skipped."""

    node: Node
    operator: Node | None
    """The token that leads to it, such as `else`."""
    crash: bytes
    """Code that may precede the node, and fails a test only if the node is reached."""


def find_arms(expression: Node) -> Iterator[Arm]:
    """Yield the arms among the children of a Python or JavaScript node."""
    match expression.type:
        case "conditional_expression" | "boolean_operator" | "lambda" | "assert_statement":
            yield from _find_python_arms(expression)
        case kind if kind in _COMPREHENSIONS:
            parts = [part for part in _parts(expression) if part.is_named]
            for element in parts[:1]:
                yield Arm(element, None, _EXIT + b" if 1 else ")
            for clause in parts[2:]:  # the first `for` always runs
                yield Arm(clause, None, b"if " + _EXIT + b" ")
        case "ternary_expression":
            for operator, operand in pairwise(_parts(expression)):
                if operator.type in ("?", ":"):
                    yield Arm(operand, operator, JAVASCRIPT_CRASH)
        case "binary_expression":
            for operator, operand in pairwise(_parts(expression)):
                if operator.type in _LAZY_OPERATORS:
                    yield Arm(operand, operator, _THROW + f"{operator.type} ".encode())


def _find_python_arms(expression: Node) -> Iterator[Arm]:
    parts = _parts(expression)
    if expression.type == "conditional_expression":
        yield Arm(parts[0], None, _EXIT + b" and ")
    for operator, operand in pairwise(parts):
        if operator.type in ("and", "or"):
            yield Arm(operand, operator, _EXIT + b" and ")
        elif operator.type in ("else", ":", ","):
            yield Arm(operand, operator, _EXIT + b" if 1 else ")


def _parts(expression: Node) -> list[Node]:
    return [child for child in expression.children if not child.is_extra]
