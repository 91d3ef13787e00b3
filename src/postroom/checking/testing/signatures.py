"""Tell whether two messages are of the same failure."""

import re

_SOURCE_OR_FRAME = re.compile(r'\s*(at |\u276f |File "|>? *\d* ?\||[~^]+$)')
_COMPARES = re.compile(r"assert|\b(expect(ed)?|want(ed|s)?|got|actual|should)\b|[=!]=", re.IGNORECASE)
_NEVER_A_VALUE = re.compile(
    r"(?<= at )0x[0-9a-f]+|\+0x[0-9a-f]+$|\b0xc0[0-9a-f]{8}\b|(?<= id=')\d+(?='>)"  # addresses of objects
    r"|(^|(?<=panicked at )|(?<=Error Trace: ))[\w./@-]+\.(py|go|rs|rb|php|exs?|[cm]?[jt]sx?)(:\d+)+"
    r"|/(tmp/pytest-of-[^/\s]+|tmp|var/folders/\S+?/T)/[\w.-]+"
    r"|(?<=^goroutine )\d+|\(\d+\)(?= panicked)",
    re.MULTILINE,
)
_CIRCUMSTANCE = re.compile(
    r"0x[0-9a-f]{9,}|\b[0-9a-f]{8}-[0-9a-f-]{27}"
    r"|\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[.\d]*|\b(in|after|took) [\d.]+ ?m?s\b"
    r"|(localhost|127\.0\.0\.1|::1\]?)(:|', port=)\d+"
)
"""Differs between two runs of the same error. In a failed comparison, it may be the value that is wrong."""


def signature(message: str) -> str:
    """Return what is equal for two runs of the same failure: the error and its values, without the traceback."""
    lines = message.splitlines()
    marked_by_pytest = [line for line in lines if line.startswith("E  ")]
    if marked_by_pytest:
        lines = [lines[0], marked_by_pytest[0]]
    reasons = "\n".join(" ".join(line.split()) for line in lines if not _SOURCE_OR_FRAME.match(line))
    reasons = _NEVER_A_VALUE.sub("", reasons)
    return reasons if is_assertion(reasons) else _CIRCUMSTANCE.sub("", reasons)


def is_assertion(message: str) -> bool:
    """Return whether a failure is a comparison of values, and not an error that has ended the test."""
    return bool(_COMPARES.search(message))
