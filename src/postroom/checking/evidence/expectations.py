"""Compare the syntax trees of edited tests, to find what they no longer expect. No I/O."""

import re
import string
import textwrap
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from tree_sitter import Node

from postroom.checking.coverage.languages import grammar_of
from postroom.checking.coverage.syntax import parse

_WORD = re.compile(r"\w+|[^\w\s'\"`\\,;()]")
"""What is left of code without the choices of a formatter."""
_TEST = re.compile(r"(import\.meta\.vitest\.)?(it|test)\b(?!\.describe)")
_ASSERTS = re.compile(r"[\w.]*(assert|expect\b|raises|warns)|require\.|t\.(?!test|plan|log|mock)[a-z]|.*\.should\b")
_TAKES_CONDITION = re.compile(r"(?i)(assert|ok|true|truthy|false|falsy|none|nil|error)$")
_ACCEPTS_ANYTHING = re.compile(r"is not None|!= None|IsNotNone|toBeDefined|\bANY\b|\.any(thing)?\(|\(Exception\)")
_RELATION = re.compile(r" [<>]|!=|\b(?:not|in|len)\b|Greater|Less|Not|In\b|Contain|Match|[Ll]ength")
"""These say less than an equality."""
_LOOPS = {"for", "forEach", "each", "parametrize"}
_LITERAL = re.compile(r".*_(content|fragment)|integer|float|number|(int|float|rune)_literal|regex_pattern")


class Assertion(NamedTuple):
    """An assertion, and what its expected side consists of."""

    line: int
    text: str
    words: tuple[str, ...]
    values: set[str]
    """The words of its strings and numbers."""
    names: set[str]
    """The variables and functions, which may stand for any value."""

    def quote(self) -> str:
        return f"line {self.line}: {textwrap.shorten(self.text, 120)}"


class LostExpectation(NamedTuple):
    """An assertion that an old test has lost. `edit` quotes it, and the most similar one that the test has gained."""

    path: str
    test: str
    edit: str


class ParsedTests:
    """The words and assertions of a file's tests and helpers, by their names. Empty if there is no grammar."""

    def __init__(self, path: str, text: str) -> None:
        self.words: dict[str, Counter[str]] = defaultdict(Counter)
        self.assertions: dict[str, list[Assertion]] = defaultdict(list)
        self._content = text.encode(errors="replace")
        grammar = grammar_of(path)
        root = parse(grammar, self._content) if grammar else None
        pending = [(root, "")] if root else []
        while pending:
            node, owner = pending.pop()
            if not owner and (owner := self._name(node)):
                self.words[owner].update(self._words(node))
            expected = self._find_expected(node) if owner else None
            if expected is None:
                pending += [(child, owner) for child in reversed(node.named_children)]
            else:
                self.assertions[owner].append(self._read_assertion(node, expected))

    def _name(self, node: Node) -> str:
        if node.type == "call_expression" and _TEST.match(self._field(node, "function")) and _arguments(node):
            return self._text(_arguments(node)[0]).strip("'\"`")
        node = node.child_by_field_name("definition") or node
        return self._field(node, "name") if node.type.startswith(("function_", "method_")) else ""

    def _find_expected(self, node: Node) -> list[Node] | None:
        """Return the expected side of an assertion, or None for other code."""
        if node.type == "assert_statement":
            return self._expected_by(node.named_children[0])
        if node.type == "if_statement" and re.match(r"{\s*t\.(Error|Fa)", self._field(node, "consequence")):
            return self._expected_by(node.children_by_field_name("condition")[0])
        callee = self._field(node, "function")
        if not _ASSERTS.match(callee):
            return None
        arguments = [argument for argument in _arguments(node) if self._text(argument) != "t"]
        if re.search(r"\(|should|_with$", callee):  # a matcher, which has its subject already
            return arguments
        if arguments and _TAKES_CONDITION.search(callee):
            return self._expected_by(arguments[0])
        return self._expected_among(arguments)

    def _expected_by(self, condition: Node) -> list[Node]:
        comparisons = [node for node in _walk(condition) if node.type in ("comparison_operator", "binary_expression")]
        return [side for comparison in comparisons for side in self._expected_among(comparison.named_children)]

    def _expected_among(self, operands: list[Node]) -> list[Node]:
        """Return the second operand, unless the first is plainly the expected one. A third is a message."""
        names = [self._text(node) for first in operands[:1] for node in _walk(first) if node.type == "identifier"]
        return operands[:1] if all(name.startswith(("expected", "want")) for name in names) else operands[1:2]

    def _read_assertion(self, node: Node, expected: list[Node]) -> Assertion:
        text = " ".join(self._text(node).split())
        parts = [part for side in expected for part in _walk(side)]
        values = {word for part in parts if _LITERAL.fullmatch(part.type) for word in self._words(part)}
        values = values - set(string.punctuation) or values
        names = {self._text(part) for part in parts if part.type == "identifier"}
        return Assertion(node.start_point[0] + 1, text, self._words(node), values, names)

    def _words(self, node: Node) -> tuple[str, ...]:
        tokens = [part for part in _walk(node) if _LITERAL.fullmatch(part.type) or not part.children]
        return tuple(_WORD.findall(re.sub(r"\\[nt]", " ", " ".join(map(self._text, tokens)))))

    def _field(self, node: Node, name: str) -> str:
        return "".join(map(self._text, node.children_by_field_name(name)))

    def _text(self, node: Node) -> str:
        return self._content[node.start_byte : node.end_byte].decode(errors="replace")


def find_lost_expectations(texts: Sequence[tuple[str, str, str]]) -> Iterator[LostExpectation]:
    """Compare the tests that both versions have. `texts` has each file's path, old text and new text."""
    files = [(path, ParsedTests(path, old), ParsedTests(path, new)) for path, old, new in texts]
    moved = {assertion.words for _, old, new in files for test in new.words for assertion in _only_in(new, old, test)}
    for path, old, new in files:
        for test in sorted(old.words.keys() & new.words.keys()):
            removed = _only_in(old, new, test)
            added = _only_in(new, old, test)
            gained = new.words[test] - old.words[test]
            for helper in gained.elements():
                added += [assertion for _, _, file in files for assertion in file.assertions.get(helper, ())]
            has_fewer = len(added) < len(removed) and _LOOPS.isdisjoint(gained)
            lost_words = set(old.words[test] - new.words[test]).difference(*(assertion.values for assertion in added))
            for before in removed:
                if before.words in moved or lost_words.isdisjoint(before.values or before.names or before.words):
                    continue
                now = _find_closest(before, added)
                if not now or (has_fewer and _find_closest(now, removed) != before):
                    yield LostExpectation(path, test, f"{path}, {before.quote()} → removed")
                elif _is_weakened(before, now):
                    yield LostExpectation(path, test, f"{path}, {before.quote()} → {now.quote()}")


def _is_weakened(old: Assertion, new: Assertion) -> bool:
    """Return whether nothing stands in for a lost value. If another does, the run of the old test judges that."""
    if _ACCEPTS_ANYTHING.search(new.text) and not _ACCEPTS_ANYTHING.search(old.text):
        return True
    if not old.values:
        return bool(old.names) and not (new.names or new.values)
    if new.names - old.names or (old.values == {"0"} and new.text.startswith("assert not ")):
        return False
    is_loose = bool(_RELATION.search(new.text))
    if new.values and is_loose != bool(_RELATION.search(old.text)):
        return is_loose
    return new.values <= old.values


def _only_in(file: ParsedTests, other: ParsedTests, test: str) -> list[Assertion]:
    counts = Counter(assertion.words for assertion in file.assertions[test])
    counts.subtract(assertion.words for assertion in other.assertions[test])
    by_words = {assertion.words: assertion for assertion in file.assertions[test]}
    return [by_words[words] for words in counts.elements()]


def _find_closest(assertion: Assertion, others: list[Assertion]) -> Assertion | None:
    return min(others, key=lambda other: len(set(assertion.words) ^ set(other.words)), default=None)


def _arguments(call: Node) -> list[Node]:
    return [node for node in call.children[-1].named_children if node.type != "comment"]


def _walk(root: Node) -> Iterator[Node]:
    pending = [root]
    while pending:
        node = pending.pop()
        yield node
        pending += [child for child in reversed(node.children) if child.type != "comment"]
