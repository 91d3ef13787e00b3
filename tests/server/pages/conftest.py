"""Fixtures for the tests in a real browser."""

import pytest_asyncio
from playwright.async_api import async_playwright

from server.pages.looks import CHROMIUM
from standins.night_shift import run_night_shift


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def chromium():
    """Start a browser."""
    async with async_playwright() as playwright:
        yield await playwright.chromium.launch(executable_path=CHROMIUM)


@pytest_asyncio.fixture(loop_scope="session")
async def shift(chromium, tmp_path):
    async with run_night_shift(chromium, tmp_path) as shift:
        yield shift
