import pytest

from leftovers import temporary_folder
from postroom.unattended.rehearsal import environment, retries
from unattended.rehearsal.scripted import ScriptedEnvironment
from unattended.rehearsal.user import User


@pytest.fixture
def user(tmp_path):
    (tmp_path / "home").mkdir()
    with temporary_folder(dir="/tmp") as temporary:
        yield User(tmp_path / "home", temporary)


@pytest.fixture
def script_daemon(monkeypatch):
    """Return a function after which the rehearsals on a stand-in have no real daemon. It returns their environments."""

    def script(hosted, **options):
        environments = []

        def create(name):
            environments.append(ScriptedEnvironment(name, hosted, **options))
            return environments[-1]

        hosted.server.late_reads = 0
        monkeypatch.setattr(retries, "WAITS_S", (0, 0, 0))
        monkeypatch.setattr(environment, "RehearsalEnvironment", create)
        return environments

    return script
