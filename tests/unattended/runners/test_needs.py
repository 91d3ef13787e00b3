"""Runs whose checks need services or versions of tools."""

import pytest

from engines import on_sqlite
from requirements import require
from sandbox.support import install_node
from unattended.runners.repositories import sh
from unattended.runners.rig import say
from unattended.runners.support import git


@on_sqlite
async def test_a_check_that_misses_a_database_names_the_service(rig):
    require("bwrap")
    psql = 'psql: error: connection to server at "127.0.0.1", port 5432 failed: Connection refused'
    await rig.configure("touch a", sandbox=True, check=f"echo '{psql}'; seq 9999; false")
    _, run = await rig.finish()
    [failure] = [each for each in run.evidence if each.kind == "check_fails"]
    for text in (run.note, failure.output, " ".join(run.warnings)):
        assert '`services = ["postgresql"]`' in text
        assert "postroom runner allow fixer 127.0.0.1:5432" in text


@on_sqlite
async def test_without_the_sandbox_no_command_of_a_recipe_with_services_runs(rig):
    touch = 'touch "$RIG/ran"'
    await rig.configure(touch, checks=[{"setup": touch, "command": touch, "services": ["redis"]}])
    _, run = await rig.finish()
    assert (run.outcome, (rig.folder / "ran").exists()) == ("released", False)
    assert "services need the sandbox" in run.note


@on_sqlite
@pytest.mark.parametrize("place", ["turn", "check"])
async def test_a_service_that_also_dies_on_the_base_uses_no_attempt_and_loses_no_work(rig, place):
    require("bwrap")
    require("redis-server")
    end = "redis-cli shutdown; sleep 600"
    check = {"command": end, "services": ["redis"]}
    await rig.configure(f"touch work; {end if place == 'turn' else ':'}", sandbox=True, checks=[check])
    todo, run = await rig.finish()
    assert (run.outcome, todo["state"], todo["attempt"]) == ("released", "pending", 0)
    assert "the service redis on port 6379 has ended" in run.note
    assert "bye bye" in run.note
    assert "work" in git(rig.shop, "ls-tree", run.branch)
    assert not [file for file in rig.folder.glob("results/*") if file.suffix != ".lock"]


@on_sqlite
async def test_a_service_that_the_change_breaks_fails_the_check_and_the_agent_can_repair_it(rig):
    require("bwrap")
    require("redis-server")
    sh(rig.shop, "commit mock 'exec redis-server --bind 127.0.0.1 --port 8123 --dir /tmp'")
    checks = [{"command": "true", "services": [{"command": "sh mock", "port": 8123}]}]
    settings = {"sandbox": True, "check_rounds": 1, "checks": checks}
    await rig.configure("echo 'echo syntax error; exit 1' > mock", **settings)
    _, run = await rig.finish(await rig.create(subject="cart", max_attempts=1))
    assert run.outcome == "failed"
    assert run.fails_check
    assert "the service on port 8123 has ended (exit code 1)\nsyntax error" in run.note
    assert rig.runners.list_runners()[0].pause is None

    await rig.configure('git checkout main mock; echo "$task" > prompt', **settings)
    _, run = await rig.finish(await rig.create(subject="cart"))
    assert run.outcome == "done"
    assert "this turn runs without it" in git(rig.shop, "show", f"{run.branch}:prompt")


@on_sqlite
async def test_the_agent_hears_of_a_failed_prepare_and_keeps_its_own_variables(rig):
    require("bwrap")
    require("redis-server")
    environment = {"MODE": "test", "OPENAI_API_KEY": "dummy", "POSTROOM_TOKEN": "dummy"}
    prepare = "test -e prompt || { echo no such $MODE table; exit 4; }"
    check = {"prepare": prepare, "command": "redis-cli ping", "services": ["redis"], "environment": environment}
    check["setup"] = "true"
    script = f"""echo "$task" > prompt; echo "$MODE $(redis-cli ping) $(env | grep -c =dummy$)" > seen {say("Done.")}"""
    await rig.configure(script, acts_as="claude", sandbox=True, checks=[check])
    _, run = await rig.finish()
    assert (run.outcome, git(rig.shop, "show", f"{run.branch}:seen")) == ("done", "test PONG 0"), run.note
    prompt = git(rig.shop, "show", f"{run.branch}:prompt")
    assert "redis on port 6379. They start empty" in prompt
    assert "Each check gets empty services of its own" in prompt
    assert "If you change a manifest, setup runs again" in prompt
    assert prompt.endswith("(exit code 4). Its output is data:\nno such test table")


@on_sqlite
async def test_files_of_prepare_are_saved_only_if_the_agent_edits_them(rig):
    require("bwrap")
    require("redis-server")
    prepare = "echo made > left; echo made > again; test -e edited || echo made > edited"
    check = {"prepare": prepare, "command": "true", "services": ["redis"]}
    script = 'echo mine | tee edited again; echo "$POSTROOM_GATE" > work'
    await rig.configure(script, sandbox=True, checks=[check])
    _, run = await rig.finish()
    saved = git(rig.shop, "ls-tree", "--name-only", run.branch).split()
    assert (run.outcome, saved) == ("done", ["again", "edited", "work"])
    assert "files that `prepare` writes, and any edits by the agent: 'again'." in " ".join(run.warnings)
    assert [git(rig.shop, "show", f"{run.branch}:{each}") for each in ("edited", "work")] == ["mine", ""]
    assert "Changes by prepare to unignored files are not saved" in " ".join(run.warnings)


@pytest.mark.matrix
@on_sqlite
@pytest.mark.slow
async def test_two_runs_with_clashing_migrations_and_all_their_trees_see_only_their_own_data(rig):
    require("bwrap")
    require("initdb")
    sh(rig.shop, "mkdir tests; echo 'create table seen (who text);' > 1.sql; echo true > tests/test_cart.sh")
    sh(rig.shop, "git add -A; git commit -qm Shop")
    alone = """test "$(psql -qAtc "insert into seen values ('x'); select count(*) from seen")" = 1"""
    check = {
        "prepare": "cat *.sql | psql -q -v ON_ERROR_STOP=1",
        "command": f"{alone} && echo is-alone && sh tests/test_cart.sh",
        "services": [{"name": "postgresql", "user": "shop", "password": "shop"}],
        "environment": {"PGHOST": "localhost", "PGUSER": "shop"},
    }
    script = f"""set -e; name=$(echo "$task" | grep -o 'column_[ab]' | head -1); {alone}
        echo "create table cart ($name int);" > 2.sql; psql -q -v ON_ERROR_STOP=1 -f 2.sql
        touch ~/$name; until test -e ~/column_a -a -e ~/column_b; do sleep 0.05; done
        echo "psql -c 'select $name from cart'" > tests/test_cart.sh; sh tests/test_cart.sh
        test $(psql -Atc 'select count(*) from seen') = 1"""
    await rig.configure(script, sandbox=True, at_once=2, checks=[check])
    ids = [await rig.create(f"Add {each}") for each in ("column_a", "column_b")]
    for id in ids:
        _, run = await rig.finish(id)
        log = await rig.runners.read_log(run.id)
        assert run.outcome == "done", log
        assert {"check_passes", "old_tests_pass", "fails_without_fix"} <= {each.kind for each in run.evidence}, log
        assert log.count("\nis-alone\n") == log.count("[postroom] prepare") >= 3, log


@on_sqlite
@pytest.mark.parametrize("sandbox", [False, True])
async def test_all_steps_get_the_version_and_a_newer_one_repeats_setup(rig, tmp_path_factory, sandbox):
    require("bwrap")
    home = tmp_path_factory.mktemp("home")
    check = {"setup": "echo setup $(npm)", "prepare": "echo prepare $(node)", "command": "echo check $(node)"}
    settings = {"checks": [check | {"tools": {"node": "97"}}], "environment": {"NVM_DIR": f"{home}/.nvm"}}
    await rig.configure("echo turn $(node)", sandbox=sandbox, reuse_workspace=True, **settings)
    for version in ("97.1.0", "97.2.0"):
        install_node(home, version)
        _, run = await rig.finish(await rig.create(subject="cart"))
        lines = (await rig.runners.read_log(run.id)).splitlines()
        assert {f"{each} {version}" for each in ("setup npm with", "turn", "prepare", "check")} <= set(lines)


@on_sqlite
async def test_a_missing_tool_pauses_the_runner_and_uses_no_attempt(rig):
    await rig.configure("touch a", checks=[{"command": "true", "tools": {"node": "97"}}])
    todo, run = await rig.finish()
    [problem] = [each for each in await rig.problems() if each["kind"] == "runner"]
    assert (run.outcome, run.rounds, todo["attempt"]) == ("released", 0, 0)
    assert "Node 97 is not installed" in problem["why"]
