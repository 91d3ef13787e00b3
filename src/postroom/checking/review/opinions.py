"""Turn remarks that no test confirms into findings. The daemon loads this, so it does not import the verifier."""

from collections.abc import Sequence

from postroom.checking.findings import Finding
from postroom.checking.review.answer import Remark

MAX_REMARK = 10_000
MAX_OPINIONS = 10
"""Further ones share one line of the report."""


def of_opinion(remark: Remark, reason: str = "") -> Finding:
    """Return a remark as an opinion. If it has a test, the `reason` says why that shows nothing."""
    paths = [remark.path] if remark.path else []
    return Finding.about("review_opinion", paths, line=remark.line, remark=shorten(remark.text), reason=reason)


def of_opinions(remarks: Sequence[Remark]) -> list[Finding]:
    return join_surplus([of_opinion(remark) for remark in remarks])


def join_surplus(opinions: Sequence[Finding]) -> list[Finding]:
    findings = list(opinions[:MAX_OPINIONS])
    if rest := opinions[MAX_OPINIONS:]:
        findings.append(of_text("\n".join(f"- {opinion.place} {opinion.remark}" for opinion in rest)))
    return findings


def of_text(text: str) -> Finding:
    return Finding("review_remarks", output=shorten(text))


def shorten(text: str, limit: int = MAX_REMARK) -> str:
    return text if len(text) <= limit else f"{text[:limit]} [cut]"
