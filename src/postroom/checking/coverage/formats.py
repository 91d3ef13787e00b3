"""Read LCOV, Cobertura and Go profiles as streams. Untrusted code wrote them, so only the wanted lines are kept."""

import codecs
import os
import posixpath
import re
from collections.abc import Mapping, Sequence
from functools import lru_cache
from io import BufferedReader
from typing import NoReturn
from xml.parsers import expat

from postroom.checking.coverage.diff import read_lines
from postroom.checking.coverage.languages import language_of
from postroom.checking.model import Measurement
from postroom.checking.testing.model import BadReport
from postroom.checking.testing.paths import Paths
from postroom.core.untrusted import UntrustedFolder

MAX_MB = 100
_NAMES_IN_FOLDER = ("lcov.info", "cobertura-coverage.xml", "cobertura.xml", "coverage.xml")
_CHUNK_BYTES = 1024 * 1024
_MAX_DEPTH = 32
_MAX_COLUMNS = 50
_MAX_NAMES = 1000
"""Of XML elements and attributes, and of Cobertura's source folders, and of a file's functions."""
_BRANCH_COUNTS = re.compile(r"\((\d+)/(\d+)\)")
_GO_BLOCK = re.compile(rb"(.+):(\d+)\.\d+,(\d+)\.\d+ \d+ (\d+)\r?\n")


class CoverageReader:
    """Reads one report. `wanted` has the number of lines of each file, and `go_modules` the folder of each module."""

    def __init__(self, paths: Paths, wanted: Mapping[str, int], go_modules: Mapping[str, str]) -> None:
        self.paths = paths
        self.wanted = wanted
        self._go_modules = go_modules
        self._run = {path: bytearray(count + 1) for path, count in wanted.items()}
        self._missed = {path: bytearray(count + 1) for path, count in wanted.items()}
        self._is_taken: dict[str, dict[int, set[bool]]] = {path: {} for path in wanted}
        self._skipped: dict[str, dict[int, list[int]]] = {path: {} for path in wanted}
        self._listed: set[str] = set()
        self._ambiguous: set[str] = set()
        self._has_other_files = False
        self.unprofiled: set[str] = set()
        """The wanted Go files that some profile lacks. Its tests may have run them."""
        self._bytes_read = 0

    def read(self, folder: UntrustedFolder, path: str) -> Measurement:
        """Read the report that is at `path`, or in a folder there."""
        candidates = [path, *(f"{path}/{name}" for name in _NAMES_IN_FOLDER)]
        return self.read_all(folder, [next(filter(folder.is_file, candidates), path)])

    def read_all(self, folder: UntrustedFolder, paths: Sequence[str]) -> Measurement:
        """Read several reports as one. A line has run if it has in any of them."""
        try:
            for path in paths:
                with folder.open(path) as file:
                    self._read_file(file)
        except OSError:
            return Measurement(problem="the coverage report is missing")
        except BadReport as error:
            return Measurement(problem=f"the coverage report {error}")
        except (ValueError, LookupError, expat.ExpatError):
            return Measurement(problem="the coverage report is cut off or malformed")
        if self._has_other_files and not self._listed:
            return Measurement(problem="the coverage report names only files outside the repository")
        listed = sorted(self._listed & self._run.keys())
        return Measurement(
            run={path: _marked(self._run[path]) for path in listed},
            missed={path: _marked(self._missed[path]) for path in listed},
            untaken={path: self._branch_lines(path, {False}) for path in listed},
            taken={path: self._branch_lines(path, {True}) for path in listed},
            partly_taken={path: self._branch_lines(path, {False, True}) for path in listed},
            skipped={path: list(self._skipped[path].values()) for path in listed if self._skipped[path]},
            ambiguous=[path for path in listed if path in self._ambiguous],
            languages=sorted(set(map(language_of, self._listed))),
        )

    def _branch_lines(self, path: str, outcomes: set[bool]) -> list[int]:
        return [line for line, is_taken in self._is_taken[path].items() if is_taken == outcomes]

    def _read_file(self, file: BufferedReader) -> None:
        self._bytes_read += os.fstat(file.fileno()).st_size
        if self._bytes_read > MAX_MB * 2**20:
            raise BadReport(f"is larger than {MAX_MB} MB")
        if file.peek().startswith(codecs.BOM_UTF8):
            file.read(len(codecs.BOM_UTF8))
        start = file.peek().lstrip()
        if start.startswith(b"mode:"):
            self._read_go(file)
        elif start.startswith(b"<"):
            _CoberturaParser(self).parse(file)
        elif start.startswith((b"TN:", b"SF:", b"#")):
            self._read_lcov(file)
        else:
            raise BadReport("is not LCOV, Cobertura or a Go profile" if start else "is empty")

    def _read_lcov(self, file: BufferedReader) -> None:
        path = None
        functions: dict[bytes, int] = {}
        for line in read_lines(file):
            if line.startswith(b"SF:"):
                path = self.locate(os.fsdecode(line[3:].rstrip(b"\r\n")))
                functions = {}
            elif line.startswith(b"DA:") and path in self._run:
                number, count, *_ = line[3:].split(b",")
                self.mark(path, int(number), int(number), has_run=float(count) != 0)
            elif line.startswith(b"BRDA:") and path in self._run:
                number, *_, count = line[5:].strip().split(b",")
                self.mark_branch(path, int(number), is_taken=count not in (b"0", b"-"))
            elif line.startswith(b"SKIP:") and path in self._run:
                self._read_skipped(path, line)
            elif line.startswith((b"FN:", b"FNDA:")) and path in self._run and language_of(path) == "javascript":
                self._read_function(path, line, functions)
            elif line.startswith(b"end_of_record"):
                path = None
        if path is not None:
            raise BadReport("is cut off")

    def _read_skipped(self, path: str, line: bytes) -> None:
        numbers = [int(number) for number in line.removeprefix(b"SKIP:").split(b",")[:_MAX_COLUMNS]]
        if 0 < numbers[0] <= self.wanted[path]:
            self._skipped[path][numbers[0]] = numbers

    def _read_function(self, path: str, line: bytes, functions: dict[bytes, int]) -> None:
        """Count a function as a branch on its first line. `functions` has that line for each name so far."""
        kind, _, fields = line.strip().partition(b":")
        number, *_, name = fields.split(b",")
        if kind == b"FNDA":
            self.mark_branch(path, functions.get(name, 0), is_taken=float(number) != 0)
        elif len(functions) < _MAX_NAMES:
            functions[name] = 0 if name in functions else int(number)

    def mark_branch(self, path: str, line: int, *, is_taken: bool) -> None:
        if 0 < line < len(self._run.get(path, b"")):
            self._is_taken[path].setdefault(line, set()).add(is_taken)

    def _read_go(self, file: BufferedReader) -> None:
        locate = lru_cache(maxsize=1)(self._locate_go)
        absent = {path for path in self.wanted if path.endswith(".go")}
        for line in read_lines(file):
            if block := _GO_BLOCK.fullmatch(line):
                path = locate(os.fsdecode(block[1]))
                absent.discard(path)
                self.mark(path, int(block[2]), int(block[3]), has_run=int(block[4]) != 0)
            elif line.strip() and not line.startswith(b"mode:"):
                raise BadReport("is cut off or malformed")
        self.unprofiled |= absent

    def _locate_go(self, name: str) -> str:
        modules = [module for module in self._go_modules if name.startswith(f"{module}/")]
        if not modules:
            return self.locate(name)
        module = max(modules, key=len)
        return self.locate(self._go_modules[module] + name.removeprefix(module))

    def locate(self, *names: str) -> str:
        """Return the tracked file that the report lists by one of these names, or "" unless there is exactly one."""
        matches = {path for path in map(self.paths.of_path, names) if path in self.paths.tracked}
        if not matches:
            for name in names:
                matches.update(path for path in self.paths.named(posixpath.basename(name)) if path.endswith(f"/{name}"))
        self._listed |= matches
        if len(matches) == 1:
            return matches.pop()
        self._ambiguous |= matches
        self._has_other_files |= not matches
        return ""

    def mark(self, path: str, first: int, last: int, *, has_run: bool) -> None:
        """Record what the report says about some lines, if their file is wanted."""
        lines = (self._run if has_run else self._missed).get(path)
        if lines and 0 < first <= last < len(lines):
            lines[first : last + 1] = b"\1" * (last - first + 1)


class _CoberturaParser:
    """Passes the lines of a Cobertura document to a reader."""

    def __init__(self, reader: CoverageReader) -> None:
        self._reader = reader
        self._open_tags: list[str] = []
        self._names: set[str] = set()
        self._sources: list[str] = []
        self._path = ""

    def parse(self, file: BufferedReader) -> None:
        parser = expat.ParserCreate()
        parser.buffer_text = True
        parser.StartElementHandler = self._start
        parser.EndElementHandler = lambda _: self._open_tags.pop()
        parser.CharacterDataHandler = self._text
        parser.EntityDeclHandler = self._refuse
        parser.AttlistDeclHandler = self._refuse
        while chunk := file.read(_CHUNK_BYTES):
            parser.Parse(chunk)
            if file.tell() - parser.CurrentByteIndex > 2 * _CHUNK_BYTES:  # the parser keeps an unfinished tag
                self._refuse()
        parser.Parse(b"", True)

    def _start(self, tag: str, attributes: dict[str, str]) -> None:
        self._open_tags.append(tag)
        self._names.update([tag], attributes)
        if self._open_tags[0] != "coverage" or len(self._open_tags) > _MAX_DEPTH or len(self._names) > _MAX_NAMES:
            self._refuse()
        if tag == "class":
            names = [posixpath.join(source, attributes["filename"]) for source in self._sources or [""]]
            self._path = self._reader.locate(*names)
        elif tag == "line" and "method" not in self._open_tags:
            number = int(attributes["number"])
            self._reader.mark(self._path, number, number, has_run=float(attributes["hits"]) != 0)
            if branches := _BRANCH_COUNTS.search(attributes.get("condition-coverage", "")):
                self._reader.mark_branch(self._path, number, is_taken=int(branches[1]) > 0)
                self._reader.mark_branch(self._path, number, is_taken=branches[1] == branches[2])

    def _text(self, text: str) -> None:
        if self._open_tags[-1] == "source":
            self._sources.append(text.strip())
            if len(self._sources) > _MAX_NAMES:
                self._refuse()

    def _refuse(self, *_: object) -> NoReturn:
        raise BadReport("is XML, but not Cobertura")


def _marked(lines: bytearray) -> list[int]:
    return [number for number, is_marked in enumerate(lines) if is_marked]
