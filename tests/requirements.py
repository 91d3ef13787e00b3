"""A pytest plugin that skips tests whose system package is missing, and fails them in CI.

A test that starts the missing program itself needs nothing. Call `require` where another process would start it.
"""

from collections import Counter

import pytest

from system_packages import PACKAGES, in_ci, install_command, lookup, missing


def require(name):
    """Return the path of a program listed in scripts/system_packages.py, or skip the calling test or fixture."""
    package = lookup(name)
    if path := package.find():
        return path
    if in_ci():
        pytest.fail(f"{package.name} is not installed", pytrace=False)
    pytest.skip(f"{package.name} is not installed", allow_module_level=True)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call():
    try:
        return (yield)
    except FileNotFoundError as error:
        if any(package.program == error.filename for package in PACKAGES):
            require(error.filename)
        raise


pytest_runtest_setup = pytest_runtest_call


def pytest_terminal_summary(terminalreporter):
    """List what was skipped and how to install what is missing, just above pytest's closing line."""
    reports = terminalreporter.stats.get("skipped", [])
    reasons = Counter(report.longrepr[2].removeprefix("Skipped: ") for report in reports)
    if not reasons:
        return
    terminalreporter.section("skipped tests")
    for reason, count in reasons.most_common():
        terminalreporter.line(f"{count:4}  {reason}")
    if names := missing(PACKAGES):
        terminalreporter.line(f"To install what is missing on Debian or Ubuntu: {install_command(names)}")
