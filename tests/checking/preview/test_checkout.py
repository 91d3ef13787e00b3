"""The checkout for a preview, in the real sandbox."""

from pathlib import Path

import pytest

from checking.preview.studio import Studio
from requirements import require
from sandbox.support import hold_memory
from unattended.runners.repositories import sh

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("replaced", ["config/prod", "config"])
def test_a_link_in_place_of_a_decrypted_file_does_not_empty_its_target(tmp_path: Path, replaced: str) -> None:
    require("git-crypt")
    studio = Studio(tmp_path)
    sh(tmp_path, "mkdir -p outside/config; echo private > outside/config/prod")
    sh(studio.shop, "git-crypt init; commit .gitattributes 'prod filter=git-crypt'")
    sh(studio.shop, "mkdir config; commit config/prod KEY=encrypted")
    sh(studio.shop, f"commit setup.sh 'rm -r {replaced}; ln -s {tmp_path}/outside/{replaced} {replaced}'")
    verifier = studio.verifier("exit 3", project={"setup": "sh setup.sh", "check": "true"})

    for _ in ("cold", "warm"):
        session = studio.photograph("/", verifier=verifier)
        assert "ended (exit code 3)" in session.problem

    assert (tmp_path / "outside/config/prod").read_text() == "private\n"


@pytest.mark.matrix
def test_the_browser_works_within_limits_that_stop_a_greedy_server(tmp_path: Path) -> None:
    studio = Studio(tmp_path)
    [shot] = studio.photograph("/", memory_limit_gb=1, process_limit=100).shots
    assert shot.png
    session = studio.photograph("/", command=hold_memory(150), memory_limit_gb=0.1)
    assert "memory_limit_gb" in session.problem
