"""Signatures: a request is genuine when it has the headers that its provider makes with one of our secrets."""

import base64
import hmac
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import NamedTuple, Self

from postroom.errors import Unauthenticated


class Refused(Unauthenticated):
    """The request is not genuine. The reason is for operators, never for who has sent it."""


class WebhookRequest(NamedTuple):
    """A request as it came: headers by their names in lower case, and the raw body."""

    headers: Mapping[str, str]
    body: bytes
    is_sample: bool = False
    """Postroom made the request itself, for an admin."""
    is_polled: bool = False
    """The body holds facts from a poll, rather than a payload of the provider."""

    @classmethod
    def read(cls, lines: Iterable[tuple[bytes, bytes]], body: bytes) -> Self:
        """Join the lines of a repeated header with commas, as proxies do."""
        headers: dict[str, dict[str, None]] = {}
        for line, value in lines:
            name = line.decode("latin-1").lower()
            if name.startswith(("svix-", "x-forgejo-")):  # their own names for the same headers
                name = re.sub("^svix-", "webhook-", re.sub("^x-forgejo-", "x-gitea-", name))
            headers.setdefault(name, {})[value.decode("latin-1").strip()] = None
        return cls({name: ", ".join(values) for name, values in headers.items()}, body)


class Signed(NamedTuple):
    """What a signature covers: the body and, with some providers, the delivery's id and time."""

    body: bytes
    id: str = ""
    time: str = ""


Sign = Callable[[str, Signed], dict[str, str]]
"""Makes the headers that prove a request, from a secret. The same function verifies requests and signs samples."""


def hex_sha256(secret: str, content: bytes) -> str:
    """Return the HMAC-SHA256, as most providers write it."""
    return hmac.digest(secret.encode(), content, "sha256").hex()


def over_body(header: str, prefix: str = "") -> Sign:
    """Return the usual signature: `header: prefix<hex>` over only the body."""
    return lambda secret, signed: {header: prefix + hex_sha256(secret, signed.body)}


def standard(secret: str, signed: Signed) -> dict[str, str]:
    """Sign as Standard Webhooks and Svix do: base64 over `id.time.body`, with a key that is in base64 too."""
    encoded = secret.removeprefix("whsec_")
    key = base64.b64decode(encoded + "=" * (-len(encoded) % 4), validate=True)
    content = f"{signed.id}.{signed.time}.".encode("latin-1") + signed.body
    return {"webhook-signature": "v1," + base64.b64encode(hmac.digest(key, content, "sha256")).decode()}


def verify(sign: Sign, secrets: Sequence[str], request: WebhookRequest, signed: Signed) -> str:
    """Return the secret that has signed the request; raise Refused if none has."""
    for secret in secrets:
        expected = sign(secret, signed)
        if all(contains(request.headers.get(name, ""), value) for name, value in expected.items()):
            return secret
    header = " and ".join(expected)
    if header not in request.headers:
        raise Refused(f"there is no {header} header")
    raise Refused(f"the {header} header matches no secret of this source")


def contains(header: str, expected: str) -> bool:
    """Say whether a header, which may list several signatures, has all parts of the expected one."""
    given, wanted = (re.split(r"[\s,]+", value) for value in (header, expected))
    return all(any(hmac.compare_digest(part.encode(), other.encode()) for other in given) for part in wanted)


def check_time(time: str, now: float, tolerance_s: float) -> None:
    """Raise Refused if a signed time, in seconds or milliseconds, is too far from now, before or after."""
    if time and abs(age := now - int(time) / (1000 if len(time) > 11 else 1)) > tolerance_s:
        raise Refused(f"it was signed {age:.0f} s ago; at most {tolerance_s:.0f} s are allowed")
