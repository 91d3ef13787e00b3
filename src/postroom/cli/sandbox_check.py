"""For `doctor`: start a runner's sandbox, and try from inside what must be impossible."""

import os
import socket
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from postroom.cli.settings import load_settings
from postroom.core.settings import Runner
from postroom.sandbox.boundary import Sandbox
from postroom.sandbox.bubblewrap import PROBE_TIMEOUT_S, find_obstacle
from postroom.sandbox.isolation import Area
from postroom.unattended.onboarding import sandboxing
from postroom.unattended.runners.configuration.variants import config_of

PROBE = """
import os, socket, sys
port, proxy = int(sys.argv[1]), int(os.environ["HTTPS_PROXY"].rpartition(":")[2])
print(*(path for path in sys.argv[2:] if os.path.isdir(path) or os.path.isfile(path)), sep="\\n")
if socket.socket().connect_ex(("127.0.0.1", port)) == 0:
    print("this machine's loopback")
with socket.create_connection(("127.0.0.1", proxy)) as connection:
    connection.sendall(f"CONNECT 127.0.0.1:{port} HTTP/1.1\\r\\n\\r\\n".encode())
    if b" 403 " not in connection.recv(100):
        print("an unlisted host")
"""


def inspect(runner: Runner) -> tuple[bool, str, str]:
    """Return whether the boundary holds, what was seen, and the fix."""
    settings, fix = load_settings({}), f"postroom runner try {runner.name}"
    if obstacle := find_obstacle():
        return False, f"{runner.name}: {obstacle}", fix
    private = [settings.token_file, settings.config, runner.repository / ".git/config", Path.home() / ".ssh"]
    with TemporaryDirectory() as home, socket.create_server(("127.0.0.1", 0)) as unlisted:
        config = config_of(runner, settings.data.resolve(), private=[str(settings.config)])
        box = Sandbox(config=config.sandbox_config, variables=dict(os.environ), home=Path(home))
        arguments = [str(unlisted.getsockname()[1]), *(str(each.absolute()) for each in private)]
        with box.enter(Area(Path(home)), Path(home)) as (prefix, variables, descriptors, *_):
            command = [*prefix, os.path.realpath(sys.executable), "-I", "-S", "-c", PROBE, *arguments]
            done = subprocess.run(
                command, env=variables, pass_fds=descriptors, capture_output=True, text=True, timeout=PROBE_TIMEOUT_S
            )
    if done.returncode:
        reason = done.stderr.strip()[-300:] or f"exit code {done.returncode}"
        return False, f"the sandbox of {runner.name} does not start: {reason}", fix
    if leaks := done.stdout.strip().splitlines():
        return False, f"the sandbox of {runner.name} can reach {', '.join(leaks)}", "postroom config"
    hint = _advise(runner, settings.data)
    return (
        True,
        f"the sandbox of {runner.name} starts, and cannot reach your files, the daemon's files or other hosts{hint}",
        "",
    )


def _advise(runner: Runner, data: Path) -> str:
    remedies = sandboxing.list_logins(runner, data)
    return (
        f"; unless the daemon has an API key, run {' and '.join(f'`{each}`' for each in remedies)}" if remedies else ""
    )
