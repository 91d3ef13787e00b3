"""The messages page: pagination and cancelling."""

import html
import re

import pytest

from postroom.mail.messages.store import MessageStore
from postroom.queue.checks.service import notice_for
from server.pages.support import OWN, press, read


@pytest.fixture(autouse=True)
def small_pages(monkeypatch):
    monkeypatch.setattr("postroom.server.pages.messages.MOST", 2)


async def collect(browser, path, label, pattern):
    """Follow the link with this label to the last page, and return each page's matches."""
    page = await read(browser, path)
    link = re.search(f'<a href="([^"]*)">{label}</a>', page)
    rest = await collect(browser, html.unescape(link[1]), label, pattern) if link else []
    return [re.findall(pattern, page), *rest]


async def test_every_message_can_be_reached(anna, browser):
    for to in ({"recipient": "bob"}, {"channel": "#news"}, {"recipient": "anna"}, {"recipient": "carl"}):
        for number in range(4):
            await anna.request("POST", "/v1/messages", {"body": f"{next(iter(to.values()))} {number}", **to})
    for query, name in {"bob": "bob", "bob,anna": "bob", "%23news": "#news", "anna,anna": "anna", "": "carl"}.items():
        pages = await collect(browser, f"/messages?agent={query}", "Older messages", '<p class="text">(.*?)</p>')
        assert pages == [[f"{name} 2", f"{name} 3"], [f"{name} 0", f"{name} 1"]]
    pages = await collect(browser, "/messages", "Older conversations", '"><b>(.*?)</b><time>')
    assert {name for page in pages for name in page} == {"anna, bob", "#news", "anna", "anna, carl"}
    assert (await browser.get(f"/messages?cursor={2**63}")).status_code == 400


async def test_cancel_applies_to_one_recipient(anna, browser):
    for name in ("bob", "carl"):
        await anna.request("POST", "/v1/agents", {"name": name, "place": "inbox", "channels": ["news"]})
    await anna.request("POST", "/v1/messages", {"id": "m1", "channel": "news", "body": "Hello"})
    assert (await read(browser, "/messages")).count('name="cancel" value="m1"') == 2
    await press(browser, "/messages", cancel="m1", recipient="bob")
    deliveries = (await anna.request("GET", "/v1/messages/m1"))["deliveries"]
    assert [(each["agent"], each["reason"]) for each in deliveries] == [("bob", "cancelled"), ("carl", None)]
    assert re.findall('name="(cancel|retry)"', await read(browser, "/messages")) == ["retry", "cancel"]


async def test_a_withdrawn_notice_is_no_failure_and_cannot_be_sent_again(post, anna, browser):
    services = post.app.state.services
    notice = notice_for("bob", "A todo is waiting", "td_1")
    await services.database.transaction(lambda tx: MessageStore(tx).send(notice))
    await press(browser, "/messages", cancel=notice.id, recipient="bob")
    page = await read(browser, "/messages")
    assert "A todo is waiting" in page
    assert "did not arrive" not in page
    assert "Send again" not in page


@pytest.mark.parametrize(
    ("text", "reason"), [(" \n", "is empty"), ("x" * 100_000, "is longer than")], ids=["blank", "long"]
)
async def test_a_blank_or_long_message_is_refused_with_the_reason(browser, text, reason):
    refusal = await browser.post("/messages", data={"to": "recipient:bob", "text": text}, headers=OWN)
    assert refusal.status_code == 400
    assert reason in refusal.text
    assert text.strip() in refusal.text
