"""Where the daemon keeps its things."""

import os
import sys
from pathlib import Path

from postroom.core.files import expand_path

if sys.platform == "darwin":
    DATA_FOLDER = Path.home() / "Library/Application Support/postroom"
else:
    DATA_FOLDER = Path(os.environ.get("XDG_DATA_HOME") or Path.home() / ".local/share", "postroom")


def data_folder() -> Path:
    """Return the folder of POSTROOM_DATA, or else this user's."""
    return expand_path(os.environ.get("POSTROOM_DATA", "").strip() or DATA_FOLDER)
