"""What a runner allows, in words for the agent and for people."""

from postroom.core.settings import Runner
from postroom.runners.lineup import program_of, variants


def describe_permissions(runner: Runner) -> str:
    """Say what the agent may do without asking."""
    if runner.sandbox:
        hosts = ", ".join(["its model", *runner.allow_hosts])
        return f"everything inside the sandbox, which shows the workspace and reaches only {hosts}"
    permissions = program_of(variants(runner)[0]).permissions()
    return f"{permissions}, inside {runner.wrapper[0]}" if runner.wrapper else permissions
