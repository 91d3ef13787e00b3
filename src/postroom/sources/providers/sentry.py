"""Sentry: https://docs.sentry.io/organization/integrations/integration-platform/webhooks/"""

import re

from postroom.sources.model import Facts
from postroom.sources.providers.provider import Body, Headers, Provider, prose, text, texts
from postroom.sources.signatures import over_body


def read(headers: Headers, body: Body) -> Facts:
    """Read an event. An alert names its project only in an address."""
    thing, action = "data.event|issue|error|metric_alert", text(body, "action")
    address = re.search(r"/projects/[^/]+/([^/]+)/", text(body, f"{thing}.url"))
    return Facts(
        kind=headers.get("sentry-hook-resource", ""),
        action=action,
        repository=text(body, f"{thing}.project.slug data.project_slug") or (address[1] if address else ""),
        title=text(body, f"data.description_title {thing}.title data.comment"),
        text=prose(body, f"data.comment {thing}.culprit"),
        url=text(body, f"{thing}.web_url data.web_url {thing}.permalink"),
        author=text(body, "actor.name"),
        ref=text(body, f"{thing}.shortId|release|event_id"),
        outcome=text(body, f"{thing}.status"),
        item=text(body, f"{thing}.issue_id|id data.issue_id"),
        labels=texts(body, f"{thing}.level"),
        changed=texts(body, f"{thing}.substatus") if action == "unresolved" else [],
        targets=texts(body, f"{thing}.assignedTo.email|name") if action == "assigned" else [],
    )


provider = Provider(
    sign=over_body("sentry-hook-signature"),
    read=read,
    subject=lambda facts: "" if facts.kind == "metric_alert" else facts.item,
    id_headers=("request-id",),
    no_work=("installation",),
    setup="Open Settings > Developer Settings > your integration. Use its client secret as the secret.",
)
