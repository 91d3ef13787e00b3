"""Data written by each release opens whole, and work on it continues. scripts/release_fixtures.py wrote the data.

Release 0.1 has another format, which test_data_0_1.py covers.
"""

import json
import tarfile
import time
from pathlib import Path

import psycopg
import pytest

import postroom.server.app
from cli import in_process
from postroom.client import Client
from postroom.core.settings_loader import load
from postroom.errors import PostroomError
from release.browser import sign_in

pytestmark = pytest.mark.no_tables
RELEASES = sorted(file.parent for file in Path(__file__).parent.glob("*/backup.db"))
VOLATILE = {"alive", "expires_in_s", "seen_at", "status", "status_since", "waiting_for"}
"""Fields that describe the present moment, such as an agent's presence."""


@pytest.fixture(params=RELEASES, ids=lambda folder: folder.name)
def release(request):
    return request.param


@pytest.fixture
def expected(release, origin):
    return json.loads((release / ("postgresql.json" if origin == "dump" else "sqlite.json")).read_text())


@pytest.fixture
def release_day(expected, monkeypatch):
    """Set the database clock back to when the data was written, so that no lease or retention period has passed."""
    connect = postroom.server.app.connect

    async def connect_in_the_past(*arguments, **options):
        database = await connect(*arguments, **options)
        database.clock_offset_ms = expected["written_at_ms"] - int(1000 * time.time())
        return database

    monkeypatch.setattr(postroom.server.app, "connect", connect_in_the_past)


@pytest.fixture
def settings(release, origin, release_day, database_url, tmp_path, monkeypatch):
    """Put the released data where the `post` fixture opens it."""
    monkeypatch.setenv("HOME", str(tmp_path))  # the runner's repository is ~/shop
    environment = {"POSTROOM_DATA": str(tmp_path), "POSTROOM_DATABASE": "" if origin == "folder" else database_url}
    if origin == "backup":
        in_process.postroom(tmp_path, "restore", release / "backup.db", **environment)
    else:
        with tarfile.open(release / "data.tar.gz") as archive:
            for member in archive:  # run logs expire by modification time
                if member.isfile():
                    (file := tmp_path / member.name).parent.mkdir(parents=True, exist_ok=True)
                    file.write_bytes(archive.extractfile(member).read())
                    file.chmod(member.mode)
    if origin == "dump":
        with psycopg.connect(database_url) as connection:
            connection.execute((release / "postgresql.sql").read_bytes())
    return load({}, environment)


def known_fields(value, released):
    """Return a response without the fields that were added since the release, and without volatile ones."""
    if isinstance(value, dict) and isinstance(released, dict):
        return {key: known_fields(value[key], released[key]) for key in (value.keys() & released.keys()) - VOLATILE}
    if isinstance(value, list) and isinstance(released, list) and len(value) == len(released):
        return list(map(known_fields, value, released))
    return value


@pytest.mark.parametrize(
    ("origin", "database_url"),
    [
        ("folder", "sqlite"),
        ("backup", "sqlite"),
        pytest.param("dump", "postgresql", marks=pytest.mark.matrix),
        pytest.param("backup", "postgresql", marks=pytest.mark.matrix),
    ],
    indirect=["database_url"],
)
async def test_released_data_opens_whole(post, anna, bob, expected, origin):
    async with post.agent("admin") as admin:
        for path, released in expected["responses"].items():
            assert known_fields(await admin.request("GET", path), released) == known_fields(released, released), path
        if origin == "folder":
            assert "fixed" in (await admin.http.get(f"/v1/runs/{expected['run']}/log")).text
            await check_screenshots_show(post, admin, expected)
        if "invitation" in expected:
            await check_colleagues_continue(post, admin, expected)
        await check_todos_continue(post, admin, anna, expected)
        if "plan" in expected:
            await check_plan_can_be_approved(admin, expected)
    await check_mail_continues(anna, bob, expected)


async def check_screenshots_show(post, admin, expected):
    async with sign_in(admin, post.settings.socket) as browser:
        for path in expected.get("screenshots", ()):
            assert (await browser.get(f"/runs/{path}")).content.startswith(b"\x89PNG"), path


async def check_colleagues_continue(post, admin, expected):
    async with sign_in(admin, post.settings.socket) as browser:
        assert expected["steering"] in (await browser.get(f"/runs/{expected['run']}")).text
        await browser.post(expected["invitation"], data={"replace": "admin"})
    roles = {token["name"]: token["role"] for token in await admin.request("GET", "/v1/tokens")}
    assert roles["guest"] == "reader"


async def check_todos_continue(post, admin, anna, expected):
    todos = expected["todos"]
    listed = await admin.request("GET", "/v1/todos")
    assert {todo["id"] for todo in listed["todos"]} == set(todos.values())
    knew_trust = "trusted" in expected["responses"][f"/v1/todos/{todos['webhook']}"]
    assert [todo["id"] for todo in listed["todos"] if not todo["trusted"]] == ([] if knew_trust else [todos["webhook"]])
    for id in todos.values():
        assert (await admin.request("GET", f"/v1/trace/{id}"))["steps"]
    assert (await admin.create("builds", "again", idempotency_key="nightly"))["id"] == todos["pending"]
    assert (await admin.request("POST", "/v1/sources/github/sample"))["todos"] == [todos["webhook"]]
    await anna.request("POST", f"/v1/todos/{todos['claimed']}/complete", {"lease_id": expected["lease_id"]})
    await admin.request("POST", f"/v1/todos/{todos['exhausted']}/retry")
    await post.let_pass(0)  # the tick unblocks the follower of the completed todo
    async with Client(admin.daemon._replace(token=expected["token"], agent="builder")) as builder:
        claimed = {todo["id"] for todo in await builder.claim_next(["builds"], limit=20)}
        assert claimed == {todos[label] for label in ("pending", "released", "exhausted", "following")}
        with pytest.raises(PostroomError):
            await builder.get(todos["paused"])  # the token is still limited to its queue


async def check_plan_can_be_approved(admin, expected):
    path = f"/v1/todos/{expected['plan']}"
    assert (await admin.request("GET", path))["blocked"] == "answer"
    await admin.request("POST", f"{path}/answer", {"answer": "approve"})
    assert (await admin.request("GET", path))["blocked"] is None


async def check_mail_continues(anna, bob, expected):
    sent = await anna.request("POST", "/v1/messages", {"channel": "team", "body": "after the upgrade"})
    inbox = await bob.request("GET", "/v1/inbox")
    from_anna = [message["id"] for message in inbox["messages"] if message["sender"] == "anna"]
    assert from_anna == [expected["messages"]["queued"], sent["message"]["id"]]
