"""What a runner allows, in words for the agent and for people."""

from postroom.core.settings import Runner
from postroom.runners.lineup import program_of, variants


def describe_permissions(runner: Runner, *, before_trial: bool = False) -> str:
    """Say what the agent may do without asking. A trial adds hosts."""
    if runner.sandbox:
        hosts = ", ".join(["its model", *runner.allow_hosts])
        hosts += " and the hosts that setup and tests contact in the trial, such as package registries" * before_trial
        return f"everything inside the sandbox, which shows the workspace and reaches only {hosts}"
    permissions = program_of(variants(runner)[0]).permissions()
    return f"{permissions}, inside {runner.wrapper[0]}" if runner.wrapper else permissions
