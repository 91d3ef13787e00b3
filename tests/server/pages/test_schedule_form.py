"""Creating and editing schedules in the pages."""

import html
import re

import pytest

from engines import on_sqlite
from postroom import NotFound
from server.pages.support import OWN, read

DAILY = {"queue": "q", "title": "Report", "cron": "0 9 * * *"}


async def open_form(browser):
    """Return the fields that a browser would send from the untouched form."""
    page = await read(browser, "/schedules/edit?name=s")
    fields = re.findall(r'<(?:input|button)[^>]* name="(\w+)" value="([^"]*)"', page)
    fields += re.findall(r'<textarea name="(\w+)"[^>]*>\n(.*?)</textarea>', page, re.DOTALL)
    for name, options in re.findall(r'<select name="(\w+)">(.*?)</select>', page):
        chosen = re.search(r'value="(\w+)" selected', options) or re.search(r'value="(\w+)"', options)
        fields.append((name, chosen[1]))
    return {name: html.unescape(value) for name, value in fields}


@on_sqlite
@pytest.mark.parametrize("payload", [{"to": ["<ann>"]}, "\n Two\nlines ", '{"text": 1}', "a\r\nb", "", 0, None])
async def test_an_edit_changes_only_what_was_edited(anna, browser, payload):
    options = {"priority": 3, "assignee": "ann", "max_attempts": 2, "subject": "x", "missed": "all", "overlap": True}
    definition = DAILY | options | {"timezone": "Asia/Tokyo", "payload": payload}
    await anna.request("PUT", "/v1/schedules/s", definition)
    change = {"cron": "0 10 * * *"}
    answer = await browser.post("/schedules/edit", data=await open_form(browser) | change, headers=OWN)
    assert answer.status_code == 303
    stored = await anna.request("GET", "/v1/schedules/s")
    assert {name: stored[name] for name in definition} == definition | change


async def test_an_edit_undoes_no_other_change(anna, browser):
    await anna.request("PUT", "/v1/schedules/s", DAILY)
    form = await open_form(browser) | {"payload": "What I have typed"}
    await anna.request("PUT", "/v1/schedules/s", DAILY | {"title": "Theirs"})
    answer = await browser.post("/schedules/edit", data=form, headers=OWN)
    assert answer.status_code == 409
    assert "was changed after you opened it" in answer.text
    assert "What I have typed" in answer.text
    assert (await anna.get_schedule("s")).title == "Theirs"

    await anna.request("DELETE", "/v1/schedules/s")
    assert "was removed after you opened it" in (await browser.post("/schedules/edit", data=form, headers=OWN)).text
    with pytest.raises(NotFound):
        await anna.get_schedule("s")


@on_sqlite
async def test_a_run_or_a_pause_does_not_refuse_an_edit(anna, browser):
    await anna.request("PUT", "/v1/schedules/s", DAILY)
    form = await open_form(browser)
    for verb in ("run-now", "pause"):
        await anna.request("POST", f"/v1/schedules/s/{verb}")
    assert (await browser.post("/schedules/edit", data=form, headers=OWN)).status_code == 303
    assert (await anna.get_schedule("s")).paused


async def test_a_new_schedule_replaces_none(anna, browser):
    await anna.request("PUT", "/v1/schedules/s", DAILY)
    answer = await browser.post("/schedules/new", data=DAILY | {"name": "s", "title": "Mine"}, headers=OWN)
    assert answer.status_code == 409
    assert "There is already a schedule s" in answer.text
    assert 'value="Mine"' in answer.text
    assert (await anna.get_schedule("s")).title == "Report"
