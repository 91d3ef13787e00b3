"""Get a run ready for its agent: the workspace, setup, the prompt and the checks."""

import re
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from pathlib import Path

from postroom.checking.change.api import CheckResult, Verifier, check_base, find_breakage, versions_of
from postroom.checking.detect.omissions import with_omissions
from postroom.checking.findings import Base
from postroom.checking.recipes.api import BrokenProject, Recipe, needs_of, read_recipe
from postroom.git import remotes
from postroom.programs import Program
from postroom.sandbox.config import Environment
from postroom.sandbox.isolation import Area
from postroom.sandbox.kinds import isolation_for
from postroom.sandbox.lookup import CommandLookup
from postroom.sandbox.shell import Shell
from postroom.unattended.runners.job import TASK_FOLLOWS, Job, section_key
from postroom.unattended.runners.process_markers import marker_of
from postroom.unattended.runners.supervision.agent_workspace import AgentWorkspace
from postroom.unattended.runners.supervision.checking import RunChecks, open_check_workspace
from postroom.unattended.runners.supervision.heartbeat import Heartbeat
from postroom.unattended.runners.supervision.journal import Journal
from postroom.unattended.runners.supervision.lookahead import Lookahead
from postroom.unattended.runners.supervision.personal_supply import PersonalSupply
from postroom.unattended.runners.supervision.recipe_rules import describe_recipe
from postroom.unattended.runners.supervision.state_machine import awaiting_repair, obstructed
from postroom.unattended.runners.supervision.step_types import Verdict
from postroom.unattended.runners.supervision.target import Target
from postroom.unattended.runners.workspaces import disk
from postroom.unattended.runners.workspaces.workspace import Prepared, Workspace

_QUARANTINE = (
    "This branch has code from a fork, so neither you nor the checks get the project's secrets or local settings. "
    "If something fails for lack of them, say so in your result."
)
_FAILED_SETUP = (
    "The {reason}, perhaps because of an earlier setup's files, or of earlier work on this branch:\n{output}"
)
_COMMAND_NAME = re.compile(r"\s*([\w.-]+)(\s(?!\s*\()|$)")


@dataclass(kw_only=True)
class PreparedRun:
    """What one preparation of the workspace yields."""

    prompt: str
    news: str
    """Replaces `prompt` in a conversation that has had an earlier one."""
    prepared: Prepared
    workspace: AgentWorkspace
    shell: Shell
    """Runs commands in the agent's workspace."""
    verifier: Verifier
    """Runs commands in the check workspace."""
    target: Target
    checks: RunChecks
    lookahead: Lookahead | None

    @property
    def recipe(self) -> Recipe:
        return self.verifier.recipe


class Preparation:
    """Prepares a run's workspace. It holds the check workspace until it is closed, or prepares again."""

    def __init__(
        self,
        job: Job,
        *,
        environment: Environment,
        workspace: Workspace,
        program: Program,
        personal: PersonalSupply,
        journal: Journal,
        heartbeat: Heartbeat,
    ) -> None:
        self._job = job
        self._environment = environment
        self._workspace = workspace
        self._program = program
        self._personal = personal
        self._journal = journal
        self._observations = journal.observations
        self._heartbeat = heartbeat
        self._git = workspace.fetcher
        self._resources = ExitStack()
        self._merged_target: Target | None = None

    def close(self) -> None:
        self._resources.close()

    def include_target(self, target: Target) -> None:
        """Merge the target into the branch in each further preparation."""
        self._merged_target = target

    def prepare(self, replaced: Prepared | None = None) -> PreparedRun | Verdict:
        """Prepare the workspace. A preparation that is `replaced` passes on its notice of a rewritten branch."""
        self._resources.close()
        try:
            with self._journal.timeline.step("preparing the workspace"):
                prepared = self._check_out(replaced)
            recipe = with_omissions(self._git, read_recipe(self._git, prepared.base, self._job.config.commands))
            self._journal.warn(recipe.warnings)
            recipe.require_directories(self._git, prepared.base)
        except BrokenProject as error:
            return obstructed(str(error))
        except OSError as error:
            has_merges = self._job.start.merge or self._job.start.inherited or self._merged_target
            if (has_merges or self._job.start.is_review) and not isinstance(error, remotes.RepositoryError):
                raise  # the merges belong to the todo, so other todos can still run
            return obstructed(f"the workspace cannot be prepared: {error}")
        self._observations.check_command = recipe.summary or None
        self._report_foreign_code()
        shell = self._open_shell()
        matches = [_COMMAND_NAME.match(check.command) for check in recipe.checks]
        lookup = CommandLookup(shell, [self._job.config.program, *(match[1] for match in matches if match)])
        if obstacle := _find_obstacle(shell, lookup, recipe):
            return obstructed(obstacle)
        return self._prepare_commands(shell, lookup, recipe, prepared)

    def recheck_base(self, verifier: Verifier) -> Verdict | None:
        """Return a verdict if the base or the machine has broken since the base's result was stored."""
        config = self._job.config
        try:
            commit = remotes.current_commit(self._git, config.base, online=config.fetch, warnings=[])
            return self.check_base(verifier, commit, trusts_store=False)
        except OSError as error:
            self._journal.warn([f"The failure is attributed to the change, since the base cannot be checked: {error}"])
            return None

    def check_base(self, verifier: Verifier, commit: str, *, trusts_store: bool = True) -> Verdict | None:
        """Return a verdict if the run needs a working base, and this commit of it is broken."""
        if not (self._job.needs_working_base and verifier.recipe.checks):
            return None
        reason = check_base(verifier, self._name_base(commit), trusts_store=trusts_store)
        return awaiting_repair(self._job, reason) if reason else None

    def _name_base(self, commit: str) -> Base:
        return Base(commit, remotes.branch_name(self._git, self._job.config.base))

    def _must_check_base_first(self, verifier: Verifier, commit: str) -> bool:
        """Whether the base was broken when it was last checked, or nothing else would notice that in time."""
        if not self._job.needs_working_base:
            return False
        is_noticed = self._job.begins_with_checks or verifier.shell.isolation.keeps_apart
        return not is_noticed or bool(find_breakage(verifier.stored(commit)))

    def _prepare_commands(
        self, shell: Shell, lookup: CommandLookup, recipe: Recipe, prepared: Prepared
    ) -> PreparedRun | Verdict:
        """Run setup on the checked-out files, and get the checks and the prompt ready."""
        workspace = AgentWorkspace(self._workspace, self._git, commit=prepared.commit, warn=self._journal.warn)
        opened = open_check_workspace(
            self._job, recipe, shell, self._workspace, base=prepared.base, credentials=self._environment.fetch_variables
        )
        verifier = self._resources.enter_context(opened)
        is_base_first = self._must_check_base_first(verifier, prepared.base)
        if is_base_first and (verdict := self.check_base(verifier, prepared.base)):
            return verdict
        failed_setups = self._set_up(recipe, shell, workspace)
        if _needs_new_workspace(verifier, prepared, failed_setups):
            self._journal.announce(
                "setup: starting again in a new workspace, since it fails only with the files of an earlier setup"
            )
            with self._workspace.replacing(self._journal.warn):
                return self.prepare(replaced=prepared)
        verdict = self._report_setup(failed_setups, prepared)
        verdict = verdict or self._find_missing_command(shell, lookup, recipe, prepared)
        if verdict or failed_setups:
            verdict = self.check_base(verifier, prepared.base) or verdict
        if verdict:
            return verdict
        rules = self._write_rules(shell, recipe, is_set_up=not failed_setups)
        notes = self._write_notes(prepared, failed_setups)
        return self._build_run(verifier, shell, workspace, prepared, rules=rules, notes=notes)

    def _check_out(self, replaced: Prepared | None) -> Prepared:
        start = self._job.start
        prepared = self._workspace.prepare(
            merge=[*start.merge, self._merged_target.revision] if self._merged_target else start.merge,
            inherited=start.inherited,
            published=start.published,
            is_merged=start.is_merged,
            is_quarantined=self._job.is_quarantined,
            run_id=self._job.id,
            superseded_runs=start.superseded_runs,
            only_commit=start.their_commit if start.is_review else "",
            personal=self._personal.list_clone_paths(),
        )
        if replaced:
            prepared = prepared._replace(notice=replaced.notice or prepared.notice)
        self._journal.redactor.learn(self._workspace.secrets(prepared.warnings))
        self._journal.warn(prepared.warnings)
        return prepared

    def _report_foreign_code(self) -> None:
        if self._job.is_quarantined:
            self._journal.announce("code from a fork: no `copy` files, decrypted files or `environment` of the runner")
        elif self._job.start.has_foreign_code:
            self._journal.warn(["This work may have code from a fork, and the runner has no sandbox to confine it."])

    def _open_shell(self) -> Shell:
        job = self._job
        environment = self._environment
        config = job.config.sandbox_config
        kind = isolation_for(config)
        variables = environment.variables | {
            "POSTROOM_AGENT": job.agent,
            "POSTROOM_DATA": job.config.data,
            "POSTROOM_RUN": job.id,
            "POSTROOM_TOKEN": job.token,
            "POSTROOM_URL": f"unix:{job.config.data}/{kind.daemon_socket}",
        }
        writable, read_only = self._workspace.mounts()
        if self._program.attachments:
            read_only.append(Path(self._program.attachments))
        return Shell(
            isolation=kind(
                config=config,
                variables=variables,
                configured=environment.configured,
                model_keys=self._program.model_keys(variables, config.folders.login),
                quarantine=self._workspace.quarantine if job.is_quarantined else None,
            ),
            area=Area(self._workspace.folder, writable, read_only),
            redactor=self._journal.redactor,
            log=self._journal,
            interruption=lambda: self._heartbeat.interruption,
            marker=marker_of(job.id),
        )

    def _set_up(self, recipe: Recipe, shell: Shell, workspace: AgentWorkspace) -> list[CheckResult]:
        """Run setup unless an earlier run's still holds, and return the failures."""
        if not recipe.setups:
            return []
        key = disk.recipe(self._job, recipe, versions_of(recipe, shell.isolation))
        if self._workspace.setups.is_current(key):
            self._journal.announce("setup: skipped, since nothing that it depends on has changed")
            return []
        self._observations.phase = "setup"
        failures = workspace.set_up(recipe, shell)
        if not failures:
            self._workspace.setups.record(key)
        return failures

    def _may_repair(self, prepared: Prepared) -> bool:
        """Whether a broken command is the agent's to repair: its branch may be the cause, or a person has asked."""
        return prepared.commit != prepared.base_commit or self._job.start.accepts_broken_base

    def _report_setup(self, failures: list[CheckResult], prepared: Prepared) -> Verdict | None:
        """Warn of failed setups. Unless the agent may repair them, end the run instead."""
        if failures and not self._may_repair(prepared):
            command = failures[0].command
            return obstructed(failures[0].reason, output=command.tail, advice=command.refusal)
        self._journal.warn([f"{failure.reason}." for failure in failures])
        return None

    def _find_missing_command(
        self, shell: Shell, lookup: CommandLookup, recipe: Recipe, prepared: Prepared
    ) -> Verdict | None:
        """Find out before any tokens are spent that the program cannot start, or that a check can never pass."""
        if missing := shell.isolation.find_missing(self._job.config.program, lookup.look_up):
            reason, _, output = missing.partition("\n")
            return obstructed(reason, output=output, holder=self._job.slot.own_holder)
        if self._may_repair(prepared):
            return None
        for check in recipe.checks:
            if check.prepare or check.services or check.environment.get("PATH"):  # these may provide the command
                continue
            match = _COMMAND_NAME.match(check.command)
            if match and lookup.look_up(match[1], check.directory, check.tools) is not None:
                return obstructed(f"check `{check.name}` cannot run: there is no command {match[1]}")
        return None

    def _write_rules(self, shell: Shell, recipe: Recipe, *, is_set_up: bool) -> list[str]:
        """Return the rules of the prompt that depend on the repository's files."""
        rules = []
        if self._job.is_quarantined:
            rules.append(_QUARANTINE)
        rules += describe_recipe(
            recipe, self._job.start, is_set_up=is_set_up, check_rounds=self._job.policy.check_rounds
        )
        rules.append(self._personal.describe_servers())
        rules.append(recipe.instructions)
        rules.append(self._program.local_instructions(shell.folder(recipe.directory)))
        return [rule.strip() for rule in rules if rule]

    def _write_notes(self, prepared: Prepared, failed_setups: list[CheckResult]) -> str:
        """Return what the agent should know about the state of its workspace."""
        notes = []
        if self._observations.rounds and not self._merged_target:
            notes.append(
                "Your work so far is saved, and more work of earlier steps is now merged. Check that the changes "
                "work together."
            )
        if prepared.notice:
            notes.append(prepared.notice)
        if prepared.conflict:
            notes.append(f"{prepared.conflict} Resolve them and commit the merge.")
        notes += [_FAILED_SETUP.format(reason=setup.reason, output=setup.command.tail) for setup in failed_setups]
        return "".join(f"\n{note}\n" for note in notes)

    def _build_run(
        self,
        verifier: Verifier,
        shell: Shell,
        workspace: AgentWorkspace,
        prepared: Prepared,
        *,
        rules: list[str],
        notes: str,
    ) -> PreparedRun:
        task = self._job.task
        target = self._merged_target or Target(self._job, self._git, prepared, warn=self._journal.warn)
        checks = RunChecks(
            self._job,
            verifier,
            self._journal,
            base_of=lambda commit: target.fork_of(commit, str(self._observations.base_commit)),
            merge_of=lambda commit: target.merge(commit, shell),
            list_ignored=workspace.list_ignored,
        )
        self._workspace.name_default_branch(target.name, prepared.base)
        self._job.files.sections.write_text(" ".join([*task.sections, *map(section_key, rules)]))
        new_rules = [rule for rule in rules if section_key(rule) not in task.known_sections]
        return PreparedRun(
            prompt=insert_rules(task.prompt, rules) + notes,
            news=insert_rules(task.news or task.prompt, new_rules) + notes,
            prepared=prepared,
            workspace=workspace,
            shell=shell,
            verifier=verifier,
            target=target,
            checks=checks,
            lookahead=self._look_ahead(verifier, target, prepared),
        )

    def _look_ahead(self, verifier: Verifier, target: Target, prepared: Prepared) -> Lookahead | None:
        """Get the check workspace ready, in the background if it can run beside the agent."""
        if self._job.begins_with_checks or not verifier.recipe.checks:
            return None
        if not verifier.shell.isolation.keeps_apart:
            if prepared.commit == prepared.base_commit:
                with suppress(OSError):  # the check gets the same error, and reports it
                    verifier.warm_caches(prepared.base_commit)
            return None
        compared = (target.last_tip or target.fork_of(prepared.commit, prepared.base_commit)).commit
        required = self._name_base(prepared.base) if self._job.needs_working_base else None
        lookahead = Lookahead(verifier, prepared, compared=compared, required=required)
        self._resources.callback(lookahead.cancel)
        return lookahead


def _needs_new_workspace(verifier: Verifier, prepared: Prepared, failed_setups: list[CheckResult]) -> bool:
    """Whether setup fails only over an earlier run's files. No clean checkout can show an unfinished merge."""
    if not prepared.is_warm or prepared.conflict:
        return False
    if not any(result.is_setup_error for result in failed_setups):
        return False
    with suppress(OSError):
        verifier.workspace.checkout(prepared.commit, verifier.recipe)
        return verifier.workspace.is_set_up or not verifier.set_up("a clean checkout")
    return False


def _find_obstacle(shell: Shell, lookup: CommandLookup, recipe: Recipe) -> str | None:
    """Return why this machine cannot run the recipe's commands."""
    if obstacle := shell.isolation.find_obstacle(lookup.look_up):
        return obstacle
    try:
        for entry in recipe.entries:
            shell.require(needs_of(entry))
    except OSError as error:
        return str(error)
    return None


def insert_rules(prompt: str, rules: list[str]) -> str:
    """Add rules at the end of Postroom's own, before any text from others."""
    return prompt.replace(f"\n{TASK_FOLLOWS}", "\n".join(["", *rules, TASK_FOLLOWS]), 1)
