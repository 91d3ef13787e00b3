"""Give a report to GitHub Actions, as the job's summary and as annotations."""

import os
from collections.abc import Iterator
from contextlib import contextmanager

from postroom.checking.change.report import ChangeReport
from postroom.checking.findings import Finding

MAX_ANNOTATIONS = 10
"""GitHub drops a step's further annotations of the same level."""
_MESSAGE_ESCAPES = str.maketrans({"%": "%25", "\r": "%0D", "\n": "%0A"})
_PROPERTY_ESCAPES = _MESSAGE_ESCAPES | str.maketrans({":": "%3A", ",": "%2C"})


@contextmanager
def plain_log() -> Iterator[None]:
    """Keep GitHub from obeying a workflow command in a test's name or output."""
    token = os.urandom(16).hex()
    print(f"::stop-commands::{token}", flush=True)
    yield  # an error's message may quote the change too, so commands then stay off
    print(f"::{token}::", flush=True)


def publish_to_actions(report: ChangeReport) -> None:
    for annotation in annotations(report):
        print(annotation)
    if path := os.environ.get("GITHUB_STEP_SUMMARY"):
        with open(path, "a", encoding="utf-8", errors="replace") as summary:
            print(report.to_markdown(), file=summary)


def annotations(report: ChangeReport) -> list[str]:
    """Return the workflow commands for each failure and warning, and for the longer stretches that no test ran."""
    errors = [_command("error", finding.describe()) for finding in report.findings if finding.level == "failure"]
    reproduced_first = sorted(report.findings, key=lambda finding: finding.kind != "review_reproduced")
    warnings = [_warn_of(finding) for finding in reproduced_first if finding.level == "warning"]
    for file in report.lines:
        for first, last in file.gaps:
            warnings.append(_command("warning", "No test ran these lines", file=file.path, line=first, endLine=last))
    commands = [*errors[:MAX_ANNOTATIONS], *warnings[:MAX_ANNOTATIONS]]
    if left_out := len(errors) + len(warnings) - len(commands):
        commands.append(_command("notice", f"GitHub has no room for {left_out} more. See the job's summary."))
    return commands


def _warn_of(finding: Finding) -> str:
    if finding.line and finding.paths:
        return _command("warning", finding.describe(), file=finding.paths[0], line=finding.line)
    return _command("warning", finding.describe())


def _command(level: str, message: str, **properties: object) -> str:
    pairs = [f"{name}={str(value).translate(_PROPERTY_ESCAPES)}" for name, value in properties.items()]
    command = f"::{level} {','.join(['title=Postroom', *pairs])}::{message.translate(_MESSAGE_ESCAPES)}"
    return command.encode(errors="replace").decode()
