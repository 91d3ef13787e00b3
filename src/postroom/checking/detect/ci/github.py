"""Read the workflows of GitHub, Gitea and Forgejo, as they would run for a pull request on Linux."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from itertools import product
from math import prod
from posixpath import basename, join, normpath
from typing import Any

from postroom.checking.detect import versions
from postroom.checking.detect.candidates.folder import Folder, table
from postroom.checking.detect.ci import documents, services
from postroom.checking.detect.ci.documents import listed, short_or_long, text, variables
from postroom.checking.detect.ci.expressions import evaluate, fill, may_hold
from postroom.checking.detect.ci.model import ROOT, CiJob, CiStep, Notes, Unusable
from postroom.checking.testing import scripts
from postroom.core.checks import SERVICE_PORTS, TOOLS, Service

FILES = re.compile(r"\.(github|gitea|forgejo)/workflows/[^/]+\.ya?ml")
MAX_COMBINATIONS = 256
"""GitHub's own limit for a matrix."""
MAX_STEPS = 500
MAX_DEPTH = 3
_DEPLOYS = re.compile(
    r"(?i)autofix|/.*(deploy|publish|release|pages|login|credentials|heroku|netlify|vercel|wrangler|ssh|auto-?commit)"
)
_REPORTS = re.compile(r"cov|test-?re(sult|port)|unit-test|junit|artifact|comment|summary|annotat|slack|discord", re.I)
_NEEDLESS = re.compile(
    r"checkout|cache|harden-runner|filter|changed|poetry|pnpm|setup-(uv|bun|pdm|just|node|python|biome)"
)
_INSTALLS = re.compile(r"(?i)setup|install|toolchain|download")
_COMMANDS = {
    r"pre-commit/action|prek-action": "pip install pre-commit && pre-commit install-hooks && pre-commit run -a",
    r"ruff-action": 'pip install --target .venv/opt ruff && export PATH="$PATH:.venv/opt/bin" && ruff check',
    r"npm-install": "npm ci",
}
"""What well-known actions do. As in CI, ruff is none of the environment's packages, which `uv sync` would remove."""
_OTHER_SYSTEM = re.compile("(?i)windows|macos")
_RANDOM_PORT = re.compile(r"\$\{\{ *job\.services\.[\w-]+\.ports\[\W?(\d+)\W?\] *\}\}")


def read(root: Folder, file: str, notes: Notes) -> list[CiJob]:
    """Return the jobs that a workflow runs for a change. Raise Unusable if it cannot be read."""
    workflow = documents.load(root, file)
    triggers = workflow.get("on")
    events = table(triggers) or dict.fromkeys(map(text, listed(triggers)))
    push = table(events, "push")
    kinds = listed(table(events, "pull_request").get("types"))
    if "pull_request" in events and (not kinds or {"opened", "synchronize"} & {*map(text, kinds)}):
        event = "pull_request"
        ref = "refs/pull/1/merge"
    elif "push" in events and ("tags" not in push or "branches" in push):
        event = "push"
        ref = "refs/heads/topic"
    else:
        return []
    github = {"event_name": event, "ref": ref, "workspace": ROOT, "sha": "HEAD", "run_id": "1", "actor": "postroom"}
    contexts = {"github": github, "gitea": github, "runner": {"os": "Linux", "temp": "/tmp"}}
    branches = [text(branch) for branch in listed(push.get("branches"))]
    is_after_merge = event == "push" and bool(branches) and not any("*" in branch for branch in branches)
    return [replace(job, is_after_merge=is_after_merge) for job in _Reader(root, file, contexts, notes).jobs(workflow)]


@dataclass(frozen=True)
class _Reader:
    """Reads jobs and steps. `contexts` has the values that expressions see at this point of the workflow."""

    root: Folder
    file: str
    contexts: Mapping[str, Any]
    notes: Notes
    depth: int = 0

    def jobs(self, workflow: dict[str, Any]) -> Iterator[CiJob]:
        for name, job in table(workflow, "jobs").items():
            try:
                for reader in self._for_linux(table(job)):
                    yield from reader._job(name, table(job), workflow)
            except Unusable as error:
                self.notes.leave_out(CiJob(file=self.file, name=name).title, str(error))

    def _for_linux(self, job: dict[str, Any]) -> list["_Reader"]:
        """Return a reader for each combination of a job's matrix that runs on Linux."""
        combinations = _combinations(table(job, "strategy").get("matrix"), self.contexts)
        readers = [self._with(matrix=matrix) for matrix in combinations]
        readers = [reader for reader in readers if may_hold(job.get("if"), reader.contexts)]
        on_linux = [reader for reader in readers if not _OTHER_SYSTEM.search(reader._fill(job.get("runs-on")))]
        if readers and not on_linux:
            raise Unusable("it runs only on macOS or Windows")
        return on_linux

    def _job(self, name: str, job: dict[str, Any], workflow: dict[str, Any]) -> Iterator[CiJob]:
        if uses := _read_uses(job):
            called = self._load(uses)
            yield from self._call(table(called, "on", "workflow_call"), job).jobs(called)
            return
        result = CiJob(file=self.file, name=name, deploys="environment" in job)
        reader = self._with_variables(workflow)._with_variables(job)
        container = job.get("container")
        result.tools |= versions.of_image(self._fill(short_or_long(container, "image")))
        for host, service in table(job, "services").items():
            reader._add_service(result, table(service), host if container else "")
        folders = (table(owner, "defaults", "run").get("working-directory") for owner in (job, workflow))
        reader._add_steps(result, job, reader._fill(next(filter(None, folders), "")))
        yield result

    def _add_service(self, job: CiJob, container: dict[str, Any], host: str) -> None:
        """Add a service container to a job. A job in a container reaches it by its name, on the usual port."""
        image = self._fill(container.get("image"))
        ports = [] if host else listed(container.get("ports"))
        environment = {name: self._fill(value) for name, value in variables(container.get("env")).items()}
        if service := services.from_container(image, environment, map(self._fill, ports), host):
            job.services.append(service)
        elif image:
            job.omitted.append(image)

    def _add_steps(self, job: CiJob, owner: dict[str, Any], directory: str) -> None:
        steps = [table(step) for step in listed(owner.get("steps"))]
        verdicts = [f"{text(step.get('if'))} {step['run']}" for step in steps if "exit 1" in text(step.get("run"))]
        for step in steps:
            if any(f"steps.{text(step.get('id'))}.outcome" in verdict for verdict in verdicts):
                step.pop("continue-on-error", None)  # a later step fails in its place
            if len(job.steps) + len(job.foreign_steps) > MAX_STEPS:
                raise Unusable(f"it has more than {MAX_STEPS} steps")
            reader = self._with_variables(step)
            if not may_hold(step.get("if"), reader.contexts):
                continue
            if uses := _read_uses(step).partition("@")[0]:
                reader._add_action(job, uses, step)
                continue
            script = reader._fill(step.get("run"))
            folder = reader._fill(step.get("working-directory")) or directory
            shell = basename(reader._fill(step.get("shell")).partition(" ")[0])
            if shell in ("", "sh", "bash"):
                job.steps.append(reader._read_step(script, folder, step))
            else:
                job.foreign_steps.append(reader._read_step(f"{shell}: {script}", folder, step))

    def _read_step(self, script: str, directory: str, step: dict[str, Any]) -> CiStep:
        directory = normpath(directory.replace(ROOT, ".") or ".")
        may_fail = self._fill(step.get("continue-on-error")) == "true"
        return CiStep(script, "" if directory == "." else directory, self.contexts["env"], may_fail)

    def _add_action(self, job: CiJob, uses: str, step: dict[str, Any]) -> None:
        inputs = {name: self._fill(value) for name, value in table(step, "with").items()}
        for tool in TOOLS:
            file = inputs.get(f"{tool}-version-file", "").removeprefix("./")
            version = inputs.get(f"{tool}-version")
            if file and not version:
                version = versions.in_file(self.root, file, tool)
            if version:
                job.tools[tool] = version
        if uses.startswith("./"):
            manifest = self.root.first(join(uses, "action.yml"), join(uses, "action.yaml"))
            action = self._load(manifest or uses)
            self._call(action, step)._add_steps(job, table(action, "runs"), "")
        elif script := _script_of_action(uses):
            job.steps.append(self._read_step(script, inputs.get("working-directory", ""), step))
        elif "download-artifact" in uses:
            job.needs_artifact |= not any(scripts.runs_tests(earlier.script) for earlier in job.steps)
        elif kind := services.kind_of(uses):
            job.services.append(_service_of_action(kind, inputs))
        elif inputs.get("push") == "true" or (_DEPLOYS.search(uses) and not _REPORTS.search(uses)):
            job.deploys = True
        elif _checks_out_other_repository(uses, inputs):
            job.omitted.append(f"the checkout of {inputs['repository']}")
        elif not (_NEEDLESS.search(uses) or _REPORTS.search(uses)):
            job.omitted.append(uses)
            if not _INSTALLS.search(uses):
                job.actions.append(uses)

    def _load(self, uses: str) -> dict[str, Any]:
        if not (uses.startswith("./") and ".." not in uses and self.root.text(uses)):
            raise Unusable(f"{uses} is not in this repository")
        if self.depth == MAX_DEPTH:
            raise Unusable(f"{uses} is nested more than {MAX_DEPTH} deep")
        return documents.load(self.root, uses)

    def _call(self, called: dict[str, Any], caller: dict[str, Any]) -> "_Reader":
        """Return the reader for a reusable workflow or a composite action."""
        defaults = {name: table(declaration).get("default") for name, declaration in table(called, "inputs").items()}
        inputs = {name: self._fill(value) for name, value in (defaults | table(caller, "with")).items()}
        return replace(self._with(inputs=inputs), depth=self.depth + 1)

    def _with_variables(self, owner: dict[str, Any]) -> "_Reader":
        added = {name: self._fill(value) for name, value in variables(table(owner, "env")).items()}
        return self._with(env=self.contexts.get("env", {}) | added)

    def _with(self, **contexts: Any) -> "_Reader":
        return replace(self, contexts={**self.contexts, **contexts})

    def _fill(self, value: Any) -> str:
        return fill(_RANDOM_PORT.sub(r"\1", " ".join(map(text, listed(value)))), self.contexts)


def _read_uses(owner: dict[str, Any]) -> str:
    """Return the action or workflow that is called. `$/` names one in the same repository, as `./` does."""
    return re.sub(r"^\$/", "./", text(owner.get("uses")))


def _script_of_action(uses: str) -> str:
    return next((script for pattern, script in _COMMANDS.items() if re.search(pattern, uses)), "")


def _checks_out_other_repository(uses: str, inputs: Mapping[str, str]) -> bool:
    names_repository = "repository" in inputs and "${{" not in inputs["repository"]
    return "checkout" in uses and bool(inputs.get("path")) and names_repository


def _service_of_action(kind: str, inputs: Mapping[str, str]) -> Service:
    """Return the service that an action starts. Such actions have no common names for their inputs."""

    def find(ending: str) -> str:
        return next((value for name, value in inputs.items() if re.search(ending, name) and "${{" not in value), "")

    port_text = find("port$")
    port = int(port_text) if re.fullmatch(r"[2-9]\d{3}|[1-5]\d{4}", port_text) else 0
    return Service(
        name=kind,
        port=0 if port == SERVICE_PORTS[kind] else port,
        user=find("user(name)?$"),
        password=find("password$"),
        database=find("(database|db)$"),
    )


def _combinations(matrix: Any, contexts: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Expand a job's matrix. A value that is computed while the workflow runs stays an expression."""

    def resolve(value: Any) -> Any:
        result = evaluate(value, contexts) if isinstance(value, str) and value.startswith("${{") else value
        return result if isinstance(result, list | dict) else value

    axes = {name: listed(resolve(values)) for name, values in table(resolve(matrix)).items()}
    included = [table(entry) for entry in axes.pop("include", [])]
    excluded = [table(entry) for entry in axes.pop("exclude", [])]
    if prod(map(len, axes.values())) + len(included) + len(excluded) > 10 * MAX_COMBINATIONS:
        raise Unusable("its matrix is too large")
    rows = [dict(zip(axes, values, strict=True)) for values in product(*axes.values())] if axes else []
    rows = [row for row in rows if not any(entry.items() <= row.items() for entry in excluded)]
    added = []
    for entry in included:
        named_axes = entry.keys() & axes.keys()
        matching = [row for row in rows if all(row[name] == entry[name] for name in named_axes)]
        for row in matching:
            row.update(entry)
        if not matching:
            added.append(entry)
    return [*rows, *added][:MAX_COMBINATIONS] or [{}]
