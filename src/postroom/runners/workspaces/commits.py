"""Keep commit messages from mentioning people or closing other issues."""

import os
import re
from collections.abc import Iterable

from postroom.runners.workspaces.git import Git

_REFERENCE = r"\S{0,300}?(?:[#!]|\bgh-|/(?:issues|pulls?|work_items|incident)/)\d+"
_CLOSING = re.compile(
    rf"\b(?:clos|fix|resolv|implement|reopen)(?:e|es|ed|s|ing)?(?=[:\s]+(?:issues?\s+)?({_REFERENCE})(.{{0,300}}))",
    re.IGNORECASE,
)
_MENTION = re.compile(r"(?<![A-Za-z0-9])@(?=\w)")
_SIGNATURE = re.compile(r"\ngpgsig.*(?:\n .*)*")


def defuse(message: str, issue: str) -> str:
    """Break mentions, and closing keywords for anything but `issue`, with a zero-width space.

    Narrower than `markup.inert`, which would also break trailers, addresses and plain references.
    """

    def break_keyword(found: re.Match[str]) -> str:
        is_own = found[1] == issue and not re.search(_REFERENCE, found[2], re.IGNORECASE)
        return found[0] if is_own else f"{found[0][0]}\u200b{found[0][1:]}"

    return _MENTION.sub("@\u200b", _CLOSING.sub(break_keyword, message))


def defuse_commits(git: Git, commit: str, *, published: Iterable[str], issue: str) -> str:
    """Return a commit with the same files whose unpublished history has harmless messages: usually `commit` itself.

    Authors and dates are kept, so a repeated call returns the same id.
    """
    replaced: dict[str, str] = {}
    for id in git("rev-list", "--reverse", "--topo-order", commit, "--not", *published, "--").split():
        header, _, message = os.fsdecode(git.read("cat-file", "commit", id)).partition("\n\n")
        new_header = re.sub(r"(?<=\nparent )\w+", lambda parent: replaced.get(parent[0], parent[0]), header)
        new_message = defuse(message, issue)
        if (new_header, new_message) != (header, message):
            content = f"{_SIGNATURE.sub('', new_header)}\n\n{new_message}"
            replaced[id] = git("hash-object", "-t", "commit", "-w", "--stdin", stdin=content)
    return replaced.get(commit, commit)
