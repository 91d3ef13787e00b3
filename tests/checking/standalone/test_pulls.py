"""A pull request is found by its number or URL, and its target is never guessed."""

import json
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pytest

from postroom.forges.remotes import read_target
from unattended.runners.repositories import sh


@pytest.mark.parametrize(
    ("refs", "path"), [("pull", "pull/7/files?w=1#top"), ("pull", "pulls/7"), ("merge-requests", "-/merge_requests/7")]
)
def test_an_unknown_target_has_to_be_named(shop, verify, tmp_path, refs, path):
    url = "http://127.0.0.1/team/shop"
    clone = tmp_path / "clone"
    sh(shop, f"git switch main; git update-ref refs/{refs}/7/head fix; git branch -D fix")
    sh(shop, f"git clone file://{shop} {clone}; commit later")
    before = sh(clone, f"git remote set-url origin {url}; git config url.{shop}.insteadOf {url}; git show-ref")
    result = verify(f"{url}/{path}", folder=clone)
    assert result.returncode == 3
    assert "postroom verify 7 --base origin/BRANCH" in result.stderr
    result = verify(f"{url}/{path}", "--base", "origin/main", folder=clone)
    assert result.returncode == 0, result.stderr
    assert sh(clone, "git show-ref") == before


def test_a_pull_request_on_gitea_is_merged_into_its_target(gitea, verify, tmp_path):
    clone = gitea.clone(tmp_path / "clone")
    gitea.commit("release", {".postroom.toml": 'check = "test -e price"'})
    gitea.commit("fix", {"price": "2"})
    pull = gitea.open_pull("fix", base="release")
    for ref in (str(pull.number), f"{gitea.url}/{gitea.name}/pulls/{pull.number}"):
        result = verify(ref, folder=clone)
        assert result.returncode == 0, result.stderr
        assert "origin/release" in result.stdout


def test_a_private_repository_tells_the_target_to_the_users_token(gitea, verify, variables, tmp_path):
    clone = gitea.clone(tmp_path / "clone")
    gitea.commit("develop", {".postroom.toml": 'check = "test ! -e price"'})
    gitea.commit("fix", {"price": "2"})
    pull = gitea.open_pull("fix", base="develop")
    gitea.make_private()
    sh(
        clone,
        f"git remote set-url origin {gitea.url.replace('//', '//owner:' + gitea.tokens['owner'] + '@')}/{gitea.name}",
    )
    assert verify(str(pull.number), folder=clone).returncode == 3
    variables["GITEA_TOKEN"] = gitea.tokens["owner"]
    result = verify(str(pull.number), folder=clone)
    assert result.returncode == 1, result.stderr
    assert "origin/develop" in result.stdout


@pytest.mark.parametrize(
    ("header", "path", "pull"),
    [
        ("x-github-request-id", "/api/v3/repos/team/shop/pulls/7", {"base": {"ref": "release"}}),
        ("x-gitlab-meta", "/api/v4/projects/team%2Fshop/merge_requests/7", {"target_branch": "release"}),
    ],
)
def test_github_and_gitlab_tell_the_target(header, path, pull):
    class PublicApi(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200 if self.path == path else 401)
            self.send_header(header, "1")
            self.end_headers()
            self.wfile.write(json.dumps(pull if self.path == path else {"message": "401 Unauthorized"}).encode())

    with HTTPServer(("127.0.0.1", 0), PublicApi) as server:
        Thread(target=server.serve_forever, args=[0.01]).start()
        try:
            assert read_target(f"http://127.0.0.1:{server.server_port}/team/shop.git", 7, []).target == "release"
        finally:
            server.shutdown()
