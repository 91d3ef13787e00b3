"""Converts the `[[source]]` tables and the rules of release 0.1."""

import re
from typing import Any

from postroom.core.conversion.model import Conversion, NotConvertible, Table, as_list, list_tables
from postroom.core.conversion.secrets import pop_references

HMAC_KEYS = ("header", "prefix", "algorithm", "encoding", "signed", "timestamp_header", "id_header")
SIGNATURE_KEYS = ("scheme", "query_token", *HMAC_KEYS)
OLD_KEYS = {"secrets_env", "secrets_file", "insecure", "public", "logins", "id_pointer", *SIGNATURE_KEYS}
RENAMED_FACTS = {"label": "labels", "target": "targets", "mention": "mentions"}
RENAMED_PLACEHOLDERS = {
    "#{number}": "{number}",
    "!{number}": "{number}",
    "{event_title}": "{repository}{number}: {title}",
    "{label}": "{labels}",
    "{target}": "{targets}",
}
TEMPLATES = ("title", "key")


def is_old(source: Table) -> bool:
    """Return whether a table has a key or a value that only 0.1 had."""
    if OLD_KEYS & source.keys():
        return True
    if any(isinstance(source.get(key), str) for key in ("preset", "secrets", "ignore_authors")):
        return True
    return any(_is_old_rule(rule) for rule in list_tables(source, "rule"))


def _is_old_rule(rule: Table) -> bool:
    templates = " ".join(str(rule.get(key)) for key in TEMPLATES).replace("{{", "")
    return "match" in rule or bool(re.search(r"\{(event_title|label|target)\}", templates))


def convert_source(source: Table, conversion: Conversion) -> None:
    """Rewrite a table of 0.1 in place."""
    name = source.get("name")
    if source.pop("insecure", False):
        raise NotConvertible("insecure: every source needs a secret; replace the key with secrets, and sign requests")
    is_public = source.pop("public", False)
    if source.get("query_token") and not is_public:
        raise NotConvertible(
            "query_token: a source can no longer be limited to this machine; add public = true to accept the token "
            "from anywhere, or use another scheme"
        )
    source["secrets"] = pop_references(source, "secrets", conversion.folder) + as_list(source.get("secrets", []))
    if "logins" in source:
        source.setdefault("accounts", as_list(source.pop("logins")))
    if "ignore_authors" in source:
        source["ignore_authors"] = _convert_patterns(source["ignore_authors"], "ignore_authors")
    if source.pop("id_pointer", ""):
        conversion.notes.append(f"source {name}: id_pointer is gone; a redelivery is recognized by its id or its body")
    _convert_signature(source)

    for rule in list_tables(source, "rule"):
        if "when" not in rule:
            convert_rule(rule)
    if source.pop("preset", ""):
        conversion.notes.append(f"source {name}: the current built-in rules apply; `postroom rule list` shows them")
    else:
        source["preset"] = False
        if not source.get("rule") and "queue" not in source:  # such a source only stored its events
            source["rule"] = [{"name": "default", "drop": True}]


def _convert_signature(source: Table) -> None:
    old = {key: source.pop(key) for key in SIGNATURE_KEYS if key in source}
    if not old:
        return
    parameter = old.pop("query_token", "")
    scheme = old.pop("scheme", "query" if parameter else "hmac")
    if "timestamp_header" in old:
        old["time_header"] = old.pop("timestamp_header")
    if "signed" in old:
        old["signed"] = str(old["signed"]).replace("{timestamp}", "{time}")
    schemes = {
        "hmac": {},
        "token": {"algorithm": "none"},
        "bearer": {"algorithm": "none", "header": "authorization", "prefix": "Bearer "},
        "query": {"algorithm": "none", "header": f"?{parameter}"},
    }
    if str(scheme) not in schemes:
        raise NotConvertible(f"scheme: there is no scheme {scheme}; use one of {', '.join(schemes)}")
    source["signature"] = old | schemes[scheme]


def convert_rule(rule: Table) -> None:
    """Rewrite a rule of 0.1 in place."""
    if isinstance(rule.get("match"), dict):
        rule["when"] = {
            RENAMED_FACTS.get(fact, fact): _convert_patterns(patterns, f"match.{fact}")
            for fact, patterns in rule.pop("match").items()
        }
    for key in TEMPLATES:
        if isinstance(rule.get(key), str):
            for old, new in RENAMED_PLACEHOLDERS.items():
                rule[key] = rule[key].replace(old, new)
    if not rule.get("drop"):
        rule.setdefault("subject", "")  # its todos did not wait for each other


def _convert_patterns(patterns: Any, key: str) -> list[str]:
    """Patterns had character classes, and `*` did not match a missing fact."""
    converted = []
    for pattern in map(str, as_list(patterns)):
        plain = pattern.replace("[[]", "[").replace("[]]", "]")
        if re.search(r"\[.+\]", plain.removesuffix("[bot]")):
            raise NotConvertible(f"{key}: patterns have no character classes; list the values that {pattern} means")
        converted.append("?*" if plain == "*" else plain)
    return converted
