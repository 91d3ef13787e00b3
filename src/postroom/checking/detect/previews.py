"""Propose a `preview` where a project has a development server, and prove it."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from postroom.checking.detect.candidates import node
from postroom.checking.detect.candidates.folder import Folder, table
from postroom.checking.detect.parts import ProjectPart, folder_of
from postroom.checking.detect.remedies import find_error
from postroom.checking.detect.steps import TrialSteps
from postroom.checking.preview.camera import find_obstacle, photograph
from postroom.checking.recipes.recipe import Recipe
from postroom.core.preview.settings import Preview

FORMAT = """\
[preview]  # only for a web application: how it starts for screenshots, after the checks' setup
directory = "web"  # optional; from the repository's root
# Optional. Runs before each start, with the checks' variables and empty services, and without secrets or input.
# It builds assets, and creates tables, an account with all rights, and a few records that are the same each time.
prepare = "python manage.py migrate && python manage.py loaddata demo"
command = "python manage.py runserver --noreload 8000"  # stays in the foreground; no debug toolbar
port = 8000  # plain HTTP on localhost
start_page = "/board"  # optional; the page that is tried, if "/" has none
# Optional. A step is "/PATH", "fill FIELD = TEXT", "click ELEMENT" or "press KEY"; the first is a path.
# Name a field or an element by its label, text, placeholder or name, or by a CSS selector.
login = ["/login", "fill Username = demo", "fill Password = demo-password", "click Log in"]
"""
MAX_TRIED = 2
_SERVERS = {
    r"\bvite( dev| serve)?( -|$)|\breact-router dev": 5173,
    r"\b(next( dev)?( -|$)|nux[ti] dev|(react-scripts|craco) start)": 3000,
    r"\bastro dev": 4321,
    r"\bng serve": 4200,
    r"\b(vue-cli-service serve|webpack serve|webpack-dev-server)": 8080,
}
"""With their usual ports."""
_PAGE = re.compile(r"(^|/)(templates|views)/.*\.(html|erb|ejs|pug|hbs|twig|php|tmpl)$|\.(vue|svelte|[jt]sx)$")
_NOT_SERVED = re.compile(r"(^|/)(docs?|examples?|tests?|__tests__)/")
_LOGIN_NAME = re.compile(r"(?<![a-z])(log|sign)[_-]?in", re.IGNORECASE)
_NO_PREVIEW = "for screenshots of the project's web pages, a `preview` setting must say how to start it"
_PASSWORD_FIELD = "type=.?password"


@dataclass(frozen=True)
class PreviewTrial:
    """What one start of a preview has shown."""

    problem: str
    """What is wrong, as a clause, or "" if it starts and any login works."""
    seen: str
    """The address and the title that the browser has reached."""
    page: str
    """What is on that page, and whatever may explain a problem."""

    @property
    def fault(self) -> str:
        """All that an agent needs to correct the preview, or ""."""
        return f"{self.problem}\n{self.page}" if self.problem else ""


def try_preview(steps: TrialSteps, recipe: Recipe) -> PreviewTrial:
    """Start the recipe's preview on the base. The default start page is the one on which the login ends, or `/`."""
    preview = recipe.preview
    assert preview
    default = "" if preview.login else "/"
    session = photograph(steps.verifier(recipe), steps.commit, [preview.start_page or default])
    problem = session.first_problem
    if session.problem and session.output:
        problem += f" ({find_error(session.output)})"
    elif not preview.login and any(shot.status == 404 for shot in session.shots):
        problem += "; set the preview's `start_page` to a page that exists"
    seen = "" if problem else session.shots[0].location
    return PreviewTrial(problem=problem, seen=seen, page=session.describe())


def falls_short(steps: TrialSteps, preview: Preview | None) -> str:
    """Return what screenshots of this project would lack, as a clause. Nothing is lacking where none can be taken."""
    obstacle = find_obstacle(sandbox=steps.isolation.has_services, variables=steps.isolation.variables)
    if obstacle or not steps.request.tries_preview:
        return ""
    if not preview:
        return _NO_PREVIEW if _find_pages(steps) else ""
    if preview.login:
        return ""
    matches = steps.git.records("grep", "-lIiE", _PASSWORD_FIELD, steps.commit)
    with_password = {match.removeprefix(f"{steps.commit}:") for match in matches}
    forms = [page for page in _find_pages(steps) if page in with_password or _LOGIN_NAME.search(page)]
    forms.sort(key=lambda page: not _LOGIN_NAME.search(page))
    return f"the application has a login form ({forms[0]}), but the preview has no `login`" if forms else ""


def propose(steps: TrialSteps, parts: Sequence[ProjectPart], recipe: Recipe) -> list[Preview]:
    """Return the previews to try. A front end comes before the server behind it."""
    if recipe.preview or not (steps.request.proposes_extras and steps.isolation.has_services):
        return []
    finders = {"node": _in_scripts, "python": _in_python}
    previews: list[Preview] = []
    for language, find in finders.items():
        for part in parts:
            if part.language == language:
                previews += find(folder_of(steps.root, part.directory), part.directory, recipe)
    return previews[:MAX_TRIED]


def _find_pages(steps: TrialSteps) -> list[str]:
    paths = steps.git.records("ls-tree", "-r", "--name-only", steps.commit)
    return [path for path in paths if _PAGE.search(path) and not _NOT_SERVED.search(path)]


def _in_scripts(folder: Folder, directory: str, recipe: Recipe) -> Iterator[Preview]:
    scripts = table(folder.json("package.json"), "scripts")
    for name in ("dev", "start", "serve"):
        script = str(scripts.get(name, ""))
        default_port = next((port for pattern, port in _SERVERS.items() if re.search(pattern, script)), None)
        if default_port is None:
            continue
        install, manager = node.find_installation(folder)
        command = manager.run(name)
        if not any(entry.directory == directory and re.search("npm|yarn|bun", entry.setup) for entry in recipe.setups):
            command = f"{install} && {command}"
        yield Preview(command=command, port=_find_port(folder, script, default_port), directory=directory)
        return


def _find_port(folder: Folder, script: str, default: int) -> int:
    if match := re.search(r"(?:--port[ =]|-p |PORT=)(\d{4,5})", script):
        return int(match[1])
    settings = folder.first("vite.config.ts", "vite.config.js", "vite.config.mts", "vite.config.mjs")
    match = re.search(r"server:[^}]*port: (\d{4})\b", folder.text(settings))
    return int(match[1]) if match else default


def _in_python(folder: Folder, directory: str, recipe: Recipe) -> Iterator[Preview]:
    if not any(entry.directory == directory for entry in recipe.setups):
        return
    if "django" in folder.text("manage.py").lower():
        command = "python manage.py migrate --noinput && python manage.py runserver --noreload --insecure 8000"
        yield Preview(command=command, port=8000, directory=directory)
    elif _uses_flask(folder):
        yield Preview(command="flask run --port 5000", port=5000, directory=directory)


def _uses_flask(folder: Folder) -> bool:
    if "FLASK_APP" in folder.text(".flaskenv"):
        return True
    application = folder.text(folder.first("app.py", "wsgi.py"))
    return bool(re.search(r"(?i)\bflask\b", application))
