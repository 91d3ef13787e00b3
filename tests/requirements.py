"""Skip tests whose system package is missing, and list those packages at the end. In CI such tests fail instead."""

import os

import pytest

from system_packages import lookup

MISSING = "missing system package: "


def require(name):
    """Return the path of a program listed in scripts/system_packages.py, or skip the calling test or fixture."""
    package = lookup(name)
    return package.find() or _unavailable(f"{MISSING}{package.name}")


def _unavailable(reason):
    if os.environ.get("CI", "").lower() not in ("", "0", "false"):
        pytest.fail(reason, pytrace=False)
    pytest.skip(reason, allow_module_level=True)
