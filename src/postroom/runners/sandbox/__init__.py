"""Keep a run's commands away from the user's files and network. See docs/reference/sandbox.md.

The package imports only the standard library, because every run loads it.
"""

from postroom.runners.sandbox.wrapper import PEER, RUNS_SOCKET, SHARED_SOCKET, expand, share_socket

__all__ = ["PEER", "RUNS_SOCKET", "SHARED_SOCKET", "expand", "share_socket"]
