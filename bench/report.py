"""Print a benchmark's results, and with `--write` store them in the repository.

Without `--write` the new text is still put together, so that a missing place for it is noticed by any run.
"""

import os
import platform
import re
import shlex
import sys
from collections.abc import Sequence
from datetime import date
from pathlib import Path

import apsw

import benchmark
import postgres

ROOT = Path(__file__).parent.parent
PAGE = ROOT / "docs/internals/performance.md"
CHART = ROOT / "docs/images/performance.svg"
RESULTS = ROOT / "bench/results"
MACHINES = "### Machines"
"""The heading of the table on the performance page that describes each machine once."""


def to_markdown(rows: Sequence[Sequence[str]]) -> str:
    """Return a table whose first row names its columns."""
    head, *others = (f"| {' | '.join(row)} |" for row in rows)
    return "\n".join([head, "| --- |" + " ---: |" * (len(rows[0]) - 1), *others])


def publish(name: str, heading: str, text: str, *, command: str = "") -> None:
    """Replace or add a section of bench/results/NAME.md. The default command is that of the benchmark `name`."""
    print(f"\n{heading}\n\n{text}", flush=True)
    file = RESULTS / f"{name}.md"
    document = file.read_text() if file.exists() else f"# Results: {name}\n"
    if f"\n## {heading}\n" not in document:
        document += f"\n## {heading}\n"
    machine = f"[{_register_machine()}](../../docs/internals/performance.md#machines)"
    origin = _describe_origin(command or f"make bench NAME={name}", machine)
    save(file, _replace_section(document, f"## {heading}", f"{_unwrap(text)}\n\n{origin}"))


def publish_on_page(name: str, heading: str, results: str, *, method: str) -> None:
    """Replace a section of the performance page, and the paragraph that says how it was measured."""
    print(f"\n{heading}\n\n{results}\n\n{method}", flush=True)
    origin = _describe_origin(f"make bench NAME={name}", _register_machine())
    page = _replace_section(PAGE.read_text(), f"### {heading}", results)
    lead = f"**{heading}.** "
    paragraph = f"{lead}{' '.join(method.split())} {origin}"
    save(PAGE, _replace_line(page, lead, paragraph))


def save(file: Path, text: str) -> None:
    if benchmark.SHOULD_WRITE:
        file.write_text(text)


def _describe_origin(command: str, machine: str) -> str:
    """Return the command, the date and the machine of this run."""
    arguments = shlex.quote(" ".join(sys.argv[1:]))
    return f"`{command} ARGS={arguments}`, {date.today()}, {machine}."


def _register_machine() -> str:
    """Return this machine's name in the page's table, after adding a row if it has none."""
    description = _describe_machine()
    page = PAGE.read_text()
    section = page.partition(f"\n{MACHINES}\n")[2]
    rows = re.findall(r"^\| (\d+) \| (.+) \|$", section, re.MULTILINE)
    for number, known in rows:
        if known.startswith(description):  # this run may lack PostgreSQL, which comes last
            return f"machine {number}"
    rows.append((str(int(rows[-1][0]) + 1), description))
    lines = [f"| {number} | {text} |" for number, text in rows]
    table = "\n".join(["| Machine | Hardware and software |", "| --- | --- |", *lines])
    save(PAGE, _replace_section(page, MACHINES, table))
    return f"machine {rows[-1][0]}"


def _describe_machine() -> str:
    model = re.search("model name\t: (.+)", Path("/proc/cpuinfo").read_text())
    memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 2**30
    try:
        server = f", PostgreSQL {postgres.run('postgres', '--version').split()[2]}"
    except OSError:  # not every benchmark needs it, and a user namespace cannot start it
        server = ""
    return (
        f"{os.cpu_count()} cores ({model[1] if model else platform.machine()}), {memory:.0f} GiB, "
        f"Python {platform.python_version()}, SQLite {apsw.sqlite_lib_version()}{server}"
    )


def _unwrap(text: str) -> str:
    """Put each paragraph on one line. Tables stay as they are."""
    blocks = text.strip().split("\n\n")
    return "\n\n".join(block if block.startswith("|") else " ".join(block.split()) for block in blocks)


def _replace_section(document: str, heading: str, text: str) -> str:
    """Replace everything between a heading and the next one."""
    before, found, after = document.partition(f"\n{heading}\n")
    if not found:
        raise LookupError(f"there is no heading {heading!r} for the results")
    _, next_heading, rest = after.partition("\n#")
    return f"{before}{found}\n{text.strip()}\n{next_heading}{rest}"


def _replace_line(document: str, start: str, line: str) -> str:
    before, found, after = document.partition(f"\n{start}")
    if not found:
        raise LookupError(f"there is no line that starts with {start!r} for the results")
    _, _, rest = after.partition("\n")
    return f"{before}\n{line}\n{rest}"
