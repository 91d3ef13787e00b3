"""Read the JSON that `jest --json` and Vitest's JSON reporter write."""

import json
from typing import Any

from postroom.checking.testing.dialects import REPEATED, Builder, is_vitest_summary_whole
from postroom.checking.testing.junit import MAX_NODES
from postroom.checking.testing.model import BadReport, CaseOutcome, SuiteReport
from postroom.core.text import TooManyValues, count_values
from postroom.sandbox import output_text

_SUITE_FAILED = "Test suite failed to run"
_OUTCOMES: dict[str, CaseOutcome] = {"passed": "passed", "failed": "failed"}


def interpret(data: bytes, builder: Builder) -> SuiteReport:
    report = _parse(data)
    suites = _get(report, "testResults", list)
    for suite in suites:
        file = builder.paths.of_path(_get(suite, "name", str))
        tests = _get(suite, "assertionResults", list)
        outcomes = [_add_test(test, file, builder) for test in tests]
        _, has_failed, problem = _get(suite, "message", str).rpartition(_SUITE_FAILED)
        if suite.get("status") == "failed" and (has_failed or not {"failed", "error"} & set(outcomes)):
            builder.add(file, file, "error" if tests else "unloaded", output_text.message("", problem))
    if "numRuntimeErrorTestSuites" not in report:  # Vitest's imitation, which counts suites differently
        return builder.report(is_partial=not is_vitest_summary_whole(builder.output))
    return builder.report(is_partial=report.get("wasInterrupted") or report.get("numTotalTestSuites") != len(suites))


def _add_test(test: Any, file: str, builder: Builder) -> CaseOutcome:
    function = " > ".join([*_texts(test, "ancestorTitles"), _get(test, "title", str)])
    outcome = _OUTCOMES.get(_get(test, "status", str), "skipped")
    trace = "\n".join(_texts(test, "failureMessages")) if outcome == "failed" else ""
    if "at _callCircusHook " in trace:
        outcome = "error"
    elif outcome == "passed" and test.get("failing"):
        outcome = "skipped"
    message = output_text.message("", trace) if trace else ""
    failed_attempt = ""
    if isinstance(test.get("invocations"), int) and test["invocations"] > 1:
        reasons = _texts(test, "retryReasons") if test.get("retryReasons") else []
        failed_attempt = output_text.message("", "\n".join(reasons)) or REPEATED
    builder.add(file, function, outcome, message, failed_attempt=failed_attempt)
    return outcome


def _parse(data: bytes) -> Any:
    try:
        count_values(data, MAX_NODES)
        return json.loads(data.decode(errors="replace"))
    except TooManyValues:
        raise BadReport(f"it has more than {MAX_NODES:,} keys and values") from None
    except RecursionError:
        raise BadReport("it is nested too deeply") from None
    except json.JSONDecodeError as error:
        is_cut = error.msg.startswith("Unterminated") or not error.doc[error.pos :].rstrip().endswith("}")
        raise BadReport("it is cut off" if is_cut else "it is not valid JSON") from None
    except ValueError:
        raise BadReport("it is not valid JSON") from None


def _texts(table: Any, key: str) -> list[str]:
    return [item for item in _get(table, key, list) if isinstance(item, str)]


def _get(table: Any, key: str, kind: type) -> Any:
    if not (isinstance(table, dict) and isinstance(table.get(key), kind)):
        raise BadReport("it is not a test report")
    return table[key]
