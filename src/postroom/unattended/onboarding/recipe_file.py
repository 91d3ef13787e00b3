"""Put a recipe into the `.postroom.toml` of the user's clone."""

import re
import stat
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from os.path import exists
from pathlib import Path
from typing import Any

from postroom.checking.recipes.api import FILE, RECIPE_SETTINGS, Project
from postroom.checking.recipes.project_file import edit_project_file
from postroom.core.files import decode, normalize_newlines, write_atomically
from postroom.core.redaction import Redactor, find_in_setting, is_placeholder
from postroom.core.settings import Runner
from postroom.git.repository import Git, Repository
from postroom.sandbox import secret_files
from postroom.sandbox.environment import Secrets

_PATH = re.compile(r"(?:(?<![\w.)}/*~-])|(?<=file://)|(?<=sqlite:///)|(?<= -[IL]))/[\w.@+-]+/[\w./@+-]+")
_ON_EVERY_MACHINE = re.compile(r"/(bin|dev(?!/shm/)|etc|proc|usr/(bin|include|lib|share))(/|$)")
_ASSIGNMENT = re.compile(r"""([\w-]+)=["']?([^\s"']+)""")


@dataclass(frozen=True, kw_only=True)
class RecipeFile:
    """A planned edit of the file. Each recipe is given as `Project.recipe_settings`."""

    runner: Runner
    recipe: Mapping[str, Any]
    on_base: Mapping[str, Any]
    pending: Mapping[str, Any]
    """The one that an earlier `init` may have written, and that is not merged yet."""

    @property
    def path(self) -> Path:
        return self.runner.repository / FILE

    def render(self) -> str:
        """Return the file's new text. Raise ValueError or OSError with the reason if somebody's edit would be lost."""
        if self.path.is_symlink():
            raise ValueError("it is a link; replace it by a regular file")
        content = b""
        if self.path.exists():
            content = self.path.read_bytes()
        elif Git(self.runner.repository)("ls-tree", "--full-tree", self.runner.base, "--", FILE):
            raise ValueError(f"{self.runner.base} has one that your checkout lacks; pull that first")
        local = Project.parse(content).recipe_settings
        if local not in (self.recipe, self.on_base, self.pending):
            names = ", ".join(name for name in RECIPE_SETTINGS if local.get(name) != self.on_base.get(name))
            raise ValueError(f"yours differs from that of {self.runner.base} in {names}; pull, push or stash first")
        changes = {name: self.recipe.get(name) for name in RECIPE_SETTINGS if self.recipe.get(name) != local.get(name)}
        text = edit_project_file(normalize_newlines(decode(content)), changes)
        Project.parse(text.encode())
        return text.replace("\n", "\r\n") if "\r\n" in decode(content) else text

    def write(self) -> str:
        """Write the file as `render` finds it now, and return what the user should know."""
        text = self.render()
        mode = stat.S_IMODE(self.path.stat().st_mode) if self.path.exists() else None
        write_atomically(self.path, text, mode=mode)
        return f"Wrote {FILE}. Commit it. Until it is on {self.runner.base}, Postroom uses a copy in its own settings."

    def refuse_private(self, secrets: Secrets, *, data: Path, by_hand: Mapping[str, Any]) -> None:
        """Raise ValueError if the recipe has a secret or a path of this machine that the repository does not have.

        In settings that were written `by_hand`, whatever looks like a secret counts. Others have made-up passwords.
        """
        runner = self.runner
        git = Repository(runner.repository)
        redactor = Redactor(secrets.environment(runner.environment).secrets)
        redactor.learn(secret_files.read(git, copied=runner.copy_paths, commits=[runner.base], warnings=[]))
        for setting in _list_texts(by_hand):
            for name, value in (setting, *_ASSIGNMENT.findall(setting[1])):
                redactor.learn(dict.fromkeys(find_in_setting(name, value), "what looks like a secret"))
        folders = [str(folder) for folder in (Path.home(), runner.repository, data.absolute()) if folder.name]
        for name, text in _list_texts(self.recipe):
            paths = [path for path in _PATH.findall(text) if exists(path) and not _ON_EVERY_MACHINE.match(path)]
            paths += [folder for folder in folders if re.search(rf"(?<![\w.)}}]){re.escape(folder)}\b", text)]
            private = [(source, value) for source, value in redactor.find(text) if not is_placeholder(value)]
            private += [(f"the path {path} of this machine", path) for path in paths]
            for what, value in private:
                if not git.read("grep", "-lF", "-f", "-", runner.base, "--", stdin=value, ok=(0, 1), limit=1):
                    raise ValueError(f"`{name}` has {what}; use a variable from the runner's `environment` instead")


def _list_texts(value: Any, name: str = "") -> Iterator[tuple[str, str]]:
    """Yield each string in some settings, with its key."""
    if isinstance(value, str):
        yield name, value
    elif isinstance(value, Mapping):
        for key, item in value.items():
            yield name, key
            yield from _list_texts(item, key)
    elif isinstance(value, list | tuple):
        for item in value:
            yield from _list_texts(item, name)
