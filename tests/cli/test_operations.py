"""Backups, other databases, the service, the log, and what a package contains."""

import asyncio
import json
import os
import signal
import subprocess
import sys
from pathlib import Path

import apsw
import psycopg
import pytest

from conftest import Post, create_database
from postroom.client import Client
from processes import serve, until

ROOT = Path(__file__).parents[2]
SYSTEMD = """
mount -t tmpfs run /run && mkdir -p /run/systemd/system && mount -t cgroup2 cgroup /sys/fs/cgroup || exit 77
/lib/systemd/systemd --user &
until systemctl --user show-environment; do sleep 0.1; done
postroom service install
kill -9 $(systemctl --user show --property MainPID --value postroom)
until postroom todo create builds Release; do sleep 0.1; done
postroom service uninstall
! postroom todo list
"""
"""What is done in namespaces of their own, where a systemd can run beside that of the machine."""
LAUNCHCTL = f"""#!{sys.executable}
import os, plistlib, subprocess, sys
plist = plistlib.load(open(sys.argv[-1], "rb"))
if sys.argv[1] == "load":
    daemon = subprocess.Popen(plist["ProgramArguments"], env=plist["EnvironmentVariables"], stdout=-3, stderr=-3)
    open("pid", "w").write(str(daemon.pid))
elif os.path.exists("pid"):
    os.kill(int(open("pid").read()), 15)
"""
"""What macOS does with the file that describes a program."""
MACOS = """
import sys
from postroom import settings
from postroom.cli import main
sys.platform = "darwin"
main.main()
"""


def postroom(data: Path, *words: object, **environment: str) -> str:
    """Run a command for this data folder, and return what it prints."""
    ran = run(data, *words, **environment)
    assert ran.returncode == 0, ran.stderr
    return ran.stdout


def refuse(data: Path, *words: object, **environment: str) -> str:
    """Run a command that must fail, and return the error."""
    ran = run(data, *words, **environment)
    assert ran.returncode, ran.stdout
    return ran.stderr


def run(data: Path, *words: object, **environment: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "postroom", *map(str, words)]
    variables = {**os.environ, "POSTROOM_DATA": str(data), **environment}
    return subprocess.run(command, env=variables, capture_output=True, text=True, timeout=60)


def read(file: Path) -> dict[object, list[str]]:
    """Return all rows of a SQLite file."""
    connection = apsw.Connection(str(file))
    tables = connection.execute("select name from sqlite_schema where type = 'table' order by 1").fetchall()
    return {name: sorted(map(repr, connection.execute(f"select * from {name}"))) for (name,) in tables}


async def test_a_backup_under_load_has_all_that_was_acknowledged(post: Post, anna: Client, tmp_path: Path) -> None:
    created: list[str] = []

    async def create() -> None:
        while True:
            created.append((await anna.create("builds", "x"))["id"])

    load = [asyncio.create_task(create()) for _ in range(8)]
    await until(lambda: len(created) > 200)
    acknowledged = set(created)
    database = post.settings.database
    await asyncio.to_thread(postroom, tmp_path, "backup", tmp_path / "backup", POSTROOM_DATABASE=database)
    for task in load:
        task.cancel()
    assert acknowledged <= {id for (id,) in apsw.Connection(str(tmp_path / "backup")).execute("select id from todos")}
    assert len(created) > len(acknowledged)
    assert (tmp_path / "backup").stat().st_mode & 0o777 == 0o600


def test_everything_moves_to_postgresql_and_back(postgres: str, tmp_path: Path) -> None:
    url = create_database(postgres)
    with serve(tmp_path) as daemon:
        for words in [
            "source add github",
            "source test github",
            "todo create builds Release",
            "queue set builds --pause",
            "send bob hello",
        ]:
            postroom(tmp_path, *words.split())
        daemon.terminate()
        daemon.wait(20)
    postroom(tmp_path, "move", url)
    assert f'database = "{url}"' in (tmp_path / "postroom.toml").read_text()
    postroom(tmp_path, "move", tmp_path / "back.db")
    before, after = read(tmp_path / "postroom.db"), read(tmp_path / "back.db")
    assert before == after
    assert all(before[table] for table in ("events", "todos", "queues", "messages"))
    with serve(tmp_path, "--database", url):  # messages are numbered by the database
        assert "queued" in postroom(tmp_path, "send", "bob", "hello again")


def test_a_lost_disk_is_restored(database_url: str, tmp_path: Path) -> None:
    old, new, backup = tmp_path / "old", tmp_path / "new", tmp_path / "backup"
    with serve(old):
        postroom(old, "source", "add", "github")
        postroom(old, "todo", "create", "builds", "Release")
        postroom(old, "backup", backup)
        assert "exists already" in refuse(old, "backup", backup)
    settings = {"POSTROOM_DATABASE": database_url}
    with serve(new, **settings):
        assert "in use by" in refuse(new, "restore", backup, **settings)
    postroom(new, "restore", backup, **settings)
    assert "there are settings" in refuse(new, "restore", backup, **settings)
    with serve(new):  # the settings name the database now
        assert "Release" in postroom(new, "todo", "list")
        assert "github" in postroom(new, "source", "list")
    (new / "postroom.toml").unlink()
    assert "has queues, todos" in refuse(new, "restore", backup, **settings)
    postroom(new, "restore", backup, "--replace", **settings)


def test_what_is_no_backup_of_this_version_is_refused(tmp_path: Path) -> None:
    (tmp_path / "text").write_text("hello")
    with serve(tmp_path):
        postroom(tmp_path, "backup", tmp_path / "newer")
    apsw.Connection(str(tmp_path / "newer")).execute("insert into schema_version values (999)")
    for file, problem in {"text": "no backup", "postroom.db": "no backup", "newer": "version 999"}.items():
        assert problem in refuse(tmp_path / "new", "restore", tmp_path / file)
    assert (tmp_path / "new/postroom.db").stat().st_size == 0


async def test_ctrl_c_leaves_nothing_half_done(postgres: str, tmp_path: Path) -> None:
    url = create_database(postgres)
    with serve(tmp_path, "--database", url), psycopg.connect(url) as connection:
        connection.execute("lock table refusals")  # the last one to be copied
        command = [sys.executable, "-m", "postroom", "backup", str(tmp_path / "backup")]
        copying = subprocess.Popen(command, env=os.environ | {"POSTROOM_DATABASE": url})
        waiting = "select 1 from pg_locks where not granted"
        await until(lambda: connection.execute(waiting).fetchall())
        copying.send_signal(signal.SIGINT)
        assert copying.wait(20) == 130
    assert not (tmp_path / "backup").exists()


@pytest.mark.skipif(os.geteuid() != 0 or not Path("/lib/systemd/systemd").exists(), reason="needs root and systemd")
def test_systemd_keeps_the_daemon_running(tmp_path: Path) -> None:
    data = tmp_path / "5% $HOME"
    data.mkdir()
    (data / "postroom.toml").write_text('[[source]]\nname = "github"\nprovider = "github"\nsecrets = ["env:HUB"]\n')
    environment = {
        "HOME": str(tmp_path),
        "HUB": 'a "secret" of 100% \\',
        "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
        "POSTROOM_DATA": str(data),
        "POSTROOM_PORT": "0",
        "POSTROOM_HOOKS_PORT": "0",
        "XDG_RUNTIME_DIR": "/run",
    }
    apart = ["unshare", "--mount", "--pid", "--cgroup", "--fork", "--kill-child", "--mount-proc"]
    ran = subprocess.run([*apart, "bash", "-ec", SYSTEMD], env=environment, timeout=100)
    if ran.returncode == 77:
        pytest.skip("no systemd can run here")
    assert ran.returncode == 0


def test_launchd_gets_a_file_that_it_can_read(tmp_path: Path) -> None:
    launchctl = tmp_path / "launchctl"
    launchctl.write_text(LAUNCHCTL)
    launchctl.chmod(0o755)
    environment = os.environ | {
        "HOME": str(tmp_path),
        "PATH": f"{tmp_path}:{os.environ['PATH']}",
        "POSTROOM_DATA": str(tmp_path / "data"),
        "POSTROOM_PORT": "0",
        "POSTROOM_HOOKS_PORT": "0",
    }
    for command in ("install", "uninstall"):
        words = [sys.executable, "-c", MACOS, "service", command]
        subprocess.run(words, env=environment, cwd=tmp_path, check=True, timeout=60)
        assert (tmp_path / "Library/LaunchAgents/postroom.plist").exists() == (command == "install")


async def test_the_log_can_be_json_lines(tmp_path: Path, capfd: pytest.CaptureFixture[str]) -> None:
    log: list[str] = []

    def has_traceback() -> bool:
        log.append(capfd.readouterr().err)
        return "traceback" in "".join(log) and log[-1].endswith("}\n")

    with serve(tmp_path, POSTROOM_LOG="json"):
        postroom(tmp_path, "status")
        apsw.Connection(str(tmp_path / "postroom.db")).execute("drop table notices")
        await until(has_traceback)
    first, *_, last = map(json.loads, "".join(log).splitlines())
    assert (first["level"], first["message"][:16]) == ("info", "Postroom listens")
    assert (last["level"], last["traceback"].splitlines()[-1]) == ("error", "apsw.SQLError: no such table: notices")


def test_a_wheel_has_all_that_a_daemon_needs(tmp_path: Path) -> None:
    uv = [str(Path(sys.executable).with_name("uv")), "--offline", "--quiet"]
    subprocess.run([*uv, "build", "--wheel", "--no-build-isolation", "--out-dir", tmp_path, ROOT], check=True)
    [wheel], installed = tmp_path.glob("*.whl"), tmp_path / "installed"
    subprocess.run([*uv, "pip", "install", "--no-deps", "--target", installed, wheel], check=True)
    for file in (ROOT / "src/postroom").rglob("*"):
        assert "__pycache__" in file.parts or (installed / file.relative_to(ROOT / "src")).exists(), file
    with serve(tmp_path / "data", PYTHONPATH=str(installed)):
        postroom(tmp_path / "data", "todo", "create", "builds", "Release", PYTHONPATH=str(installed))
