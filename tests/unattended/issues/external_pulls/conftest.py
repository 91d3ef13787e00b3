import pytest

from unattended.issues.external_pulls.contribution import Contribution


@pytest.fixture
def theirs(post, hosted):
    return Contribution(post, hosted)
