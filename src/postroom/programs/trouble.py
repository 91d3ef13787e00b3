"""Classification of a program's own error messages. Never apply it to the output of the agent or its tools."""

import re

from postroom.programs.model import Trouble, TroubleKind

STATUS = r"(?:^|(?:status|HTTP|Error|tunnel):? )"
PATTERNS = {
    TroubleKind.DISK_FULL: r"ENOSPC|no space left on device|disk is full|disk quota",
    TroubleKind.USAGE_LIMIT: (
        rf"{STATUS}(402|429)\b|(usage|rate).limit|too many requests|quota|credit balance|out of credits|billing"
        r"|spend cap|resource.exhausted|hit your [\w' -]*limit|\(429\)"
        # USAGE_LIMIT_ERROR_PREFIXES of Claude's Agent SDK
        r"|you.ve (hit|reached) your|out of (extra )?usage|seat type doesn.t include (extra )?usage"
        r"|usage allocation has been disabled|requires usage credits"
    ),
    TroubleKind.LOGIN: (
        rf"{STATUS}401\b|unauthorized|authentication|api.key|not logged in|(log|sign) ?in again|/login|refresh token"
        r"|cloud_credential_error|could not load [\w ]*credentials|credentials expired|missing environment variable"
    ),
    TroubleKind.OUTAGE: (
        rf"{STATUS}5\d\d\b|overloaded|at capacity|high demand|service unavailable|internal server error|bad gateway"
        r"|stream disconnected|error sending request|connection (error|refused|failed)|(unable to|cannot) connect"
        r"|request timed out|error while reading the server response|fetch failed"
    ),
    TroubleKind.CONFIGURATION: (
        r"^error: (unknown option|option '|unexpected argument|invalid value '|the argument '|a value is required)"
        r"|error loading config|failed to load \w+ configuration|configuration is invalid|model.?not.?found"
        r"|model is not (supported|available)|model .{0,80} (does not exist|is not found|is not available)"
        r"|with your ChatGPT plan, upgrade|is not in the sandbox's allow_hosts|refused to open a tunnel: 403"
        r"|service is disabled for your org"
    ),
}


def classify(message: str, *, resets_at: float | None = None) -> Trouble | None:
    """Return the trouble that an error message describes, or None if the todo may have caused the error."""
    kind = find_kind(message)
    return Trouble(kind=kind, detail=message, resets_at=resets_at) if kind else None


def find_kind(message: str) -> TroubleKind | None:
    """Return the kind of trouble that an error message describes."""
    for kind, pattern in PATTERNS.items():
        if re.search(pattern, message, re.IGNORECASE):
            return kind
    return None
