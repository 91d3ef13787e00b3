"""`init` offers the user's files and MCP servers, and `doctor` names those that stay outside."""

import json
from unittest.mock import Mock

import pytest

from postroom.cli import doctor, service_environment
from postroom.core.settings import Settings
from postroom.errors import Invalid
from postroom.unattended.onboarding import personal
from postroom.unattended.onboarding.runner_plan import RunnerPlan
from unattended.runners.repositories import sh


@pytest.fixture
def plan(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.delenv("CLAUDE_CONFIG_DIR", raising=False)
    sh(tmp_path, "git init -q shop; mkdir -p .claude/skills/tax; touch .claude/skills/tax/SKILL.md shop/CLAUDE.md")
    servers = {"wiki": {"command": "cat"}, "shell": {"command": "no-such-program"}, "postroom": {"command": "cat"}}
    (tmp_path / ".claude.json").write_text(json.dumps({"mcpServers": servers}))
    (tmp_path / ".claude/settings.json").write_text('{"hooks": {"Stop": []}}')
    plan = RunnerPlan(file=tmp_path / "postroom.toml", name="fixer", queue="inbox", runner=None)
    plan.tables["runner"] = {"name": "fixer", "queues": ["inbox"], "program": "claude"}
    plan.set_runner(repository=str(tmp_path / "shop"), sandbox=True)
    return plan


def offer(plan, dialog):
    personal.offer_files(plan, None, dialog=dialog)
    personal.offer_servers(plan, (), dialog=dialog)
    return plan.planned_runner


def test_yes_brings_the_files_but_no_server(plan):
    runner = offer(plan, Mock(yes=True, may_ask=False))
    assert runner.personal_files
    assert runner.mcp_servers == []


def test_a_person_is_warned_and_chooses_each_server(plan):
    dialog = Mock(yes=False, may_ask=True, confirm=lambda question, default: "wiki" in question)
    runner = offer(plan, dialog)
    assert not runner.personal_files
    assert runner.mcp_servers == ["wiki"]
    assert "defeats the sandbox" in str(dialog.say.mock_calls)
    assert [remark for remark in personal.examine(runner) if remark.fix] == []


@pytest.mark.parametrize("name", ["wikki", "shell", "postroom"])
def test_a_server_that_cannot_be_bridged_is_refused(plan, name):
    with pytest.raises(Invalid, match=name):
        personal.offer_servers(plan, [name], dialog=Mock())


def test_doctor_names_what_an_existing_runner_lacks(plan):
    assert [(remark.text, remark.fix) for remark in personal.examine(plan.planned_runner)] == [
        ("claude does not get ~/.claude/skills/tax, CLAUDE.md", "postroom init --update --personal-files"),
        (
            "these MCP servers of claude are not chosen for runs: wiki, shell",
            "postroom init --update --mcp-server NAME",
        ),
        ("claude does not get your settings hooks", ""),
    ]


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ('{"permissions": {"ask": ["mcp__wiki"]}}', "because of the ask rule mcp__wiki in"),
        ("{", "must be a JSON object"),
    ],
)
def test_doctor_says_why_a_server_or_its_tools_do_not_come(plan, tmp_path, settings, expected):
    (tmp_path / ".claude/settings.json").write_text(settings)
    plan.set_runner(mcp_servers=["wiki"])
    assert any(expected in remark.text for remark in personal.examine(plan.planned_runner))


def test_doctor_ticks_no_server_and_no_login(plan, tmp_path, monkeypatch):
    (tmp_path / ".claude.json").write_text(json.dumps({"mcpServers": {"wiki": {"command": "false"}}}))
    (tmp_path / ".npmrc").write_text("//npm.shop.test/:_authToken=${SHOP}\n//npm.other.test/:_authToken=${OTHER}")
    monkeypatch.setenv("SHOP", "sesame")
    plan.set_runner(mcp_servers=["wiki"], registry_logins=["npm.shop.test", "npm.other.test"])
    monkeypatch.setattr(doctor, "_configured_runners", lambda: [plan.planned_runner])
    text = "\n".join(map(doctor._describe, doctor.examine(doctor.personal, doctor.registries)))
    assert "? personal  fixer: the MCP server wiki of claude is configured, but was not tried\n" in text
    assert "? registry  fixer: the login for npm.shop.test is configured, but was not tried; it takes SHOP" in text
    assert "there is no login for npm.other.test. This was checked with your terminal's environment" in text


def test_the_service_gets_the_variables_of_chosen_servers_and_registries(plan, tmp_path, monkeypatch):
    servers = {name: {"url": f"${{{name.upper()}}}"} for name in ("wiki", "chat")}
    (tmp_path / ".claude.json").write_text(json.dumps({"mcpServers": servers}))
    (tmp_path / ".npmrc").write_text("//npm.shop.test/:_authToken=${SHOP}\n//npm.other.test/:_authToken=${OTHER}")
    names = {"WIKI", "CHAT", "SHOP", "OTHER"}
    for name in names:
        monkeypatch.setenv(name, "sesame")
    plan.set_runner(mcp_servers=["wiki"], registry_logins=["npm.shop.test"])
    carried = service_environment.select(Settings(config=plan.file, runner=[plan.planned_runner]), extra=()).carried
    assert carried.keys() & names == {"WIKI", "SHOP"}
