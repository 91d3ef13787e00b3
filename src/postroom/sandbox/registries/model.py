"""A login for a registry, and the requests that may get it."""

import re
from dataclasses import dataclass, field
from urllib.parse import unquote

from postroom.core.hosts import Host

_NAME = r"\w[\w.~-]*"
_PLAIN_PATH = re.compile(r"(/[\w@+~!-][\w@+~!.-]*)+/?", re.ASCII)
"""Has no `..`, query, parameter or second encoding, which a server might read as another path."""
_DOWNLOAD = re.compile(
    rf"""
    (@{_NAME}/)?{_NAME}(/|/latest|/\d[\w.+-]*)?       # a package's metadata
    | .*/npm/(.*/)?@{_NAME}/{_NAME}                   # the same, if the login is for a whole host
    | (.*/)?\+?simple/{_NAME}/?                       # a project in a Python index
    | .*-\d[^/]*\.(tgz|whl|tar\.gz|zip)(\.metadata)?  # a package's file
    | download/@{_NAME}/{_NAME}/\d[^/]*/\w+           # the same, in GitHub Packages
    """,
    re.VERBOSE,
)
_ACCOUNT = re.compile(r"/-/(npm|user|v1)/|/api/npm/(auth(/|$)|[^/]+/auth/)", re.IGNORECASE)
"""npm's account pages, and those on which Artifactory prints the caller's login."""


@dataclass(frozen=True, kw_only=True)
class Login:
    """What the user's package manager would send to one registry."""

    host: Host
    path: str
    """The registry's root, with a slash at both ends."""
    authorization: str = field(repr=False)
    source: str
    """The file or variable that has it."""
    variables: tuple[str, ...] = ()
    """The variables that hold its secret."""
    allows_http: bool = False
    """Whether the user's own settings send it without TLS."""
    is_in_copied_url: bool = False
    """Whether a trusted run can read it in a URL, for as long as the user has not agreed to the proxy."""
    is_known_registry: bool = True
    """False for a host that only `.netrc` names, which may be any kind of server."""

    def covers(self, method: str, target: str, *, is_secure: bool) -> bool:
        """Return whether a request to the login's host is a download from its registry."""
        if method not in ("GET", "HEAD") or not (is_secure or self.allows_http or self.host.is_loopback):
            return False
        path = unquote(target)
        if not _PLAIN_PATH.fullmatch(path) or _ACCOUNT.search(path) or not target.startswith(self.path):
            return False
        below_root = unquote(target.removeprefix(self.path))
        return not below_root.startswith("-/") and bool(_DOWNLOAD.fullmatch(below_root))
