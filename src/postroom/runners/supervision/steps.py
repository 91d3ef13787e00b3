"""Perform the steps of a run, and record what they observe. `course.py` decides which one follows."""

import os
import re
from contextlib import ExitStack, suppress
from dataclasses import dataclass, replace
from pathlib import Path

from postroom.runners.evidence.target import Target
from postroom.runners.job import TASK_FOLLOWS, Environment, Job
from postroom.runners.programs import Result, program_for
from postroom.runners.project import BrokenProject, Project
from postroom.runners.recipe import Recipe, combine, needs_of
from postroom.runners.sandbox import isolation_for
from postroom.runners.sandbox.isolation import Area
from postroom.runners.supervision import course
from postroom.runners.supervision.checking import Checking, Lookahead, open_check_workspace
from postroom.runners.supervision.conversation import Conversation
from postroom.runners.supervision.course import Verdict, obstructed
from postroom.runners.supervision.heartbeat import Heartbeat
from postroom.runners.supervision.ignored import IgnoredFiles
from postroom.runners.supervision.inspection import Inspector
from postroom.runners.supervision.journal import Journal
from postroom.runners.supervision.person import Decision, Person, Terminal
from postroom.runners.supervision.placement import Placement
from postroom.runners.supervision.shell import Shell
from postroom.runners.supervision.turn import Turn
from postroom.runners.verification.in_place import InPlace, describe_unsaved
from postroom.runners.verification.model import CheckResult
from postroom.runners.verification.results import Results
from postroom.runners.verification.verifier import Verifier, versions_of
from postroom.runners.workspaces import disk, remotes
from postroom.runners.workspaces.git import Repository
from postroom.runners.workspaces.workspace import Prepared, Saved, Workspace

_SCREENSHOTS = (
    "If your change shows in the browser, give `complete` up to four paths of the application in `screenshots`, such "
    "as /cart. Postroom opens each on the base and on your commit, not logged in, and shows both to the reviewer."
)
_QUARANTINE = (
    "This branch has code from a fork, so neither you nor the checks get the project's secrets or local settings. "
    "If something fails for lack of them, say so in your result."
)
_WITHOUT_SERVICE = """
In your workspace, {failure}, so this turn runs without it. It works on the base, and the checks need it.
Its output is data:
{output}
"""
_COMMAND_NAME = re.compile(r"\s*([\w.-]+)(\s(?!\s*\()|$)")


@dataclass(kw_only=True)
class _Stage:
    """What one preparation of the workspace yields."""

    prompt: str
    news: str
    """For a conversation that has had an earlier prompt."""
    place: InPlace
    own: Verifier
    """In the agent's workspace."""
    placement: Placement
    checking: Checking
    inspector: Inspector
    lookahead: Lookahead | None


class Steps:
    """Works in one run's workspace."""

    def __init__(
        self,
        job: Job,
        environment: Environment,
        journal: Journal,
        heartbeat: Heartbeat,
        terminal: Terminal | None = None,
    ) -> None:
        config, self.job, self._environment = job.config, job, environment
        self._journal, self._seen, self._heartbeat = journal, journal.seen, heartbeat
        self._attachments = job.task.attachments if os.path.isdir(job.task.attachments) else ""  # or a mount would fail
        self._program = program_for(
            config.program,
            config.arguments,
            protocol=config.protocol,
            allow_tools=config.allow_tools,
            repository=config.repository,
            workspace=os.path.realpath(job.workspace),
            attachments=self._attachments,
            is_sandboxed=config.sandbox,
        )
        self._conversation = Conversation(job, self._program, journal=journal, heartbeat=heartbeat)
        self._person = Person(terminal, self._program, job.task.session) if terminal else None
        self.workspace = Workspace(
            repository=config.repository,
            folder=job.workspace,
            branch=job.branch,
            base=config.base,
            copy=config.copy,
            fetch=config.fetch,
            fetch_variables=environment.fetch_variables,
            reuse=job.policy.reuse_workspace or job.slot.has_fallback,
            settings=isolation_for(config).git_settings,
            committer=job.agent if job.start.publishes else "",
            counterpart=job.start.counterpart,
        )
        self._git = Repository(config.repository, **environment.fetch_variables)
        self._held = ExitStack()
        self._stage: _Stage
        self._screenshots: list[str] | None = None
        """The paths that the agent has last named."""
        self.has_unsaved_work = False

    def work(self) -> Verdict:
        """Take the run to its verdict; raise Interrupted, or OSError if the work cannot be saved."""
        state = course.State(job=self.job)
        step: course.Step | Verdict = course.Prepare()
        with self._held:
            while not isinstance(step, Verdict):
                state, step = course.next_step(state, self._perform(step))
            if step.outcome == "done":
                self._photograph()
        return step

    def save(self, message: str = "") -> Saved:
        seen = self._seen
        seen.phase = "save"
        saved = self.workspace.save(message or self.job.title, self.job.agent)
        self.has_unsaved_work = False
        if saved.commit != seen.commit:
            seen.check_exit_code, seen.evidence = None, []
        seen.branch, seen.commit, seen.base_commit = saved.branch, saved.commit, saved.base_commit
        seen.changed = seen.changed or saved.changed
        seen.other_branches = list(saved.other_branches)
        self._journal.warn(saved.warnings)
        return saved

    def _perform(self, step: course.Step) -> course.Result:
        match step:
            case course.Prepare():
                return self._prepare()
            case course.Converse():
                return self._converse(step.feedback)
            case course.Attend():
                return self._attend(step.problem)
            case course.Verify():
                return self._verify(keep_edits=step.keep_edits)
            case course.Inspect():
                return self._inspect(step.description)

    def _prepare(self, replaced: Prepared | None = None) -> course.Ready | Verdict:
        """Prepare the workspace. A preparation that is `replaced` passes on its notice of a rewritten branch."""
        job, start = self.job, self.job.start
        self._held.close()
        try:
            prepared = self.workspace.prepare(
                merge=start.merge,
                inherited=start.inherited,
                published=start.published,
                is_merged=start.is_merged,
                is_quarantined=job.is_quarantined,
                run_id=job.id,
                superseded_runs=start.superseded_runs,
            )
            if replaced:
                prepared = prepared._replace(notice=replaced.notice or prepared.notice)
            self._journal.redactor.learn(self.workspace.secrets(prepared.warnings))
            self._journal.warn(prepared.warnings)
            project, warnings = combine(job.config.commands, Project.read(self._git, prepared.base))
            self._journal.warn(warnings)
            recipe = Recipe.of(project)
            recipe.require_directories(self._git, prepared.base)
        except BrokenProject as error:
            return obstructed(str(error))
        except OSError as error:
            if (start.merge or start.inherited) and not isinstance(error, remotes.RepositoryError):
                raise  # those belong to the todo
            return obstructed(f"the workspace cannot be prepared: {error}")
        self._seen.check_command = recipe.summary or None
        if job.is_quarantined:
            self._journal.announce("code from a fork: no `copy` files, decrypted files or `environment` of the runner")
        elif start.has_foreign_code:
            self._journal.warn(["This work may have code from a fork, and the runner has no sandbox to confine it."])
        shell = self._open_shell()
        if obstacle := shell.isolation.find_obstacle(shell.look_up):
            return obstructed(obstacle)
        try:
            for each in recipe.entries:
                shell.isolation.require(needs_of(each))
        except OSError as error:
            return obstructed(str(error))
        place = InPlace(
            self.workspace,
            self._git,
            area=shell.area,
            commit=prepared.commit,
            warn=self._journal.warn,
            has_checks=bool(recipe.checks) and not job.policy.clean_check,
        )
        results = Results(Path(job.config.data), is_shared=not start.has_foreign_code)
        own = Verifier(recipe=recipe, place=place, shell=shell, results=results)
        placement = Placement(
            own,
            lambda: self._open_check_workspace(own, prepared),
            prepared=prepared,
            ignored=IgnoredFiles(self.workspace, job.task.told),
            clean_check=job.policy.clean_check,
        )
        failed = self._set_up(own, place)
        if placement.needs_new_workspace(failed):
            self._journal.announce("setup: starting again in a new workspace, since it only fails over earlier files")
            with self.workspace.replacing(self._journal.warn):
                return self._prepare(replaced=prepared)
        notes = self._report_setup(failed, prepared)
        if isinstance(notes, Verdict):
            return notes
        if verdict := self._find_missing_command(shell, recipe, prepared):
            return verdict
        rules = [
            _QUARANTINE if job.is_quarantined else "",
            *recipe.describe(is_clean=job.policy.clean_check, is_set_up=not notes),
            _SCREENSHOTS * bool(recipe.preview),
            project.instructions or "",
            self._program.local_instructions(shell.folder(recipe.directory)),
        ]
        prompt, news = (
            self._write_prompt(each or job.task.prompt, rules, prepared, notes) for each in ("", job.task.news)
        )
        self._stage = self._stage_for(placement, place, prepared, prompt=prompt, news=news)
        return course.Ready(has_checks=bool(recipe.checks), is_known_program=self._program.is_known)

    def _open_shell(self) -> Shell:
        job, environment, kind = self.job, self._environment, isolation_for(self.job.config)
        variables = environment.variables | {
            "POSTROOM_AGENT": job.agent,
            "POSTROOM_DATA": job.config.data,
            "POSTROOM_RUN": job.id,
            "POSTROOM_TOKEN": job.token,
            "POSTROOM_URL": f"unix:{job.config.data}/{kind.socket}",
        }
        writable, read_only = self.workspace.mounts()
        return Shell(
            isolation=kind(
                config=job.config,
                variables=variables,
                configured=environment.configured,
                agent=self._program,
                quarantine=self.workspace.quarantine if job.is_quarantined else None,
            ),
            area=Area(self.workspace.folder, writable, read_only + [Path(self._attachments)] * bool(self._attachments)),
            redactor=self._journal.redactor,
            log=self._journal,
            interruption=lambda: self._heartbeat.interruption,
        )

    def _open_check_workspace(self, own: Verifier, prepared: Prepared) -> Verifier:
        opened = open_check_workspace(
            self.job, own, self.workspace, base=prepared.base, credentials=self._environment.fetch_variables
        )
        return self._held.enter_context(opened)

    def _set_up(self, own: Verifier, place: InPlace) -> list[CheckResult]:
        """Return the failures."""
        if not own.recipe.setups:
            return []
        key = disk.recipe(self.job, own.recipe, versions_of(own.recipe, own.shell.isolation))
        if earlier := self.workspace.last_setup:
            place.reuse_setup(earlier)
        if self.workspace.is_set_up(key):
            self._journal.announce("setup: skipped, since nothing that it depends on has changed")
            return []
        self._seen.phase = "setup"
        if not (failed := [result for _, result in own.set_up()]):
            self.workspace.note_setup(key, read=place.setup_inputs)
        return failed

    def _report_setup(self, failed: list[CheckResult], prepared: Prepared) -> str | Verdict:
        """Return what the agent should know about a failure, unless that has nothing to do with its branch."""
        if failed and prepared.commit == prepared.base_commit:
            return obstructed(failed[0].reason, output=f"{failed[0].command.tail}\n{failed[0].command.refusal}".strip())
        self._journal.warn([f"{each.reason}." for each in failed])
        return "".join(
            f"\nThe {each.reason}, perhaps because of an earlier setup's files, or of earlier work on this branch:\n"
            f"{each.command.tail}\n"
            for each in failed
        )

    def _find_missing_command(self, shell: Shell, recipe: Recipe, prepared: Prepared) -> Verdict | None:
        """Find out before any tokens are spent that the program cannot start, or that a check can never pass."""
        if missing := shell.isolation.find_missing(self.job.config.program, shell.look_up):
            reason, _, output = missing.partition("\n")
            return obstructed(reason, output=output, holder=self.job.slot.own_holder)
        if prepared.commit != prepared.base_commit:  # the branch may have removed the command, and can restore it
            return None
        for each in recipe.checks:
            name = (
                None
                if each.prepare or each.services or each.environment.get("PATH")
                else _COMMAND_NAME.match(each.command)
            )
            if name and shell.look_up(name[1], each.directory, each.tools) is not None:
                return obstructed(f"check `{each.name}` cannot run: there is no command {name[1]}")
        return None

    def _write_prompt(self, task: str, rules: list[str], prepared: Prepared, notes: str) -> str:
        text = "".join(f"{each.strip()}\n" for each in rules if each)
        prompt = task.replace(f"\n{TASK_FOLLOWS}", f"\n{text}{TASK_FOLLOWS}", 1)
        if self._seen.rounds:
            prompt += (
                "\nYour work so far is saved, and more work of earlier steps is now merged. Check that all fits.\n"
            )
        if prepared.notice:
            prompt += f"\n{prepared.notice}\n"
        if prepared.conflict:
            prompt += f"\n{prepared.conflict} Resolve them and commit the merge.\n"
        return prompt + notes

    def _stage_for(self, placement: Placement, place: InPlace, prepared: Prepared, *, prompt: str, news: str) -> _Stage:
        own = placement.in_place
        target = Target(self.job, self._git, prepared, warn=self._journal.warn)
        checking = Checking(
            self.job,
            placement,
            self._journal,
            base_of=lambda commit: target.fork_of(commit, str(self._seen.base_commit)),
        )
        return _Stage(
            prompt=prompt,
            news=news,
            place=place,
            own=own,
            placement=placement,
            checking=checking,
            inspector=Inspector(self.job, self._journal, consult=self._consult, for_others=own.shell.for_others),
            lookahead=self._look_ahead(placement.preferred, target, prepared),
        )

    def _look_ahead(self, verifier: Verifier, target: Target, prepared: Prepared) -> Lookahead | None:
        """Get the check workspace ready, in the background if it can run beside the agent."""
        if not (verifier.place.is_clean and verifier.recipe.checks):
            return None
        if not verifier.shell.isolation.keeps_apart:
            with suppress(OSError):  # the check meets the same trouble, and reports it
                verifier.warm_caches(prepared.base_commit)
            return None
        base = target.fork_of(prepared.commit, prepared.base_commit).commit if self.job.policy.evidence else None
        lookahead = Lookahead(verifier, base=base, start=prepared)
        self._held.callback(lookahead.cancel)
        return lookahead

    def _converse(self, feedback: str) -> course.Spoken | Verdict:
        job, seen, stage = self.job, self._seen, self._stage
        seen.phase, seen.rounds, self.has_unsaved_work = "agent", seen.rounds + 1, True
        if seen.rounds > 1 or stage.own.recipe.setups:
            self._journal.announce(f"round {seen.rounds}")
        proposals = self._heartbeat.directive.proposals
        stage.placement.ignored.begin_turn()
        try:
            turn = self._take_turn(feedback)
        except (OSError, ValueError) as error:
            return obstructed(f"{job.config.program} cannot run: {error}", holder=job.slot.own_holder)
        if turn.result.succeeded:
            seen.summary = turn.result.note
        stage.place.saved = (saved := self.save()).commit
        said = self._heartbeat.synchronize()
        result, has_proposed = turn.result, said.proposals > proposals
        if has_proposed:
            seen.summary = seen.summary or said.note * (said.outcome == "done")
            self._screenshots = self._screenshots if said.screenshots is None else said.screenshots
        elif result.trouble or turn.unanswered:
            seen.summary = result.last_message or seen.summary  # for the program that goes on
        elif result.advice and result.succeeded and seen.changed:
            self._journal.warn([f"{result.advice[0].upper()}{result.advice[1:]}"])
        return course.Spoken(
            turn=turn,
            saved=saved,
            said=said,
            has_proposed=has_proposed,
            summary=seen.summary,
            changed=seen.changed,
            missing=tuple(self.workspace.missing_from(saved.commit)),
        )

    def _take_turn(self, feedback: str) -> Turn:
        """Give the agent a turn. It goes on without a service that fails here and works on the base."""
        stage = self._stage
        recipe = stage.own.recipe
        proposals = self._heartbeat.directive.proposals
        notes = ""
        while True:
            turn = self._conversation.converse(
                stage.own.shell,
                recipe,
                stage.place,
                resumed=(feedback or stage.news) + notes,
                fresh=f"{stage.prompt}{self.job.task.history}\n{feedback}{notes}",
            )
            if not turn.obstacle or self._heartbeat.synchronize().proposals > proposals:
                return turn
            remaining = recipe.without_service(turn.obstacle.service_port)
            if remaining == recipe:
                return turn
            if stage.lookahead:
                stage.lookahead.wait(self._journal)
            if not stage.placement.services_work_on_base():
                return turn
            self._journal.announce(f"going on, although {turn.obstacle.failure}")
            notes += _WITHOUT_SERVICE.format(failure=turn.obstacle.failure, output=turn.obstacle.tail)
            recipe = remaining

    def _attend(self, problem: str) -> course.Spoken:
        """Save before and after each question, since the person may also edit the folder from outside."""
        job, seen, stage, person = self.job, self._seen, self._stage, self._person
        assert person
        shell, seen.session, self.has_unsaved_work = stage.own.shell, job.task.session, True
        seen.phase = "person"
        stage.place.is_attended = True
        stage.placement.ignored.begin_turn()
        decision = person.decide(shell, problem) if problem else Decision("open")
        while decision.choice in ("open", "shell"):
            person.work(shell, stage.own.recipe, stage.place, wants_shell=decision.choice == "shell")
            stage.place.saved = self.save().commit
            seen.phase, self.has_unsaved_work = "person", True
            decision = person.decide(shell, "")
        stage.place.saved = (saved := self.save()).commit
        said = course.decided(job, decision, changed=seen.changed)
        seen.summary = said.note * (said.outcome == "done")
        return course.Spoken(
            turn=Turn(Result.of_success(said.note)),
            saved=saved,
            said=replace(said, claim=self._heartbeat.synchronize().claim),
            has_proposed=True,
            summary=seen.summary,
            changed=seen.changed,
            missing=tuple(self.workspace.missing_from(saved.commit)),
        )

    def _verify(self, *, keep_edits: bool) -> course.Edited | course.Verified | Verdict:
        stage, commit = self._stage, str(self._seen.commit)
        self._seen.phase = "check"
        if stage.lookahead:
            stage.lookahead.wait(self._journal)
        found = stage.checking.run(commit, keep_edits=keep_edits)
        unmet = found.unmet
        if unmet and not (unmet.step == "service" and stage.placement.services_work_on_base()):
            return obstructed(unmet.reason, output=unmet.command.tail)
        if keep_edits and (found.edits or not self.job.policy.clean_check):
            stage.place.saved = (saved := self.save("Apply the changes made by the check")).commit
            if saved.commit != commit:
                stage.place.note_edits(commit, saved.commit)
                return course.Edited(saved=saved)
        elif found.edits:
            self._journal.warn([describe_unsaved("check", found.edits)])
        verified = stage.checking.judge(commit, found)
        if verified.objection:
            self._end_visits()
        return verified

    def _inspect(self, description: str) -> course.Inspected:
        findings = self._stage.checking.gather(str(self._seen.commit))
        self._end_visits()
        return course.Inspected(tuple(self._stage.inspector.inspect(findings, description)))

    def _photograph(self) -> None:
        """Only the last commit gets pictures. Earlier work's paths are taken again, unless it is published already."""
        job, seen, stage, paths = self.job, self._seen, self._stage, self._screenshots
        if paths is None and seen.commit not in job.start.published:
            paths = job.task.screenshots
        if paths and seen.branch and stage.own.recipe.preview:
            stage.checking.photograph(str(seen.commit), paths)
        elif paths and not stage.own.recipe.preview:
            self._journal.warn(
                ["No screenshots were taken, since neither the runner nor .postroom.toml has a preview."]
            )

    def _consult(self, prompt: str) -> Turn:
        """What the reviewer writes is undone."""
        own, visits = self._stage.own, self.workspace.visits
        visits.begin(str(self._seen.commit))
        try:
            return self._conversation.consult(own.shell, own.recipe.directory, prompt)
        finally:
            visits.end()

    def _end_visits(self) -> None:
        """Give the agent its files back, with an environment that fits them."""
        place, own = self._stage.place, self._stage.own
        if place.is_visiting and not place.show(place.saved, own.recipe):
            self._journal.warn([f"In the agent's workspace, {each.reason}." for _, each in own.set_up()])
