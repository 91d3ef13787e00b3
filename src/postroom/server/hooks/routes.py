"""HTTP for the lifecycle hooks of agent programs."""

import asyncio
import re
from dataclasses import replace
from typing import Any

from fastapi import APIRouter, Request, Response

import postroom.core.auth.routes
from postroom.core.auth.model import Caller
from postroom.core.caller import ASKS_PERMISSION, identify
from postroom.core.http.http import StrictRoute
from postroom.core.http.services import services_of
from postroom.core.process import find_process, is_alive
from postroom.errors import Invalid
from postroom.mail.identity.model import Origin
from postroom.queue.reservations.service import Reservations
from postroom.server.hooks.edits import check_edit
from postroom.server.hooks.model import CLIENTS, Client, Event, Mail, MailRequest, Said
from postroom.server.hooks.run_mail import RunMail
from postroom.server.hooks.service import Hooks

TERMINAL_CLOSED = (
    "[postroom] Your terminal has closed, so your todo went back to its queue for another agent. "
    "Change nothing more, and end your turn."
)

router = APIRouter(prefix="/v1/hooks", route_class=StrictRoute, tags=["agents"])


@router.post("/mail")
async def take_mail(wanted: MailRequest, caller: postroom.core.auth.routes.Caller, request: Request) -> Mail:
    """Deliver queued mail to a run's agent. Called by the hook that a runner gives its program."""
    return Mail(text=await services_of(request).find(RunMail).take(caller, wanted, request.is_disconnected))


@router.post("/{client}/{event}", response_model=None)
async def hook(
    client: Client, event: Event, said: Said, caller: postroom.core.auth.routes.Caller, request: Request
) -> dict[str, Any] | Response:
    """Handle an agent program's lifecycle hook and return its output. Called by `postroom hook`."""
    hooks = services_of(request).find(Hooks)
    program = CLIENTS[client]
    variables = request.headers.get("postroom-environment", "").split("\t")
    environment = dict(variable.split("=", 1) for variable in variables if "=" in variable)
    if client == "opencode":
        if event != "PreToolUse":
            raise Invalid("opencode has only the PreToolUse hook", field="event")
        # Its shell commands act as the session, but its MCP calls as the process.
        ids, _, _ = await asyncio.to_thread(identify, int(environment.get("PPID", 0)), said.cwd, {})
        own = {caller.name} if caller.run else await hooks.agents.names_of([said.session, *ids])
        return await _before_edit(request, caller, said, own)
    if len(hooks.origins) > 1000:  # of sessions that have ended
        hooks.origins.clear()
        hooks.holders.clear()
    if client == "codex" and said.session in hooks.origins and is_alive(hooks.origins[said.session].ids[0]) is False:
        # Codex's shared server goes on with the turn of a terminal that has died. Only a new terminal begins one.
        if event == "PreToolUse" and said.session in hooks.holders:
            return _deny(TERMINAL_CLOSED)
        if event not in ("SessionStart", "UserPromptSubmit"):
            return Response()
        del hooks.origins[said.session]
    if event == "SessionStart" or said.session not in hooks.origins:
        if variable := program.variables.session:  # so the ids are those that its commands and MCP server send
            environment[variable] = said.session
        ids, directory, _ = await asyncio.to_thread(identify, int(environment.get("PPID", 0)), said.cwd, environment)
        hooks.origins[said.session] = Origin(tuple(ids), environment.get("POSTROOM_AGENT"), client, directory)
    origin = hooks.origins[said.session]
    if caller.run:
        await hooks.agents.register_run(caller.name)
    else:
        caller = replace(caller, name=await hooks.agents.identify(caller, origin))
    if event == "PreToolUse":
        return await _before_edit(request, caller, said, {caller.name})
    inboxes = {"claude": environment.get("CLAUDE_CODE_MESSAGING_SOCKET")}
    if client == "codex":
        inboxes["codex"] = await _find_codex_inbox(hooks, caller, origin)
        if await hooks.todos.held(caller):
            hooks.holders.add(said.session)
        else:
            hooks.holders.discard(said.session)
    if event == "SessionStart" and environment.get(ASKS_PERMISSION):
        said.permission_mode = said.permission_mode or "default"
    is_here = request.client is None and not caller.run  # else a token could have the daemon write to any socket
    inbox = inboxes.get(client) if is_here else None
    if said.agent_id:
        return Response()
    with_mail = await _brings_mail(request, caller, environment)
    text = await hooks.answer(caller, event, said, inbox, request.is_disconnected, with_mail=with_mail)
    if not text:
        return Response()
    if event == "Stop":
        return {"decision": "block", "reason": text}
    if program.plugin and program.plugin.has_flat_output:
        return {"additionalContext": text}
    return {"hookSpecificOutput": {"hookEventName": event, "additionalContext": text}}


async def _find_codex_inbox(hooks: Hooks, caller: Caller, origin: Origin) -> str | None:
    """Return the process and the thread for `codex queue`, unless the agent's pane is the quicker way.

    Without the shared server, Codex looks at its queue only every 10 s.
    """
    process = find_process(origin.ids[0])
    if process is None:
        return None
    if "--no-daemon" in process.words:
        agent = await hooks.agents.get(caller.name)
        if agent.adapter == "tmux" and agent.endpoint_id:
            return None
    return " ".join(origin.ids[:2])


async def _brings_mail(request: Request, caller: Caller, environment: dict[str, str]) -> bool:
    """Leave a run's mail to the run's own hook. This one may belong to a program that the agent has started."""
    if not caller.run:
        return True
    if caller.run.has_mail_hook:
        return False
    proposals = re.fullmatch(r"[0-9]{1,9}", environment.get("POSTROOM_PROPOSALS", ""))
    return not await services_of(request).find(RunMail).is_ending(caller.run, int(proposals[0]) if proposals else 0)


async def _before_edit(request: Request, caller: Caller, said: Said, own: set[str]) -> dict[str, Any] | Response:
    """Deny the edit or say nothing. The decision "allow" would skip the program's own permission prompt."""
    warning = await check_edit(
        services_of(request).find(Reservations), caller, said, own=own, has_left=request.is_disconnected
    )
    return _deny(warning) if warning else Response()


def _deny(reason: str) -> dict[str, Any]:
    decision = {"hookEventName": "PreToolUse", "permissionDecision": "deny", "permissionDecisionReason": reason}
    return {"hookSpecificOutput": decision}
