"""Replace known secrets in what a run prints or reports."""

import json
import re
from collections.abc import Iterable
from typing import Any

MIN_LENGTH = 6
_WORD = re.compile(r"[a-z]{,10}|\d{,10}")
"""Passwords such as `postgres` also occur in ordinary output, which replacing them would corrupt."""


class Redactor:
    """Finds secrets as they are, and as they appear inside JSON strings."""

    def __init__(self, secrets: Iterable[str]) -> None:
        lines = {line.strip() for secret in secrets for line in secret.splitlines()}
        forms = {line for line in lines if len(line) >= MIN_LENGTH and not _WORD.fullmatch(line)}
        forms |= {json.dumps(form, ensure_ascii=escaped)[1:-1] for form in forms for escaped in (True, False)}
        self._forms = sorted(forms, key=len, reverse=True)

    def text(self, text: str) -> str:
        for form in self._forms:
            text = text.replace(form, "[redacted]")
        return text

    def value(self, value: Any) -> Any:
        """Redact every string in a JSON value."""
        match value:
            case str():
                return self.text(value)
            case list():
                return [self.value(item) for item in value]
            case dict():
                return {self.text(key): self.value(item) for key, item in value.items()}
        return value
