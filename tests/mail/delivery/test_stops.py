"""An agent that a usage limit or an error has stopped is shown so, keeps its todo, and is told to go on."""

import asyncio
import time
from datetime import UTC, datetime

import pytest

from mail.delivery.support import send
from patience import PATIENCE_S
from postroom.mail.delivery.programs import Screen, ShownError
from postroom.mail.delivery.reset_time import find_reset
from postroom.mail.delivery.stops import GO_ON, follow
from postroom.programs.trouble import find_kind
from standins.simulated_tmux import only_simulated

NOW = datetime(2026, 12, 30, 21, 30, tzinfo=UTC).timestamp()
RATE_LIMIT = "∷ API Error: Request rejected (429) · Too many requests"


@pytest.mark.parametrize(
    ("message", "expected"),
    [
        ("You've hit your limit · resets 11pm (UTC)", "2026-12-30 23:00"),
        ("resets 12:15am (UTC)", "2026-12-31 00:15"),
        ("resets 12:15pm (Asia/Tokyo)", "2026-12-31 03:15"),
        ("resets Jan 2, 8:18am (Europe/Berlin)", "2027-01-02 07:18"),
        ("resets Jan 2 at 8am (UTC)", "2027-01-02 08:00"),
        ("resets 9:15pm (UTC)", None),
        ("resets Dec 29, 8am (UTC)", None),
        ("resets 11pm (Middle/Earth)", None),
        ("resets 11:75pm (UTC)", None),
        ("Try again later.", None),
    ],
)
def test_a_reset_time_is_read_unless_it_has_passed(message, expected):
    reset = find_reset(message, NOW)
    assert (reset and datetime.fromtimestamp(reset, UTC).strftime("%Y-%m-%d %H:%M")) == expected


def test_a_reset_time_without_a_zone_is_local():
    assert find_reset("try again at Jan 8th, 2027 8:18 AM.", NOW) == datetime(2027, 1, 8, 8, 18).timestamp()


def screen(message=None, *, wait="", working=False, question=None):
    error = ShownError(message, bool(wait), wait) if message else None
    return Screen(text="", draft="", working=working, question=question, error=error)


@pytest.mark.parametrize(
    ("seen", "cause", "needs_person"),
    [
        (screen("You've hit your weekly limit"), "a usage limit", False),
        (screen("You've hit your weekly limit", question="What do you want to do?"), "a usage limit", True),
        (screen("API Error: 503 Service unavailable"), "an outage of its model", False),
        (screen("Invalid API key"), "a failed login", True),
        (screen("API Error: 400 The image is too large"), "an error", True),
    ],
)
def test_the_cause_says_whether_a_person_is_needed(seen, cause, needs_person):
    stop = follow(None, seen, 1000, find_kind)
    assert stop.summary == f"is stopped by {cause}"
    assert stop.needs_person == needs_person


def test_a_program_that_counts_down_has_one_reset_time_and_is_left_alone():
    first = follow(None, screen("usage limit", wait="1h 59m attempt #1"), 1000, find_kind)
    assert first.resets_at == 1000 + 119 * 60_000
    assert follow(first, screen("usage limit", wait="1h 58m"), 50_000, find_kind) == first
    last = follow(first, screen("usage limit", wait="2s"), first.resume_at, find_kind)
    assert last.resume_at > first.resume_at


@pytest.mark.parametrize(("working", "lasts_ms"), [(False, 5000), (True, 60_000)])
def test_a_stop_outlasts_a_try_that_hides_its_error(working, lasts_ms):
    stop = follow(None, screen("usage limit"), 1000, find_kind)
    trying = follow(stop, screen(working=working), 2000, find_kind)
    trying = follow(trying, screen(working=working), 1999 + lasts_ms, find_kind)
    assert follow(trying, screen("usage limit"), 2000 + lasts_ms, find_kind).since == 1000
    assert follow(trying, screen(working=working), 2000 + lasts_ms, find_kind) is None


class Worker:
    """The agent bob in a pane. Each of its turns ends as the test says."""

    def __init__(self, post, terminal):
        self.post = post
        self.terminal = terminal
        self.ending = "● Done."
        self.services = post.app.state.services

    async def attach(self, client):
        place = f"tmux:{self.terminal.socket}:1:%0"
        await client.request("POST", "/v1/agents", {"name": "bob", "place": place, "queues": ["builds"]})
        tui = self.terminal.panes["%0"].tui
        tui.model = "stand-in"
        tui.work = lambda _: tui.transcript.append(self.ending)

    async def end_turns_with(self, ending):
        self.ending = ending
        await self.terminal.order(transcript=[ending])

    async def let_pass(self, seconds):
        """Move the clock, and wait until the dispatcher has looked at the pane and written what is due."""
        await self.post.let_pass(seconds)
        await self.services.dispatcher.store.wake("bob")
        woken_at = (await self.services.agents.get("bob")).look_at or 0
        async with asyncio.timeout(PATIENCE_S):
            while not await self._has_looked_since(woken_at):
                self.services.dispatcher.changed.set()
                await asyncio.sleep(0.005)
        await self.post.let_pass(0)

    async def _has_looked_since(self, woken_at):
        agent = await self.services.agents.get("bob")
        return agent.held_by is None and (agent.look_at or 0) > woken_at + 500

    def count(self, text):
        return sum(text in prompt for prompt in self.terminal.facts("sent"))

    async def status(self):
        return (await self.services.agents.get("bob")).status


@pytest.fixture
async def bob(post, anna, terminal):
    worker = Worker(post, terminal)
    await worker.attach(anna)
    await worker.let_pass(0)
    return worker


async def problems(client):
    return [f"{each['what']}: {each['why']}" for each in (await client.request("GET", "/v1/status"))["problems"]]


async def inbox(client):
    return [message["body"] for message in (await client.request("GET", "/v1/inbox"))["messages"]]


async def give_todo(post, lead):
    await lead.request("POST", "/v1/agents", {"place": "inbox"})
    await lead.create("work", "Build")
    async with post.agent("bob") as client:
        [todo] = await client.claim_next(["work"])
    return todo["id"]


@only_simulated
async def test_a_holder_keeps_its_todo_until_the_reset_and_its_lead_is_told_once(post, anna, bob):
    id = await give_todo(post, anna)
    reset = datetime.fromtimestamp(time.time() + 1800, UTC)
    await bob.end_turns_with(f"  ⎿  You've hit your limit · resets {reset:%I:%M%p} (UTC)")
    await bob.let_pass(0)
    assert (await bob.status()).startswith("is stopped by a usage limit until ")
    assert (await bob.status()).endswith(f"{reset.astimezone():%H:%M}")
    [problem] = await problems(anna)
    assert "it will go on without you: You've hit your limit" in problem

    for _ in range(9):
        await bob.let_pass(190)
    assert bob.terminal.facts("sent") == []
    bob.ending = "● Done."
    await bob.let_pass(190)
    await bob.let_pass(10)
    assert bob.count(GO_ON) == 1
    assert await bob.status() == "is idle"
    todo = await anna.get(id)
    assert todo["state"] == "claimed"
    assert todo["attempt"] == 1
    [news] = await inbox(anna)
    assert "bob is stopped by a usage limit until" in news
    assert "you need do nothing" in news


@only_simulated
async def test_pauses_grow_and_a_message_does_not_wait_for_them(anna, bob):
    await bob.end_turns_with(RATE_LIMIT)
    await bob.let_pass(0)
    for told, pause_s in enumerate((60, 120, 300, 900, 1800, 1800)):
        await bob.let_pass(pause_s - 20)
        assert bob.count(GO_ON) == told
        await bob.let_pass(20)
        await bob.let_pass(0)
        assert bob.count(GO_ON) == told + 1
    bob.ending = "● Done."
    await send(anna, "bob", "I have paid.")
    await bob.let_pass(0)
    assert bob.count("I have paid.") == 1
    await bob.let_pass(0)
    await bob.let_pass(3600)
    assert bob.count(GO_ON) == 6
    assert await problems(anna) == []


@only_simulated
async def test_a_notice_whose_turn_is_stopped_does_not_count_against_the_agent(anna, bob):
    bob.ending = RATE_LIMIT
    await anna.create("builds", "Build")
    for seconds in (0, 0, 0, 100, 400, 1300, 0):
        await bob.let_pass(seconds)
    assert bob.count("is waiting") == 1
    await bob.end_turns_with("● Done.")
    for seconds in (0, 10, 0):
        await bob.let_pass(seconds)
    assert bob.count("is waiting") == 2


@only_simulated
async def test_a_dialog_at_a_limit_is_left_to_a_person(post, anna, bob):
    await give_todo(post, anna)
    await bob.terminal.order(transcript=[RATE_LIMIT], dialog=True)
    tui = bob.terminal.panes["%0"].tui
    rows = tui.rows
    tui.rows = lambda *size: [row.replace("❯ 1.", "  ❯ 1.") for row in rows(*size)]  # as Claude Code indents it
    for seconds in (0, 200, 200):
        await bob.let_pass(seconds)
    assert await bob.status() == "asks: Do you want to proceed? (It is stopped by a usage limit.)"
    assert "it needs you at its terminal" in str(await problems(anna))
    [news] = await inbox(anna)
    assert "Tell your user" in news
    assert bob.terminal.facts("answered") == []
    await bob.terminal.order(dialog=False)
    await bob.let_pass(0)
    await bob.let_pass(0)
    assert bob.count(GO_ON) == 1
