"""Describe a machine's limits, and prove that a runner's limits on memory and processes are enforced."""

from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from postroom.core.machine_limits import MachineLimits, limit_unpriced_tokens
from postroom.core.redaction import Redactor
from postroom.core.settings import Runner
from postroom.programs.accounts import variables_of
from postroom.programs.variants import name_of, program_of, variants
from postroom.sandbox.isolation import Area
from postroom.sandbox.kinds import isolation_for
from postroom.sandbox.shell import Shell
from postroom.sandbox.wrapper import SHARED_SOCKET
from postroom.unattended.runners.configuration.variants import config_of

PROOF_TIMEOUT_S = 15
_HOLD_67_MB = 'x=x; while test ${#x} -lt 60000000; do x="$x$x"; done; sleep 60; :'
_START_30_PROCESSES = "sleep 60 & " * 30 + "wait"


def describe_limits(limits: MachineLimits, runner: Runner) -> str:
    """Say which limits apply to a runner's programs."""
    parts = []
    if limits.at_once:
        parts.append("One run at a time." if limits.at_once == 1 else f"{limits.at_once} runs at a time.")
    programs = variants(runner)
    unpriced = [name_of(variant.program) for variant in programs if not program_of(variant).reports_cost]
    if len(unpriced) < len(programs):
        parts += _describe_dollars(limits)
    if unpriced:
        parts.append(f"No budget in dollars applies to {' or '.join(unpriced)}, which reports no cost.")
        parts.append(f"At most {runner.runs_an_hour} runs an hour, of {runner.time_limit_s / 60:g} minutes each.")
        default_tokens = limit_unpriced_tokens(runner, has_shared_budget=bool(limits.daily_budget_usd))
        if tokens := runner.daily_budget_tokens or default_tokens:
            parts.append(f"If it reports tokens, no run starts after {tokens:,} of them in a day.")
    return " ".join(parts)


def _describe_dollars(limits: MachineLimits) -> list[str]:
    parts = []
    if limits.daily_budget_usd:
        parts.append(f"${limits.daily_budget_usd:g} a day for all repositories.")
    if limits.issue_budget_usd:
        parts.append(f"${limits.issue_budget_usd:g} for an issue, after which Postroom asks.")
    if parts:
        parts.append("Dollars are counted at list prices, also on a subscription.")
    return parts


def find_unenforced(runner: Runner, data: Path) -> list[str]:
    """Return a sentence for each of the runner's limits that does not stop a command, tried with a small value."""
    config = config_of(runner, data.resolve(), private=[]).sandbox_config
    config = replace(config, command_limit_s=PROOF_TIMEOUT_S, memory_limit_gb=None, process_limit=None)
    trials = []
    if runner.memory_limit_gb:
        trials.append(("memory_limit_gb", replace(config, memory_limit_gb=0.05), _HOLD_67_MB))
    if runner.process_limit:
        trials.append(("process_limit", replace(config, process_limit=20), _START_30_PROCESSES))
    if data.exists():
        (data / SHARED_SOCKET).parent.mkdir(exist_ok=True)  # a wrapper mounts it
    problems = []
    for setting, limited, script in trials:
        with TemporaryDirectory() as scratch:
            home = Path(scratch).resolve()
            isolation = isolation_for(limited)(config=limited, variables=variables_of(runner), home=home)
            result = Shell(isolation=isolation, area=Area(home, [home]), redactor=Redactor({})).run(script)
        if result.is_over_limit:
            continue
        if result.failure and not result.was_cut_off:
            problems.append(f"{setting} could not be tried ({result.tail[-200:] or result.failure})")
        else:
            problems.append(f"{setting} did not stop a command that exceeded it")
    return problems
