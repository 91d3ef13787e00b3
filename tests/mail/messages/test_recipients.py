"""Mail reaches its recipient at least once, and nobody else."""

from contextlib import suppress

import pytest

from postroom import SyncClient, connect
from postroom.client import Client
from postroom.errors import Forbidden


@pytest.fixture
def with_token(post, anna):
    async def create(token, name=None):
        created = await anna.request("POST", "/v1/tokens", {"name": token, "queues": ["builds"]})
        return Client(socket=post.settings.socket, token=created["token"], name=name)

    return create


def bodies(inbox):
    return [message["body"] for message in inbox["messages"]]


async def test_waiting_mail_goes_only_to_a_token_of_its_name(anna, with_token):
    await anna.send("The password is plum", recipient="sam")
    async with await with_token("builder") as builder:
        for query in ("agent=sam", "agent=sam&peek=true", "agent=sam&since="):
            with pytest.raises(Forbidden, match="not meant for this token"):
                await builder.request("GET", f"/v1/inbox?{query}")
        with pytest.raises(Forbidden, match="not meant for this token"):
            await builder.as_agent("sam").inbox()
    async with await with_token("sam") as sam:
        assert bodies(await sam.inbox()) == ["The password is plum"]


async def test_the_agents_of_one_token_get_each_others_early_mail(with_token):
    async with await with_token("fleet", name="ann") as ann:
        await ann.send("Hello", recipient="bob")
        assert bodies(await ann.as_agent("bob").inbox()) == ["Hello"]


async def test_what_a_crashed_reader_has_fetched_is_offered_again(post, anna):
    await anna.send("Hello", recipient="sam")
    with suppress(ZeroDivisionError):
        async with post.agent("sam") as sam:
            assert bodies(await sam.inbox()) == ["Hello"]
            raise ZeroDivisionError
    async with post.agent("sam") as sam:
        assert bodies(await sam.inbox()) == ["Hello"]
        await anna.send("Bye", recipient="sam")
        assert bodies(await sam.inbox()) == ["Bye"]
    async with post.agent("sam") as sam:
        assert bodies(await sam.inbox()) == []


def test_an_embedded_synchronous_reader_loses_nothing_either(database_url):
    with suppress(ZeroDivisionError), SyncClient(connect(database_url, name="sam")) as sam:
        sam.send("Hello", recipient="sam")
        sam.inbox()
        raise ZeroDivisionError
    for expected in (["Hello"], []):
        with SyncClient(connect(database_url, name="sam")) as sam:
            assert bodies(sam.inbox()) == expected
