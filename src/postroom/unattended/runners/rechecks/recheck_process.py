"""The process that checks a published commit or a broken base again, or takes screenshots. No agent takes part.

It reads one line of JSON, and prints its result. It ends early when its input is closed, as by the daemon's death.
"""

import json
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import asdict, replace
from pathlib import Path

from postroom.checking.change.api import (
    Verification,
    Verifier,
    build_verifier,
    check_base,
    check_change,
    find_breakage,
    require_isolation,
    try_merge,
)
from postroom.checking.detect.omissions import with_omissions
from postroom.checking.findings import Base, Finding
from postroom.checking.preview.api import compare_pages
from postroom.checking.recipes.api import BrokenProject, read_recipe
from postroom.checking.steps.api import confirm
from postroom.core.fingerprint import digest
from postroom.core.folders import delete
from postroom.core.redaction import Redactor
from postroom.core.requirement_results import RequirementResult
from postroom.git import remotes
from postroom.git.repository import GitError, Repository
from postroom.sandbox import child_process, secret_files
from postroom.sandbox.cleanup import end_processes
from postroom.sandbox.config import Environment
from postroom.sandbox.isolation import Unavailable
from postroom.sandbox.model import Interrupted, Log
from postroom.unattended.runners.job import RunnerConfig
from postroom.unattended.runners.process_markers import marker_of
from postroom.unattended.runners.rechecks.recheck_model import RecheckJob, RecheckRequest, RecheckResult
from postroom.unattended.runners.run_files import RunFiles
from postroom.unattended.runners.supervision.journal import Journal
from postroom.unattended.runners.timeline import Timeline
from postroom.unattended.runners.workspaces.disk import CheckFolder

MAX_PROBLEM = 300


class Recheck(RecheckJob):
    """Performs the job. The daemon does not import this, so that it starts without the code that runs checks."""

    def perform(self, interruption: Callable[[], str | None]) -> RecheckResult:
        git = Repository(self.config.repository, **self.environment.fetch_variables)
        redactor = Redactor(self.environment.secrets)
        try:
            for commit, url in self.request.urls.items():
                if not git.resolve(commit) and (failure := remotes.fetch(git, url, "--end-of-options", commit)):
                    raise GitError(failure[0])
            with self._hold_folder() as folder:
                verifier = self._build_verifier(git, folder, interruption)
                redactor = verifier.shell.redactor
                if self.request.is_for_base:
                    return self._check_base(verifier)
                return self._photograph(verifier) if self.request.pages else self._check_merge(git, verifier)
        except (OSError, Interrupted) as error:
            problem = redactor.text(str(error)).replace(f"{Path.home()}/", "~/")
            return RecheckResult(problem=" ".join(problem.split())[:MAX_PROBLEM])

    @contextmanager
    def _hold_folder(self) -> Iterator[Path]:
        """Yield a folder that no run waits for. A fork's code gets a disposable one."""
        checks = CheckFolder.for_rechecks(self.config)
        with checks.in_use() as parent:
            end_processes(marker_of(self._name))  # an earlier process may have been killed
            delete(parent / "foreign")
            try:
                yield parent / ("foreign" if self.request.has_foreign_code else "own")
            finally:
                delete(parent / "foreign")
                checks.measure()

    @property
    def _name(self) -> str:
        return f"recheck-{digest(self.config.data, self.config.runner)[:12]}"

    def _build_verifier(self, git: Repository, folder: Path, interruption: Callable[[], str | None]) -> Verifier:
        """Return a verifier with the recipe of the runner's base, as a run has."""
        config = self.config
        base = remotes.current_commit(git, config.base, online=config.fetch and not self.request.pages, warnings=[])
        recipe = with_omissions(git, read_recipe(git, base, config.commands))
        quarantine = None
        if self.request.has_foreign_code:
            if not config.is_isolated:
                raise Unavailable("code from a fork runs only in a sandbox")
            quarantine = folder / "quarantine"
            quarantine.mkdir(0o700, parents=True)
        variables = self.environment.variables | {"POSTROOM_RUN": self._name, "POSTROOM_DATA": str(folder)}
        verifier = build_verifier(
            config.sandbox_config,
            recipe,
            folder,
            base=base,
            environment=replace(self.environment, variables=variables),
            log=Log(),
            quarantine=quarantine,
            model_keys=self.model_keys,
            shares_results=not quarantine,
        )
        shell = replace(verifier.shell, interruption=interruption, marker=marker_of(self._name))
        shell.redactor.learn(secret_files.read(git, copied=[], commits=[self.request.commit], warnings=[]))
        return replace(verifier, shell=shell)

    def _check_base(self, verifier: Verifier) -> RecheckResult:
        base = Base(self.request.tip, self.request.base_name)
        return RecheckResult(problem=check_base(verifier, base, trusts_store=False))

    def _check_merge(self, git: Repository, verifier: Verifier) -> RecheckResult:
        request = self.request
        if not verifier.recipe.checks:
            raise BrokenProject("there is no check any more")
        tip = Base(request.tip, request.base_name)
        merge = try_merge(git, verifier.shell, request.commit, tip, revision=self.config.base)
        if isinstance(merge, Finding):
            return RecheckResult(findings=[merge], problem=merge.reason)
        checked = check_change(verifier, merge)
        if self.waits_for_broken_base and find_breakage(checked.verification):
            breakage = find_breakage(verifier.run(tip.commit))
            if breakage:
                raise Unavailable(f"{tip.name} is broken too: {breakage}")
        if not checked.judge().outcome.is_accepted:  # a flaky test should notify nobody
            checked = check_change(verifier, merge)
        if checked.verification.failures:
            _require_working_machine(verifier, checked.verification, tip)
        assessment = checked.examine()
        claims = [RequirementResult.from_json(values) for values in request.requirements]
        findings = [*assessment.evidence(), *map(Finding.of_requirement, confirm(claims, assessment.catalog()))]
        return RecheckResult(findings=findings, exit_code=assessment.verification.exit_code)

    def _photograph(self, verifier: Verifier) -> RecheckResult:
        request = self.request
        if not verifier.recipe.preview:
            raise BrokenProject("there is no preview any more")
        files = RunFiles(Path(self.config.data), request.run_id)
        fork = Base(verifier.git("merge-base", request.tip, request.commit), request.base_name)
        timeline = Timeline(files.timeline, verifier.shell.redactor, lane="screenshots")
        with files.log.open("ab", buffering=0) as log:
            shell = replace(verifier.shell, log=Journal(self.config.runner, verifier.shell.redactor, log, timeline))
            verifier = replace(verifier, shell=shell)
            findings = compare_pages(verifier, request.commit, fork, request.pages, files.screenshots)
        return RecheckResult(findings=findings)


def _require_working_machine(verifier: Verifier, verification: Verification, tip: Base) -> None:
    """Raise Unavailable if a check does not even start on the base, so that the change is not blamed."""
    require_isolation(verifier)
    names = [name for name, result in verification.failures.items() if result.is_unmet or result.step == "setup"]
    if names:
        on_base = verifier.run(tip.commit, only=dict.fromkeys(names, ()))  # no stored result can tell that
        for result in on_base.failures.values():
            if result.is_unmet or result.step == "setup":
                raise Unavailable(f"a check cannot start on {tip.name} either: {result.reason}")


def main() -> None:
    values = child_process.read_request()
    recheck = Recheck(
        request=RecheckRequest(**values.pop("request")),
        config=RunnerConfig.from_json(values.pop("config")),
        environment=Environment(**values.pop("environment")),
        **values,
    )
    child_process.prepare(recheck.config.sandbox_config, is_background=not recheck.request.pages)
    daemon = child_process.Parent("the result")
    result = recheck.perform(daemon.find_interruption)
    if not daemon.has_left.is_set():
        print(json.dumps(asdict(result)))


if __name__ == "__main__":
    main()
