"""Pages are drawn in the reader's time zone."""

import re
from datetime import datetime

import pytest

from engines import on_sqlite
from server.pages.support import read, read_text

pytestmark = on_sqlite


@pytest.mark.parametrize(("zone", "name", "time"), [("Asia/Tokyo", "JST", "18:00"), ("Asia/Calcutta", "IST", "14:30")])
async def test_times_are_in_the_browsers_zone_and_have_another_years_number(anna, browser, zone, name, time):
    await anna.set_schedule("s", "q", "t", cron="0 9 1 3 *")
    browser.cookies["postroom-zone"] = zone
    page = await read_text(browser, "/schedules")
    assert re.search(rf"then 01 Mar \d{{4}} {time}, 01 Mar \d{{4}} {time}", page)
    assert f"Times are {name}" in page
    assert f'name="timezone" value="{zone}"' in await read(browser, "/schedules/new")


@pytest.mark.parametrize("zone", ["", "undefined", "America", "../zones"])
async def test_an_unknown_zone_is_the_daemons(browser, zone):
    browser.cookies["postroom-zone"] = "Asia/Kathmandu"
    await read(browser, "/schedules")
    browser.cookies["postroom-zone"] = zone
    assert f"Times are {datetime.now().astimezone().tzname()}" in await read_text(browser, "/schedules")
