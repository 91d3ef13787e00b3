"""The sample events of `postroom fire`. Each line of `samples.txt` has provider, kind, headers and body."""

import hashlib
import json
import re
import time
from pathlib import Path
from urllib.parse import urlencode

from postroom.errors import Invalid
from postroom.sources.settings import Source
from postroom.sources.signatures import Signed, WebhookRequest


def samples(source: Source, *, id: str = "", now: int = 0) -> dict[str, WebhookRequest]:
    """Return the unsigned samples of a source's provider by kind, the default first."""
    digest, provider = hashlib.sha256(id.encode()).hexdigest(), source.words(id)["provider"]
    values = {"hash": digest, "HASH": digest.upper(), "number": int(digest[:4], 16) + 1, "s": now, "ms": now * 1000}
    values |= {
        "id": id,
        "padded": f"{values['number']:06}",
        "time": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(now)),
    }
    text = re.sub(
        r"<(\w+)(?: (\d+) (\d+))?>",
        lambda found: str(values[found[1]])[int(found[2] or 0) : int(found[3] or 64)],
        Path(__file__).with_name("samples.txt").read_text(),
    )
    found = {}
    for name, kind, headers, body in map(json.loads, text.splitlines()):
        if name in (provider, source.provider):
            encoded = json.dumps(body, separators=(",", ":"))
            form = {"command": body, "block_actions": {"payload": encoded}}.get(kind)
            lines = [(header.encode(), str(value).encode()) for header, value in headers.items()]
            found[kind] = WebhookRequest.read(lines, (urlencode(form) if form else encoded).encode())
    return found


def signed_sample(source: Source, kind: str | None, *, id: str) -> WebhookRequest:
    """Return a sample, signed with the source's newest secret."""
    now, provider = int(time.time()), source.contract
    known = samples(source, id=id, now=now)
    if not source.secrets:
        raise Invalid(f"{source.name} accepts no webhooks", hint=f"postroom source test {source.name}")
    if not (sample := known.get(kind or next(iter(known)))):
        raise Invalid(f"use one of {', '.join(known)}", field="kind")
    headers = {**dict.fromkeys(provider.id_headers[:1], id), provider.time_header: str(now), **sample.headers}
    proof = provider.sign(source.secrets[0], Signed(sample.body, id, str(now)))
    return WebhookRequest(headers | proof, sample.body, is_sample=True)
