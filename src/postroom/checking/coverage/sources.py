"""The changed files, and what the measurements so far say about their statements."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from itertools import groupby
from typing import Literal

from postroom.checking.coverage.diff import FileDiff, read_diff
from postroom.checking.coverage.languages import HEADER_BYTES, has_no_code, is_generated, language_of
from postroom.checking.coverage.model import FileLines, Landmark, LineRange
from postroom.checking.coverage.syntax import Crash, Outline, Statement, read_outline
from postroom.checking.model import Measurement
from postroom.git.objects import read_blobs
from postroom.git.repository import Git

MAX_SOURCE_BYTES = 4 * 1024 * 1024
GAP_LINES = 5
AMBIGUOUS = "its name in the coverage report fits another file too; let the report name files from the project's root"

Category = Literal["run", "not_run", "not_measured", "no_code"]


@dataclass(eq=False, kw_only=True)
class Source:
    """A changed file. Apart from `change`, everything refers to the commit that is checked, which may be a merge."""

    change: FileDiff
    """The author's change."""
    checked: FileDiff
    lines: dict[int, int | None]
    """For each added line of the author's, its number in the checked commit."""
    line_count: int = 0
    outline: Outline | None = None
    """None if the file cannot be read."""
    hits: dict[int, bool] = field(default_factory=dict)
    """Whether each line that a report lists has run."""
    branches: dict[int, bool] = field(default_factory=dict)
    """For each line on which a report lists branches, whether all were taken."""
    skipped: dict[int, set[int]] = field(default_factory=dict)
    """For lines that have run, the columns of the code that has not, if the reports tell."""
    has_run: dict[Statement, bool | None] = field(default_factory=dict)
    reason: str = ""
    """Why code that was not seen to run may have run all the same."""

    @property
    def path(self) -> str:
        return self.checked.path

    @property
    def language(self) -> str:
        return language_of(self.path)

    @property
    def is_loaded(self) -> bool:
        return any(self.hits.values())

    @property
    def remaining(self) -> list[Statement]:
        """The changed statements that have not run, as far as the reports go."""
        by_line = self.outline.by_line if self.outline else {}
        changed = dict.fromkeys(by_line[line] for line in self.lines.values() if line in by_line)
        return [statement for statement in changed if self.has_run.get(statement, False) is False]

    @property
    def crashes(self) -> list[Crash]:
        """A crash for each remaining statement, in the order of the file."""
        return sorted(set(filter(None, map(_crash_of, self.remaining))))

    @property
    def doubtful(self) -> list[Statement]:
        """The remaining bodies and arms whose condition has run. The untaken branch may be another on their line."""
        doubtful = []
        for statement in self.remaining:
            shares_line = statement.is_inline and self.hits.get(statement.start)
            is_skipped_arm = statement.kind == "arm" and statement.parent and self.has_run.get(statement.parent)
            if shares_line or is_skipped_arm:
                doubtful.append(statement)
        return doubtful

    @property
    def inferred(self) -> list[Statement]:
        """The remaining statements of which the reports only suggest that they have not run."""
        return [statement for statement in self.remaining if not self._is_seen_missed(statement)]

    def _is_seen_missed(self, statement: Statement) -> bool:
        assert self.outline
        if statement.kind in ("clause", "declaration") and statement.first_child:
            statement = statement.first_child
        while statement.parent and self.has_run.get(statement.parent) is False and not statement.parent.is_inline:
            statement = statement.parent
        if self.hits.get(statement.start):
            return statement.column in self.skipped.get(statement.start, ())
        if statement.is_top_level:  # Istanbul lists only the parts of a class or an export
            return False
        if any(line in self.hits for line in [statement.start, *statement.lines]):
            return True
        return not (statement.first_child or self.outline.has_hints)  # like `let total`, it leads to the next one

    def add_hits(self, measurement: Measurement) -> None:
        assert self.outline
        if self.path in measurement.ambiguous:
            self.reason = AMBIGUOUS
        run = set(measurement.run[self.path])
        missed = set(measurement.missed[self.path])
        for line in measurement.untaken[self.path]:
            statement = self.outline.by_line.get(line)
            if statement and statement.is_branch and statement.start == line and not statement.is_inline:
                run.discard(line)  # V8 counts its indentation as run
                missed.add(line)
        for line, *columns in measurement.skipped.get(self.path, []):
            self.skipped[line] = self.skipped.get(line, set(columns)).intersection(columns)
        self.hits = dict.fromkeys(missed, False) | self.hits | dict.fromkeys(run, True)
        for line in measurement.untaken[self.path] + measurement.partly_taken.get(self.path, []):
            self.branches.setdefault(line, False)
        self.branches |= dict.fromkeys(measurement.taken.get(self.path, []), True)
        is_loaded = self.is_loaded
        for statement in reversed(self.outline.statements):
            self.has_run[statement] = self._judge(statement, is_loaded=is_loaded)
        for statement in self.outline.statements:
            if statement.parent and self.has_run.get(statement.parent) is False and not statement.parent.is_inline:
                self.has_run[statement] = False

    def account(self) -> FileLines:
        categories = {line: self._categorize(checked_line) for line, checked_line in self.lines.items()}

        def ranges(category: Category) -> list[LineRange]:
            return _to_ranges(line for line in categories if categories[line] == category)

        not_measured = ranges("not_measured")
        reason = self.reason or "the coverage report has no data for these lines"
        return FileLines(
            path=self.change.path,
            run=ranges("run"),
            not_run=ranges("not_run"),
            not_measured=not_measured,
            no_code=ranges("no_code"),
            gaps=self._find_gaps(categories),
            reason=reason if not_measured or self.change.is_binary else "",
            on_import=_to_ranges(line for line in categories if categories[line] == "run" and self._is_on_import(line)),
            landmarks=self._find_landmarks(categories),
        )

    def _judge(self, statement: Statement, *, is_loaded: bool) -> bool | None:
        """Return whether a statement has run, or None if no report tells. The later ones are judged already."""
        if self.outline and statement.start in self.outline.ignored:
            return None
        if statement.is_inline and self.hits.get(statement.start, True):  # that hit may be only the condition's
            if self.language == "python" and statement.kind == "arm":  # its branches are those between lines
                return None
            return self.branches.get(statement.start)
        listed = [self.hits[line] for line in statement.lines or [statement.start] if line in self.hits]
        if statement.parent:
            return self._judge_part(statement, listed)
        if statement.first_child and (statement.kind == "declaration" or (statement.kind == "clause" and not listed)):
            return self.has_run[statement.first_child]
        if listed:  # Python runs the lines of a statement in any order
            return any(listed) if self.language == "python" else listed[0]
        if statement.is_top_level:  # an import or a constant
            return is_loaded or None
        return self.has_run[statement.following] if statement.following else None

    def _judge_part(self, part: Statement, listed: list[bool]) -> bool | None:
        """Judge an arm, or an arrow function's body without braces. `listed` has the hits of its own lines."""
        if self.language == "python":
            return any(listed) if listed else None
        if listed and not listed[0]:
            return False
        # V8 counts a line as run if its indentation or its last comma has, so the branches have to agree.
        branches = self._branches_between(part.lead, part.start)
        if part.kind != "arm":
            return True if listed and (any(branches) or part.start in self.branches) else None
        if listed:
            return all(branches) or None
        whole = part
        while whole.kind == "arm" and whole.parent:
            whole = whole.parent
        branches = self._branches_between(whole.start, part.start)  # Istanbul lists arms where their expression starts
        return True if branches and all(branches) else None

    def _branches_between(self, first: int, last: int) -> list[bool]:
        return [self.branches[line] for line in range(first, last + 1) if line in self.branches]

    def _statement_of(self, line: int) -> Statement | None:
        """Return the statement of one of the author's lines."""
        checked_line = self.lines[line]
        return self.outline.by_line.get(checked_line) if self.outline and checked_line else None

    def _is_on_import(self, line: int) -> bool:
        statement = self._statement_of(line)
        return bool(self.outline and self.outline.is_parsed and statement and not statement.is_in_function)

    def _find_landmarks(self, categories: dict[int, Category]) -> list[Landmark]:
        """Return the functions that were not seen to start, and the statements that were not seen to raise."""
        landmarks = []
        seen = set()
        for line, category in categories.items():
            statement = self._statement_of(line)
            if category == "run" or not (self.outline and statement) or statement in seen:
                continue
            seen.add(statement)
            if function := self.outline.functions.get(statement):
                landmarks.append(Landmark(line, "function", function.name))
            if statement.raises:
                landmarks.append(Landmark(line, "raise", statement.raises))
        return landmarks

    def _categorize(self, line: int | None) -> Category:
        if not (self.outline and line):
            return "not_measured"
        statement = self.outline.by_line.get(line)
        if not statement:
            return "no_code"
        has_run = self.has_run.get(statement, False)
        if has_run:
            return "run"
        is_unconfirmed = self.outline.is_parsed and not _crash_of(statement)
        return "not_measured" if has_run is None or self.reason or is_unconfirmed else "not_run"

    def _find_gaps(self, categories: dict[int, Category]) -> list[LineRange]:
        """Return the rows of lines that did not run, if they are long or hold the whole body of a function."""
        if not self.outline:
            return []
        code = sorted(self.outline.by_line)
        not_run = {self.lines[line]: line for line in categories if categories[line] == "not_run"}
        next_code = dict(zip(code, [*code[1:], self.line_count + 1], strict=False))
        functions = {first.start: function.lines for first, function in self.outline.functions.items()}
        gaps = []
        for is_not_run, group in groupby(code, key=lambda line: line in not_run):
            row = list(group)
            has_function = any(line in functions and functions[line].last < next_code[row[-1]] for line in row)
            if is_not_run and (has_function or len(row) >= GAP_LINES):
                gaps.append(LineRange(not_run[row[0]], not_run[row[-1]]))
        return gaps


def read_sources(git: Git, *, base: str, commit: str, numbered_as: str, tests: Collection[str]) -> list[Source]:
    """Return the files that are no tests, and to which the author has added something."""
    merged = {}
    if numbered_as:
        base = git("merge-base", base, numbered_as)
        merged = {diff.old_path: diff for diff in read_diff(git, numbered_as, commit)}
    sources = []
    for change in read_diff(git, base, numbered_as or commit):
        merge = merged.get(change.path)
        lines = {line: merge.follow(line) if merge else line for line in change.added_lines}
        source = Source(change=change, checked=merge or change, lines=lines)
        if (lines or change.is_binary) and source.path not in tests:
            if change.is_binary:
                source.reason = "it is a binary file"
            elif not source.checked.mode.startswith("100"):
                source.reason = "it is a link or a submodule"
            sources.append(source)

    texts = [source for source in sources if not source.reason]
    contents = read_blobs(git, [source.checked.blob for source in texts], limit=MAX_SOURCE_BYTES + 1)
    old_headers = _read_old_headers(git, texts)
    for source, content in zip(texts, contents, strict=True):
        source.line_count = content.count(b"\n") + 1
        was_written_by_hand = source in old_headers and not is_generated(old_headers[source])
        if has_no_code(source.path, b"" if was_written_by_hand else content):
            source.outline = Outline()
        elif len(content) > MAX_SOURCE_BYTES:
            source.reason = f"it is larger than {MAX_SOURCE_BYTES // 2**20} MB"
        else:
            source.outline = read_outline(source.path, content)
    return sources


def _read_old_headers(git: Git, sources: Iterable[Source]) -> dict[Source, bytes]:
    """Return the start of each file that the base has. A change cannot exempt code by calling it generated."""
    edited = [source for source in sources if source.change.old_blob]
    return dict(
        zip(edited, read_blobs(git, [source.change.old_blob for source in edited], limit=HEADER_BYTES), strict=True)
    )


def _crash_of(statement: Statement) -> Crash | None:
    if statement.kind in ("clause", "declaration") and statement.first_child:
        return statement.first_child.crash
    return statement.crash


def _to_ranges(lines: Iterable[int]) -> list[LineRange]:
    ranges: list[LineRange] = []
    for line in lines:
        if ranges and ranges[-1].last == line - 1:
            ranges[-1] = LineRange(ranges[-1].first, line)
        else:
            ranges.append(LineRange(line, line))
    return ranges
