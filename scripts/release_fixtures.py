"""Write tests/release/VERSION/ with the Postroom that this Python has installed: `make release-fixtures`.

A real daemon on each engine stores the sample data. Its responses are recorded as what later versions must return.
"""

import asyncio
import json
import os
import platform
import shlex
import shutil
import socket
import subprocess
import sys
import tarfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from importlib.metadata import version
from pathlib import Path
from typing import Any

import httpx2

import postgres
from interface import list_interface, select_documented
from postroom.client import Client
from postroom.core.settings import Settings
from postroom.core.version import VERSION, VERSION_HEADER
from postroom.server.app import create_app
from processes import client, serve
from release.browser import sign_in
from release_work import record_issues, wait_for

ROOT = Path(__file__).resolve().parents[1]
TEXT = 'Grüße, 日本語 🎉 it\'s "100%" \\ <b>'
STEERING = "Please fix the footer too"
SETTINGS = """\
format = 2

[[source]]
name = "github"
provider = "github"
secrets = ["fixture-secret"]

[[runner]]
name = "fixer"
sandbox = false
queues = ["automatic"]
program = "sh"
arguments = ["-c", "cat >/dev/null; echo fixed | tee fix.txt"]
repository = "~/shop"

[[runner]]
name = "payer"
sandbox = false
queues = ["paid"]
program = "/tmp/postroom-fixture/claude"
repository = "~/shop"
"""
PAYING_AGENT = """\
#!/bin/sh
cat >/dev/null
echo '{"type": "result", "result": "Done", "is_error": false, "session_id": "1", "total_cost_usd": 0.25}'
"""


async def store_todos(admin: Client, anna: Client) -> dict[str, str]:
    """Store a todo in every state, and return their ids by label."""
    ids = {}

    async def create(label: str, queue: str = "builds", **fields: Any) -> None:
        payload = {"text": f"{TEXT}\n", "numbers": [2**60, 0.1, None]}
        ids[label] = (await admin.create(queue, f"{label}: {TEXT}", payload=payload, **fields))["id"]

    async def attempt(label: str, verb: str = "", **fields: Any) -> None:
        todo = await anna.request("POST", f"/v1/todos/{ids[label]}/claim", {"lease_s": 3600})
        if verb:
            await anna.request("POST", f"/v1/todos/{ids[label]}/{verb}", {"lease_id": todo["lease_id"], **fields})

    await create("pending", idempotency_key="nightly", priority=5)
    await create("assigned", assignee="bob")
    await create("delayed", delay_s=86_400)
    await create("exhausted", max_attempts=1)
    await create("paused", "deploys")
    await create("run", "automatic")
    await create("retried", "retries", max_attempts=1)
    await create("prefetched", "prefetches")
    await create("paid", "paid", subject="shop#1")
    for label in ("claimed", "released", "retrying", "refused", "cancelled", "done"):
        await create(label)
    await attempt("claimed")
    await create("following", follows=ids["claimed"])
    await attempt("released", "release", note=TEXT)
    await attempt("retrying", "fail", note="flaky", delay_s=3600)
    await attempt("exhausted", "fail", note="broken")
    await attempt("refused", "fail", note="impossible", retry=False)
    await attempt("done", "complete", result={"text": TEXT})
    await attempt("retried", "fail", note="broken")
    await admin.request("POST", f"/v1/todos/{ids['retried']}/retry")
    await anna.request("POST", "/v1/todos/claim", {"queues": ["prefetches"], "lease_s": 3600, "prefetch": True})
    await admin.request("POST", f"/v1/todos/{ids['cancelled']}/cancel", {"reason": "obsolete"})
    await admin.request("PATCH", "/v1/queues/deploys", {"paused": True, "max_running": 2, "lease_s": 90})
    return ids


async def store_messages(anna: Client, bob: Client) -> dict[str, str]:
    """Store messages that are queued, delivered, acknowledged and cancelled, and return their ids by label."""
    ids = {}

    async def send(label: str, sender: Client = anna, **fields: Any) -> None:
        sent = await sender.request("POST", "/v1/messages", {"body": f"{label}: {TEXT}", **fields})
        ids[label] = sent["message"]["id"]

    await bob.request("POST", "/v1/agents", {"place": "inbox", "channels": ["team"]})
    await send("acknowledged", recipient="bob", metadata={"text": TEXT}, idempotency_key="greeting")
    await send("delivered", channel="team")
    await bob.request("GET", "/v1/inbox")
    await bob.request("POST", f"/v1/messages/{ids['acknowledged']}/ack")
    await send("reply", bob, recipient="anna", reply_to=ids["acknowledged"])
    await send("cancelled", recipient="bob")
    await anna.request("POST", f"/v1/messages/{ids['cancelled']}/cancel")
    await send("queued", recipient="bob", priority="urgent")
    return ids


async def store_planned_work(admin: Client, todos: dict[str, str]) -> list[str]:
    """Store a stuck plan, a schedule and a reservation, and return the paths that show them."""
    steps = {
        "held": {"queue": "steps", "title": TEXT, "after": [todos["done"], todos["refused"]]},
        "last": {"queue": "steps", "title": "last", "after": "held", "on_failure": "run", "wait_for": "done"},
    }
    plan = await admin.create_plan(TEXT, steps, key="sample")
    todos.update({step.ref: step.id for step in plan.steps})
    await admin.set_schedule("leap", "steps", TEXT, cron="0 9 29 2 *", timezone="Europe/Berlin", payload={"text": TEXT})
    await admin.reserve_files(["src/", "*.md"], reason=TEXT, repository="example.com/acme/shop")
    return [f"/v1/plans/{plan.id}", "/v1/schedules/leap", "/v1/reservations"]


async def store_revised_task(admin: Client, anna: Client, todos: dict[str, str]) -> str:
    """Store a team's task with a pull request and a revision, and return the id of its plan."""
    start = {"directory": "/home/anna/shop", "repository": "example.com/acme/shop", "commit": 40 * "a"}
    step = {"ref": "task", "title": TEXT}
    new = {"title": TEXT, "queue": "team", "task": TEXT, "requirements": [TEXT], "steps": [step]}
    plan = await admin.request("POST", "/v1/plans", new | {"start": start | {"target": "main", "remote": "origin"}})
    todos["task"] = plan["steps"][0]["id"]
    claimed = await anna.request("POST", f"/v1/todos/{todos['task']}/claim", {})
    await anna.request("POST", f"/v1/todos/{todos['task']}/complete", {"lease_id": claimed["lease_id"]})

    pull = {"url": "https://example.com/acme/shop/pulls/1", "forge": "gitea", "forge_url": "https://example.com"}
    pull |= {"repository": "acme/shop", "number": 1, "state": "open", "branch": "cards", "step": todos["task"]}
    path = f"/v1/plans/{plan['id']}/pull-request"
    response = await admin.http.put(path, json=pull, headers={VERSION_HEADER: VERSION})  # an internal route
    response.raise_for_status()
    step = {"title": "revision", "queue": "team", "revises": "task"}
    revision = {"steps": [step], "feedback": {"handled": ["comment:1"], "rounds": 1}}
    revised = await admin.request("POST", f"/v1/plans/{plan['id']}/steps", revision)
    todos["revision"] = revised["steps"][-1]["id"]
    return plan["id"]


async def wait_for_run(admin: Client, todo: str) -> str:
    """Return the id of a todo's run once it has ended."""

    async def find() -> list[str]:
        return [run["id"] for run in await admin.request("GET", f"/v1/runs?todo_id={todo}") if run["ended_at"]]

    return (await wait_for(find))[0]


async def store_take(admin: Client, data: Path, run: str) -> str:
    """Take a run over as a person who hangs up at once, and return the id of the new todo."""
    name = "take-00000000"
    with socket.create_server(str(data / name), family=socket.AF_UNIX) as terminal:
        terminal.settimeout(120)
        taken = await admin.request("POST", f"/v1/runs/{run}/take", {"socket": name})
        terminal.accept()[0].close()
    await wait_for_run(admin, taken["todo_id"])
    return taken["todo_id"]


async def store_steering(admin: Client, data: Path, run: str) -> str:
    """Write on the page of a run that has ended, and return the id of the follow-up."""
    async with sign_in(admin, Settings(data=data, config=data / "postroom.toml").socket) as browser:
        response = await browser.post(f"/runs/{run}/messages", data={"text": STEERING})
    if not response.is_redirect:
        sys.exit(f"the run's page has refused the message: {response.text}")
    follow_up = (await admin.list_todos()).todos[0]
    await wait_for_run(admin, follow_up.id)
    return follow_up.id


async def store_checked_work(admin: Client, data: Path) -> tuple[str, str]:
    """Let a script do a plan of one step under `postroom run --check`, and return the ids of the plan and the step.

    The step is sent back once, since it names no test for its requirement.
    """
    clone = Path.home() / f"cards-{data.name}"
    await asyncio.to_thread(subprocess.run, ["git", "clone", "-q", Path.home() / "shop", clone], check=True, timeout=60)
    file = Path.home() / "cards.json"
    step = {"title": TEXT, "assignee": "carol", "requirements": [TEXT]}
    file.write_text(json.dumps({"title": "Cards", "queue": "cards", "steps": [step]}))
    await asyncio.to_thread(run_postroom, data, "plan", "import", file, folder=clone)  # the plan stores its origin
    plan = (await admin.request("GET", "/v1/plans"))["plans"][0]
    todo = (await admin.list_todos()).todos[0]
    postroom = shlex.join([sys.executable, "-m", "postroom"])
    commit = "git -c user.name=test -c user.email=test@example.com commit -qm cards"
    steps = [f"{postroom} todo claim {todo.id}", "echo cards > cards.txt", "git add .", commit]
    steps.append(f"! {postroom} todo complete {todo.id}")
    steps.append(f"{postroom} todo complete {todo.id} --test '1=none: it is only a file'")
    options = ["--name", "carol", "--queue", "cards", "--check", "test -f cards.txt"]
    await asyncio.to_thread(run_postroom, data, "run", *options, "--", "sh", "-c", " && ".join(steps), folder=clone)
    shutil.rmtree(clone)  # the daemon would read the agent's branch there, and the tests lack the folder
    return plan["id"], todo.id


async def store_samples(data: Path, issues: dict[str, str]) -> dict[str, Any]:
    """Fill a running daemon, and return what the tests expect of its data."""
    async with client(data, "admin") as admin, client(data, "anna") as anna, client(data, "bob") as bob:
        todos, messages = issues | await store_todos(admin, anna), await store_messages(anna, bob)
        token = await admin.request("POST", "/v1/tokens", {"name": "builder", "queues": ["builds"]})
        event = await admin.request("POST", "/v1/sources/github/sample")
        todos["webhook"] = event["todos"][0]
        await admin.http.post("/hooks/github", json={"unsigned": True})
        run = await wait_for_run(admin, todos["run"])
        await wait_for_run(admin, todos["paid"])
        todos["taken"] = await store_take(admin, data, run)
        todos["steered"] = await store_steering(admin, data, run)
        checked_plan, todos["checked"] = await store_checked_work(admin, data)
        await admin.request("POST", "/v1/tokens", {"name": "viewer", "role": "reader"})
        invitation = await admin.request("POST", "/v1/invitations", {"name": "guest", "role": "reader"})
        [plan] = [todo.id for todo in (await admin.list_todos()).todos if todo.blocked == "answer"]
        paths = [
            "/v1/invitations",
            f"/v1/plans/{checked_plan}",
            f"/v1/plans/{await store_revised_task(admin, anna, todos)}",
            *await store_planned_work(admin, todos),
            *(f"/v1/{name}" for name in ("agents", "events", "issues", "queues", "refusals", "runs", "tokens")),
            *(f"/v1/todos/{id}" for id in todos.values()),
            *(f"/v1/messages/{id}" for id in messages.values()),
            f"/v1/events/{event['event_id']}/body",
        ]
        responses = {path: await admin.request("GET", path) for path in paths}
        [result] = responses[f"/v1/plans/{checked_plan}"]["results"]
        del result["text"]  # it is not stored, and its wording may change
        return {
            "written_at_ms": int(1000 * time.time()),
            "token": token["token"],
            "lease_id": (await anna.get(todos["claimed"]))["lease_id"],
            "run": run,
            "plan": plan,
            "steering": STEERING,
            "invitation": httpx2.URL(invitation["url"]).raw_path.decode(),
            "screenshots": [
                f"{file.parent.stem}/screenshots/{file.name}" for file in data.glob("runs/*.screenshots/*.png")
            ],
            "todos": todos,
            "messages": messages,
            "responses": responses,
        }


async def write_interface(data: Path, file: Path) -> None:
    async with client(data, "admin") as admin:
        entries = await list_interface(create_app(Settings(data=data, config=data / "postroom.toml")), admin)
    file.write_text("\n".join(select_documented(entries)) + "\n")


def run_postroom(data: Path, *arguments: str | Path, folder: Path | None = None, **environment: str) -> None:
    variables = os.environ | environment | {"POSTROOM_DATA": str(data)}
    command = [sys.executable, "-m", "postroom", *arguments]
    subprocess.run(command, cwd=folder, env=variables, stdout=subprocess.DEVNULL, check=True, timeout=60)


def record(engine: str, home: Path, output: Path, **environment: str) -> Path:
    """Run a daemon, store the samples, and return its data folder."""
    (data := home / engine).mkdir(0o700)
    (data / "machine-id").write_text("example\n")
    issues = record_issues(data, TEXT, **environment)
    (data / "postroom.toml").write_text(SETTINGS)
    backup = home / f"{engine}.db"
    run_postroom(data, "backup", backup, **environment)
    run_postroom(data, "restore", "--replace", backup, **environment)  # the database remembers that
    with serve(data, **environment) as daemon:
        if engine == "sqlite":
            asyncio.run(write_interface(data, ROOT / "tests/release/interface.txt"))
        expected = asyncio.run(store_samples(data, issues))
        daemon.terminate()
        daemon.wait(60)
    (output / f"{engine}.json").write_text(json.dumps(expected, indent=1, ensure_ascii=False) + "\n")
    return data


@contextmanager
def neutral_home() -> Iterator[Path]:
    """Give child processes the same home and host name on every machine: a runner stores both in its claim key."""
    (home := Path("/tmp/postroom-fixture")).mkdir(0o700)
    try:
        (home / "sitecustomize.py").write_text("import platform\nplatform.node = lambda: 'example'\n")
        path = os.environ["PATH"]
        os.environ.clear()  # the caller's POSTROOM_DATABASE or agent identity must not apply
        os.environ.update(HOME=str(home), PYTHONPATH=str(home), PYTHONDONTWRITEBYTECODE="1", PATH=path)
        yield home
    finally:
        shutil.rmtree(home)


def dump_database(url: str) -> str:
    """Return SQL that restores a database on any supported PostgreSQL version."""
    dump = postgres.run("pg_dump", "--inserts", "--no-owner", url).splitlines(keepends=True)
    version_specific = ("\\restrict", "\\unrestrict", "SET transaction_timeout")
    return "".join(line for line in dump if not line.startswith(version_specific))


def check_portable(output: Path) -> None:
    """Refuse fixtures that contain a path or the host name of this machine."""
    traces = [str(ROOT), sys.prefix, f":{platform.node()}:", f" on {platform.node()}"]
    traces.append(str(shutil.which("node")))
    for file in output.iterdir():
        content = file.read_bytes()
        if tarfile.is_tarfile(file):
            with tarfile.open(file) as archive:
                content = b"".join(archive.extractfile(each).read() for each in archive if each.isfile())
        if found := [trace for trace in traces if trace.encode() in content]:
            sys.exit(f"{file.name} contains {found[0]}")


def main() -> None:
    target = ROOT / "tests/release" / version("postroom")
    if target.exists():
        sys.exit(f"{target} exists, and the fixtures of a release never change. Raise the version first.")
    with neutral_home() as home, postgres.serve_postgres() as url:
        (output := home / "output").mkdir()
        (home / "claude").write_text(PAYING_AGENT)
        (home / "claude").chmod(0o700)
        git = "git init -q shop && git -C shop -c user.name=test -c user.email=test@example.com commit -qm first"
        subprocess.run(f"{git} --allow-empty", shell=True, cwd=home, check=True, timeout=60)

        data = record("sqlite", home, output)
        for cache in ("checks", "sandboxes", "tools", "worktrees"):  # they name this machine's programs
            shutil.rmtree(data / cache)
        with tarfile.open(output / "data.tar.gz", "w:gz") as archive:
            archive.add(data, ".", filter=lambda member: member.replace(uid=0, gid=0, uname="", gname="", deep=False))
        run_postroom(data, "backup", output / "backup.db")

        record("postgresql", home, output, POSTROOM_DATABASE=url)
        (output / "postgresql.sql").write_text(dump_database(url))

        check_portable(output)
        shutil.copytree(output, target)


if __name__ == "__main__":
    main()
