"""Read the entry of an MCP server in each program's format."""

import re
import shutil
from dataclasses import replace
from pathlib import Path
from urllib.parse import urlsplit

from postroom.programs import opencode_settings
from postroom.programs.events import Event
from postroom.programs.personal.model import McpServer
from postroom.programs.profile_builder import HostEnvironment

_CLAUDE_REFERENCE = re.compile(r"\$\{(\w+)(?::-([^}]*))?\}")
_SHELL_REFERENCE = re.compile(r"\$\{?([A-Za-z_]\w*)")
_OPENCODE_REFERENCE = re.compile(r"\{env:([^}]+)\}")


class ServerReader:
    """Reads one entry, and notes the variables that it refers to."""

    def __init__(self, name: str, host: HostEnvironment, clone: Path | None) -> None:
        """Pass the `clone` if the entry is only for that. Others start in the home, away from any branch's code."""
        self._host = host
        self._server = McpServer(name=name, folder=clone or host.home, is_for_clone=bool(clone))
        self._references: list[str] = []
        self._problem = ""

    def read_claude(self, entry: Event, clone: Path) -> McpServer:
        def expand(value: Event) -> str:
            return _CLAUDE_REFERENCE.sub(lambda match: self._look_up(match[1], default=match[2]), value.text)

        helper = entry["headersHelper"].text
        self._references += [name for name in _SHELL_REFERENCE.findall(helper) if not name.startswith("CLAUDE_")]
        variables = self._host.pick(self._references)  # the run's other variables lack these
        variables |= {name: expand(value) for name, value in entry["env"].members.items()}
        server = replace(
            self._server,
            command=[expand(word) for word in (entry["command"], *entry["args"].items)],
            variables={"CLAUDE_PROJECT_DIR": str(clone), **variables},
            url=expand(entry["url"]),
            headers={name: expand(value) for name, value in entry["headers"].members.items()},
            headers_helper=helper,
            is_sse=entry["type"].text == "sse",
            options=entry.pick("alwaysLoad", "timeout"),
        )
        return self._finish(server)

    def read_codex(self, entry: Event) -> McpServer:
        variables = {}
        for item in entry["env_vars"].items:
            name = item.text or item["name"].text
            if value := self._look_up(name, default=""):
                variables[name] = value
        headers = {name: value.text for name, value in entry["http_headers"].members.items()}
        for name, variable in entry["env_http_headers"].members.items():
            if value := self._look_up(variable.text, default=""):
                headers[name] = value
        if name := entry["bearer_token_env_var"].text:
            headers["Authorization"] = f"Bearer {self._look_up(name)}"
        server = replace(
            self._server,
            folder=self._server.folder / entry["cwd"].text,
            command=[word.text for word in (entry["command"], *entry["args"].items)],
            variables=variables | {name: value.text for name, value in entry["env"].members.items()},
            url=entry["url"].text,
            headers=headers,
            options=entry.pick("startup_timeout_sec", "tool_timeout_sec"),
        )
        return self._finish(server)

    def read_opencode(self, entry: Event) -> McpServer:
        def expand(value: Event) -> str:
            self._references += _OPENCODE_REFERENCE.findall(value.text)
            try:
                return opencode_settings.expand(value.text, self._host)
            except ValueError as error:
                self._problem = str(error)
                return ""

        url = expand(entry["url"])
        server = replace(
            self._server,
            folder=self._server.folder / expand(entry["cwd"]),
            command=[expand(word) for word in entry["command"].items],
            variables={name: expand(value) for name, value in entry["environment"].members.items()},
            url=url,
            headers={name: expand(value) for name, value in entry["headers"].members.items()},
            is_sse=urlsplit(url).path.endswith("/sse"),  # opencode's settings do not name the transport
            options=entry.pick("timeout"),
        )
        return self._finish(server)

    def _look_up(self, name: str, *, default: str | None = None) -> str:
        self._references.append(name)
        value = self._host.variables.get(name, default)
        if value is None:
            self._problem = f"it needs the variable {name}, which is not set"
        return value or ""

    def _finish(self, server: McpServer) -> McpServer:
        return replace(server, references=self._references, problem=self._problem or self._find_missing(server))

    def _find_missing(self, server: McpServer) -> str:
        if server.url:
            return ""
        if not any(server.command[:1]):
            return "its settings have neither a command nor a URL"
        executable = server.command[0]
        search_path = server.variables.get("PATH") or self._host.variables.get("PATH")
        if shutil.which(server.folder / executable if "/" in executable else executable, path=search_path):
            return ""
        return "its command was not found"  # a mistyped one may include a secret argument
