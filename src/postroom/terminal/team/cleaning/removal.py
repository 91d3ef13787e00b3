"""Remove what a survey allows. After a kill at any point, the next survey finds the rest."""

import shutil
from collections.abc import Collection, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field, replace
from pathlib import Path

from postroom.checking.local_copy import expiry
from postroom.checking.local_copy.api import list_local_folders
from postroom.core.file_locks import LockBusy, exclusively, locked
from postroom.core.files import MIN_FREE_BYTES, write_atomically
from postroom.core.folders import delete
from postroom.git.repository import GitError, Repository
from postroom.provisioning.databases.addresses import find_addresses
from postroom.provisioning.databases.copies import Ledger, open_session
from postroom.provisioning.ports import release_ports
from postroom.provisioning.settings import list_settings
from postroom.terminal.checker.git_state.claim_log import ClaimLog
from postroom.terminal.team.cleaning.inventory import AgentPlace
from postroom.terminal.team.cleaning.survey import REMOVED_COMMITS, Leftover, Survey, read_removed_commits, survey_clone
from postroom.terminal.team.record import lock_team
from postroom.terminal.worktrees.provenance import PREPARED_FILE, read_records
from postroom.terminal.worktrees.worktree import remove_abandoned, unlock_branch

COPY_TIMEOUT_S = 5
"""How long a check of an agent that was just stopped may take to end."""


@dataclass(kw_only=True)
class CleanReport:
    removed: list[Leftover] = field(default_factory=list)
    kept: list[Leftover] = field(default_factory=list)
    failed: list[Leftover] = field(default_factory=list)
    databases: list[str] = field(default_factory=list)
    """The values of `{name}` with which `--prepare` has made databases that Postroom has not recorded."""
    warnings: list[str] = field(default_factory=list)


def clean_clone(clone: Repository, data: Path, *, agreed: Collection[Leftover] | None = None) -> CleanReport:
    """Survey the clone while no agent can start, and remove what may go. With `agreed`, remove nothing else."""
    with lock_team(clone.main_folder), _stop_launches(clone) as names:
        survey = survey_clone(clone, data)
        report = CleanReport(warnings=survey.warnings)
        removable = []
        for leftover in survey.leftovers:
            is_new = (agreed is not None and leftover not in agreed) or leftover.agent not in ("", *names)
            if leftover.reason or is_new:
                report.kept.append(replace(leftover, reason=leftover.reason or "it has changed in the meantime"))
            else:
                removable.append(leftover)
        _Removal(clone, data, survey, report).run(removable)
    return report


def is_full(folder: Path) -> bool:
    return shutil.disk_usage(folder).free < MIN_FREE_BYTES


def free_space(clone: Repository, data: Path) -> list[Path]:
    """Empty the agents' check copies that are on a full disk, and return them. The next check makes a new one."""
    emptied = []
    for record in read_records(clone).values():
        for copy in filter(is_full, list_local_folders(data, Path(record.folder))):
            with suppress(LockBusy), locked(copy, timeout_s=0):  # a check is running there
                expiry.empty(copy)
                emptied.append(copy)
    return emptied


@contextmanager
def _stop_launches(clone: Repository) -> Iterator[list[str]]:
    """Hold the locks of `run --worktree`, and yield the names of the agents."""
    with ExitStack() as locks:
        names = sorted(read_records(clone))
        for name in names:
            locks.enter_context(exclusively(f"launch-{name}"))
        yield names


class _Removal:
    def __init__(self, clone: Repository, data: Path, survey: Survey, report: CleanReport) -> None:
        self._clone = clone
        self._data = data
        self._places = {place.record.name: place for place in survey.places}
        self._report = report

    def run(self, leftovers: list[Leftover]) -> None:
        report = self._report
        with suppress(OSError):  # on a full disk, there is room only afterwards
            self._remember(leftovers)
        for leftover in leftovers:
            try:
                self._remove(leftover)
                report.removed.append(leftover)
            except OSError as error:
                report.failed.append(replace(leftover, reason=str(error)))
        staying = {leftover.agent for leftover in [*report.kept, *report.failed]}
        try:
            self._remember(leftovers)
            for name, place in self._places.items():
                self._forget(place, is_needed=name in staying)
        except OSError as error:
            report.warnings.append(f"Postroom's notes on what was removed could not be updated: {error}.")
        if not staying:
            (self._clone.git_dir / REMOVED_COMMITS).unlink(missing_ok=True)

    def _remember(self, leftovers: list[Leftover]) -> None:
        """Save what git forgets with these: which commits are merged, and which branches were made in a worktree."""
        memory = self._clone.git_dir / REMOVED_COMMITS
        if commits := {leftover.commit for leftover in leftovers if leftover.commit}:
            memory.parent.mkdir(exist_ok=True)
            write_atomically(memory, "\n".join(commits.union(read_removed_commits(self._clone))))
        for leftover in leftovers:
            if leftover.kind == "worktree":
                self._places[leftover.agent].record.save(self._clone)

    def _remove(self, leftover: Leftover) -> None:
        git = self._clone
        if leftover.kind == "worktree":
            self._remove_worktree(self._places[leftover.agent])
        elif leftover.kind == "branch":
            if git.resolve(f"refs/heads/{leftover.name}") != leftover.commit:
                raise GitError("the branch has changed in the meantime")
            git("branch", "--delete", "--force", "--", leftover.name)  # refuses one that is checked out
        elif leftover.kind == "ref":
            git("update-ref", "-d", leftover.name, leftover.commit)
        elif leftover.kind == "copy":
            with locked(Path(leftover.name), timeout_s=COPY_TIMEOUT_S):
                expiry.empty(Path(leftover.name))
        elif leftover.kind == "database":
            self._drop_database(self._places[leftover.agent], leftover.name)
        else:
            delete(Path(leftover.name))

    def _drop_database(self, place: AgentPlace, name: str) -> None:
        """No password is recorded, so it comes from the clone's settings."""
        servers = [address.server for address in find_addresses(list_settings(self._clone, {}))]
        for owner in place.owners:
            ledger = Ledger(self._data, owner)
            for entry in ledger.read():
                if entry.name == name:
                    server = next((server for server in servers if server == entry.server), entry.server)
                    with open_session(server) as session:
                        ledger.drop(session, entry)

    def _remove_worktree(self, place: AgentPlace) -> None:
        """A worktree that was half deleted would look like uncommitted work, so it is renamed first."""
        is_prepared = bool(place.git_dir and (place.git_dir / PREPARED_FILE).exists())
        has_database = is_prepared and not Ledger(self._data, place.owners[0]).read()
        with locked(self._clone.git_dir):
            unlock_branch(self._clone, place.record.name)
            if place.is_abandoned:
                remove_abandoned(self._clone, place.folder)
                return
            if place.folder.exists():
                delete(place.trash)
                place.folder.rename(place.trash)
            self._clone("worktree", "remove", "--force", str(place.folder))
        self._delete_trash(place)
        if has_database:
            self._report.databases += place.owners

    def _delete_trash(self, place: AgentPlace) -> None:
        try:
            delete(place.trash)
        except OSError as error:  # as with files that a container has written as root
            folder = Leftover(kind="folder", name=str(place.trash), agent=place.record.name, reason=str(error))
            self._report.failed.append(folder)

    def _forget(self, place: AgentPlace, *, is_needed: bool) -> None:
        """Delete what was noted about a worktree that is gone. The record stays while it names a leftover."""
        if place.git_dir and place.git_dir.exists():
            return
        if not place.folder.exists():
            ClaimLog(self._data, place.folder).delete()
            release_ports(self._data, place.owners)
        if not is_needed:
            place.record.delete(self._clone)
