"""Log in as a GitHub App: https://docs.github.com/apps/creating-github-apps/authenticating-with-a-github-app"""

import asyncio
import time
from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime
from typing import Any
from urllib.parse import quote

from postroom.core.files import expand_path, read_text
from postroom.forges.errors import BadToken, Missing
from postroom.forges.github import GitHub, api_url
from postroom.forges.http import Http
from postroom.forges.model import Location, Repository

PERMISSIONS = (
    "write access to Contents, Issues and Pull requests, and read access to Actions, Checks and Commit statuses"
)
RENEW_AHEAD_S = 1500
"""A token lasts an hour, and a push that has started must not outlast it."""
NEW_TOKEN_WAITS_S = (1, 2, 3)
"""A new token can be refused for some seconds, until all of GitHub's servers have it."""


class AppToken(str):
    """An installation's token, with what GitHub tells only when it issues one."""

    account: str
    permissions: Mapping[str, str]
    renew_at: float
    """By `time.time`."""


async def log_in(reference: str, location: Location) -> AppToken:
    """Return a new token for `app:ID:PATH`; raise ForgeError."""
    _, id, file = (each.strip() for each in reference.split(":", 2))
    path = f"/repos/{quote(location.repository)}"
    http = Http(api_url=api_url(location.url), repository_path=path, token=_sign(id, file), scopes=PERMISSIONS)

    def read(raw: Any) -> AppToken:
        token = AppToken(raw["token"])
        token.account, token.permissions = f"{slug}[bot]", raw.get("permissions", {})
        lifetime = datetime.fromisoformat(raw["expires_at"]) - http.date
        token.renew_at = time.time() + lifetime.total_seconds() - RENEW_AHEAD_S
        return token

    async with http.client:
        try:
            installation, slug = await http.get("installation", lambda raw: (int(raw["id"]), str(raw["app_slug"])))
        except Missing:
            hint = "Install it there, under Install App in its settings."
            raise BadToken(f"the app {id} is not installed on {location.repository}", hint=hint) from None
        except BadToken as error:
            raise BadToken(str(error), hint="Check the app's id, its private key and this machine's clock.") from None
        token = await http.write("POST", f"/app/installations/{installation}/access_tokens", read, {})
    async with GitHub(location, token) as forge:
        for wait_s in NEW_TOKEN_WAITS_S:
            with suppress(BadToken):
                await forge.repository()
                break
            await asyncio.sleep(wait_s)
    return token


def _sign(id: str, file: str) -> str:
    import jwt  # it loads cryptography, which only an app needs

    now = int(time.time())
    try:
        key = "\n".join(line.strip() for line in read_text(expand_path(file)).splitlines() if line.strip())
        return jwt.encode({"iat": now - 60, "exp": now + 540, "iss": id}, key, algorithm="RS256")
    except OSError as error:
        problem = f"cannot be read: {error.strerror}"
    except (ValueError, TypeError, AttributeError, jwt.PyJWTError):
        problem = "is not an RSA private key without a passphrase"
    raise BadToken(f"{file} {problem}", hint="Generate a private key in the app's settings, and save it there.")


class GitHubApp(GitHub):
    """An installation is no user: it may not read `/user`, and has no role in a repository."""

    scopes = PERMISSIONS
    token_page = "/settings/apps"

    def __init__(self, location: Location, token: AppToken) -> None:
        super().__init__(location, token)
        self._account, self._permissions = token.account, token.permissions

    def _repository(self, raw: Any) -> Repository:
        return super()._repository(raw).model_copy(update={"can_push": self._may_write("contents")})

    async def _token_can_comment(self) -> bool:
        return self._may_write("issues") and self._may_write("pull_requests")

    async def _warnings(self) -> list[str]:
        lack = "A change to .github/workflows cannot be pushed without the app's write access to Workflows."
        return [] if self._may_write("workflows") else [lack]

    def _may_write(self, name: str) -> bool:
        return self._permissions.get(name) == "write"
