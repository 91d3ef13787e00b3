"""Recognize secrets, and replace them in what a run prints or reports."""

import json
import re
from collections.abc import Iterable, Iterator
from typing import Any

MIN_LENGTH = 6
_WORD = re.compile(r"[a-z]{,10}|\d{,10}")
"""Passwords such as `postgres` also occur in ordinary output, which replacing them would corrupt."""

_TOKENS = [
    (kind, re.compile(rf"{prefix}(?<![A-Za-z0-9]{prefix}){rest}", re.ASCII))  # a literal start is found quickly
    for kind, prefix, rest in (
        ("an Anthropic key", "sk-ant-", r"[\w-]{32,}"),
        ("an OpenAI key", "sk-", r"(?:(?:proj|svcacct|admin|or-v1)-[\w-]{40,}|\w{20}T3BlbkFJ\w{20})"),
        ("a GitHub token", "gh", r"[pousr]_[A-Za-z0-9]{36,}"),
        ("a GitHub token", "github_pat_", r"\w{60,}"),
        ("a GitLab token", "gl", r"(?:pat|dt|rt|ptt)-[\w-]{20,}"),
        ("a Slack token", "xox", r"[abprs]-\d[\w-]{20,}"),
        ("an AWS key", "A", r"[KS]IA[A-Z2-7]{16}\b"),
        ("a Google key", "AIza", r"[\w-]{35}"),
        ("a Stripe key", "[sr]k_live_", r"[A-Za-z0-9]{24,}"),
        ("an npm token", "npm_", r"[A-Za-z0-9]{36}\b"),
        ("a PyPI token", "pypi-AgE", r"[\w-]{50,}"),
        ("a Hugging Face token", "hf_", r"[A-Za-z]{34}\b"),
    )
]
_PRIVATE_KEY = re.compile(r"-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----((?:(?:\s|\\[rn])+-?[A-Za-z0-9+/=]{40,})+)")
_PLACEHOLDER = re.compile(r"EXAMPLE|(.)\1{9}")


class Redactor:
    """Finds the given secrets, also inside JSON strings, and tokens with a well-known prefix."""

    def __init__(self, secrets: Iterable[str]) -> None:
        lines = {line.strip() for secret in secrets for line in secret.splitlines()}
        forms = {line for line in lines if len(line) >= MIN_LENGTH and not _WORD.fullmatch(line)}
        forms |= {json.dumps(form, ensure_ascii=escaped)[1:-1] for form in forms for escaped in (True, False)}
        self._forms = sorted(forms, key=len, reverse=True)

    def find(self, text: str) -> Iterator[tuple[str, str]]:
        """Yield the kind and the value of each secret in a text."""
        yield from (("a secret of this machine", form) for form in self._forms if form in text)
        for kind, pattern in _TOKENS:
            yield from ((kind, each) for each in set(pattern.findall(text)) if not _PLACEHOLDER.search(each))
        for body in _PRIVATE_KEY.findall(text):
            yield from (("a private key", line.lstrip("+-")) for line in re.split(r"\s|\\[rn]", body) if line)

    def text(self, text: str) -> str:
        for _, secret in list(self.find(text)):
            text = text.replace(secret, "[redacted]")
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
