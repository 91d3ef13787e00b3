"""A daemon with one source, `forge`, that polls a hosted repository when the test says so."""

import asyncio

import tomlkit


class Polled:
    def __init__(self, post, client, hosted, name="forge"):
        self.name = name
        self.post, self.client, self.hosted = post, client, hosted
        self.polling = post.app.state.services.polling
        self.token_file = post.settings.data / "forge-token"
        self.token_file.write_text(hosted.tokens["bot"])

    async def configure(self, **settings):
        """Write the settings, and wait for the first poll."""
        source = {
            "name": self.name,
            "provider": self.hosted.kind,
            "url": self.hosted.url,
            "token": f"file:{self.token_file}",
            "repositories": [self.hosted.name],
            "poll": True,
            "poll_interval_s": 3600,
            **settings,
        }
        self.post.settings.config.write_text(tomlkit.dumps({"source": [source]}))
        await self.post.app.state.services.settings_watcher.tick()
        return await self.poll() if source["poll"] else []

    async def poll(self):
        """Poll successfully, and return all todos."""
        assert (await self.attempt())["error"] is None
        return await self.todos()

    async def attempt(self):
        """Poll, and return the first repository's state."""
        await self.polling.poll_now(self.name)
        return (await self.client.request("GET", "/v1/polls"))[0]

    async def todos(self):
        """Return all todos, oldest first."""
        page = await self.client.request("GET", "/v1/todos")
        return [await self.client.get(todo["id"]) for todo in reversed(page["todos"])]

    async def problems(self):
        return (await self.client.request("GET", "/v1/status"))["problems"]


async def let_pass(hosted, seconds):
    """Advance the forge's timestamps, which count whole seconds. The real Gitea's clock cannot be set."""
    if hosted.kind == "gitea":
        await asyncio.sleep(seconds)
    else:
        hosted.server.let_pass(seconds)
