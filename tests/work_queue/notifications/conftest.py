"""A real ntfy server on loopback."""

import json
import subprocess
import time
import uuid
from contextlib import suppress

import httpx2
import pytest

from patience import PATIENCE_S
from processes import free_port
from requirements import require


class Topic:
    def __init__(self, address):
        self.name = uuid.uuid4().hex
        self.feed = f"http://{address}/{self.name}/json?poll=1"
        self.url = f"ntfy://{address}/{self.name}?mode=private&image=no"

    def messages(self):
        answer = httpx2.get(self.feed, trust_env=False, verify=False, timeout=PATIENCE_S).raise_for_status()
        return [json.loads(line) for line in answer.content.splitlines()]


@pytest.fixture(scope="session")
def ntfy(tmp_path_factory):
    address, config = f"127.0.0.1:{free_port()}", tmp_path_factory.mktemp("ntfy") / "server.yml"
    settings = {
        "listen-http": address,
        "visitor-request-limit-burst": 1_000_000,
        "log-level": "warn",
        "cache-file": str(config.with_name("cache.db")),  # in memory, a poll during a write is answered with 500
        "cache-startup-queries": "pragma journal_mode = wal",
    }
    config.write_text(json.dumps(settings))
    with subprocess.Popen([require("ntfy"), "serve", "--config", config]) as server:
        try:
            deadline = time.monotonic() + PATIENCE_S
            while time.monotonic() < deadline:
                with suppress(httpx2.ConnectError):
                    Topic(address).messages()
                    break
                time.sleep(0.05)
            yield address
        finally:
            server.kill()


@pytest.fixture
def topic(ntfy):
    return Topic(ntfy)
