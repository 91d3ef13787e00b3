"""At a claim, get the agent's folder ready, and record the files from which its work begins."""

import logging
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from pathlib import Path

from postroom.core.check_requests import CheckRequest
from postroom.provisioning.installed import list_ignored
from postroom.terminal.checker.connection import Connection
from postroom.terminal.checker.execution.past_verdicts import describe_check
from postroom.terminal.checker.git_state.agent_folder import AgentFolder
from postroom.terminal.checker.git_state.claim_log import Claim, ClaimLog
from postroom.terminal.checker.git_state.leftovers import inspect_start
from postroom.terminal.checker.git_state.missing_commits import add_what_is_missing
from postroom.terminal.checker.handlers.membership import Membership
from postroom.terminal.checker.launch.start import Launch

logger = logging.getLogger(__name__)


class ClaimHandler:
    """Answers the requests of the kind `start`. The daemon holds the agent's claim back for that answer."""

    def __init__(
        self, launch: Launch, connection: Connection, *, find_folder: Callable[[str | None], AgentFolder]
    ) -> None:
        self._launch = launch
        self._connection = connection
        self._find_folder = find_folder
        self._membership = Membership(launch, connection)

    def record_start(self, request: CheckRequest) -> None:
        """Send the daemon the files at a claim, with what the agent should know of them."""
        # Move a team member's worktree to the step's plan, and read the files.
        try:
            folder = self._find_folder(request.directory)
            log = ClaimLog(Path(self._launch.sandbox.data), folder.root)
            request = self._membership.add_start(request, folder, log.read())
            if refusal := self._membership.find_refusal(request, folder):
                self._connection.record_start(request.id, replace(folder.read_files(), refusal=refusal))
                return
            folder.fetch_predecessors(request)  # so that they can be merged
            arrival = self._membership.enter(request, folder, log.read())
            start = replace(folder.read_files(), warnings=arrival.warnings if arrival else [])
        except OSError:
            logger.exception("%s has no recorded start, so it is measured from the agent's launch", request.todo_id)
            return

        # Log the claim, and add the warnings. The start is of use even without these.
        try:
            claim = Claim(todo_id=request.todo_id, commit=start.commit, ignored=list_ignored(folder.git))
            if arrival:
                is_clean = arrival.is_clean and start.commit == start.head
                log.add(replace(claim, plan_id=request.plan_id, is_clean=is_clean))
            else:  # a folder that is not moved may have another todo's files, and may lack newer commits
                log.add(claim)
                is_done_here = partial(self._connection.is_done_in, str(folder.root))
                start = inspect_start(folder.git, request, start, log.read(), is_done_here)
                start = add_what_is_missing(folder.git, request, start)
            start = replace(start, check=describe_check(self._launch, folder.git, start.commit, request.predecessors))
        except OSError:
            logger.exception("the start of %s is recorded, but its warnings may be incomplete", request.todo_id)
        self._connection.record_start(request.id, start)
