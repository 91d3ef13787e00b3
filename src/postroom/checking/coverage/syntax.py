"""Divide a source file into statements. Coverage tools disagree about which of a statement's lines they list."""

import re
import time
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

from tree_sitter import Language, Node, Parser

from postroom.checking.coverage.arms import JAVASCRIPT_CRASH, Arm, find_arms
from postroom.checking.coverage.languages import GO, JAVASCRIPT, PYTHON, Grammar, grammar_of, no_code_pattern
from postroom.checking.coverage.model import LineRange

PARSE_TIMEOUT_S = 20
_CHUNK_BYTES = 4096
_MAX_COLUMN = 1000
_BRACED = ("block", "statement_block", "switch_body", "class_body")
_CONDITIONALS = ("if_statement", "elif_clause", "for_statement", "for_in_statement", "while_statement")
_STRINGS = ("string", "raw_string_literal")
_NAMES_FUNCTION = ("variable_declarator", "assignment_expression", "assignment", "export_statement")
_CHOICES = ("conditional_expression", "ternary_expression")
_RAISES = {"raise_statement": "raise", "throw_statement": "throw"}
_STUB = re.compile(rb"pass\b|raise NotImplementedError")
_V8_HINT = re.compile(rb"/\* *(?:[cv]8|node:coverage) (?:ignore )?(next|start|stop|disable|enable)\b *(\d{0,9})")


class Crash(NamedTuple):
    """Code to insert at a byte offset, so that a test fails if it gets there."""

    offset: int
    code: bytes


@dataclass(eq=False, kw_only=True)
class Statement:
    """Code that counts as a whole, without the statements that are nested in it."""

    kind: Literal["statement", "clause", "declaration", "arm"] = "statement"
    """An arm is a part of an expression that may be skipped, such as the `else` of `a if b else c`."""
    start: int
    column: int | None = None
    """None in minified code, and where bytes and characters would give different numbers."""
    lines: list[int] = field(default_factory=list)
    """The lines whose first code belongs to it."""
    is_top_level: bool = False
    is_in_function: bool = False
    """If not, it runs as soon as its file is imported."""
    is_branch: bool = False
    """Whether it is a `case`, an arm, or a body without braces."""
    is_conditional: bool = False
    """Whether it can run without its body."""
    is_inline: bool = False
    """Whether it starts on the line of its condition, or of its function's definition. It then decides about that."""
    raises: str = ""
    """Its keyword, if it raises an exception."""
    parent: "Statement | None" = None
    """For an arm, and for an arrow function's body without braces: what it is a part of."""
    lead: int = 0
    """For these, the line of the operator or of the function that leads to it."""
    crash: Crash | None = None
    first_child: "Statement | None" = None
    following: "Statement | None" = None
    """The next one in its block."""


class Function(NamedTuple):
    """A named function, and all its lines."""

    name: str
    lines: LineRange


@dataclass
class Outline:
    """The statements of a file in their order, and the statement of each line that has code."""

    is_parsed: bool = False
    statements: list[Statement] = field(default_factory=list)
    by_line: dict[int, Statement] = field(default_factory=dict)
    functions: dict[Statement, Function] = field(default_factory=dict)
    """Each named function that is no stub, by the first statement of its body."""
    ignored: set[int] = field(default_factory=set)
    """The lines under a comment such as `c8 ignore next`, which reports list as run."""
    has_hints: bool = False
    """Whether a comment such as `istanbul ignore next` may keep statements out of a report."""


def read_outline(path: str, content: bytes) -> Outline:
    """Return a file's outline. If it cannot be parsed, each line is a statement."""
    grammar = grammar_of(path)
    if grammar and (root := parse(grammar, content)):
        return _OutlineBuilder(grammar, content).build(root)
    outline = Outline()
    no_code = no_code_pattern(path)
    for number, text in enumerate(content.split(b"\n"), 1):
        if not no_code.fullmatch(text.strip()):
            outline.by_line[number] = Statement(start=number, lines=[number])
    outline.statements = list(outline.by_line.values())
    return outline


def parse(grammar: Grammar, content: bytes) -> Node | None:
    """Return the syntax tree, or None if that takes too long. Unknown syntax spoils only its own part of the tree."""
    deadline = time.monotonic() + PARSE_TIMEOUT_S

    def read(offset: int, _point: object) -> bytes:
        return content[offset : offset + _CHUNK_BYTES] if time.monotonic() < deadline else b""

    root = Parser(Language(grammar.load())).parse(read).root_node
    return root if time.monotonic() < deadline and not root.is_error else None


class _OutlineBuilder:
    """Walks a syntax tree once, without recursion."""

    def __init__(self, grammar: Grammar, content: bytes) -> None:
        self._grammar = grammar
        self._content = content
        self._outline = Outline(is_parsed=True, ignored=_find_ignored(content))
        self._outline.has_hints = bool(re.search(rb"(istanbul|[cv]8) ignore", content))
        self._last_in_block: dict[Node, Statement] = {}
        self._function: Node | None = None
        """The function whose first statement comes next."""
        self._function_name = ""
        self._arms: dict[Node, Arm] = {}
        self._choices: list[Statement] = []
        """The arms of conditional expressions that span several lines."""

    def build(self, root: Node) -> Outline:
        file = Statement(start=1)
        pending = [(child, root, file, False) for child in reversed(root.named_children)]
        while pending:
            node, parent, owner, is_in_function = pending.pop()
            if self._has_no_code(node, parent):
                continue
            statement = self._to_arm(node, parent, owner) or self._to_statement(
                node, parent, is_top_level=owner is file
            )
            if statement:
                statement.is_in_function = is_in_function
                self._add(statement, node, parent, owner)
                owner = statement
            if node.is_named and node.type in self._grammar.functions:
                self._function = node
                self._function_name = self._name_function(node, parent)
                is_in_function = True
            if self._grammar is not GO:  # its profiles do not tell
                self._arms.update((arm.node, arm) for arm in find_arms(node))
            if node.child_count and node.type not in _STRINGS:
                pending += [(child, node, owner, is_in_function) for child in reversed(node.children)]
            elif self._text(node).strip():
                self._assign_lines(node, owner)
        for arm in self._choices:
            if not arm.lines:
                self._take_line(arm)
        return self._outline

    def _to_arm(self, node: Node, expression: Node, owner: Statement) -> Statement | None:
        """Return the statement for an arm. The operator before it belongs to it, if that starts a line."""
        arm = self._arms.pop(node, None)
        if not arm:
            return None
        start = _lines_of(node).first
        lead = _lines_of(arm.operator or node).first
        crash = Crash(node.start_byte, arm.crash)
        statement = Statement(kind="arm", start=start, is_branch=True, crash=crash, parent=owner, lead=lead)
        if arm.operator and self._starts_line(arm.operator) and lead in owner.lines[-1:]:
            statement.start = owner.lines.pop()
            statement.lines.append(lead)
            self._outline.by_line[lead] = statement
        first, last = _lines_of(expression)
        if expression.type in _CHOICES and first < last:
            self._choices.append(statement)
        following = node.next_named_sibling
        if not arm.operator and following and _lines_of(following).first == start:
            self._outline.by_line.setdefault(start, owner)  # its condition or loop runs on that line too
            if self._outline.by_line[start] is owner and start not in owner.lines[-1:]:
                owner.lines.append(start)
        return statement

    def _starts_line(self, node: Node) -> bool:
        return not self._content[node.start_byte - node.start_point[1] : node.start_byte].strip()

    def _has_no_code(self, node: Node, parent: Node) -> bool:
        match node.type:
            case "{" | "}":
                return parent.type in _BRACED or parent.type.endswith(("switch_statement", "select_statement"))
            case ";":
                return True
            case "expression_statement":  # a docstring, "use strict", or the body of a protocol's method
                return all(map(_is_constant, node.named_children))
            case "import_statement" | "export_statement":
                return any(child.type == "type" for child in node.children) or (
                    _exported(node).type in self._grammar.no_code
                )
            case "block" if parent.type == "if_statement":
                return bool(re.fullmatch(rb"(\w+\.)?TYPE_CHECKING", self._text(parent.named_children[0])))
        return node.type in self._grammar.no_code

    def _to_statement(self, node: Node, parent: Node, *, is_top_level: bool) -> Statement | None:
        """Return the statement that a node is, if any."""
        if not node.is_named or parent.type == "export_statement":
            return None
        if node.type in self._grammar.clauses:
            return Statement(kind="clause", start=_lines_of(node).first, is_branch=parent.type == "switch_body")
        if _exported(node).type in self._grammar.declarations:
            return Statement(kind="declaration", start=_lines_of(node).first)
        code = self._crash_before(node, parent)
        if not (code or is_top_level):
            return None
        crash = Crash(node.start_byte, code) if code else None
        is_branch = parent.type in _CONDITIONALS
        return Statement(start=_lines_of(node).first, is_top_level=is_top_level, is_branch=is_branch, crash=crash)

    def _crash_before(self, node: Node, parent: Node) -> bytes:
        """Return the crash that may precede a node, or nothing if the node is only a part of a statement."""
        grammar = self._grammar
        if parent.type in grammar.blocks:
            if grammar is PYTHON:
                indentation = self._content[node.start_byte - node.start_point[1] : node.start_byte]
                if not indentation.strip():
                    return grammar.crash + b"\n" + indentation
            return grammar.crash
        if grammar is GO and node.type == parent.type == "if_statement":
            return b"if true { " + grammar.crash + b" } else "
        if grammar.language != JAVASCRIPT.language or node.type == "statement_block":
            return b""
        if parent.type == "arrow_function" and node == parent.child_by_field_name("body"):
            return JAVASCRIPT_CRASH
        if parent.type in grammar.clauses and node.type.endswith(("_statement", "_declaration")):
            return grammar.crash
        if node.type.endswith("_statement") and parent.type != "labeled_statement":  # a body without braces
            is_loop_header = parent.type == "for_statement" and node != parent.child_by_field_name("body")
            return b"" if is_loop_header else grammar.crash + b" else "
        return b""

    def _name_function(self, node: Node, parent: Node) -> str:
        """Return "" for a function without a name, or one that is only for debugging."""
        name = node.child_by_field_name("name")
        if not name and parent.type in _NAMES_FUNCTION:
            name = parent.children[1 if parent.type == "export_statement" else 0]
        text = self._text(name).decode(errors="replace") if name else ""
        return "" if text == "__repr__" else text

    def _add(self, statement: Statement, node: Node, parent: Node, owner: Statement) -> None:
        self._outline.statements.append(statement)
        column = node.start_point[1]
        if column < _MAX_COLUMN and self._content[node.start_byte - column : node.start_byte].isascii():
            statement.column = column
        statement.is_conditional = node.type in _CONDITIONALS
        statement.raises = _RAISES.get(node.type, "")
        if statement.kind == "arm" and parent == self._function:
            self._begin_function(statement, node)
        if statement.kind != "statement":
            return
        if parent.type == "arrow_function":
            statement.parent = owner
            statement.lead = _lines_of(parent).first
        elif owner.is_conditional:
            self._take_shared_line(statement, owner)
        owner.first_child = owner.first_child or statement
        if previous := self._last_in_block.get(parent):
            previous.following = statement
        self._last_in_block[parent] = statement
        self._begin_function(statement, node)

    def _begin_function(self, body: Statement, node: Node) -> None:
        """Record the function, if any, whose first statement this is."""
        function = self._function
        self._function = None
        if not function or node.start_byte >= function.end_byte or _STUB.match(self._content, node.start_byte):
            return
        if self._function_name:
            self._outline.functions[body] = Function(self._function_name, _lines_of(function))
        earlier = self._outline.by_line.get(body.start)
        if earlier and not earlier.is_in_function:  # the import alone would count for that line
            if self._grammar is GO:
                self._outline.by_line[body.start] = body
            else:
                self._take_line(body)

    def _take_shared_line(self, body: Statement, conditional: Statement) -> None:
        earlier = self._outline.by_line.get(body.start)
        if earlier and (earlier.is_inline or earlier.kind == "arm" or earlier.start <= conditional.start):
            self._take_line(body)

    def _take_line(self, statement: Statement) -> None:
        statement.is_inline = True
        self._outline.by_line[statement.start] = statement

    def _assign_lines(self, token: Node, owner: Statement) -> None:
        first, last = _lines_of(token)
        for line in range(first, last + 1):
            if line not in self._outline.by_line:
                self._outline.by_line[line] = owner
                owner.lines.append(line)

    def _text(self, node: Node) -> bytes:
        return self._content[node.start_byte : node.end_byte]


def _find_ignored(content: bytes) -> set[int]:
    ignored = set()
    last = 0
    for number, text in enumerate(content.split(b"\n"), 1):
        if hint := _V8_HINT.search(text):
            if hint[1] in (b"start", b"disable"):
                last = len(content)
            elif hint[1] == b"next":
                last = max(last, number + int(hint[2] or 1))
            else:
                last = number
        if number <= last:
            ignored.add(number)
    return ignored


def _is_constant(node: Node) -> bool:
    return node.type in ("string", "ellipsis") and all(child.type != "interpolation" for child in node.children)


def _exported(node: Node) -> Node:
    """Return the declaration that follows `export`, or else the node itself."""
    if node.type != "export_statement":
        return node
    return node.child_by_field_name("declaration") or node


def _lines_of(node: Node) -> LineRange:
    return LineRange(node.start_point[0] + 1, node.end_point[0] + 1)
