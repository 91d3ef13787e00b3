import pytest

from work_queue.reservations.checkouts import make_shop


@pytest.fixture
def shop(tmp_path, monkeypatch):
    """A checkout, which is also the working directory."""
    monkeypatch.chdir(make_shop(tmp_path / "shop"))
    return tmp_path / "shop"
