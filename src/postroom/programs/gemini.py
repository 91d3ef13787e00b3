"""Gemini CLI, run as `gemini --acp`."""

import json
import os
from collections.abc import Iterator
from pathlib import Path

from postroom.known_programs.gemini import API, LOGIN
from postroom.programs.acp.program import AcpProgram
from postroom.programs.events import Event, read_json, read_jsonc
from postroom.programs.model import Account
from postroom.programs.profile_builder import HostEnvironment, ProfileBuilder


class Gemini(AcpProgram):
    """Google's Gemini CLI."""

    def before_resuming(self, session: str) -> None:
        """Give the conversation's file an old date, and delete its empty namesakes.

        Loading starts an empty file for the conversation, named after the present minute.
        That erases the conversation if it began in this minute, and the next start deletes both files as empty.
        """
        chats = _settings_folder(HostEnvironment(os.environ)) / "tmp"
        if files := sorted(chats.glob(f"*/chats/session-*-{session[:8]}.jsonl"), key=lambda file: file.name):
            for empty in files[1:]:
                empty.unlink()
            files[0].rename(files[0].with_name(f"session-1970-01-01T00-00-{session[:8]}.jsonl"))

    def before_opening(self, session: str) -> None:
        self.before_resuming(session)

    def _find_accounts(self, host: HostEnvironment) -> Iterator[Account]:
        """Go by the login method that the user has chosen, which wins over any variable."""
        folder = _settings_folder(host)
        method = _login_method(read_jsonc(folder / "settings.json"))
        if method == "vertex-ai":
            project = host.variables.get("GOOGLE_CLOUD_PROJECT", "")
            yield Account(description="Google Vertex AI, billed by use", identity=(method, project))
        elif method != "oauth-personal":
            yield from host.key_accounts(*API.key_variables, url_variable=API.url_variable)
        user = read_json(folder / "google_accounts.json")["active"].text if method == "oauth-personal" else ""
        yield Account.of_login(folder, "Google account", user)

    def _configure_sandbox(self, builder: ProfileBuilder) -> None:
        user = read_jsonc(_settings_folder(builder.host) / "settings.json")
        method = _login_method(user)
        may_use_key = method in ("", "gemini-api-key", "gateway")
        if may_use_key and builder.relay_variables(API.name, API.url_variable, API.url, API.key_variables):
            method = "gemini-api-key"
        elif method != "vertex-ai":
            method = "oauth-personal"
            builder.reaches_model = builder.is_logged_in
            builder.allow_urls(API.name, *LOGIN.urls)
        settings = user.pick("model") | {
            "security": {"auth": {"selectedType": method}},
            "tools": user["tools"].pick("exclude"),
            "general": {"enableAutoUpdate": False, "enableAutoUpdateNotification": False},
            "privacy": {"usageStatisticsEnabled": False},
        }
        builder.files[".gemini/settings.json"] = json.dumps(settings)


def _settings_folder(host: HostEnvironment) -> Path:
    return host.path("GEMINI_CLI_HOME", "") / ".gemini"


def _login_method(settings: Event) -> str:
    return settings["security"]["auth"]["selectedType"].text
