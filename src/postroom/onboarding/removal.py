"""Undo `init` for a repository, without asking the forge or the daemon."""

import re
from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit

from postroom.core.settings import Runner
from postroom.detect.model import FailedTrial
from postroom.errors import Conflict
from postroom.git import places
from postroom.git.files import Busy, locked
from postroom.git.remotes import Remote, list_remotes
from postroom.onboarding import document
from postroom.onboarding.checkout import Checkout
from postroom.onboarding.dialog import Rows
from postroom.onboarding.plan import list_names, name_for, read_settings
from postroom.runners.job import Job
from postroom.runners.workspaces import branches, disk
from postroom.sandbox.config import folders_of
from postroom.sources import saved_tokens
from postroom.sources.settings import Source
from postroom.sources.settings_file import SettingsFile
from postroom.verify.ci_record import CiProofs


@dataclass(frozen=True, kw_only=True)
class Removal:
    file: Path
    data: Path
    root: Path
    known: SettingsFile
    sources: list[Source]
    runners: list[Runner]
    targets: list[str]
    names: list[str]
    """Those under which files may be kept, also after their tables are gone."""
    foreign: list[str]
    """The sources that poll the repository, but are not as `init` writes them."""

    @classmethod
    def find(cls, checkout: Checkout, *, file: Path, data: Path, is_named: bool) -> "Removal":
        """`init` names a source like its queue, and gives it one repository. `is_named` means by `--remote`."""
        known = read_settings(file)
        remotes = [each for each in list_remotes(checkout.root) if not is_named or each.name == checkout.remote]
        here = [each for each in known.runner if each.repository.resolve() == checkout.root.resolve()]
        polling = [each for each in known.source if _polls(each, remotes, here)]
        sources = [each for each in polling if each.name == each.queue and len(each.repositories) == 1]
        repositories = [*(each.repository for each in remotes), *(each.repositories[0] for each in sources)]
        sources += [each for each in known.source if _is_tracker_of(each, {each.queue for each in sources})]
        orphans = {each.name for each in here if each.queues == [each.name] and {*each.serves} & {*repositories}}
        local = re.compile(rf"{name_for(checkout.root.name)}\d*")
        orphans |= {each.name for each in here if each.queues == [each.name] and local.fullmatch(each.name)}
        fed = {each.queue for each in known.source if each not in sources}
        queues = ({each.queue for each in sources} | orphans) - fed
        runners = [each for each in known.runner if {*each.queues} <= queues]
        targets = [each.name for each in known.notify if each.name in queues and each.queues == (each.name,)]
        unused = {name_for(each) for each in repositories} - list_names(known)
        return cls(
            file=file,
            data=data,
            root=checkout.root,
            known=known,
            sources=sources,
            runners=runners,
            targets=targets,
            names=sorted({each.name for each in runners} | unused),
            foreign=[each.name for each in polling if each not in sources],
        )

    @property
    def queues(self) -> list[str]:
        return sorted(
            {*(each.queue for each in self.sources), *(name for each in self.runners for name in each.queues)}
        )

    @property
    def leaves_others(self) -> bool:
        return len(self.known.source) > len(self.sources) or len(self.known.runner) > len(self.runners)

    def describe(self) -> Rows:
        """List what would be removed."""
        tables = [f"[[{kind}]] {name}" for kind, names in self._tables.items() for name in names]
        rows = [("settings", f"{', '.join(tables)} in {self.file}")] * bool(tables)
        rows += [("token", str(each)) for each in self._tokens]
        for name in self.names:
            box, count = folders_of(self.data, name).home.parent, disk.usage(self.data, name).workspaces
            count += len(disk.CheckFolder.find(self.data, name))
            rows += [("sandbox", f"{box}, with its login, conversations and caches")] * box.exists()
            rows += [("workspaces", f"{count} of {name}; changes in them are saved to a branch first")] * bool(count)
            rows += [("trial", f"the record of {name}")] * FailedTrial(self.data, name).file.exists()
        return rows + [
            ("branches", f"in {folder}, which are pushed: {', '.join(found)}") for folder, found in self._list_pushed()
        ]

    def refuse_if_running(self) -> None:
        for job in self._list_jobs():
            try:
                with suppress(FileNotFoundError), locked(job.files.job, timeout_s=0):
                    pass
            except Busy:
                hint = f"wait for it, or save its work and end it: postroom runner stop {job.id}"
                raise Conflict(f"{job.config.runner} is at work on {job.title!r}", hint=hint) from None

    def remove_settings(self) -> None:
        tokens = self._tokens
        if any(self._tables.values()):
            document.remove(self.file, self._tables)
        for each in tokens:
            each.unlink(missing_ok=True)

    def remove_files(self) -> list[str]:
        """Return warnings. No daemon may start runs of these runners any more."""
        for name in self.names:
            FailedTrial(self.data, name).file.unlink(missing_ok=True)
            CiProofs(self.data, "", name).file.unlink(missing_ok=True)
        warnings = [warning for name in self.names for warning in disk.remove_runner(self.data, name)]
        warnings += [each for folder, found in self._list_pushed() for each in branches.delete_pushed(folder, found)]
        if not self.leaves_others:  # their runs may be about to use an empty folder
            outside = places.outside(self.data)
            for folder in (*outside.glob("*/*"), *outside.glob("*")):
                with suppress(OSError):
                    folder.rmdir()
            places.prune(self.data)
        return warnings

    def describe_rest(self) -> Rows:
        """List the work and the settings that stay."""
        rows = [
            ("unpushed", f"in {folder}, as far as that clone knows: {', '.join(names)}")
            for folder in self._clones
            if (names := branches.survey(folder, self._prefixes).unpushed)
        ]
        folders = [*(Path(each.workspace) for each in self._list_jobs()), *disk.list_kept(self.data)]
        rows += [("unsaved", f"the files of an unfinished run, in {each}") for each in folders if each.exists()]
        used = {each.token for each in self.sources} - {f"file:{each}" for each in self._own_tokens}
        rows += [("token", f"{each}, which init has not saved") for each in sorted(used) if each]
        rows += [("token", f"{each}, which another source uses") for each in self._own_tokens & self._others_tokens]
        shared = [
            each.name for each in self.known.runner if each not in self.runners and {*each.queues} & {*self.queues}
        ]
        rows += [("runner", f"{each}, which also has other work; edit {self.file}") for each in shared]
        return rows + [
            ("source", f"{each}, which differs from what init writes; edit {self.file}") for each in self.foreign
        ]

    def _list_pushed(self) -> list[tuple[Path, dict[str, str]]]:
        """Return the branches to delete. A runner that stays or an unfinished run may need those of its clone."""
        used = {each.repository.resolve() for each in self.known.runner if each not in self.runners}
        used |= {Path(each.config.repository).resolve() for each in self._list_jobs()}
        free = (each for each in self._clones if each not in used)
        return [(each, found) for each in free if (found := branches.survey(each, self._prefixes).pushed)]

    @property
    def _clones(self) -> list[Path]:
        return sorted({self.root.resolve(), *(each.repository.resolve() for each in self.runners)})

    @property
    def _prefixes(self) -> set[str]:
        return {"postroom/", *(each.branch.partition("{")[0] or "postroom/" for each in self.sources)}

    @property
    def _tables(self) -> dict[str, list[str]]:
        sources, runners = [each.name for each in self.sources], [each.name for each in self.runners]
        return {"source": sources, "runner": runners, "notify": self.targets}

    @property
    def _own_tokens(self) -> set[Path]:
        left = {saved_tokens.file_for(self.data, name) for name in self.names}
        return saved_tokens.list_files(self.sources, self.data) | {each for each in left if each.exists()}

    @property
    def _others_tokens(self) -> set[Path]:
        return saved_tokens.list_files((each for each in self.known.source if each not in self.sources), self.data)

    @property
    def _tokens(self) -> list[Path]:
        return sorted(each for each in self._own_tokens - self._others_tokens if each.exists())

    def _list_jobs(self) -> list[Job]:
        """Return the runs that have not reported."""
        jobs = []
        for file in sorted(self.data.glob("runs/*.json")):
            with suppress(FileNotFoundError):
                jobs.append(Job.read(file))
        return [each for each in jobs if each.config.runner in self.names]


def _is_tracker_of(source: Source, queues: Collection[str]) -> bool:
    """Whether `init --tracker` has added a source to one of these queues."""
    name = name_for(f"{source.queue}-{source.provider}")
    return bool(source.projects and source.queue in queues and re.fullmatch(rf"{name}\d*", source.name))


def _polls(source: Source, remotes: Sequence[Remote], here: Sequence[Runner]) -> bool:
    """A remote's host may be an SSH alias, and a forge's address may have a path."""
    address, is_worked_here = urlsplit(source.base_url), any(source.queue in each.queues for each in here)
    return any(
        source.polls(each.repository.removeprefix(f"{address.path.strip('/')}/"))
        and (is_worked_here or each.host == address.hostname)
        for each in remotes
    )
