"""Give out blocks of ten free ports. A block stays with its owner, also while no server listens there."""

import json
import logging
import socket
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

from postroom.core.file_locks import locked
from postroom.core.files import write_atomically
from postroom.core.fingerprint import digest

BLOCK_SIZE = 10
BLOCKS = [port for port in range(20_000, 30_000, BLOCK_SIZE) if port % 100]
"""Below the ports that Linux and macOS give to connections. A round number may be any amount in a test's message."""
MAX_OWNERS = 500
"""Those that have asked longest ago are forgotten."""
TIMEOUT_S = 1

logger = logging.getLogger(__name__)


def reserve_ports(data: Path, owner: str) -> int:
    """Return the first port of the owner's block. It gets another block if one of these ports is in use."""
    file = data / "ports" / "owners.json"
    try:
        file.parent.mkdir(0o700, parents=True, exist_ok=True)
        with locked(file.parent):
            owners: dict[str, int] = {}
            with suppress(FileNotFoundError, ValueError):  # each owner then finds its usual block again
                owners = json.loads(file.read_text())
            port = owners.pop(owner, None)
            owners[owner] = port if port and _is_free(port) else _find_free_block(owner, owners.values())
            write_atomically(file, json.dumps(dict(list(owners.items())[-MAX_OWNERS:])))
            return owners[owner]
    except OSError as error:  # an agent's sandbox may not let it write there
        logger.info("cannot remember who has which ports: %s", error)
        return _find_free_block(owner, ())


def release_ports(data: Path, owners: Collection[str]) -> None:
    file = data / "ports" / "owners.json"
    with suppress(FileNotFoundError, ValueError), locked(file.parent):  # then nothing is reserved
        others = {owner: port for owner, port in json.loads(file.read_text()).items() if owner not in owners}
        write_atomically(file, json.dumps(others))


def _find_free_block(owner: str, reserved: Collection[int]) -> int:
    """Each owner begins to look in another place, so that users who share a machine rarely meet."""
    start = int(digest(owner), 16) % len(BLOCKS)
    for port in BLOCKS[start:] + BLOCKS[:start]:
        if port not in reserved and _is_free(port):
            return port
    raise OSError(f"there are no {BLOCK_SIZE} free ports between {BLOCKS[0]} and {BLOCKS[-1]}")


def _is_free(first_port: int) -> bool:
    """Binding would not tell: it fails for a minute after a server has ended, or succeeds beside one on a Mac."""
    for port in range(first_port, first_port + BLOCK_SIZE):
        for host in ("127.0.0.1", "::1"):
            try:
                socket.create_connection((host, port), TIMEOUT_S).close()
            except TimeoutError:
                return False
            except OSError:  # nobody listens
                continue
            return False
    return True
