"""The development server that a trial proposes for screenshots. What the camera sees is given."""

import json

import pytest

from checking.detect.trial import Trial
from postroom.checking.detect import previews
from postroom.checking.preview.model import Session, Shot
from requirements import require

DJANGO = {"manage.py": "import django\n", "cart.py": "total = 0\n", "requirements.txt": ""}
VITE = {"package.json": json.dumps({"scripts": {"dev": "vite --port 4000"}}), "cart.js": "exports.total = 0\n"}


@pytest.fixture
def propose(tmp_path, monkeypatch):
    require("bwrap")

    def run(files, *, problem=""):
        session = Session([Shot("/", problem=problem)])
        monkeypatch.setattr(previews, "photograph", lambda *_: session)
        trial = Trial(tmp_path)
        trial.commit(files)
        commands = {"setup": "true", "check": "! grep -E 'raise|throw' cart.*"}
        proved = trial.run(sandbox=True, **commands)
        assert proved.is_preview_open
        return trial.run(sandbox=True, proved=proved, **commands)

    return run


@pytest.mark.parametrize(("files", "command", "port"), [(DJANGO, "runserver", 8000), (VITE, "npm run dev", 4000)])
def test_a_server_that_shows_its_start_page_is_proposed(propose, files, command, port):
    preview = propose(files).recipe.preview
    assert command in preview.command
    assert preview.port == port


def test_a_server_with_an_error_page_is_only_named(propose):
    outcome = propose(DJANGO, problem="it answers HTTP 400")
    assert outcome.recipe.preview is None
    assert "gives no screenshots: it answers HTTP 400." in outcome.notes[0]
