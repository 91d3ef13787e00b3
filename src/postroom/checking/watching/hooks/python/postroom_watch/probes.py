"""Compile a file with a probe before each statement, and before each part of an expression that may be skipped.

A probe is the expression `constant.real`, on the line of the code that follows it. So it adds no name, no line and no
branch between lines, and the project's own coverage.py sees what it always sees.
"""

from __future__ import annotations

import ast
import warnings
from types import CodeType

from . import TYPE_CHECKING, bytecode, escapes
from .lines import Lines

if TYPE_CHECKING:
    from typing import Any

_COMPREHENSIONS = (ast.ListComp, ast.SetComp, ast.DictComp, ast.GeneratorExp)
_ARMS = {ast.IfExp: ("body", "orelse"), ast.Lambda: ("body",), ast.Assert: ("msg",)}


class Probe:
    """A probe that has been reached. Reading a slot is the cheapest thing that Python can do with a constant."""

    __slots__ = ("lines", "numbers", "real")

    def __init__(self, lines: Lines, numbers: set[int]) -> None:
        self.lines = lines
        self.numbers = numbers

    def __reduce__(self) -> tuple[Any, ...]:
        """Become 0, which has a `real` too, when cloudpickle sends a function to another process."""
        escapes.note("copy", self.lines.source)
        return int, ()


class _WaitingProbe(Probe):
    """Records its lines when its empty slot is first read."""

    __slots__ = ()

    def __getattr__(self, name: str, reached: Any = Probe) -> int:
        if name != "real":
            raise AttributeError(name)
        for number in self.numbers:
            self.lines.add(number)
        self.real = 0
        self.__class__ = reached
        return 0


class ProbedTree:
    """A file's syntax tree, in which a text stands in for each probe."""

    def __init__(self, content: bytes, path: str) -> None:
        self._path = path
        self._executable = bytecode.find_lines(content, path)
        self.probes: dict[str, set[int]] = {}
        """The lines that each one stands for."""
        self.statement_lines: set[int] = set()
        self._tree = self._compile(content, ast.PyCF_ONLY_AST)
        self._visit(self._tree, set())

    def to_code(self, lines: Lines) -> CodeType:
        return self._bind(self._compile(self._tree), lines)

    def _compile(self, source: Any, flags: int = 0) -> Any:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")
            return compile(source, self._path, "exec", flags, dont_inherit=True)

    def _bind(self, code: CodeType, lines: Lines) -> CodeType:
        constants = list(code.co_consts)
        for index, constant in enumerate(constants):
            if isinstance(constant, CodeType):
                constants[index] = self._bind(constant, lines)
            elif isinstance(constant, str) and constant in self.probes:
                constants[index] = _WaitingProbe(lines, self.probes[constant])
        return code.replace(co_consts=tuple(constants))

    def _visit(self, node: Any, own: set[int]) -> None:
        """Put probes into a node, and add the lines that run whenever it does to `own`."""
        if isinstance(node, (ast.stmt, ast.expr)) and not isinstance(node, ast.IfExp):  # that starts with an arm
            own.add(node.lineno)
        if isinstance(node, _COMPREHENSIONS):
            self._visit_comprehension(node, own)
        elif isinstance(node, ast.BoolOp):
            self._visit(node.values[0], own)
            node.values[1:] = [self._probe_arm(value, own) for value in node.values[1:]]
        elif not isinstance(node, ast.JoinedStr):  # its parts have wrong line numbers
            for name, value in ast.iter_fields(node):
                if value and name not in ("annotation", "returns"):  # those may be kept as text
                    self._visit_field(node, name, value, own)

    def _visit_field(self, node: Any, name: str, value: Any, own: set[int]) -> None:
        children = value if isinstance(value, list) else [value]
        if name in _ARMS.get(type(node), ()):
            setattr(node, name, self._probe_arm(value, own))
        elif name in ("handlers", "cases"):
            for clause in children:
                if getattr(clause, "type", None):
                    clause.type = self._probe_arm(clause.type, own)
                clause.body = self._probe_block(clause.body)
        elif isinstance(children[0], ast.stmt):
            setattr(node, name, self._probe_block(children))
        else:
            for child in children:
                if isinstance(child, ast.AST):
                    self._visit(child, own)

    def _visit_comprehension(self, node: Any, own: set[int]) -> None:
        self._visit(node.generators[0].iter, own)
        for loop in node.generators[1:]:
            loop.iter = self._probe_arm(loop.iter, own)
        for loop in node.generators:
            loop.ifs = [self._probe_arm(condition, own) for condition in loop.ifs]
        for name in ("key", "value") if isinstance(node, ast.DictComp) else ("elt",):
            setattr(node, name, self._probe_arm(getattr(node, name), own))

    def _probe_block(self, statements: list[ast.stmt]) -> list[ast.stmt]:
        block: list[ast.stmt] = []
        for statement in statements:
            own: set[int] = set()
            self._visit(statement, own)
            if own & self._executable and _allows_probe(statement):
                self.statement_lines |= own
                first = [*getattr(statement, "decorator_list", []), statement][0]
                probe = self._make_probe(own, first.lineno)
                block.append(ast.copy_location(ast.Expr(probe), probe))
            block.append(statement)
        return block

    def _probe_arm(self, arm: ast.expr, around: set[int]) -> ast.expr:
        own: set[int] = set()
        self._visit(arm, own)
        if own <= around:
            return arm
        return ast.copy_location(ast.BoolOp(ast.Or(), [self._make_probe(own, min(own)), arm]), arm)

    def _make_probe(self, numbers: set[int], line: int) -> ast.expr:
        text = f"\0postroom probe {len(self.probes)}"
        self.probes[text] = numbers
        place: Any = {"lineno": line, "end_lineno": line, "col_offset": 0, "end_col_offset": 0}
        return ast.Attribute(ast.Constant(text, **place), "real", ast.Load(), **place)


def find_lines(content: bytes, path: str) -> set[int]:
    return {line for lines in ProbedTree(content, path).probes.values() for line in lines}


def _allows_probe(statement: ast.stmt) -> bool:
    if isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Constant):
        return not isinstance(statement.value.value, str)  # a docstring
    return not (isinstance(statement, ast.ImportFrom) and statement.module == "__future__")
