"""Check in a real browser that a page is easy to read."""

import shutil
from pathlib import Path

import pytest
from playwright.async_api import Page, expect

CHROMIUM = shutil.which("chromium")
AXE = Path(__file__).parents[2] / "payloads" / "node_modules" / "axe-core" / "axe.min.js"
SERIOUS = """async () => (await axe.run()).violations.filter(found => ["serious", "critical"].includes(found.impact))
    .map(found => found.id + ": " + found.nodes.map(node => node.html).join("\\n"))"""
TOO_WIDE = "document.documentElement.scrollWidth - innerWidth"

expect.set_options(timeout=30_000)
needs_browser = pytest.mark.skipif(
    not (CHROMIUM and AXE.exists()), reason="on Debian and Ubuntu: apt-get install chromium npm"
)


async def check_looks(page: Page) -> None:
    """Fail if a page is wider than the screen, or hard to read for somebody, in light or dark or on a phone."""
    await page.evaluate(AXE.read_text())
    await page.evaluate("document.querySelectorAll('details').forEach(menu => { menu.open = true })")
    for width, theme in ((1280, "light"), (1280, "dark"), (390, "light")):
        await page.set_viewport_size({"width": width, "height": 800})
        await page.emulate_media(color_scheme="dark" if theme == "dark" else "light")
        assert (await page.evaluate(TOO_WIDE), await page.evaluate(SERIOUS)) == (0, []), f"{width} px, {theme}"


def watch(page: Page) -> list[str]:
    """Return a list to which the page's errors will be added, and what it asks of others."""
    faults: list[str] = []
    page.on("pageerror", lambda error: faults.append(str(error)))
    page.on("console", lambda message: faults.append(message.text) if message.type == "error" else None)
    page.on("request", lambda sent: None if "//postroom.localhost:" in sent.url else faults.append(sent.url))
    return faults
