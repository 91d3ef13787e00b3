"""What the entries of JUnit XML mean, by the runner that wrote them."""

import re
from collections import Counter
from collections.abc import Callable, Sequence
from typing import Literal

from postroom.checking.testing.junit import MAX_TESTS, Document, JunitCase, Mark
from postroom.checking.testing.model import BadReport, Case, CaseOutcome, SuiteReport
from postroom.checking.testing.paths import Paths
from postroom.sandbox import output_text

_VITEST_ERRORS = re.compile(r"(?m)^ +Errors +\d+ error")
REPEATED = "It failed, and passed when the test runner repeated it."
_PYTEST_STOPPED = re.compile(r"(?m)^!+ .*(stopping after|Interrupt|Exit\b)|^INTERNALERROR>|maximum crashed workers")
_PYTEST_ENDED = re.compile(r"(?m)^(FAILED|ERROR) |\d (failed|errors?)\b.* in \d")
_MOCHA_HOOK = re.compile(r'"(before|after) (all|each)" hook')
_NODE_FAILURE = re.compile(r"(?m)^✖ (.*) \([\d.]+ms\)((?:\n .*)*)")
_SCRIPT = re.compile(r"\.[cm]?[jt]sx?$")
_JAVA_HOOKS = ("", "initializationError", "executionError", "classMethod")


class Builder:
    """Collects the cases of a report, with names and messages that are plain, bounded and free of absolute paths."""

    def __init__(self, paths: Paths, output: str) -> None:
        self.paths = paths
        self.output = output
        self.cases: list[Case] = []
        self.unloaded: list[Case] = []

    def add(
        self,
        file: str,
        function: str,
        outcome: CaseOutcome | Literal["unloaded"],
        message: str = "",
        parameters: str = "",
        *,
        failed_attempt: str = "",
        is_subtest: bool = False,
    ) -> None:
        """Add a case. `failed_attempt` is the message of a failure after which the runner has repeated it."""
        if len(self.cases) + len(self.unloaded) >= MAX_TESTS:
            raise BadReport(f"it has more than {MAX_TESTS:,} tests")
        file = self._clean_name(file)
        function = self._clean_name(function)
        parameters = self._clean_name(parameters)
        message = self.paths.relative(message) if outcome not in ("passed", "skipped") else ""
        if outcome == "unloaded":
            self.unloaded.append(Case(file, function, parameters, "error", message))
        elif outcome == "passed" and failed_attempt:
            message = self.paths.relative(failed_attempt)
            self.cases.append(Case(file, function, parameters, outcome, message, is_flaky=True, is_subtest=is_subtest))
        else:
            self.cases.append(Case(file, function, parameters, outcome, message, is_subtest=is_subtest))

    def count(self, *outcomes: CaseOutcome) -> int:
        return sum(case.outcome in outcomes for case in self.cases)

    def ends_in_failure(self) -> bool:
        """Whether the report looks like that of a runner that stops at a failure."""
        return bool(self.cases) and self.cases[-1].outcome in ("failed", "error")

    def report(self, *, is_partial: object) -> SuiteReport:
        return SuiteReport(self.cases, self.unloaded, bool(is_partial))

    def _clean_name(self, name: str) -> str:
        return output_text.name(self.paths.relative(name))


def interpret(document: Document, builder: Builder) -> SuiteReport:
    """Read a document in the dialect of the test runner that wrote it."""
    read = _recognize(document)
    return read(document, builder)


def _recognize(document: Document) -> Callable[[Document, Builder], SuiteReport]:
    name = document.root.get("name", "")
    first = document.entries[0] if document.entries else JunitCase((), "", "", "", "", {})
    if "tests" in document.totals:
        return _read_node
    if name == "Mocha Tests":
        return _read_mocha
    if name in ("pytest", "pytest tests") or first.suites == ("pytest",):
        return _read_pytest
    if name == "vitest tests" or _SCRIPT.search(first.classname):
        return _read_vitest
    return _read_java


def _outcome_of(entry: JunitCase) -> tuple[CaseOutcome, Mark]:
    """Return an entry's outcome, and the mark of its failure.

    A failure outweighs a skip, which a subtest may have added.
    """
    if mark := entry.marks.get("failure") or entry.marks.get("error"):
        return "failed", mark
    return "skipped" if entry.marks else "passed", Mark("", "", "", "")


def _describe(mark: Mark) -> str:
    return output_text.message(mark.reason, mark.trace) if mark.tag else ""


def _describe_attempt(entry: JunitCase) -> str:
    if not entry.failed_attempt:
        return ""
    return _describe(entry.failed_attempt) or REPEATED


def _join_reruns(document: Document, output: str) -> list[JunitCase]:
    """Return one entry for a test that pytest-rerunfailures has repeated. Its failed attempts look like passes."""
    if not (0 < document.declared_tests < len(document.entries) or re.search(r"\d rerun.* in \d", output)):
        return document.entries
    last = {(entry.classname, entry.name): entry for entry in document.entries}
    repeated = set()
    entries = []
    for entry in document.entries:
        test = (entry.classname, entry.name)
        if not entry.marks and entry is not last[test]:
            repeated.add(test)
        elif test in repeated:
            entries.append(entry._replace(failed_attempt=Mark("rerun", "", "", "")))
        else:
            entries.append(entry)
    return entries


def _read_pytest(document: Document, builder: Builder) -> SuiteReport:
    is_interrupted = False
    for entry in _join_reruns(document, builder.output):
        outcome, mark = _outcome_of(entry)
        reason = mark.reason
        if reason == "collection failure":
            reason = "\n".join(re.findall(r"(?m)^E {3}(.*)", mark.trace[-output_text.MAX_MESSAGE :])) or reason
        message = output_text.message(reason, mark.trace, innermost_last=True) if mark.tag else ""
        if not entry.name or (entry.classname, entry.name) == ("pytest", "internal"):
            is_interrupted = True
        elif any(
            other.reason.startswith(("collection failure", "collection skipped")) for other in entry.marks.values()
        ):
            file, classes = builder.paths.of_class(f"{entry.classname}.{entry.name}".strip("."))
            builder.add(file, "::".join(classes) or file, "unloaded" if mark.tag else "skipped", message)
        else:
            file, classes = builder.paths.of_class(entry.classname)
            function, bracket, parameters = entry.name.partition("[")
            outcome = "error" if mark.tag == "error" else outcome
            function = "::".join([*classes, function])
            builder.add(file, function, outcome, message, bracket + parameters, failed_attempt=_describe_attempt(entry))
            for number, further in enumerate(entry.further_failures, 2):
                message = output_text.message(further.reason, further.trace, innermost_last=True)
                builder.add(file, function, "failed", message, f"{bracket}{parameters} #{number}", is_subtest=True)
    may_have_stopped = builder.ends_in_failure() and not _PYTEST_ENDED.search(builder.output)
    return builder.report(is_partial=is_interrupted or may_have_stopped or _PYTEST_STOPPED.search(builder.output))


def _read_vitest(document: Document, builder: Builder) -> SuiteReport:
    """Read Vitest's report.

    Vitest reports a test that never started as passed in no time. Only its output has the true counts.
    """
    files = _read_summary("Test Files", builder.output)
    tests = _read_summary("Tests", builder.output)
    passed = sum(not entry.marks for entry in document.entries)
    has_failure = any(_outcome_of(entry)[0] == "failed" for entry in document.entries)
    is_in_doubt = tests["passed"] + tests["expected fail"] < passed if tests else has_failure
    is_partial = _has_unfinished(files) or _has_unfinished(tests)
    suites = {(entry.classname, entry.name.rpartition(" > ")[0]) for entry in document.entries}
    for entry in document.entries:
        outcome, mark = _outcome_of(entry)
        file = builder.paths.of_path(entry.classname)
        if outcome == "passed" and entry.time == "0" and is_in_doubt:
            is_partial = True
        elif mark.tag and entry.name == entry.classname:
            builder.add(file, file, "unloaded", _describe(mark))
        elif entry.classname == "vitest unhandled errors":
            builder.add("", entry.name, "error", _describe(mark))
        else:
            is_hook = mark.tag and (entry.classname, entry.name) in suites
            outcome = "error" if is_hook else outcome
            builder.add(file, entry.name, outcome, _describe(mark), failed_attempt=_describe_attempt(entry))
    if _VITEST_ERRORS.search(builder.output) and document.root.get("errors") == "0":
        builder.add(
            "", "Unhandled error", "error", output_text.message("", builder.output.partition("Unhandled Errors")[2])
        )
    return builder.report(is_partial=is_partial)


def is_vitest_summary_whole(output: str) -> bool:
    """Return whether Vitest says that all tests have ended, with no error outside of them."""
    summaries = [_read_summary(label, output) for label in ("Test Files", "Tests")]
    return all(summaries) and not any(map(_has_unfinished, summaries)) and not _VITEST_ERRORS.search(output)


def _read_summary(label: str, output: str) -> Counter[str]:
    """Read the last line like `Tests  1 failed | 4 passed (8)`."""
    summaries = re.findall(rf"(?m)^ +{label}  (.*) \((\d{{1,9}})\)$", output)
    if not summaries:
        return Counter()
    counts, total = summaries[-1]
    parts = re.findall(r"(\d{1,9}) ([a-z ]*[a-z])", counts)
    return Counter({"total": int(total)} | {word: int(count) for count, word in parts})


def _has_unfinished(summary: Counter[str]) -> bool:
    finished = sum(count for word, count in summary.items() if word != "total")
    return finished < summary["total"]


def _read_mocha(document: Document, builder: Builder) -> SuiteReport:
    """Read Mocha's report.

    Mocha does not say whether it was told to stop at a failure, and leaves out the tests behind a failed hook.
    """
    for entry in document.entries:
        outcome, mark = _outcome_of(entry)
        if mark.tag and _MOCHA_HOOK.match(entry.name):
            outcome = "error"
        function = " > ".join(filter(None, [entry.classname, entry.name]))
        builder.add(builder.paths.of_path(entry.file), function, outcome, _describe(mark))
    may_have_stopped = builder.ends_in_failure() and builder.count("failed") == 1
    return builder.report(is_partial=builder.count("error") > 0 or may_have_stopped)


def _read_node(document: Document, builder: Builder) -> SuiteReport:
    """Read the report of `node --test`.

    A file without tests counts as one test, and its failure is the failure to load.
    """
    for entry in document.entries:
        outcome, mark = _outcome_of(entry)
        file = builder.paths.of_path(entry.file)
        path = builder.paths.of_path(entry.name) if not entry.suites and _SCRIPT.search(entry.name) else ""
        is_file = path and (entry.name.startswith("/") or path == file or path in builder.paths.tracked)
        if is_file and mark.tag:
            before, is_shown, _ = builder.output.partition(f"✖ {entry.name} (")
            printed = re.split(r"(?m)^ *[✔✖▶].*", before)[-1] if is_shown else ""
            builder.add(path, path, "unloaded", output_text.message("", printed.strip() or mark.reason))
            continue
        if "skipped" in entry.marks:  # a todo may fail
            outcome = "skipped"
        elif mark.type in ("hookFailed", "cancelledByParent"):
            outcome = "error"
        cause = mark.trace.partition("\n  cause: ")[2]
        message = output_text.message(mark.reason, cause) if mark.tag else ""
        if is_file:
            builder.add(path, path, outcome, message)
        else:
            builder.add(file, _join([*entry.suites, entry.name]), outcome, message)
    _add_failed_suites(document, builder)
    return builder.report(is_partial="✖" in builder.output and "✖ failing tests:" not in builder.output)


def _add_failed_suites(document: Document, builder: Builder) -> None:
    """Add the failures that only Node's output lists.

    Node's report leaves out that a suite, or a test with subtests, failed by itself.
    """
    failed = [entry for entry in document.entries if entry.marks.keys() == {"failure"}]
    listed = dict(_NODE_FAILURE.findall(builder.output.partition("✖ failing tests:")[2]))
    for entry in failed:
        listed.pop(_join([entry.name]), None)
    count = len(builder.cases)
    for entry in document.entries:
        if not listed:
            break
        for depth, name in enumerate(entry.suites, 1):
            trace = listed.pop(_join([name]), None)
            if trace is not None:
                file = builder.paths.of_path(entry.file)
                builder.add(file, _join(entry.suites[:depth]), "error", output_text.message("", trace))
    enclosing_suites = {entry.suites[: depth + 1] for entry in failed for depth in range(len(entry.suites))}
    explained = len(failed) + len(enclosing_suites)
    if len(builder.cases) == count and document.totals.get("fail", 0) + document.totals.get("cancelled", 0) > explained:
        builder.add("", "A test with subtests", "error", "It failed, and the report does not name it.")


def _join(names: Sequence[str]) -> str:
    return " > ".join(names).replace("&quot;", '"')  # Node 20 escapes it twice


def _read_java(document: Document, builder: Builder) -> SuiteReport:
    """Maven, Gradle and any runner that is not recognized. Here an `<error>` is an exception in the test itself."""
    for entry in document.entries:
        outcome, mark = _outcome_of(entry)
        outer, *inner = entry.classname.split("$", 8)
        file, _ = builder.paths.of_class(outer)
        method = re.split(r"\([\w\s,.\[\]]*\)|\{\w[\w, ]*\}|\[", entry.name, maxsplit=1)[0]
        parameters = entry.name[len(method) :].removeprefix("()")
        if mark.tag and entry.name in (*_JAVA_HOOKS, entry.classname):
            outcome = "error"
            method = ""
        class_name = outer.rpartition(".")[2] if file else outer
        function = ".".join(filter(None, [class_name, *inner, method]))
        file = file or builder.paths.of_path(entry.file)
        builder.add(file, function, outcome, _describe(mark), parameters, failed_attempt=_describe_attempt(entry))
    return builder.report(is_partial=False)
