"""Find tests in source text, to tell which of them a change edits or renames. Outcomes come only from reports."""

import re
from collections.abc import Iterator, Mapping

from tree_sitter import Node

from postroom.checking.coverage.languages import grammar_of
from postroom.checking.coverage.syntax import parse
from postroom.checking.evidence.expectations import ParsedTests
from postroom.checking.evidence.tally import Test

Body = tuple[str, ...]
"""The lines of a test after its name, without white space."""

_SOURCE = re.compile(r"(?!(.*/)?conftest\.py$).*\.(py|[cm]?[jt]sx?|java|kt|scala|groovy|rb|go|rs|php|cs)$")
_ANY_TEST = re.compile(
    r"(?m)^[ \t]*((async )?def test|func Test|#\[test\]|@\w*Test\b|\[(Test|Fact)"
    r"|(await )?(test|it|describe|suite)(\.\w+)*( ?\(| ['\"]|`))"
)
_NAMED_TEST = re.compile(
    r"(?m)^(?P<indent>[ \t]*+)(?:"
    r"(?:(?:async )?def (?=test)|func (?=Test|Example)|(?:#\[test\]|@Test)[^{]{1,200}?\b(?:fn|fun|void) )(?P<name>\w+)"
    r"|(?:await )?(?:test|it)(?:\.\w+)* ?\(\s*(?P<quote>['\"`])(?P<title>.*?)(?<!\\)(?P=quote))"
)
_DECLARATIONS = ("function_definition", "function_declaration", "call_expression")
_TEST_STATEMENTS = (
    "function_definition",
    "function_declaration",
    "class_definition",
    "decorated_definition",
    "expression_statement",
)
_IMPORTS = ("import_statement", "import_from_statement")
_TEXTS = ("comment", "string", "template_string", "raw_string_literal")
_DOCTEST = re.compile(r"(?m)^[ \t]*+>>> (.*(?:\n[ \t]*+\.\.\. .*)*)((?:\n[ \t]*+(?!>>>|\"{3}|'{3}|`{3})\S.*)*)")


class Declarations:
    """The bodies of the tests in some files."""

    def __init__(self, texts: Mapping[str, str]) -> None:
        self._bodies = {path: find_tests(text, path) for path, text in texts.items()}

    def bodies_of(self, test: Test) -> set[Body]:
        """Return the bodies in a test's file that have its name. Several classes or suites may use one name."""
        in_file = self._bodies.get(test.file, {})
        title, identifier = list_names(test)
        return in_file.get(title) or in_file.get(identifier) or set()


def list_names(test: Test) -> tuple[str, str]:
    """Return how the source may name a reported test: by its title, or by an identifier."""
    title = test.function.rpartition(" > ")[2]
    return title, re.split(r"::|\.", title)[-1]


def is_source(path: str) -> bool:
    return bool(_SOURCE.match(path))


def declares_tests(path: str, text: str) -> bool:
    """Return whether a file has tests, unlike the fixtures and helpers beside it."""
    return is_source(path) and bool(_ANY_TEST.search(text))


def find_tests(text: str, path: str = "", *, with_decorators: bool = False) -> dict[str, set[Body]]:
    """Return the bodies of the test functions by their names. A file is parsed if its `path` has a grammar."""
    grammar = grammar_of(path)
    content = text.encode(errors="replace")
    root = parse(grammar, content) if grammar else None
    tests: dict[str, set[Body]] = {}
    position = 0
    offset = 0
    for match in _NAMED_TEST.finditer(text):
        offset += len(text[position : match.end()].encode(errors="replace"))
        position = match.end()
        node = _find_enclosing(root, offset) if root else None
        if node and node.type in _TEXTS:  # an example in a string or a comment
            continue
        if node and not node.has_error:
            body = content[offset : node.end_byte].decode(errors="replace")
        else:
            body = _read_indented(text, match)
        if with_decorators and node and node.parent and node.parent.type == "decorated_definition":
            body = content[node.parent.start_byte : node.start_byte].decode(errors="replace") + "\n" + body
        name = match["name"] or re.sub(r"\\(.)", r"\1", match["title"])
        tests.setdefault(name, set()).add(_body(body))
    return tests


def only_adds_tests(path: str, old: str, new: str) -> bool:
    """Return whether a test file's new text is the old one with further tests, and imports of names for them."""
    grammar = grammar_of(path)
    old_tests = find_tests(old).keys()
    old_words = set(re.findall(r"(?<![\w$])(?<![\w$]\.)[\w$]+", old))  # no import can replace an attribute

    def list_tokens(text: str) -> list[str] | None:
        root = parse(grammar, text.encode(errors="replace")) if grammar else None
        if not root or root.has_error:
            return None
        tokens = []
        pending = [(root, 0)]
        while pending:
            node, depth = pending.pop()
            code = (node.text or b"").decode(errors="replace")
            tests = find_tests(code) if node.type in _TEST_STATEMENTS else {}
            if tests and old_tests.isdisjoint(tests) and old_words.isdisjoint(re.findall(r"(?m)^class (\w+)", code)):
                continue
            if node.type in _IMPORTS:
                module = node.child_by_field_name("module_name") or node.child_by_field_name("source")
                origin = (module.text or b"").decode(errors="replace") if module else ""
                words = set(re.findall(r"[\w$*]+", code.replace(origin, "", 1))) - {"from", "import"}
                tokens += [f"{origin} {word}" for word in sorted(words & {*old_words, "*", "as"})]
            elif node.children and node.type not in _TEXTS:
                pending += [(child, depth + 1) for child in node.children]
            elif node.type != "comment" and code.strip():
                tokens.append(f"{depth} {code}")
        return tokens

    old_tokens = list_tokens(old)
    return old_tokens is not None and old_tokens == list_tokens(new)


def _find_enclosing(root: Node, name_end: int) -> Node | None:
    """Return the definition or call that has a test's name, or the string or comment in which that name stands."""
    node = root.descendant_for_byte_range(name_end - 1, name_end)
    if node and node.parent and not node.is_named and node.parent.end_byte == name_end:  # a title's closing quote
        node = node.parent.parent
    while node and node.type not in (*_DECLARATIONS, *_TEXTS) and not node.is_error:
        node = node.parent
    return node


def _read_indented(text: str, start: re.Match[str]) -> str:
    """Return a test's body in a language without a grammar, where it ends with its indentation."""
    end = re.compile(rf"\n[ \t]{{0,{len(start['indent'])}}}[^\s)]|\Z").search(text, start.end())
    assert end
    return text[start.end() : end.start()]


def find_edited_inline_tests(path: str, old: str, new: str) -> Iterator[str]:
    """Yield the tests inside a source file that have lost a line: doctests, and those of Rust and Vitest."""
    if "import.meta.vitest" in old:
        before = ParsedTests(path, old)
        now = ParsedTests(path, new).words
        yield from (name for name in before.assertions if name in now and before.words[name] - now[name])
    find = find_tests if path.endswith(".rs") else _find_doctests
    after = find(new)
    for name, old_bodies in find(old).items():
        if name in after and _lines(old_bodies) - _lines(after[name]):
            yield name


def _find_doctests(text: str) -> dict[str, set[Body]]:
    """Return the expected outputs of each example."""
    examples: dict[str, set[Body]] = {}
    for source, expected in _DOCTEST.findall(text):
        examples.setdefault(f">>> {' '.join(source.split())}", set()).add(_body(expected))
    return examples


def _body(text: str) -> Body:
    return tuple("".join(line.split()) for line in text.splitlines() if line.strip())


def _lines(bodies: set[Body]) -> set[str]:
    return {line for body in bodies for line in body}
