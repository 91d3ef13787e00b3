"""Anything else that can sign its body or send a token: scripts, CI jobs, products without a file here."""

import base64
import hmac
import re
from dataclasses import replace
from typing import Literal

from pydantic import BaseModel, ConfigDict

from postroom.sources.model import Facts
from postroom.sources.providers.provider import Body, Headers, Provider, prose, text, texts
from postroom.sources.signatures import Signed

CONTAINERS = (
    "issue|pull_request|pullrequest|merge_request|ticket|task|card|incident|alert|alerts|error|build|job|release"
    "|data|payload|event|object|resource|item|items|record|entity|attributes|object_attributes|fields|annotations"
)
"""Objects that usually hold the subject of an event, unlike `user` or `project`."""
TITLES = "title subject message name issue.fields.summary commonLabels.alertname summary"


class Signature(BaseModel):
    """How a source signs: `signature = { header = "X-Signature", prefix = "sha256=" }`, whatever its provider does."""

    model_config = ConfigDict(extra="forbid", frozen=True)

    header: str = "x-signature"
    """The header that carries the signature, or `?name` for a query parameter."""
    prefix: str = ""
    """Text before the signature, such as `sha256=`."""
    algorithm: Literal["sha256", "sha512", "sha384", "sha1", "none"] = "sha256"
    """The HMAC hash function. With `none`, the header carries the secret itself."""
    encoding: Literal["hex", "base64"] = "hex"
    """The encoding of the HMAC."""
    signed: str = "{body}"
    """A template of the signed content, such as `{id}.{time}.{body}`."""
    id_header: str = ""
    """The header with the delivery id, used for deduplication and as `{id}`."""
    time_header: str = ""
    """The header with the Unix timestamp, checked against `tolerance_s` and used as `{time}`."""

    def sign(self, secret: str, signed: Signed) -> dict[str, str]:
        """Make the header that proves a request."""
        if self.algorithm == "none":
            return {self.header.lower(): self.prefix + secret}
        content = re.sub(r"{(id|time)}", lambda word: str(getattr(signed, word[1])), self.signed)
        before, _, after = content.encode("latin-1").partition(b"{body}")
        mac = hmac.digest(secret.encode(), before + signed.body + after, self.algorithm)
        written = mac.hex() if self.encoding == "hex" else base64.b64encode(mac).decode()
        return {self.header.lower(): self.prefix + written}

    def put_in(self, provider: Provider) -> Provider:
        """Return the provider with this signature in place of its own."""
        ids = (self.id_header.lower(), *provider.id_headers) if self.id_header else provider.id_headers
        return replace(provider, sign=self.sign, id_headers=ids, time_header=self.time_header.lower())


def _nested(names: str) -> str:
    """Return the paths of these fields within up to three levels of containers, outermost first."""
    return " ".join(f"{CONTAINERS}." * depth + names for depth in (1, 2, 3))


def read(headers: Headers, body: Body) -> Facts:
    """Read facts under the names that people use. `facts = { title = "path.to.it" }` in the source names others."""
    kinds = (headers.get(name, "") for name in ("x-event", "x-event-type", "x-event-key"))
    number = text(body, "number issue.key")
    return Facts(
        kind=next(filter(None, kinds), "") or text(body, "kind type event webhookEvent status") or "event",
        action=text(body, "action"),
        repository=text(body, "repository repository.full_name issue.fields.project.key"),
        number=number and f"#{number}",
        title=text(body, f"{TITLES} {_nested('title|subject|summary')} {_nested('message|name')}"),
        text=prose(body, "text body description comment.body commonAnnotations.description")
        or prose(body, _nested("text|body|description")),
        url=text(body, f"url html_url externalURL {_nested('html_url|web_url|url')}"),
        author=text(body, "author user user.displayName actor.display_name"),
        branch=text(body, "branch"),
        ref=text(body, "sha ref"),
        outcome=text(body, "outcome status conclusion"),
        labels=texts(body, "labels"),
    )


provider = Provider(sign=Signature().sign, read=read, id_headers=("idempotency-key", "x-idempotency-key"))
