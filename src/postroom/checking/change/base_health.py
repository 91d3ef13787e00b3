"""Decide whether the base is so broken that its checks can say nothing about a change."""

from postroom.checking.evidence.comparison import FEW_FAILURES_SHARE, has_many_failures
from postroom.checking.evidence.tally import Tally
from postroom.checking.execution.verifier import Verifier
from postroom.checking.findings import Base
from postroom.checking.model import CheckResult, Verification
from postroom.core.text import truncate
from postroom.sandbox.causes import find_cause

MAX_REASON = 500
NOT_FOUND = 127
"""The shell's exit code for a program that is not installed."""


def check_base(verifier: Verifier, base: Base, *, trusts_store: bool = True) -> str:
    """Return why the base is broken, or "". The verifier must have a check workspace.

    The base counts as broken only after a run with a new setup, since an old one may be the cause.
    """
    if trusts_store and not find_breakage(verifier.verify_base(base.commit)):
        return ""
    verifier.workspace.forget_setup()
    verification = verifier.run_to_end(base.commit, name="the base")
    verifier.store(base.commit, verification)
    breakage = find_breakage(verification)
    if not breakage:
        return ""
    reason = verifier.sanitize(f"on {base.name or 'the base'} at {base.commit:.7}, {breakage}")
    return truncate(reason, MAX_REASON)


def find_breakage(verification: Verification) -> str:
    """Return a sentence about the first check that cannot run, or of whose tests many fail, or else ""."""
    for name, result in verification.failures.items():
        if breakage := _describe(name, result):
            if result.command.refusal:
                breakage = f"{breakage.removesuffix('.')}. {result.command.refusal}"
            return " ".join(breakage.split())
    return ""


def _describe(name: str, result: CheckResult) -> str:
    is_missing = result.command.code == NOT_FOUND and not result.report
    if result.step != "check" or result.command.was_cut_off or result.report_problem or is_missing:
        return _with_cause(result.reason, find_cause(result.command.tail))
    if not result.report:  # an exit code does not tell one failure from many
        return ""
    tally = Tally(result.report, {})
    if len(tally.unloaded) > FEW_FAILURES_SHARE * (len(tally.files) + len(tally.unloaded)):
        case = tally.unloaded[0]
        return _with_cause(f"`{name}` cannot load {case.file or case.function}", case.message)
    if has_many_failures(tally):
        counts = f"{len(tally.failing):,} of {len(tally.tests):,}"
        return _with_cause(f"{counts} tests of `{name}` fail", tally[min(tally.failing)].message)
    return ""


def _with_cause(text: str, message: str) -> str:
    first_line = message.strip().partition("\n")[0]
    return f"{text}: {first_line}" if first_line else text
