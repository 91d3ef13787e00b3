"""Hash a few values into one key."""

import hashlib
import json


def digest(*parts: object) -> str:
    return hashlib.sha256(json.dumps(parts, default=vars, sort_keys=True).encode()).hexdigest()
