"""The real agent programs, never logged in, with a home of their own that keeps them to loopback.

As a program this installs them from npm. Then it runs a command where nothing but loopback can be reached, and where
no process outlives it, if the system allows namespaces: `python agents.py pytest …`.
"""

import fcntl
import json
import os
import platform
import socket
import struct
import subprocess
import sys
from pathlib import Path

from patience import PATIENCE_S

CACHE = Path(__file__).parents[2] / ".cache" / "agents"
CPU = {"x86_64": "x64", "aarch64": "arm64"}[platform.machine()]
OPENCODE = f"opencode-linux-{CPU}{'-baseline' * (CPU == 'x64')}/bin/opencode"
CODEX = f"@openai/codex-linux-{CPU}/vendor/{platform.machine()}-unknown-linux-musl/bin/codex"
PROGRAMS = {
    "claude": ("@anthropic-ai/claude-code@2.1.332", f"@anthropic-ai/claude-code-linux-{CPU}/claude"),
    "codex": ("@openai/codex@0.171.0", CODEX),
    "opencode": ("opencode-ai@1.18.33", OPENCODE),
    "opencode-1.14": ("opencode-ai@1.14.34", OPENCODE),
    "gemini": ("@google/gemini-cli@0.61.0", "@google/gemini-cli/bundle/gemini.js"),
    "copilot": ("@github/copilot@1.0.102", f"@github/copilot-linux-{CPU}/copilot"),
    "qwen": ("@qwen-code/qwen-code@0.24.4", "@qwen-code/qwen-code/cli-entry.js"),
}
"""Each one's package, and its program there. opencode 1.14 may begin a turn while another one runs in the session."""
ISOLATED = ["unshare", "--map-root-user", "--net", "--pid", "--fork", "--mount-proc", "--kill-child"]
QUIET = """
    CLAUDE_CODE_DISABLE_NONESSENTIAL_TRAFFIC DISABLE_AUTOUPDATER DISABLE_ERROR_REPORTING DISABLE_TELEMETRY
    OPENCODE_DISABLE_AUTOUPDATE OPENCODE_DISABLE_CLAUDE_CODE OPENCODE_DISABLE_DEFAULT_PLUGINS
    OPENCODE_DISABLE_EMBEDDED_WEB_UI OPENCODE_DISABLE_LSP_DOWNLOAD OPENCODE_DISABLE_MODELS_FETCH OPENCODE_DISABLE_SHARE
"""
CODEX_SETTINGS = """
model = "stand-in"
model_provider = "here"
check_for_update_on_startup = false
analytics.enabled = false
model_providers.here = {{ name = "here", base_url = "{model}/v1", wire_api = "responses", env_key = "OPENAI_API_KEY" }}
projects."{shop}".trust_level = "trusted"
[mcp_servers.postroom]
command = "postroom"
args = ["mcp"]
env = {{ POSTROOM_DATA = "{data}" }}
default_tools_approval_mode = "approve"
"""


class Home:
    """A user's home, whose agent programs know this model and this daemon."""

    def __init__(self, folder: Path, model: str, data: Path) -> None:
        self.shop = folder / "shop"
        self.environment = {
            "PATH": f"{folder / 'bin'}:{Path(sys.executable).parent}:{os.environ['PATH']}",
            "HOME": str(folder),
            "LANG": "C.UTF-8",
            "TERM": "xterm-256color",
            "POSTROOM_DATA": str(data),
            "ANTHROPIC_BASE_URL": model,
            "ANTHROPIC_AUTH_TOKEN": "none",
            "OPENAI_API_KEY": "none",
            "OPENAI_BASE_URL": f"{model}/v1",
            "OPENAI_MODEL": "stand-in",
            "GEMINI_API_KEY": "none",
            "GEMINI_MODEL": "gemini-2.5-flash",
            "GOOGLE_GEMINI_BASE_URL": model,
            "COPILOT_PROVIDER_BASE_URL": f"{model}/v1",
            "COPILOT_MODEL": "here",
            "COPILOT_OFFLINE": "true",
            "OPENCODE_MODELS_PATH": str(folder / "models.json"),
            "npm_config_registry": "http://127.0.0.1:9/",  # opencode waits for the real one for more than a minute
            "npm_config_fetch_retries": "0",
            **dict.fromkeys(QUIET.split(), "1"),
        }
        for name, (_, path) in PROGRAMS.items():
            (folder / "bin").mkdir(parents=True, exist_ok=True)
            (folder / "bin" / name).symlink_to(CACHE / name / "node_modules" / path)
        claude = {
            "hasCompletedOnboarding": True,
            "projects": {str(self.shop): {"hasTrustDialogAccepted": True}},
            "mcpServers": {"postroom": {"command": "postroom", "args": ["mcp"], "alwaysLoad": True}},
        }
        provider = {
            "npm": "@ai-sdk/openai-compatible",
            "options": {"baseURL": f"{model}/v1", "apiKey": "none"},
            "models": {
                "stand-in": {
                    "tool_call": True,
                    "modalities": {"input": ["text", "image"], "output": ["text"]},
                    "limit": {"context": 200_000, "output": 8_000},
                }
            },
        }
        opencode = {
            "provider": {"here": provider},
            "enabled_providers": ["here"],
            "model": "here/stand-in",
            "snapshot": False,
            "mcp": {"postroom": {"type": "local", "command": ["postroom", "mcp"]}},
        }
        for file, text in {
            "shop/README.md": "A shop.",
            "models.json": "{}",
            ".claude.json": json.dumps(claude),
            ".codex/config.toml": CODEX_SETTINGS.format(model=model, shop=self.shop, data=data),
            ".config/opencode/opencode.json": json.dumps(opencode),
        }.items():
            (folder / file).parent.mkdir(parents=True, exist_ok=True)
            (folder / file).write_text(text)

    def run(self, command: str) -> str:
        """Run a command of the shell in the shop, and return what it prints."""
        return subprocess.check_output(
            command, shell=True, cwd=self.shop, env=self.environment, text=True, timeout=PATIENCE_S
        )


def install() -> None:
    """Fetch the packages that are missing, and run none of their scripts."""
    for name, (package, path) in PROGRAMS.items():
        if not (CACHE / name / "node_modules" / path).exists():
            (CACHE / name).mkdir(parents=True, exist_ok=True)
            command = ["npm", "install", "--prefix=.", "--ignore-scripts", "--no-audit", "--no-fund", package]
            subprocess.run(command, cwd=CACHE / name, check=True, timeout=600)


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
