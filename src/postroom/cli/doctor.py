"""`postroom doctor`: look for what is wrong, and show the commands that fix it."""

import json
import os
import shlex
import shutil
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from datetime import UTC, datetime
from threading import Thread
from typing import TYPE_CHECKING, NamedTuple

import click

from postroom.cli import output
from postroom.cli.command import BadSettings, Command
from postroom.cli.first_steps import advising_init, is_first_use
from postroom.cli.polls import summarize
from postroom.cli.runner import list_visible_runners
from postroom.core.address import data_folder, find_daemon
from postroom.core.request import call
from postroom.core.version import RESTART_DAEMON, VERSION, find_mismatch
from postroom.terminal.setup.agent_programs import GONE, PROGRAMS, describe, server

if TYPE_CHECKING:
    from postroom.core.settings import Runner
    from postroom.unattended.onboarding.remarks import Remark

DEADLINE_S = 60.0
"""How long a check may take. Some start programs, which is slow on a busy machine."""
HANGS_AFTER_S = 10.0
"""How long the daemon may take to say that it runs."""
LEAST_FREE_GIB = 1
MOST_APART_S = 60
SET_CLOCK = "timedatectl set-ntp true"


class Finding(NamedTuple):
    """What a check has found."""

    check: str
    ok: bool
    what: str
    fix: str = ""
    """A command that helps if it is not ok, or has a warning."""
    warns: bool = False
    """Whether it works, but deserves attention. That does not change the exit code."""
    tried: bool = True
    """False for what is only configured, and so gets no tick."""


def daemon() -> Iterator[Finding]:
    """Ask whether the daemon runs. Any caller may."""
    with advising_init():
        call("GET", "/health")
    yield Finding("daemon", True, f"it answers at {find_daemon().url}")


def status() -> Iterator[Finding]:
    """Ask the daemon how it is, and what is stuck."""
    said = call("GET", "/v1/status")
    mismatch = find_mismatch(said["version"], they="the daemon", we="this command")
    yield Finding("version", not mismatch, mismatch or f"daemon and command are both {VERSION}", RESTART_DAEMON)
    yield Finding("database", not said["fault"], said["fault"] or "it can be read and written", "postroom config")
    apart = abs((datetime.now(UTC) - datetime.fromisoformat(said["now"])).total_seconds())
    yield Finding("clock", apart < MOST_APART_S, f"this machine and the database differ by {apart:.0f} s", SET_CLOCK)
    for problem in said["problems"]:
        yield Finding("work", False, f"{problem['what']}: {problem['why']}", problem["fix"])
    for line in summarize([each for each in said.get("polls", []) if not each["failures"]]).values():
        yield Finding("polling", True, line)
    if not said["problems"]:
        yield Finding("work", True, "nothing is stuck")


def sources() -> Iterator[Finding]:
    """Look at who sends webhooks. `status` already names those that were refused."""
    refusals = call("GET", "/v1/refusals")
    for source in call("GET", "/v1/sources"):
        name, last = source["name"], source["last"]
        since = last["received_at"] if last else ""
        refused = [each["reason"] for each in refusals if each["source"] == name and each["received_at"] > since]
        if refused and all("it was signed" in reason for reason in refused):
            what = f"{name} seems to send only old webhooks: is this machine's clock right?"
            yield Finding("sources", False, what, SET_CLOCK)
        elif last:
            yield Finding("sources", True, f"{name} has sent something {output.ago(since)}")
        elif not (refused or source.get("polls")):
            allowed = ", and its ALLOWED_HOST_LIST" if source["provider"] in ("gitea", "forgejo") else ""
            fix = f"postroom source test {name} # if that works, look at the provider's settings{allowed}"
            yield Finding("sources", False, f"{name} has never sent anything", fix)


def runners() -> Iterator[Finding]:
    """Say what the agents may do that start by themselves."""
    for runner in call("GET", "/v1/runners"):
        yield Finding("runners", True, f"what {runner['name']} may do without asking: {runner['permissions']}")
        for each in runner.get("programs", ())[1:]:
            if each["permissions"] != runner["permissions"] and not each["fault"]:
                yield Finding("runners", True, f"{runner['name']}, with {each['label']}: {each['permissions']}")


def accounts() -> Iterator[Finding]:
    """Say who pays for each program, by the daemon's variables."""
    for runner in call("GET", "/v1/runners"):
        for each in runner.get("programs", ()) if runner["name"] == runner["runner"] else ():
            if not each["fault"]:  # `status` names it
                yield _judge_account(runner["name"], each["label"], each["account"], each["unasked_key"])


def accounts_from_here() -> Iterator[Finding]:
    """Say who would pay if the daemon were started in this terminal."""
    from postroom.programs.accounts import account_of, find_unasked_key
    from postroom.programs.variants import label_of, variants

    for runner in _configured_runners():
        for position, each in enumerate(variants(runner)):
            account, label = account_of(each, data_folder()), label_of(each, position)
            if "/" in each.program or each.wrapper or shutil.which(each.program):
                yield _judge_account(runner.name, label, account.description, find_unasked_key(each, account))
            else:
                yield Finding("accounts", False, f"{runner.name}: {label} is not on the PATH", "postroom config")


def programs() -> Iterator[Finding]:
    """Start each runner's agent programs."""
    for runner in _configured_runners():
        from postroom.unattended.onboarding.startup import find_agent_obstacles

        for obstacle in find_agent_obstacles(runner, data_folder()):
            yield Finding("programs", False, f"{runner.name}: {obstacle}", "postroom doctor # once that is fixed")


def personal() -> Iterator[Finding]:
    """Name the user's instructions, skills and MCP servers that reach each runner's agent, and those that do not."""
    for runner in _configured_runners():
        from postroom.unattended.onboarding.personal import examine

        for remark in examine(runner):
            yield _from_remark("personal", runner, remark)


def registries() -> Iterator[Finding]:
    """Name the logins for private registries that each runner is to use."""
    for runner in _configured_runners():
        from postroom.unattended.onboarding.registries import examine

        for remark in examine(runner):
            yield _from_remark("registry", runner, remark)


def _from_remark(check: str, runner: "Runner", remark: "Remark") -> Finding:
    return Finding(check, True, f"{runner.name}: {remark.text}", remark.fix, warns=bool(remark.fix), tried=remark.tried)


def _judge_account(runner: str, label: str, account: str, unasked_key: str | None) -> Finding:
    what = f"{runner}: {label} uses {account}" + ", although there is a subscription" * bool(unasked_key)
    fix = (
        f'postroom init --update # or set environment = {{ {unasked_key} = "" }} to use the subscription, '
        f'or "env:{unasked_key}" to keep the key'
    )
    return Finding("accounts", not unasked_key, what, fix)


def disk() -> Iterator[Finding]:
    """Look for room for the database."""
    folder = data_folder()
    free = shutil.disk_usage(folder).free / 2**30
    yield Finding("disk", free > LEAST_FREE_GIB, f"{free:.1f} GiB are free in {folder}", f"du -sh {folder}/*")


def privacy() -> Iterator[Finding]:
    """Look whether others can read the database or the admin's token."""
    folder = data_folder()
    is_private = not folder.stat().st_mode & 0o077
    what = f"{'only you' if is_private else 'other users'} can read {folder}"
    yield Finding("privacy", is_private, what, shlex.join(["chmod", "700", str(folder)]))


def _configured_runners() -> list["Runner"]:
    """`check_settings` names a mistake in the file."""
    from postroom.cli.settings import load_settings
    from postroom.core.machine_limits import MachineLimits

    with suppress(BadSettings):
        settings = load_settings({})
        return [MachineLimits.of(settings).apply_to(runner) for runner in settings.runner]
    return []


def _needs_no_interactive_agent() -> bool:
    """A new user is sent to `init`, whose runners need neither `postroom setup` nor tmux."""
    return bool(is_first_use() or list_visible_runners() or _configured_runners())


def checks() -> Iterator[Finding]:
    """Look for work that no check would test, for missing services and tools, and read each `.postroom.toml`."""
    for runner in _configured_runners():
        from postroom.unattended.runners.configuration.gaps import find_gaps

        for gap in find_gaps(runner, data_folder()):
            yield Finding("checks", not gap.stops_runs, gap.what, gap.fix, warns=not gap.stops_runs)


def sandbox() -> Iterator[Finding]:
    """Start each runner's sandbox, and look at the boundary from inside."""
    runners = _configured_runners()
    for runner in runners:
        if runner.sandbox:
            from postroom.cli.sandbox_check import inspect

            yield Finding("sandbox", *inspect(runner))
        if runner.preview:
            yield _judge_preview(runner)


def limits() -> Iterator[Finding]:
    """Exceed a small limit on memory and one on processes, where each runner runs its commands."""
    for runner in _configured_runners():
        yield _judge_limits(runner)


def _judge_limits(runner: "Runner") -> Finding:
    from postroom.core.machine_limits import Capacity
    from postroom.unattended.onboarding.limits import find_unenforced

    values = runner.model_dump(include={"memory_limit_gb", "process_limit"}, exclude_none=True)
    if not values:
        offer = "`memory_limit_gb` and `process_limit` keep a run from exhausting this machine"
        return Finding("limits", True, f"optional for {runner.name}: {offer}")
    if problems := find_unenforced(runner, data_folder()):
        fix = f"postroom runner try {runner.name}"
        if runner.wrapper:
            fix = "postroom config # if the wrapper starts a container, move the limits into its options"
        return Finding("limits", False, f"{runner.name}: {'; '.join(problems)}", fix)
    settings = " and ".join(f"{name} = {value:g}" for name, value in values.items())
    what = f"{runner.name} has {settings}; a command over a small test limit was stopped"
    machine_gb = Capacity.read().memory_gb
    allowed_gb = (runner.memory_limit_gb or 0) * runner.at_once
    if allowed_gb > machine_gb:
        what += f", but its runs may take {allowed_gb:g} GB together, and this machine has {machine_gb:.1f} GB"
        return Finding("limits", True, what, "postroom config # lower memory_limit_gb or at_once", warns=True)
    return Finding("limits", True, what)


def _judge_preview(runner: "Runner") -> Finding:
    from postroom.checking.preview.api import find_obstacle
    from postroom.unattended.onboarding.startup import find_browser_obstacle

    obstacle = find_obstacle(sandbox=runner.sandbox, variables=os.environ)
    obstacle = obstacle or find_browser_obstacle(runner, data_folder())
    fix = "postroom init --update"
    if runner.sandbox:
        fix = "sudo apt install chromium # on Ubuntu that is a Snap, so install Google Chrome's .deb instead"
    seen = f"the browser starts; `postroom runner try {runner.name}` tries the application and its login"
    return Finding("preview", not obstacle, f"{runner.name}: {obstacle or seen}", fix)


def agents() -> Iterator[Finding]:
    """Look for agent programs that start a postroom which is gone, or that could be connected if none is."""
    known = {name: describe(program) for name, program in PROGRAMS.items()}
    connected = [name for name, status in known.items() if status == "connected"]
    is_enough = connected or _needs_no_interactive_agent()
    wrong = [name for name, status in known.items() if status == GONE or (status == "not connected" and not is_enough)]
    for name in wrong[:1]:
        other = " # or, for labelled issues: postroom init" * (known[name] != GONE)
        yield Finding("agents", False, f"{PROGRAMS[name].title} is {known[name]}", f"postroom setup {name}{other}")
    if not wrong:
        none = "none is connected, and runners do not need one" if is_enough else "none is connected or installed"
        yield Finding("agents", True, f"connected: {', '.join(connected)}" if connected else none)
    for name in connected:
        if PROGRAMS[name].lacks_edit_hook():
            what = f"{PROGRAMS[name].title} has no edit hook, so it is not warned of reserved files"
            yield Finding("hooks", False, what, f"postroom setup {name}")


def mcp() -> Iterator[Finding]:
    """Start `postroom mcp` as agent programs do."""
    client = {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": {"name": "doctor", "version": "1"}}
    line = json.dumps({"jsonrpc": "2.0", "id": 1, "method": "initialize", "params": client})
    done = subprocess.run(server(), input=line, capture_output=True, text=True, timeout=DEADLINE_S)
    ok = '"serverInfo"' in done.stdout
    silence = f"it ended with exit code {done.returncode} and no answer, as when the daemon is busy or just starting"
    reason = done.stdout.strip() or done.stderr.strip() or silence
    what = "`postroom mcp` answers" if ok else f"`postroom mcp` fails: {reason}"
    yield Finding("mcp", ok, what, "postroom mcp")


def tmux() -> Iterator[Finding]:
    """Look for tmux, in which agents get messages while they run."""
    ok = shutil.which("tmux") is not None
    what = "it is installed" if ok else "it is not installed, so agents get messages only when they ask"
    yield Finding(
        "tmux",
        ok or _needs_no_interactive_agent(),
        what,
        f"{'brew' if sys.platform == 'darwin' else 'sudo apt'} install tmux",
    )


def check_settings(*, resolve_secrets: bool) -> Iterator[Finding]:
    """Validate the settings files as the daemon does at startup."""
    from postroom.cli.settings import find_settings_file
    from postroom.core.settings_loader import load
    from postroom.mail.delivery.programs import load_programs
    from postroom.sources.settings_file import load_settings_file

    file = find_settings_file()
    try:
        sources = load_settings_file(file, resolve_secrets=resolve_secrets).sources
        load_programs(load({}).data / "programs.toml")
    except ValueError as error:
        for mistake in str(error).splitlines():
            yield Finding("settings", False, mistake, "postroom doctor # after you have corrected it")
    else:
        if file.exists():
            yield Finding("settings", True, f"{file} is valid")
        hosts = [each for each in sources.values() if each.is_forge and each.publish]
        if deaf := ", ".join(each.name for each in hosts if not each.responds):
            yield Finding(
                "settings",
                True,
                f'optional for {deaf}: respond_to = "comments" lets the agent receive comments on issues',
            )


Check = Callable[[], Iterator[Finding]]


def examine(*checks: Check, limit_s: float = DEADLINE_S, fix_if_late: str = "postroom doctor") -> list[Finding]:
    """Run checks side by side. One that hangs or breaks says so, and stops no other."""
    found: dict[Check, list[Finding]] = {}

    def run(check: Check) -> None:
        try:
            found[check] = list(check())
        except Exception as error:
            fix = getattr(error, "hint", None) or "postroom status"
            found[check] = [Finding(check.__name__, False, _explain(error), fix)]

    threads = [Thread(target=run, args=(check,), daemon=True) for check in checks]
    for thread in threads:
        thread.start()
    end = time.monotonic() + limit_s
    for thread in threads:
        thread.join(max(0, end - time.monotonic()))
    late = (False, f"no answer in {limit_s:.0f} s", fix_if_late)
    return [finding for check in checks for finding in found.get(check, [Finding(check.__name__, *late)])]


def _explain(error: BaseException) -> str:
    """Some errors have no text, and that of a group only counts its members."""
    if isinstance(error, BaseExceptionGroup):
        return "; ".join(map(_explain, error.exceptions))
    return str(error).strip() or type(error).__name__


@click.command(cls=Command)
def doctor() -> int:
    """Find what is wrong, and show how to fix it.

    Checks the daemon, database, settings files, webhook sources and agent programs.
    The exit code is 1 if a check fails, and 3 if the daemon is unreachable.
    """
    findings, code = diagnose()
    rows = [finding._asdict() | {"fix": finding.fix * (finding.warns or not finding.ok)} for finding in findings]
    output.answer(rows, "\n".join(map(_describe, findings)))
    return code


def diagnose() -> tuple[list[Finding], int]:
    """Run all checks, and return their findings and the exit code."""
    restart = "postroom serve # after you have ended the daemon that hangs"
    findings = examine(daemon, limit_s=HANGS_AFTER_S, fix_if_late=restart)
    is_up = findings[0].ok
    chosen = [status, sources, runners, accounts, mcp] if is_up else [accounts_from_here]
    chosen += [disk, privacy] * data_folder().exists()
    findings += examine(*chosen, programs, personal, registries, agents, tmux, sandbox, limits, checks)
    # A running daemon has its own environment, and reports missing secrets in its status.
    findings += check_settings(resolve_secrets=not is_up)
    wrong = sum(not finding.ok for finding in findings)
    return findings, (1 if is_up else 3) if wrong else 0


def _describe(finding: Finding) -> str:
    mark = click.style("✓", fg="green") if finding.ok else click.style("✗", fg="red", bold=True)
    if not finding.tried:
        mark = "?"
    mark = click.style("!", fg="yellow", bold=True) if finding.warns else mark
    fix = f"\n{'fix: ':>17}{output.clean(finding.fix)}" if finding.fix and (finding.warns or not finding.ok) else ""
    return f"{mark} {finding.check:9} {output.clean(finding.what)}{fix}"
