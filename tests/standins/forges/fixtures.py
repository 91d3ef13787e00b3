"""A pytest plugin: `gitea`, `github` and `gitlab` are each a new repository, and `hosted` is each of them in turn."""

import pytest

from requirements import require
from standins.forges.gitea import serve_gitea


@pytest.fixture(scope="session")
def gitea_server():
    with serve_gitea(require("gitea")) as server:
        yield server


@pytest.fixture
def gitea(gitea_server):
    return gitea_server.create_repository()


@pytest.fixture(params=["gitea"])
def hosted(request):
    return request.getfixturevalue(request.param)
