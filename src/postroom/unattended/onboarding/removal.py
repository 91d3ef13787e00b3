"""Undo `init` for a repository, without asking the forge or the daemon."""

import re
from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Self
from urllib.parse import urlsplit

from postroom.checking.detect.model import FailedTrial
from postroom.checking.recipes.api import CiProofs
from postroom.core.dialog import Rows
from postroom.core.file_locks import LockBusy, locked
from postroom.core.settings import Runner
from postroom.errors import Conflict
from postroom.git import places
from postroom.git.remotes import Remote, list_remotes
from postroom.sandbox.config import folders_of
from postroom.sources import saved_tokens
from postroom.sources.settings import Source
from postroom.sources.settings_file import SettingsFile
from postroom.sources.trust import plan_label_for
from postroom.unattended.onboarding import document
from postroom.unattended.onboarding.checkout import Checkout
from postroom.unattended.onboarding.plan import list_names, name_for, read_settings
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.workspaces import branches, disk


@dataclass(frozen=True, kw_only=True)
class Removal:
    """The settings, files and branches that belong to one repository."""

    file: Path
    data: Path
    root: Path
    settings: SettingsFile
    sources: list[Source]
    runners: list[Runner]
    targets: list[str]
    """The names of the notification targets."""
    names: list[str]
    """The names under which files may be kept, also after their tables are gone."""
    custom_sources: list[str]
    """The sources that poll the repository, but are not as `init` writes them."""

    @classmethod
    def find(cls, checkout: Checkout, *, file: Path, data: Path, is_named: bool) -> Self:
        """Return what `init` has written for a clone or, if its remote `is_named`, for that remote."""
        settings = read_settings(file)
        remotes = list_remotes(checkout.root)
        if is_named:
            remotes = [remote for remote in remotes if remote.name == checkout.remote]
        root = checkout.root.resolve()
        clone_runners = [runner for runner in settings.runner if runner.repository.resolve() == root]

        sources = []
        custom_sources = []
        repositories = {remote.repository for remote in remotes}
        for source in settings.source:
            if not _polls(source, remotes, clone_runners):
                continue
            if source.name == source.queue and len(source.repositories) == 1:  # as `init` writes it
                sources.append(source)
                repositories.add(source.repositories[0])
            else:
                custom_sources.append(source)
        queues = {source.queue for source in sources}
        sources += [source for source in settings.source if _is_tracker_of(source, queues)]

        # A runner may have no source. A queue stays, with its runner, while a source that stays fills it.
        for runner in clone_runners:
            if _is_written_by_init(runner, checkout, repositories):
                queues.add(runner.name)
        for source in settings.source:
            if source not in sources:
                queues.discard(source.queue)

        # A runner or a notification target goes only if it serves no other queue.
        runners = [runner for runner in settings.runner if queues.issuperset(runner.queues)]
        targets = [target for target in settings.notify if target.name in queues and target.queues == (target.name,)]
        # Files may be left under the name that `init` gives a repository, although no table has it any more.
        unused_names = {name_for(repository) for repository in repositories} - list_names(settings)
        return cls(
            file=file,
            data=data,
            root=checkout.root,
            settings=settings,
            sources=sources,
            runners=runners,
            targets=[target.name for target in targets],
            names=sorted({runner.name for runner in runners} | unused_names),
            custom_sources=[source.name for source in custom_sources if source not in sources],
        )

    @property
    def queues(self) -> list[str]:
        queues = {source.queue for source in self.sources}
        for runner in self.runners:
            queues.update(runner.queues)
        return sorted(queues)

    @property
    def labels(self) -> list[str]:
        """The labels that `init` has created on the forge, where they stay."""
        triggers = {source.trigger_label for source in self.sources if source.trigger_label}
        return sorted({*triggers, *map(plan_label_for, triggers)})

    @property
    def leaves_others(self) -> bool:
        """Whether other sources or runners stay in the settings."""
        return bool(self._other_sources or self._other_runners)

    def describe(self) -> Rows:
        """List what would be removed."""
        rows = []
        tables = [f"[[{kind}]] {name}" for kind, names in self._tables.items() for name in names]
        if tables:
            rows.append(("settings", f"{', '.join(tables)} in {self.file}"))
        rows += [("token", str(file)) for file in self._removable_tokens]
        for name in self.names:
            rows += self._describe_files(name)
        for clone, pushed in self._find_pushed_branches().items():
            rows.append(("branches", f"in {clone}, which are pushed: {', '.join(pushed)}"))
        return rows

    def refuse_if_running(self) -> None:
        """Raise Conflict if one of the runners is at work."""
        for job in self._list_jobs():
            try:
                with suppress(FileNotFoundError), locked(job.files.job, timeout_s=0):
                    pass
            except LockBusy:
                hint = f"wait for it, or save its work and end it: postroom runner stop {job.id}"
                raise Conflict(f"{job.config.runner} is at work on {job.title!r}", hint=hint) from None

    def remove_settings(self) -> None:
        """Remove the tables, and the tokens that only they use."""
        token_files = self._removable_tokens
        if any(self._tables.values()):
            document.remove(self.file, self._tables)
        for file in token_files:
            file.unlink(missing_ok=True)

    def remove_files(self) -> list[str]:
        """Remove the runners' files and pushed branches, and return warnings. No daemon may still start their runs."""
        warnings = []
        for name in self.names:
            FailedTrial(self.data, name).file.unlink(missing_ok=True)
            CiProofs(self.data, "", name).file.unlink(missing_ok=True)
            warnings += disk.remove_runner(self.data, name)
        for clone, pushed in self._find_pushed_branches().items():
            warnings += branches.delete_pushed(clone, pushed)
        if not self.leaves_others:  # their runs may be about to use an empty folder
            outside = places.outside(self.data)
            for folder in (*outside.glob("*/*"), *outside.glob("*")):
                with suppress(OSError):
                    folder.rmdir()
            places.prune(self.data)
        return warnings

    def describe_rest(self) -> Rows:
        """List the work and the settings that stay."""
        return [*self._describe_kept_work(), *self._describe_kept_settings()]

    def _describe_files(self, name: str) -> Rows:
        rows = []
        sandbox_folder = folders_of(self.data, name).home.parent
        if sandbox_folder.exists():
            rows.append(("sandbox", f"{sandbox_folder}, with its login, conversations and caches"))
        count = disk.usage(self.data, name).workspaces + len(disk.CheckFolder.find(self.data, name))
        if count:
            rows.append(("workspaces", f"{count} of {name}; changes in them are saved to a branch first"))
        if FailedTrial(self.data, name).file.exists():
            rows.append(("trial", f"the result of the last failed trial of {name}"))
        return rows

    def _describe_kept_work(self) -> Rows:
        rows = []
        for clone in self._clones:
            unpushed = branches.survey(clone, self._branch_prefixes).unpushed
            if unpushed:
                rows.append(("unpushed", f"in {clone}, as far as that clone knows: {', '.join(unpushed)}"))
        workspaces = [Path(job.workspace) for job in self._list_jobs()]
        for folder in (*workspaces, *disk.list_kept(self.data)):
            if folder.exists():
                rows.append(("unsaved", f"the files of an unfinished run, in {folder}"))
        return rows

    def _describe_kept_settings(self) -> Rows:
        rows = []
        references = {source.token for source in self.sources if source.token}
        saved_references = {f"file:{file}" for file in self._own_tokens}
        for reference in sorted(references - saved_references):
            rows.append(("token", f"{reference}, which init has not saved"))
        for file in self._own_tokens & self._other_tokens:
            rows.append(("token", f"{file}, which another source uses"))
        for runner in self._other_runners:
            if set(runner.queues) & set(self.queues):
                rows.append(("runner", f"{runner.name}, which also has other work; edit {self.file}"))
        for name in self.custom_sources:
            rows.append(("source", f"{name}, which differs from what init writes; edit {self.file}"))
        return rows

    def _find_pushed_branches(self) -> dict[Path, dict[str, str]]:
        """Return the branches to delete, by clone. A runner that stays or an unfinished run may need its clone's."""
        in_use = {runner.repository.resolve() for runner in self._other_runners}
        in_use |= {Path(job.config.repository).resolve() for job in self._list_jobs()}
        by_clone = {}
        for clone in self._clones:
            if clone in in_use:
                continue
            pushed = branches.survey(clone, self._branch_prefixes).pushed
            if pushed:
                by_clone[clone] = pushed
        return by_clone

    @property
    def _other_sources(self) -> list[Source]:
        return [source for source in self.settings.source if source not in self.sources]

    @property
    def _other_runners(self) -> list[Runner]:
        return [runner for runner in self.settings.runner if runner not in self.runners]

    @property
    def _clones(self) -> list[Path]:
        return sorted({self.root.resolve(), *(runner.repository.resolve() for runner in self.runners)})

    @property
    def _branch_prefixes(self) -> set[str]:
        return {"postroom/", *(source.branch.partition("{")[0] or "postroom/" for source in self.sources)}

    @property
    def _tables(self) -> dict[str, list[str]]:
        return {
            "source": [source.name for source in self.sources],
            "runner": [runner.name for runner in self.runners],
            "notify": self.targets,
        }

    @property
    def _own_tokens(self) -> set[Path]:
        """The token files that `init` has saved for the repository, also for a source that is gone."""
        by_name = {saved_tokens.file_for(self.data, name) for name in self.names}
        return saved_tokens.list_files(self.sources, self.data) | {file for file in by_name if file.exists()}

    @property
    def _other_tokens(self) -> set[Path]:
        return saved_tokens.list_files(self._other_sources, self.data)

    @property
    def _removable_tokens(self) -> list[Path]:
        return sorted(file for file in self._own_tokens - self._other_tokens if file.exists())

    def _list_jobs(self) -> list[Job]:
        """Return the runs that have not reported."""
        jobs = []
        for file in sorted(self.data.glob("runs/*.json")):
            with suppress(FileNotFoundError):
                jobs.append(Job.read(file))
        return [job for job in jobs if job.config.runner in self.names]


def _is_written_by_init(runner: Runner, checkout: Checkout, repositories: set[str]) -> bool:
    """Return whether a clone's runner is one that `init` writes, even if it has no source."""
    if runner.queues != [runner.name]:
        return False
    is_named_after_folder = re.fullmatch(rf"{name_for(checkout.root.name)}\d*", runner.name)
    return bool(is_named_after_folder or repositories.intersection(runner.serves))


def _is_tracker_of(source: Source, queues: Collection[str]) -> bool:
    """Return whether `init --tracker` has added a source to one of these queues."""
    name = name_for(f"{source.queue}-{source.provider}")
    return bool(source.projects and source.queue in queues and re.fullmatch(rf"{name}\d*", source.name))


def _polls(source: Source, remotes: Sequence[Remote], clone_runners: Sequence[Runner]) -> bool:
    """Return whether a source polls one of a clone's remotes.

    A remote's host may be an SSH alias, and a forge's address may have a path.
    """
    address = urlsplit(source.base_url)
    feeds_clone = any(source.queue in runner.queues for runner in clone_runners)
    for remote in remotes:
        repository = remote.repository.removeprefix(f"{address.path.strip('/')}/")
        if source.polls(repository) and (feeds_clone or remote.host == address.hostname):
            return True
    return False
