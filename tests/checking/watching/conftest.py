import pytest

from checking.watching.project import Project


@pytest.fixture
def project(tmp_path):
    return Project(tmp_path)
