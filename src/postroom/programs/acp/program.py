"""A program that speaks the Agent Client Protocol, as the supervisor sees it through the driver."""

import json
import os
import re
import sys
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from typing import ClassVar

from postroom.programs.acp.rules import suggested_rules
from postroom.programs.base import Program
from postroom.programs.events import Event
from postroom.programs.model import Denial, EntryKind, TranscriptEntry, Trouble, TroubleKind, Usage
from postroom.programs.parser import Parser
from postroom.programs.trouble import classify
from postroom.sandbox.model import Invocation

DRIVER = [sys.executable, "-I", "-m", "postroom.programs.acp.driver"]
_TOOL = re.compile(r"(?!git .*\bpush\b)(git [\w-]+|[\w./+-]+)( [^`()]*)?")


@dataclass(frozen=True, kw_only=True)
class DriverConfig:
    """What the driver needs to know of the run. It gets this as JSON, in its first argument."""

    session: str | None
    workspace: str
    attachments: str
    allow_tools: Sequence[str]
    is_sandboxed: bool


class AcpParser(Parser):
    """Reads the driver's events."""

    def __init__(self, *, spent: Usage) -> None:
        super().__init__(spent=spent)
        self._open_calls: set[str] = set()

    def _read_event(self, event: Event) -> bool:
        match event["type"].text:
            case "acp.session":
                self._set_session(event["id"])
                self._suspected = None
                self._tail = ""
            case "acp.session_lost":
                self._session_lost = True
            case "acp.text":
                self._message = event["text"].text
            case "acp.tool_call":
                self._open_calls.add(event["id"].text)
            case "acp.tool_result" | "acp.denied":
                self._open_calls.discard(event["id"].text)
                for denial in _read_denials(event):
                    self._deny(denial)
            case "acp.usage":
                self.usage += Usage(
                    input_tokens=event["input"].count,
                    cached_tokens=event["cached"].count,
                    output_tokens=event["output"].count,
                )
            case "acp.cost":
                total = event["total"].number
                if total is None:
                    return True
                self._read_cost(total)
            case "acp.end":
                self._read_end(event["error"].text, is_started=bool(event["started"]))
            case other:
                return other.startswith("acp.")
        self.awaits_model = not self._open_calls
        return True

    def _read_plain(self, line: str) -> None:
        if self.session is None:
            self._suspected = classify(line) or self._suspected

    def _read_cost(self, total: float) -> None:
        earlier = self._spent.cost_usd or 0  # not every program carries the total over when it resumes
        self.usage = replace(self.usage, cost_usd=total - earlier if total >= earlier else total)

    def _read_end(self, error: str, *, is_started: bool) -> None:
        self._turn_ended = not error
        self._error = error
        if error and not is_started:
            self._error = f"it does not speak ACP: {error}{self._tail[-300:]}"
            self.trouble = self._suspected or Trouble(kind=TroubleKind.CONFIGURATION, detail=self._error)
        elif error and not self._session_lost:
            self.trouble = classify(error) or self._suspected
            if error.endswith("before it had answered"):
                self._error += self._tail

    def _allowing_setting(self) -> str:
        return f"allow_tools = {json.dumps(list(map(str, self._denials)), ensure_ascii=False)}"


class AcpProgram(Program):
    """Any program whose `arguments` make it speak the protocol."""

    parser_class = AcpParser
    protocol = "acp"
    has_mail_hook = False
    passes_server: ClassVar[bool] = True
    """Whether the program accepts Postroom's MCP server as part of a session."""

    def invocation(self, *, environment: Mapping[str, str], session: str | None = None) -> Invocation:
        """Start the driver, which starts the program."""
        config = DriverConfig(
            session=session,
            workspace=self.workspace or os.path.realpath(environment.get("PWD", "")),
            attachments=self.attachments,
            allow_tools=self.allow_tools,
            is_sandboxed=self.is_sandboxed,
        )
        command = [*DRIVER, json.dumps(asdict(config)), *self._command(*self._options())]
        return Invocation(command=command, environment={**self.headless.environment, **environment})

    def _options(self) -> list[str]:
        """Return the options that a record cannot state, because they are computed."""
        return []

    def before_resuming(self, session: str) -> None:
        """Prepare the program's files. The driver calls this, so that it happens inside any sandbox."""

    def permissions(self) -> str:
        """Describe the runner's rules."""
        allowed = ["reading"]
        if "edit" in self.allow_tools:
            allowed.append("editing the workspace")
        commands = []
        for rule in self.allow_tools:
            if rule.startswith("execute("):
                pattern = rule[len("execute(") : -1]
                commands.append(f"`{pattern.removesuffix(' *')}`")
            elif rule != "edit":
                allowed.append(rule)
        description = f"{', '.join(allowed)}, and what its own settings allow"
        if commands:
            description += f"; running {', '.join(commands)}"
        return self._with_arguments(description)

    def suggest_tools(self, check: str, setup: str = "") -> list[str]:
        return suggested_rules(check, setup)

    def tools_for(self, denials: Sequence[Denial]) -> list[str]:
        """Name the first word of each denied command. Pushing is denied on purpose."""
        commands = []
        for denial in denials:
            match = _TOOL.fullmatch(denial.target)
            if denial.tool != "execute" or not match:
                return []
            commands.append(match[1])
        return list(dict.fromkeys(commands))

    def _entries(self, event: Event) -> list[TranscriptEntry] | None:
        text = event["text"].text
        match event["type"].text:
            case "acp.text":
                return [TranscriptEntry(EntryKind.TEXT, text)]
            case "acp.notice":
                return [TranscriptEntry(EntryKind.PLAIN, text)]
            case "acp.tool_call":
                return [TranscriptEntry(EntryKind.TOOL_CALL, text, event["tool"].text, event["diff"].text)]
            case "acp.tool_result":
                return [TranscriptEntry(EntryKind.ERROR if event["failed"] else EntryKind.TOOL_RESULT, text)]
            case "acp.denied":
                denials = _read_denials(event)
                return [TranscriptEntry(EntryKind.ERROR, f"permission denied for {', '.join(map(str, denials))}")]
            case "acp.end":
                return [TranscriptEntry(EntryKind.ERROR, event["error"].text)]
            case other:
                return [] if other.startswith("acp.") else None


def _read_denials(event: Event) -> list[Denial]:
    return [Denial(tool=denial["tool"].text, target=denial["target"].text) for denial in event["denials"].items]
