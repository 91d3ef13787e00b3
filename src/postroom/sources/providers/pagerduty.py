"""PagerDuty: https://developer.pagerduty.com/docs/webhooks-overview"""

from postroom.sources.model import Facts
from postroom.sources.providers.provider import Body, Headers, Provider, text, texts
from postroom.sources.signatures import over_body


def read(headers: Headers, body: Body) -> Facts:
    """Read an event. One about a part of an incident, such as a note, belongs to the incident."""
    kind, _, action = text(body, "event.event_type").partition(".")
    number = text(body, "event.data.number event.data.incident.number")
    return Facts(
        kind=kind,
        action=action,
        repository=text(body, "event.data.service.summary event.data.service.id"),
        number=number and f" #{number}",
        title=text(body, "event.data.title event.data.incident.title|summary"),
        url=text(body, "event.data.html_url event.data.incident.html_url"),
        author=text(body, "event.agent.summary|id"),
        outcome=text(body, "event.data.status"),
        item=text(body, "event.data.incident.id event.data.id"),
        labels=texts(body, "event.data.urgency event.data.priority.summary"),
        targets=texts(body, "event.data.assignees.summary"),
        id=text(body, "event.id"),
    )


provider = Provider(
    sign=over_body("x-pagerduty-signature", "v1="),
    read=read,
    subject=lambda facts: facts.item,
    no_work=("pagey",),
    setup="Open Integrations > Generic Webhooks (v3), which shows the secret once.",
)
