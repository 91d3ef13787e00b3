"""The real agent programs, never logged in, with a home of their own that keeps them to loopback."""

import json
import os
import subprocess
import sys
from pathlib import Path

from agent_programs import CACHE, PROGRAMS
from patience import PATIENCE_S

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
