"""Two commands lead from a task to a pull request, although everything is killed in between."""

import pytest

from processes import wait_until
from terminal.team.office import STANDINS
from unattended.runners.repositories import sh

SHOP = {".gitignore": "__pycache__\n", "test_shop.py": "def test_shop():\n    pass\n"}
CHECK = "python -m pytest --disable-plugin-autoload -q"
PAUSED_TEAMMATE = """#!/bin/sh
test $POSTROOM_AGENT = ann -a ! -e ~/crashed && { touch ~/paused; sleep 600; }
exec python STANDINS/teammate.py "$1"
"""


@pytest.mark.matrix
def test_a_team_is_started_restored_published_and_cleaned_up(office, github):
    office.shop = office.home / "shop"
    github.commit("main", SHOP)
    github.log_in(github.clone(office.shop))
    sh(office.shop, "git config user.name tester; git config user.email tester@example.com")
    model = office.home / "model"
    model.write_text(PAUSED_TEAMMATE.replace("STANDINS", str(STANDINS)))
    model.chmod(0o755)
    office.behave(model=str(model))

    office.run("team", "start", "--yes", "--lead", "claude", "--check", CHECK, "Add gift cards")
    wait_until((office.home / "paused").exists)
    wait_until(lambda: len(office.ask("todo", "list")) == 3)  # the lead adds its two steps one by one
    office.crash()
    (office.home / "crashed").touch()
    assert "Back in their conversations: lead, ann, bob." in office.run("team", "start")
    wait_until(lambda: "Tested: postroom/plan-add-gift-cards-" in office.run("plan", "show"))

    office.run("plan", "publish", GH_ENTERPRISE_TOKEN=github.tokens["bot"])
    [pull] = github.pulls()
    assert "3 tests pass" in pull.body
    assert {"cards.py", "card.py"} <= set(github.files(pull.head))

    github.merge(pull.ref)
    office.run("team", "stop")
    office.run("team", "clean", "--yes")
    assert list(office.home.glob("shop*")) == [office.shop]
    assert sh(office.shop, "git for-each-ref --format='%(refname)' refs/heads refs/postroom").split() == [
        "refs/heads/main"
    ]
