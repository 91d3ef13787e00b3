"""Parse JUnit XML within fixed limits. What the entries mean differs by runner: see `dialects`."""

import codecs
import re
from collections.abc import Iterator
from typing import NamedTuple, NoReturn
from xml.parsers import expat

from postroom.checking.testing.model import BadReport
from postroom.sandbox import output_text

MAX_TESTS = 200_000
MAX_DEPTH = 32
MAX_NODES = 2_000_000
"""Elements and attributes."""
MAX_TAG_MB = 4
MAX_REPEATED = 32_000_000
"""The characters of suites' names, counted for each test in them."""

_CHUNK = 1024 * 1024
_MARKS = ("failure", "error", "skipped")
_FLAKY_MARKS = ("flakyFailure", "flakyError")
_PASSED = ("", "run", "pass", "passed", "success", "successful", "ok")
_FAILED = ("fail", "failed", "failure", "error")
"""Values of the attribute `status`. With any other, a test counts as skipped."""
_CONTROLS = bytes(range(32)).translate(None, b"\t\n\r\x1b") + b"\x7f"
_ALLOWED = bytes.maketrans(_CONTROLS + b"\x1b", b"?" * len(_CONTROLS) + b"\x7f")
"""Runners write the escape character although XML forbids it. While the report is parsed, DEL stands for it."""
_FORBIDDEN = re.compile(
    rb"&#(?:x0*(?:[0-8bcef]|1[\da-f]|d[89a-f][\da-f]{2}|fff[ef])|0*(?:[0-8]|1[124-9]|2\d|3[01]|5[5-7]\d{3}));"
    rb"|\xef\xbf[\xbe\xbf]",
    re.IGNORECASE,
)
_POINTER = re.compile(r"\[[^\[\]\n]{1,40}; full report in element text\]$")
"""Ends a message that pytest has shortened. The element's text is shown after the message anyway."""
_CUT_OFF = {
    expat.errors.XML_ERROR_NO_ELEMENTS,
    expat.errors.XML_ERROR_UNCLOSED_TOKEN,
    expat.errors.XML_ERROR_UNCLOSED_CDATA_SECTION,
}


class Mark(NamedTuple):
    """A `<failure>`, `<error>` or `<skipped>`."""

    tag: str
    type: str
    reason: str
    trace: str


class JunitCase(NamedTuple):
    """A `<testcase>`."""

    suites: tuple[str, ...]
    classname: str
    name: str
    file: str
    time: str
    marks: dict[str, Mark]
    """The first of each tag."""
    failed_attempt: Mark | None = None
    """The failure after which the runner has repeated the test."""
    further_failures: tuple[Mark, ...] = ()
    """pytest adds one for each subtest that fails after the first."""


class Document:
    """A parsed JUnit file. The constructor raises BadReport."""

    def __init__(self, data: bytes) -> None:
        self.entries: list[JunitCase] = []
        self.root: dict[str, str] = {}
        """The attributes of the outermost element."""
        self.totals: dict[str, int] = {}
        """Node writes them in comments, such as `<!-- fail 2 -->`."""
        self.declared_tests = 0
        """How many tests the last suite claims to have."""
        self._open: list[tuple[str, dict[str, str]]] = []
        self._suites: tuple[str, ...] = ()
        self._marks: dict[str, Mark] = {}
        self._further_failures: list[Mark] = []
        self._text: list[str] = []
        self._nodes = 0
        self._repeated = 0
        self._parse(_repair(data))

    def _parse(self, chunks: Iterator[bytes]) -> None:
        size = 0
        parser = expat.ParserCreate("utf-8")
        parser.buffer_text = True
        parser.StartDoctypeDeclHandler = _refuse_doctype
        parser.StartElementHandler = self._start
        parser.EndElementHandler = self._end
        parser.CharacterDataHandler = self._text.append
        parser.CommentHandler = self._comment
        try:
            for chunk in chunks:
                if size - parser.CurrentByteIndex > MAX_TAG_MB * _CHUNK:
                    raise BadReport(f"it has a tag larger than {MAX_TAG_MB} MB")
                parser.Parse(chunk)
                size += len(chunk)
            parser.Parse(b"", True)
        except expat.ExpatError as error:
            is_cut = expat.errors.messages[error.code] in _CUT_OFF
            raise BadReport("it is cut off" if is_cut else "it is not valid XML") from None

    def _start(self, tag: str, attributes: dict[str, str]) -> None:
        self._count(1 + len(attributes))
        if len(self._open) >= MAX_DEPTH:
            raise BadReport(f"it is nested more than {MAX_DEPTH} levels deep")
        if not self._open:
            if tag not in ("testsuites", "testsuite"):
                raise BadReport("it is not a test report")
            self.root = attributes
        if tag == "testsuite":
            self._suites += (output_text.name(_restore(attributes.get("name", ""))),)
            if re.fullmatch(r"\d{1,9}", attributes.get("tests", "")):
                self.declared_tests = int(attributes["tests"])
        self._open.append((tag, attributes))
        self._text.clear()

    def _end(self, tag: str) -> None:
        _, attributes = self._open.pop()
        if tag == "testsuite":
            self._suites = self._suites[:-1]
        elif tag == "testcase":
            if len(self.entries) >= MAX_TESTS:
                raise BadReport(f"it has more than {MAX_TESTS:,} tests")
            self._repeated += sum(map(len, self._suites))
            if self._repeated > MAX_REPEATED:
                raise BadReport("the names of its suites are too long")
            self.entries.append(self._case(attributes))
            self._marks = {}
            self._further_failures = []
        elif tag in _MARKS + _FLAKY_MARKS and any(parent == "testcase" for parent, _ in self._open):
            reason = _restore(attributes.get("message", ""))
            trace = _restore("".join(self._text))
            mark = Mark(tag, attributes.get("type", ""), _POINTER.sub("", reason), trace)
            if tag not in self._marks:
                self._marks[tag] = mark
            elif tag == "failure":
                self._further_failures.append(mark)
            if len(self._further_failures) > MAX_TESTS:
                raise BadReport(f"it has more than {MAX_TESTS:,} tests")

    def _case(self, attributes: dict[str, str]) -> JunitCase:
        marks = {tag: mark for tag, mark in self._marks.items() if tag in _MARKS}
        status = attributes.get("status", "").lower()
        if not marks and status not in _PASSED:
            tag = "failure" if status in _FAILED else "skipped"
            marks[tag] = Mark(tag, "", status, "")
        attempt = next((mark for tag, mark in self._marks.items() if tag in _FLAKY_MARKS), None)
        fields = {key: _restore(attributes.get(key, "")) for key in ("classname", "name", "file", "time")}
        further = tuple(self._further_failures)
        return JunitCase(suites=self._suites, marks=marks, failed_attempt=attempt, further_failures=further, **fields)

    def _count(self, nodes: int) -> None:
        self._nodes += nodes
        if self._nodes > MAX_NODES:
            raise BadReport(f"it has more than {MAX_NODES:,} elements and attributes")

    def _comment(self, comment: str) -> None:
        self._count(1)
        if total := re.fullmatch(r" (tests|fail|cancelled) (\d{1,9}) ", comment):
            self.totals[total[1]] = int(total[2])


def _repair(data: bytes) -> Iterator[bytes]:
    """Yield chunks without what XML forbids, so that one odd character in a message does not spoil a report."""
    rest = b""
    chunks = (data[start : start + _CHUNK] for start in range(0, len(data), _CHUNK))
    for decoded in codecs.iterdecode(chunks, "utf-8", "replace"):
        chunk = rest + decoded.encode().translate(_ALLOWED)
        end = chunk.rfind(b"&", -10)  # a character reference may go on in the next chunk
        if end < 0:
            end = len(chunk)
        rest = chunk[end:]
        chunk = re.sub(rb"&#(?:x1[bB]|27);", b"\x7f", chunk[:end])
        yield _FORBIDDEN.sub(b"?", chunk)
    yield rest


def _restore(value: str) -> str:
    return value.replace("\x7f", "\x1b")


def _refuse_doctype(*_: object) -> NoReturn:
    raise BadReport("it has a document type declaration")
