import pytest

from postroom.forges import connect
from postroom.forges.errors import UnknownForge
from standins.forges.web import Reply, serve

GITHUB = ("github", "https://github.com", "acme/shop")


@pytest.mark.parametrize(
    ("remote", "given", "expected"),
    [
        ("git@github.com:acme/shop.git\n", {}, GITHUB),
        ("git@github.com-work:/acme/shop", {}, GITHUB),
        ("ssh://git@ssh.github.com:443/acme/shop.git", {}, GITHUB),
        ("https://user:secret@GitHub.com/acme/shop.git/", {}, GITHUB),
        ("work:acme/shop", {"url": "https://github.com/"}, GITHUB),
        ("acme@acme.ghe.com:acme/shop.git", {}, ("github", "https://acme.ghe.com", "acme/shop")),
        ("git@gitlab.com:a/b/c.js.git", {}, ("gitlab", "https://gitlab.com", "a/b/c.js")),
        ("ssh://git@git.test:2222/a/b.git", {"kind": "gitea"}, ("gitea", "https://git.test", "a/b")),
        ("http://[::1]:3000/git/a/b.git", {"kind": "gitea"}, ("gitea", "http://[::1]:3000/git", "a/b")),
        (
            "https://git.test/lab/a/b",
            {"kind": "gitlab", "url": "https://git.test/lab"},
            ("gitlab", "https://git.test/lab", "a/b"),
        ),
    ],
)
async def test_remotes_are_located_without_a_request(remote, given, expected, monkeypatch):
    monkeypatch.delattr(connect, "create_client")
    location = await connect.locate(remote, **given)
    assert (location.kind, location.url, location.repository) == expected


@pytest.mark.parametrize(
    "remote", ["", "/srv/a/b.git", "../a/b", "file:///a/b", "https://u:secret@git.test/a", "http://h:x/a/b", "h:a/../b"]
)
def test_other_remotes_are_refused_without_being_quoted(remote):
    with pytest.raises(UnknownForge) as caught:
        connect.parse_remote(remote)
    assert "secret" not in str(caught.value)


async def test_a_forge_under_a_path_is_found_without_credentials():
    def answer(request):
        assert "authorization" not in request.headers
        return Reply(200, {"checks": {"database:ping": []}} if request.path == "/git/api/healthz" else b"<html>")

    with serve(answer) as url:
        assert (await connect.locate(url.replace("//", "//user:secret@") + "/git/a/b.git")).url == f"{url}/git"
        with pytest.raises(UnknownForge, match="found no GitHub"):
            await connect.locate(f"{url}/a/b.git")
