"""Start a runner's programs once, since one that is on the PATH may still not work. No model is asked."""

import shutil
import subprocess
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from postroom.checking.preview.api import find_browsers
from postroom.core.exits import describe_exit
from postroom.core.settings import Runner
from postroom.programs.accounts import variables_of
from postroom.programs.variants import name_of, program_of, variants
from postroom.sandbox import bubblewrap
from postroom.sandbox.isolation import Area
from postroom.sandbox.kinds import isolation_for
from postroom.sandbox.profile import SandboxProfile
from postroom.unattended.runners.configuration.variants import config_of

TIMEOUT_S = 30


def find_agent_obstacles(runner: Runner, data: Path) -> list[str]:
    """Return a sentence for each known agent program that is installed, and cannot work."""
    obstacles = []
    for variant in variants(runner):
        program = program_of(variant)
        if variant.wrapper or not program.is_known:
            continue
        if not shutil.which(variant.program, path=variables_of(variant).get("PATH")):
            continue  # which is reported elsewhere
        name = name_of(variant.program)
        failure = _try_command([variant.program, "--version"], variant, data)
        if failure:
            place = " in the sandbox" if variant.sandbox else ""
            obstacles.append(f"{name} does not start{place} ({failure}). Install it again, or choose another program.")
            continue
        probe = None if variant.sandbox else program.own_sandbox_probe()
        if probe:
            failure = _try_command(probe, variant, data)
            if "bwrap:" in failure:  # an older release may not know the probe
                obstacles.append(
                    f"{name} cannot run commands, since its own sandbox does not start ({failure}). "
                    f"{bubblewrap.describe_remedy()}. Or turn that sandbox off in the runner's `arguments`."
                )
    return obstacles


def find_browser_obstacle(runner: Runner, data: Path) -> str:
    """Return why none of the installed browsers starts in the sandbox, as a Snap does not, or ""."""
    obstacles = []
    for browser in find_browsers(variables_of(runner)):
        failure = _try_command([browser, "--version"], runner, data)
        if not failure:
            return ""
        obstacles.append(f"{browser} does not start in the sandbox ({failure})")
    return "; ".join(obstacles)


def _try_command(command: list[str], runner: Runner, data: Path) -> str:
    """Run a command where the runner would, and return why it fails, or ""."""
    config = config_of(runner, data.resolve(), private=[]).sandbox_config
    if config.sandbox and bubblewrap.find_obstacle():  # which is not the command's fault
        config = replace(config, sandbox=False)
    with TemporaryDirectory() as scratch:
        home = Path(scratch)
        isolation = isolation_for(config)(config=config, variables=variables_of(runner), home=home)
        try:
            with isolation.enter(Area(home), home, SandboxProfile(command=command)) as launch:
                process = subprocess.run(
                    [*launch.prefix, *command],
                    cwd=home,
                    env=launch.variables,
                    pass_fds=launch.descriptors,
                    stdin=subprocess.DEVNULL,
                    capture_output=True,
                    errors="replace",
                    timeout=TIMEOUT_S,
                )
        except subprocess.TimeoutExpired:
            return f"no answer in {TIMEOUT_S} s"
        except OSError as error:
            return str(error)
    if not process.returncode:
        return ""
    output = " ".join((process.stderr or process.stdout).split())
    return output[-300:] or describe_exit(process.returncode)
