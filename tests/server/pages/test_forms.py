"""Forms in a real browser: each reaches what the user saw, and acts once."""

import itertools
import re
import sqlite3
from contextlib import closing

import pytest
import pytest_asyncio
from playwright.async_api import expect

from server.pages.looks import needs_browser, watch
from standins.company import PAGES, open_page, open_pages, run_company
from standins.night_shift import configure, stop_runs

pytestmark = [needs_browser, pytest.mark.asyncio(loop_scope="session")]

CONTENT = "button => [...new FormData(button.form, button)].concat([button.textContent, button.checkVisibility()])"
TYPED = {"name": "typed", "cron": "@daily", "steps": '{"title": "Typed"}'}
CREATED = """
select (select count(*) from todos where created_by = 'admin'
          and id not in (select follow_up_id from steering where follow_up_id is not null)),
       (select count(*) from messages where sender = 'admin'),
       (select count(*) from invitations), (select count(*) from events), (select count(*) from steering)
"""
countdown = itertools.count(999, -1)


@pytest_asyncio.fixture(loop_scope="session")
async def opened(chromium, tmp_path):
    """Give a page of a new daemon, and a client of the same admin."""
    async with open_pages(chromium, tmp_path) as (context, admin):
        yield await context.new_page(), admin


async def refresh(page):
    """Let a live update happen now."""
    await page.evaluate("queueRefresh()")


async def attach(admin, *names):
    for name in names:
        await admin.request("POST", "/v1/agents", {"name": name, "place": "inbox"})


async def slow_down(page):
    """Give each form 250 ms of latency, after the server has received it."""
    network = await page.context.new_cdp_session(page)
    await network.send("Network.enable")
    conditions = {"offline": False, "latency": 250, "downloadThroughput": -1, "uploadThroughput": -1}
    await network.send("Network.emulateNetworkConditions", conditions)


async def double_click(button):
    await button.evaluate("button => { button.click(); setTimeout(() => button.click(), 150) }")


async def disturb(admin):
    """Put something new at the top of most lists."""
    name = f"a{next(countdown)}"
    await attach(admin, name)
    await admin.request("POST", "/v1/messages", {"sender": name, "recipient": "admin", "body": "News"})
    await admin.create(name, "News")


async def fill_in(button):
    await button.evaluate("button => { for (let up = button; up; up = up.parentElement) up.open = true }")
    form = button.locator("xpath=ancestor::form")
    for field in await form.locator(":required, [name=cron]").all():
        await field.fill(await field.input_value() or TYPED.get(await field.get_attribute("name"), "Typed by a test"))
    for choice in await form.locator("select:is([name=to], [name=agent], [name=assignee])").all():
        await choice.select_option(index=1)
    await button.focus()


def count_created(data):
    with closing(sqlite3.connect(data / "postroom.db")) as db:
        return db.execute(CREATED).fetchone()


async def send_twice(page, button, data):
    async with page.expect_navigation(), page.expect_response(lambda sent: sent.request.method == "POST") as waiting:
        await button.click()
    first = await waiting.value
    created = count_created(data)
    request = first.request
    headers = {name: value for name, value in (await request.all_headers()).items() if name != "content-length"}
    headers["connection"] = "close"  # Playwright would reuse an idle connection just as the daemon closes it
    url = request.url.replace("postroom.localhost", "127.0.0.1")
    second = await page.request.post(url, data=request.post_data, headers=headers, max_redirects=0)
    assert first.status == 303 or (first.status == 200 and url.endswith("/colleagues"))
    assert (second.status, second.headers.get("location")) == (first.status, first.headers.get("location"))
    assert count_created(data) == created


async def send_every_form(page, admin, data, addresses):
    """Return the labels of the buttons that were pressed."""
    faults = watch(page)
    pressed = set()
    while addresses:
        await page.goto(addresses[-1])
        buttons = page.locator("main form[method=post] button")
        route = re.sub(r"(td|run)_[\w-]+.*", "", page.url)
        labels = [(route, re.sub(r"\ba?\d+", "", text)) for text in await buttons.all_text_contents()]
        left = [place for place, label in enumerate(labels) if label not in pressed]
        if not left:
            addresses.pop()
            continue
        pressed.add(labels[left[0]])
        print("Sending", labels[left[0]])
        await fill_in(buttons.nth(left[0]))
        button = page.locator(":focus")
        content = await button.evaluate(CONTENT)
        await disturb(admin)
        await refresh(page)
        assert await button.evaluate(CONTENT) == content
        await send_twice(page, button, data)
        await expect(page.locator("#pages")).to_be_visible()
    assert faults == []
    return {label for _, label in pressed}


async def test_every_form_keeps_its_content_through_an_update_and_acts_once(chromium, tmp_path):
    async with run_company(tmp_path), open_pages(chromium, tmp_path) as (context, admin):
        await admin.request("POST", "/v1/tokens", {"name": "rita"})
        page = await context.new_page()
        addresses = ["/colleagues"]
        for name in PAGES:
            await open_page(page, name)
            addresses.append(page.url)
        pressed = await send_every_form(page, admin, tmp_path, addresses)
        assert pressed >= {"Send", "Answer", "Approve", "Release it", "Create invitation", "Revoke access", "Save"}
        await page.goto("/agents")
        await expect(page.locator("#agent-ann")).not_to_be_attached()


@pytest.mark.journey
async def test_so_do_the_forms_of_runs(shift, tmp_path):
    page = await shift.context.new_page()
    addresses = [shift.pages[name] for name in ("overview-runners", "runs", "run-live")]
    pressed = await send_every_form(page, shift.admin, tmp_path / "data", addresses)
    assert pressed >= {"Start", "Resume", "Send", "Stop the run"}


async def test_a_message_goes_to_the_agent_for_whom_it_was_typed_and_only_once(opened):
    page, admin = opened
    await attach(admin, "ann", "bob")
    await admin.request("POST", "/v1/messages", {"recipient": "ann", "body": "Hello"})
    await page.goto("/messages")
    await page.get_by_placeholder("Write a message").fill("For ann")
    await admin.request("POST", "/v1/messages", {"sender": "bob", "recipient": "admin", "body": "News from bob"})
    await expect(page.locator("#all")).to_contain_text("News from bob")
    await expect(page.locator("h1")).to_have_text("ann, you")
    await slow_down(page)
    await double_click(page.get_by_role("button", name="Send", exact=True))
    await expect(page).to_have_url(re.compile("agent="))
    await expect(page.locator("h1")).to_have_text("ann, you")
    await expect(page.locator(".mail .text")).to_have_text(["Hello", "For ann"])


async def test_an_open_menu_keeps_its_action_and_is_refused_for_another_attempt(opened):
    page, admin = opened
    todo = await admin.create("builds", "Build")
    held = await admin.claim(todo["id"])
    await page.goto(f"/todos/{todo['id']}")
    await page.get_by_text("Release", exact=True).click()
    await admin.fail(held, note="It broke", retry=False)
    await expect(page.get_by_text("Retry", exact=True)).to_be_visible()
    await expect(page.locator(".menu[open] button")).to_have_text("Release it")
    await admin.retry(todo["id"])
    await admin.claim(todo["id"])
    await page.locator(".menu[open] button").click()
    await expect(page.locator("h1")).to_contain_text("has claimed it anew")
    assert (await admin.get(todo["id"]))["state"] == "claimed"


async def test_an_answer_is_not_given_to_the_next_question(opened):
    page, admin = opened
    id = (await admin.create("builds", "Build"))["id"]
    await admin.ask(await admin.claim(id), question="Which currency?")
    await page.goto(f"/todos/{id}")
    await page.get_by_label("Your answer").fill("Yes, go ahead with EUR")
    await admin.answer(id, "EUR")
    await admin.ask(await admin.claim(id), question="May I DELETE the orders table?")
    await expect(page.locator("#question-2")).to_be_visible()
    await page.locator("#question-1 button").click()
    await expect(page.locator("h1")).to_contain_text("May I DELETE the orders table?")
    await expect(page.get_by_label("Your text")).to_have_value("Yes, go ahead with EUR")
    assert (await admin.get(id))["blocked"] == "answer"


@pytest.mark.journey
async def test_back_and_start_again_gives_one_task(chromium, tmp_path):
    async with open_pages(chromium, configure(tmp_path)) as (context, admin):
        for queue in ("fixes", "review"):
            await admin.request("PATCH", f"/v1/queues/{queue}", {"paused": True})
        page = await context.new_page()
        await page.goto("/")
        await page.get_by_label("New task").fill("Round the total")
        await page.get_by_role("button", name="Start").click()
        await page.wait_for_url("**/todos/*")
        first = page.url
        await page.go_back()
        await expect(page.get_by_label("New task")).to_have_value("Round the total")
        await refresh(page)
        await page.get_by_role("button", name="Start").click()
        await page.wait_for_url("**/todos/*")
        assert page.url == first
        await stop_runs(admin)


async def test_an_invitation_outlasts_a_reload_and_a_double_click_and_its_end_clears_the_page(chromium, opened):
    page, admin = opened
    await page.goto("/colleagues")
    await page.get_by_label("Name").fill("rita")
    await page.get_by_role("button", name="Create invitation").click()
    link = await page.locator("#created code").inner_text()
    await page.reload()
    await expect(page.locator("#created code")).to_have_text(link)
    assert len(await admin.request("GET", "/v1/invitations")) == 1

    await page.goto(link)
    await expect(page.get_by_role("alert")).to_contain_text("signed in as admin")
    await page.get_by_role("link", name="Stay signed in as admin").click()

    rita = await (await chromium.new_context()).new_page()
    await rita.goto(link)
    await slow_down(rita)
    await double_click(rita.get_by_role("button", name="Accept the invitation"))
    await expect(rita.locator("footer")).to_contain_text("Signed in as rita")
    await admin.request("DELETE", "/v1/tokens/rita")
    await expect(rita.locator("h1")).to_contain_text("To sign in")
    await expect(rita.locator("#pages")).not_to_be_attached()

    await page.get_by_text("Sign out", exact=True).click()
    await page.get_by_role("button", name="Sign out this browser").click()
    await expect(page.locator("h1")).to_contain_text("To sign in")


async def test_a_form_keeps_its_fields_when_what_it_edits_is_removed(opened):
    page, admin = opened
    await admin.request("PUT", "/v1/schedules/sweep", {"queue": "q", "title": "Sweep", "cron": "@daily"})
    await page.goto("/schedules/edit?name=sweep")
    await page.get_by_label("Title of its todos").fill("Sweep twice")
    await admin.request("DELETE", "/v1/schedules/sweep")
    await refresh(page)
    await page.get_by_role("button", name="Save").click()
    await expect(page.get_by_role("alert")).to_contain_text("was removed")
    await expect(page.get_by_label("Title of its todos")).to_have_value("Sweep twice")
