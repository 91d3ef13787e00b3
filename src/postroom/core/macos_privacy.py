"""Explain why a launchd service cannot read a clone that the user's terminal can.

macOS grants access to some folders program by program, and the terminal's grant does not reach a service.
"""

import errno
import os
import sys
from pathlib import Path

_PROTECTED = ("Desktop", "Documents", "Downloads", "Library/CloudStorage", "Library/Mobile Documents")


def predict_refusal(clone: str | Path) -> str | None:
    """Return a warning if a clone is in a protected folder. Only the service itself can find out more."""
    if sys.platform != "darwin":
        return None
    for name in _PROTECTED:
        if Path(clone).resolve().is_relative_to(Path.home().resolve() / name):
            return f"macOS may not let the service read {clone}. If `postroom status` reports that, {_advise()}"
    return None


def require_access(clone: str | Path) -> None:
    """Raise PermissionError if macOS keeps this process out of a clone. Git reports any other problem."""
    if sys.platform == "darwin":
        try:
            os.listdir(clone)
        except OSError as error:
            if error.errno == errno.EPERM:  # a folder's mode would cause EACCES
                raise PermissionError(f"macOS does not let the daemon read {clone}; {_advise()}") from None


def _advise() -> str:
    python = Path(sys.executable).resolve()
    return f"use a clone in a folder such as ~/code, or give {python} access in System Settings > Privacy & Security"
