"""`init`, `doctor` and `service install` say who pays, and add no program and no key unasked."""

import json
import os
import tomllib
from unittest.mock import Mock

import pytest

from postroom.checking.detect.model import Budget
from postroom.checking.setup_agent import offer
from postroom.checking.setup_agent.offer import offer_agent
from postroom.core.settings import Runner, Settings
from postroom.forges.model import Location
from postroom.unattended.onboarding import programs
from postroom.unattended.onboarding.limits import describe_limits
from postroom.unattended.onboarding.plan import Plan
from processes import serve

FLAGS = ("--yes", "--no-trial", "--no-service", "--no-sandbox", "--check", "make test")


@pytest.fixture
def subscriber(tmp_path, init):
    """A user with Claude Code, Codex and Qwen Code, and two subscriptions."""
    (tmp_path / ".claude.json").write_text(json.dumps({"oauthAccount": {"emailAddress": "ann@shop"}}))
    (tmp_path / ".codex").mkdir()
    (tmp_path / ".codex/auth.json").write_text(json.dumps({"tokens": {"access_token": "a"}}))
    for name in ("codex", "qwen", "systemctl"):
        (tmp_path / "bin" / name).write_text("#!/bin/sh\n")
        (tmp_path / "bin" / name).chmod(0o755)


def runner(tmp_path):
    return tomllib.loads((tmp_path / "d/postroom.toml").read_text())["runner"][0]


def test_init_proposes_programs_and_keeps_the_subscription(github, init, subscriber, tmp_path):
    shop, variables = github.clone(tmp_path / "shop"), {"GH_LOGIN": github.tokens["bot"], "ANTHROPIC_API_KEY": "s3cret"}
    code, said = init(shop, *FLAGS, **variables)
    assert code == 0, said
    assert "init --update --fallback codex" in said
    assert "qwen" not in said
    assert "claude will use the Claude subscription of ann@shop" in said
    assert "fallback" not in runner(tmp_path)
    assert runner(tmp_path)["environment"] == {"ANTHROPIC_API_KEY": ""}

    code, said = init(shop, *FLAGS, "--update", "--fallback", "codex", "--fallback", "qwen", **variables)
    assert code == 0, said
    assert "Then codex will use the ChatGPT subscription" in said
    assert init(shop, "allow", runner(tmp_path)["name"], "--tool", "just", name="runner")[0] == 0
    codex, qwen = (written := runner(tmp_path))["fallback"]
    assert "workspace-write" in codex["arguments"]
    assert qwen == {"program": "qwen"}
    assert {"edit", "execute(make *)", "execute(just *)"} < set(written["allow_tools"])
    assert "Bash(just *)" in written["arguments"]


@pytest.mark.parametrize("answer", [True, False])
def test_a_person_decides(subscriber, tmp_path, monkeypatch, answer):
    for name, value in {"HOME": tmp_path, "PATH": tmp_path / "bin", "ANTHROPIC_API_KEY": "s3cret"}.items():
        monkeypatch.setenv(name, str(value))
    dialog = Mock(may_ask=True, confirm=lambda question, default: answer or default)
    location = Location(kind="github", url="https://github.com", repository="acme/shop")
    plan = Plan(file=tmp_path / "postroom.toml", data=tmp_path, location=location)
    plan.tables["runner"] = {"name": "fixer", "queues": ["a"], "program": "claude", "repository": str(tmp_path)}
    programs.offer_fallbacks(plan, (), data=tmp_path, dialog=dialog)
    programs.protect_subscriptions(plan, data=tmp_path, dialog=dialog)
    assert [each.program for each in plan.planned_runner.fallback] == ["codex"] * answer
    assert plan.planned_runner.environment == {"ANTHROPIC_API_KEY": "env:ANTHROPIC_API_KEY" * answer}
    plan.set_runner(sandbox=True)
    programs.offer_reviewer(plan, None, dialog=dialog)
    assert plan.planned_runner.reviewer == ("claude" if answer else "")
    assert plan.planned_runner.review_budget_usd == (5 if answer else None)


@pytest.mark.parametrize(
    ("has_subscription", "answer", "budget_usd"), [(True, True, 10), (True, False, None), (False, False, 10)]
)
def test_a_subscriber_is_asked_about_budgets(subscriber, tmp_path, monkeypatch, has_subscription, answer, budget_usd):
    for name in [name for name in os.environ if name.startswith(("ANTHROPIC_", "CLAUDE_"))]:
        monkeypatch.delenv(name)
    monkeypatch.setenv("HOME", str(tmp_path))
    if not has_subscription:
        (tmp_path / ".claude.json").unlink()
    dialog = Mock(may_ask=True, confirm=Mock(return_value=answer))
    location = Location(kind="github", url="https://github.com", repository="acme/shop")
    plan = Plan(file=tmp_path / "postroom.toml", data=tmp_path, location=location)
    plan.tables["runner"] = {"name": "fixer", "queues": ["a"], "program": "claude", "repository": str(tmp_path)}
    plan.read_limits(Settings(data=tmp_path, config=plan.file))
    programs.offer_budgets(plan, data=tmp_path, dialog=dialog)
    assert dialog.confirm.called == has_subscription
    assert plan.limits.issue_budget_usd == budget_usd
    assert plan.tables.get("") == (None if budget_usd else {"daily_budget_usd": False, "issue_budget_usd": False})
    assert ("at list prices" in describe_limits(plan.limits, plan.planned_runner)) == bool(budget_usd)


@pytest.mark.parametrize("are_checks_proved", [True, False])
def test_enter_pays_for_a_search_for_checks_but_not_for_a_preview(tmp_path, monkeypatch, are_checks_proved):
    monkeypatch.setattr(offer, "describe_problems", Mock(return_value=[]))
    outcome = Mock(is_complete=are_checks_proved, preview_gap="")
    settings = Runner(name="fixer", queues=["a"], program="agent", repository=tmp_path)
    dialog = Mock(confirm=lambda question, default: default)
    agrees = offer_agent(outcome, runner=settings, budget=Budget(), is_agreed=False, data=tmp_path, dialog=dialog)
    assert agrees != are_checks_proved


def test_doctor_and_the_service_notice_a_key_that_replaces_the_subscription(init, subscriber, tmp_path):
    (tmp_path / "d").mkdir()
    settings = f'[[runner]]\nname = "fixer"\nqueues = ["a"]\nprogram = "claude"\nrepository = "{tmp_path}"\n'
    settings += "sandbox = false\n"
    (tmp_path / "d/postroom.toml").write_text(settings + 'fallback = ["codex"]')
    unit, key = tmp_path / ".config/systemd/user/postroom.service", {"ANTHROPIC_API_KEY": "s3cret"}
    cloud = {"AWS_PROFILE": "shop", "CLOUD_ML_REGION": "eu", "CLAUDE_CODE_CLIENT_CERT": "/cert"}
    assert "✗ accounts fixer: claude uses the API key" in init(tmp_path, name="doctor", **key)[1]
    path = f"{tmp_path}/bin:{os.environ['PATH']}"
    with serve(tmp_path / "d", HOME=str(tmp_path), PATH=path, ANTHROPIC_AUTH_TOKEN="", **key):
        _, said = init(tmp_path, name="doctor")
        assert "✗ accounts fixer: claude uses the API key in ANTHROPIC_API_KEY" in said
        assert "✓ accounts fixer: codex (fallback 1) uses the ChatGPT subscription" in said
        _, said = init(tmp_path, "install", name="service", **key, **cloud)
        assert "--env ANTHROPIC_API_KEY" in said
        assert "s3cret" not in unit.read_text()
        assert [each in unit.read_text() for each in cloud] == [False, False, True]
        init(
            tmp_path,
            "install",
            "--env",
            "ANTHROPIC_API_KEY",
            name="service",
            CLAUDE_CODE_USE_BEDROCK="1",
            **key,
            **cloud,
        )
        assert [each in unit.read_text() for each in ("s3cret", *cloud)] == [True, True, False, True]
