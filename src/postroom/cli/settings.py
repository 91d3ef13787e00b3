"""Load the daemon's settings for a command."""

import os
import re
from pathlib import Path
from typing import TYPE_CHECKING, Any

from postroom.cli.command import BadSettings
from postroom.core.address import data_folder
from postroom.core.conversion.places import find_old_file

if TYPE_CHECKING:
    from postroom.core.settings import Settings


def hide_password(url: str) -> str:
    """Return the URL of a database as it may be shown."""
    return re.sub("(?<=:)[^:/@]+(?=@)", "…", url)


def load_settings(flags: dict[str, Any]) -> "Settings":
    """Return the settings; refuse mistakes by name."""
    from postroom.core.settings_loader import load

    try:
        return load(flags)
    except ValueError as error:
        raise BadSettings(str(error)) from None


def has_settings() -> bool:
    """Whether there is a settings file. This does not load the code that reads one."""

    files = [data_folder() / "postroom.toml", find_old_file(os.environ)]
    return bool(os.environ.get("POSTROOM_CONFIG")) or any(map(os.path.exists, files))


def find_settings_file() -> Path:
    """Return the path of the settings file, which need not exist or be valid."""
    from postroom.core.settings_loader import find_file

    return find_file({})
