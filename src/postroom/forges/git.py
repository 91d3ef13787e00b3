"""Git over HTTP with a forge's token."""

import base64
import re

from postroom.core.markup import plain
from postroom.forges.errors import BadToken, Denied, ForgeError, Missing, Moved, Rejected, Temporary
from postroom.forges.responses import UPDATE_LOCATION, blocked

WORKFLOW_SCOPE = "workflow permission. For the token of gh, run: gh auth refresh -s workflow"
_FAILURES: list[tuple[str, type[ForgeError], str]] = [
    (r"Push cannot contain secrets", Rejected, "Remove the secret from the local branch's history, and retry."),
    (r"non-fast-forward|fetch first|stale info", Rejected, "The branch has new commits. Merge them, then push again."),
    (
        r"refusing to allow .* workflow",
        Denied,
        f"Pushing a new or changed workflow file needs the token's {WORKFLOW_SCOPE}",
    ),
    (r"cannot lock ref.*(but expected|File exists)|Internal Server Error|error in commit_refs", Temporary, ""),
    (r"GitLab: Internal API (unreachable|error \(5)", Temporary, ""),
    (r"added to a merge queue", Temporary, "The branch is locked until the pull request leaves the queue."),
    (r"Unable to determine if workflow can be", Temporary, f"If this lasts, add the token's {WORKFLOW_SCOPE}"),
    (
        r"remote rejected|GH013|error: 413|HTTP 413",
        Rejected,
        "Check the repository's branch protection and push rules.",
    ),
    (r"Authentication failed|could not read Username|error: 401", BadToken, "Replace the token with a new one."),
    (r"error: 403", Denied, "The token and its account need write access to the repository."),
    (r"error: 30[178]", Moved, UPDATE_LOCATION),
    (r"repository .* not found", Missing, "Check that the repository exists, and that the token can see it."),
]


def authorization(token: str) -> str:
    """All three forges take a token as the password, with any user name."""
    return "Basic " + base64.b64encode(f"oauth2:{token}".encode()).decode()


def environment(url: str, token: str, *more: tuple[str, str]) -> dict[str, str]:
    """Return variables that make git send the token to this forge only, and never prompt. `more` adds settings."""
    settings = [
        (f"http.{url}/.extraHeader", ""),  # an empty value discards the user's own headers
        (f"http.{url}/.extraHeader", f"Authorization: {authorization(token)}"),
        (f"http.{url}/.followRedirects", "false"),  # git would repeat the header at the new host
        ("credential.helper", ""),
        *more,
    ]
    variables = {"GIT_CONFIG_COUNT": str(len(settings)), "GIT_TERMINAL_PROMPT": "0", "GIT_ASKPASS": "", "LC_ALL": "C"}
    for number, (key, value) in enumerate(settings):
        variables |= {f"GIT_CONFIG_KEY_{number}": key, f"GIT_CONFIG_VALUE_{number}": value}
    return variables


def is_passing_refusal(output: str) -> bool:
    """Return whether a forge has refused a push for a reason that is known to pass."""
    errors = (error for pattern, error, _ in _FAILURES if re.search(pattern, output))
    return next(errors, None) is Temporary


def classify(output: str, token: str) -> ForgeError:
    """Return the error that the output of a failed push or fetch describes."""
    message = plain(output).replace(authorization(token).split()[1], "[token]").replace(token, "[token]").strip()
    if refusal := blocked(message):
        return refusal
    for pattern, error, hint in _FAILURES:
        if re.search(pattern, message):
            return error(message, hint=hint)
    return Temporary(message)
