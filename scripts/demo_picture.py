"""Run `postroom demo` in a terminal, and draw its first story as docs/images/demo.png: `make screenshots`."""

import html
import os
import pty
import re
import shutil
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

from playwright.sync_api import sync_playwright

PICTURE = Path(__file__).parent.parent / "docs/images/demo.png"
SECOND_STORY = "An issue, unattended."
STYLE = """
pre { width: 80ch; margin: 0; padding: 16px 18px; border-radius: 8px; background: #161b22; color: #e6edf3;
      font: 14px/1.45 "DejaVu Sans Mono", Menlo, monospace; }
.sgr1 { font-weight: bold; }
.sgr2 { color: #9aa4af; }
.sgr31 { color: #ff8a80; }
.sgr32 { color: #6fdd8b; }
.sgr33 { color: #e9c46a; }
.sgr35 { color: #d2a8ff; }
.sgr36 { color: #6cc7f5; }
"""
"""A class for each of the terminal's style codes that the demo uses."""


def record_demo() -> str:
    """Return the demo's output with its colours. The demo has a deadline for each of its steps."""
    reader, terminal = pty.openpty()
    with subprocess.Popen([sys.executable, "-m", "postroom", "demo"], stdout=terminal) as demo:
        os.close(terminal)
        chunks = []
        with suppress(OSError):  # how Linux reports that the terminal has closed
            while chunk := os.read(reader, 4096):
                chunks.append(chunk)
    if demo.returncode:
        sys.exit("The demo has failed.")
    return b"".join(chunks).decode().replace("\r\n", "\n")


def to_html(output: str) -> str:
    """Turn each piece of text between style codes and their reset into a span."""

    def span(match: re.Match[str]) -> str:
        classes = " ".join(f"sgr{code}" for code in re.findall(r"\d+", match[1]))
        return f'<span class="{classes}">{match[2]}</span>'

    return re.sub(r"((?:\x1b\[[1-9]\d*m)*)([^\x1b]*)\x1b\[0m", span, html.escape(output))


def main() -> None:
    lines = record_demo().splitlines()
    end = next(number for number, line in enumerate(lines) if SECOND_STORY in line)
    story = "\n".join(lines[:end]).strip()
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=shutil.which("chromium"))
        page = browser.new_page(device_scale_factor=2)
        page.set_content(f"<style>{STYLE}</style><pre>{to_html(story)}</pre>")
        page.locator("pre").screenshot(path=PICTURE, omit_background=True)
    print(f"The demo's picture is {PICTURE}.")


if __name__ == "__main__":
    main()
