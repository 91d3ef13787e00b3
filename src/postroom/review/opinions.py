"""Turn remarks without a test into findings. The daemon loads this, so it does not import the verifier."""

from collections.abc import Sequence

from postroom.review.answer import Remark
from postroom.verify.evidence.model import Finding

MAX_REMARK = 10_000
MAX_OPINIONS = 10
"""Further ones share one line of the report."""


def of_opinion(remark: Remark) -> Finding:
    paths = [remark.path] if remark.path else []
    return Finding.about("review_opinion", paths, line=remark.line, remark=shorten(remark.text))


def of_opinions(remarks: Sequence[Remark]) -> list[Finding]:
    findings = [of_opinion(remark) for remark in remarks[:MAX_OPINIONS]]
    if rest := remarks[MAX_OPINIONS:]:
        findings.append(of_text("\n".join(f"- {remark.place} {remark.text}" for remark in rest)))
    return findings


def of_text(text: str) -> Finding:
    return Finding("review_remarks", output=shorten(text))


def shorten(text: str, limit: int = MAX_REMARK) -> str:
    return text if len(text) <= limit else f"{text[:limit]} [cut]"
