"""Nobody waits for ever for the lock on a file."""

import pytest

from postroom.core.file_locks import acquire_lock


def test_readers_share_a_lock_and_a_writer_gives_up(tmp_path):
    path = tmp_path / "lock"
    with path.open("a") as first, path.open("a") as second, path.open("a") as writer:
        acquire_lock(first.fileno(), timeout_s=0, shared=True)
        acquire_lock(second.fileno(), timeout_s=0, shared=True)
        with pytest.raises(TimeoutError):
            acquire_lock(writer.fileno(), timeout_s=0.05)
