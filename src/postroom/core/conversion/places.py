"""Where release 0.1 kept its settings."""

import sys
from collections.abc import Mapping
from pathlib import Path


def find_old_file(environment: Mapping[str, str]) -> Path:
    """Return the path of the settings file in the user's configuration folder, which need not exist."""
    default = Path.home() / ("Library/Application Support" if sys.platform == "darwin" else ".config")
    return Path(environment.get("XDG_CONFIG_HOME", "").strip() or default, "postroom/postroom.toml")
