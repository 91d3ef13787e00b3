"""Invitations, by page, route and command."""

import asyncio
import re

import pytest

from cli.in_process import run_command
from engines import on_sqlite
from postroom.core.auth.model import Caller, NewInvitation
from postroom.errors import Conflict, Forbidden
from server.pages.support import OWN, press, read, read_text


async def invite(admin, name="rita", **fields):
    return (await admin.request("POST", "/v1/invitations", {"name": name, **fields}))["url"]


async def check_refused(browser, link, reason):
    for answer in (await browser.get(link), await browser.post(link, headers=OWN)):
        assert answer.status_code == 403
        assert reason in answer.text
        assert "set-cookie" not in answer.headers


async def test_a_link_outlasts_previews_and_signs_in_one_browser(anna, stranger):
    link = await invite(anna)
    for method in ("HEAD", "GET", "GET"):
        assert (await stranger.request(method, link)).status_code == 200
    assert (await stranger.post(link)).status_code == 403  # it was not sent from the page
    assert not stranger.cookies

    answers = await asyncio.gather(*(stranger.post(link, headers=OWN) for _ in range(4)))
    assert sorted(answer.status_code for answer in answers) == [303, 403, 403, 403]
    assert "Signed in as rita, read-only" in await read(stranger, "/issues")
    await check_refused(stranger, link, "has been used")


async def test_an_invitation_asks_before_it_signs_somebody_else_out(anna, browser):
    link = await invite(anna)
    question = await browser.post(
        link, headers=OWN
    )  # a link from another site brings no cookie, so its page did not ask
    assert "signed in as admin" in question.text
    assert "Signed in as admin" in await read(browser, "/issues")
    await browser.post(link, data={"replace": "admin"}, headers=OWN)
    assert "Signed in as rita" in await read(browser, "/issues")


async def test_one_form_that_is_sent_four_times_at_once_signs_in_each_time(anna, stranger):
    link = await invite(anna)
    answers = await asyncio.gather(*(stranger.post(link, data={"nonce": "1"}, headers=OWN) for _ in range(4)))
    assert [answer.status_code for answer in answers] == [303] * 4
    assert len({answer.headers["set-cookie"] for answer in answers}) == 1


async def test_an_expired_revoked_or_cut_link_is_refused(post, anna, stranger):
    expired = await invite(anna, ttl_s=60)
    revoked = await invite(anna, "rolf")
    await anna.request("DELETE", "/v1/invitations/rolf")
    await post.let_pass(61)
    await check_refused(stranger, expired, "has expired")
    await check_refused(stranger, revoked, "was revoked")
    await check_refused(stranger, revoked[:-1], "not the whole link")
    assert await anna.request("GET", "/v1/invitations") == []
    assert await anna.request("GET", "/v1/tokens") == []


async def test_a_revoked_admin_cannot_come_back_by_an_open_invitation(anna, stranger):
    for _ in range(2):  # as on a second device
        stranger.cookies.clear()
        await stranger.post(await invite(anna, "carl", role="admin"), headers=OWN)
    for_carl = await invite(anna, "carl", role="admin")
    page = await stranger.post("/colleagues", data={"name": "carl2", "role": "admin"}, headers=OWN)
    [by_carl] = re.findall(r"/join\?code=\w+", page.text)

    await press(stranger, "/colleagues", revoke_token="carl")
    assert (await stranger.get("/")).status_code == 401
    for link in (for_carl, by_carl):
        await check_refused(stranger, link, "was revoked")


async def test_an_invitation_never_gives_the_role_of_a_namesake(anna, stranger):
    link = await invite(anna)
    await anna.request("POST", "/v1/tokens", {"name": "rita", "role": "admin"})
    assert (await stranger.post(link, headers=OWN)).status_code == 409
    assert not stranger.cookies
    for name in ("rita", "admin"):
        with pytest.raises(Conflict):
            await invite(anna, name)


@on_sqlite
async def test_only_admins_manage_invitations(post):
    invitations = post.app.state.services.invitations
    agent = Caller("bob", "agent")
    new = NewInvitation(name="rita")
    for call in (invitations.create(agent, new), invitations.list_open(agent), invitations.revoke(agent, "rita")):
        with pytest.raises(Forbidden):
            await call


@on_sqlite
async def test_the_page_and_the_commands_manage_the_same_invitations(post, browser):
    _, rita, warning = await run_command(post, "invitation", "create", "rita", "--ttl", "1h", "--json")
    assert "pages_url" in warning
    assert "rita by admin" in await read_text(browser, "/colleagues")
    await press(browser, "/colleagues", revoke_invitation=rita["id"])
    wrong = await browser.post("/colleagues", data={"name": "two words", "role": "admin"}, headers=OWN)
    assert '<option value="admin" selected>' in wrong.text
    assert "like a user name" in wrong.text
    await browser.post("/colleagues", data={"name": "rolf", "role": "reader"}, headers=OWN)

    _, listed, _ = await run_command(post, "invitation", "list")
    assert [line.split()[0] for line in listed.splitlines()] == ["NAME", "rolf"]
    await run_command(post, "invitation", "revoke", "rolf")
    assert "rolf" not in await read(browser, "/colleagues")
