"""A recipe that `init` has put into a runner gives way once the base's `.postroom.toml` gets a new one.

The runner's setting `provisional` has a digest of each of the two recipes, as they were then. So a recipe that a
person has written or edited in the runner never gives way.
"""

import hashlib
import json
from collections.abc import Mapping
from typing import Any

from postroom.checking.recipes.project import Project


def provisional_mark(own: Project, in_file: Project) -> str:
    """Return the value of `provisional` for a runner's recipe, while the base has the one `in_file`."""
    return f"{_digest(own)}-{_digest(in_file)}"


def is_provisional(written: Mapping[str, Any]) -> bool:
    """Return whether a runner's recipe is marked, and has not been edited since."""
    own_digest, _, _ = str(written.get("provisional", "")).partition("-")
    return own_digest == _digest(Project.of_runner(written))


def is_superseded(written: Mapping[str, Any], in_file: Project) -> bool:
    if not (in_file.names_check and is_provisional(written)):
        return False
    return bool(written["provisional"] != provisional_mark(Project.of_runner(written), in_file))


def _digest(project: Project) -> str:
    text = json.dumps(project.recipe_settings, sort_keys=True)
    return hashlib.sha256(text.encode()).hexdigest()[:8]
