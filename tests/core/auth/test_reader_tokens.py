"""A reader's token on the command line."""

import asyncio

from cli.in_process import run, run_command
from engines import on_sqlite


@on_sqlite
async def test_a_readers_token_works_with_the_commands_that_look(post):
    _, token, _ = await run_command(post, "token", "create", "rita", "--reader", "--json")

    async def as_reader(*words):
        return await asyncio.to_thread(run, post.settings.data, *words, POSTROOM_TOKEN=token["token"])

    for words in (["issues"], ["runner", "list"], ["runner", "runs"], ["runner", "costs"]):
        result = await as_reader(*words)
        assert result.returncode == 0, result.stderr
    assert "rita is a reader" in (await as_reader("todo", "create", "inbox", "x")).stderr
    for flag, reason in (("--admin", "one role"), ("--queue=builds", "cannot be limited")):
        _, _, error = await run_command(post, "token", "create", "rolf", "--reader", flag)
        assert reason in error
