"""Ask the forge what the rules need to know about a person's pull request."""

from dataclasses import replace

from postroom.forges import feedback_text
from postroom.forges.code_host import CodeHost
from postroom.forges.feedback import read_reports
from postroom.forges.model import PullRequest
from postroom.unattended.issues import decide, state
from postroom.unattended.issues.decide import external_pulls as rules
from postroom.unattended.issues.forge_view import View
from postroom.unattended.issues.model import Work
from postroom.unattended.issues.notices import wording
from postroom.unattended.issues.record import Record


async def with_destination(host: CodeHost, record: Record, work: Work) -> Record:
    """Add where a todo's work goes. It is asked again before the push, since a branch may become protected."""
    pull = record.external_pull
    if not pull:
        return record
    is_protected = not pull.fork and await host.is_protected(pull.head)
    refusal = rules.refusal(record, work, await host.repository(), is_protected=is_protected)
    return replace(record, push_refusal=refusal)


async def as_ours(host: CodeHost, record: Record, pull: PullRequest) -> Record:
    """Return a record with the checks of `pull`, to which the rules about defects apply as to our own."""
    return replace(record, forge=await state.with_checks(View(pull=pull), host, record.source))


async def describe_defects(host: CodeHost, checked: Record) -> str:
    """Return the conflict and the failed checks with their logs, given a result of `as_ours`."""
    reports = await state.read_failure_reports(host, checked)
    return wording.repair(checked, decide.failures(checked), reports)


async def describe_failed_checks(host: CodeHost, record: Record, pull: PullRequest) -> str:
    """Return a section on all failed checks of `pull` that asks for no repair, or an empty string."""
    checked = await as_ours(host, record, pull)
    checks = checked.forge.checks
    failed = decide.failed_checks(record.source, checks.results)
    if not failed:
        return ""
    reports = await read_reports(host, failed)
    parts = [f"## Failed CI checks at {pull.head_sha:.12}"]
    parts += [f"{name} fails on {pull.base} too." for name in checks.red_on_base]
    return "\n\n".join([*parts, feedback_text.failed_checks(failed, reports)])
