"""What makes a route internal: only a process of the daemon's own version may call it."""

from typing import Annotated

from fastapi import Header

from postroom.core.version import VERSION_HEADER

CallerVersion = Annotated[
    str | None,
    Header(alias=VERSION_HEADER, pattern=r"^[\w.+!-]{1,64}$", description="Any but the daemon's own version gets 409."),
]
"""The OpenAPI document marks each route with this parameter as internal."""
