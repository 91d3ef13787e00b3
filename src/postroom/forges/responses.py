"""Interpret a forge's response: its body, quota, clock and errors."""

import json
import re
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from typing import Any

import httpx2

from postroom.core.markup import plain
from postroom.forges import errors
from postroom.forges.model import Quota

DEFAULT_WAIT_S = 60
MAX_WAIT_S = 3600
CHECK_URL = "Check the source's URL, and any proxy in front of it."
UPDATE_LOCATION = "If the repository has moved, update its name and URL in the settings."


@dataclass(frozen=True, kw_only=True)
class Response:
    request: str
    """The method and URL, for messages."""
    status: int
    headers: httpx2.Headers
    body: bytes
    next_page: str | None

    def json(self) -> Any:
        try:
            return json.loads(self.body)
        except (ValueError, RecursionError):
            found = "HTML instead of JSON" if self.body.lstrip().startswith(b"<") else "invalid JSON"
            raise errors.BadResponse(f"{self.request} returned {found}", hint=CHECK_URL, status=self.status) from None

    def parsing(self) -> AbstractContextManager[None]:
        return parsing(self.request)

    @property
    def date(self) -> datetime:
        """The forge's clock, or ours if the forge sends none."""
        return _date(self.headers.get("date", "")) or datetime.now(UTC).replace(microsecond=0)

    @property
    def quota(self) -> Quota | None:
        for prefix in ("x-ratelimit-", "ratelimit-"):
            with suppress(KeyError, ValueError, OverflowError, OSError):
                limit, remaining, reset = (int(self.headers[prefix + name]) for name in ("limit", "remaining", "reset"))
                return Quota(limit=limit, remaining=remaining, resets_at=datetime.fromtimestamp(reset, UTC))
        return None

    def error(self, *, token: str, scopes: str) -> errors.ForgeError:
        """Classify a response that is not a success."""
        status, wait = self.status, self.wait_s
        reason = " ".join(plain(self._reason()).replace(token, "[token]").split())[:300]
        message = f"{self.request} returned {status}" + (f": {reason}" if reason else "")
        if status == 429 or (status in (403, 422) and (wait or re.search("rate limit|too quickly", reason, re.I))):
            return errors.RateLimited(message, retry_after_s=wait or DEFAULT_WAIT_S, status=status)
        if status >= 500 or status == 408:
            return errors.Temporary(message, retry_after_s=wait, status=status)
        if status == 401:
            return errors.BadToken(message, hint=f"Replace the token with a new one that has {scopes}.", status=status)
        if status == 403 and (refusal := blocked(message, self.headers.get("x-github-sso", ""), status=status)):
            return refusal
        if not reason:  # a proxy's 404 page must not pass for a deleted issue
            return errors.BadResponse(f"{message} without an API error message", hint=CHECK_URL, status=status)
        if status == 423 or (status == 403 and re.search(r"\b(locked|archived)", reason)):
            return errors.Locked(message, hint="Unlock the conversation, or unarchive the repository.", status=status)
        if status == 403:
            needed = self.headers.get("x-accepted-github-permissions", "")
            message += f" (it needs {plain(needed)[:200]})" if needed else ""
            return errors.Denied(
                message, hint=f"The account needs write access, and the token needs {scopes}.", status=status
            )
        if status in (404, 410):
            hint = "Check that the repository and the item still exist, and that the token can see them."
            return errors.Missing(message, hint=hint, status=status)
        if status == 405 and "moved" in reason:
            return errors.Moved(message, hint=UPDATE_LOCATION, status=status)
        return errors.Rejected(message, hint="Correct what the forge objects to, then retry.", status=status)

    def _reason(self) -> str:
        with suppress(errors.BadResponse):
            if isinstance(body := self.json(), dict):
                fields = ("message", "error", "error_description", "errorMessages", "errors")
                return "; ".join(str(body[name]) for name in fields if body.get(name))
        return ""

    @property
    def wait_s(self) -> float:
        """How long the forge asks us to wait, or 0."""
        header = self.headers.get("retry-after", "")
        if header.isdecimal():
            seconds = float(header)
        elif until := _date(header):
            seconds = (until - self.date).total_seconds()
        elif (quota := self.quota) and not quota.remaining:
            seconds = (quota.resets_at - self.date).total_seconds()
        else:
            return 0
        return min(max(seconds, 1), MAX_WAIT_S)


@contextmanager
def parsing(request: str) -> Iterator[None]:
    """Turn missing fields and wrong types into BadResponse."""
    try:
        yield
    except (LookupError, TypeError, ValueError, AttributeError) as error:
        detail = f"without the field {error}" if isinstance(error, KeyError) else "of an unexpected shape"
        raise errors.BadResponse(f"{request} returned JSON {detail}", hint=CHECK_URL) from None


def blocked(message: str, sso_header: str = "", *, status: int | None = None) -> errors.Blocked | None:
    """Recognise the refusal of an IP allow list or of single sign-on, in the API's words or in git's."""
    if "has an IP allow list enabled" in message:
        hint = "Connect from an address on the organisation's IP allow list, such as through its VPN."
    elif sso_header.startswith("required") or re.search("SAML (SSO|enforcement)", message):
        link = re.search(r"https?://[!-~]{1,200}/sso\b[\w?=&%-]*", f"{sso_header} {message}")
        hint = "Authorise the token for the organisation's single sign-on" + (f": {link[0]}" if link else ".")
    else:
        return None
    return errors.Blocked(message, hint=hint, status=status)


def _date(header: str) -> datetime | None:
    try:
        date = parsedate_to_datetime(header)
    except (ValueError, OverflowError):
        return None
    return date if date.tzinfo else date.replace(tzinfo=UTC)
