"""In Chromium, an admin starts and steers a task, and a colleague follows its pull request's link to the log."""

import re

import pytest
from playwright.async_api import async_playwright, expect

from patience import PATIENCE_S
from processes import client, free_port, serve, until
from server.pages.looks import CHROMIUM, check_looks, needs_browser
from unattended.issues import agent
from unattended.issues.publishing.project import configure

pytestmark = [needs_browser, pytest.mark.journey]
PHONE = 390
SCRIPT = f"""
echo Looking at the cart.
until {agent.READ_MAIL} | grep -o 'Round to cents' > cart; do test -d "$POSTROOM_DATA" || exit; sleep 0.2; done
echo "Done as asked: $(cat cart)."
"""


@pytest.fixture
async def chromium():
    async with async_playwright() as playwright:
        yield await playwright.chromium.launch(executable_path=CHROMIUM)


@pytest.fixture
async def sign_in_link(gitea, tmp_path):
    """Run a daemon whose pages are another site than the forge, and return an admin's link to them."""
    port = free_port()
    configure(tmp_path, gitea, runner={"publish_to": "forge"})
    (tmp_path / "agent").write_text(SCRIPT)
    address = f"http://team.localhost:{port}"
    with serve(tmp_path, POSTROOM_PORT=str(port), POSTROOM_PAGES_URL=address):
        async with client(tmp_path, "") as admin:
            link = await admin.request("POST", "/v1/links")
        yield link["url"].replace("postroom.localhost", "team.localhost")


@pytest.mark.parametrize("width", [1280, PHONE])
async def test_from_a_text_box_to_the_log_behind_a_pull_request(chromium, gitea, sign_in_link, tmp_path, width):
    viewport = {"width": width, "height": 800}
    admin = await chromium.new_page(viewport=viewport)
    colleague = await chromium.new_page(viewport=viewport)

    async def shows(page, text):
        """Wait for a text, and check the page. `-o tmp_path_retention_policy=all` keeps its picture."""
        await expect(page.locator("main")).to_contain_text(text, timeout=1000 * PATIENCE_S)
        await page.screenshot(path=tmp_path / f"{text}.png", full_page=True)
        if width == PHONE:  # the check covers both widths
            await check_looks(page)
            await page.set_viewport_size(viewport)
            await page.keyboard.press("Escape")  # the check has opened the menus

    await admin.goto(sign_in_link)
    await admin.get_by_label("New task").fill("Fix the cart\n\nIt counts twice.")
    await shows(admin, "New task")
    await admin.get_by_role("button", name="Start").click()
    await admin.get_by_role("link", name="Watch the run").click()
    await admin.get_by_label("Message to the agent").fill("Round to cents")
    await admin.evaluate("queueRefresh()")
    await expect(admin.get_by_label("Message to the agent")).to_be_focused()
    await shows(admin, "Looking at the cart")
    await admin.get_by_role("button", name="Send").click()
    await shows(admin, "reached the agent")
    await until(gitea.pulls)
    pull_url = await admin.get_by_role("link", name="Pull request").get_attribute("href")

    await colleague.goto(pull_url)
    await colleague.screenshot(path=tmp_path / "pull request.png")
    await colleague.get_by_role("link", name="The run, with its log").click()
    await colleague.wait_for_load_state("networkidle")  # the page asks once more, now with any cookie
    await shows(colleague, "ask for an invitation")

    await admin.get_by_role("link", name="Colleagues").click()
    await admin.get_by_label("Name").fill("rita")
    await admin.get_by_role("button", name="Create invitation").click()
    await shows(admin, "Send this link")
    await colleague.goto(await admin.locator("#created code").inner_text())
    await shows(colleague, "You are invited")
    await colleague.get_by_role("button", name="Accept").click()
    await shows(colleague, "Ready for review")

    await colleague.goto(pull_url)
    await colleague.get_by_role("link", name="The run, with its log").click()
    await shows(colleague, "Done as asked: Round to cents")
    await expect(colleague).to_have_url(re.compile("/runs/run_"))
    await expect(colleague.locator("main form")).to_have_count(0)

    await admin.get_by_role("link", name="Colleagues").click()
    await shows(admin, "Who has access")
    await admin.get_by_text("Revoke", exact=True).click()
    await admin.get_by_role("button", name="Revoke access").click()
    await expect(admin.locator("#tokens")).to_have_count(0)
    await colleague.reload()
    await expect(colleague.locator("h1")).to_contain_text("ask for an invitation")
