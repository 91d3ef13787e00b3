"""Turn what a test runner writes into plain text of a bounded length."""

import re
import zlib

from postroom.core.text import ESCAPE_CODE, clean, plain, printable, truncate

MAX_NAME = 300
MAX_MESSAGE = 2000

_FOREIGN_FRAME = re.compile(
    r"\s*(at|\u276f) (.*(node_modules/|\bnode:|\(<anonymous>\))|"
    r"(\S*/)?(java|jdk|sun|(worker\.)?org\.(junit|gradle|apache\.maven))\.)"
)


def name(text: str) -> str:
    """Return a name on one line. A long one ends with a checksum, so that it stays distinct."""
    if not text.isprintable():
        text = printable(clean(re.sub(r"[\t\r\n]", " ", ESCAPE_CODE.sub("", text))))
    return text if len(text) <= MAX_NAME else f"{text[: MAX_NAME - 9]}…{zlib.crc32(text.encode()):08x}"


def message(reason: str, trace: str = "", *, innermost_last: bool = False) -> str:
    """Return the reason, then the end of the traceback where the failure happened, without the frames of libraries."""
    window = 10 * MAX_MESSAGE
    lines = plain(trace[-window:] if innermost_last else trace[:window]).split("\n")
    trace = "\n".join(line for line in lines if not _FOREIGN_FRAME.match(line)).strip()
    reason = plain(reason[:window]).strip()
    if not innermost_last and reason.partition("\n")[0] in trace.partition("\n")[0]:
        return truncate(trace or reason, MAX_MESSAGE)
    first_line, *others = reason.split("\n")
    marked_by_pytest = {line[1:].strip() for line in lines if line.startswith("E ")}
    if len(first_line) + len(trace) < MAX_MESSAGE and marked_by_pytest.issuperset(map(str.strip, others)):
        reason = first_line
    reason = truncate(reason, MAX_MESSAGE // 2)
    room = MAX_MESSAGE - len(reason) - 1
    if innermost_last and len(trace) > room:
        trace = "…\n" + trace[2 - room :].split("\n", 1)[-1]
    return f"{reason}\n{truncate(trace, room)}".strip()
