"""Read a test runner's report. Untrusted code wrote it, so every step has a limit."""

import codecs
import os
import re
import stat
from collections.abc import Collection, Sequence
from pathlib import Path

from postroom.checking.testing import cargo, dialects, go, jest, pyunit
from postroom.checking.testing.junit import MAX_TESTS, Document
from postroom.checking.testing.model import BadReport, SuiteReport
from postroom.checking.testing.paths import Paths
from postroom.core.text import plain
from postroom.core.untrusted import UntrustedFolder
from postroom.sandbox import output_text

MAX_MB = 32
"""Of all the files of a report together."""
_MAX_BUILD_BYTES = 256 * 1024

_JAVA_TOOL = re.compile(r"""(?:^|[\s;&|(/"'])(?:mvn[wd]?|gradlew?)(?=$|[\s;&|)"'])""")
_JAVA_TESTS = re.compile(
    r"(\w+=\S* )*(sh )?(\S*/)?(mvnw?|gradlew?)( (clean|test|-[Bqo]|--(batch-mode|quiet|offline|no-daemon|continue)))+"
)
_JAVA_EXTRAS = re.compile(rb"<phase>test<|skipAfterFailure|finalizedBy|failFast")
_JAVA_REPORTS = re.compile(r"/(target/(surefire|failsafe)-reports|build/test-results)(/|$)")
_JAVA_BUILD = re.compile(r"(^|/)(pom\.xml|build\.gradle(\.kts)?)$")
_NOT_SEARCHED = (".git", "node_modules", "junitreports")
"""The last has TestNG's duplicates."""
_NOT_LOADED = re.compile(
    r"Exception during run:|\bat .*\bloadFiles(Async)? \("  # Mocha
    r"|ImportError while loading conftest"
    r"|COMPILATION ERROR|Compilation failure|Compilation failed;"  # Maven and Gradle
)
"""What a runner prints when it ends without a report, because a file cannot be loaded."""


def read(files: Sequence[Path], *, root: Path, directory: str, tracked: Collection[str], output: str) -> SuiteReport:
    """Return what the files say together, or raise BadReport.

    `directory` is the check's folder in the checkout `root`, and `output` the end of what the check printed.
    """
    paths = Paths(root, directory, tracked)
    output = plain(output)
    entries = [_locate(file, root) for file in files]
    if not any(folder.stat(path) for folder, path in entries):
        return _without_files(dialects.Builder(paths, output))
    merged = SuiteReport([], [], False)
    bytes_left = MAX_MB * 1024 * 1024
    for folder, path in entries:
        data = _load(folder, path, bytes_left)
        bytes_left -= len(data)
        part = _interpret(data, dialects.Builder(paths, output))
        merged.cases.extend(part.cases)
        merged.unloaded.extend(part.unloaded)
        merged = merged._replace(is_partial=merged.is_partial or part.is_partial)
        if len(merged.cases) + len(merged.unloaded) > MAX_TESTS:
            raise BadReport(f"it has more than {MAX_TESTS:,} tests")
    if _JAVA_REPORTS.search(files[0].parent.as_posix()):
        return _across_modules(merged, dialects.Builder(paths, output))
    return merged


def read_output(output: str, *, root: Path, directory: str, tracked: Collection[str]) -> SuiteReport:
    """Return what the whole output of a runner without a report file says, or raise BadReport."""
    report = interpret_output(output, Paths(root, directory, tracked))
    if not report:
        raise BadReport("the output has no test results")
    return report


def interpret_output(output: str, paths: Paths) -> SuiteReport | None:
    output = plain(output)
    builder = dialects.Builder(paths, output[-output_text.MAX_MESSAGE :])
    readers = {go.SIGN: go.interpret, cargo.SIGN: cargo.interpret, pyunit.SIGN: pyunit.interpret}
    for sign, interpret in readers.items():
        if sign.search(output):
            return interpret(output, builder)
    return None


def only_runs_java_tests(command: str, folder: Path) -> bool:
    """Return whether nothing but failed tests can fail a call of Maven or Gradle, once that has written a report."""
    if not _JAVA_TESTS.fullmatch(command.strip()):
        return False
    project = UntrustedFolder(Path(os.path.realpath(folder)))
    names = filter(project.stat, ("pom.xml", "build.gradle", "build.gradle.kts"))
    try:
        builds = [project.read(project.resolve(name), _MAX_BUILD_BYTES + 1) for name in names]
    except OSError:  # in doubt, a failure is not put down to the tests alone
        return False
    return not any(len(build) > _MAX_BUILD_BYTES or _JAVA_EXTRAS.search(build) for build in builds)


def has_conventional(command: str) -> bool:
    """Return whether a command runs Maven or Gradle, which write their reports unasked."""
    return bool(_JAVA_TOOL.search(command))


def find_conventional(command: str, folder: Path, *, root: Path) -> list[Path]:
    """Return the report files of Maven and Gradle under a folder of the checkout. No link below it is followed."""
    if not has_conventional(command):
        return []
    try:
        folder = root / UntrustedFolder(root).resolve(str(folder))
    except OSError:  # a link leads out of the checkout
        return []
    searched = UntrustedFolder(folder, trusts_parents=False)
    files = []
    for path, status in searched.walk(skip=lambda path: os.path.basename(path) in _NOT_SEARCHED):
        parent, name = os.path.split(path)
        is_report = name.startswith("TEST-") and name.endswith(".xml") and _JAVA_REPORTS.search(f"/{parent}")
        if is_report and not stat.S_ISDIR(status.st_mode):
            files.append(folder / path)
    return sorted(files)


def _locate(file: Path, root: Path) -> tuple[UntrustedFolder, str]:
    """Split a report's path at the folder that the check could write: the checkout, or one for the report alone."""
    folder = root if file.is_relative_to(root) else file.parent
    return UntrustedFolder(folder), str(file.relative_to(folder))


def _load(folder: UntrustedFolder, path: str, max_bytes: int) -> bytes:
    try:
        data = folder.read(path, max_bytes + 1)
    except FileNotFoundError:
        raise BadReport("it is missing") from None
    except PermissionError:
        raise BadReport("it cannot be read") from None
    except OSError:
        raise BadReport("it is not a regular file") from None
    if len(data) > max_bytes:
        raise BadReport(f"it is larger than {MAX_MB} MB")
    return data


def _interpret(data: bytes, builder: dialects.Builder) -> SuiteReport:
    data = data.removeprefix(codecs.BOM_UTF8).lstrip()
    if data.startswith(b"{"):
        return jest.interpret(data, builder)
    if data.startswith(b"<"):
        return dialects.interpret(Document(data), builder)
    raise BadReport("it is not a test report" if data else "it is empty")


def _without_files(builder: dialects.Builder) -> SuiteReport:
    """Return the load failures that the output shows in place of a report, or raise BadReport."""
    if not _add_unloaded(builder):
        raise BadReport("it is missing")
    return builder.report(is_partial=True)


def _across_modules(report: SuiteReport, builder: dialects.Builder) -> SuiteReport:
    """Mark the report of a Java build as partial if modules may be missing from it.

    Maven and Gradle stop at the first module that fails, and the reports of the others do not show it.
    """
    has_failed = any(case.outcome in ("failed", "error") for case in report.cases)
    has_failed |= bool(re.search("BUILD FAIL", builder.output))
    has_modules = sum(bool(_JAVA_BUILD.search(path)) for path in builder.paths.tracked) > 1
    is_partial = _add_unloaded(builder) or (has_failed and has_modules)
    return SuiteReport(report.cases, builder.unloaded, is_partial)


def _add_unloaded(builder: dialects.Builder) -> bool:
    """Add the files that the output blames for a failure to load or compile. Return whether there was one."""
    if not _NOT_LOADED.search(builder.output):
        return False
    lines = builder.output.split("\n")
    first = next((index for index, line in enumerate(lines) if re.search(r"Error\b|ERROR|error:", line)), 0)
    message = output_text.message("", "\n".join(lines[first:]))
    for file in dict.fromkeys(builder.paths.named_in(builder.output) or [""]):
        builder.add(file, file or "the tests", "unloaded", message)
    return True
