"""The checks of a project, and the different ways to write them in a runner's settings."""

from dataclasses import asdict, dataclass, field, replace

SETUP = "sh install.sh"
"""Every part of the project has this setup, and all checks in its folder depend on it."""
REPORT_OPTION = " --junitxml={report}"


@dataclass(frozen=True, kw_only=True)
class Check:
    """An entry of `[[runner.checks]]`, or the runner's own `check`."""

    name: str = ""
    directory: str = ""
    setup: str = ""
    prepare: str = ""
    command: str
    only: str = ""
    environment: dict[str, str] = field(default_factory=dict, hash=False)

    @property
    def has_report(self):
        """Postroom watches pytest, whether or not it writes a file."""
        return "pytest" in self.command

    @property
    def label(self):
        """What Postroom calls the check, unless another has the same label."""
        return self.name or self.command.removesuffix(REPORT_OPTION)

    def covers(self, path):
        return not self.directory or path.startswith(f"{self.directory}/")

    def as_table(self):
        return {key: value for key, value in asdict(self).items() if value}

    def __str__(self):
        return f"{self.label} in {self.directory or 'the root'}"


class Recipe:
    """Random checks: pytest in each part of the project, and perhaps linters. `build` must run before pytest."""

    def __init__(self, random, *, parts, build):
        self.random = random
        self.has_top_level_check = random.random() < 0.6
        """Whether the first check is the runner's own, which has no name, `prepare` or `environment`."""
        self.environment = {} if self.has_top_level_check else {"SHOP": "open"}
        self.checks = []
        for part in parts:
            self._add(self._pytest(part, build), name=part or "tests")
        for part in parts:
            if random.random() < 0.3:
                linter = Check(directory=part, command="! grep TODO src/*.py")
                self._add(linter, name=f"lint {part}".strip())

    @property
    def settings(self):
        tables = [check.as_table() for check in self.checks]
        settings = {}
        if self.has_top_level_check:
            settings = tables.pop(0)
            settings["check"] = settings.pop("command")
        if tables:
            settings["checks"] = tables
        return settings

    def _add(self, check, *, name):
        """Add a check under this name, under none, or under the label of the first check."""
        if self.has_top_level_check and not self.checks:
            self.checks.append(check)
            return
        names = [name, name, "", ""]
        if self.checks:
            names.append(self.checks[0].label)
        chosen = self.random.choice(names)
        listed = self.checks[1:] if self.has_top_level_check else self.checks
        taken = {other.name or other.command for other in listed}
        if (chosen or check.command) in taken:  # the settings refuse an exact repeat within the list
            chosen = name
        self.checks.append(replace(check, name=chosen))

    def _pytest(self, part, build):
        command = ".venv/bin/pytest"
        prepare = build
        if build and self.has_top_level_check:
            command = f"{build} && {command}"
            prepare = ""
        is_only_watched = self.random.random() < 0.6
        if not is_only_watched and self.random.random() < 0.75:
            command += REPORT_OPTION
        only = ""
        if not is_only_watched and self.random.random() < 0.6:
            only = f"{command} {{files}}"
        return Check(
            directory=part, setup=SETUP, prepare=prepare, command=command, only=only, environment=self.environment
        )
