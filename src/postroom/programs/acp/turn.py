"""Follow one prompt turn: turn the program's updates into events, and answer its requests for permission."""

import json
import re
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from postroom.programs.acp.rules import Rules
from postroom.programs.events import Event, compare, describe_arguments, describe_call
from postroom.programs.model import Denial

_POSTROOM_TOOL = re.compile(r"(mcp[_.]+|Tool: )?postroom[-_./]+\w+|\w+ \(postroom MCP Server\)")
_NOTICE = re.compile(r"(Info|Warning): ")
_ERROR = re.compile(r'\s*((API )?Error ?:|unexpected status \d|\{\s*"(type": ?"error|error)")')


@dataclass
class _Call:
    """A tool call that has not ended."""

    fields: dict[str, object] = field(default_factory=dict)
    """Merged from its updates, each of which has only what has changed."""
    names: list[str] = field(default_factory=list)
    is_announced: bool = False


class TurnTracker:
    """Follows the messages and tool calls of a turn. Without `rules`, everything is granted."""

    def __init__(self, emit: Callable[..., None], rules: Rules | None) -> None:
        self._emit = emit
        self._rules = rules
        self._chunks: list[str] = []
        self._calls: dict[str, _Call] = {}
        self.refused: list[str] = []
        """What was refused, until the model has answered again."""

    def read(self, update: Event) -> None:
        match update["sessionUpdate"].text:
            case "agent_message_chunk":
                self._read_chunk(update["content"]["text"].text)
            case "agent_thought_chunk":
                self.flush()
            case "tool_call" | "tool_call_update":
                self._read_call(update)
            case "usage_update" if update["cost"]["currency"].text == "USD":
                self._emit("cost", total=update["cost"]["amount"].number)
        self._read_usage(update["_meta"]["usage"])

    def decide(self, request: Event) -> dict[str, Any]:
        """Answer a request for permission."""
        id, call = self._merge(request["toolCall"])
        self._announce(id, call)
        denials = self._find_denials(call)
        if not denials:
            return _select_option(request, "allow_once", "allow_always")
        self.refused += map(str, denials)
        self._emit("denied", id=id, denials=[vars(denial) for denial in denials])
        return _select_option(request, "reject_once", "reject_always")

    def end(self, response: Event) -> str:
        """Return what went wrong. Some programs end normally, and give the error as their last message."""
        self._read_usage(response["usage"] or response["_meta"]["quota"]["token_count"])
        for start in (-1, 0):  # the last chunk alone, then the whole message
            text = "".join(self._chunks[start:])
            if _ERROR.match(text):
                del self._chunks[start:]
                return text.strip()
        reason = response["stopReason"].text
        return "" if reason == "end_turn" else f"the turn ended early: {reason or 'no reason was given'}"

    def flush(self) -> None:
        """Print the message that has arrived in chunks."""
        if text := "".join(self._chunks).strip():
            self._emit("text", text=text)
        self._chunks = []

    def _read_chunk(self, text: str) -> None:
        if _NOTICE.match(text):
            self._emit("notice", text=text)
        elif text:
            self._chunks.append(text)
            self.refused = []

    def _find_denials(self, call: _Call) -> list[Denial]:
        if not self._rules:
            return []
        fields = Event(call.fields)
        kind = fields["kind"].text
        if kind == "execute":
            text = _command(fields)
        elif any(_POSTROOM_TOOL.fullmatch(name) for name in call.names):
            return []
        else:
            text = fields["rawInput"]["url"].text or call.names[0]
        items = fields["locations"].items + fields["content"].items
        paths = [item["path"].text for item in items if item["path"].text]
        return self._rules.refuse(kind, text=text, paths=paths)

    def _read_call(self, update: Event) -> None:
        id, call = self._merge(update)
        fields = Event(call.fields)
        status = fields["status"].text
        if status in ("in_progress", "completed", "failed") or fields["rawInput"]:
            self._announce(id, call)
        if status in ("completed", "failed"):
            texts = [block["content"]["text"].text for block in update["content"].items]
            output = update["rawOutput"]
            text = "\n".join(filter(None, texts)) or output.text or output["content"].text or output["message"].text
            self._emit("tool_result", id=id, failed=status == "failed", text=text)
            del self._calls[id]

    def _merge(self, update: Event) -> tuple[str, _Call]:
        id = update["toolCallId"].text
        call = self._calls.setdefault(id, _Call())
        call.fields |= {key: member.value for key, member in update.members.items() if member}
        names = [_tool_name(update["_meta"]), *call.names]
        call.names = [name for name in names if name]
        call.names.append(update["title"].text)
        return id, call

    def _announce(self, id: str, call: _Call) -> None:
        """Emit a tool call, once."""
        if call.is_announced:
            return
        call.is_announced = True
        self.refused = []
        fields = Event(call.fields)
        kind = fields["kind"].text
        paths = [location["path"].text for location in fields["locations"].items]
        if kind == "execute":
            tool = "shell"
            text = _command(fields)
        elif paths:
            tool = kind
            text = ", ".join(paths)
        else:
            tool = call.names[0]
            text = describe_arguments(fields["rawInput"])
        diff = _diff(fields) or describe_call(tool, fields["rawInput"]).diff
        self.flush()
        self._emit("tool_call", id=id, tool=tool, text=text, diff=diff)

    def _read_usage(self, usage: Event) -> None:
        """Emit the usage.

        Programs differ in whether input includes the cache, and output the thoughts. The total has both.
        """
        output = (usage["outputTokens"] or usage["output_tokens"]).count
        total = usage["totalTokens"].count
        input = (usage["inputTokens"] or usage["input_tokens"]).count
        input = max(input, total - output - usage["thoughtTokens"].count)
        if input or output:
            cached = usage["cachedReadTokens"].count
            self._emit("usage", input=input, cached=cached, output=max(output, total - input))


def _tool_name(meta: Event) -> str:
    """Return the name that a program gives beside a call's title, if any."""
    mcp = meta["gemini-cli"]["mcp"]
    if mcp:  # older versions of Gemini have this as the title, so the same rules match both
        return f"{mcp['tool_name'].text} ({mcp['server_name'].text} MCP Server)"
    return meta["toolName"].text


def _select_option(request: Event, *kinds: str) -> dict[str, Any]:
    """Return the answer that selects the first of these kinds that a request offers."""
    for kind in kinds:
        for option in request["options"].items:
            if option["kind"].text == kind:
                return {"outcome": {"outcome": "selected", "optionId": option["optionId"].text}}
    return {"outcome": {"outcome": "cancelled"}}


def _diff(call: Event) -> str:
    lines = []
    for edit in call["content"].items:
        lines += compare(edit["oldText"].text.splitlines(), edit["newText"].text.splitlines())
    return "\n".join(lines)


def _command(call: Event) -> str:
    """Return a call's command. Gemini has it only in the title, and some programs give a list of words."""
    command = call["rawInput"]["command"]
    if not command:
        return call["title"].text
    return command.text or json.dumps(command.value)
