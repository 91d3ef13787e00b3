"""Send through Apprise without revealing the URL. Everything here blocks, so it runs in a thread."""

import logging
import re
from urllib.parse import unquote

from postroom.core.settings import resolve_secret
from postroom.queue.outbox.model import EffectFailed

TIMEOUT_S = 20

logging.getLogger("apprise").propagate = False  # its warnings quote topics and tokens


class Sender:
    """One notification service."""

    def __init__(self, setting: str) -> None:
        """Resolve and parse a `url` setting. Raise EffectFailed with the reason if it is unusable."""
        import apprise  # takes 0.3 s and 20 MB, which daemons without notifications do not pay

        self.url = _resolve(setting.strip())
        scheme = re.match(r"([A-Za-z0-9]{1,32})://", self.url)
        if scheme is None:
            raise EffectFailed("the URL must begin with a service, as in ntfys://HOST/TOPIC")
        service = apprise.Apprise.instantiate(self.url)
        if service is None and scheme[1].lower() in ("http", "https"):
            raise EffectFailed("the URL names no service: use its scheme, such as ntfys://, or jsons:// for a webhook")
        if service is None:
            raise EffectFailed(f"Apprise has no service {scheme[0]}, or a part of the URL is missing or malformed")
        self.max_length: int = service.body_maxlen
        self.client = apprise.Apprise(service)

    def send(self, *, title: str, body: str) -> None:
        """Send plain text; raise EffectFailed with the service's reason."""
        with self.client.notify(title=title, body=body, body_format="text", timeout=TIMEOUT_S) as result:
            if not result:
                reason = " ".join(entry.message for entry in result.logs()) or "the service did not accept the message"
                raise EffectFailed(self._redact(reason))

    def _redact(self, text: str) -> str:
        """Hide every part of the URL after the scheme: which of them are secret depends on the service."""
        parts = re.findall(r"[^/:@?&=,#]+", self.url.partition("://")[2])
        for part in sorted({*parts, *map(unquote, parts)}, key=len, reverse=True):
            pattern = re.escape(part) if len(part) >= 8 else rf"(?<!\w){re.escape(part)}(?!\w)"
            text = re.sub(pattern, "…", text, flags=re.IGNORECASE)
        return text


def _resolve(setting: str) -> str:
    try:
        urls = resolve_secret(setting) if setting.startswith(("env:", "file:")) else [setting]
    except ValueError as error:
        raise EffectFailed(str(error)) from None
    if len(urls) != 1:
        raise EffectFailed(f"{setting} must hold exactly one URL")
    return urls[0]
