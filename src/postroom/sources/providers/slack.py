"""Slack: https://docs.slack.dev/apis/events-api/"""

from postroom.forges.model import Action
from postroom.sources.model import Facts, IssueState
from postroom.sources.providers.provider import OWN_REPLY, Body, Headers, Provider, prose, text
from postroom.sources.signatures import Signed, hex_sha256


def sign(secret: str, signed: Signed) -> dict[str, str]:
    """Sign the time and the body."""
    return {"x-slack-signature": "v0=" + hex_sha256(secret, f"v0:{signed.time}:".encode() + signed.body)}


def unescape(value: str) -> str:
    """Decode exactly the three entities that Slack escapes."""
    return value.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")


def read(headers: Headers, body: Body) -> Facts:
    """Read an event, a command such as /todo, or a button."""
    if text(body, "event.metadata.event_type event.message.metadata.event_type") == OWN_REPLY:
        return Facts(kind=OWN_REPLY, id=text(body, "event_id"))
    kind = "command" if "command" in body else text(body, "event.type type") or "ssl_check"
    place = text(body, "event.channel_type") if kind == "message" else ""
    place = {"channel": "channels", "group": "groups"}.get(place, place)  # as one subscribes to it: message.channels
    wrote = "bot_message" if text(body, "event.bot_id") else "posted" if kind in ("message", "app_mention") else ""
    return Facts(
        kind=f"message.{place}" if place else kind,
        action=text(body, "event.subtype command actions.action_id callback_id view.callback_id") or wrote,
        repository=text(body, "event.channel event.item.channel channel_id channel.id"),
        title=unescape(text(body, "event.text event.message.text text actions.text.text view.title.text")),
        text=unescape(prose(body, "event.text event.message.text text")),
        author=text(body, "event.user event.message.user event.bot_id user_id user.id"),
        ref=text(body, "event.thread_ts event.message.thread_ts message.thread_ts"),
        outcome=text(body, "event.reaction actions.value"),
        item=text(body, "event.ts event.message|item.ts message.ts view.id trigger_id"),
        id=text(body, "event_id trigger_id"),
    )


def answer(body: Body) -> str | None:
    """Return the challenge when the address is set up. Slack shows any other answer to who typed a command."""
    return None if "event" in body else text(body, "challenge")


def subject(facts: Facts) -> str:
    """Name the thread that a message is in, or starts."""
    thread = facts.ref or facts.item
    return facts.repository and thread and f"{facts.repository}/{thread}"


def issue(facts: Facts, body: Body) -> IssueState:
    """Recognize a person's reply in a thread."""
    is_reply = facts.ref and facts.action in ("posted", "file_share", "thread_broadcast")
    return IssueState(actions=[Action.COMMENT] if is_reply and not text(body, "event.bot_id") else [])


provider = Provider(
    sign=sign,
    read=read,
    issue=issue,
    subject=subject,
    time_header="x-slack-request-timestamp",
    no_work=("url_verification", "ssl_check", OWN_REPLY),
    answer=answer,
    setup="In your app, open Event Subscriptions. The secret is in Basic Information.",
)
