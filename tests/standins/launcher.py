"""A stand-in for a run's supervisor. `tests/unattended/issues/test_launcher_contract.py` holds it to the real one."""

import os
import shutil
import signal
import subprocess
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict
from pathlib import Path

from patience import PATIENCE_S
from postroom.checking.findings import Finding
from postroom.core.address import ADMIN_TOKEN, SOCKET, Daemon
from postroom.core.request import call_with_headers
from postroom.core.version import VERSION, VERSION_HEADER
from postroom.errors import Unavailable
from postroom.git.repository import DOMAIN
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.progress import Directive
from postroom.unattended.runners.run_files import RunFiles
from standins.forges.git_store import GitStore

HEARTBEAT_S = 0.1


class StandInLauncher:
    """Gives the runner's program one turn in a plain folder, and commits that folder to the runner's clone.

    It has no setup, sandbox or redaction, the check always passes, and a rewritten branch is merged, not replayed.
    """

    def __init__(self, hosted):
        self.hosted = hosted
        self.jobs = {}
        """By run, oldest first."""
        self.reported = {}
        """Fields that replace those of each report, such as a cost."""
        self.findings = []
        """The evidence of each run, besides the check's verdict."""
        self._pool = ThreadPoolExecutor()
        self._runs = []

    def __call__(self, data, run_id, environment):
        if run_id not in self.jobs:
            self.jobs[run_id] = Job.read(RunFiles(data, run_id).job)
            run = _Run(self, self.jobs[run_id], environment().variables)
            self._runs.append(self._pool.submit(run.execute))

    @property
    def last_job(self):
        return list(self.jobs.values())[-1]

    def close(self):
        """Wait for the runs, which end with the daemon, and raise what one has raised."""
        self._pool.shutdown(wait=False)
        for run in self._runs:
            run.result(PATIENCE_S)


class _Run:
    def __init__(self, launcher, job, variables):
        data = Path(job.config.data)
        self._launcher = launcher
        self._job = job
        self._daemon = Daemon(f"unix:{data / SOCKET}", (data / ADMIN_TOKEN).read_text())
        self._variables = variables | {
            "POSTROOM_AGENT": job.agent,
            "POSTROOM_DATA": job.config.data,
            "POSTROOM_RUN": job.id,
            "POSTROOM_TOKEN": job.token,
            "POSTROOM_URL": self._daemon.url,
        }

    def execute(self):
        job = self._job
        workspace = _Workspace(job, self._launcher.hosted)
        exit_code = self._take_turn()
        output = job.files.log.read_text().strip()
        report = workspace.save() | {"rounds": 1, "summary": "" if exit_code else output}

        proposal = self._beat()
        if proposal.outcome == "done" or not (proposal.outcome or exit_code):
            summary = output or proposal.note
            report |= {"outcome": "done", "note": summary, "summary": summary, **self._check()}
        elif proposal.outcome:
            report |= {"outcome": proposal.outcome, "note": proposal.note, "retry": proposal.retry}
        else:
            report |= {"outcome": "failed", "note": f"{output}\nexit code {exit_code}".strip()}
        self._post("", report | self._launcher.reported)
        job.files.job.unlink()

    def _take_turn(self):
        """Return the program's exit code. It is killed if its todo is taken back."""
        job = self._job
        job.files.task.write_text(job.task.news or job.task.prompt + job.task.history)
        with job.files.task.open() as task, job.files.log.open("w") as log:
            program = subprocess.Popen(
                [job.config.program, *job.config.arguments],
                cwd=job.workspace,
                env=self._variables,
                stdin=task,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        while True:
            try:
                return program.wait(HEARTBEAT_S)
            except subprocess.TimeoutExpired:
                if self._beat().claim == "lost":
                    os.killpg(program.pid, signal.SIGKILL)

    def _check(self):
        command = self._job.config.commands["check"]
        findings = [Finding("check_passes", check=command), *self._launcher.findings]
        return {"check_command": command, "check_exit_code": 0, "evidence": [asdict(finding) for finding in findings]}

    def _beat(self):
        answer = self._post("/progress", {"phase": "agent"})
        return Directive(**answer) if answer else Directive(claim="lost")

    def _post(self, path, body):
        """Return None if the daemon has gone, as it does at the end of a test."""
        try:
            headers = {VERSION_HEADER: VERSION}
            return call_with_headers(self._daemon, headers, "POST", f"/v1/runs/{self._job.id}{path}", body, {})
        except Unavailable:
            return None


class _Workspace:
    """A folder with the files of the job's branch, merged with its namesake on the forge and what the job names."""

    def __init__(self, job, hosted):
        self._job = job
        self._folder = Path(job.workspace)
        self._clone = GitStore(Path(job.config.repository, ".git"))
        self._base = self._fetch(hosted, "main" if job.config.base == "HEAD" else job.config.base)

        heads = [self._clone.branches().get(job.branch)]
        remote_branch = job.start.counterpart or job.branch
        if job.config.fetch and remote_branch in hosted.branches():
            heads.append(self._fetch(hosted, f"origin/{remote_branch}"))
        heads = [head for head in heads if head] or [self._base]
        heads += [self._fetch(hosted, revision) for revision in job.start.merge]
        heads += [work["commit"] for work in job.start.inherited if not work["is_merged"]]
        self._start = heads[0]
        self._conflicting = []
        self._tree = self._clone.tree(self._start)
        for head in heads[1:]:
            self._merge(head)

        for path, entry in self._clone.walk(self._tree):
            (self._folder / path).parent.mkdir(parents=True, exist_ok=True)
            (self._folder / path).write_bytes(self._clone.read(entry.id).content)

    def save(self):
        """Commit and delete the folder, and return the fields of the report that describe the work."""
        clone = self._clone
        files = [file for file in self._folder.rglob("*") if file.is_file()]
        entries = {str(file.relative_to(self._folder)): clone.write_file(file.read_bytes()) for file in files}
        shutil.rmtree(self._folder)
        tree = clone.write_tree(entries)
        changed = tree != self._tree
        commit = self._commit(tree, self._conflicting) if changed else self._start
        history = clone.history(commit)
        base_commit = [ancestor for ancestor in clone.history(self._base) if ancestor in history][-1]
        branch = None if commit == base_commit else self._job.branch
        if branch:
            clone.set_branch(branch, commit)
        return {"branch": branch, "commit": commit, "base_commit": base_commit, "changed": changed}

    def _fetch(self, hosted, revision):
        """Return the commit that `REMOTE/BRANCH`, a branch or an id stands for on the forge."""
        commit = hosted.branches().get(revision.split("/", 1)[-1], revision)
        self._clone.fetch(hosted.store, commit)
        return commit

    def _merge(self, head):
        if head in self._clone.history(self._start):
            return
        self._tree, has_conflict = self._clone.merge(self._start, head)
        if has_conflict:
            self._conflicting.append(head)
        elif self._start in self._clone.history(head):
            self._start = head
        else:
            self._start = self._commit(self._tree, [head])

    def _commit(self, tree, merged):
        job = self._job
        return self._clone.commit(tree, [self._start, *merged], job.title, author=job.agent, domain=DOMAIN)
