"""One start of an application, with the real Chromium in the real sandbox."""

import tempfile

import pytest

from checking.preview.studio import BLUE, RED, SERVE, Studio, describe
from postroom.checking.preview import camera
from requirements import require
from unattended.runners.repositories import sh

pytestmark = pytest.mark.slow


@pytest.fixture
def studio(tmp_path):
    return Studio(tmp_path)


@pytest.mark.matrix
def test_pages_get_a_picture_or_a_reason_and_the_browser_calls_nobody(studio):
    paths = ["/about", "/hero", "/moved", "/endless", "/broken", "/port", "/script", "/file", "/dead-end", "/crash"]
    session = studio.photograph(*paths, command=SERVE.replace("127.0.0.1", "::1"))
    _, hero, moved, endless, *others = session.shots
    assert (moved.status, describe(moved.png), moved.address) == (200, (1280, 800, RED), "/")
    assert [(describe(each.png)[1], each.left_out) for each in (hero, endless)] == [(1000, []), (4000, ["bottom"])]
    assert [(each.png, each.problem) for each in others] == [
        (b"", "it answers HTTP 500"),
        (b"", "it leads out of the application, to http://localhost:8001/"),
        (b"", "it leads out of the application, to http://localhost:8001/"),
        (b"", "it does not load (net::ERR_UNSAFE_REDIRECT)"),
        (b"", "it does not load"),
        (b"", "the server ended (exit code 3)"),
    ]
    assert (session.problem, session.refused) == ("", [])
    assert "GET /moved" in session.output


@pytest.mark.matrix
def test_a_page_settles_despite_a_reload_a_dialog_a_refused_host_and_an_endless_request(studio):
    session = studio.photograph("/late")
    assert (describe(session.shots[0].png)[2], session.refused) == (BLUE, ["fonts.invalid"])


@pytest.mark.matrix
def test_a_page_that_fails_is_named(studio, monkeypatch):
    monkeypatch.setattr(camera, "PAGE_LIMIT_S", 10)
    assert studio.photograph("/blank").shots[0].problem == "it stays blank"
    monkeypatch.setattr(camera, "PAGE_LIMIT_S", 0.5)
    assert studio.photograph("/busy").shots[0].problem == "it did not load within 1 s"


def test_a_server_that_fails_is_named(studio, monkeypatch):
    session = studio.photograph("/", command="echo no such script; exit 7")
    assert session.problem == "the server ended (exit code 7) before it listened on port 8000"
    assert session.output == "no such script"
    monkeypatch.setattr(camera, "START_LIMIT_S", 0.1)
    assert studio.photograph("/", command="sleep 600").problem == "the server did not listen on port 8000 within 0.1 s"
    assert studio.photograph("/", project={"setup": "false"}).problem == "setup `false` failed (exit code 1)"
    assert studio.photograph("/", sandbox=False).problem == "a preview needs sandbox = true"


@pytest.mark.matrix
def test_the_server_follows_the_services_and_their_prepare(studio):
    service = {"command": SERVE.replace("8000", "9000"), "port": 9000}
    check = {"command": ":", "services": [service], "prepare": "echo $SHADE > color", "environment": {"SHADE": "blue"}}
    assert describe(studio.photograph("/", project={"checks": [check]}).shots[0].png)[2] == BLUE
    broken = studio.photograph("/", project={"checks": [check | {"prepare": "echo no table; exit 4"}]})
    assert (broken.problem, broken.output) == ("prepare failed (exit code 4)", "no table")


def test_a_preview_has_no_secret(studio):
    require("git-crypt")
    sh(studio.shop, "git-crypt init; commit .gitattributes 'prod filter=git-crypt'; commit prod KEY=encrypted-1")
    sh(studio.shop, "echo KEY=copied-2 > .env")
    show = "cat prod .env derived ~/.npm/derived; env | grep ^SHOP_ | sort"
    verifier = studio.verifier(
        show,
        project={"setup": "mkdir -p ~/.npm; cat prod .env | tee derived > ~/.npm/derived", "check": show},
        variables={"SHOP_TOKEN": "named-3", "SHOP_URL": "x://u:known-4@h", "SHOP_NAME": "public"},
        secrets=["known-4"],
        copy=[".env"],
    )
    secrets = ["encrypted-1", "copied-2", "named-3", "SHOP_URL"]
    [checked] = verifier.run(sh(studio.shop, "git rev-parse main")).results.values()
    assert all(each in checked.command.tail for each in secrets)
    for _ in ("cold", "warm"):
        output = studio.photograph("/", verifier=verifier).output
        assert "SHOP_NAME=public" in output
        assert not [each for each in secrets if each in output]


def test_only_the_first_connection_may_deliver_pictures(studio):
    pattern = f"{tempfile.gettempdir()}/postroom-preview-*/socket"  # the sandbox shows only its own
    connect = f"import glob, socket; socket.socket(socket.AF_UNIX).connect(*glob.glob('{pattern}'))"
    session = studio.photograph("/", command=f'{SERVE.split()[0]} -c "{connect}"')
    assert "ConnectionRefusedError" in session.output
