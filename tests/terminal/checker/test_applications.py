"""Agents on an application: each has its own database and port, and is told of new dependencies and commits."""

import json
import subprocess
import sys

import pytest

from patience import PATIENCE_S
from processes import wait_until
from terminal.checker.support import CHECK, COMMIT, choose_sandbox, do_step, feature
from unattended.runners.repositories import sh

pytestmark = pytest.mark.matrix

SECRET = "s3cr3t-value-0f-the-shop"
MIGRATE = """import glob, os, sqlite3
database = sqlite3.connect(os.environ["SHOP_DB"])
for file in sorted(glob.glob("schema/*.sql")):
    database.executescript(open(file).read())
"""
TEST = """import os, sqlite3, unittest
class Schema(unittest.TestCase):
    def test_orders(self): sqlite3.connect(os.environ["SHOP_DB"]).execute("select id from orders")
    def test_old(self): assert False, (os.environ["SHOP_DB"], os.environ["PORT"])
"""
PREPARE = 'set -a; . ./.env; rm -f "$SHOP_DB" && python migrate.py'
"""Like many scripts, it prefers the file to the variables."""


@pytest.fixture
def databases(shop, team, tmp_path):
    """Their folder. The user's own is named in `.env`, and one test always fails with the database and the port."""
    folder = tmp_path / "databases"
    folder.mkdir()
    team.share(folder)
    (folder / "shop").write_text("the user's data")
    (shop / ".env").write_text(f"SHOP_DB={folder}/shop\nPORT=3000\n")
    (shop / "migrate.py").write_text(MIGRATE)
    (shop / "test_schema.py").write_text(TEST)
    sh(shop, f"mkdir schema; echo 'create table orders (id);' > schema/1.sql; {COMMIT}")
    return folder


def options(databases, prepare=PREPARE):
    return ["--env", f"SHOP_DB={databases}/shop_{{name}}", "--env", "PORT={port}", "--prepare", prepare]


def call(team, *words):
    command = [sys.executable, "-m", "postroom", *words]
    return subprocess.run(
        command, cwd=team.clone, env=team.variables, capture_output=True, text=True, timeout=PATIENCE_S
    )


def test_each_agent_and_each_check_has_its_own_database(team, databases):
    ann = team.start("ann", "--worktree", *options(databases))
    bob = team.start("bob", "--worktree", *options(databases))
    assert "shares" not in ann.greeting
    database, port = ann.do("echo $SHOP_DB $PORT").split()
    assert (ann.folder / ".env").read_text() == f"SHOP_DB={database}\nPORT={port}\n"
    assert not {database, port} & set(bob.do("echo $SHOP_DB $PORT").split())
    assert ann.attempt("python -m unittest test_schema.Schema.test_orders").code == 0
    ann.do("echo 'her data' > $SHOP_DB")

    tax = team.create("Add a tax")
    ann.claim(tax)
    ann.do(f"{feature('tax')}; echo 'alter table taxes add rate;' > schema/2.sql")
    refusal = ann.is_sent_back(tax)
    assert "no such table: taxes" in refusal
    assert f"To replace yours in the same way: {PREPARE}" in refusal
    assert team.show(tax)["work"]["verdict"] == "failed"
    ann.do("echo 'create table taxes (rate);' > schema/2.sql")
    assert ann.complete(tax)["verdict"] == "old_failures"
    assert do_step(bob, team.create("Add a fee"), feature("fee"))["verdict"] == "old_failures"

    assert "Prepared the base: passed" in (team.data / "checkers/ann.log").read_text()
    assert "Ran the base," not in (team.data / "checkers/bob.log").read_text()  # ann's result has served
    assert (databases / "shop").read_text() == "the user's data"
    assert len(list(databases.iterdir())) == 5
    ann.close()
    again = team.start("ann", "--worktree", *options(databases))
    assert again.do("echo $SHOP_DB $PORT; cat $SHOP_DB").split() == [database, port, "her", "data"]


def test_a_worktree_without_values_of_its_own_is_warned(team, databases):
    greeting = team.start("ann", "--worktree", "--env", "ANTHROPIC_BASE_URL=none", check=None).greeting
    assert "ann shares a port or a database with you and other agents: SHOP_DB in .env, PORT in .env" in greeting
    assert "ANTHROPIC_BASE_URL could disturb the agent program" in greeting


def test_an_emptied_address_is_emptied_in_the_files_too(team, databases):
    ann = team.start("ann", "--worktree", "--env", "SHOP_DB=", check=None)
    assert (ann.folder / ".env").read_text() == "SHOP_DB=\nPORT=3000\n"


def test_a_launch_whose_prepare_fails_or_hangs_shows_its_output_and_can_be_repeated(team, databases):
    launch = ["run", "--name", "ann", "--worktree", "--check", CHECK, "--env", f"API_TOKEN={SECRET}"]
    launch += [*team.options, *choose_sandbox()]
    failed = call(team, *launch, *options(databases, "echo no server for $API_TOKEN; exit 2"), "--", "true")
    assert failed.returncode != 0
    assert "no server for [redacted]\n" in failed.stderr
    assert "--prepare failed" in failed.stderr
    hung = call(team, *launch, "--check-timeout", "1s", *options(databases, "echo locked; sleep 600"), "--", "true")
    assert "locked\n" in hung.stderr
    assert "it took longer than 1 s" in hung.stderr
    assert team.ask("agents") == []
    assert call(team, *launch, *options(databases), "--", "sh", "-c", "test -s $SHOP_DB").returncode == 0


def test_a_local_check_has_its_own_database_and_no_verdict_if_the_machine_fails(team, databases):
    sh(team.clone, feature("tax", commits=False))
    verify = ["verify", "--local", "--check", CHECK]
    assert call(team, *verify, *options(databases)).returncode == 0
    assert sorted(file.name[:10] for file in databases.iterdir()) == ["shop", "shop_local"]
    assert (databases / "shop").read_text() == "the user's data"

    broken = call(team, *verify, *options(databases, "echo the server is down; exit 2"))
    assert broken.returncode == 3
    assert "the server is down" in broken.stderr
    assert "fix: start the database server" in broken.stderr
    unsafe = call(team, *verify, "--env", "PORT={port}", "--prepare", PREPARE)
    assert "could wipe your database" in unsafe.stderr


def test_checks_that_are_kept_apart_run_side_by_side_without_a_sandbox(team, tmp_path):
    team.leave_sandbox()
    team.pretend_cores(4)
    (team.data / "postroom.toml").write_text("at_once = 1")  # it limits only runs
    arrived = tmp_path / "arrived"
    arrived.mkdir()
    check = f"touch {arrived}/$NAME; until test -e {tmp_path}/go; do sleep 0.05; done; {CHECK}"
    agents = [team.start(name, "--worktree", "--env", "NAME={name}", check=check) for name in ("ann", "bob")]
    for agent in agents:
        id = team.create("Work")
        agent.claim(id)
        agent.begin(f"{feature(agent.name)}; postroom todo complete {id}")
    wait_until(lambda: len(list(arrived.iterdir())) == 2)
    (tmp_path / "go").touch()
    assert [agent.finish().code for agent in agents] == [0, 0]


def test_a_secret_of_env_is_neither_shown_nor_handed_over(team):
    ann = team.start("ann", "--env", f"MAIL_URL=smtp://me:{SECRET}@localhost", check=CHECK)
    id = team.create("Add a tax")
    ann.claim(id)
    ann.do("""echo 'import os; assert False, os.environ["MAIL_URL"]' >> src/cart.py; echo $MAIL_URL > notes.txt""")
    refusal = ann.is_sent_back(id)
    assert "smtp://me:[redacted]@localhost" in refusal
    assert "notes.txt (has a secret)" in refusal
    assert not [file for file in team.data.rglob("*") if file.is_file() and SECRET.encode() in file.read_bytes()]


def test_a_merged_dependency_is_named_and_its_first_failure_is_no_try(team):
    ann = team.start("ann", "--worktree")
    lead = team.start("lead", "--worktree")
    _, money, last = team.plan(money=[], last=["money"])
    install = "touch $(echo .venv/lib/*/site-packages)/money.py"
    do_step(ann, money, f"echo money > requirements.txt; {install}; echo import money >> src/cart.py; {feature('tax')}")

    claimed = lead.claim(last)
    installs = "requirements.txt have changed. To install them, run `python -m pip install -r requirements.txt`"
    assert claimed["warnings"] == [f"After the merge, the dependencies in {installs}"]
    lead.do(claimed["merge_command"])
    for verdict in ("unchecked", "failed", "failed"):
        refusal = lead.is_sent_back(last)
        assert installs in refusal
        assert ("does not count toward" in refusal) == (verdict == "unchecked")
        assert team.show(last)["work"]["verdict"] == verdict
    lead.do(install)
    assert lead.complete(last)["is_tested"]


def test_a_claim_names_the_new_commits_of_main_whose_failures_are_old(team):
    ann = team.start("ann", "--worktree")
    do_step(ann, team.create("Add a tax"), feature("tax"))
    manifest = json.dumps({"dependencies": {"money": "1"}})
    sh(team.clone, f"git merge -q agent/ann; mkdir web; echo '{manifest}' > web/package.json; touch yarn.lock")
    sh(team.clone, f"echo '    def test_new(self): self.fail()' >> test_cart.py; {COMMIT}")

    fee = team.create("Add a fee")
    behind, installs = ann.claim(fee)["warnings"]
    advice, _, command = behind.partition(": ")
    assert advice == "Your files lack 1 commit of main. Before you begin"
    assert installs.endswith("web/package.json, yarn.lock have changed. To install them, run `yarn install`")
    ann.do(f"{command}; {feature('fee')}")
    assert ann.complete(fee)["verdict"] == "old_failures"
    assert ann.claim(team.create("Go on"))["warnings"] == []


def test_an_agent_on_the_users_own_branch_is_not_asked_to_merge_main(team):
    sh(team.clone, f"git branch mine; {feature('tax')}; git switch -q mine; {feature('fee')}")
    ann = team.start("ann", "--worktree")
    assert ann.claim(team.create("Go on"))["warnings"] == []
