"""Standard Webhooks, which Svix and many products use: https://www.standardwebhooks.com"""

from dataclasses import replace

from postroom.sources.model import Facts
from postroom.sources.providers import generic
from postroom.sources.providers.provider import Body, Headers, Provider, text
from postroom.sources.signatures import standard


def read(headers: Headers, body: Body) -> Facts:
    """Read the facts from the body, or else from its `data`."""
    data = body.get("data")
    facts = generic.read(headers, {**data, **body} if isinstance(data, dict) else body)
    return replace(facts, kind=text(body, "type event_type eventType") or facts.kind)


provider = Provider(sign=standard, read=read, id_headers=("webhook-id",), time_header="webhook-timestamp")
