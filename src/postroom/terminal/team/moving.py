"""Let a team follow its clone to another folder. After a kill, the next command repeats each step."""

import os
from pathlib import Path

from postroom.core.console import say, warn
from postroom.core.data_folder import data_folder
from postroom.core.file_locks import LockBusy
from postroom.core.machine import machine_id
from postroom.core.repository import repository_name
from postroom.core.version import call_internal
from postroom.errors import Conflict
from postroom.git.repository import GitError, Repository
from postroom.provisioning.databases.copies import Ledger
from postroom.provisioning.installed import list_ignored
from postroom.provisioning.ports import release_ports
from postroom.provisioning.relocation import Relocation
from postroom.provisioning.templates import choose_name
from postroom.terminal.checker.git_state.claim_log import ClaimLog
from postroom.terminal.team.record import Team, find_team, lock_team
from postroom.terminal.worktrees.provenance import WorktreeRecord, read_records


def follow_move(checkout: Repository) -> None:
    """Do nothing unless the clone has a team, and was moved since that last ran."""
    clone = Repository(checkout.main_folder)
    team = find_team(clone.folder)
    if not (team and team.moved_from):
        return
    with lock_team(clone.folder) as team:
        if not (team and team.moved_from):
            return
        if team.is_running():
            raise Conflict(f"the clone has moved from {team.moved_from} while its team runs", hint="postroom team stop")
        say(f"The clone has moved from {team.moved_from}. Updating the paths in its team's worktrees and plans…")
        try:
            _follow(team, clone)
        except (GitError, LockBusy) as error:
            hint = "move the worktree that git names away, and repeat this command"
            raise Conflict(f"the clone has moved, and the team's paths cannot be updated: {error}", hint=hint) from None
        team.moved_from = ""
        team.save()


def _follow(team: Team, clone: Repository) -> None:
    records = read_records(clone).values()
    moves = {team.moved_from: team.clone}
    for record in records:
        beside_clone = os.path.normpath(clone.folder / os.path.relpath(record.folder, team.moved_from))
        if not os.path.lexists(record.folder) and os.path.isfile(f"{beside_clone}/.git"):
            moves[record.folder] = beside_clone
    links = [Path(moves.get(record.folder, record.folder), ".git") for record in records]
    made_at = {link: link.stat().st_mtime_ns for link in links if link.is_file()}
    clone("worktree", "repair", *(new for new in moves.values() if new != team.clone))
    for link, time_ns in made_at.items():  # an agent resumes only conversations that are newer than this file
        os.utime(link, ns=(time_ns, time_ns))
    _keep_repository_name(team, clone)
    call_internal("POST", "/v1/plans/moves", {"folders": moves})

    relocation = Relocation.between({Path(old): Path(new) for old, new in moves.items()})
    for record in records:
        folder = Path(moves.get(record.folder, record.folder))
        if (folder / ".git").is_file():
            for path in list_ignored(Repository(folder)):
                try:
                    relocation.rewrite(folder / path)
                except PermissionError as error:  # as with files that a container has written as root
                    warn(f"{folder / path} may still name the old folder: {error}")
        if record.folder in moves:
            _move_records(record, folder)
            record.folder = str(folder)
            record.save(clone)


def _keep_repository_name(team: Team, clone: Repository) -> None:
    """Without a forge, a repository is named after its path. Its plans and todos have that name."""
    if team.repository.startswith(f"{machine_id()}/") and team.repository != repository_name(clone.folder):
        clone("config", "postroom.repository", team.repository)


def _move_records(record: WorktreeRecord, folder: Path) -> None:
    """The data folder has these by a worktree's path. Its databases stay recorded, so that `team clean` drops them."""
    data = data_folder()
    old_folder = Path(record.folder)
    ClaimLog(data, old_folder).move_to(ClaimLog(data, folder))
    for role in ("", "check"):
        old_owner = choose_name(old_folder, agent=record.name, role=role)
        Ledger(data, old_owner).move_to(Ledger(data, choose_name(folder, agent=record.name, role=role)))
        release_ports(data, [old_owner])
