"""`postroom send` of release 0.1."""

from pathlib import Path
from typing import Any

import click

from postroom.cli.command import Duration
from postroom.cli.output import as_json
from postroom.cli.v0_1.command import SESSION, Command, Json, ack_mode, exclusive, given, request, request_id
from postroom.cli.v0_1.messages import EXIT_CODES, message_path, render_summary, wait_for_reply
from postroom.cli.v0_1.output import emit
from postroom.core.files import read_stdin, read_text
from postroom.core.request import call_until

GOALS = {"handed_off": {"injected", "awaiting_ack", "acknowledged"}, "acknowledged": {"acknowledged"}}
"""The delivery states that satisfy each value of `--wait`."""


@click.command(cls=Command)
@click.argument("text", required=False)
@click.option("--to")
@click.option("--channel")
@click.option("--from", envvar=SESSION)
@click.option("--kind")
@click.option("--priority", type=click.Choice(["urgent", "normal", "low"]))
@click.option("--reply-to")
@click.option("--about", "correlation_id")
@click.option("--msg-id")
@ack_mode
@click.option("--ttl", "ttl_s", type=Duration())
@click.option("--file", type=click.Path(exists=True, dir_okay=False, allow_dash=True))
@click.option("--wait", type=click.Choice(list(GOALS)))
@click.option("--wait-reply", is_flag=True)
@click.option("--deadline", type=Duration(), default="1m")
@request_id
def send(wait: str | None, wait_reply: bool, deadline: float, request_id: str | None, **new: Any) -> int:
    """Send a message. After a wait, the exit code is 1 if delivery failed and 4 if the deadline passed."""
    exclusive({"--to": new["to"], "--channel": new["channel"]}, required=True)
    exclusive({"--wait": wait, "--wait-reply": wait_reply})
    new["payload"] = _read_payload(text=new.pop("text"), file=new.pop("file"))
    sent = request("POST", "/v1/messages", given(**new), request_id=request_id)
    if not (as_json() and (wait or wait_reply)):
        emit(sent, render_summary)
    if wait:
        return _wait_for_delivery(sent, wait, deadline)
    return wait_for_reply(sent, deadline) if wait_reply else 0


def _read_payload(text: str | None, file: str | None) -> str | None:
    exclusive({"TEXT": text, "--file": file}, required=True)
    return read_stdin() if "-" in (text, file) else read_text(Path(file)) if file else text


def _wait_for_delivery(sent: Json, goal: str, wait_s: float) -> int:
    def outcome(response: Json) -> str:
        states = {each["state"] for each in response["message"]["deliveries"]}
        return "failed" if not states or "failed" in states else goal if states <= GOALS[goal] else "under_way"

    def poll(left: float) -> Any:
        return request("GET", message_path(sent["id"]), until=goal, wait_s=left)

    found = call_until(poll, wait_s, lambda response: outcome(response) != "under_way")
    emit(sent | {"message": found["message"], "outcome": outcome(found)}, render_summary)
    return EXIT_CODES.get(outcome(found), 0)
