"""Take pictures of every page in light and dark, for a desktop and a phone: `make screenshots`."""

import asyncio
import shutil
from pathlib import Path
from tempfile import TemporaryDirectory

from playwright.async_api import Page, async_playwright

from standins.company import PAGES, open_page, open_pages, run_company
from standins.night_shift import run_night_shift

ROOT = Path(__file__).parent.parent
FOLDER = ROOT / ".cache" / "screenshots"


async def main() -> None:
    """Take the pictures, and put those that the documents show in their place."""
    FOLDER.mkdir(parents=True, exist_ok=True)
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(executable_path=shutil.which("chromium"))
        with TemporaryDirectory(prefix="postroom-") as data:
            async with open_pages(browser, Path(data)) as (context, _):
                page = await context.new_page()
                await page.goto("/")
                await take(page, "first-run")
                await context.clear_cookies()
                await page.goto("/")
                await take(page, "sign-in")
        with TemporaryDirectory(prefix="postroom-") as data:
            async with run_company(Path(data)), open_pages(browser, Path(data)) as (context, _):
                page = await context.new_page()
                for name in PAGES:
                    await open_page(page, name)
                    await take(page, name)
        with TemporaryDirectory(prefix="postroom-") as data:
            async with run_night_shift(browser, Path(data)) as shift:
                page = await shift.context.new_page()
                for name, address in shift.pages.items():
                    await page.goto(address)
                    await take(page, name)
    shutil.copy(FOLDER / "overview-1280-light.png", ROOT / "docs/images/overview.png")
    shutil.copy(FOLDER / "trace-plan-1280-light.png", ROOT / "docs/images/plan.png")
    print(f"The pictures are in {FOLDER}.")


async def take(page: Page, name: str) -> None:
    """Write pictures of a whole page."""
    for width, theme in ((1280, "light"), (1280, "dark"), (390, "light"), (390, "dark")):
        await page.set_viewport_size({"width": width, "height": 800})
        await page.emulate_media(color_scheme="dark" if theme == "dark" else "light")
        await page.screenshot(path=FOLDER / f"{name}-{width}-{theme}.png", full_page=True)


if __name__ == "__main__":
    asyncio.run(main())
