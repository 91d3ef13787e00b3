"""Bearer tokens as people paste them, and sign-in links."""

import asyncio

import pytest
from click.testing import CliRunner

import postroom.cli.open
from engines import on_sqlite
from postroom.core.auth.service import Auth
from postroom.errors import Unauthenticated

pytestmark = on_sqlite


async def test_whitespace_around_a_token_is_ignored(post):
    token = post.settings.token_file.read_text()
    for header in (f"Bearer {token} \t", f"bearer  {token}"):
        reader, writer = await asyncio.open_unix_connection(post.settings.socket)
        writer.write(f"GET /v1/tokens HTTP/1.1\r\nhost: localhost\r\nauthorization: {header}\r\n\r\n".encode())
        status = await reader.readline()
        writer.close()
        assert b" 200 " in status


async def test_the_admin_token_file_may_be_saved_by_an_editor(post, tmp_path):
    file = tmp_path / "edited"
    file.write_text("\ufefftk_mine\r\n")
    assert (await Auth(post.app.state.services.database, file).identify("tk_mine")).role == "admin"
    file.write_text("\n")
    with pytest.raises(Unauthenticated):
        await Auth(post.app.state.services.database, file).identify("")


async def test_open_links_to_the_url_in_use(post, anna, monkeypatch):
    link = await anna.request("POST", "/v1/links", {})
    monkeypatch.setattr(postroom.cli.open, "call", lambda *_: link)
    monkeypatch.setattr("webbrowser.open", lambda _: True)
    for url, base in [
        ("https://postroom.example.com/", "https://postroom.example.com"),
        ("http://localhost:9000", "http://localhost:9000"),
        (f"http://127.0.0.1:{post.settings.port}", f"http://postroom.localhost:{post.settings.port}"),
    ]:
        printed = CliRunner().invoke(postroom.cli.open.open, env={"POSTROOM_URL": url}).stdout
        assert printed.split()[0] == f"{base}/sign-in?{link['url'].partition('?')[2]}"
