"""Stripe: https://docs.stripe.com/webhooks"""

from postroom.sources.model import Facts
from postroom.sources.providers.provider import Body, Headers, Provider, text
from postroom.sources.signatures import Signed, hex_sha256


def sign(secret: str, signed: Signed) -> dict[str, str]:
    """Sign the time and the body. The key is the whole secret, with its `whsec_`."""
    return {"stripe-signature": f"t={signed.time},v1={hex_sha256(secret, f'{signed.time}.'.encode() + signed.body)}"}


def read(headers: Headers, body: Body) -> Facts:
    """Read an event about any object."""
    test = "test/" if body.get("livemode") is False else ""
    kind, id = text(body, "type"), text(body, "id")
    return Facts(
        kind=kind,
        repository=text(body, "account context"),
        title=f"{kind} {text(body, 'data.object.description|number|id related_object.id')}",
        url=f"https://dashboard.stripe.com/{test}events/{id}",
        outcome=text(body, "data.object.status"),
        item=text(body, "data.object.id related_object.id"),
        labels=["test"] if test else [],
        id=id,
    )


provider = Provider(
    sign=sign,
    read=read,
    time_header="stripe-signature",
    setup="Open Developers > Webhooks, which also shows the secret.",
)
