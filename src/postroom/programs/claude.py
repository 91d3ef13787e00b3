"""Claude Code, run as `claude -p --output-format stream-json`."""

import json
import os
import re
import shlex
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import ClassVar

from postroom.core.untrusted import UntrustedFolder
from postroom.programs import claude_settings, mail
from postroom.programs.arguments import option_value, without_options
from postroom.programs.base import LONG_TOOL_TIMEOUT_S, MCP_COMMAND, Program
from postroom.programs.claude_prices import list_price_usd
from postroom.programs.claude_rules import describe_suggested, narrowest_rules, suggested_rules
from postroom.programs.delivery import CALL_TIMEOUT_S
from postroom.programs.events import Event, describe_call, describe_content
from postroom.programs.model import NO_USAGE, Account, Denial, EntryKind, TranscriptEntry, Trouble, TroubleKind, Usage
from postroom.programs.parser import ESTIMATE_MARGIN, MAX_DENIALS, MAX_TAIL, Parser, RequestTally
from postroom.programs.profile_builder import HostEnvironment, ProfileBuilder
from postroom.programs.trouble import classify
from postroom.sandbox.model import Invocation

_TOOL = re.compile(r"(?:\w+=\S* )*(?!git .*\bpush\b)([\w./+-]+)(?: |$)")
LOGIN_RETRIES = 3
"""Claude Code retries a 401 for minutes. Only the first retries can help, by refreshing the token."""


class ClaudeParser(Parser):
    """Reads Claude Code's `stream-json` events."""

    sessions_folder = "projects"

    def __init__(self, *, spent: Usage) -> None:
        super().__init__(spent=spent)
        self._reported = NO_USAGE
        """The sum over the result events."""
        self._unreported = RequestTally()
        """The requests since the last of them."""
        self._project = ""
        self._resets_at: float | None = None
        self._folder = ""
        self._explanations: dict[str, str] = {}
        """Why each denied call was denied, by the call's id."""

    def find_session_files(self, folder: UntrustedFolder) -> Iterator[tuple[str, os.stat_result]]:
        """Yield the conversation, and those of its subagents from the folder of the same name."""
        projects = [self._project] if self._project else folder.entries("")
        for path, status in folder.stat_all(f"{project}/{self.session}.jsonl" for project in projects).items():
            if status.st_mtime >= self.counts_from:
                self._project = os.path.dirname(path)
                yield path, status
            yield from folder.walk(path.removesuffix(".jsonl"))

    def read_record(self, record: Event, path: str) -> None:
        """Count an answer. Only here does it have its output tokens, since the event is printed before its end."""
        if record["type"].text == "assistant":
            self._count_request(record["message"])

    def _read_event(self, event: Event) -> bool:
        match event["type"].text, event["subtype"].text:
            case "system", "init":
                self._folder = event["cwd"].text
                self._suspected = None
            case "system", "api_retry":
                self._read_retry(event)
            case "system", "permission_denied" if len(self._explanations) < MAX_DENIALS:
                self._explanations[event["tool_use_id"].text] = event["message"].text[:MAX_TAIL]
            case "rate_limit_event", _:
                limit = event["rate_limit_info"]
                # A rejected limit alone is no trouble: the account may continue on extra usage.
                self._resets_at = limit["resetsAt"].number if limit["status"].text == "rejected" else None
            case "assistant", _:
                self._read_message(event)
            case "result", _:
                self._read_result(event)
            case "system" | "user", _:
                pass
            case _:
                return False
        self._set_session(event["session_id"])
        return True

    def _read_plain(self, line: str) -> None:
        self._session_lost |= line.startswith("No conversation found with session ID")
        if self.session is None:
            self._suspected = classify(line) or self._suspected

    def _read_retry(self, event: Event) -> None:
        trouble = classify(_describe_retry(event), resets_at=self._resets_at)
        self._suspected = trouble
        if trouble and trouble.kind is TroubleKind.LOGIN and event["attempt"].count >= LOGIN_RETRIES:
            self.trouble = trouble

    def _read_message(self, event: Event) -> None:
        message = event["message"]
        text = "".join(block["text"].text for block in message["content"].items)
        if event["error"]:
            trouble = classify(f"HTTP {event['api_error_status'].count} {event['error'].text} {text}")
            self._suspected = Trouble(kind=trouble.kind, detail=text, resets_at=self._resets_at) if trouble else None
            return
        self.trouble = None
        self._suspected = None
        self._message = text or self._message
        self._count_request(message)

    def _count_request(self, message: Event) -> None:
        estimate_usd = ESTIMATE_MARGIN * list_price_usd(message["model"].text, message["usage"])
        usage = replace(_api_usage(message["usage"]), unreported_usd=estimate_usd or None)
        self._unreported.observe(message["id"].text, usage)
        self._update_usage()

    def _update_usage(self) -> None:
        unreported = self._unreported.total
        left_usd = max(0, self.budget_usd - self._reported.total_usd)
        if unreported.total_usd > left_usd:
            unreported = replace(unreported, unreported_usd=left_usd)
        self.usage = self._reported + unreported

    def _read_result(self, event: Event) -> None:
        self._turn_ended = event["is_error"].value is False
        if self._turn_ended:
            self._message = event["result"].text or self._message
        else:
            errors = "\n".join(error.text for error in event["errors"].items)
            self._error = event["result"].text or errors or event["subtype"].text
            self.trouble = self._suspected
        reported = self._result_usage(event)
        self._reported += reported
        if reported.input_tokens or reported.cost_usd:  # after a crash, the result has only zeros
            self._unreported = RequestTally()
            self.counts_from = time.time()
        self._update_usage()
        for denied in event["permission_denials"].items:
            explanation = self._explanations.get(denied["tool_use_id"].text, "")
            for denial in narrowest_rules(denied, explanation=explanation, workspace=self._folder):
                self._deny(denial)

    def _result_usage(self, event: Event) -> Usage:
        """Return the usage since the last result. `total_cost_usd` and `modelUsage` cover the whole conversation."""
        recent = event["model_usage_since_last_result"]
        if recent.value is not None:
            return sum(map(_model_usage, recent.items), NO_USAGE)
        # Older versions lack that field, and not all of them carry the totals over on resume.
        usage = _api_usage(event["usage"])
        cost = event["total_cost_usd"].number
        earlier = self._spent + self._reported
        total = sum(map(_model_usage, event["modelUsage"].items), NO_USAGE)
        if cost is not None and total.input_tokens >= earlier.input_tokens + usage.input_tokens:
            cost = max(0, cost - (earlier.cost_usd or 0))
        return usage + Usage(cost_usd=cost)

    def _allowing_setting(self) -> str:
        rules = [str(denial) for denial in self._denials]
        arguments = ["--allowedTools", *rules]
        if any(")" in denial.target for denial in self._denials):  # `--allowedTools` would split the rule there
            arguments = ["--settings", json.dumps({"permissions": {"allow": rules}})]
        return f"arguments = {json.dumps(arguments, ensure_ascii=False)}"


class ClaudeCode(Program):
    """Claude Code."""

    parser_class = ClaudeParser
    read_only_arguments = ("--tools", "Read,Grep,Glob")
    reports_cost = True
    budget_option = "--max-budget-usd"
    long_command_variables: ClassVar[Mapping[str, str]] = {"BASH_DEFAULT_TIMEOUT_MS": "600000"}
    tool_timeout_s = LONG_TOOL_TIMEOUT_S

    def invocation(self, *, environment: Mapping[str, str], session: str | None = None) -> Invocation:
        """Add the MCP server and the mail hooks, and hide the server's copy in the plugin from `postroom setup`."""
        server = {
            "command": MCP_COMMAND[0],
            "args": MCP_COMMAND[1:],
            "alwaysLoad": True,
            "timeout": 1000 * self.tool_timeout_s,
        }
        servers = {"postroom": server}
        for bridged in self.delivery.servers:
            executable, *words = bridged.command
            servers[bridged.name] = {
                "command": executable,
                "args": words,
                "timeout": 1000 * CALL_TIMEOUT_S,
                **bridged.options,
            }
        arguments, variables = self._with_permissions(environment)
        command = [self.executable, "-p"]
        command += ["--mcp-config", json.dumps({"mcpServers": servers})]
        command += ["--plugin-dir", str(mail.CLAUDE_PLUGIN)]
        if self.attachments:
            command += ["--add-dir", self.attachments]
        command += ["--allowedTools", "mcp__postroom", "--disallowedTools", "mcp__plugin_postroom_postroom"]
        command += ["--output-format", "stream-json", "--verbose"]
        if session:
            command += ["--resume", session]
        command += arguments
        variables["POSTROOM_MAIL_HOOK"] = shlex.join(mail.HOOK_COMMAND)
        return Invocation(command=command, environment={**environment, **variables})

    def _interactive_arguments(self, environment: Mapping[str, str]) -> tuple[list[str], dict[str, str]]:
        arguments, variables = self._with_permissions(environment)
        if self.attachments:
            arguments = [*arguments, "--add-dir", self.attachments]
        if self.is_sandboxed:
            variables |= claude_settings.AT_A_TERMINAL
        return arguments, variables

    def before_opening(self, session: str) -> None:
        claude_settings.skip_onboarding(os.environ)

    def _with_permissions(self, environment: Mapping[str, str]) -> tuple[list[str], dict[str, str]]:
        """Return the arguments and further variables that set the program's permissions."""
        arguments, variables = self._with_repository_settings(environment)
        if self.is_sandboxed:
            others = without_options(arguments, "--permission-mode", flags=["--restricted"])
            arguments = ["--dangerously-skip-permissions", *others]
        return arguments, variables

    def _with_repository_settings(self, environment: Mapping[str, str]) -> tuple[list[str], dict[str, str]]:
        """Return the arguments and further variables. Only one `--settings` counts, so the runner's is merged in."""
        folder = Path(environment.get("PWD", ""))
        folders = self._folders(folder)
        if not folders:
            return self.arguments, {}
        settings = claude_settings.of_repository(folders, {} if self.is_sandboxed else environment)
        if not (settings or self.is_sandboxed):
            return self.arguments, {}
        if argument := option_value(self.arguments, "--settings"):
            settings = claude_settings.combine(claude_settings.of_argument(argument, folders), settings)
        if self.is_sandboxed:  # a repository may turn on a sandbox of Claude Code's, with other hosts
            settings["sandbox"] = {"enabled": False}
        table = Event(settings.pop("env", None))
        variables = {name: str(member.value) for name, member in table.members.items()}
        return ["--settings", json.dumps(settings), *without_options(self.arguments, "--settings")], variables

    def _folders(self, folder: Path) -> claude_settings.ProjectFolders | None:
        if not self.repository:
            return None
        return claude_settings.ProjectFolders(Path(self.repository), Path(self.workspace or folder), folder)

    def local_instructions(self, folder: Path) -> str:
        """Return the CLAUDE.local.md files that Claude Code would read in the user's clone."""
        folders = self._folders(folder)
        return claude_settings.local_instructions(folders) if folders else ""

    def _configure_sandbox(self, builder: ProfileBuilder) -> None:
        claude_settings.configure_sandbox(builder, self.repository)

    def _find_accounts(self, host: HostEnvironment) -> Iterator[Account]:
        return claude_settings.find_accounts(host)

    def permissions(self) -> str:
        """Describe the permission mode."""
        mode = option_value(self.arguments, "--permission-mode")
        if mode == "bypassPermissions" or "--dangerously-skip-permissions" in self.arguments:
            return self._with_arguments("everything that your user account may do")
        granted = {"acceptEdits": "reading, editing the workspace", "auto": "what its classifier approves"}
        description = f"{granted.get(mode or '', 'reading')}, and what its own settings allow"
        commands = describe_suggested(self.arguments[2:])
        if mode == "acceptEdits" and commands:
            return f"{description}; running {commands}"
        return self._with_arguments(description)

    def suggest_arguments(self, check: str, setup: str = "") -> list[str]:
        """Allow edits, the check, the project's tools, and git except for pushing."""
        return ["--permission-mode", "acceptEdits", *suggested_rules(check, setup)]

    def tools_for(self, denials: Sequence[Denial]) -> list[str]:
        """Name the first word of each denied shell command. Pushing is denied on purpose."""
        commands = []
        for denial in denials:
            match = _TOOL.match(denial.target)
            if denial.tool != "Bash" or not match:
                return []
            commands.append(match[1])
        return list(dict.fromkeys(commands))

    def arguments_allowing(self, tools: Sequence[str]) -> list[str]:
        """Extend the list of allowed tools."""
        rules = []
        for tool in tools:
            rules += [f"Bash({tool} *)", f"Bash(*=* {tool} *)"]
        arguments = list(self.arguments)
        if "--allowedTools" not in arguments:
            arguments.append("--allowedTools")
        position = arguments.index("--allowedTools") + 1
        new_rules = [rule for rule in rules if rule not in arguments]
        return arguments[:position] + new_rules + arguments[position:]

    def is_suggested(self, arguments: Sequence[str], check: str, setup: str = "") -> bool:
        """Recognize the suggestion of release 0.3 too: the check, and the git commands that conclude a merge."""
        commands = [check, f"{check} *"] if check else []
        commands += ["git add *", "git commit *"]
        old = ["--permission-mode", "acceptEdits", "--allowedTools", *(f"Bash({command})" for command in commands)]
        return list(arguments) == old or super().is_suggested(arguments, check, setup)

    def _entries(self, event: Event) -> list[TranscriptEntry] | None:
        match event["type"].text:
            case "assistant" if event["error"]:
                return [TranscriptEntry(EntryKind.ERROR, describe_content(event["message"]["content"]))]
            case "assistant" | "user":
                return [_block_entry(block) for block in event["message"]["content"].items]
            case "system" if event["subtype"].text == "api_retry":
                return [TranscriptEntry(EntryKind.ERROR, f"{_describe_retry(event)}; retry {event['attempt'].count}")]
            case "result":
                return [TranscriptEntry(EntryKind.ERROR, error.text) for error in event["errors"].items]
            case "system" | "rate_limit_event" | "stream_event" | "tool_progress":
                return []
        return None


def _block_entry(block: Event) -> TranscriptEntry:
    match block["type"].text:
        case "tool_use":
            return describe_call(block["name"].text, block["input"])
        case "tool_result":
            kind = EntryKind.ERROR if block["is_error"] else EntryKind.TOOL_RESULT
            return TranscriptEntry(kind, describe_content(block["content"]))
    return TranscriptEntry(EntryKind.TEXT, block["text"].text)


def _describe_retry(event: Event) -> str:
    status = event["error_status"].count
    cause = f"HTTP {status}" if status else "connection error"
    return f"{cause} ({event['error'].text})"


def _api_usage(usage: Event) -> Usage:
    cached = usage["cache_read_input_tokens"].count
    return Usage(
        input_tokens=usage["input_tokens"].count + usage["cache_creation_input_tokens"].count + cached,
        cached_tokens=cached,
        output_tokens=usage["output_tokens"].count,
    )


def _model_usage(usage: Event) -> Usage:
    cached = usage["cacheReadInputTokens"].count
    return Usage(
        input_tokens=usage["inputTokens"].count + usage["cacheCreationInputTokens"].count + cached,
        cached_tokens=cached,
        output_tokens=usage["outputTokens"].count,
        cost_usd=usage["costUSD"].number,
    )
