"""A daemon with a runner, connected to a hosted repository."""

import asyncio

import tomlkit

from patience import PATIENCE_S
from postroom.core.conversion.settings import FORMAT
from postroom.queue.todos.requests import NewTodo
from postroom.unattended.issues.effects import DAEMON
from postroom.unattended.issues.publishing.evidence_store import EvidenceStore
from standins.forges.standin import PASSING_FAULT

FIX = "echo $POSTROOM_RUN >> cart; echo Fixed the cart."
MAX_RETRIES = 5
STATUS_MARKER = "<!-- postroom:status -->"


def configure(data, hosted, *, account="bot", runner=(), **source):
    """Write the settings. The runner works in `data/shop`, and its agent is the shell script `data/agent`."""
    if not (data / "shop").exists():
        hosted.clone(data / "shop")
        (data / "agent").write_text(FIX)
    (data / "forge-token").write_text(hosted.tokens[account])
    access = {"provider": hosted.kind, "url": hosted.url, "token": f"file:{data}/forge-token", "secrets": ["secret"]}
    agent = {"program": "sh", "arguments": [f"{data}/agent"], "repository": f"{data}/shop", "runs_an_hour": 10_000}
    agent["check_merge"] = False  # or a move of the base would start a process in any test
    settings = {
        "format": FORMAT,
        "source": [{"name": "forge", **access, "replies": True, "publish": True, **source}],
        "runner": [
            {
                "name": "fixer",
                "queues": ["inbox"],
                "sandbox": False,
                **agent,
                "check": "test -f README.md",
                **dict(runner),
            }
        ],
    }
    (data / "postroom.toml").write_text(tomlkit.dumps(settings))


def add_tracker(data, project, *others, **source):
    """Add a source that polls a project of Linear or Jira, and any other sources."""
    (data / "key").write_text(project.tokens["bot"])
    access = {"name": "tracker", "provider": project.kind, "url": project.url, "token": f"file:{data}/key"}
    access |= {"projects": [project.name.lower()], "poll_interval_s": 3600, "respond_to": "comments"}
    access |= dict.fromkeys(("poll", "require_label", "publish", "replies", "disclose", "wait_for_blockers"), True)
    settings = tomlkit.parse((data / "postroom.toml").read_text())
    settings["source"].extend([access | source, *others])
    (data / "postroom.toml").write_text(tomlkit.dumps(settings))


async def settle(post):
    """Wait until the runner and the outbox have nothing to do now. Return the notes of failed effects.

    An effect that waits for its retry after a stand-in's passing fault is retried at once.
    """
    for _ in range(MAX_RETRIES):
        failed = await run_until_idle(post)
        if not (passing := [id for id, note, reason in failed if PASSING_FAULT.search(note) and not reason]):
            break
        for id in passing:
            await post.app.state.services.todos.run_now(DAEMON, id)
    return [note for _, note, _ in failed]


async def settle_rechecks(post):
    """Wait until no evidence is due, and the pull requests show it."""
    database = post.app.state.services.database
    async with asyncio.timeout(PATIENCE_S):
        while await EvidenceStore(database).next_due(
            post.app.state.services.outbox.daemon, runners=["fixer"], sources=["forge"]
        ):
            await asyncio.sleep(0.05)
    return await settle(post)


async def run_until_idle(post):
    """Let the daemon work until nothing is due. Return the id, note and any reason of death of each failed effect."""
    busy = """
        select 1 from todos as t
        where queue in ('inbox', '_outbox') and (state = 'claimed' or state = 'pending' and available_at is null
          or blocked = 'subject' and not exists (
            select 1 from todos where subject = t.subject and blocked is null and available_at is not null))
        union all  -- a run ends just after its attempt
        select 1 from runs join todos on todos.id = todo_id
        where ended_at is null and coalesce(todos.reason, '') <> 'cancelled'
    """
    failed = """
        select id, note, reason from todos where queue = '_outbox' and state <> 'done' and note is not null order by id
    """
    database = post.app.state.services.database
    async with asyncio.timeout(PATIENCE_S):
        with database.signals.watch() as changes:
            while await database.transaction(lambda tx: tx.execute(busy)):
                await changes.get()
                while not changes.empty():
                    changes.get_nowait()
    return await database.transaction(lambda tx: tx.execute(failed))


class Project:
    """One labelled issue, and the in-process daemon that works on it."""

    def __init__(self, post, hosted):
        self.post, self.hosted, self.state = post, hosted, post.app.state.services
        self.folder = post.settings.data / "shop"
        self.repository = hosted.name
        self.issue = hosted.open_issue()
        hosted.label(self.issue)
        self.subject = f"{hosted.kind}:{hosted.name}{self.issue}"

    async def configure(self, **settings):
        configure(self.post.settings.data, self.hosted, **settings)
        await self.post.let_pass(0)

    async def add(self, script=FIX, *, facts=(), **fields):
        """Create a todo as the source would."""
        (self.post.settings.data / "agent").write_text(script)
        payload = {"repository": self.repository, "number": str(self.issue), "labels": ["postroom"]}
        payload |= {"title": "Fix the cart", **dict(facts)}
        new = NewTodo(**{"queue": "inbox", "title": "Fix", "subject": self.subject, "payload": payload, **fields})
        [created] = await self.state.todos.create(DAEMON, [new], source="forge")
        return created.todo.id

    async def work(self, script=FIX, **fields):
        """Return a new todo once it has been worked on without any failed effect."""
        id = await self.add(script, **fields)
        assert await settle(self.post) == []
        return await self.state.todos.get(DAEMON, id)

    async def retry_dead(self):
        await self.state.todos.retry_all(DAEMON, await self.state.outbox.find_dead())
        await self.post.let_pass(0)
        assert await settle(self.post) == []

    def status(self):
        [status] = [each.body for each in self.hosted.comments(self.issue) if STATUS_MARKER in each.body]
        return status

    def comments(self, ref=None):
        return [each.body for each in self.hosted.comments(ref or self.issue) if STATUS_MARKER not in each.body]
