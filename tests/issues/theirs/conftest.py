import pytest

from issues.theirs.contribution import Contribution


@pytest.fixture
def theirs(post, hosted):
    return Contribution(post, hosted)
