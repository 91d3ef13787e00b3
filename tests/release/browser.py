"""An HTTP client for the web pages, for stored data that only a page shows."""

from contextlib import asynccontextmanager

import httpx2

from patience import PATIENCE_S


@asynccontextmanager
async def sign_in(admin, socket):
    link = httpx2.URL((await admin.request("POST", "/v1/links"))["url"])
    async with httpx2.AsyncClient(
        transport=httpx2.AsyncHTTPTransport(uds=str(socket)),
        base_url=link.join("/"),
        headers={"sec-fetch-site": "same-origin"},
        timeout=PATIENCE_S,
    ) as browser:
        await browser.get(link)
        yield browser
