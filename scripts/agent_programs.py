"""`agent_programs.py COMMAND…`: install the real agent programs from npm, and run a command that tests them.

If the system allows namespaces, the command can reach nothing but loopback, and no process outlives it.
"""

import fcntl
import os
import platform
import socket
import struct
import subprocess
import sys
from pathlib import Path

CACHE = Path(__file__).parents[1] / ".cache" / "agents"
CPU = {"x86_64": "x64", "aarch64": "arm64"}[platform.machine()]
OPENCODE = f"opencode-linux-{CPU}{'-baseline' * (CPU == 'x64')}/bin/opencode"
CODEX = f"@openai/codex-linux-{CPU}/vendor/{platform.machine()}-unknown-linux-musl/bin/codex"
PROGRAMS = {
    "claude": ("@anthropic-ai/claude-code@2.1.358", f"@anthropic-ai/claude-code-linux-{CPU}/claude"),
    "codex": ("@openai/codex@0.177.4", CODEX),
    "opencode": ("opencode-ai@1.19.5", OPENCODE),
    "opencode-1.14": ("opencode-ai@1.14.34", OPENCODE),
    "gemini": ("@google/gemini-cli@0.72.0", "@google/gemini-cli/bundle/gemini.js"),
    "copilot": ("@github/copilot@1.0.102", f"@github/copilot-linux-{CPU}/copilot"),
    "qwen": ("@qwen-code/qwen-code@0.35.1", "@qwen-code/qwen-code/cli-entry.js"),
}
"""Each one's package, and its program there. opencode 1.14 may begin a turn while another one runs in the session."""
ISOLATED = ["unshare", "--map-root-user", "--net", "--pid", "--fork", "--mount-proc", "--kill-child"]


def install() -> None:
    """Fetch the packages that are missing or outdated, and run none of their scripts."""
    for name, (package, _) in PROGRAMS.items():
        installed = CACHE / name / "installed.txt"
        if installed.exists() and installed.read_text() == package:
            continue
        (CACHE / name).mkdir(parents=True, exist_ok=True)
        command = ["npm", "install", "--prefix=.", "--ignore-scripts", "--no-audit", "--no-fund", package]
        subprocess.run(command, cwd=CACHE / name, check=True, timeout=600)
        installed.write_text(package)


def raise_loopback() -> None:
    """Let the loopback interface of a new network namespace work."""
    with socket.socket() as any_socket:
        request = struct.pack("16sh22x", b"lo", 0)
        _, flags = struct.unpack("16sh22x", fcntl.ioctl(any_socket, 0x8913, request))  # SIOCGIFFLAGS
        fcntl.ioctl(any_socket, 0x8914, struct.pack("16sh22x", b"lo", flags | 1))  # SIOCSIFFLAGS, IFF_UP


if __name__ == "__main__":
    command = sys.argv[1:]
    if command[0] == "isolated":
        raise_loopback()
        os.execvp(command[1], command[1:])
    install()
    if subprocess.run([*ISOLATED, "true"], capture_output=True).returncode == 0:
        command = [*ISOLATED, sys.executable, __file__, "isolated", *command]
    else:
        print("No namespaces here: only their settings keep the agent programs to loopback.", file=sys.stderr)
    os.execvp(command[0], command)
