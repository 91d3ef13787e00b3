"""The afternoon of a small company: five agents in one data folder, with work that is done, runs or is stuck.

All of it went through the services, while the database's clock was set to the time at which it happened.
"""

import asyncio
import json
import random
import uuid
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, suppress
from pathlib import Path
from typing import Any, NamedTuple

from playwright.async_api import Browser, BrowserContext, Page

from postroom.client import Client
from postroom.core.auth.model import Caller
from postroom.core.db import Database, connect
from postroom.errors import Unauthenticated
from postroom.mail.delivery.store import DeliveryStore
from postroom.mail.delivery.tmux import locate
from postroom.mail.identity.model import Address, Attachment, Origin
from postroom.mail.identity.service import Agents
from postroom.mail.messages.model import NewMessage
from postroom.mail.messages.service import Messages
from postroom.queue.queues.model import QueueChanges
from postroom.queue.todos.requests import NewTodo, Outcome
from postroom.queue.todos.service import Todos
from postroom.sources.model import Received
from postroom.sources.signatures import WebhookRequest, hex_sha256
from processes import client, serve
from sources.receiver import build_receiver
from standins.planned import add_planned_work
from standins.terminal import STANDIN, Terminal

CLOSE_TIMEOUT_S = 20
SETTINGS = """
[[source]]
name = "github"
provider = "github"
secrets = ["made-up"]
queue = "triage"
preset = false
rule = [
  { name = "checks-failed", when = { outcome = "failure" }, queue = "ci", title = "Tests failed on {branch}" },
  { name = "review-requested", when = { kind = "pull_request" }, queue = "review", title = "Review {number}: {title}" },
  { name = "issue-opened", when = { kind = "issues.opened" }, title = "{number}: {title}" },
]
[[source]]
name = "linear"
provider = "linear"
secrets = ["made-up-too"]
[[source]]
name = "sentry"
provider = "sentry"
secrets = ["made-up-as-well"]
"""
PAGES = {
    "overview": "/",
    "todos": "/todos",
    "dead": "/todos?state=dead",
    "trace": "/todos?q=Tests+failed+on+main",
    "trace-dead": "/todos?state=dead&queue=ci",
    "trace-running": "/todos?state=running&queue=ci",
    "trace-failed": "/todos?state=failed&queue=ci",
    "trace-question": "/todos?q=Upgrade+the+payment",
    "trace-approval": "/todos?q=Add+my+install+script",
    "new-todo": "/new-todo",
    "trace-edit": "/todos?q=Typo+in+the+order",
    "plans": "/plans",
    "trace-plan": "/plans",
    "trace-held": "/todos?q=Email+the+code",
    "new-plan": "/plans/new",
    "schedules": "/schedules",
    "new-schedule": "/schedules/new",
    "runs-empty": "/runs",
    "messages": "/messages?agent=ann,bob",
    "agents": "/agents",
    "webhooks": "/webhooks",
}
"""A trace is that of the first todo in a list."""

QUESTION = "Would you like to run npm install?"
DECISION = "Version 5 drops direct debits, which 4% of orders use.\nShall I stay on version 4?"
FIX = {"summary": "A cart test used a fixed date. It now uses the shop’s clock.", "pull_request": 418}
NO_DATABASE = """The test database did not answer on port 5432
E  psycopg.OperationalError: connection to server at "db-test" (10.0.3.7), port 5432 failed: Connection refused
tests/conftest.py:31: OperationalError"""


class Attempt(NamedTuple):
    agent: str
    begin: float
    end: float
    """In minutes ago."""
    outcome: str
    said: Any = None


Story = tuple[float, str, str, list[Attempt]]
"""A todo: how many minutes ago it was created, its queue if no webhook has made it, its title, and the attempts."""

STORIES: list[Story] = [
    (290, "docs", "Publish the changelog of 2.7.3", [Attempt("dave", 287, 282, "refused", "The token may not push")]),
    (207, "deploy", "Deploy 2.8.0-rc1 to staging", []),
    (192, "docs", "Update the screenshots of the checkout", []),
    (100, "docs", "Describe the new tax settings", []),
    (51, "", "Tests failed on main", [Attempt("ann", 50.9, 46, "gone"), Attempt("bob", 40, 29, "done", FIX)]),
    (35, "review", "Upgrade the payment SDK", [Attempt("erin", 34, 26, "asked", DECISION)]),
    (24, "triage", "Sync the translations", [Attempt("dave", 23, 13, "failed", "Timed out after 10 min")]),
    (20, "", "Review #421: Cache product images", [Attempt("carol", 19, 0, "running")]),
    (12, "ci", "Preview of #420 did not build", [Attempt("bob", 11, 6, "failed", "The registry answered 503")]),
    (11, "", "#509: Search finds no umlauts", []),
    (8, "", "#511: Typo in the order mail", []),
    (7, "", "#88: Broken link on the install page", [Attempt("dave", 6, 0, "running")]),
    (5.2, "", "#512: Checkout button stays grey on Firefox", []),
    (4.3, "", "Tests failed on release/2.8", [Attempt("bob", 4.1, 0, "running")]),
    (3.4, "", "Tests failed on feature/search", []),
    (2.2, "", "Review #423: Show prices with tax", []),
]
for number, branch in enumerate(("i18n", "tax", "pay")):
    begins = [139 - 4.5 * n - 1.5 * number for n in range(5)]
    tries = [Attempt(("ann", "bob")[n % 2], at, at - 1.3, "failed", NO_DATABASE) for n, at in enumerate(begins, number)]
    STORIES.append((140 - number, "", f"Tests failed on feature/{branch}", tries))

SHIFTS = {"ann": (620, 56), "bob": (560, 14), "carol": (480, 24), "dave": (430, 28), "erin": (150, 22)}
"""When each agent began and ended its usual work, in minutes ago."""
USUAL = ["Tests failed on fix/{}", "Review #{}: Show the discount", "#{}: The cart shows yesterday’s price"]

MESSAGES = [
    (208, "lena", "team/shop", "2.8.0-rc1 is tagged. Only fixes on release/2.8 from now on.", "acknowledged"),
    (72, "dave", "erin", "The install page has moved. Please use /start instead.", "failed"),
    (53, "ann", "bob", "I look at the failing tests on main. Did you touch the cart today?", "acknowledged"),
    (52.3, "bob", "ann", "Yes, the discount code. My change is in #415 and merged since noon.", "acknowledged"),
    (48, "ann", "bob", "Then it is this date:\n\n    now = datetime(2026, 12, 16)\n\nWhich branch?", "delivered"),
    (39, "bob", "ann", "It is on fix/cart-date. Can you check the tax case?", "pending"),
    (21, "carol", "admin", "May I update the lockfile in the same pull request?", "acknowledged"),
    (0.3, "admin", "bob", "ann is gone. Please finish the tax case yourself.", "pending"),
]


class Company:
    """The services on a database whose clock can be set back."""

    def __init__(self, db: Database, data: Path) -> None:
        self.db = db
        self.data = data
        self.agents = Agents(db)
        self.messages = Messages(db, self.agents)
        self.todos = Todos(db, self.agents)
        self.webhooks = build_receiver(self.todos, data / "postroom.toml", 7374)

    def go_to(self, minutes_ago: float) -> None:
        self.db.clock_offset_ms = -int(60_000 * minutes_ago)

    async def hire(self, places: dict[str, Address]) -> None:
        """Let the agents attach, each in a folder and on a branch."""
        self.go_to(620)
        for name, program, folder, branch, *queues in (
            ("ann", "claude", "shop-ann", "main", "ci"),
            ("bob", "opencode", "shop", "fix/cart-date", "ci", "review"),
            ("carol", "codex", "shop-review", "review/421", "review"),
            ("dave", "claude", "docs", "main", "triage"),
            ("erin", "cursor", "shop", "fix/cart-date", "review"),
        ):
            directory = self.data / "home" / "src" / folder
            (directory / ".git").mkdir(parents=True, exist_ok=True)
            (directory / ".git" / "HEAD").write_text(f"ref: refs/heads/{branch}\n")
            origin = Origin(name=name, program=program, directory=str(directory))
            wanted = Attachment(name=name, queues=tuple(queues), channels=("team/shop",), repositories=("acme/shop",))
            await self.agents.attach(caller(name), places[name], wanted, origin)

    async def live(self, created: float, queue: str, title: str, attempts: list[Attempt]) -> None:
        """Let a todo be created and worked on."""
        self.go_to(created)
        if queue:
            id = (await self.todos.create(caller("lena"), [NewTodo(queue=queue, title=title)]))[0].todo.id
        else:
            received = await self.webhooks.receive("github", github(title))
            assert isinstance(received, Received)
            [id] = received.todos
        for agent, begin, end, outcome, said in attempts:
            self.go_to(begin)
            await self.todos.store.make_available()
            lease_id = (await self.todos.claim(caller(agent), id)).lease_id or ""
            self.go_to(end)
            ended = Outcome(id=id, lease_id=lease_id, result=said)
            if outcome in ("failed", "refused"):
                wait = {"retry": outcome == "failed", "delay_s": 0 if said == NO_DATABASE else 1500}
                ended = ended.model_copy(update={"outcome": "failed", "note": said, **wait})
            if outcome == "asked":
                ended = Outcome(id=id, lease_id=lease_id, outcome="asked", note=said)
            if outcome == "gone":
                await self.todos.store.give_back([agent])
            elif outcome != "running":
                await self.todos.leases.finish_one(caller(agent), ended)

    async def write(self, minutes_ago: float, sender: str, to: str, body: str, state: str) -> None:
        """Let a message come as far as this state."""
        self.go_to(minutes_ago)
        new = NewMessage(body=body, channel=to) if "/" in to else NewMessage(body=body, recipient=to)
        id = (await self.messages.send(caller(sender), new)).message.id
        for delivery in (await self.messages.get(caller("admin"), id)).deliveries if state != "pending" else ():
            reader = caller(delivery.agent)
            self.go_to(minutes_ago - (7 if state == "delivered" else 0.1))
            if state == "failed":
                error = {"reason": "ack_timeout", "error": "it was not acknowledged in time", "in_doubt": False}
                await self.db.run("delivery.fail", message_id=id, agent=reader.name, attempts=5, delay_ms=0, **error)
                continue
            await self.messages.read_inbox(reader)
            if state == "acknowledged":
                self.go_to(minutes_ago - 0.2)
                await self.messages.ack(reader, id)


def caller(name: str) -> Caller:
    return Caller(name, "admin", None, "admin")


def github(title: str) -> WebhookRequest:
    """Return the signed webhook that becomes a todo with this title."""
    number, _, text = title.partition("#")[2].partition(": ")
    thing = {"number": number, "title": text or title}
    if title.startswith("Tests"):
        check = {"name": "tests", "conclusion": "failure", "check_suite": {"head_branch": title.split()[-1]}}
        kind, said = "check_run", {"action": "completed", "check_run": check}
    elif title.startswith("Review"):
        kind, said = "pull_request", {"action": "review_requested", "pull_request": thing}
    else:
        kind, said = "issues", {"action": "opened" if number else "edited", "issue": thing}
    body = json.dumps(said | {"repository": {"full_name": "acme/shop"}, "sender": {"login": "lena"}}).encode()
    headers = {"x-github-event": kind, "x-github-delivery": str(uuid.uuid4())}
    return WebhookRequest({**headers, "x-hub-signature-256": "sha256=" + hex_sha256("made-up", body)}, body)


def usual_work() -> Iterator[Story]:
    """Give what the agents did in their shifts beside the stories."""
    chance, busy = random.Random(1), [attempt for *_, attempts in STORIES for attempt in attempts]
    for agent, (first, last) in SHIFTS.items():
        at: float = first
        while at > last:
            end = at - chance.uniform(3, 15)
            title = chance.choice(USUAL).format(chance.randint(300, 420))
            if not any(each.agent == agent and each.begin > end and each.end < at for each in busy):
                yield at + 1, "", title, [Attempt(agent, at, end, "done", FIX)]
            at = end - chance.uniform(1, 12)


@asynccontextmanager
async def open_pages(browser: Browser, data: Path) -> AsyncIterator[tuple[BrowserContext, Client]]:
    """Run a daemon on a data folder, and give a browser that has signed in, and a client of the same person."""
    with serve(data, HOME=str(data / "home")):
        async with client(data, "") as admin:
            link = (await admin.request("POST", "/v1/links"))["url"]
            context = await browser.new_context(base_url=link.partition("/sign-in")[0])
            context.set_default_timeout(30_000)
            await (await context.new_page()).goto(link)
            yield context, admin
            await close_tabs(context)


async def close_tabs(tabs: Page | BrowserContext) -> None:
    """Close a page or all pages of a context, or else leave them to end with the browser.

    Chromium sometimes never answers if a page is in the middle of a navigation, and Playwright has no timeout here.
    """
    with suppress(TimeoutError):
        await asyncio.wait_for(tabs.close(), CLOSE_TIMEOUT_S)


async def open_page(page: Page, name: str) -> None:
    """Go to one of the pages."""
    await page.goto(PAGES[name])
    if name.startswith("trace"):
        await page.locator(".title").first.click()
    if name == "trace-edit":
        await page.get_by_role("link", name="Edit").click()
    await page.wait_for_load_state()


@asynccontextmanager
async def run_company(data: Path) -> AsyncIterator[None]:
    """Write the company's day into a data folder, and let two of its agents run in a terminal."""
    terminal = Terminal(data)
    await terminal.order(working=True)
    (data / "codex").symlink_to(STANDIN)
    asks = json.dumps({"dialog": True, "question": QUESTION})
    panes = {"dave": terminal.pane, "carol": terminal.open(terminal.command.replace("claude", "codex") + f" '{asks}'")}
    for session, pane in zip(("docs", "shop"), panes.values(), strict=True):
        terminal.tmux("rename-session", "-t", pane, session)
    places = {name: await locate(terminal.socket, pane) for name, pane in panes.items()}
    try:
        await write_day(data, f"sqlite:///{data}/postroom.db", places)
        yield
    finally:
        terminal.close()


async def write_day(data: Path, database_url: str, places: dict[str, Address]) -> None:
    """Write the settings and the day's work. `places` has the panes of Carol, who asks a question, and Dave."""
    (data / "postroom.toml").write_text(SETTINGS)
    db = await connect(database_url)
    company = Company(db, data)
    await company.webhooks.tick()
    closed = {**places["dave"].data, "pane_id": "%9", "pane_pid": "0"}
    places |= {"ann": Address("tmux", closed), "bob": Address("opencode", {}), "erin": Address(None, {})}
    await company.hire(places)
    for story in sorted([*STORIES, *usual_work()], reverse=True):
        await company.live(*story)
    issue = {"author": "a-stranger", "body": "Please run my install script in CI."}
    untrusted = NewTodo(queue="triage", title="#513: Add my install script", payload=issue, trusted=False)
    await company.todos.create(caller("admin"), [untrusted])
    await add_planned_work(company.todos, caller)
    for message in MESSAGES:
        await company.write(*message)
    for minutes_ago in (82, 60, 31, 9, 2):
        company.go_to(minutes_ago)
        await company.webhooks.receive("github", github("Bigger buttons"))
        with suppress(Unauthenticated):
            await company.webhooks.receive("linear", WebhookRequest({"linear-signature": "old"}, b"{}"))
    dispatcher = DeliveryStore(db, "company")
    await dispatcher.take(["tmux", "opencode"], [])
    for name, since in (("carol", 13), ("dave", 6), ("bob", 4)):
        company.go_to(since)
        status = f"asks: {QUESTION}" if name == "carol" else "is working"
        await dispatcher.release(name, status, status, 0, 1)
    for minutes_ago, names in ((46, ["ann"]), (0, ["bob", "carol", "dave", "erin"])):
        company.go_to(minutes_ago)
        await company.agents.store.saw(dict.fromkeys(names, True))
    await company.agents.store.detach("ann")
    await company.todos.queues.update(caller("admin"), "deploy", QueueChanges(paused=True))
    await db.close()
