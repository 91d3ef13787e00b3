"""Replaying and paging on the webhooks page."""

import re

from server.pages.support import OWN, read

SOURCE = '[[source]]\nname = "github"\nprovider = "github"\nsecrets = ["secret"]\n'


async def configure(post, settings):
    post.settings.config.write_text(settings)
    await post.let_pass(1)


async def test_replay_applies_the_current_rules_once(post, anna, browser):
    await configure(post, SOURCE + "rule = [{ drop = true }]")
    assert (await anna.request("POST", "/v1/sources/github/sample"))["todos"] == []
    await configure(post, SOURCE)
    [id] = re.findall(r'name="replay" value="([^"]+)"', await read(browser, "/webhooks"))
    for _ in range(2):
        page = await browser.post("/webhooks", data={"replay": id}, headers=OWN, follow_redirects=True)
    [todo] = await anna.claim_next(limit=2)
    assert re.search(f"Replayed “The cart is empty.*/todos/{todo['id']}", page.text)


async def test_an_event_has_its_title_and_a_replay_asks_first(post, anna, browser):
    await configure(post, SOURCE + "rule = [{ drop = true }]")
    await anna.request("POST", "/v1/sources/github/sample")
    await configure(post, SOURCE)
    await anna.request("POST", "/v1/sources/github/sample")
    accepted, dropped = re.findall(r'<tr id="ev_.*?</tr>', await read(browser, "/webhooks"), re.DOTALL)
    assert "<td>The cart is empty" in dropped
    assert re.search('<details.*that starts work.*name="replay"', dropped, re.DOTALL)
    assert re.search('<details.*its work is done again.*name="replay"', accepted, re.DOTALL)


async def test_paging_reaches_every_event_and_refusal(post, anna, browser):
    await configure(post, SOURCE)
    for number in range(20):
        await anna.request("POST", "/v1/sources/github/sample")
        if number % 4 == 0:
            await anna.http.post("/hooks/github", content=b"unsigned")
    first = await read(browser, "/webhooks")
    second = await read(browser, re.search(r'href="([^"]+)">Older', first)[1])
    ids = re.findall(r'<tr id="([^"]+)"', first + second)
    assert len(ids) == len(set(ids)) == 25
    assert ">Older<" not in second
