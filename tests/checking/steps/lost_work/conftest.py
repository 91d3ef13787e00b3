import pytest

from checking.steps.lost_work.support import History


@pytest.fixture
def history(tmp_path):
    return History(tmp_path / "my shop")
