"""The text of a `.postroom.toml`."""

from collections.abc import Mapping
from typing import Any

import tomlkit

from postroom.core import toml_editing


def render(settings: Mapping[str, Any]) -> str:
    """Return settings as TOML. They are plain values, as from `as_table`; those that are None are left out."""
    document = tomlkit.document()
    toml_editing.update(document, settings)
    return tomlkit.dumps(document).strip() + "\n"
