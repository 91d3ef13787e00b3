"""A response's head goes out with its body, but never waits for it."""

import asyncio
import socket

import pytest

from postroom.core.http.coalescing import CoalescingWriter


@pytest.fixture
async def ends():
    ours, theirs = socket.socketpair()
    theirs.setblocking(False)
    transport, _ = await asyncio.get_running_loop().create_unix_connection(asyncio.Protocol, sock=ours)
    with theirs:
        yield CoalescingWriter(transport), theirs
        transport.close()


async def test_the_head_is_sent_with_the_body(ends):
    writer, client = ends
    writer.write(b"head ")
    with pytest.raises(BlockingIOError):
        client.recv(100)
    writer.write(b"body")
    assert client.recv(100) == b"head body"


async def test_a_stream_starts_before_its_first_chunk(ends):
    writer, client = ends
    writer.write(b"head")
    assert await asyncio.get_running_loop().sock_recv(client, 100) == b"head"
    writer.write(b"chunk")
    assert client.recv(100) == b"chunk"


async def test_closing_sends_the_head_first(ends):
    writer, client = ends
    writer.write(b"head")
    writer.close()
    assert client.recv(100) == b"head"
