"""Routes that FastAPI analyses at their first use. All of them at once would be a fifth of the daemon's start."""

import threading
from collections.abc import Callable
from typing import Any

from fastapi.routing import APIRoute
from starlette.routing import compile_path

_building = threading.RLock()
"""The OpenAPI document is written in a thread."""


class LazyRoute(APIRoute):
    """Has only what matching a request needs, until another attribute is read."""

    def __init__(self, path: str, endpoint: Callable[..., Any], **options: Any) -> None:
        self.path, self.endpoint, self._options = path, endpoint, options
        self.methods = set(options["methods"])
        self.path_regex, self.path_format, self.param_convertors = compile_path(path)

    def __getattr__(self, name: str) -> Any:
        self.build()
        return object.__getattribute__(self, name)

    def build(self) -> None:
        """Analyse the endpoint, unless that is done."""
        with _building:
            if options := vars(self).pop("_options", None):
                super().__init__(self.path, self.endpoint, **options)
