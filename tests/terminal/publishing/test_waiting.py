"""A forge that accepts connections and does not answer is named."""

import socket

import pytest

from postroom.core import console
from postroom.errors import Unavailable
from postroom.forges.remotes import find_location
from postroom.git.repository import Repository
from postroom.terminal.publishing.publisher import explaining_errors
from postroom.terminal.publishing.remote import Remote
from unattended.runners.repositories import sh


@pytest.fixture
def frozen(monkeypatch):
    """Yield the forge's address and the lines that are said. The forge goes away at the first line."""
    lines = []
    with socket.create_server(("127.0.0.1", 0)) as forge:

        def say(line):
            lines.append(line)
            forge.close()

        monkeypatch.setattr(console, "SILENCE_S", 0.05)
        monkeypatch.setattr(console, "say", say)
        yield f"127.0.0.1:{forge.getsockname()[1]}", lines


def test_a_silent_remote_is_named(frozen, tmp_path):
    address, lines = frozen
    sh(tmp_path, f"git init -q; git remote add origin http://{address}/us/shop.git")
    with pytest.raises(Unavailable):
        Remote(Repository(tmp_path))
    assert lines == ["Waiting for origin to answer `git ls-remote`…"]


def test_a_silent_api_is_named(frozen):
    address, lines = frozen
    with pytest.raises(Unavailable), explaining_errors():
        find_location(f"http://{address}/us/shop.git", [])
    assert lines[0] == f"Waiting for an answer from {address}…"
