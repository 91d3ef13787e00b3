"""Logins, steps and captions, with the real Chromium in the real sandbox."""

import pytest

from checking.preview.studio import BLUE, RED, SERVE, WITH_LOGIN, Studio, describe
from postroom.checking.findings import Base
from postroom.checking.preview.pairs import compare_pages
from unattended.runners.repositories import sh

pytestmark = [pytest.mark.slow, pytest.mark.matrix]


@pytest.fixture
def studio(tmp_path):
    return Studio(tmp_path)


def test_a_caption_says_what_was_seen_on_the_base_and_with_the_change(studio):
    base = Base(sh(studio.shop, "git rev-parse main"), "main")
    sh(studio.shop, "commit color blue")
    verifier = studio.verifier(project={"preview": WITH_LOGIN})
    pages = ["/account", "anonymous -> /account", "anonymous -> /wide", "anonymous -> /scrolling"]

    findings = compare_pages(verifier, sh(studio.shop, "git rev-parse main"), base, pages, studio.root / "run")

    assert [finding.describe() for finding in findings] == [
        "Screenshots of /account on main, and with this change. Steps: log in → /account",
        "Screenshots of /login?next=/account, which are the same on main and with this change. "
        "/account redirects there. Steps: anonymous → /account",
        "Screenshots of /wide on main, and with this change. Steps: anonymous → /wide",
        "Screenshots of /scrolling, which are the same on main and with this change. Steps: anonymous → /scrolling. "
        "Not shown: content that is scrolled or cut off inside an element",
    ]
    assert [describe((studio.root / name).read_bytes())[2] for name in findings[0].pictures.values()] == [RED, BLUE]


def test_steps_fill_a_form_or_name_what_is_missing(studio):
    order = "/order -> fill note = ä\nb -> fill coupon = -> fill Size = Large -> fill [type=date] = 2030-01-02"
    bought, lost = studio.photograph(f"{order} -> click Gift -> click Buy (1)", "/login -> click Join (now").shots
    assert bought.problem == ""
    assert bought.address == "/?note=%E4%0D%0Ab&coupon=&size=l&day=2030-01-02&gift=on"
    assert lost.problem == "step 2 (click Join (now) fails: there is no such element"
    assert 'Fields: "Name:", "Password"\nButtons: "Log in"' in lost.outline


def test_steps_cannot_leave_the_application(studio):
    pages = [f"/exits -> click {name}" for name in ("Link", "Form", "Window", "Frame")]
    session = studio.photograph(*pages, command=f"{SERVE.replace('8000', '8001')} & {SERVE}")
    assert [shot.problem for shot in session.shots] == [
        "step 2 (click Link) fails: it leads out of the application, to http://localhost:8001/other",
        "step 2 (click Form) fails: it leads out of the application, to http://localhost:8001/other",
        "step 2 (click Window) fails: it opens another window, for http://localhost:8001/other",
        "",
    ]
    assert session.shots[-1].left_out == ["frame"]
    assert "/other" not in session.output


@pytest.mark.parametrize(
    ("login", "problem"),
    [
        (["/login", "fill Name = nobody", "press Enter", "/"], "3 (press Enter): the page still asks for a password"),
        (["/"], "1 (/): the browser has received no cookie or token"),
    ],
)
def test_a_failed_login_costs_only_the_pages_behind_it(studio, login, problem):
    session = studio.photograph("/account", "/", "anonymous -> /", project={"preview": WITH_LOGIN | {"login": login}})
    expected = f"the login fails in step {problem}"
    assert [shot.problem for shot in session.shots] == [expected, expected, ""]


def test_a_login_may_come_late_and_live_in_the_tab(studio):
    [shot] = studio.photograph("/app#/a", project={"preview": WITH_LOGIN | {"login": ["/app", "press k"]}}).shots
    assert shot.address == "/app#/a"
    assert "Text: Start#/ak" in shot.outline


def test_a_failed_prepare_is_named(studio):
    session = studio.photograph("/", project={"preview": WITH_LOGIN | {"prepare": "echo no table; exit 4"}})
    assert session.problem == "the preview's prepare failed (exit code 4)"
    assert session.output == "no table"
