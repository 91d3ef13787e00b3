"""Tell an agent where it is, what it has, and what has to pass."""

import shlex

from postroom.checking.recipes.api import Recipe, without_report
from postroom.core.checks import port_of
from postroom.core.preview.browser_steps import ANONYMOUS, SEPARATOR
from postroom.core.preview.settings import Preview
from postroom.sandbox.needs import AGENT_VARIABLE
from postroom.unattended.runners.job import Start

_CLEAN = " The checks run in a clean checkout of your commit, without ignored files or anything you installed."
_VERIFY = (
    "Once you have changed files, call `verify` before `complete`, in place of running all checks yourself. It gives "
    "you the report that a reviewer will see: fix what it finds in your work, or explain that in your result."
)
_JUST_COMPLETE = (
    "Run only the tests that concern your change, and then call `complete`. You need not call `verify` or run all "
    "checks first: Postroom runs them after your turn, and gives you another turn if there is something to fix."
)
_NAME_TESTS = "If you change, skip or remove an existing test, name it in your result and say why."
_SCREENSHOTS = (
    "If your change shows in the browser, give `complete` up to four paths of the application in `screenshots`. Steps "
    "may follow a path: `/items/new -> fill Title = Tea -> click Save -> press Escape -> /items`. Name elements by "
    "label, text or CSS selector. Postroom replays that on the base and on your commit, and shows both to the "
    "reviewer. First look at the same pages with the tool `screenshot`, or `postroom runner screenshot 'PAGE'`."
)
_SET_UP = "The project's dependencies are installed. If you change a manifest, setup runs again before the checks."
_NOT_SET_UP = "Setup has failed in your workspace, so you may have to install dependencies. Its output is below."


def describe_recipe(recipe: Recipe, start: Start, *, is_set_up: bool, check_rounds: int) -> list[str]:
    """Return sentences for the agent's prompt."""
    sentences = []
    writes_code = not (start.is_review or start.is_planning)
    if recipe.checks:
        sentences.append(_describe_checks(recipe, start))
        if writes_code:
            sentences.append(_JUST_COMPLETE if check_rounds > 1 else _VERIFY)
            sentences.append(_NAME_TESTS)
    if recipe.setups:
        sentences.append(_SET_UP if is_set_up else _NOT_SET_UP)
    if recipe.needs.services:
        sentences += _describe_services(recipe)
    environment = recipe.needs.environment
    withheld = [f"{name}={shlex.quote(environment[name])}" for name in environment if AGENT_VARIABLE.fullmatch(name)]
    if withheld:
        sentences.append(f"The checks also get these variables, which you have to set yourself: {' '.join(withheld)}")
    if recipe.directory:
        sentences.append(f"The project is in {recipe.directory}/, where you start.")
    if recipe.preview and writes_code:
        sentences += [_SCREENSHOTS, _describe_preview(recipe.preview)]
    return sentences


def _describe_preview(preview: Preview) -> str:
    text = (
        f"The application starts with `{preview.command}` in {preview.directory or 'the root'}, on port {preview.port}."
    )
    if preview.prepare:
        text += f" Before that, `{preview.prepare}` creates its data."
    if not preview.login:
        return f"{text} Nobody is logged in."
    login = SEPARATOR.join(preview.login)
    return f"{text} Postroom logs in with `{login}`, except for a page such as `{ANONYMOUS}{SEPARATOR}/signup`."


def _describe_checks(recipe: Recipe, start: Start) -> str:
    commands = []
    for check in recipe.checks:
        script = without_report(check.command)
        if check.prepare:
            script = f"{check.prepare} && {script}"
        if check.directory == recipe.directory:
            commands.append(f"`{script}`")
        else:
            commands.append(f"`{script}` in {check.directory or 'the root'}")
    listed = " and ".join(commands)
    if start.is_review:
        return f"Postroom has already run {listed}. Its report is at the end."
    if start.is_planning:
        return f"The project is checked with {listed}."
    if not start.must_pass:
        return f"Your changes must not break {listed}. Fix a failure that is already there only if the task says so."
    verb = "passes" if len(commands) == 1 else "pass"
    sentence = f"The todo is done only if {listed} {verb} afterwards."
    if start.may_answer:
        sentence = f"If you change files, {listed} must pass afterwards."
    sentence += " As an exception, Postroom may excuse failures that were there before your work."
    return sentence + _CLEAN


def _describe_services(recipe: Recipe) -> list[str]:
    needs = recipe.needs
    services = ", ".join(f"{service.name or service.command} on port {port_of(service)}" for service in needs.services)
    scripts = dict.fromkeys(check.prepare for check in needs.prepare)
    prepared = "".join(f", then `{script}` runs" for script in scripts)
    others = "Each check and the preview" if recipe.preview else "Each check"
    return [
        f"You have these services on localhost: {services}. They start empty at each of your turns{prepared}.",
        f"{others} gets empty services of its own, without your data.",
    ]
