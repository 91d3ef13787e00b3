"""opencode, run as `opencode run --format json`."""

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from postroom.programs import mail, opencode_settings
from postroom.programs.arguments import option_value
from postroom.programs.base import LONG_TOOL_TIMEOUT_S, MCP_COMMAND, MCP_VARIABLES, Program
from postroom.programs.events import Event, describe_call
from postroom.programs.model import Account, Denial, EntryKind, TranscriptEntry, Trouble, TroubleKind, Usage
from postroom.programs.opencode_settings import CONFIG
from postroom.programs.parser import ESTIMATE_MARGIN, MAX_TAIL, Parser
from postroom.programs.profile_builder import HostEnvironment, ProfileBuilder
from postroom.programs.trouble import classify
from postroom.sandbox.model import Invocation

REJECTED = re.compile(r"!\s+permission requested: ([\w-]+) \((.*?)(?:\); auto-rejecting)?$")
STREAM_ERROR = re.compile(
    r'timestamp=\S+ level=ERROR \S+ message="stream error" .*? session\.id=(?P<session>\S+) small=false'
    r' .*?error\.error="(?:AI_\w+: )?(?P<message>(?:[^"\\]|\\.)*)'
)
"""The log line for a failed model request. `small=true` marks side requests, such as for the title."""
SERVER_ERROR = re.compile(r'timestamp=\S+ level=ERROR \S+ message=failed ref=\S+ error="((?:[^"\\]|\\.)*)')
"""The log line with the cause of an error event that only says "Unexpected server error"."""
EXHAUSTED = re.compile(r"usage.limit|quota|credit", re.IGNORECASE)
MAX_RETRIES = 5
FIRST_STEP_USD = 0.05
"""Assumed until a step has a cost, so that a turn which is killed in its first tool call still counts."""


class OpencodeParser(Parser):
    """Reads opencode's events and its error log."""

    def __init__(self, *, spent: Usage) -> None:
        super().__init__(spent=spent)
        self._retries = 0
        self._sessions_in_a_step: set[str] = set()
        self._last_step_usd = FIRST_STEP_USD

    def _read_event(self, event: Event) -> bool:
        part = event["part"]
        match event["type"].text:
            case "step_start":
                self._count_step(part, has_finished=False)
                self._turn_ended = False
                self._error = ""
                self._retries = 0
                self.trouble = None
                self._suspected = None
            case "text":
                self._message = part["text"].text or self._message
            case "step_finish":
                self._turn_ended = part["reason"].text == "stop"
                self._count_step(part, has_finished=True)
            case "error":
                logged = self._error if event["error"]["data"]["ref"] else ""
                self._turn_ended = False
                self._error = logged or _describe_error(event["error"])
                self.trouble = classify(self._error)
                self._suspected = self.trouble
            case "subagent_step":  # from Postroom's plugin
                self._count_step(part, has_finished=part["type"].text != "step-start")
                self._retries = 0
                return True
            case "tool_use" | "reasoning":
                pass
            case _:
                return False
        self._set_session(event["sessionID"])
        return True

    def _count_step(self, step: Event, *, has_finished: bool) -> None:
        """A request is reported only when its tools have ended. Until then, assume the cost of the one before."""
        if has_finished:
            usage = _step_usage(step)
            self.usage += usage
            self._last_step_usd = usage.cost_usd or 0
            self._sessions_in_a_step.discard(step["sessionID"].text)
        else:
            self._sessions_in_a_step.add(step["sessionID"].text)
        estimate_usd = ESTIMATE_MARGIN * self._last_step_usd * len(self._sessions_in_a_step)
        self.usage = replace(self.usage, unreported_usd=estimate_usd or None)

    def _read_plain(self, line: str) -> None:
        if rejected := REJECTED.match(line):
            self._error = "opencode stopped at a tool call that needs approval"
            for pattern in rejected[2].split(", "):
                self._deny(Denial(tool=rejected[1], target=pattern))
        elif failure := STREAM_ERROR.match(line):
            self._set_session(Event(failure["session"]))
            self._read_retry(failure["message"])
        elif failure := SERVER_ERROR.match(line):
            self._error = failure[1]
            self._suspected = classify(failure[1])
        elif self.session is None:
            self._session_lost |= line.startswith("Error: Session not found")
            if line.startswith("opencode run [message..]"):  # the usage text, without a reason
                self._suspected = Trouble(kind=TroubleKind.CONFIGURATION, detail="opencode rejected its arguments")
            elif line.startswith("Error: "):
                self._suspected = classify(line)

    def _read_retry(self, message: str) -> None:
        """Give up where opencode would not: it sleeps for as long as `Retry-After` says, without an event."""
        self._retries += 1
        self._error = message
        self._suspected = classify(message)
        if EXHAUSTED.search(message) or self._retries >= MAX_RETRIES:
            self.trouble = self._suspected

    def _allowing_setting(self) -> str:
        """Use rules of the default agent, which add to the user's rules. OPENCODE_PERMISSION would replace them."""
        rules: dict[str, dict[str, str]] = {}
        for denial in self._denials:
            pattern = denial.target.replace("*", "?") if denial.tool == "bash" else denial.target  # `*` has no escape
            rules.setdefault(denial.tool, {})[pattern] = "allow"
        config = json.dumps({"agent": {"build": {"permission": rules}}})
        value = config.replace("'", r"\u0027")  # a TOML literal string cannot hold an apostrophe
        return f"environment = {{ {CONFIG} = '{value}' }}"


class Opencode(Program):
    """opencode."""

    reports_cost = True
    parser_class = OpencodeParser
    read_only_arguments = ("--agent", "plan")
    tool_timeout_s = LONG_TOOL_TIMEOUT_S

    def invocation(self, *, environment: Mapping[str, str], session: str | None = None) -> Invocation:
        """Add the MCP server and the mail plugin, and print the log, the only sign of a retried error."""
        # The values are explicit, because opencode merges in the user's entry, with any token in it.
        variables = {name: f"{{env:{name}}}" for name in MCP_VARIABLES}
        server = {
            "type": "local",
            "command": MCP_COMMAND,
            "environment": variables,
            "enabled": True,
            "timeout": 1000 * self.tool_timeout_s,
        }
        try:
            config = json.loads(environment.get(CONFIG) or "{}")
            config.setdefault("mcp", {})["postroom"] = server
            for bridged in self.delivery.servers:  # opencode has one timeout, for the start and for calls
                config["mcp"][bridged.name] = {"type": "local", "command": bridged.command, **bridged.options}
            config.setdefault("plugin", []).append(mail.OPENCODE_PLUGIN.as_uri())
            if self.attachments:
                self._allow_attachments(config)
        except (ValueError, AttributeError, TypeError) as error:
            raise ValueError(f"{CONFIG} must be a JSON object: {error}") from error
        command = [self.executable, "run", "--format", "json", "--print-logs"]
        if not option_value(self.arguments, "--log-level"):  # twice is an error
            command += ["--log-level", "ERROR"]
        if session:
            command += ["--session", session]
        elif not option_value(self.arguments, "--title"):  # or it asks a model for one, and never reports that cost
            command += ["--title", "Postroom"]
        if self.is_sandboxed and "--auto" not in self.arguments:
            command.append("--auto")
        command += self.arguments
        return Invocation(command=command, environment={**environment, CONFIG: json.dumps(config)})

    def _allow_attachments(self, config: dict[str, Any]) -> None:
        """Use a rule of the agent, which adds to the user's rules."""
        name = option_value(self.arguments, "--agent") or config.get("default_agent", "build")
        table = config
        for key in ("agent", name, "permission", "external_directory"):
            table.setdefault(key, {})
            if isinstance(table[key], str):  # short for one rule that matches everything
                table[key] = {"*": table[key]}
            table = table[key]
        table[f"{self.attachments}/*"] = "allow"

    def _configure_sandbox(self, builder: ProfileBuilder) -> None:
        opencode_settings.configure_sandbox(builder, self.repository, option_value(self.arguments, "--model", "-m"))

    def _find_accounts(self, host: HostEnvironment) -> Iterator[Account]:
        return opencode_settings.find_accounts(host, self.repository, option_value(self.arguments, "--model", "-m"))

    def permissions(self) -> str:
        """Report that opencode allows every tool by default."""
        return self._with_arguments("everything that its own settings do not refuse")

    def transcript(self, line: str) -> list[TranscriptEntry]:
        """Return the entries of a line. A failed model request in the log becomes an error."""
        failure = STREAM_ERROR.match(line[:MAX_TAIL])
        return [TranscriptEntry(EntryKind.ERROR, failure["message"])] if failure else super().transcript(line)

    def _entries(self, event: Event) -> list[TranscriptEntry] | None:
        part = event["part"]
        match event["type"].text:
            case "text":
                return [TranscriptEntry(EntryKind.TEXT, part["text"].text)]
            case "tool_use":
                return [
                    describe_call(part["tool"].text, part["state"]["input"]),
                    TranscriptEntry(EntryKind.TOOL_RESULT, part["state"]["output"].text),
                    TranscriptEntry(EntryKind.ERROR, part["state"]["error"].text),
                ]
            case "error":
                return [TranscriptEntry(EntryKind.ERROR, _describe_error(event["error"]))]
            case "step_start" | "step_finish" | "subagent_step" | "reasoning":
                return []
        return None


def _describe_error(error: Event) -> str:
    message = error["data"]["message"].text or error["name"].text
    status = error["data"]["statusCode"].count
    return f"HTTP {status}: {message}" if status else message


def _step_usage(step: Event) -> Usage:
    tokens = step["tokens"]
    cached = tokens["cache"]["read"].count
    return Usage(
        input_tokens=tokens["input"].count + tokens["cache"]["write"].count + cached,
        cached_tokens=cached,
        output_tokens=tokens["output"].count + tokens["reasoning"].count,
        cost_usd=step["cost"].number or None,  # 0 stands for a model without a known price
    )
