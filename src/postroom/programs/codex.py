"""Codex, run as `codex exec --json`."""

import json
import os
import re
import shlex
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from hashlib import sha256
from pathlib import Path

from postroom.core.untrusted import UntrustedFolder
from postroom.programs import codex_settings, mail
from postroom.programs.arguments import option_value, without_options
from postroom.programs.base import LONG_TOOL_TIMEOUT_S, MCP_COMMAND, MCP_VARIABLES, Program
from postroom.programs.delivery import CALL_TIMEOUT_S, START_TIMEOUT_S
from postroom.programs.events import Event, describe_arguments, describe_content
from postroom.programs.model import Account, EntryKind, TranscriptEntry, Usage
from postroom.programs.parser import Parser, RequestTally
from postroom.programs.profile_builder import HostEnvironment, ProfileBuilder, placeholder
from postroom.programs.trouble import classify
from postroom.sandbox.model import Invocation

SANDBOXES = {
    "read-only": "reading, and running commands that write nothing",
    "workspace-write": "reading, editing the workspace, and running commands in its sandbox",
    "danger-full-access": "everything that your user account may do",
}
DEFAULT_SANDBOX = "reading, running commands that write nothing, and what its own settings allow"
UNCONFINED = ("--dangerously-bypass-approvals-and-sandbox", "--yolo")
EXEC_OPTIONS = ("--color", "--output-schema", "--output-last-message", "-o")
EXEC_FLAGS = ("--skip-git-repo-check", "--ignore-user-config", "--ignore-rules", "--ephemeral", "--full-auto")
_MAX_GIT_FILE_BYTES = 8192
GIT_DIR = "{git_dir}"
"""As an argument, the workspace's git directory. Codex commits only if exactly that folder is writable."""
MAIL_ROOM = 200_000
MAIL_HOOK_KEY = "/<session-flags>/config.toml:post_tool_use:0:0"
"""How Codex names the first such hook on its command line."""
_TIME_IN_ID = re.compile(r"(0[0-9a-f]{7})-([0-9a-f]{4})-7")
RESET_TIME = re.compile(r"[Tt]ry again at (?:(\w{3} \d+)\w\w, (\d{4}) )?(\d+:\d\d [AP]M)")


class CodexParser(Parser):
    """Reads Codex's thread, turn and item events."""

    sessions_folder = "sessions"

    def __init__(self, *, spent: Usage) -> None:
        super().__init__(spent=spent)
        self._requests = RequestTally()

    def find_session_files(self, folder: UntrustedFolder) -> Iterator[tuple[str, os.stat_result]]:
        """Yield the files since the conversation began. Each subagent has its own, in the folder of its day."""
        first_day = _first_possible_day(self.session or "")
        return folder.walk(skip=lambda path: path < first_day[: len(path)])

    def read_record(self, record: Event, path: str) -> None:
        """Count a request. Codex prints its usage only if a turn completes, and then without its subagents."""
        payload = record["payload"]
        if record["type"].text == "token_usage_record" and payload["session_id"].text == self.session:
            self._requests.observe(payload["response_id"].text, _usage(payload["usage"]))
            self.usage = self.usage.at_least(self._requests.total)
        elif payload["type"].text == "token_count" and path.endswith(f"{self.session}.jsonl"):
            self._read_total(payload["info"]["total_token_usage"])  # for a version without the records above

    def _read_event(self, event: Event) -> bool:
        match event["type"].text:
            case "thread.started":
                self._set_session(event["thread_id"])
                self._suspected = None
            case "item.started" | "item.updated" | "item.completed":
                item = event["item"]
                if item["type"].text != "error":
                    self._suspected = None
                if item["type"].text == "agent_message":
                    self._message = item["text"].text
            case "error":
                self._suspected = classify(event["message"].text)
            case "turn.failed":
                self._turn_ended = False
                self._error = event["error"]["message"].text
                self.trouble = classify(self._error, resets_at=_reset_time(self._error))
                self._suspected = self.trouble
                self._session_lost |= "ran out of room in the model's context window" in self._error
            case "turn.completed":
                self._turn_ended = True
                self._read_total(event["usage"])
            case other:
                return other == "turn.started"
        return True

    def _read_plain(self, line: str) -> None:
        if self.session is None and line.lower().startswith("error"):
            self._session_lost |= "thread/resume failed" in line
            self._suspected = classify(line) or self._suspected

    def _read_total(self, total: Event) -> None:
        """Subtract the earlier invocations, because Codex reports the total of the conversation."""
        earlier = replace(self._spent, cost_usd=None, unreported_usd=None)  # those are a reviewer's
        self.usage = self.usage.at_least(_usage(total) - earlier)


class Codex(Program):
    """OpenAI's Codex CLI."""

    parser_class = CodexParser
    read_only_arguments = ("--sandbox", "read-only")
    tool_timeout_s = LONG_TOOL_TIMEOUT_S

    def invocation(self, *, environment: Mapping[str, str], session: str | None = None) -> Invocation:
        """Add the MCP server and the mail hook, and disable the user's own entry and the plugin from `postroom setup`.

        The server has a name of its own, because Codex would merge in the user's entry, with any token in it.
        Every sandbox mode can read the attachments; `--add-dir` would make them writable.
        """
        overrides = {
            "mcp_servers.postroom_run.command": MCP_COMMAND[0],
            "mcp_servers.postroom_run.args": MCP_COMMAND[1:],
            "mcp_servers.postroom_run.env_vars": MCP_VARIABLES,  # Codex passes on only the variables named here
            "mcp_servers.postroom_run.default_tools_approval_mode": "approve",
            "mcp_servers.postroom_run.tool_timeout_sec": self.tool_timeout_s,
            # Or a turn starts without the tools of a slow server. `required` would stop a reviewer, which gets none.
            "mcp_optional_startup_grace_ms": 30_000,
            "mcp_servers.postroom.enabled": False,
            "mcp_servers.postroom.command": MCP_COMMAND[0],  # even a disabled entry needs a command
            "plugins.postroom@postroom.enabled": False,
        }
        for bridged in self.delivery.servers:
            entry = {
                "command": bridged.command[0],
                "args": bridged.command[1:],
                "startup_timeout_sec": START_TIMEOUT_S,
                "tool_timeout_sec": CALL_TIMEOUT_S,
                **bridged.options,
            }
            overrides |= {f"mcp_servers.{bridged.name}.{key}": value for key, value in entry.items()}
        command = [self.executable, "exec", *self._with_permissions(Path(environment.get("PWD", ""))), "--json"]
        for key, value in overrides.items():
            command += ["-c", f"{key}={json.dumps(value, ensure_ascii=False)}"]  # this JSON is also valid TOML
        command += _mail_hook_options()
        command += ["resume", session, "-"] if session else ["-"]
        return Invocation(command=command, environment=dict(environment))

    def _interactive_arguments(self, environment: Mapping[str, str]) -> tuple[list[str], dict[str, str]]:
        arguments = without_options(
            self._with_permissions(Path(environment.get("PWD", ""))), *EXEC_OPTIONS, flags=EXEC_FLAGS
        )
        arguments += ["--no-daemon"]  # a shared server would outlive the session
        if self.is_sandboxed:
            workspace = json.dumps(self.workspace, ensure_ascii=False)
            arguments += ["-c", f'projects={{{workspace}={{trust_level="trusted"}}}}']
        return arguments, {}

    def before_opening(self, session: str) -> None:
        """Store the relay's placeholder as a login in a folder of links, since only `codex exec` reads the variable.

        In the runner's own folder it would count as a login for later runs too.
        """
        if os.environ.get(self.headless.key) == placeholder():
            home = Path(tempfile.mkdtemp(prefix="codex-", dir="/var/tmp"))  # this ends with the sandbox
            for path in Path(os.environ["CODEX_HOME"]).iterdir():
                if path.name != "auth.json":
                    (home / path.name).symlink_to(path)
            (home / "auth.json").write_text(json.dumps({"OPENAI_API_KEY": placeholder()}))
            os.environ["CODEX_HOME"] = str(home)

    def _with_permissions(self, folder: Path) -> list[str]:
        """Return the arguments. In Postroom's sandbox, Codex's own would only keep it from git and the proxy."""
        arguments = list(self.arguments)
        if GIT_DIR in arguments:
            git_dir = str(_find_git_dir(folder, self.workspace))
            arguments = [git_dir if argument == GIT_DIR else argument for argument in arguments]
        if not self.is_sandboxed:
            return arguments
        flags = (*UNCONFINED, "--full-auto", "--approve-for-me", "--ignore-user-config")
        return [UNCONFINED[0], *without_options(arguments, "--sandbox", "-s", flags=flags)]

    def _configure_sandbox(self, builder: ProfileBuilder) -> None:
        codex_settings.configure_sandbox(builder, self.arguments)

    def _find_accounts(self, host: HostEnvironment) -> Iterator[Account]:
        return codex_settings.find_accounts(host, self.arguments)

    def permissions(self) -> str:
        """Describe the sandbox. By default Codex writes in a trusted repository, but not in a clone of it."""
        return self._with_arguments(SANDBOXES.get(self._sandbox_mode, DEFAULT_SANDBOX))

    def own_sandbox_probe(self) -> list[str]:
        return [] if self._sandbox_mode == "danger-full-access" else [self.executable, "sandbox", "--", "true"]

    @property
    def _sandbox_mode(self) -> str:
        if set(UNCONFINED) & set(self.arguments):
            return "danger-full-access"
        return option_value(self.arguments, "--sandbox", "-s") or ""

    def suggest_arguments(self, check: str, setup: str = "") -> list[str]:
        """Allow edits, commits and commands inside Codex's own sandbox. A login shell would deactivate the `.venv`."""
        return ["--sandbox", "workspace-write", "--add-dir", GIT_DIR, "-c", "allow_login_shell=false"]

    def is_suggested(self, arguments: Sequence[str], check: str, setup: str = "") -> bool:
        """Recognize the suggestion of release 0.3 too, which was only the sandbox."""
        return list(arguments) == ["--sandbox", "workspace-write"] or super().is_suggested(arguments, check, setup)

    def _entries(self, event: Event) -> list[TranscriptEntry] | None:
        match event["type"].text:
            case "item.started":
                return _started_entries(event["item"])
            case "item.completed":
                return _completed_entries(event["item"])
            case "error":
                return [TranscriptEntry(EntryKind.ERROR, event["message"].text)]
            case "thread.started" | "turn.started" | "item.updated" | "turn.completed" | "turn.failed":
                return []  # an error event precedes `turn.failed` with the same message
        return None


def _usage(tokens: Event) -> Usage:
    return Usage(
        input_tokens=tokens["input_tokens"].count,
        cached_tokens=tokens["cached_input_tokens"].count,
        output_tokens=tokens["output_tokens"].count,
    )


def _first_possible_day(session: str) -> str:
    """Return a day such as `2027/01/04` before which a conversation has no files, in any time zone."""
    match = _TIME_IN_ID.match(session)  # a UUID of version 7 begins with the milliseconds since 1970
    if not match:
        return ""
    began_at = datetime.fromtimestamp(int(match[1] + match[2], 16) / 1000, UTC)
    return f"{began_at - timedelta(days=1):%Y/%m/%d}"


def _find_git_dir(folder: Path, workspace: str | None) -> Path:
    """Follow the workspace's `.git` file, which Codex's sandbox keeps the agent from changing."""
    for parent in (folder, *folder.parents):
        if workspace and not parent.is_relative_to(workspace):
            break
        checkout = UntrustedFolder(parent)
        if checkout.is_dir(".git"):
            return parent / ".git"
        if checkout.is_file(".git"):
            target = os.fsdecode(checkout.read(".git", _MAX_GIT_FILE_BYTES))
            return (parent / target.removeprefix("gitdir:").strip()).resolve()
    return folder


def _mail_hook_options() -> list[str]:
    """Declare the hook, and trust it by its hash. The option that trusts all hooks would run a repository's too."""
    command = shlex.join([*mail.HOOK_COMMAND, str(MAIL_ROOM)])
    hook = {"type": "command", "command": command, "timeout": 30, "async": False, "additionalContextLimit": MAIL_ROOM}
    identity = {"event_name": "post_tool_use", "hooks": [hook]}
    digest = sha256(json.dumps(identity, sort_keys=True, separators=(",", ":"), ensure_ascii=False).encode())
    fields = ", ".join(f"{key}={json.dumps(value, ensure_ascii=False)}" for key, value in hook.items())
    return [
        "-c",
        f"hooks.PostToolUse=[{{hooks=[{{{fields}}}]}}]",
        "-c",
        f'hooks.state={{"{MAIL_HOOK_KEY}"={{trusted_hash="sha256:{digest.hexdigest()}"}}}}',
    ]


def _started_entries(item: Event) -> list[TranscriptEntry]:
    match item["type"].text:
        case "command_execution":
            return [TranscriptEntry(EntryKind.TOOL_CALL, item["command"].text, tool="shell")]
        case "mcp_tool_call":
            tool = f"{item['server'].text}.{item['tool'].text}"
            return [TranscriptEntry(EntryKind.TOOL_CALL, describe_arguments(item["arguments"]), tool=tool)]
        case "collab_tool_call":
            return [TranscriptEntry(EntryKind.TOOL_CALL, item["prompt"].text, tool=item["tool"].text)]
    return []


def _completed_entries(item: Event) -> list[TranscriptEntry] | None:
    outcome = EntryKind.TOOL_RESULT if item["status"].text == "completed" else EntryKind.ERROR
    match item["type"].text:
        case "agent_message":
            return [TranscriptEntry(EntryKind.TEXT, item["text"].text)]
        case "command_execution":
            output = item["aggregated_output"].text.rstrip()
            if item["status"].text == "declined":
                output += "the command was not allowed"
            elif exit_code := item["exit_code"].count:
                output += f"\nexit code {exit_code}"
            return [TranscriptEntry(outcome, output.lstrip("\n"))]
        case "mcp_tool_call":
            return [
                TranscriptEntry(outcome, item["error"]["message"].text or describe_content(item["result"]["content"]))
            ]
        case "collab_tool_call":
            return [TranscriptEntry(outcome, agent["message"].text) for agent in item["agents_states"].items]
        case "file_change":
            changes = "\n".join(f"{change['kind'].text} {change['path'].text}" for change in item["changes"].items)
            failure = [TranscriptEntry(outcome, "the patch was not applied")] if outcome is EntryKind.ERROR else []
            return [TranscriptEntry(EntryKind.TOOL_CALL, changes, tool="apply_patch"), *failure]
        case "web_search":
            return [TranscriptEntry(EntryKind.TOOL_CALL, item["query"].text, tool="web_search")]
        case "error":  # a warning: the turn continues
            return [TranscriptEntry(EntryKind.PLAIN, item["message"].text)]
        case "reasoning" | "todo_list":
            return []
    return None


def _reset_time(message: str) -> float | None:
    """Return the end of the minute in "Try again at Jan 2nd, 2027 3:04 PM": local time, today if no date is given."""
    match = RESET_TIME.search(message)
    if not match:
        return None
    day, year, time = match.groups()
    date = f"{day} {year}" if day else f"{datetime.now().astimezone():%b %d %Y}"
    try:
        return datetime.strptime(f"{date} {time}", "%b %d %Y %I:%M %p").astimezone().timestamp() + 60
    except (ValueError, OverflowError):
        return None
