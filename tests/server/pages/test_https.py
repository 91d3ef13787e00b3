"""Sign-in and invitations in a real browser, behind Caddy with the configuration from `deploy/`."""

import os
import socket
import ssl
import subprocess
from contextlib import contextmanager
from pathlib import Path

import pytest
from playwright.async_api import expect

from patience import PATIENCE_S
from postroom.server.pages import time_zone
from processes import client, free_port, serve, until
from requirements import require
from server.pages.looks import needs_browser

pytestmark = [needs_browser, pytest.mark.asyncio(loop_scope="session")]

CADDYFILE = Path(__file__).parents[3] / "deploy" / "Caddyfile"
ON_LOOPBACK = (
    "{\n admin off\n default_bind 127.0.0.1\n auto_https disable_redirects\n local_certs\n skip_install_trust\n}\n"
)


@contextmanager
def run_caddy(folder, *, site, daemon_port):
    (folder / "Caddyfile").write_text(ON_LOOPBACK + CADDYFILE.read_text().replace("7373", str(daemon_port)))
    variables = {"POSTROOM_SITE": site, "XDG_DATA_HOME": str(folder), "XDG_CONFIG_HOME": str(folder)}
    caddy = subprocess.Popen([require("caddy"), "run"], cwd=folder, env=os.environ | variables)
    try:
        yield
    finally:
        caddy.kill()
        caddy.wait(PATIENCE_S)


def has_certificate(port):
    context = ssl.create_default_context()
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    try:
        with socket.create_connection(("127.0.0.1", port), PATIENCE_S) as connection:
            context.wrap_socket(connection, server_hostname="pages.localhost").close()
    except OSError:
        return False
    return True


async def read_session_cookies(page):
    return [cookie for cookie in await page.context.cookies() if cookie["name"] != time_zone.COOKIE]


async def test_colleagues_join_invite_follow_and_sign_out(chromium, tmp_path):
    daemon_port = free_port()
    port = free_port()
    site = f"pages.localhost:{port}"
    data = tmp_path / "data"
    data.mkdir()
    (data / "postroom.toml").write_text(f'format = 2\npages_url = "https://{site}"\n')

    async def join(link):
        page = await (await chromium.new_context(ignore_https_errors=True)).new_page()
        await page.goto(link)
        await page.get_by_role("button", name="Accept the invitation").click()
        await expect(page.locator("footer")).to_contain_text("Signed in as")
        return page

    with serve(data, POSTROOM_PORT=str(daemon_port)), run_caddy(tmp_path, site=site, daemon_port=daemon_port):
        await until(lambda: has_certificate(port))
        async with client(data, "") as admin:
            invitation = await admin.request("POST", "/v1/invitations", {"name": "carl", "role": "admin"})
            carl = await join(invitation["url"])
            [cookie] = await read_session_cookies(carl)
            assert cookie["secure"]
            assert carl.url == f"https://{site}/"
            await carl.get_by_role("link", name="Todos", exact=True).click()
            await expect(carl.get_by_label("Search todos")).to_be_visible()
            await admin.create("builds", "Build the release")
            await expect(carl.locator("main")).to_contain_text("Build the release")

        await carl.get_by_role("link", name="Colleagues").click()
        await carl.get_by_label("Name").fill("rita")
        await carl.get_by_role("button", name="Create invitation").click()
        link = await carl.locator("#created code").inner_text()
        assert link.startswith(f"https://{site}/join?")
        rita = await join(link)
        await expect(rita.locator("footer")).to_contain_text("rita, read-only")
        await rita.get_by_text("Sign out", exact=True).click()
        await rita.get_by_role("button", name="Sign out this browser").click()
        await expect(rita.locator("h1")).to_contain_text("To sign in")
        assert await read_session_cookies(rita) == []
