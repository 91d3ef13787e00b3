import shutil
import textwrap
from types import SimpleNamespace

import pytest

from checking.detect.trial import Trial
from postroom.checking.detect import ci
from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.detect.ci.model import Notes
from postroom.checking.detect.parts import find_parts
from postroom.checking.detect.proof.ci_steps import account_for_steps
from postroom.checking.detect.proposals import CheckProposer
from postroom.checking.recipes.recipe import Recipe
from postroom.core.checks import as_table


@pytest.fixture
def propose(tmp_path):
    """Return what a trial would try for these files, by part. Nothing is run."""

    def write_and_propose(files, *, sandbox=True, installed="uv npm pnpm yarn make"):
        for name, content in files.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_bytes(content if isinstance(content, bytes) else textwrap.dedent(content).encode())
        root, notes = Folder(tmp_path, tmp_path, installed.split().__contains__), Notes()
        runs = ci.usable(ci.read_all(root, files, notes), notes)
        parts = find_parts(root, files, start="", tested=ci.find_tested(runs), tests=[])
        proposer = CheckProposer(root=root, parts=parts, jobs=runs, toolbox=None, has_services=sandbox, notes=notes)
        options = {each.name: proposer.options(each, uses_ci=True) for each in parts}
        first = {name: each.tests[0].check if each.tests else None for name, each in options.items()}
        unused = account_for_steps(ci.read_all(root, files, Notes()), Recipe([]), root, directory="")
        for reason, names in unused.excused.items():
            notes.leave_out(", ".join(dict.fromkeys(names)), reason)
        return SimpleNamespace(
            proposer=proposer,
            runs=runs,
            options=options,
            tests={name: check and as_table(check) for name, check in first.items()},
            linters={
                name: [as_table(check) for _, check in proposer.linters(each, first[name])]
                for name, each in options.items()
            },
            origins={origin for each in options.values() for _, origin in each.tests} - {""},
            notes=" ".join(notes.sentences),
        )

    return write_and_propose


@pytest.fixture
def trial(tmp_path, monkeypatch):
    which = shutil.which
    # Whether the developer has uv would change what is proposed.
    monkeypatch.setattr(shutil, "which", lambda name, **options: None if name == "uv" else which(name, **options))
    return Trial(tmp_path)
