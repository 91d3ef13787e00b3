"""`postroom send`, `inbox`, `ack` and `message`: mail between agents."""

import json
import math
import os
import sys
from pathlib import Path
from typing import Any
from urllib.parse import quote

import click

from postroom.cli import output
from postroom.cli.command import AGENT, Command, Duration, Group, Id, Name, remember
from postroom.cli.output import Column, age, ago, short
from postroom.core.files import read_stdin
from postroom.core.request import call, call_until
from postroom.errors import NotFound, TooSlow, Unavailable

Sent = dict[str, Any]
id_argument = click.argument("id", type=Id("message"))


@click.group("message", cls=Group)
def message() -> None:
    """List, inspect, retry and cancel messages."""


def say_state(sent: Sent) -> str:
    """Return the states of a message's deliveries in the words of the screens."""
    states = {output.STATES.get(delivery["state"], delivery["state"]) for delivery in sent["deliveries"]}
    states = {"queued" if state == "waiting" else state for state in states}
    return ", ".join(sorted(states)) or "sent to nobody"


def _recipients(sent: Sent) -> str:
    names = ", ".join(delivery["agent"] for delivery in sent["deliveries"])
    return f"channel:{sent['message']['channel']}" if sent["message"]["channel"] else names


COLUMNS = [
    Column("ID", lambda sent: short(sent["message"]["id"])),
    Column("STATE", say_state),
    Column("FROM", lambda sent: sent["message"]["sender"], rank=2),
    Column("TO", _recipients),
    Column("TEXT", lambda sent: sent["message"]["body"], text=True),
    Column("AGE", lambda sent: age(sent["message"]["created_at"]), rank=1),
]


@message.command("list")
@click.option("--agent", type=AGENT, help="Only messages sent or received by this agent.")
@click.option("-n", "--limit", type=click.IntRange(1, 200), default=20, show_default=True, help="Page size.")
@click.option("--cursor", type=click.IntRange(0), help="Continue from the cursor that the previous page printed.")
def list_messages(**wanted: Any) -> None:
    """List messages and their delivery state, newest first."""
    found = call("GET", "/v1/messages", **wanted)
    output.table(found["messages"], COLUMNS, 'No messages. Send one: postroom send NAME "Hello"')
    if found["next_cursor"]:
        click.echo(f"There are older messages: add --cursor {found['next_cursor']}", err=True)


@message.command()
@id_argument
def show(id: str) -> None:
    """Show a message and its delivery state for each recipient."""
    _show(call("GET", f"/v1/messages/{id}"))


@message.command()
@id_argument
def retry(id: str) -> None:
    """Retry a failed message."""
    _show(call("POST", f"/v1/messages/{id}/retry"))


@message.command()
@id_argument
def cancel(id: str) -> None:
    """Cancel a queued or stalled message."""
    _show(call("POST", f"/v1/messages/{id}/cancel"))


def _show(sent: Sent) -> None:
    steps = call("GET", f"/v1/trace/{sent['message']['id']}")["steps"]
    whys = {step["who"]: f": {step['text']}" for step in steps if step["what"] in ("queued", "failed")}
    lines = [_format(sent["message"])]
    for delivery in sent["deliveries"]:
        state, name = say_state({"deliveries": [delivery]}), delivery["agent"]
        lines.append(output.clean(f"{state} for {name}{whys.get(name, '')}"))
    output.answer(sent, "\n".join(lines))
    remember(sent["message"]["id"])


def _format(mail: dict[str, Any]) -> str:
    """Return a message as a person reads it."""
    to = f" to #{mail['channel']}" if mail["channel"] else ""
    head = output.clean(f"{mail['sender']}{to}, {ago(mail['created_at'])}, {short(mail['id'])}")
    return f"{click.style(head, bold=True)}\n{output.indent(mail['body'])}"


@click.command(cls=Command)
@click.argument("to", type=Name(AGENT.path))
@click.argument("text")
@click.option("--reply-to", type=Id("message"), help="The id of the message to reply to.")
@click.option("--urgent", "priority", flag_value="urgent", help="Deliver ahead of other queued messages.")
@click.option("--wait", type=Duration(), default="0s", help="Wait this long for a reply; exit code 4 without one.")
def send(to: str, text: str, wait: float, **more: Any) -> None:
    """Send a message to an agent, or to channel:NAME. Use - as TEXT to read stdin."""
    from postroom.core.ids import new_id

    place = "channel" if to.startswith("channel:") else "recipient"
    body = read_stdin() if text == "-" else text
    new = {"id": new_id("msg"), place: to.removeprefix("channel:"), "body": body, **more}
    sent = call("POST", "/v1/messages", {key: value for key, value in new.items() if value})
    id = sent["message"]["id"]
    remember(id)
    if sent["warning"]:
        AGENT.warn_of_typo(to, click.get_current_context())
    if not wait:
        why = f": {sent['warning']}" if sent["warning"] else ""
        state = say_state(sent)
        if sent["message"]["recipient"] not in (None, to):
            state += f" for {sent['message']['recipient']}"
        output.answer(sent, f"{click.style(short(id), bold=True)} {output.clean(state + why)}")
        return
    path = f"/v1/messages/{id}"
    found = call_until(lambda left: call("GET", path, until="answered", or_asked=True, wait_s=left), wait, _is_over)
    if question := found.get("question"):
        if output.as_json():
            click.echo(output.to_json(found))
        else:
            click.echo(f"Not the reply, but a question for you:\n{_format(question)}", err=True)
        _mark_delivered([question])
        hint = f"postroom send {question['sender']} TEXT --reply-to {short(question['id'])}"
        raise TooSlow(f"{to} cannot answer until you have answered {question['sender']}", hint=hint)
    if not found["answers"]:
        raise TooSlow(f"{to} has not answered", hint=f"postroom message show {short(id)}")
    output.answer(found, "\n".join(map(_format, found["answers"])))


def _is_over(sent: Sent) -> bool:
    """Return whether there is an answer, or nobody who could give one."""
    if sent["answers"] or sent.get("question"):
        return True
    return all(delivery["state"] == "failed" for delivery in sent["deliveries"])


@click.command(cls=Command)
@click.argument("name", type=AGENT, required=False)
@click.option("--all", "everything", is_flag=True, help="Show all delivered messages instead of fetching new ones.")
@click.option("--wait", type=Duration(), default="0s", help="Wait this long for a message; exit code 4 on timeout.")
@click.option("--follow", is_flag=True, help="Keep running and print messages as they arrive.")
def inbox(name: str | None, everything: bool, wait: float, follow: bool) -> None:
    """Fetch new messages for you, or for NAME."""

    def read(since: str | None, wait_s: float) -> list[Any]:
        def ask(left: float) -> Any:
            return call("GET", "/v1/inbox", agent=name, since=since, wait_s=left, peek=since is None)

        page = call_until(ask, wait_s, lambda page: bool(page["messages"]))
        if page.get("has_more") and not (everything or follow):
            click.echo("More messages are queued: run the command again to fetch them.", err=True)
        return list(page["messages"])

    messages = read("" if everything else None, wait)
    while everything and messages and (later := read(messages[-1]["id"], 0)):
        messages += later
    if everything and follow:
        for mail in messages:
            _print(mail)
        messages = []
    while follow:
        _print_each(messages, name, retry_s=math.inf)
        messages = read(None, math.inf)
    show_all = f"postroom inbox {name} --all" if name else "postroom inbox --all"
    if wait and not messages:
        raise TooSlow("no message has come", hint=show_all)
    if messages and not everything and not output.as_json():
        _print_each(messages, name)
    else:
        text = "\n".join(map(_format, messages))
        nothing = "No message has been delivered." if everything else f"Nothing new. Show old messages: {show_all}"
        output.answer(messages, text or nothing)
        if messages and not everything:
            _mark_delivered(messages, name)
    if messages:
        newest = messages[-1]
        remember(newest["id"])
        if newest["sender"] != "postroom":
            output.next_steps(f"postroom send {output.clean(newest['sender'])} TEXT --reply-to {short(newest['id'])}")


def _print(mail: dict[str, Any]) -> None:
    click.echo(output.to_json(mail, None) if output.as_json() else _format(mail))


def _print_each(messages: list[Any], agent: str | None, retry_s: float = 0) -> None:
    """Print and mark one message at a time, so that the others stay queued if the reader leaves."""
    for mail in messages:
        _print(mail)
        _mark_delivered([mail], agent, retry_s)


def _mark_delivered(messages: list[Any], agent: str | None = None, retry_s: float = 0) -> None:
    shown = {"ids": [mail["id"] for mail in messages], "agent": agent}
    call_until(lambda _: call("POST", "/v1/inbox/delivered", shown), retry_s, lambda _: True)


@click.command(cls=Command)
@id_argument
def ack(id: str) -> None:
    """Acknowledge a message as read."""
    sent = call("POST", f"/v1/messages/{id}/ack")
    output.answer(sent, f"{click.style(short(sent['message']['id']), bold=True)} acknowledged")


@click.command("pigeon-send")
@click.argument("words", nargs=-1, required=True, metavar="[SESSION] TEXT")
@click.option("--to", "recipient", help="The recipient, as an alternative to SESSION.")
@click.option("--channel", help="Send to all subscribers of this channel.")
@click.option("--from", "sender", envvar="OPENCODE_SESSION_ID", required=True, help="The sending session.")
@click.option("--kind", help="The message kind (default: chat).")
@click.option("--priority", type=click.Choice(["urgent", "normal", "low"]), help="Delivery priority (default: normal).")
@click.option("--reply-to", help="The id of the message to reply to.")
@click.option("--msg-id", "id", help="A message id of your choice, which makes the command idempotent.")
@click.option("--direct", is_flag=True, help="Bypass the daemon and prompt the session, even if it is busy.")
def pigeon(words: tuple[str, ...], direct: bool, directory: str | None = None, **more: Any) -> None:
    """Send a message to an opencode session, and print its id. Use - as TEXT to read stdin."""
    *to, text = words
    text = read_stdin() if text == "-" else text
    new = {"recipient": " ".join(to) or None, "body": text} | {key: value for key, value in more.items() if value}
    if not direct and Path(sys.argv[0]).name == "opencode-send":
        try:
            call("GET", "/health")
        except Unavailable as error:
            click.echo(f"{error}: the session is prompted directly, even while it works", err=True)
            direct = True
    if direct:
        prompt(str(new["recipient"]), text, directory)
    elif not more["sender"]:
        raise click.MissingParameter(param_hint="'--from'", param_type="option")
    else:
        click.echo(call("POST", "/v1/messages", new)["message"]["id"])


def prompt(session: str, text: str, directory: str | None = None) -> None:
    """Prompt a session of the opencode server on this machine."""
    import base64
    import http.client

    server = os.environ.get("OPENCODE_URL", "http://127.0.0.1:4096").removeprefix("http://").strip("/")
    headers = {"content-type": "application/json"}
    if password := os.environ.get("OPENCODE_SERVER_PASSWORD"):
        user = os.environ.get("OPENCODE_SERVER_USERNAME", "opencode")
        headers["authorization"] = f"Basic {base64.b64encode(f'{user}:{password}'.encode()).decode()}"

    def ask(method: str, path: str, body: Any = None) -> bytes:
        connection = http.client.HTTPConnection(server, timeout=30)
        try:
            connection.request(method, f"/session/{quote(session, safe='')}{path}", body and json.dumps(body), headers)
            response = connection.getresponse()
        except OSError as error:
            raise Unavailable(f"opencode does not answer at {server}: {error}", hint="set OPENCODE_URL") from None
        if response.status >= 400:
            raise NotFound(f"opencode answers {response.status} for the session {session}")
        return response.read()

    headers["x-opencode-directory"] = quote(directory or json.loads(ask("GET", ""))["directory"])
    ask("POST", "/prompt_async", {"parts": [{"type": "text", "text": text}]})
