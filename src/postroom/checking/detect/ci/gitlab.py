"""Read `.gitlab-ci.yml`, with the files of this repository that it includes."""

import re
from collections.abc import Iterator
from itertools import islice, product
from typing import Any

from postroom.checking.detect import versions
from postroom.checking.detect.candidates.folder import Folder, table
from postroom.checking.detect.candidates.yaml_files import Reference
from postroom.checking.detect.ci import documents, services
from postroom.checking.detect.ci.documents import listed, short_or_long, text, variables
from postroom.checking.detect.ci.model import ROOT, CiJob, CiStep, Notes, Unusable

FILES = re.compile(r"\.gitlab-ci\.yml")
MAX_INCLUDES = 150
MAX_DEPTH = 11
MAX_COMBINATIONS = 200
"""These three are GitLab's own limits."""
MAX_LINES = 5000
_INHERITED = ("image", "services", "before_script")
_FOR_CHANGES = {"merge_requests", "branches", "pushes", "external_pull_requests"}
_NOT_FOR_CHANGES = re.compile(r"COMMIT_TAG *($|=~|&)|(BRANCH|REF_NAME) *==|SOURCE *== *+.(?!merge_request|push)")


def read(root: Folder, file: str, notes: Notes) -> list[CiJob]:
    """Return the jobs that a pipeline runs for a change. Raise Unusable if it cannot be read."""
    pipeline = _include(root, file, [file], notes)
    defaults = {key: pipeline[key] for key in _INHERITED if key in pipeline} | table(pipeline, "default")
    jobs = []
    for name, definition in pipeline.items():
        if name.startswith(".") or name == "default":
            continue
        try:
            job = defaults | _extend(table(definition), pipeline)
            if job.get("script") and _runs_for_changes(job):
                jobs += [_read_job(file, name, job, pipeline, matrix) for matrix in _combinations(job)]
        except Unusable as error:
            notes.leave_out(CiJob(file=file, name=name).title, str(error))
    return jobs


def _include(root: Folder, file: str, seen: list[str], notes: Notes) -> dict[str, Any]:
    """Return a file, merged with those that it includes."""
    document = documents.load(root, file)
    included: dict[str, Any] = {}
    for entry in listed(document.pop("include", None)):
        name = text(short_or_long(entry, "local")).lstrip("/")
        if ".." in name or not root.text(name) or len(seen) > MAX_INCLUDES:
            label = name or " ".join(text(value) for value in table(entry).values()).strip()
            notes.leave_out(label, "it is not a file of this repository")
        elif name not in seen:
            seen.append(name)
            included = _merge(included, _include(root, name, seen, notes))
    return _merge(included, document)


def _merge(first: dict[str, Any], second: dict[str, Any]) -> dict[str, Any]:
    nested = {key for key in first if isinstance(first[key], dict) and isinstance(second.get(key), dict)}
    return first | second | {key: _merge(first[key], second[key]) for key in nested}


def _extend(job: dict[str, Any], pipeline: dict[str, Any]) -> dict[str, Any]:
    """Merge a job with those that it extends.

    A job comes before its parents, and a later parent before an earlier one.
    """
    merged: dict[str, Any] = {}
    waiting = [job]
    for _ in range(10 * MAX_DEPTH):
        current = waiting.pop()
        merged = _merge(current, merged)
        for name in map(text, listed(current.get("extends"))):
            if name not in pipeline:
                raise Unusable(f"it extends {name}, which is not in this repository")
            waiting.append(table(pipeline, name))
        if not waiting:
            return merged
    raise Unusable("its `extends` are circular or nested too deeply")


def _runs_for_changes(job: dict[str, Any]) -> bool:
    if job.get("when") == "manual":
        return False
    only = job.get("only")
    if table(only):
        only = table(only).get("refs", ["branches"])
    if only and not any(text(ref) in _FOR_CHANGES for ref in listed(only)):
        return False
    if "rules" not in job:
        return True
    rules = [rule for rule in map(table, listed(job["rules"])) if rule.get("when") not in ("never", "manual")]
    conditions = [condition.strip() for rule in rules for condition in text(rule.get("if")).split("||")]
    return not all(map(_NOT_FOR_CHANGES.search, conditions))


def _combinations(job: dict[str, Any]) -> list[dict[str, str]]:
    combinations = (
        dict(zip(axes, map(text, values), strict=True))
        for axes in map(table, listed(table(job, "parallel").get("matrix")))
        for values in product(*map(listed, axes.values()))
    )
    return list(islice(combinations, MAX_COMBINATIONS)) or [{}]


def _read_job(file: str, name: str, job: dict[str, Any], pipeline: dict[str, Any], matrix: dict[str, str]) -> CiJob:
    declared = variables(pipeline.get("variables")) | variables(job.get("variables")) | matrix
    values = _expand_variables(declared)
    image = _image_name(job.get("image"), values)
    result = CiJob(file=file, name=name, deploys=_deploys(name, job), tools=versions.of_image(image))
    result.needs_artifact = _needs_artifact(job, pipeline)
    for container in _flatten(job.get("services"), pipeline):
        _add_service(result, container, values)
    script = "\n".join(map(text, _flatten([job.get("before_script"), job["script"]], pipeline)))
    script = re.sub(r"\$\{?CI_PROJECT_DIR\b\}?", ROOT, script)
    environment = {variable: values[variable] for variable in declared if not re.search("CACHE|^GIT_", variable)}
    result.steps = [CiStep(script, "", environment, may_fail=job.get("allow_failure") == "true")]
    return result


def _needs_artifact(job: dict[str, Any], pipeline: dict[str, Any]) -> bool:
    needs = listed(job.get("dependencies", job.get("needs")))
    names = [text(short_or_long(need, "job")) for need in needs if table(need).get("artifacts") != "false"]
    return any("paths" in table(pipeline, name, "artifacts") for name in names)


def _expand_variables(declared: dict[str, str]) -> dict[str, str]:
    """Return the variables' values, with an expression in GitHub's syntax for those that are unknown.

    A variable that is not defined here comes from the project's settings, and so counts as a secret.
    """
    values = {"CI_PROJECT_DIR": ROOT}
    for _ in range(2):  # one may refer to a later one
        for name, value in declared.items():
            values[name] = services.expand(value, values)[:10_000]
    for name, value in declared.items():
        undefined = [used for used in re.findall(r"\$\{?(\w++)(?!:?-)", value) if used not in values]
        if undefined:
            is_predefined = re.match(r"CI_(?!.*(TOKEN|PASSWORD))|PATH$|HOME$|PWD$", undefined[0])
            expression = undefined[0] if is_predefined else f"secrets.{undefined[0]}"
            values[name] = "${{ " + expression + " }}"
    return values


def _deploys(name: str, job: dict[str, Any]) -> bool:
    if job.keys() & {"environment", "release", "pages", "secrets", "id_tokens"}:
        return True
    label = f"{text(job.get('stage'))} {name}".strip()
    return bool(re.search("deploy|release|publish|^pages$", label))


def _image_name(image: Any, values: dict[str, str]) -> str:
    return services.expand(text(short_or_long(image, "name")), values)


def _add_service(job: CiJob, container: Any, values: dict[str, str]) -> None:
    image = _image_name(container, values)
    aliases = text(table(container).get("alias")).replace(",", " ")
    default_host = re.split("[:@]", image)[0].replace("/", "-")
    host = (aliases or default_host).partition(" ")[0]
    environment = values | variables(table(container).get("variables"))
    if service := services.from_container(image, environment, (), host):
        job.services.append(service)
    else:
        job.omitted.append(image)


def _flatten(value: Any, pipeline: dict[str, Any]) -> Iterator[Any]:
    """Yield the items of nested lists, and follow each `!reference`."""
    waiting = [value]
    for _ in range(MAX_LINES):
        if not waiting:
            return
        item = waiting.pop()
        if isinstance(item, Reference) and item:
            waiting.append(table(pipeline, *map(text, item[:-1])).get(text(item[-1])))
        elif isinstance(item, list):
            waiting += reversed(item)
        elif item:
            yield item
    raise Unusable(f"it has more than {MAX_LINES} commands")
