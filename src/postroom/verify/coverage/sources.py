"""The changed files, and what the measurements so far say about their statements."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from itertools import groupby
from typing import Literal

from postroom.git.objects import read_blobs
from postroom.git.repository import Git
from postroom.verify.coverage.diff import FileDiff, read_diff
from postroom.verify.coverage.languages import has_no_code, language_of
from postroom.verify.coverage.model import FileLines, LineRange
from postroom.verify.coverage.syntax import Crash, Outline, Statement, read_outline
from postroom.verify.model import Measurement
from postroom.verify.recipe import Recipe, is_test

MAX_SOURCE_BYTES = 4 * 1024 * 1024
GAP_LINES = 5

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
        """The remaining bodies whose condition has run. The branch that was not taken may be another on their line."""
        return [statement for statement in self.remaining if statement.is_inline and self.hits.get(statement.start)]

    def add_hits(self, measurement: Measurement) -> None:
        assert self.outline
        run = set(measurement.run[self.path])
        missed = set(measurement.missed[self.path])
        for line in measurement.untaken[self.path]:
            statement = self.outline.by_line.get(line)
            if statement and statement.is_branch and statement.start == line and not statement.is_inline:
                run.discard(line)  # V8 counts its indentation as run
                missed.add(line)
        self.hits = dict.fromkeys(missed, False) | self.hits | dict.fromkeys(run, True)
        for line in measurement.untaken[self.path] + measurement.partly_taken.get(self.path, []):
            self.branches.setdefault(line, False)
        self.branches |= dict.fromkeys(measurement.taken.get(self.path, []), True)
        is_loaded = self.is_loaded
        for statement in reversed(self.outline.statements):
            self.has_run[statement] = self._judge(statement, is_loaded=is_loaded)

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
        )

    def _judge(self, statement: Statement, *, is_loaded: bool) -> bool | None:
        """Return whether a statement has run, or None if no report tells. The later ones are judged already."""
        if self.outline and statement.start in self.outline.ignored:
            return None
        if statement.is_inline and self.hits.get(statement.start, True):  # that hit may be only the condition's
            return self.branches.get(statement.start)
        listed = [self.hits[line] for line in statement.lines or [statement.start] if line in self.hits]
        if statement.first_child and (statement.kind == "declaration" or (statement.kind == "clause" and not listed)):
            return self.has_run[statement.first_child]
        if listed:
            return listed[0]
        if statement.is_top_level:  # an import or a constant
            return is_loaded or None
        return self.has_run[statement.following] if statement.following else None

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
        functions = {(first.lines or [first.start])[0]: lines for first, lines in self.outline.functions.items()}
        gaps = []
        for is_not_run, group in groupby(code, key=lambda line: line in not_run):
            row = list(group)
            has_function = any(line in functions and functions[line].last < next_code[row[-1]] for line in row)
            if is_not_run and (has_function or len(row) >= GAP_LINES):
                gaps.append(LineRange(not_run[row[0]], not_run[row[-1]]))
        return gaps


def read_sources(git: Git, recipe: Recipe, *, base: str, commit: str, numbered_as: str) -> list[Source]:
    """Return the files that are no tests, and to which the author has added something."""
    merged = {}
    if numbered_as:
        base = git("merge-base", base, numbered_as)
        merged = {diff.old_path: diff for diff in read_diff(git, numbered_as, commit)}
    sources = []
    for change in read_diff(git, base, numbered_as or commit):
        merge = merged.get(change.path)
        lines = {line: merge.follow(line) if merge else line for line in change.added_lines}
        if (lines or change.is_binary) and not is_test(change.path, recipe):
            source = Source(change=change, checked=merge or change, lines=lines)
            if change.is_binary:
                source.reason = "it is a binary file"
            elif not source.checked.mode.startswith("100"):
                source.reason = "it is a link or a submodule"
            sources.append(source)

    texts = [source for source in sources if not source.reason]
    contents = read_blobs(git, [source.checked.blob for source in texts], limit=MAX_SOURCE_BYTES + 1)
    for source, content in zip(texts, contents, strict=True):
        source.line_count = content.count(b"\n") + 1
        if has_no_code(source.path, content):
            source.outline = Outline()
        elif len(content) > MAX_SOURCE_BYTES:
            source.reason = f"it is larger than {MAX_SOURCE_BYTES // 2**20} MB"
        else:
            source.outline = read_outline(source.path, content)
    return sources


def _crash_of(statement: Statement) -> Crash | None:
    if statement.kind != "statement" and statement.first_child:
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
