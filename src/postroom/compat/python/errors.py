"""The attributes that errors had in 0.1."""

from collections.abc import Mapping
from typing import Any

from postroom import errors
from postroom.compat.python.extend import extend, given

_read_error = errors.read_error


@extend(errors.PostroomError)
class _Error:
    def __init__(self: Any, message: str, *, field: str | None = None, hint: str | None = None, **details: Any) -> None:
        _Error.__init__(self, message, field=field, hint=hint)
        self.message, self.details = message, details | given(hint=hint)

    def as_dict(self: Any) -> Any:
        return self.as_json()["error"] | self.details

    advice = property(lambda self: self.hint or type(self).__doc__)


def from_dict(shown: Mapping[str, Any]) -> errors.PostroomError:
    """Return the exception that a response's `error` describes, with its further fields as `details`."""
    error = _read_error(dict(shown))
    vars(error)["details"] = {name: value for name, value in shown.items() if name not in ("code", "message", "field")}
    return error


vars(errors).update(from_dict=from_dict, read_error=from_dict)
