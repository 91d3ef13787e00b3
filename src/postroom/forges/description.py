"""The title and the description of our pull request. What a person has edited is theirs."""

import hashlib
import re
from dataclasses import dataclass

from postroom.core.markup import MAX_BODY, clip, prose, quote
from postroom.forges.model import PullRequest

START = "<!-- postroom evidence -->"
END = "<!-- /postroom evidence -->"
MAX_REMAINING = 2000
_WROTE = re.compile(r"<!-- postroom wrote (\w+) (\w+) -->")
"""The digests of the title and the description. They change in one request with the text, so no crash parts them."""
_SIGNED = re.compile(r"<!-- postroom signed (\w+) -->")
_CLOSES = r"(?:close[sd]?|fix(?:e[sd])?|resolve[sd]?):? +"
_CODE = re.compile(r"(?ms)^ *(```|~~~).*?^ *\1")


@dataclass(frozen=True, kw_only=True)
class Ending:
    """What Postroom says below the agent's words."""

    issue: str = ""
    """The issue that the work is for, such as `#7`."""
    link: str = ""
    """A sentence that leads to another kind of request."""
    key: str = ""
    """That request's key in its tracker, such as `ENG-7`."""
    remaining: str = ""

    @property
    def closes(self) -> str:
        return "" if self.remaining else self.issue

    def below(self, words: str) -> str:
        """Return the text that follows the agent's `words`."""
        if self.remaining:
            remaining = quote(clip(self.remaining, MAX_REMAINING))
            return f"{self._part_notice()} Still to do after this is merged:\n\n{remaining}"
        if not self.issue:
            return self.link
        closes_already = re.search(rf"(?im)^[-* ]*{_CLOSES}{re.escape(self.issue)}\b", _CODE.sub("", words))
        return "" if closes_already else f"Closes {self.issue}"

    def _part_notice(self) -> str:
        if self.issue:
            return f"Part of {self.issue}."
        notice = "This is one part of the work"
        if self.key:
            notice += f", so its tracker should skip {self.key}"  # Linear obeys, whatever the branch says
        return f"{notice}. {self.link}".strip()

    def fit(self, text: str) -> str:
        """Make a text close the issue only if nothing remains."""
        if not self.issue:
            return text
        old, new = (_CLOSES, "Part of ") if self.remaining else ("Part of ", "Closes ")
        return re.sub(rf"(?i)\b{old}(?={re.escape(self.issue)}\b)", new, text)


@dataclass(frozen=True, kw_only=True)
class Revision:
    """The title and description that a pull request should have after an update."""

    title: str
    body: str
    unused: str
    """The agent's new description, if a person's edit has kept it out."""


def read(pull: PullRequest) -> str:
    """Return what a pull request's description says above the evidence."""
    head, _, _ = pull.body.partition(START)
    return clip(_WROTE.sub("", head).strip())


def write(words: str, *, title: str, ending: Ending) -> str:
    """Return a new pull request's description. `words` are the agent's, and untrusted."""
    return _sign(_as_prose(words, ending), ending, title=_digest(title))


def revise(pull: PullRequest, *, words: str, title: str, ending: Ending, has_new_ending: bool) -> Revision:
    """Replace what is still as Postroom wrote it. Empty `words` or an empty `title` leave the old ones."""
    body = pull.body.replace("\r\n", "\n")
    head, start, rest = body.partition(START)
    signature = _WROTE.search(head)
    title_digest = signature[1] if signature else ""
    new_title = pull.title
    if title and title_digest == _digest(pull.title):
        new_title = title
        title_digest = _digest(title)
    if signature and signature[2] == _digest(_WROTE.sub("", head)):
        new = _as_prose(words, ending) if words else ending.fit(head[: signature.start()].strip())
        changed = f"{_sign(new, ending, title=title_digest)}\n\n{start}{rest}"
        if len(changed) <= MAX_BODY:
            return Revision(title=new_title, body=changed, unused="")
    if has_new_ending:
        head = ending.fit(head)
    head = _WROTE.sub(rf"<!-- postroom wrote {title_digest} \2 -->", head)
    return Revision(title=new_title, body=head + start + rest, unused=words)


def replace_evidence(body: str, new: str) -> str | None:
    """Return a description with a new block, or None if people have removed the block or left no room."""
    before, marker, rest = body.rpartition(START)
    changed = before + new + rest.partition(END)[2]
    return changed if marker and END in rest and len(changed) <= MAX_BODY else None


def sign_evidence(markdown: str) -> str:
    """Return a block with the digest by which `replace_signed_evidence` notices a person's edit."""
    return f"{START}\n<!-- postroom signed {_digest(markdown)} -->\n\n{markdown}\n\n{END}"


def read_signature(text: str) -> str:
    signature = _SIGNED.search(text)
    return signature[1] if signature else ""


def replace_signed_evidence(body: str, new: str) -> str | None:
    """Like `replace_evidence`, but also return None if people have edited the block."""
    old = body.rpartition(START)[2].partition(END)[0]
    return replace_evidence(body, new) if read_signature(old) == _digest(_SIGNED.sub("", old)) else None


def _as_prose(words: str, ending: Ending) -> str:
    return prose(clip(ending.fit(words) if ending.remaining else words), issue=ending.closes)


def _sign(words: str, ending: Ending, *, title: str) -> str:
    """Add the ending, and the digests by which a person's edit is noticed."""
    below = ending.below(words)
    return "\n\n".join(filter(None, [words, f"<!-- postroom wrote {title} {_digest(words + below)} -->", below]))


def _digest(text: str) -> str:
    """Hash a text without its white space. Forges trim text, and a browser changes its line ends."""
    return hashlib.sha256("".join(text.split()).encode()).hexdigest()[:12]
