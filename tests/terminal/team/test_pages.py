"""The pages of a real `postroom team start`, in Chromium and with tmux."""

import asyncio
import re

import pytest
from playwright.async_api import async_playwright, expect

from patience import PATIENCE_S
from server.pages.looks import CHROMIUM, needs_browser

pytestmark = [needs_browser, pytest.mark.matrix]

PAUSED_TEAMMATE = """#!/bin/sh
case "$1" in *task.assign*) ;; *) exit ;; esac
if test $POSTROOM_AGENT = ann; then
  postroom todo claim-next; until test -e ~/go-on; do sleep 0.1; done
fi
exec python STANDINS/teammate.py "$1"
"""
PATIENCE_MS = 1000 * PATIENCE_S


@pytest.fixture
async def page():
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(executable_path=CHROMIUM)
        page = await browser.new_page()
        errors = []
        page.on("pageerror", lambda error: errors.append(str(error)))
        yield page
    assert errors == []


async def start_and_sign_in(office, page, *words):
    await asyncio.to_thread(office.start, *words)
    link = await asyncio.to_thread(office.ask, "open")
    await page.goto(link["url"])


async def go_to(page, name):
    await page.get_by_role("navigation").get_by_role("link", name=name).first.click()


def row_of(page, name):
    return page.get_by_role("row").filter(has=page.get_by_role("rowheader", name=re.compile(rf"^\s*{name}\b")))


async def test_the_pages_show_a_team_from_its_task_to_its_result(office, page):
    office.variables["PYTHONPATH"] = "src"
    office.use_model(PAUSED_TEAMMATE)
    await start_and_sign_in(office, page, "Add gift cards\n\nA card has an <amount>.")

    await expect(row_of(page, "ann")).to_contain_text("Store gift cards", timeout=PATIENCE_MS)

    await go_to(page, "Agents")
    await expect(page.get_by_role("heading", name="Agents", level=1)).to_be_visible()
    for name in ("lead", "ann", "bob"):
        await expect(row_of(page, name)).to_contain_text(f"agent/{name}")
        await expect(row_of(page, name)).to_contain_text("tmux team-my-shop")
    await expect(row_of(page, "ann").get_by_role("link", name="Store gift cards")).to_be_visible()

    plan = await asyncio.to_thread(office.ask, "plan", "show")
    await page.goto(page.url.replace("/agents", f"/plans/{plan['id']}"))
    await expect(page.get_by_role("heading", name="Add gift cards", level=1)).to_be_visible()
    await expect(page.get_by_text("A card has an <amount>.").first).to_be_visible()
    await expect(row_of(page, "Store gift cards")).to_contain_text("Running")
    await expect(row_of(page, "Pay with a card")).to_contain_text("Done", timeout=PATIENCE_MS)

    (office.home / "go-on").touch()
    result = page.get_by_text(re.compile("Tested.* has the work of all 3 steps"))
    await expect(result.first).to_be_visible(timeout=PATIENCE_MS)


async def test_a_message_from_the_page_arrives_in_its_members_pane(office, page):
    text = 'Use "cents"; $(touch RAN) <b>ü</b>'
    await start_and_sign_in(office, page)
    await go_to(page, "Messages")

    await page.get_by_label("To", exact=True).select_option(label="bob")
    await page.get_by_label("Message", exact=True).fill(text)
    await page.get_by_role("button", name="Send", exact=True).click()

    assert (await asyncio.to_thread(office.hears, "bob", "cents")).endswith(text)
    sent = page.get_by_role("listitem").filter(has=page.get_by_role("heading", name="you to bob"))
    await expect(sent).to_contain_text(text)
    await expect(sent).to_contain_text("delivered")
    assert len(office.prompts("bob")) == 1
    assert office.prompts("ann") == []

    await asyncio.to_thread(office.ask, "team", "stop")
    await go_to(page, "Agents")
    await expect(row_of(page, "bob")).to_contain_text("Stopped", timeout=PATIENCE_MS)
