"""What a login alone says about an account."""

import re
import unicodedata
from collections.abc import Sequence
from fnmatch import fnmatchcase

EVERYONE = "*"
_COPILOT = ("copilot-pull-request-reviewer[bot]", "Copilot")
"""GitHub files Copilot's review under the first login, and the review's line comments under the second."""
_BOT = re.compile(r".*\[bot\]|Copilot|(project|group)_\d+_bot.*|(gitea|forgejo)-actions")
_JIRA = re.compile(r"([^()]*) \(([0-9a-z]{24}|\w+:[\w:-]{36,})\)")


def spellings(account: str) -> list[str]:
    """Return all logins of an account, starting with the given one."""
    if found := jira_id(account):
        return [account, found]
    others = [each for each in _COPILOT if each.lower() != account.lower()]
    return [account, *others] if len(others) < len(_COPILOT) else [account]


def has_bot_name(account: str) -> bool:
    """Whether a login has a form that a forge gives to its bots."""
    return bool(_BOT.fullmatch(account))


def jira_account(display_name: str | None, account_id: str) -> str:
    """People choose their display names freely. So the id is added, and a name can imitate neither it nor markup."""
    name = " ".join(re.sub(r"[^\w.'-]", " ", unicodedata.normalize("NFC", display_name or "")).split())
    return f"{name[:60] or 'Somebody'} ({account_id})"


def jira_id(account: str) -> str:
    """Return the id in the result of `jira_account`, or ""."""
    return found[2] if (found := _JIRA.fullmatch(account)) else ""


def handle(account: str) -> str:
    """Return what follows `@` in a text that mentions an account. It need not be unique."""
    if not (found := _JIRA.fullmatch(account)):
        return account
    letters = unicodedata.normalize("NFKD", found[1]).encode("ascii", "ignore").decode()
    return "-".join(re.findall(r"\w+", letters)) or found[2][-12:]


def has_name(names: Sequence[str], name: str) -> bool:
    """Compare whole names, ignoring case. Unlike in rules, `ann` is not `ann[bot]`, which is another account."""
    return bool(name) and name.lower() in (each.lower() for each in names)


def matches(value: str, pattern: str) -> bool:
    """Compare in any case, with * and ?. An app such as `name[bot]` is also known as `name`."""
    value, pattern = value.casefold(), pattern.casefold().replace("[", "[[]")
    return fnmatchcase(value, pattern) or fnmatchcase(value.removesuffix("[bot]"), pattern)


def is_listed(names: Sequence[str], account: str) -> bool:
    """Whether a list such as `trusted_authors` has an account under any of its logins."""
    return EVERYONE in names or any(has_name(names, login) for login in spellings(account))
