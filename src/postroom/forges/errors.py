"""Why a forge request failed. No message contains the token."""


class ForgeError(Exception):
    """The message names the problem, `hint` its fix, and `status` the HTTP status if there was one."""

    def __init__(self, message: str, *, hint: str = "", status: int | None = None) -> None:
        super().__init__(message)
        self.hint = hint
        self.status = status


class Temporary(ForgeError):
    """Retry with backoff, no sooner than `retry_after_s`. A write may have taken effect: look before repeating it."""

    def __init__(self, message: str, *, retry_after_s: float = 0, hint: str = "", status: int | None = None) -> None:
        super().__init__(message, hint=hint, status=status)
        self.retry_after_s = retry_after_s


class RateLimited(Temporary):
    """The forge asks for a pause in all requests with this token."""


class BadResponse(Temporary):
    """The response is not what the API documents, such as a proxy's HTML page."""


class Permanent(ForgeError):
    """Retrying is useless until a person acts."""


class BadToken(Permanent):
    """The token is malformed, expired or revoked."""


class Blocked(BadToken):
    """An organisation refuses the token for now: its IP allow list, or single sign-on."""


class Denied(Permanent):
    """The token or its account lacks a permission."""


class Locked(Denied):
    """The conversation is locked, or the repository is archived."""


class Missing(Permanent):
    """The object was deleted, or the token cannot see it."""


class Moved(Permanent):
    """The object is now at an address that is not followed automatically."""


class Rejected(Permanent):
    """The content of the request was refused."""


class UnknownForge(Permanent):
    """A git remote does not identify a supported forge."""
