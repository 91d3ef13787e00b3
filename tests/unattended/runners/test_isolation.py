"""A run's token, environment and sandbox."""

import json
import re
import sys
from pathlib import Path

import pytest

from engines import on_sqlite
from postroom.core.redaction import Redactor
from postroom.errors import Unauthenticated
from postroom.sandbox.environment import Secrets
from postroom.sandbox.processes import MAX_LINE, Output
from processes import serve, until
from requirements import require
from unattended.runners.rig import make_repository
from unattended.runners.support import create, find_processes, git, wait_for_end
from unattended.runners.tool_calls import call_tool


async def test_a_token_serves_one_run(rig):
    await rig.configure("hold", delegate_to=["reviews"])
    id, other = await rig.create(), await rig.create("From a stranger", trusted=False, idempotency_key="k")
    async with await rig.held() as agent:
        assert (await call_tool(agent, "who"))["you"] == "fixer"
        for method, path, body in [
            ("GET", "/v1/tokens", None),
            ("GET", "/v1/runs", None),
            ("PUT", "/v1/schedules/s", {"queue": "fixes", "title": "Later", "every_s": 1}),
            ("GET", "/v1/inbox?agent=anna", None),
            ("GET", f"/v1/trace/{other}", None),
            ("POST", "/v1/agents", {}),
            ("POST", "/v1/todos/claim", {}),
            ("POST", f"/v1/todos/{other}/approve", {}),
            ("POST", f"/v1/todos/{other}/complete", {"lease_id": "x"}),
            ("POST", f"/v1/todos/{id}/answer", {"answer": "Yes"}),
            ("POST", f"/v1/todos/{id}/follow-up", {"text": "More"}),
        ]:
            assert (await agent.http.request(method, path, json=body)).status_code == 403, path
        for tool, arguments in {"claim_next": {}, "claim": {"id": other}, "schedule": {"action": "list"}}.items():
            assert (await call_tool(agent, tool, **arguments))["error"]["code"] == "forbidden"
        seen = [
            await agent.get(other),
            dependent := await agent.create("fixes", "Next", after=other),
            await agent.get_plan(other),
            await agent.cancel(dependent),
            await call_tool(agent, "list_todos"),
            await call_tool(agent, "create_for", queue="fixes", title="Mine", idempotency_key="k"),
        ]
        assert "stranger" not in json.dumps(seen)
        assert [(await agent.create(queue, "More"))["trusted"] for queue in ("fixes", "reviews")] == [False, True]
        await agent.request("POST", "/v1/messages", {"recipient": "anna", "body": "Hello"})

        reply = await call_tool(agent, "complete", id=id, lease_id=(await agent.get(id))["lease_id"], result=[1])
        assert "stays claimed" in reply["notice"]
        assert (await rig.boss.get(id))["state"] == "claimed"
        rig.let_go()
        assert (await rig.finish(id))[0]["result"] == [1]
        with pytest.raises(Unauthenticated):
            await agent.get(id)


@pytest.mark.journey
@on_sqlite
async def test_no_secret_reaches_environment_log_or_result(rig, monkeypatch):
    withheld = ["POSTROOM_DATABASE", "PGPASSWORD", "GH_TOKEN", "GITEA_ACCESS_TOKEN", "SIGNING"]
    for name in [*withheld, "ANTHROPIC_API_KEY"]:
        monkeypatch.setenv(name, f"s3cret-{name}")
    monkeypatch.setenv("COPY", "has s3cret-literal inside")
    monkeypatch.setenv("COLOUR", "blue")
    source = '[[source]]\nname = "github"\nprovider = "github"\nsecrets = ["env:SIGNING", "s3cret-literal"]\n'
    script = (
        'env > $RIG/env; all=$(grep s3cret $RIG/env $RIG/postroom.toml); echo "$all"; propose complete result "$all"'
    )
    await rig.configure(script, more=source, environment={"PAINT": "env:COLOUR"}, check="echo $ANTHROPIC_API_KEY")
    todo, run = await rig.finish()
    variables = (rig.folder / "env").read_text().splitlines()
    assert [line for line in variables if "s3cret" in line] == ["ANTHROPIC_API_KEY=s3cret-ANTHROPIC_API_KEY"]
    assert "PAINT=blue" in variables
    for text in (todo["result"], str(run), await rig.runners.read_log(run.id)):
        assert ("s3cret" in text, "[redacted]" in text) == (False, True)


def test_secrets_are_found_in_urls_files_and_split_output(tmp_path):
    (tmp_path / "token").write_text('from-a-"file"\n')
    secrets, received = Secrets(), []
    secrets.learn({"database": "postgresql://ann:pass%21word@localhost/db", "notify": [{"url": "ntfy://localhost/t"}]})
    secrets.learn({"source": [{"token": f"file:{tmp_path}/token"}]})
    output = Output(Redactor(secrets.environment({}).secrets), received.append)
    for data in (b"pass!", b'word ntfy://localhost/t from-a-\\"file\\"\n', b"x" * MAX_LINE + b"pass!", b"word\nend"):
        output.write(data)
    output.close()
    assert "".join(received).replace("x", "") == "[redacted] [redacted] [redacted]\n [line cut]\nend"


@pytest.mark.journey
@pytest.mark.matrix
async def test_the_bubblewrap_recipe_hides_the_daemon_and_survives_its_restart(tmp_path):
    require("bwrap")
    guide = (Path(__file__).parents[3] / "docs/checking/sandbox.md").read_text()
    [recipe] = re.findall(r"```toml\n(wrapper = .*?)```", guide, re.DOTALL)
    data, shop = tmp_path / "da ta", make_repository(tmp_path / "shop")
    hidden = f'! test -e "{data}/admin-token" && ! test -e "{data}/postroom.db" && ! test -e {shop}/.git/config'
    script = f"""
        {hidden} || exit 1
        touch ~/ready; until test -e ~/go; do sleep 0.05; done
        {sys.executable} -m postroom todo list > todos && git add todos &&
        git -c user.name=a -c user.email=a@localhost commit -qm Inside
    """
    runner = {"name": "fixer", "queues": ["fixes"], "program": "sh", "arguments": ["-c", script]}
    runner |= {"repository": str(shop), "setup": hidden, "check": hidden}
    data.mkdir()
    lines = [f"{key} = {json.dumps(value)}" for key, value in runner.items()]
    (data / "postroom.toml").write_text("\n".join(["[[runner]]", *lines, recipe]))
    with serve(data, HOME=str(tmp_path)):
        id = await create(data)
        await until((data / "homes/fixer/ready").exists)
    with serve(data, HOME=str(tmp_path)):
        await until(lambda: (data / "shared/socket").exists() and (data / "runs.sock").stat().st_nlink == 2)
        (data / "homes/fixer/go").touch()
        _, [run] = await wait_for_end(data, id)
    assert (run["outcome"], run["check_exit_code"], find_processes(data)) == ("done", 0, []), run["note"]
    assert git(shop, "log", "-1", "--format=%s", run["branch"]) == "Inside"
    assert "Fix it" in git(shop, "show", f"{run['branch']}:todos")


@on_sqlite
async def test_a_program_can_use_the_everyday_commands(rig):
    script = r"""
        set -e
        postroom() { "$PYTHON" -m postroom "$@"; }
        id=$(echo "$task" | sed -n 's/.*with id \([^ ]*\) .*/\1/p')
        postroom status
        postroom trace $id
        postroom send anna Hello
        postroom message cancel @last
        postroom todo complete $id --result fixed
    """
    await rig.create("From a stranger", trusted=False)
    await rig.configure(script)
    todo, run = await rig.finish()
    log = await rig.runners.read_log(run.id)
    assert (todo["state"], todo["result"]) == ("done", "fixed"), log
    assert ("waiting for approval" in log, "stranger" in log) == (True, False)


@on_sqlite
async def test_a_run_gets_messages_by_hook_and_cancels_only_its_own_todos(rig):
    await rig.configure("hold")
    id = await rig.create()
    async with await rig.held() as agent:
        own = await agent.create("reviews", "More")
        await rig.boss.request("POST", "/v1/messages", {"recipient": "fixer", "body": "Use a mutex"})
        hooks = [await agent.http.post("/v1/hooks/claude/Stop", json={"session_id": "s1"}) for _ in range(2)]
        assert "Use a mutex" in hooks[0].text
        assert ("Call complete" in hooks[0].text, hooks[1].text) == (False, "")
        cancels = [await agent.http.post(f"/v1/todos/{each}/cancel", json={}) for each in (own["id"], id)]
        assert [each.status_code for each in cancels] == [200, 403]
    rig.let_go()
    await rig.finish(id)
