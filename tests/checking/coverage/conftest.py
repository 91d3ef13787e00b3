import pytest

from checking.coverage.project import Shop


@pytest.fixture
def shop(tmp_path):
    return Shop(tmp_path)
