"""Regenerate the reference pages in docs/ from the code. With --check, fail if any is out of date."""

import sys
from pathlib import Path

import reference_commands
import reference_http
import reference_python
import reference_settings

DOCS = Path(__file__).parent.parent / "docs"
MARK = "<!-- `make reference` writes what follows. -->\n\n"
END_MARK = "\n<!-- `make reference` leaves the rest alone. -->\n"
PAGES = {
    "reference/commands.md": reference_commands.render,
    "reference/http.md": reference_http.render,
    "reference/python.md": reference_python.render,
    "reference/settings.md": reference_settings.render,
}


def main() -> None:
    stale = []
    for name, render in PAGES.items():
        old = (DOCS / name).read_text()
        introduction, _, rest = old.partition(MARK)
        _, end_mark, appendix = rest.partition(END_MARK)
        new = introduction + MARK + render() + end_mark + appendix
        if "--check" not in sys.argv:
            (DOCS / name).write_text(new)
        elif new != old:
            stale.append(f"docs/{name}")
    if stale:
        sys.exit(f"Out of date: {', '.join(stale)}. Run: make reference")


if __name__ == "__main__":
    main()
