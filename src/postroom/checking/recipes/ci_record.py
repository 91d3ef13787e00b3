"""Tell whether CI has changed since a recipe was proved, and remember what a new proof has found."""

import json
import time
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import asdict, dataclass
from pathlib import Path

from postroom.checking.recipes.recipe import Recipe
from postroom.core.files import write_atomically
from postroom.core.fingerprint import digest
from postroom.git.repository import Git, Repository

RETRY_PROOF_S = 3600
"""How long a failed proof counts, if the machine or the network may have caused the failure."""
CI_PATHS = (".github/workflows", ".gitea/workflows", ".forgejo/workflows", ".gitlab-ci.yml")
"""Folders are recorded whole, so that a new workflow is a change too."""
OTHER_CI_PATHS = (
    ".circleci/",
    ".travis.yml",
    "Jenkinsfile",
    "azure-pipelines",
    ".woodpecker",
    ".drone.yml",
    ".buildkite/",
)
"""How the paths of other CI systems begin, whose formats are not read."""
ID_LENGTH = 12


def read_ids(git: Git, commit: str, included: Iterable[str]) -> dict[str, str]:
    """Return git's ids of a commit's CI files, and of those `included`, as the setting `from_ci` has them."""
    folders = tuple(f"{path}/" for path in CI_PATHS)
    others = [path for path in included if not path.startswith(folders)]
    ids = {}
    for record in git.records("ls-tree", "--full-tree", commit, "--", *CI_PATHS, *others):
        description, _, path = record.partition("\t")
        ids[path] = description.split()[2][:ID_LENGTH]
    return ids


@dataclass(frozen=True, kw_only=True)
class CiProof:
    """The result of proving a recipe against a CI other than the one that it records."""

    ids: dict[str, str]
    problems: list[str]
    """Sentences. Without any, the recipe holds."""
    is_final: bool
    """False for a failure that the machine, the network or a broken base may have caused."""


@dataclass(frozen=True)
class CiChange:
    """A change of CI for which the recipe is not known to hold."""

    paths: list[str]
    problems: list[str]
    """Empty until the recipe has been proved again."""
    needs_proof: bool


class CiProofs:
    """Keeps the last proof for a runner or, without a name, for `postroom verify` in a clone."""

    def __init__(self, data: str | Path, repository: str | Path, runner: str) -> None:
        self._git = Git(repository)
        name = runner or digest(str(Repository(repository).main_folder))[:8]
        self.file = Path(data, "proofs", f"{name}.json")

    def find_change(self, recipe: Recipe) -> CiChange | None:
        """Return None if the recipe records no CI, or holds for that of its base."""
        if not (recipe.from_ci and recipe.base and recipe.checks):
            return None
        ids = read_ids(self._git, recipe.base, recipe.from_ci)
        paths = sorted({path for path, _ in ids.items() ^ recipe.from_ci.items()})
        if not paths:
            return None
        with suppress(OSError, ValueError):  # without a record, the recipe is proved again
            key, values = json.loads(self.file.read_text())
            proof = CiProof(**values)
            if key == _key(recipe) and proof.ids == read_ids(self._git, recipe.base, proof.ids):
                is_due = not proof.is_final and time.time() - self.file.stat().st_mtime > RETRY_PROOF_S
                return CiChange(paths, proof.problems, needs_proof=is_due) if proof.problems else None
        return CiChange(paths, [], needs_proof=True)

    def store(self, recipe: Recipe, proof: CiProof) -> None:
        self.file.parent.mkdir(exist_ok=True)
        write_atomically(self.file, json.dumps([_key(recipe), asdict(proof)]))


def _key(recipe: Recipe) -> str:
    return digest(recipe.entries, recipe.left_out, recipe.from_ci)
