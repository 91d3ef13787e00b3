"""Turn the account of the changed lines into findings. No I/O."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from postroom.checking.coverage.model import FileLines, Landmark, LineRange, count_lines
from postroom.checking.finding_kinds import SHOWN_CHARACTERS, SHOWN_PATHS
from postroom.checking.findings import Finding, Kind
from postroom.core.text import first_lines

MAX_LISTED = 200


@dataclass(frozen=True)
class _Stretch:
    """Lines in a row that were not seen to run."""

    file: FileLines
    lines: LineRange

    @cached_property
    def landmarks(self) -> list[Landmark]:
        return [landmark for landmark in self.file.landmarks if self.lines.first <= landmark.line <= self.lines.last]

    @property
    def rank(self) -> tuple[bool, bool, bool]:
        """Whole functions come first, then exceptions, and then the other gaps."""
        kinds = {landmark.kind for landmark in self.landmarks}
        return "function" not in kinds, "raise" not in kinds, self.lines not in self.file.gaps

    def describe(self) -> str:
        first, last = self.lines
        place = f"{self.file.path}:{first}" if first == last else f"{self.file.path}:{first}-{last}"
        labels = [f"function {name}" if kind == "function" else name for _, kind, name in self.landmarks]
        labels = list(dict.fromkeys(labels))
        return f"{place} ({', '.join(labels)})" if labels else place


def about_lines(files: Sequence[FileLines]) -> list[Finding]:
    findings = []
    unmeasured = [file for file in files if file.not_measured or file.reason]
    if any(_count_covered(file) or file.not_run for file in files):
        findings.append(_about_measured(files))
    elif imported := [file.path for file in files if file.on_import and not file.not_measured]:
        findings.append(Finding.about("lines_on_import", imported))
    if unmeasured:
        findings.append(_about_unmeasured(unmeasured))
    return findings


def _about_measured(files: Sequence[FileLines]) -> Finding:
    covered = sum(map(_count_covered, files))
    total = covered + sum(count_lines(file.not_run) for file in files)
    stretches = [_Stretch(file, lines) for file in files for lines in _find_not_run(file)]
    if stretches:
        kind: Kind = "lines_not_run" if any(file.gaps for file in files) else "single_lines_not_run"
        paths = [file.path for file in files if file.not_run]
        names = _describe(stretches)
        is_cut = len(names) > SHOWN_PATHS or sum(map(len, names)) > SHOWN_CHARACTERS
        return Finding.about(
            kind, paths, names=names, number=covered, total=total, output=list_entries(names) if is_cut else ""
        )
    if unmeasured := sum(count_lines(file.not_measured) for file in files):
        return Finding("lines_partly_measured", number=covered, total=total + unmeasured)
    return Finding("lines_run", number=covered, total=total)


def _about_unmeasured(files: Sequence[FileLines]) -> Finding:
    """Name the lines of each file that is partly measured, and the other files as a whole."""
    stretches = []
    whole_files = []
    reasons = []
    for file in files:
        if file.run or file.not_run:
            in_file = [_Stretch(file, lines) for lines in file.not_measured]
            stretches += in_file
            reasons += [f"{stretch.describe()}: {file.reason}" for stretch in in_file]
        else:
            whole_files.append(file.path)
            reasons.append(f"{file.path}: {file.reason}")
    names = [*_describe(stretches), *whole_files] if stretches else []
    return Finding.about("lines_not_measured", [file.path for file in files], names=names, output=list_entries(reasons))


def _count_covered(file: FileLines) -> int:
    return count_lines(file.run) - count_lines(file.on_import)


def _find_not_run(file: FileLines) -> list[LineRange]:
    """Return the gaps, and the other lines that did not run."""
    in_gaps = {line for gap in file.gaps for line in range(gap.first, gap.last + 1)}
    return sorted([*file.gaps, *(lines for lines in file.not_run if lines.first not in in_gaps)])


def _describe(stretches: Sequence[_Stretch]) -> list[str]:
    return [stretch.describe() for stretch in sorted(stretches, key=lambda stretch: stretch.rank)]


def list_entries(entries: list[str]) -> str:
    return "\n".join(first_lines(entries, limit=MAX_LISTED)).encode(errors="replace").decode()
