"""The web pages in a real browser, on a company's afternoon."""

import json
from collections.abc import AsyncIterator
from pathlib import Path

import httpx2
import pytest
import pytest_asyncio
from playwright.async_api import Browser, BrowserContext, Page, expect

from patience import PATIENCE_S
from postroom.client import Client
from postroom.sources.signatures import hex_sha256
from server.pages.looks import TOO_WIDE, check_looks, needs_browser, watch
from standins.company import PAGES, SETTINGS, close_tabs, open_page, open_pages, run_company
from standins.night_shift import configure, start_run
from standins.scripted_claude import MARKUP

pytestmark = [needs_browser, pytest.mark.asyncio(loop_scope="session")]
fixture = pytest_asyncio.fixture(loop_scope="session", scope="module")


@fixture
async def company(
    chromium: Browser, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[tuple[BrowserContext, Client]]:
    """Open a company in which tests only add something."""
    data = tmp_path_factory.mktemp("company")
    async with run_company(data), open_pages(chromium, data) as opened:
        yield opened


@pytest_asyncio.fixture(loop_scope="session")
async def page(company: tuple[BrowserContext, Client]) -> AsyncIterator[Page]:
    """Give a new page. Nothing may fail on it, and it may ask nobody but the daemon."""
    page = await company[0].new_page()
    faults = watch(page)
    yield page
    await close_tabs(page)
    assert faults == []


@pytest.mark.parametrize("name", PAGES)
async def test_every_page_is_easy_to_read(page: Page, name: str) -> None:
    await open_page(page, name)
    await check_looks(page)


async def test_the_first_page_changes_by_itself(chromium: Browser, tmp_path: Path) -> None:
    async with open_pages(chromium, tmp_path) as (context, admin):
        page = await context.new_page()
        await page.goto("/")
        await expect(page.locator("h1")).to_contain_text("Ready")
        await check_looks(page)
        await admin.create("builds", "Build the release")
        await expect(page.locator("h1")).to_have_text("Nothing is stuck")
        await context.clear_cookies()
        await page.goto("/")
        await expect(page.locator("h1")).to_contain_text("postroom open")
        await check_looks(page)


async def test_keys_copying_and_the_pause(page: Page, company: tuple[BrowserContext, Client]) -> None:
    await company[1].create("keys", "The newest todo")
    await page.goto("/")
    await page.keyboard.type("gt")
    await page.wait_for_url("**/todos")  # until it is loaded, since the script adds the keys
    await page.keyboard.press("/")
    await expect(page.get_by_label("Search todos")).to_be_focused()
    await page.locator("h1").click()
    await page.keyboard.type("jjk")
    await page.keyboard.press("Enter")
    await page.locator(".copy").click()
    await expect(page.locator(".copy")).to_have_text("Copied")
    id = await page.evaluate("getSelection().toString()")
    assert page.url.endswith(id)
    await page.locator("#live").click()
    await expect(page.locator("#live")).to_have_text("Paused")
    await company[1].request("PATCH", f"/v1/todos/{id}", {"title": "Renamed"})
    await page.locator("#live").click()
    await expect(page.locator("h1")).to_have_text("Renamed")


async def test_the_first_page_takes_the_browsers_zone(chromium, company):
    link = (await company[1].request("POST", "/v1/links"))["url"]
    context = await chromium.new_context(timezone_id="Asia/Tokyo")
    page = await context.new_page()
    await page.goto(link)
    await expect(page.locator("#clock")).to_contain_text("Times are JST")
    await close_tabs(context)


@pytest.mark.parametrize(("workers", "is_drawn"), [("ab", True), ("abc", False)])
async def test_a_plan_fits_a_phone(page, company, workers, is_drawn):
    steps = [*({"title": title} for title in workers), {"title": "Merge", "after": list(workers)}]
    plan = await company[1].request("POST", "/v1/plans", {"title": "Wide", "queue": "phone", "steps": steps})
    await page.set_viewport_size({"width": 360, "height": 800})
    await page.goto(f"/plans/{plan['id']}")
    await expect(page.locator("#graph")).to_be_visible(visible=is_drawn)
    assert await page.locator("#graph").evaluate("graph => graph.scrollWidth - graph.clientWidth") == 0
    await expect(page.get_by_text("Waits for a, b")).to_be_visible()


async def test_who_waits_for_an_answer_is_shown_with_the_way_there(page: Page) -> None:
    for address, part in (("/", "#stuck-agent-carol"), ("/agents", "#agent-carol")):
        await page.goto(address)
        await expect(page.locator(part)).to_contain_text("Would you like to run npm install?")
        await expect(page.locator(part)).to_contain_text("tmux attach -t shop:0.0")


async def test_news_appear_and_disturb_nobody(page: Page, company: tuple[BrowserContext, Client]) -> None:
    await page.set_viewport_size({"width": 1280, "height": 500})
    await open_page(page, "messages")
    text = page.get_by_placeholder("Write a message")
    await text.fill("Half a sen")
    await page.get_by_label("To").select_option("erin")
    assert await page.evaluate("scrollY") > 0
    place = await text.bounding_box()
    await company[1].request("POST", "/v1/messages", {"sender": "bob", "recipient": "ann", "body": "Are you back?"})
    await expect(page.locator(".mail").get_by_text("Are you back?")).to_be_attached()
    await page.keyboard.type("tence")
    await expect(text).to_have_value("Half a sentence")
    await expect(page.get_by_label("To")).to_have_value("recipient:erin")
    assert await text.bounding_box() == pytest.approx(place, abs=1)


async def test_pages_work_without_javascript(chromium: Browser, company: tuple[BrowserContext, Client]) -> None:
    url, signed_in = company[0].pages[0].url, await company[0].storage_state()
    context = await chromium.new_context(java_script_enabled=False, base_url=url, storage_state=signed_in)
    page = await context.new_page()
    page.set_default_timeout(30_000)
    for name in PAGES:
        await open_page(page, name)
        await expect(page.locator("h1")).to_be_visible()
    await page.goto("/messages?agent=carol")
    await page.get_by_label("Message", exact=True).fill("Yes, do\nthat.")
    await page.get_by_role("button", name="Send", exact=True).click()
    await expect(page.locator(".mail").get_by_text("Yes, do\nthat.")).to_be_visible()
    await close_tabs(context)


async def test_what_others_write_stays_text(page: Page, company: tuple[BrowserContext, Client]) -> None:
    script = "</textarea></title><script>document.body.remove()</script><img src=x onerror=document.body.remove()>"
    todo = await company[1].create("scripts", script, payload={script: script})
    await company[1].request("POST", "/v1/messages", {"recipient": "bob", "body": script})
    for address in ("/todos?queue=scripts", f"/todos/{todo['id']}", "/messages?agent=admin,bob"):
        await page.goto(address)
        await expect(page.get_by_text(script).first).to_be_visible()


async def test_a_live_update_does_not_extend_an_approval_to_unread_text(chromium, tmp_path):
    (tmp_path / "postroom.toml").write_text(SETTINGS.replace('name = "issue-opened"', 'name = "a", key = "{number}"'))
    async with open_pages(chromium, tmp_path) as (context, admin):

        async def receive(title):
            issue = {"number": 7, "title": title, "author_association": "NONE", "user": {"login": "a-stranger"}}
            event = {"action": "opened", "issue": issue, "repository": {"full_name": "acme/shop"}}
            body = json.dumps(event | {"sender": issue["user"]}).encode()
            signature = f"sha256={hex_sha256('made-up', body)}"
            headers = {"x-github-event": "issues", "x-github-delivery": title, "x-hub-signature-256": signature}
            async with httpx2.AsyncClient(trust_env=False, timeout=PATIENCE_S) as provider:
                return (await provider.post(url, content=body, headers=headers)).json()["todos"]

        url = (await admin.request("GET", "/v1/sources"))[0]["url"]
        [id] = await receive("Harmless")
        page = await context.new_page()
        await page.goto(f"/todos/{id}")
        assert await receive("Rewritten") == [id]
        await expect(page.locator("h1")).to_contain_text("Rewritten")
        async with page.expect_response(lambda answer: answer.request.method == "POST") as answer:
            await page.get_by_role("button", name="Approve").click()
        assert (await answer.value).status == 409
        await expect(page.locator("main")).to_contain_text("has changed since you read it")
        assert not (await admin.request("GET", f"/v1/todos/{id}"))["trusted"]


@pytest.mark.journey
async def test_the_pages_of_runs_are_complete_and_easy_to_read(shift):
    page = await shift.context.new_page()
    faults = watch(page)
    expected = {
        "runs": ["$0.84 + $0.04 estimated of $5.00", "$4.12 left", "Paused until", "Login missing or expired"],
        "run": ["Read cart.py", "Error File does not exist.", "FAILED test_total", "$0.84", ".env does not exist"],
        "run-diff": ["2 files changed", "cart.py +1 −1", "+- Cart totals are rounded to cents."],
        "run-check": ["sh test.sh passed. 12 passed"],
        "run-time": ["The agent's turn 2"],
        "run-live": ["the agent is working", "I will add an index"],
        "trace-run": ["Watch the run"],
        "overview-runners": ["reviewer is paused"],
    }
    for name, address in shift.pages.items():
        await page.goto(address)
        for text in expected[name]:
            await expect(page.locator("main")).to_contain_text(text)
        await check_looks(page)
    assert faults == []

    await page.set_viewport_size({"width": 390, "height": 800})
    await page.goto(shift.pages["run"])
    tops = [(await page.locator(part).bounding_box())["y"] for part in ("#note", "#evidence", "#transcript", "#facts")]
    assert tops == sorted(tops), "on a phone, the result comes first"

    await page.set_viewport_size({"width": 320, "height": 800})
    await page.goto("/runs")
    with_long_name = f"cell => {{ cell.textContent = 'fixer'.repeat(20); return {TOO_WIDE} }}"
    assert await page.locator("#list td:nth-child(3)").first.evaluate(with_long_name) == 0


@pytest.mark.journey
async def test_a_run_is_followed_and_stopped(shift):
    page = await shift.context.new_page()
    await page.goto("/")
    await page.get_by_role("link", name="Product search is slow").click()

    async def say(word):
        with shift.relay.open("a") as relay:
            relay.write("".join(f"{word} {number}\n" for number in range(40)))
        await page.get_by_text(f"{word} 39").wait_for(timeout=25_000)

    await say("First")
    assert await page.evaluate("scrollY") == 0
    await page.get_by_role("link", name="Transcript").click()
    await expect(page.get_by_text("First 39")).to_be_in_viewport()
    await say("Second")
    await expect(page.get_by_text("Second 39")).to_be_in_viewport()

    await page.get_by_role("link", name="Diff").click()
    await expect(page.locator(".added")).to_contain_text("create index")
    other_tab = await shift.context.new_page()
    await other_tab.goto(page.url)
    await other_tab.get_by_text("Stop", exact=True).click()
    await other_tab.get_by_role("button", name="Stop the run").click()
    await page.bring_to_front()
    await expect(page.locator("#run")).to_contain_text("Stopped by admin", timeout=60_000)
    await expect(page.locator("#final-diff .added")).to_contain_text("create index")
    await expect(page.get_by_text("Stop", exact=True)).not_to_be_attached()
    await page.get_by_role("link", name="Open todo").click()
    await expect(page.locator(".head")).to_contain_text("Cancelled")


@pytest.mark.journey
async def test_what_a_run_prints_and_writes_stays_text(chromium, tmp_path):
    async with open_pages(chromium, configure(tmp_path)) as (context, admin):
        run = await start_run(admin, "Print markup")
        page = await context.new_page()
        await page.set_viewport_size({"width": 390, "height": 800})
        for tab, part in (("", "#transcript"), ("/diff", ".added"), ("/check", ".output"), (".log", "pre")):
            await page.goto(f"/runs/{run['id']}{tab}")
            await expect(page.locator(part).first).to_contain_text(MARKUP)
            assert await page.locator("body img, body script").count() == 0
            assert not set("\x1b\x07\u202e") & set(await page.content())
            assert await page.evaluate(TOO_WIDE) == 0
