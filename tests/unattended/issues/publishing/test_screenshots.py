"""From the paths that an agent names to the pictures on its pull request."""

import hashlib
import os
import re
import sys
from pathlib import Path

import httpx2
import pytest

from checking.preview.studio import BLUE, RED, SERVE, WITH_LOGIN, complete, describe
from engines import on_sqlite
from postroom.checking.findings import Finding
from postroom.unattended.issues.effects import DAEMON
from postroom.unattended.issues.publishing.screenshots import ELSEWHERE
from postroom.unattended.runners.launch import delete_old_files
from postroom.unattended.runners.run_files import RunFiles
from requirements import require
from server.pages.support import read
from standins.forges.driver import PNG
from unattended.issues.marks import on
from unattended.issues.publishing.project import settle, settle_rechecks
from unattended.issues.publishing.proxy import pass_through
from unattended.runners.made_up_secrets import TOKEN

pytestmark = on_sqlite
RUNNER = {"sandbox": True, "preview": {"command": SERVE, "port": 8000}}


@pytest.fixture(autouse=True)
def runs_socket(post):
    (post.settings.data / "runs.sock").hardlink_to(post.settings.socket)  # the in-process daemon has one listener


@pytest.fixture
async def shop(project, hosted):
    require("bwrap")
    require("chromium")
    server = (Path(__file__).parents[3] / "checking/preview/shop.py").read_text()
    hosted.commit("main", {"shop.py": server, "color": "red"})
    await project.configure(runner=RUNNER)
    return project


def photographed(data, kind, path, **pictures):
    """Store the pictures of a page as a run does, and return its finding. Each picture has only a name as content."""
    files = RunFiles(data, "run_1")
    files.screenshots.mkdir(parents=True, exist_ok=True)
    files.log.touch()
    for name in pictures.values():
        (files.screenshots / f"{name}.png").write_bytes(PNG + name.encode())
    return Finding.about(
        kind, [path], base="main", pictures={side: f"run_1/{name}.png" for side, name in pictures.items()}
    )


async def pictures(hosted, pull):
    """Return the pictures in a description, in its order."""
    async with hosted.connect() as forge:
        links = re.findall(r"!\[[\w ]+\]\((.+?)\)", pull.body)
        return [image.content for image in await forge.images(pull.ref, links)]


async def colors(hosted, pull):
    return [describe(picture)[2] for picture in await pictures(hosted, pull)]


async def test_the_pull_request_and_the_page_show_the_pictures_of_the_last_commit(project, hosted, launcher, browser):
    data = project.post.settings.data
    page = f"/issues/{hosted.name}%231"
    launcher.findings = [
        photographed(data, "page_changed", "/", before="red", after="blue"),
        photographed(data, "page_new", "/new", after="new"),
    ]
    await project.work()
    [pull] = hosted.pulls()
    assert await pictures(hosted, pull) == [PNG + b"red", PNG + b"blue", PNG + b"new"]
    assert "Screenshots of `/` on `main`, and with this change:" in pull.body
    assert "| No such page | ![After]" in pull.body
    sources = re.findall(r'<img src="(/runs/.+?)"', await read(browser, page))
    assert [(await browser.get(source)).content for source in sources] == await pictures(hosted, pull)

    launcher.findings = [photographed(data, "page_changed", "/", before="red", after="lime")]
    await project.work()
    assert launcher.last_job.task.screenshots == ["/", "/new"]
    assert await pictures(hosted, hosted.pulls()[0]) == [PNG + b"red", PNG + b"lime"]

    launcher.findings = []
    await project.work()
    assert "![" not in hosted.pulls()[0].body

    os.utime(RunFiles(data, "run_1").log, (0, 0))
    delete_old_files(data)
    assert (await browser.get(sources[0])).status_code == 404
    assert "deleted after 14 days" in await read(browser, page)


@pytest.mark.journey
@pytest.mark.matrix
@on("gitea")
async def test_each_commit_has_its_own_pictures(shop, hosted, browser):
    await shop.work("echo blue > color; touch new" + complete("/", "/about", "/new", "/broken"))
    assert "are not taken yet" in hosted.pulls()[0].body
    assert await settle_rechecks(shop.post) == []
    [run] = await shop.state.runners.list_runs()
    assert any(finding.pictures for finding in run.evidence)
    [pull] = hosted.pulls()
    assert (await colors(hosted, pull))[:2] == [RED, BLUE]
    assert re.findall(r"(?m)^Screenshot.*|^- ▫️ No screenshot.*", pull.body) == [
        "Screenshots of `/` on `main`, and with this change:",
        "Screenshots of `/about`, which are the same on `main` and with this change:",
        "Screenshot of `/new`, which is new: on `main` it answers 404:",
        "- ▫️ No screenshot of `/broken` with this change: `it answers HTTP 500 (the same on the base)`",
    ]
    sources = re.findall(r'<img src="(/runs/.+?)"', await read(browser, f"/issues/{hosted.name}%231"))
    assert len(sources) == 5
    assert describe((await browser.get(sources[1])).content)[2] == BLUE

    await shop.work("echo lime > color")  # it names no paths
    assert await settle_rechecks(shop.post) == []
    [pull] = hosted.pulls()
    assert (await colors(hosted, pull))[:2] == [RED, (0, 255, 0)]
    assert len(hosted.api("GET", f"issues/{pull.ref.number}/assets")) == 4

    await shop.work("echo 'exit(5)' > shop.py")
    assert await settle_rechecks(shop.post) == []
    [pull] = hosted.pulls()
    assert "the server ended (exit code 5)" in pull.body
    assert "![" not in pull.body
    assert hosted.api("GET", f"issues/{pull.ref.number}/assets") == []
    assert [each.outcome for each in await shop.state.runners.list_runs()] == ["done"] * 3

    for log in (data := shop.post.settings.data).glob("runs/*.log"):
        os.utime(log, (0, 0))
    delete_old_files(data)
    assert (await browser.get(sources[0])).status_code == 404
    assert "deleted after 14 days" in await read(browser, f"/issues/{hosted.name}%231")


@pytest.mark.journey
@pytest.mark.matrix
@on("gitlab")
async def test_the_agent_sees_a_page_behind_the_login_before_the_reviewer(shop, hosted):
    await shop.configure(runner=RUNNER | {"preview": WITH_LOGIN})
    page = "/order -> click Buy (1) -> /account"
    look = f"{sys.executable} -m postroom runner screenshot '{page}' | grep -o '^/.*png' | xargs sha256sum"
    await shop.work(f"echo blue > color; {look}" + complete(page))
    assert await settle_rechecks(shop.post) == []
    [pull] = hosted.pulls()
    assert await colors(hosted, pull) == [RED, BLUE]
    assert "Steps: log in → `/order` → `click Buy (1)` → `/account`" in pull.body
    [run] = await shop.state.runners.list_runs()
    _, after = await pictures(hosted, pull)
    assert hashlib.sha256(after).hexdigest() in run.summary


@pytest.mark.real_push
@on("gitlab")
async def test_uploads_wait_for_a_hold_and_are_not_repeated(project, hosted, proxy, launcher):
    launcher.findings = [photographed(project.post.settings.data, "page_changed", "/", before="red", after="blue")]
    await project.add(f"echo {TOKEN} > .env")
    [problem] = await settle(project.post)
    assert "it is held" in problem
    assert hosted.uploads == {}

    proxy.intercept = lambda write, forward: httpx2.Response(502) if write == "edit" else forward()
    await project.state.board.release(DAEMON, f"{hosted.name}#1")
    assert await settle(project.post)
    assert ELSEWHERE in hosted.pulls()[0].body
    assert len(hosted.uploads) == 2

    proxy.intercept = pass_through
    await project.post.let_pass(600)
    assert await settle(project.post) == []
    [pull] = hosted.pulls()
    assert await pictures(hosted, pull) == [PNG + b"red", PNG + b"blue"]
    assert len(hosted.uploads) == 2


@on("gitlab")
async def test_pictures_that_are_asked_for_later_and_cannot_be_uploaded_are_said_to_be_elsewhere(
    project, hosted, proxy, launcher
):
    await project.work("echo blue > color")
    assert "creenshot" not in hosted.pulls()[0].body
    proxy.intercept = lambda write, forward: httpx2.Response(413) if write == "upload" else forward()
    launcher.findings = [photographed(project.post.settings.data, "page_changed", "/", before="red", after="blue")]
    await project.work("true")
    assert f"{ELSEWHERE}. They could not be uploaded: the forge answered HTTP 413." in hosted.pulls()[0].body


@pytest.mark.real_run
async def test_a_runner_without_the_sandbox_says_so(project, hosted):
    await project.configure(runner={"preview": RUNNER["preview"]})
    await project.work("touch a" + complete(f"/?q={TOKEN}"))
    note = "No screenshots of `/?q=[redacted]`: `a preview needs sandbox = true`"
    assert note in hosted.pulls()[0].body
