import pytest

from issues.talk import Talk


@pytest.fixture
def talk(post, hosted):
    return Talk(post, hosted)
