"""A worker: claims todos, runs a handler on several at once, and reports the outcomes.

The three stages overlap: `claims` feeds `slots`, whose outcomes go to `reports`. `leases` tracks each todo meanwhile.
"""

from postroom.worker.lifecycle import Worker
from postroom.worker.model import GiveUp, Outcome, Release, Retry, Stats

__all__ = ["GiveUp", "Outcome", "Release", "Retry", "Stats", "Worker"]
