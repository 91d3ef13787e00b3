"""Recognize secrets, and replace them in text that is stored, shown to others or sent away."""

import json
import os
import re
import shlex
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from functools import lru_cache
from itertools import pairwise
from typing import Any
from urllib.parse import unquote

MIN_LENGTH = 6
_WORD = re.compile(r"[a-z]{,10}|\d{,10}")
"""Passwords such as `postgres` also occur in ordinary output, which replacing them would corrupt."""

_TOKENS = [
    (kind, re.compile(rf"{prefix}(?<![A-Za-z0-9]{prefix}){rest}", re.ASCII))  # a literal start is found quickly
    for kind, prefix, rest in (
        ("an Anthropic key", "sk-ant-", r"[\w-]{32,}"),
        ("an OpenAI key", "sk-", r"(?:(?:proj|svcacct|admin|or-v1)-[\w-]{40,}|\w{20}T3BlbkFJ\w{20})"),
        ("a GitHub token", "ghs_", r"(?:\d+_|eyJ)[\w.-]{30,}[\w-]"),  # an app's id and a JWT, which has dots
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
_STAND_IN = re.compile(
    r"[a-z_-]{,10}|(?i:[a-z_-]*(dummy|placeholder|example|change.?(me|this)|not.?(needed|required|used)|no.?key|your[_-])[a-z_-]*)"
)

SECRET_NAME = re.compile(
    r"(token|secrets?|passw(or)?d|passphrase|[_.-](key|pat|pass|pwd|salt)|apikey|(?-i:[a-z]Key))$", re.IGNORECASE
)
_URL_PASSWORD = re.compile(r"://[^/:@\s]*:([^@\s]{1,2000})@|\bpassword=([^&\s]+)")
_ASSIGNMENT = re.compile(
    r"""(?<![\w.-])([\w.-]{1,100})["']?[ \t]*(?:=>?|:(?!//))[ \t]*(?:"((?:\\.|[^"\\])*)"|'([^']*)'|([^\s{\["'].*))"""
)
_LONG_WORD = re.compile(r"[\w+/=-]{20,}", re.ASCII)
_RANDOM = re.compile(r"(?<![A-Za-z0-9+])(?=[A-Za-z+]*\d)(?=[\d+]*[A-Za-z])[A-Za-z0-9+]{16}")
_PATH_OR_REFERENCE = re.compile(r"[~.]{,2}/[\w./-]*|\$\{.*\}|\$[A-Z_]+|<.*>|\{\{.*\}\}")
_MIN_CONFIDENTIAL_LINE = 32
_SHELL_WORD = re.compile(r"""(?:[^\s;&|()<>'"\\]|\\.|'[^']*'|"(?:\\.|[^"\\])*")+""", re.DOTALL)
_SHELL_ASSIGNMENT = re.compile(r"(?:--?[\w-]+=(?=\w+=))?([\w.-]+)=(.+)", re.DOTALL)
"""Also the last one in `--env=NAME=value`."""
_MESSAGE_FIELDS = ("note", "question", "reason")
"""The fields of a request in which a client explains something, and may quote an error."""
_HEADER = re.compile(r"(?i)\b(?:bearer|basic|[\w-]*(?:token|api-?key):) +(\S+)$")


def is_placeholder(value: str) -> bool:
    """Whether a value, such as `lm-studio`, only stands in for a secret. It is redacted, but holds no work."""
    return bool(_STAND_IN.fullmatch(value))


def find_passwords(url: str) -> list[str]:
    passwords = ["".join(groups) for groups in _URL_PASSWORD.findall(url)]
    return [*passwords, *map(unquote, passwords)]


def find_in_setting(name: str, value: str) -> list[str]:
    """Return the secret parts of a setting: all if its name says so, passwords in URLs, and words that look random."""
    if _PATH_OR_REFERENCE.fullmatch(value) and not (SECRET_NAME.search(name) and _RANDOM.search(value)):
        return []
    whole = [value] if SECRET_NAME.search(name) else []
    return [*whole, *find_passwords(value), *filter(_RANDOM.search, _LONG_WORD.findall(value))]


def find_in_variable(name: str, value: str) -> list[str]:
    """Return the secret parts of an inherited variable. Its value may look random, and be no secret."""
    return find_in_setting(name, value) if SECRET_NAME.search(name) else find_passwords(value)


def find_in_file(path: str, text: str, *, is_confidential: bool = False) -> dict[str, str]:
    """Return the secrets in a file of settings or keys, with their sources. If it is confidential, prose counts too."""
    secrets: dict[str, str] = {}
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    for line in lines:
        settings = [
            (name, double_quoted or single_quoted or _bare(bare))
            for name, double_quoted, single_quoted, bare in _ASSIGNMENT.findall(line)
        ]
        for name, value in settings:
            secrets |= dict.fromkeys(find_in_setting(name, value), f"the value of {name} from {path}")
        is_token = len(lines) == 1 and not settings and " " not in line
        values = find_in_setting(f"_{os.path.basename(path).removesuffix('.txt')}" if is_token else "", line)
        is_prose = not settings and len(line) >= _MIN_CONFIDENTIAL_LINE and not line.startswith(("#", "--"))
        if is_confidential and is_prose:
            values.append(line)
        names = {name for name, _ in settings if not _RANDOM.search(name)}
        for value in values:  # a word such as NAME=value is covered above
            if not any(value.startswith(f"{name}=") for name in names):
                secrets.setdefault(value, f"a value from {path}")
    return secrets


def find_in_command(command: str) -> dict[str, str]:
    """Return the secrets that a shell command has in its assignments, options and URLs, with their sources."""
    secrets: dict[str, str] = {}
    for previous, word in pairwise(["", *_SHELL_WORD.findall(command)]):
        text = _unquote_word(word)
        is_quoted = text != word and " " in text
        if is_quoted and re.fullmatch(r"-\w*c|eval", previous):  # as in `sh -c 'NAME=value pytest'`
            secrets |= find_in_command(text)
        elif values := _find_in_word(previous, word):
            secrets |= dict.fromkeys(values, "a value from the command")
        elif is_quoted:  # as in `PYTEST_ADDOPTS='-q --token=value'`
            secrets |= find_in_command(text)
    return secrets


def _find_in_word(previous: str, word: str) -> list[str]:
    """A value that is too plain to be replaced everywhere is returned together with its name."""
    name = ""
    value = _unquote_word(word)
    spelling = word
    phrase = word
    if assignment := _SHELL_ASSIGNMENT.fullmatch(value):
        name, value = assignment.groups()
        spelling = word.partition(f"{name}=")[2]
    elif re.fullmatch(r"--[\w-]+", previous) and not value.startswith("-") and "/" not in value:
        name = previous
        phrase = f"{previous} {word}"
    if spelling.lstrip('"').startswith(("$", "`")):  # the shell gets the value from elsewhere
        name = ""
    secrets = [*find_in_setting(f"_{name}", value), *_HEADER.findall(value)]
    if value in secrets and value not in spelling:  # the command has it with escapes
        secrets.append(spelling)
    return [secret if _is_distinctive(secret) else phrase for secret in secrets if secret]


def redact_command(command: str) -> str:
    """Return a shell command without the secrets that it has."""
    return Redactor(find_in_command(command)).text(command)


def _unquote_word(word: str) -> str:
    with suppress(ValueError):  # a line break or a quote of another shell
        return " ".join(shlex.split(word))
    return word


def _is_distinctive(secret: str) -> bool:
    """Whether a value can be replaced wherever it occurs."""
    return len(secret) >= MIN_LENGTH and not _WORD.fullmatch(secret)


def _bare(value: str) -> str:
    """Return an unquoted value without a trailing comment or comma."""
    return value.partition(" #")[0].strip().removesuffix(",")


class Redactor:
    """Finds the given secrets, also inside JSON strings, and tokens with a well-known prefix."""

    def __init__(self, secrets: Iterable[str]) -> None:
        self.secrets: dict[str, str] = {}
        """The values, each with its source, as in "the value of API_KEY"."""
        self.learn(secrets)

    def learn(self, secrets: Iterable[str]) -> None:
        """Add values, or a mapping of values to their sources."""
        named = secrets if isinstance(secrets, Mapping) else dict.fromkeys(secrets, "a secret of this machine")
        self.secrets = {**named, **self.secrets}
        forms: dict[str, str] = {}
        for secret, source in self.secrets.items():
            for line in map(str.strip, secret.splitlines()):
                if _is_distinctive(line):
                    quoted = (json.dumps(line, ensure_ascii=escaped)[1:-1] for escaped in (True, False))
                    forms |= dict.fromkeys([line, *quoted], source)
        self._forms = sorted(forms.items(), key=lambda form: -len(form[0]))

    def find(self, text: str) -> Iterator[tuple[str, str]]:
        """Yield the source or kind, and the value, of each secret in a text."""
        yield from ((source, form) for form, source in self._forms if form in text)
        for kind, pattern in _TOKENS:
            yield from ((kind, token) for token in set(pattern.findall(text)) if not _PLACEHOLDER.search(token))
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


def redact_message(text: str) -> str:
    """Return a text for others without this process's secret variables, well-known tokens and passwords in URLs."""
    if not text:
        return text
    without_secrets = _build_redactor(tuple(os.environ.items())).text(text)
    return _URL_PASSWORD.sub(_hide_password, without_secrets)


def redact_request(fields: Mapping[str, Any]) -> dict[str, Any]:
    """Redact a request's note, question or reason. The client has to do that, since only it knows its variables."""
    texts = {name: redact_message(fields[name]) for name in _MESSAGE_FIELDS if isinstance(fields.get(name), str)}
    return {**fields, **texts}


@lru_cache(1)
def _build_redactor(variables: tuple[tuple[str, str], ...]) -> Redactor:
    return Redactor(secret for name, value in variables for secret in find_in_variable(name, value))


def _hide_password(match: re.Match[str]) -> str:
    group = 1 if match[1] else 2
    if re.match(r"\d+/", match[1] or ""):  # a port and a path, as in `localhost:5173/@vite/client`
        return match[0]
    return f"{match.string[match.start() : match.start(group)]}[redacted]{match.string[match.end(group) : match.end()]}"
