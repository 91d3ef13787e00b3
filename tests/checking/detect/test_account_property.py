"""Take any record away, or any file from a record, and a recipe that was proved by it has a gap."""

from random import Random

import pytest

from checking.detect.projects import WORKFLOW, workflow
from postroom.checking.detect import ci
from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.detect.ci.model import Notes
from postroom.checking.detect.proof.suite import SuiteAccountant
from postroom.checking.detect.survey import Survey
from postroom.checking.evidence.tally import Tally
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.testing.model import Case, SuiteReport
from postroom.core.checks import Check

LANGUAGES = [
    (["pytest", "tox", "make test", "pytest --shard={}"], "test_{}.py", "def test_{}(): pass\n"),
    (["npx jest", "pnpm -r test", "node --test --test-shard={}"], "{}.test.js", "test('test_{}', () => {{}})\n"),
]


class Project:
    """A random project, and the records of a recipe that runs all that its CI runs."""

    def __init__(self, seed, folder):
        random = Random(seed)
        self.texts = {}
        self.checks = []
        self.records = {}
        for part in range(random.randint(1, 3)):
            commands, file_name, text = random.choice(LANGUAGES)
            command = random.choice(commands)
            directory = random.choice(["", f"part{part}"])
            for shard in range(random.randint(2, 3) if "{}" in command else 1):
                name = f"check {part} {shard}"
                self.checks.append(Check(name=name, directory=directory, command=command.format(shard)))
                self.records[name] = []
                for number in range(random.randint(1, 4)):
                    stem = f"n{part}{shard}{number}"
                    path = f"{directory}/{random.choice(['tests', 'tests/unit', 'src'])}/{file_name.format(stem)}"
                    title = random.choice([stem, "total"])
                    self.texts[path.lstrip("/")] = text.format(title)
                    self.records[name].append(Case(path.lstrip("/"), f"test_{title}", "", "passed"))
        steps = [{"run": check.command, "working-directory": check.directory} for check in self.checks]
        files = workflow(*steps) if random.random() < 0.8 else {}
        (folder / WORKFLOW).parent.mkdir(parents=True)
        (folder / WORKFLOW).write_text(files.get(WORKFLOW, ""))
        self.root = Folder(folder, folder, bool)
        self.jobs = ci.read_all(self.root, files, Notes())

    def gaps(self, records):
        """Return the files that keep the recipe from being proved."""
        survey = Survey(
            directory="", parts=[], test_files=self.texts, jobs=self.jobs, task_definitions="", ci_notes=Notes()
        )
        tallies = {name: Tally(SuiteReport(cases, [], False), {}) for name, cases in records.items()}
        account = SuiteAccountant(survey, self.root, Recipe(self.checks), tallies).account(self.checks)
        return {path for paths in account.gaps.values() for path in paths}


@pytest.mark.parametrize("seed", range(20))
def test_exactly_the_files_without_a_record_are_gaps(seed, tmp_path):
    project = Project(seed, tmp_path)
    assert project.gaps(project.records) == set()
    for name, cases in project.records.items():
        others = {other: record for other, record in project.records.items() if other != name}
        files = {case.file for case in cases}
        assert project.gaps(others) == files
        assert project.gaps(others | {name: [case._replace(file="") for case in cases]}) == files
        for lost in cases:
            rest = [case for case in cases if case is not lost]
            assert project.gaps(others | {name: rest}) == {lost.file}
            assert project.gaps(others | {name: [*rest, lost._replace(file="")]}) == {lost.file}
