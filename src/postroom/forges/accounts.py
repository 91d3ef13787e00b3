"""What a login alone says about an account."""

import re

_COPILOT = ("copilot-pull-request-reviewer[bot]", "Copilot")
"""GitHub files Copilot's review under the first login, and the review's line comments under the second."""
_BOT = re.compile(r".*\[bot\]|Copilot|(project|group)_\d+_bot.*|(gitea|forgejo)-actions")


def spellings(account: str) -> list[str]:
    """Return all logins of an account, starting with the given one."""
    others = [each for each in _COPILOT if each.lower() != account.lower()]
    return [account, *others] if len(others) < len(_COPILOT) else [account]


def has_bot_name(account: str) -> bool:
    """Whether a login has a form that a forge gives to its bots."""
    return bool(_BOT.fullmatch(account))
