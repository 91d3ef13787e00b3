"""What the set-up agent reads: its task, and the result of each proof."""

from dataclasses import replace
from pathlib import Path
from string import Template

from postroom.checking.detect import previews
from postroom.checking.detect.model import Budget, PartResult, TrialOutcome
from postroom.checking.detect.proof.account import list_files, list_names
from postroom.checking.detect.proof.ci_steps import name_of
from postroom.checking.detect.proof.prover import Prover
from postroom.checking.recipes.project import FILE
from postroom.checking.recipes.project_file import render_project_file

MAX_OUTPUT = 8000
"""Of the failed commands together. Agent programs cut a long result."""
USAGE = """\
    {command} prove                # the whole proof; only this counts
    {command} prove NAME           # runs one check, or `preview`
    {command} run NAME 'COMMAND'   # any command, after that check's setup, services and prepare
    {command} wait                 # waits for a call that is still running"""
_WITH_TOOL = """\
These commands read your recipe, and work in a checkout of their own, which is reset each time:

{usage}

They may take minutes, so give them your longest timeout, and call one at a time. Setup is repeated only after \
a change of `setup`, or of the `tools` or `environment` beside it."""
_WITHOUT_TOOL = "When you end your turn, Postroom proves the recipe, and tells you what is still wrong."
_TOOLS = """\
tools = { python = "3.12", node = "22", uv = "*", gettext = "*" }  # any conda-forge packages, libraries too
# To compile a database driver, add `libpq`, or `mysql-devel`, `pkg-config` and `zlib`. MySQL's server is `mysql`.
"""
_SERVICES = """\
services = [                # they start empty on 127.0.0.1, for each command
  "redis",                  # or "postgresql" or "mysql", on the usual port; for a version, add the package to `tools`
  { name = "postgresql", user = "shop", password = "secret", database = "shop", host = "db", port = 5432 },
  { name = "mongodb", command = "mongod --dbpath $(mktemp -d)", port = 27017 },  # any other server, from `tools`
]
"""
_PREVIEW = """
If this is a web application, also add a preview, from which pull requests get screenshots: with sample data, and \
with a login if it has one. It gets the setups, variables, tools and services of all checks; where they differ, \
the first one's. The preview can connect only to the hosts that the checks use, \
so install what it needs in a check's `setup`. The checks matter more.

```toml
{example}
```
"""
_HEADINGS = {"proved": "PROVED", "partial": "ONLY PARTLY PROVED"}


def write_task(
    prover: Prover, guessed: TrialOutcome, known: TrialOutcome | None, *, budget: Budget, command: Path | None
) -> str:
    """`command` is the agent's tool, if it has one."""
    has_services = prover.steps.isolation.has_services
    template = Template(Path(__file__).with_name("task.md").read_text())
    task = template.substitute(
        how_to_prove=_WITH_TOOL.format(usage=USAGE.format(command=command)) if command else _WITHOUT_TOOL,
        budget=f"{budget.minutes:g} minutes, with the proofs, and ${budget.usd:g}",
        needs=_TOOLS + _SERVICES if has_services else _TOOLS,
        preview=_PREVIEW.format(example=previews.FORMAT.strip()) if has_services else "",
        known="\n\n".join(_list_facts(prover, guessed, known)),
    )
    missing = [f"A version that the project names is not available: {problem}" for problem in guessed.missing]
    return "\n\n".join([*missing, task])


def _list_facts(prover: Prover, guessed: TrialOutcome, known: TrialOutcome | None) -> list[str]:
    survey = prover.survey
    ci_files = [job.definition.file for job in survey.jobs]
    facts = [f"CI: {list_names(ci_files) or 'none was read'}. Tests: {list_files(survey.test_files) or 'none found'}."]
    if survey.directory:
        facts.append(f"Only the project in {survey.directory}/ counts.")
    if prover.steps.project.setup is not None and prover.steps.request.search != "preview":
        facts.append(f"The maintainer has fixed the top-level `setup` to `{prover.steps.project.setup}`.")
    if known and prover.steps.request.depth == "proof":  # otherwise it is the first guess of `postroom verify`
        facts.append("The maintainer's present recipe falls short. Keep what is right in it:")
        facts += [f"```toml\n{render_project_file(known.recipe.written.recipe_settings)}```", describe(known)]
    if prover.steps.request.search == "preview":
        facts.append("The checks are proved and saved. Only the preview is wanted, so change no more than it needs.")
    if recipe := render_guess(guessed):
        facts += [f"This is the best recipe so far, and it is in {FILE} now:", f"```toml\n{recipe}```"]
    steps = [command for job in survey.jobs for command in job.commands if command.purpose.role == "lint"]
    if steps and not guessed.has_passed:
        linters = ", ".join(dict.fromkeys(f"`{name_of(step.text)}`" for step in steps))
        facts.append(f"CI also has these linters, which are tried only once the tests pass: {linters}.")
    return [*facts, describe(guessed)]


def render_guess(guessed: TrialOutcome) -> str:
    """Return the recipe from which the agent starts. Whatever it lacks would count as removed by the agent."""
    settings = guessed.recipe.written.recipe_settings
    return render_project_file(
        {name: value for name, value in settings.items() if name not in ("from_ci", "unchecked")}
    )


def describe(outcome: TrialOutcome) -> str:
    """Return the result of a proof."""
    verdict = "partial" if outcome.has_passed and not outcome.is_complete else outcome.verdict
    lines = [f"The recipe is {_HEADINGS.get(verdict, 'NOT PROVED')}."]
    if not outcome.results:
        lines.append(outcome.reason)
    outputs = {(result.output, result.messages) for result in outcome.results} - {("", "")}
    room = MAX_OUTPUT // max(len(outputs), 1)
    for result in outcome.results:
        output = (result.output, result.messages)
        lines.append(
            describe_result(result if output in outputs else replace(result, output="", messages=""), room=room)
        )
        outputs.discard(output)  # one setup may fail for several parts
    lines += [f"- To fix: {gap}" for gap in outcome.gaps]
    if outcome.preview_gap:
        lines.append(f"- Preview, to fix if you can: {outcome.preview_gap}")
    lines += [f"- Note: {note}" for note in outcome.notes]
    return "\n".join(lines)


def describe_result(result: PartResult, *, room: int = MAX_OUTPUT) -> str:
    text = result.reason or f"`{result.command}` passes"
    if result.tests and not result.reason:
        text += f" ({result.tests} tests passed; {result.skipped} skipped)"
    if result.old_failures:
        text += f", except for {list_names(result.old_failures)}, which you should make pass if you can"
    if result.verdict == "no_check":
        text += " (this is fine if it has no unit tests)"
    if result.linters:
        text += f". Also passing: {'; '.join(result.linters)}"
    lines = [f"- {result.name or 'Tests'}: {text}"]
    messages = result.messages[: room // 2]
    if messages:
        lines.append(f"The first failures:\n```\n{messages}\n```")
    if result.output:
        lines.append(f"The output ends with:\n```\n{result.output[len(messages) - room :]}\n```")
    return "\n".join(lines)
