"""Work that comes without an issue."""

import tomlkit

from postroom.queue.todos.requests import NewTodo
from postroom.unattended.issues.effects import DAEMON
from unattended.issues.publishing.project import FIX, configure, settle


class Desk:
    """A runner with `publish_to`, and perhaps a source `chat` that feeds it."""

    def __init__(self, post, hosted):
        self.post, self.hosted, self.state, self.data = post, hosted, post.app.state.services, post.settings.data

    async def configure(self, chat=None, source=(), **runner):
        polling = {"repositories": [self.hosted.name], "poll": True, "poll_interval_s": 3600, "respond_to": "comments"}
        runner = {"publish_to": "forge", "base": "origin/main"} | runner
        configure(self.data, self.hosted, runner=runner, branch="postroom/{number}-{topic}", **polling, **dict(source))
        settings = tomlkit.parse(self.post.settings.config.read_text())
        settings["source"].extend([chat] if chat else [])
        self.post.settings.config.write_text(tomlkit.dumps(settings))
        await self.post.let_pass(0)
        await self.look()

    async def connect(self, service, monkeypatch, runner=(), **settings):
        monkeypatch.setenv("CHAT_TOKEN", service.authorization.split()[-1])
        chat = {"name": "chat", "provider": type(service).__name__.lower(), "secrets": ["secret"], "url": service.url}
        chat |= {"token": "env:CHAT_TOKEN", "replies": True, "rule": [{"name": "everything"}]}
        await self.configure(chat | settings, **dict(runner))

    async def add(self, script=FIX, **fields):
        (self.data / "agent").write_text(script)
        [created] = await self.state.todos.create(DAEMON, [NewTodo(queue="inbox", title="Fix the cart", **fields)])
        return created.todo.id

    async def look(self):
        await self.state.polling.poll_now("forge")
        return await settle(self.post)

    async def issue(self):
        [issue] = (await self.state.board.find(DAEMON)).issues
        return issue
