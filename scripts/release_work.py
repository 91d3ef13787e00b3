"""The samples of `release_fixtures.py` that need a forge and a tracker. Stand-ins play both."""

import asyncio
import json
import shlex
import shutil
import subprocess
import sys
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any

import tomlkit

from postroom.client import Client
from processes import client, serve
from standins.forges.driver import Hosted
from standins.forges.gitlab import GitLabServer
from standins.trackers.driver import Tracked
from standins.trackers.jira import JiraStandIn

LIMIT_S = 900
FILES = {
    "color.js": 'module.exports = "red"\n',
    "serve.js": """require("http").createServer((_, response) => {
  response.setHeader("content-type", "text/html")
  response.end(`<body style="background: ${require("./color.js")}">Shop`)
}).listen(8000, "127.0.0.1")
""",
    "check.sh": """grep -q blue color.js || failure='<failure message="not blue"/>'
echo "<testsuite><testcase classname='shop' name='color'>$failure</testcase></testsuite>" > "$1"
test -z "$failure"
""",
}
REGRESSION_TEST = """const fs = require("fs")
const isRed = require("./color.js") === "red"
const failure = isRed ? "" : '<failure message="not red"/>'
const test = `<testcase file="red.test.js" classname="red" name="stays red">${failure}</testcase>`
fs.writeFileSync(process.argv[2], `<testsuite>${test}</testsuite>`)
process.exit(isRed ? 0 : 1)
"""


def review_script(text: str) -> str:
    """Return the shell code of a reviewer with two remarks: one that a test reproduces, and an opinion."""
    remark = {"path": "color.js", "line": 1, "text": text}
    answer = json.dumps({"summary": text, "remarks": [remark | {"test": "red.test.js"}, remark]})
    write_test = f"printf %s {shlex.quote(REGRESSION_TEST)} > red.test.js"
    return f"cat >/dev/null; {write_test}; printf %s {shlex.quote(answer)}"


def write_settings(data: Path, clone: Path, hosted: Hosted, project: Tracked, text: str) -> None:
    """`designer` works for the tracker, with all kinds of evidence. `helper` works for the forge, without a sandbox."""
    source = {"poll_interval_s": 2, "respond_to": "comments", "accounts": ["bot"], "trusted_authors": ["*"]}
    source |= dict.fromkeys(("poll", "require_label", "publish", "replies", "wait_for_blockers"), True)
    forge = {"name": "forge", "provider": hosted.kind, "url": hosted.url, "token": "env:FORGE", "queue": "issues"}
    forge |= {"repositories": [hosted.name], "push_to_pull_requests": True, "review_pull_requests": True}
    tracker = {"name": "tracker", "provider": project.kind, "url": project.url, "token": "env:TRACKER"}
    tracker |= {"queue": "designs", "projects": [project.name], "disclose": True}

    result = json.dumps({"summary": text, "description": text, "remaining": text})
    complete = [sys.executable, "-m", "postroom", "todo", "complete", "--screenshot=/", f"--result={result}"]
    paint = "sed -i s/red/blue/ color.js; echo blue | tee shop.css"
    design = f"{paint}; {shlex.join(complete)} $(grep -o 'td_[0-9a-f-]*' | head -1)"
    node = subprocess.check_output(["node", "-p", "parseInt(process.versions.node)"], text=True, timeout=60).strip()
    runner = {"program": "sh", "repository": str(clone), "base": "origin/main", "publish_to": "forge", "sandbox": False}
    designer = {"name": "designer", "queues": ["designs"], "arguments": ["-c", design], "unchecked": ["*.css"]}
    designer |= dict.fromkeys(("sandbox", "check_merge", "reuse_workspace"), True)
    check = {"name": "tests", "setup": "true", "command": "sh check.sh {report}", "only": "node {files} {report}"}
    designer["checks"] = [check | {"tools": {"node": node}}]
    designer |= {"reviewer": "sh", "reviewer_arguments": ["-c", review_script(text)], "review_budget_usd": 5}
    designer["preview"] = {"command": "node serve.js", "port": 8000}
    helper = {"name": "helper", "queues": ["issues"], "arguments": ["-c", "cat >/dev/null; echo help | tee help.txt"]}
    tables = {"source": [source | forge, source | tracker], "runner": [runner | designer, runner | helper]}
    limits = {"format": 2, "daily_budget_usd": 50, "issue_budget_usd": 10}
    (data / "postroom.toml").write_text(tomlkit.dumps(limits | tables))


async def wait_for(find: Callable[[], Awaitable[Any]]) -> Any:
    async with asyncio.timeout(LIMIT_S):
        while not (found := await find()):  # noqa: ASYNC110
            await asyncio.sleep(0.5)
    return found


async def store_issues(admin: Client, hosted: Hosted, project: Tracked, text: str) -> dict[str, str]:
    """Store each kind of work, and return the ids of its todos by label.

    The kinds are a tracker's issue in parts, an urgent but blocked issue, a push to a person's pull request, a review,
    a plan that waits for approval, and a task without an issue.
    """

    async def has_polled() -> bool:
        return [bool(each["polled_at"]) for each in await admin.request("GET", "/v1/polls")] == [True, True]

    async def is_at_rest() -> bool:
        runs = await admin.request("GET", "/v1/runs")
        issues = (await admin.request("GET", "/v1/issues"))["issues"]
        if failed := [each["note"] for each in runs if each["outcome"] not in (None, "done", "asked")]:
            sys.exit(f"a run has failed: {failed[0]}")
        have_ended = sorted(run["outcome"] or "" for run in runs) == ["asked"] + ["done"] * 4
        has_pictures = any(finding["pictures"] for run in runs for finding in run["evidence"])
        return have_ended and has_pictures and [each["is_publishing"] for each in issues] == [False] * 6

    await wait_for(has_polled)
    project.label(project.open_issue(text))
    hosted.block(blocked := hosted.open_issue(text), hosted.open_issue("Blocker"))
    hosted.label(blocked, "urgent")
    hosted.label(blocked)
    planned = hosted.open_issue(text)
    hosted.label(planned, "postroom-plan")
    hosted.label(planned)
    hosted.commit("feature", {"feature": "theirs\n"})
    hosted.comment(hosted.open_pull("feature", text), f"@bot {text}")
    hosted.commit("proposal", {"proposal": "theirs\n"})
    hosted.comment(hosted.open_pull("proposal", text), "@bot review")
    await admin.create("issues", text)
    await wait_for(is_at_rest)
    return {f"issue {number}": each.id for number, each in enumerate((await admin.list_todos()).todos, 1)}


def record_issues(data: Path, text: str, **environment: str) -> dict[str, str]:
    """Run a daemon with settings of its own: those that are kept must not name the stand-ins, which will be gone."""

    async def store() -> dict[str, str]:
        async with client(data, "admin") as admin:
            return await store_issues(admin, hosted, project, text)

    if missing := [each for each in ("bwrap", "chromium", "node") if not shutil.which(each)]:
        sys.exit(f"{missing[0]} is not installed. `make test` installs it where permitted.")
    with GitLabServer.serve() as gitlab, JiraStandIn.serve() as jira:
        gitlab.late_reads, gitlab.failing_push, gitlab.reviews = 0, None, False
        hosted, project = gitlab.create_repository(), jira.create_project()
        hosted.commit("main", FILES)
        write_settings(data, hosted.clone(data.with_name(f"{data.name}-shop")), hosted, project, text)
        with serve(data, FORGE=hosted.tokens["bot"], TRACKER=project.tokens["bot"], **environment) as daemon:
            todos = asyncio.run(store())
            daemon.terminate()
            daemon.wait(60)
    return todos
