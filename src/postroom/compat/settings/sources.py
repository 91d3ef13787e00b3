"""`[[source]]` tables in the form of release 0.1."""

# ruff: noqa: RUF012  # pydantic copies mutable defaults

import re
import secrets
import zlib
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from typing import Annotated, Any, Literal, Self

from pydantic import AfterValidator, ConfigDict, Field, PrivateAttr, ValidationInfo, model_validator

from postroom.compat.settings import tables
from postroom.compat.settings.facts import correct
from postroom.compat.settings.rules import OLD_WORDS, OldRule, fits, preset_rules, presets
from postroom.core import settings_loader
from postroom.errors import Invalid, TooLarge
from postroom.sources.mentions import find_mentions
from postroom.sources.model import Facts, IssueState
from postroom.sources.providers import PROVIDERS
from postroom.sources.providers.generic import Signature
from postroom.sources.providers.provider import Body, Headers, Provider, first_line
from postroom.sources.rules import Decision, Patterns, Rule
from postroom.sources.settings import Genuine, Source, check_provider
from postroom.sources.signatures import Refused, Signed, WebhookRequest, verify

SCHEME_KEYS = {
    "hmac": {"header", "prefix", "algorithm", "encoding", "signed", "timestamp_header"},
    "token": {"header", "prefix", "query_token"},
    "bearer": {"query_token"},
    "query": {"query_token"},
}
GENERIC_KEYS = {"scheme", "id_header", "id_pointer"}
CURRENT_KEYS = {"poll", "publish", "replies", "require_label", "signature"}
"""Today's keys that would have no effect, since old rules ignore the lifecycle of issues."""
LOOPBACK = re.compile(r"(localhost|127(\.\d+){3}|\[::1\])(:\d+)?", re.IGNORECASE)
PROXY_HEADERS = {"origin", "forwarded", "x-forwarded-for", "x-forwarded-host", "via"}


def _check_variables(names: list[str]) -> list[str]:
    if not all(name.isidentifier() for name in names):
        raise ValueError("give the name of an environment variable, not the secret")
    return names


def is_old(table: dict[str, Any]) -> bool:
    """Recognize an old table whose own keys all exist today."""
    rules = table["rule"] if isinstance(table.get("rule"), list) else []
    return (
        (isinstance(table.get("preset"), str) and table["preset"] in (*presets(), "forgejo"))
        or any(isinstance(table.get(key), str) for key in ("secrets", "ignore_authors"))
        or any(isinstance(rule, dict) and _is_old_rule(rule) for rule in rules)
    )


def _is_old_rule(rule: dict[str, Any]) -> bool:
    templates = f"{rule.get('title')} {rule.get('key')}".replace("{{", "")
    return "match" in rule or any(f"{{{word}}}" in templates for word in OLD_WORDS)


class OldSource(Source):
    """A source that verifies, reads and routes events as 0.1 did. Today's trust policy applies as well."""

    model_config = ConfigDict(frozen=False)

    secrets: Annotated[Patterns, Field(repr=False)] = []
    secrets_env: Annotated[Patterns, AfterValidator(_check_variables)] = []
    secrets_file: Path | None = None
    insecure: bool = False
    public: bool = False
    preset: str = ""  # type: ignore[assignment]
    logins: Patterns = []
    ignore_authors: Patterns = []
    rule: list[Annotated[Rule, tables.or_old(OldRule, lambda table: "when" not in table)]] = []
    max_bytes: Annotated[int, Field(ge=1024, le=32 * 1024 * 1024)] = 5 * 1024 * 1024

    scheme: Literal["hmac", "bearer", "token", "query"] | None = None
    header: str = ""
    prefix: str = ""
    algorithm: Literal["sha256", "sha512", "sha384", "sha1"] = "sha256"
    encoding: Literal["hex", "base64"] = "hex"
    signed: str = "{body}"
    timestamp_header: str = ""
    id_header: str = ""
    id_pointer: Annotated[str, Field(pattern="^/")] = ""
    query_token: str = ""

    written_provider: Annotated[str, Field(validation_alias="provider")] = ""
    """`forgejo` is `gitea` today, but idempotency keys contain the name as it was written."""
    _labels: list[str] = PrivateAttr([])

    @model_validator(mode="after")
    def check(self, info: ValidationInfo) -> Self:
        """Read the secrets and derive today's settings. 0.1 allowed rules that can never match."""
        if mixed := self.model_fields_set & CURRENT_KEYS:
            raise ValueError(
                f"{min(mixed)} needs a table without the keys of Postroom 0.1; see docs/reference/old-releases.md"
            )
        if self.preset and not (check_provider(self.preset) == self.provider and self.provider in presets()):
            raise ValueError(f"there is no preset {self.preset} for the provider {self.provider}")
        self.check_api(self.provider)
        self.accounts = self.accounts or self.logins
        self.signature = self._signature()
        self._read_secrets(info)
        for number, rule in enumerate(self.rule, 1):
            self.rule[number - 1] = rule.model_copy(update={"name": rule.name or f"rule-{number}"})
        return self

    def _read_secrets(self, info: ValidationInfo) -> None:
        found = {name: tables.read_variable(name, info) for name in self.secrets_env}
        if file := self.secrets_file:
            found |= {f"{file.name}:{n}": line for n, line in enumerate(tables.read_file(file, info), 1)}
        for number, secret in enumerate(self.secrets):
            if not secret.strip() or secret.startswith(("env:", "file:")):
                raise ValueError("beside keys of Postroom 0.1, secrets are literal; use secrets_env or secrets_file")
            found[f"secrets[{number}]"] = secret
        if self.insecure == bool(found):
            raise ValueError("a source needs either secrets (secrets_env, secrets_file or secrets) or insecure = true")
        self._labels, self.secrets = list(found), list(found.values()) or [secrets.token_hex(32)]
        for secret in self.secrets:
            self.contract.sign(secret, Signed(b""))

    def _signature(self) -> Signature | None:
        scheme = self.scheme or ("query" if self.query_token else "hmac")
        allowed = GENERIC_KEYS | SCHEME_KEYS[scheme] if self.provider == "generic" else set()
        if unused := (self.model_fields_set & GENERIC_KEYS.union(*SCHEME_KEYS.values())) - allowed:
            raise ValueError(f"{min(unused)} does not work with {scheme if allowed else self.provider}")
        if not allowed:
            return None
        if scheme != "hmac":
            headers = {"bearer": "authorization", "token": self.header, "query": f"?{self.query_token}"}
            if not headers[scheme].lstrip("?"):
                raise ValueError(f"the scheme {scheme} needs {'header' if scheme == 'token' else 'query_token'}")
            prefix = "Bearer " if scheme == "bearer" else self.prefix
            return Signature(header=headers[scheme], prefix=prefix, algorithm="none", id_header=self.id_header)
        if self.signed.count("{body}") != 1 or ("{timestamp}" in self.signed) != bool(self.timestamp_header):
            raise ValueError("signed needs {body} once, and {timestamp} exactly if there is a timestamp_header")
        return Signature(
            header=self.header or "x-signature",
            prefix=self.prefix,
            algorithm=self.algorithm,
            encoding=self.encoding,
            signed=self.signed.replace("{timestamp}", "{time}"),
            id_header=self.id_header,
            time_header=self.timestamp_header,
        )

    @property
    def secret_labels(self) -> list[str]:
        """Where each secret comes from."""
        return self._labels

    @property
    def is_local(self) -> bool:
        """Whether verification is so weak that only programs on this machine may deliver."""
        return bool(self.insecure or self.query_token) and not self.public

    @cached_property
    def contract(self) -> Provider:
        """The provider, with the old facts and without the lifecycle of issues."""
        current = self.signature.put_in(PROVIDERS[self.provider]) if self.signature else PROVIDERS[self.provider]

        def read(headers: Headers, body: Body) -> Facts:
            facts = correct(self.provider, current.read(headers, body), headers, body)
            has_id = self.id_pointer and "{id}" not in self.signed
            return replace(facts, id=_follow(self.id_pointer, body)) if has_id else facts

        no_work = (*current.no_work, "unreadable", *(["ping"] if self.provider == "gitea" else []))
        return replace(current, read=read, issue=lambda facts, body: IssueState(), no_work=no_work)

    @cached_property
    def rules(self) -> list[Rule]:
        """The source's own rules, then its preset. Without either, every event becomes a todo."""
        rules = self.rule + (preset_rules(self.provider, self.logins) if self.preset else [])
        return rules or [OldRule(name="default", drop="queue" not in self.model_fields_set)]

    def is_preset(self, rule: str) -> bool:
        """Old presets are ordinary rules, without today's vetoes and merging of checks."""
        return False

    def ignores(self, author: str) -> bool:
        return bool(author) and fits(author, self.ignore_authors)

    def receive(self, request: WebhookRequest, now: float) -> Genuine:
        """Accept a gzip body that was signed before or after compression."""
        if (plain := self._inflate(request)) is not request:
            with suppress(Refused):
                return super().receive(plain, now)
        return super().receive(request, now)

    def verify(self, request: WebhookRequest, signed: Signed) -> str:
        headers = dict(request.headers)
        is_remote = not LOOPBACK.fullmatch(headers.get("host", ""))
        if self.is_local and not request.is_sample and (is_remote or PROXY_HEADERS & headers.keys()):
            raise Refused("this source is only for programs on this machine; public = true opens it")
        if self.insecure:
            return self.secrets[0]
        if self.query_token and (parameter := f"?{self.query_token.lower()}") in headers:
            return verify(Signature(header=parameter, algorithm="none").sign, self.secrets, request, signed)
        with suppress(Refused):
            return super().verify(request, signed)
        # 0.1 ignored the case of hex digits, and of a prefix such as Bearer.
        for name in headers.keys() & self.contract.sign(self.secrets[0], Signed(b"")).keys():
            if self.signature and self.signature.algorithm == "none":
                prefix = self.signature.prefix
                if headers[name].lower().startswith(prefix.lower()):
                    headers[name] = prefix + headers[name][len(prefix) :]
            elif self.provider != "gitlab":
                headers[name] = re.sub("[0-9A-F]{40,}", lambda digits: digits[0].lower(), headers[name])
        return super().verify(request._replace(headers=headers), signed)

    def read(self, request: WebhookRequest) -> tuple[Body, Facts]:
        request = self._inflate(request)
        if self.provider == "generic" and re.match(rb'\s*("|(true|false|null|-?[\d.]+)\s*$)', request.body):
            request = request._replace(body=b"[%s]" % request.body)  # a JSON scalar was an event too
        return super().read(request)

    def decide(self, facts: Facts, key: str, *, is_sample: bool = False) -> Decision:
        if self.ignores(facts.author):  # even for a commit status
            return Decision([], [f"the author {facts.author} is ignored"])
        return super().decide(facts, key, is_sample=is_sample)

    def words(self, key: str) -> dict[str, str]:
        return super().words(key) | {"provider": self.written_provider}

    def _mentions(self, facts: Facts) -> list[str]:
        return find_mentions(facts.new_text) if "@" in facts.new_text else []

    def _inflate(self, request: WebhookRequest) -> WebhookRequest:
        if "gzip" not in request.headers.get("content-encoding", "").lower():
            return request
        try:
            body = zlib.decompressobj(wbits=31).decompress(request.body, self.max_bytes + 1)
        except zlib.error:
            return request
        if len(body) > self.max_bytes:
            raise TooLarge(f"the inflated body is over {self.max_bytes} bytes, the source's max_bytes")
        return request._replace(body=body)


def rotate_file(source: OldSource, settings_file: Path, new: str | None, *, drop_old: bool) -> int:
    """Put a secret first in a source's `secrets_file`, and return how many secrets the file has."""
    if not source.secrets_file:
        hint = f"edit its secrets in {settings_file} or in the daemon's environment"
        raise Invalid(f"the source {source.name} has no secrets_file", hint=hint)
    file = settings_file.parent / source.secrets_file.expanduser()
    try:
        known = list(dict.fromkeys([*([new] if new else []), *tables.read_lines(file)]))[: 1 if drop_old else None]
        source.contract.sign(known[0], Signed(b""))
        settings_loader.write(file, "".join(f"{secret}\n" for secret in known))
    except (OSError, ValueError) as error:
        raise Invalid(str(error), field="secret") from None
    return len(known)


def _follow(pointer: str, value: Any) -> str:
    """Return the string or integer at a JSON pointer."""
    try:
        for token in pointer.split("/")[1:]:
            value = value[int(token) if isinstance(value, list) else token.replace("~1", "/").replace("~0", "~")]
    except (LookupError, TypeError, ValueError):
        return ""
    return first_line(value) if type(value) in (str, int) else ""
