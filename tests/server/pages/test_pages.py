"""The web pages, as a browser gets them."""

import asyncio
import html
import os
import re
import socket
import subprocess
import sys
from functools import partial
from pathlib import Path
from typing import Any

import httpx2
import pytest

from conftest import Post
from engines import on_sqlite
from patience import PATIENCE_S
from postroom.client import Client
from postroom.core.auth.service import Auth
from postroom.server.pages.view import FOLDER
from processes import serve
from server.pages.support import OWN, press, read

EVIL = "<script>alert(1)</script>\x1b[31m\u202e"


async def fail(client: Client, retry: bool = False, note: str = "no network") -> dict[str, Any]:
    """Claim the next todo, and fail."""
    [todo] = await client.claim_next()
    ending = {"lease_id": todo["lease_id"], "note": note, "retry": retry, "delay_s": 3600}
    failed: dict[str, Any] = await client.request("POST", f"/v1/todos/{todo['id']}/fail", ending)
    return failed


async def add_dead(post: Post, queue: str, count: int) -> None:
    """Write many dead letters with the title "Deploy", which are newer than all other todos."""
    sql = f"""
        with recursive numbers(i) as (select 1 union all select i + 1 from numbers where i < {count})
        insert into todos (id, queue, title, kind, priority, state, reason, note, max_attempts, created_by, created_at,
                           updated_at)
        select 'td_' || i, '{queue}', 'Deploy', '', 0, 'failed', 'refused', 'no disk', 1, 'anna', at, at
        from numbers, (select max(updated_at) + 1 as at from todos) as newest
    """
    await post.app.state.services.database.transaction(lambda tx: tx.execute(sql), limit_s=30)


async def test_a_link_signs_in_one_browser(post: Post, anna: Client, stranger: httpx2.AsyncClient) -> None:
    refused = await stranger.get("/todos")
    assert (refused.status_code, "run “postroom open”" in refused.text) == (401, True)
    link = (await anna.request("POST", "/v1/links"))["url"]
    answer = await stranger.get(link)
    assert (answer.status_code, answer.headers["location"]) == (303, "/")
    assert {"HttpOnly", "SameSite=strict"} <= set(answer.headers["set-cookie"].split("; "))
    assert "Ready, and nothing to do yet" in await read(stranger, "/")
    post.app.state.services.auth = Auth(
        post.app.state.services.database, post.settings.token_file
    )  # as after a restart
    assert (await stranger.get("/")).status_code == 200
    [(name, session)] = stranger.cookies.items()
    stranger.cookies.clear()
    assert (await stranger.get(link)).status_code == 401
    for forged in ("", "x", "9" + session, session[:-1] + "x"):
        assert (await stranger.get("/", headers={"cookie": f"{name}={forged}"})).status_code == 401


@on_sqlite
async def test_a_link_elsewhere_leads_to_the_page(browser: httpx2.AsyncClient) -> None:
    cookies, browser.cookies = browser.cookies, httpx2.Cookies()  # browsers leave it out then
    answer = await browser.get("/todos?state=dead", headers={"sec-fetch-site": "cross-site"})
    again = re.fullmatch("0; url=(.*)", answer.headers["refresh"])
    browser.cookies = cookies
    assert again
    assert "Todos" in await read(browser, again[1])


@pytest.mark.parametrize(
    "headers",
    [{}, {"origin": "http://evil.example"}, {"origin": "http://localhost:7373"}, {"origin": "null"}]
    + [{**OWN, "sec-fetch-site": site} for site in ("cross-site", "same-site", "none")],
)
@on_sqlite
async def test_forged_forms_change_nothing(anna: Client, browser: httpx2.AsyncClient, headers: dict[str, str]) -> None:
    todo = await anna.create("builds", "x")
    answer = await browser.post(f"/todos/{todo['id']}", data={"cancel": todo["id"]}, headers=headers)
    assert (answer.status_code, "<h1>" in answer.text) == (403, True)
    assert (await anna.get(todo["id"]))["state"] == "pending"


@on_sqlite
async def test_what_no_page_offers_is_refused(browser: httpx2.AsyncClient) -> None:
    for path, form in (
        ("/messages", {"text": "x"}),
        ("/messages", {"to": "id:x", "text": "x"}),
        ("/", {"listen": "x"}),
    ):
        assert (await browser.post(path, data=form, headers=OWN)).status_code == 400
    for query, status in (("cursor=%00", 400), ("q=%00", 200), (f"q={'x' * 60_000}", 200)):
        assert (await browser.get(f"/todos?{query}")).status_code == status


async def test_buttons_do_what_they_say(post: Post, anna: Client, browser: httpx2.AsyncClient) -> None:
    todo = await anna.create("builds", "x")
    path = f"/todos/{todo['id']}"
    await press(browser, path, assign=todo["id"], agent="anna")
    assert (await anna.get(todo["id"]))["assignee"] == "anna"
    await anna.claim_next()
    [claim] = re.findall(r'name="release" value="(\d+)"', await read(browser, path))
    await press(browser, path, release=claim)
    released = await anna.get(todo["id"])
    assert (released["state"], released["attempt"], released["note"]) == ("pending", 0, "admin took it back")
    await press(browser, path, cancel=todo["id"])
    await press(browser, path, retry=todo["id"])
    assert (await anna.get(todo["id"]))["state"] == "pending"
    refused = await browser.post(path, data={"release": claim}, headers=OWN)
    assert (refused.status_code, "cannot be released" in refused.text) == (409, True)


async def test_many_dead_letters_hide_none_of_another_queue(
    post: Post, anna: Client, browser: httpx2.AsyncClient
) -> None:
    for queue in ("docs", "builds"):
        await anna.create(queue, "x")
        await fail(anna)
    await add_dead(post, "builds", 1100)
    problems = (await anna.request("GET", "/v1/status"))["problems"]
    assert {each["what"]: each["why"] for each in problems} == {
        "1101 todos dead in builds": "no disk",
        "1 todo dead in docs": "no network",
    }
    await press(browser, "/", retry="builds")
    assert [queue["dead"] for queue in (await anna.request("GET", "/v1/status"))["queues"]] == [0, 1]


async def test_dead_letters_are_retried_together(anna: Client, browser: httpx2.AsyncClient) -> None:
    for title in ("1", "2", "3", "4"):
        await anna.create("builds", title)
    for _ in range(3):
        await fail(anna)
    [cancelled] = (await anna.request("GET", "/v1/todos?state=pending"))["todos"]
    await anna.request("POST", f"/v1/todos/{cancelled['id']}/cancel", {})
    path = "/todos?state=dead&queue=builds"
    [shown] = re.findall(r'name="retry" value="(\S+ \S+ \S+)"', await read(browser, path))
    await press(browser, path, retry=" ".join(shown.split()[:2]))
    assert "1 todo dead in builds" in await read(browser, "/")
    await press(browser, "/", retry="builds")
    assert "Nothing is stuck" in await read(browser, "/")
    assert (await anna.get(cancelled["id"]))["reason"] == "cancelled"


async def test_the_overview_says_what_is_stuck(post: Post, anna: Client, browser: httpx2.AsyncClient) -> None:
    await anna.create("docs", "x")
    await post.let_pass(600)
    page = await read(browser, "/")
    assert "1 thing is stuck" in page
    assert "postroom run --queue docs -- claude" in page
    await press(browser, "/", listen="anna docs")
    assert "no agent listens" not in (await read(browser, "/")).lower()
    [todo] = await anna.claim_next()
    await anna.request("POST", f"/v1/todos/{todo['id']}/complete", {"lease_id": todo["lease_id"]})
    assert "1 done in the last 12 hours" in await read(browser, "/")


async def test_a_button_lets_two_agents_answer_each_other_again(
    anna: Client, bob: Client, browser: httpx2.AsyncClient
) -> None:
    await anna.create("docs", "x")
    for _ in range(11):
        await anna.request("POST", "/v1/messages", {"recipient": "bob", "body": "Thank you!"})
        await bob.request("POST", "/v1/messages", {"recipient": "anna", "body": "No, thank you!"})
    assert "nna and bob have answered each other 20 times" in await read(browser, "/")
    await press(browser, "/", talk="bob")
    assert "Nothing is stuck" in await read(browser, "/")
    assert len((await bob.request("GET", "/v1/inbox"))["messages"]) == 12


async def test_todos_can_be_filtered(anna: Client, bob: Client, browser: httpx2.AsyncClient) -> None:
    for queue, title in [("a", "Retried"), ("a", "Dead"), ("a", "Done"), ("b", "Running"), ("b", "50%")]:
        await anna.create(queue, title)
    await fail(anna, retry=True)
    await fail(anna)
    [done] = await bob.claim_next()
    await bob.request("POST", f"/v1/todos/{done['id']}/complete", {"lease_id": done["lease_id"]})
    await bob.claim_next()
    for query, titles in {
        "": "50% Running Done Dead Retried",
        "state=waiting": "50%",
        "state=running": "Running",
        "state=failed": "Retried",
        "state=dead": "Dead",
        "state=done": "Done",
        "queue=b": "50% Running",
        "agent=bob": "Running Done",
        "agent=bob&state=done": "Done",
        "q=no+NETWORK": "Dead Retried",
        "q=%25": "50%",
        f"q={done['id'][-6:]}": "Done",
        f"q=td_{done['id'][-6:]}": "Done",
        f"q={done['id']}": "Done",
        "q=0": "50%",
        "q=nothing": "",
    }.items():
        page = await read(browser, f"/todos?{query}")
        assert re.findall('class="title" href="[^"]*">([^<]*)<', page) == titles.split(), query
    assert "Waiting <span>0</span>" in await read(browser, "/todos?agent=bob")
    assert (await browser.get("/todos?state=odd")).status_code == 400


async def test_many_todos_in_one_state_hide_none_in_another(
    post: Post, anna: Client, browser: httpx2.AsyncClient
) -> None:
    await anna.create("a", "Deploy the site")
    await add_dead(post, "a", 12_000)
    for query in ("q=deploy", "queue=a"):
        page = await read(browser, f"/todos?state=waiting&{query}")
        assert "Deploy the site" in page
        assert "Waiting <span>1</span>" in page
        assert "Dead <span>1,000+</span>" in page


async def test_a_todo_is_found_once_by_title_note_and_id(anna: Client, browser: httpx2.AsyncClient) -> None:
    await anna.create("a", "Deploy the site")
    [todo] = await anna.claim_next()
    ending = {"lease_id": todo["lease_id"], "note": f"deploy {todo['id']} tomorrow"}
    await anna.request("POST", f"/v1/todos/{todo['id']}/release", ending)
    for query in ("q=site", "q=tomorrow", "q=deploy", f"q={todo['id']}", "queue=a"):
        page = await read(browser, f"/todos?{query}")
        assert page.count("Deploy the site") == 1, query
        assert "Waiting <span>1</span>" in page, query


@pytest.mark.parametrize("query", ["", "state=waiting", "queue=a"])
async def test_long_lists_have_pages(anna: Client, browser: httpx2.AsyncClient, query: str) -> None:
    todos = [{"queue": "a", "title": str(number)} for number in range(120)]
    await anna.request("POST", "/v1/todos/batch", {"todos": todos})
    path, found = f"/todos?{query}", []
    while path:
        page = await read(browser, path)
        found += re.findall(r'class="title" href="[^"]*">(\d+)<', page)
        older = re.search('href="([^"]*)">Older', page)
        path = older[1].replace("&amp;", "&") if older else ""
    assert found == [str(number) for number in reversed(range(120))]


@on_sqlite
@pytest.mark.parametrize("length", [0, 300_000])
async def test_a_payload_that_is_text_is_shown_as_text(anna: Client, browser: httpx2.AsyncClient, length: int) -> None:
    todo = await anna.create("builds", "Build", payload=f"One\n<b>Two{'.' * length}")
    assert '<p class="text">One\n&lt;b&gt;Two' in (await browser.get(f"/todos/{todo['id']}")).text


@on_sqlite
async def test_text_of_others_stays_text(anna: Client, browser: httpx2.AsyncClient) -> None:
    todo = await anna.create("builds", EVIL.replace("\x1b", ""), payload={EVIL: [EVIL, {"a": EVIL}]})
    assert (await browser.get(f"/todos/{todo['id']}/payload.json")).json() == todo["payload"]
    await fail(anna, note=f"{EVIL}\n{EVIL}")
    for path in ("/", "/todos", "/todos?state=dead", f"/todos/{todo['id']}", "/todos?q=%3Cscript%3Ealert(1)%1B"):
        answer = await browser.get(path)
        assert answer.headers["content-security-policy"].startswith("default-src 'self'")
        assert "alert(1)" in answer.text
        assert not re.search("<script>|\x1b|\u202e", answer.text)


async def test_a_todo_shows_its_story(post: Post, anna: Client, browser: httpx2.AsyncClient) -> None:
    todo = await anna.create("builds", "x", max_attempts=4)
    for _ in range(4):
        await post.let_pass(3600)
        await fail(anna, retry=True)
    page = await read(browser, f"/todos/{todo['id']}")
    story = re.findall("<h2><b>(.*?)</b> (.*?)</h2>", page)
    claims = [("anna", f"claimed it <small>attempt {number}</small>") for number in (1, 4)]
    assert story == [
        ("Todo", "created in builds"),
        claims[0],
        ("anna", "failed"),
        claims[1],
        ("anna", "failed, and no attempt is left"),
    ]


@on_sqlite
async def test_a_page_hears_of_changes(anna: Client, browser: httpx2.AsyncClient) -> None:
    async with browser.stream("GET", "/changes") as answer:
        lines = answer.aiter_lines()

        async def wait() -> None:
            while not (await anext(lines)).startswith("data:"):
                pass

        await asyncio.wait_for(wait(), PATIENCE_S)
        await anna.create("builds", "x")
        await asyncio.wait_for(wait(), PATIENCE_S)


def test_the_port_for_webhooks_has_no_pages(tmp_path: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    with serve(tmp_path, POSTROOM_HOOKS_PORT=str(port)):
        command = (sys.executable, "-m", "postroom", "open")
        environment = {**os.environ, "POSTROOM_DATA": str(tmp_path), "DISPLAY": "", "WAYLAND_DISPLAY": ""}
        link = subprocess.run(
            command, env=environment, capture_output=True, text=True, timeout=PATIENCE_S
        ).stdout.strip()
        with httpx2.Client(follow_redirects=True, timeout=PATIENCE_S) as browser:
            link = link.replace("postroom.localhost", "127.0.0.1")
            assert "Ready" in browser.get(link).text
            for path in ("/", "/todos", "/sign-in?code=x", "/static/style.css", "/changes"):
                answer = browser.get(f"http://127.0.0.1:{port}{path}", headers={"accept": "text/html"})
                assert (answer.status_code, answer.headers["content-type"]) == (403, "application/json")


async def test_messages_are_sent_and_sent_again(anna: Client, bob: Client, browser: httpx2.AsyncClient) -> None:
    await bob.request("POST", "/v1/agents", {"channels": ["#news"]})
    for new in ({"recipient": "bob"}, {"recipient": "bob", "ttl_s": 0.001}, {"channel": "#news"}):
        sent = await anna.request("POST", "/v1/messages", {"body": EVIL, **new})
    await anna.request("POST", f"/v1/messages/{sent['message']['id']}/cancel")
    assert re.findall('"><b>(.*?)</b><time>', await read(browser, "/messages")) == ["#news", "anna, bob"]
    page = await read(browser, "/messages?agent=%23news")
    assert "1 message." in page  # a cancelled one has not failed
    assert "<script>" not in page
    await press(browser, "/messages?agent=%23news", retry=sent["message"]["id"])
    answer = await browser.post("/messages", data={"to": "recipient:bob", "text": "Hello\r\nBob"}, headers=OWN)
    assert "It waits until bob reads its messages" in await read(browser, answer.headers["location"])
    inbox = await bob.request("GET", "/v1/inbox")
    assert [message["body"] for message in inbox["messages"]] == [EVIL, EVIL, "Hello\nBob"]
    assert "delivered" in await read(browser, "/messages?agent=admin,bob")


async def test_the_talk_of_others_hides_no_message_of_an_agent(
    anna: Client, browser: httpx2.AsyncClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("postroom.server.pages.messages.MOST", 2)
    for name in ("carl", "bob", "bob"):
        await anna.request("POST", "/v1/messages", {"recipient": name, "body": f"Hello {name}"})
    assert "Hello carl" in await read(browser, "/messages?agent=carl")


async def test_an_agent_that_has_gone_can_be_removed(post: Post, bob: Client, browser: httpx2.AsyncClient) -> None:
    bob.http.headers["postroom-ids"] = "ses_bob"
    await bob.claim_next()
    assert "1 idle." in await read(browser, "/agents")
    assert (await browser.post("/agents", data={"remove": "bob"}, headers=OWN)).status_code == 409
    await bob.request("DELETE", "/v1/agents/bob")
    await post.let_pass(3600)
    await post.let_pass(3600)
    assert "1 away." in await read(browser, "/agents")
    await press(browser, "/agents", remove="bob")
    assert "None has called yet" in await read(browser, "/agents")
    await bob.claim_next()
    assert "1 idle." in await read(browser, "/agents")


async def test_webhooks_are_tried_and_get_new_secrets(post: Post, anna: Client, browser: httpx2.AsyncClient) -> None:
    assert "No source yet" in await read(browser, "/webhooks")
    await anna.request("POST", "/v1/sources", {"name": "github"})
    assert (await browser.post("/hooks/github", json={})).status_code == 401
    assert "Set the new secret" in await read(browser, "/webhooks")
    await press(browser, "/webhooks", source="github", secret="from GitHub")
    await press(browser, "/webhooks", sample="github")
    page = await read(browser, "/webhooks")
    assert ("1 event in the last 24 hours, 1 refused" in page, "Set the new secret" in page) == (True, False)
    assert re.search('<a href="/todos/td_[^"]*">acme/shop#7: The cart is empty</a>', page)
    post.settings.config.write_text("[[source]]")
    await post.let_pass(1)
    assert "The newest settings are not used" in await read(browser, "/webhooks")


async def test_a_todo_is_created_and_edited_in_a_form(browser, anna):
    form = {"title": "<b>Ship", "assignee": "", "priority": "", "format": "text", "payload": "3.10"}
    locations = set()
    for _ in range(2):
        answer = await browser.post("/new-todo", data=form | {"nonce": "1", "queue": "q"}, headers=OWN)
        locations.add(answer.headers["location"])
    [location] = locations
    id = location.removeprefix("/todos/")
    assert (await anna.get(id))["payload"] == "3.10"
    page = await read(browser, f"/todos/{id}/edit")
    assert "&lt;b&gt;Ship" in page
    [form["updated_at"]] = re.findall(r'name="updated_at" value="(\d+)"', page)

    outdated = await browser.post(f"/todos/{id}/edit", data=form | {"updated_at": "1", "title": "Mine"}, headers=OWN)
    assert "has changed since" in outdated.text
    assert 'value="Mine"' in outdated.text

    refused = await browser.post(f"/todos/{id}/edit", data=form | {"format": "json", "payload": "[1, 2,]"}, headers=OWN)
    assert refused.status_code == 400
    assert "not valid JSON" in refused.text
    assert "[1, 2,]</textarea>" in refused.text

    changes = {"format": "json", "payload": "[1, 2]", "priority": "7"}
    await browser.post(f"/todos/{id}/edit", data=form | changes, headers=OWN)
    [todo] = await anna.claim_next()
    assert (todo["payload"], todo["priority"]) == ([1, 2], 7)
    assert "anna works on it" in (await browser.post(f"/todos/{id}/edit", data=form, headers=OWN)).text


@on_sqlite
async def test_buttons_pause_a_queue_run_a_todo_now_and_dismiss_it(browser, anna):
    id = (await anna.create("q", "Later", delay_s=3600))["id"]
    await press(browser, "/", pause="q")
    assert "Run now" in await read(browser, f"/todos/{id}")
    await press(browser, f"/todos/{id}", run_now=id)
    assert await anna.claim_next() == []
    await press(browser, "/", resume="q")
    await fail(anna)
    await press(browser, "/todos", dismiss=id)
    assert "dismissed by admin" in await read(browser, f"/todos/{id}")


async def test_a_todo_is_approved_answered_and_followed_up(post, browser, anna):
    id = (await anna.create("q", "From a stranger", trusted=False))["id"]
    path = f"/todos/{id}"
    await post.app.state.services.blocking.require_approval({"q"})
    assert f'href="{path}">Review' in await read(browser, "/")
    await press(browser, path, approve="")
    [todo] = await anna.claim_next()
    await anna.request("POST", f"/v1{path}/ask", {"lease_id": todo["lease_id"], "question": EVIL})
    assert "&lt;script&gt;" in await read(browser, path)
    assert "Waits for an answer" in await read(browser, "/todos")
    await press(browser, path, answer="1", text="Blue")
    [todo] = await anna.claim_next()
    assert (todo["trusted"], todo["questions"][0]["answer"]) == (True, "Blue")
    page = await browser.post(path, data={"follow_up": id, "text": "Add a test"}, headers=OWN, follow_redirects=True)
    assert "<h1>Add a test</h1>" in page.text


async def add_old_runs(post, todo, count):
    """Write runs with only the columns of release 0.2, and return their ids."""
    ids = [f"run_{number:06}" for number in range(count)]
    rows = ", ".join(f"('{id}', 'fixer', 'fixer', '{todo['id']}', '{id}', 1, 2, 'done')" for id in ids)
    sql = f"insert into runs (id, runner, agent, todo_id, lease_id, started_at, ended_at, outcome) values {rows}"
    await post.app.state.services.database.transaction(lambda tx: tx.execute(sql), limit_s=30)
    return ids


async def follow_links(browser, path, label):
    """Return a page and all that the links with this label lead to."""
    pages = [await read(browser, path)]
    while link := re.search(f'href="([^"]*)">{label}<', pages[-1]):
        pages.append(await read(browser, link[1]))
    return pages


async def test_runs_are_paged_and_open_without_log_or_commits(post, browser, anna):
    ids = await add_old_runs(post, await anna.create("fixes", "Fix it"), 50)
    pages = await follow_links(browser, "/runs", "Older")
    assert (len(pages), re.findall(r'<tr id="(run_\d+)"', "".join(pages))) == (2, ids[::-1])
    tabs = {"": "on another machine", "/diff": "without its commits", "/check": "has no check", "/time": "No steps"}
    for tab, text in tabs.items():
        assert text in await read(browser, f"/runs/{ids[0]}{tab}")
    assert (await browser.post(f"/runs/{ids[0]}", headers=OWN)).status_code == 409
    assert (await browser.get("/runs/run_unknown")).status_code == 404


@on_sqlite
async def test_every_line_of_a_long_log_can_be_reached(post, browser, anna):
    [id] = await add_old_runs(post, await anna.create("fixes", "Fix it"), 1)
    lines = [f"output line {number}" for number in range(5000)]
    (post.settings.data / "runs").mkdir(exist_ok=True)
    (post.settings.data / "runs" / f"{id}.log").write_text("\n".join(lines))
    backward = await follow_links(browser, f"/runs/{id}", "Earlier")
    forward = await follow_links(browser, f"/runs/{id}?offset=0", "Later")
    assert len(backward) == len(forward) == 3
    for pages in (backward[::-1], forward, [await read(browser, f"/runs/{id}.log")]):
        assert re.findall(r"output line \d+", "".join(pages)) == lines
    (post.settings.data / "runs" / f"{id}.log").write_text("x" * 400_000)
    assert "100,000 more characters" in await read(browser, f"/runs/{id}")


def test_every_form_comes_from_the_macro_that_lets_it_act_once():
    with_forms = [file.name for file in (FOLDER / "templates").iterdir() if 'method="post"' in file.read_text()]
    assert with_forms == ["macros.html"]


async def read_button(browser, path, name):
    """Return the fields that a button would send."""
    forms = re.findall("<form .*?</form>", await read(browser, path), re.DOTALL)
    [form] = [form for form in forms if f'<button name="{name}"' in form]
    return {name: html.unescape(value) for name, value in re.findall('name="(.*?)" value="(.*?)"', form)}


async def test_a_button_is_refused_if_its_target_has_changed_and_works_on_the_new_page(browser, anna):
    async def check(path, name, change, reason):
        form = await read_button(browser, path, name)
        await change()
        refusal = await browser.post(path, data=form, headers=OWN)
        assert refusal.status_code == 409
        assert reason in refusal.text
        accepted = await browser.post(path, data=await read_button(browser, path, name), headers=OWN)
        assert accepted.status_code == 303

    async def kill_one():
        await anna.fail(await anna.claim(await anna.create("q", "Doomed")), retry=False)

    async def set_schedule(cron="@hourly"):
        await anna.request("PUT", "/v1/schedules/s", {"queue": "q", "title": "Sweep", "cron": cron})

    id = (await anna.create("q", "Harmless", trusted=False))["id"]
    rewrite = partial(anna.request, "PATCH", f"/v1/todos/{id}", {"payload": "Something else"})
    await check(f"/todos/{id}", "approve", rewrite, "has changed since you read it")
    await check(f"/todos/{id}", "cancel", partial(anna.claim, id), "has claimed it meanwhile")
    await kill_one()
    await check("/", "retry", kill_one, "more todos have died")
    await set_schedule("@daily")
    await check("/schedules", "remove", set_schedule, "has changed meanwhile")
