"""What the base's files say before anything runs: its parts, its tests and its CI."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from posixpath import basename, join
from typing import Self

from postroom.checking.detect import ci
from postroom.checking.detect.ci.commands import ResolvedJob
from postroom.checking.detect.ci.model import Notes
from postroom.checking.detect.parts import ProjectPart, find_parts, is_within
from postroom.checking.detect.steps import TrialSteps
from postroom.checking.evidence.declarations import declares_tests, is_source
from postroom.checking.recipes.ci_record import OTHER_CI_PATHS
from postroom.checking.recipes.recipe import Recipe, is_test
from postroom.git import objects
from postroom.git.listings import Listings

_TEST_SUFFIX = re.compile(r"\.(test|spec)\.\w+$")
_TASK_FILES = ("tox.", "noxfile.", "hatch.", "Makefile", "justfile", "Taskfile", "Dockerfile", "docker-compose")


@dataclass(frozen=True, kw_only=True)
class Survey:
    """It is taken once, so that no recipe can change what it is measured against."""

    directory: str
    """The folder that the trial is about."""
    parts: list[ProjectPart]
    test_files: dict[str, str]
    """The text of each file that declares tests."""
    unparsed_test_files: Sequence[str] = ()
    """Those that are named like `cart.test.js`, and declare no test in a known way."""
    jobs: list[ResolvedJob]
    """All that CI runs for a change."""
    task_definitions: str
    """The text of the files that may define a test command, and that are not interpreted."""
    ci_notes: Notes

    @classmethod
    def of(cls, steps: TrialSteps) -> Self:
        steps.check_out()
        tracked = steps.workspace.tracked
        recipe = steps.recipe
        notes = Notes()
        jobs = ci.read_all(steps.root, tracked, notes)
        parts = find_parts(
            steps.root,
            tracked,
            start="" if steps.project.checks else recipe.directory,
            tested=ci.find_tested(ci.usable(jobs, Notes())),
            tests=[join(entry.directory, glob) for entry in recipe.entries for glob in entry.tests],
        )
        tasks = [path for path in tracked if basename(path).startswith(_TASK_FILES) or path.startswith(OTHER_CI_PATHS)]
        texts = _read_test_files(steps, recipe)
        test_files = {path: text for path, text in texts.items() if declares_tests(path, text)}
        named = [path for path, text in texts.items() if text.strip() and _TEST_SUFFIX.search(path)]
        return cls(
            directory=recipe.directory,
            parts=parts,
            test_files=test_files,
            unparsed_test_files=[path for path in named if path not in test_files],
            jobs=jobs,
            task_definitions="\n".join(map(steps.root.text, sorted(tasks))),
            ci_notes=notes,
        )


def _read_test_files(steps: TrialSteps, recipe: Recipe) -> dict[str, str]:
    blobs = {}
    for path, entry in Listings(steps.git).entries(steps.commit).items():
        is_code = entry.mode.startswith("100") and is_source(path)
        if is_code and is_within(path, recipe.directory) and is_test(path, recipe):
            blobs[path] = entry.id
    texts = objects.read_texts(steps.git, list(blobs.values()))
    return dict(zip(blobs, texts, strict=True))
