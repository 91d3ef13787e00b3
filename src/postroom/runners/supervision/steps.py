"""The single steps of a run. Each one records what it observes; `workflow.py` decides what follows."""

import math
import os
import shlex
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from postroom.core.address import SOCKET
from postroom.runners import sandbox
from postroom.runners.job import Environment, Job, Observations, folders_of
from postroom.runners.programs import EntryKind, Invocation, Result, TroubleKind, Usage, program_for
from postroom.runners.project import FILE, BrokenProject, Project
from postroom.runners.redaction import Redactor
from postroom.runners.supervision.heartbeat import Heartbeat
from postroom.runners.supervision.processes import Limits
from postroom.runners.supervision.shell import CommandResult, Shell, describe_cutoff, describe_refusal, git_settings
from postroom.runners.workspaces import disk
from postroom.runners.workspaces.git import Git
from postroom.runners.workspaces.workspace import Prepared, Saved, Workspace

MAX_PROGRAM_OUTPUT = 64 * 1024 * 1024
MAX_NAMED = 5
OVERRIDABLE = ("setup", "check", "directory", "tests")
SILENCE_LIMIT_S = 900
"""Agent programs print nothing during a tool call, which may take ten minutes."""
MODEL_PATIENCE_S = 120.0
"""At the time limit, a model that has been silent for so long is to blame."""
EXIT_TIMEOUT_S = 60.0
"""How long a program may go on after the agent has reported an outcome."""


class Interrupted(Exception):
    """The run has lost its lease, or was stopped."""


class Turn(NamedTuple):
    result: Result
    cutoff: str | None
    """The limit that ended the program, in words."""
    unanswered: bool
    """Whether the program was cut off while it waited for its model."""


class Steps:
    """Works in one run's workspace. The log is this process's stdout."""

    def __init__(self, job: Job, environment: Environment) -> None:
        self.job = job
        self.seen = Observations()
        self.heartbeat = Heartbeat(job, self.seen)
        self._attachments = job.attachments if os.path.isdir(job.attachments) else ""  # else a mount would fail
        self.program = program_for(
            job.program,
            job.arguments,
            protocol=job.protocol,
            allow_tools=job.allow_tools,
            repository=job.repository,
            workspace=os.path.realpath(job.workspace),
            attachments=self._attachments,
            is_sandboxed=job.sandbox,
        )
        self.redactor = Redactor(environment.secrets)
        self.redactor.learn({job.token: "the run's token"})
        self.workspace = Workspace(
            repository=job.repository,
            folder=job.workspace,
            branch=job.branch,
            base=job.base,
            copy=job.copy,
            fetch=job.fetch,
            fetch_variables=environment.fetch_variables,
            reuse=job.reuse_workspace or job.has_fallback,
            settings=git_settings(job.sandbox, job.wrapper),
            committer=job.agent if job.publishes else "",
        )
        self.has_unsaved_work = False
        self.rules = ""
        """What the repository's settings add to the prompt."""
        self.refusal = ""
        """Names the hosts that the sandbox refused to the last command."""
        variables = environment.variables | {
            "POSTROOM_AGENT": job.agent,
            "POSTROOM_DATA": job.data,
            "POSTROOM_RUN": job.id,
            "POSTROOM_TOKEN": job.token,
            "POSTROOM_URL": f"unix:{job.data}/{sandbox.SHARED_SOCKET if job.wrapper or job.sandbox else SOCKET}",
        }
        self._shell = Shell(
            workspace=self.workspace,
            repository=Path(job.repository),
            directory=job.directory,
            variables=variables,
            redactor=self.redactor,
            log=self._log,
            attachments=self._attachments,
        )
        self._settings, self._configured = job, environment.configured
        self._session, self._session_usage = job.session, Usage(**job.spent)
        self._usage = Usage()
        self._time_left_s: float = job.time_limit_s
        self._ends_line = True

    def prepare(self) -> Prepared:
        job = self.job
        prepared = self.workspace.prepare(
            merge=job.merge, inherited=job.inherited, published=job.published, is_merged=job.is_merged
        )
        self.redactor.learn(self.workspace.secrets(prepared.warnings))
        self.warn(prepared.warnings)
        self._follow_project(prepared.base)
        if job.wrapper:
            self._shell.wrapper = sandbox.expand(
                job.wrapper,
                workspace=self.workspace,
                data=Path(job.data),
                runner=job.runner,
                attachments=self._attachments,
            )
        if job.sandbox:
            from postroom.runners.sandbox.boundary import Sandbox  # other runs need not load TLS

            self._shell.sandbox = Sandbox(
                data=Path(job.data),
                runner=job.runner,
                variables=self._shell.variables,
                configured=self._configured,
                private=[Path(each) for each in (job.repository, *job.private)],
                allow_hosts=job.allow_hosts,
                home=folders_of(Path(job.data), job.runner).home,
                agent=self.program,
            )
        return prepared

    def _follow_project(self, base: str) -> None:
        """Take from the repository's own settings what the runner's leave open."""
        git, settings = Git(self.job.repository), self._settings
        project = Project.read(git, base)
        chosen = {name: value for name in OVERRIDABLE if (value := getattr(project, name)) is not None}
        for name in chosen.keys() & settings.written:
            if chosen.pop(name) != getattr(settings, name):
                self.warn([f"The runner's `{name}` is used instead of the one in {FILE}."])
        self.job = job = replace(settings, **chosen)
        self.seen.check_command = job.check or None
        if job.directory and not git("ls-tree", "--full-tree", "-d", base, "--", job.directory):
            raise BrokenProject(f"the base has no directory {job.directory}")
        self._shell.directory = job.directory
        rules = [f"The todo is done only if `{job.check}` passes afterwards." if chosen.get("check") else ""]
        rules += [
            f"The project is in {job.directory}/, where you start." if job.directory else "",
            project.instructions or "",
            self.program.local_instructions(self._shell.folder),
        ]
        self.rules = "".join(f"{each.strip()}\n" for each in rules if each)

    def set_up(self) -> CommandResult:
        if self.workspace.is_set_up(recipe := disk.recipe(self.job)):
            self._announce("setup: skipped, since nothing that it depends on has changed")
            return CommandResult(code=0, failure=None, tail="")
        result = self._run_command("setup", self.job.setup, keep_edits=False)
        if not result.failure:
            self.workspace.note_setup(recipe)
        return result

    def look_up(self, executable: str) -> CommandResult:
        """Test whether a command can be found inside the wrapper."""
        return self._run('command -v "$0" >/dev/null', executable)

    def find_sandbox_obstacle(self) -> str | None:
        """Return why no command starts in the sandbox."""
        from postroom.runners.sandbox.bubblewrap import find_obstacle

        return (found := self._run(":")).failure and (find_obstacle() or f"the sandbox does not start: {found.tail}")

    def converse(self, *, resumed: str, fresh: str) -> Turn:
        """Give the agent a turn, with the prompt for a resumed conversation or, failing that, for a new one."""
        self.seen.phase, self.seen.rounds, self.has_unsaved_work = "agent", self.seen.rounds + 1, True
        if self.seen.rounds > 1 or self.job.setup:
            self._announce(f"round {self.seen.rounds}")
        if self.seen.rounds == 1:
            self.job.files.task.write_text(self.redactor.text(resumed if self._session else fresh))
        if self._session:
            turn = self._invoke(resumed)
            if not turn.result.session_lost:
                return turn
            self.warn(["The earlier conversation is gone, so the agent started from a summary."])
        self._session, self._session_usage = None, Usage()
        return self._invoke(fresh)

    def save(self, message: str = "") -> Saved:
        seen = self.seen
        seen.phase = "save"
        saved = self.workspace.save(message or self.job.title, self.job.agent)
        self.has_unsaved_work = False
        if saved.commit != seen.commit:
            seen.check_exit_code, seen.evidence = None, []
        seen.branch, seen.commit, seen.base_commit = saved.branch, saved.commit, saved.base_commit
        seen.changed = seen.changed or saved.changed
        seen.other_branches = list(saved.other_branches)
        self.warn(saved.warnings)
        return saved

    def check(self, *, keep_edits: bool) -> CommandResult:
        result = self._run_command("check", self.job.check, keep_edits=keep_edits)
        self.seen.check_exit_code, self.seen.check_output = result.code, result.tail
        self._announce(f"check failed: {result.failure}" if result.failure else "check passed")
        return result

    def run_aside(self, step: str, script: str) -> CommandResult:
        """Run a command during a visit to another commit."""
        self.seen.phase = "evidence"
        self._announce(f"{step}: {script}")
        result = self._run(script)
        self._announce(f"{step}: {result.failure or 'passed'}")
        return result

    def consult(self, prompt: str) -> Turn:
        """Ask the reviewer in a new conversation. It has no token, and what it writes is undone."""
        job, visits = self.job, self.workspace.visits
        arguments = [*program_for(job.reviewer).read_only_arguments, *job.reviewer_arguments]
        program = program_for(job.reviewer, arguments, repository=job.repository, is_sandboxed=job.sandbox)
        parser, limits = program.parser(), Limits(time_s=job.time_limit_s, output_bytes=MAX_PROGRAM_OUTPUT)
        shell = replace(self._shell, variables=self._shell.variables | {"POSTROOM_TOKEN": "none"})
        if job.reviewer != job.program:  # the transcript could not read its events
            shell.log = lambda _: None

        def receive(text: str) -> None:
            for line in text.splitlines():
                parser.feed(line)

        self.seen.phase = "review"
        self._announce(f"review by {job.reviewer}")
        visits.begin(str(self.seen.commit))
        try:
            with self._watching(lambda: parser.trouble is not None) as is_interrupted:
                exit = shell.execute(
                    lambda variables: program.invocation(environment=variables),
                    limits=limits,
                    receive=receive,
                    is_interrupted=is_interrupted,
                    stdin=prompt,
                    program=program,
                )
        finally:
            visits.end()
        result = parser.finish(exit.code)
        self._usage += result.usage
        self._observe(self._session, self._usage)
        cutoff = describe_cutoff(exit.cutoff, limits, job.time_limit_s) if exit.cutoff and not result.trouble else None
        return Turn(result=result, cutoff=cutoff, unanswered=False)

    def for_others(self, text: str) -> str:
        """Return a text without secrets, and with paths that mean something on another machine."""
        text = self.redactor.text(text)
        for folder in dict.fromkeys([str(self.workspace.folder), self.job.workspace]):
            text = text.replace(f"file://{folder}/", "").replace(f"{folder}/", "").replace(folder, ".")
        return text.replace(f"{Path.home()}/", "~/")

    def warn(self, warnings: Sequence[str]) -> None:
        self.seen.warnings = list(dict.fromkeys([*self.seen.warnings, *map(self.redactor.text, warnings)]))

    def _invoke(self, prompt: str) -> Turn:
        program, heartbeat = self.program, self.heartbeat
        parser = program.parser(spent=self._session_usage)
        proposals, exit_by, answered = heartbeat.directive.proposals, math.inf, not program.is_known

        started_at = heard_at = time.monotonic()

        def build(variables: dict[str, str]) -> Invocation:
            variables |= {"POSTROOM_PROPOSALS": str(proposals)}  # after one more, hooks bring no mail
            return program.invocation(environment=variables, session=self._session)

        def receive(text: str) -> None:
            nonlocal answered, heard_at
            for line in text.removesuffix("\n").split("\n") if program.is_known else [text]:
                parser.feed(line)
                answered = answered or any(
                    entry.kind in (EntryKind.TEXT, EntryKind.TOOL_CALL) for entry in program.transcript(line)
                )
            heard_at = time.monotonic()
            self._observe(parser.session, self._usage + parser.usage)

        def must_end() -> bool:
            nonlocal exit_by
            if heartbeat.directive.proposals > proposals or heartbeat.directive.claim == "done":
                exit_by = min(exit_by, time.monotonic() + EXIT_TIMEOUT_S)
            return parser.trouble is not None or time.monotonic() > exit_by

        silence_s = self.job.silence_limit_s or (SILENCE_LIMIT_S if program.is_known else None)
        limits = Limits(time_s=self._time_left_s, output_bytes=MAX_PROGRAM_OUTPUT, silence_s=silence_s)
        with self._watching(must_end) as is_interrupted:
            exit = self._shell.execute(
                build, limits=limits, receive=receive, is_interrupted=is_interrupted, stdin=prompt, program=program
            )
        result = self._with_remedy(parser.finish(exit.code))
        result = replace(result, note=self.for_others(result.note), last_message=self.for_others(result.last_message))
        self._note_refusals(map(str, result.denials))
        self._time_left_s -= time.monotonic() - started_at
        self._usage += result.usage
        self._session, self._session_usage = result.session, self._session_usage + result.usage
        self._observe(result.session, self._usage)
        if result.succeeded:
            self.seen.summary = result.note
        is_silent = exit.cutoff == "silence" or (
            exit.cutoff == "time" and time.monotonic() > heard_at + MODEL_PATIENCE_S
        )
        return Turn(
            result=result,
            cutoff=exit.cutoff and describe_cutoff(exit.cutoff, limits, self.job.time_limit_s),
            unanswered=is_silent and (parser.awaits_model or not answered),
        )

    def _note_refusals(self, refusals: Iterable[str]) -> None:
        self.seen.refusals = list(dict.fromkeys([*self.seen.refusals, *map(self.redactor.text, refusals)]))

    def _with_remedy(self, result: Result) -> Result:
        """Name Postroom's own command for a refusal, and for a login that is missing in the sandbox."""
        if tools := self.program.tools_for(result.denials):
            command = shlex.join(
                ["postroom", "runner", "allow", self.job.runner, *(f"--tool={each}" for each in tools)]
            )
            denied = ", ".join(map(str, result.denials))
            result = replace(result, advice=f"permission denied for {denied}. To allow it, run: {command}")
        box, program, trouble = self._shell.sandbox, self.program, result.trouble
        if not (box and trouble) or (
            trouble.kind is not TroubleKind.LOGIN and program.has_login(box.variables, box.login)
        ):
            return result
        command = f"postroom runner login {self.job.runner}" + f" --program {Path(self.job.program).name}" * bool(
            self.job.position
        )
        remedy = f"The sandbox needs {program.key}" + f" or a login of its own: {command}" * bool(program.login)
        return replace(result, trouble=replace(trouble, detail=f"{remedy} ({trouble.detail})"))

    def _observe(self, session: str | None, usage: Usage) -> None:
        vars(self.seen).update(vars(usage), session=session)

    def _run_command(self, phase: str, script: str, *, keep_edits: bool) -> CommandResult:
        self.seen.phase = phase
        self._announce(f"{phase}: {script}")
        self.workspace.begin_command()
        result = self._run(script)
        if paths := self.workspace.end_command(keep_edits=keep_edits and not result.was_cut_off):
            rest = f" and {len(paths) - MAX_NAMED} more" if len(paths) > MAX_NAMED else ""
            names = ", ".join(map(repr, paths[:MAX_NAMED]))
            self.warn([f"Changes by {phase} to unignored files are not saved: {names}{rest}."])
        return result

    def _run(self, script: str, *arguments: str) -> CommandResult:
        with self._watching() as is_interrupted:
            result = self._shell.run(
                script, *arguments, limit_s=self.job.command_limit_s, is_interrupted=is_interrupted
            )
        return result._replace(tail=self.for_others(result.tail))

    @contextmanager
    def _watching(self, must_end: Callable[[], bool] = lambda: False) -> Iterator[Callable[[], bool]]:
        """Yield the test for whether a command must end. Afterwards, name the hosts that it was refused."""
        interruption = self.heartbeat.interruption

        def is_interrupted() -> bool:
            nonlocal interruption
            interruption = self.heartbeat.interruption
            return bool(interruption) or must_end()

        if interruption:
            raise Interrupted(interruption)
        yield is_interrupted
        if box := self._shell.sandbox:
            refused, box.contacts.refused = sorted(box.contacts.refused), set()
            self.refusal = describe_refusal(self.job.runner, refused)
            self.warn([self.refusal] if refused else [])
            self._note_refusals(refused)
        if interruption:
            raise Interrupted(interruption)

    def _announce(self, step: str) -> None:
        self._log(("" if self._ends_line else "\n") + self.redactor.text(f"[postroom] {step}\n"))

    def _log(self, text: str) -> None:
        os.write(1, text.encode())
        self._ends_line = text.endswith("\n")
