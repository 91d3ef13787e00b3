"""What the programs get in the sandbox. `test_real_sandbox.py` shows that they work with it."""

import json
import os
import subprocess
import sys
import tomllib

import pytest
import tomlkit

from patience import PATIENCE_S
from postroom.programs import program_for

HOOKS = {"hooks": {"Stop": "private"}, "mcp": {"a": "private"}, "mcp_servers": {"a": "private"}, "plugin": ["private"]}


@pytest.fixture
def build_profile(tmp_path):
    """Return a function that writes files into the user's home, and returns a profile that has nothing private."""

    def build_profile(command, files, **variables):
        for name, content in files.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            dumps = tomlkit.dumps if name.endswith(".toml") else json.dumps
            (tmp_path / name).write_text(content if isinstance(content, str) else dumps(content))
        name, *arguments = command.split()
        profile = program_for(name, arguments).sandbox_profile(
            {"HOME": str(tmp_path), **variables}, tmp_path / "runner"
        )
        assert "private" not in str([profile.files, profile.variables])
        return profile

    return build_profile


def relayed(profile):
    return {relay.url: list(relay.keys.values()) for relay in profile.relays.values()}


def test_claude_keeps_its_model_and_a_subscription_is_not_relayed_to_a_gateway(build_profile, tmp_path):
    variables = {"ANTHROPIC_BASE_URL": "https://gate.example", "ANTHROPIC_MODEL": "big", "NPM_TOKEN": "private"}
    files = {"elsewhere/settings.json": HOOKS | {"effortLevel": "high", "env": variables}}
    profile = build_profile("claude", files, CLAUDE_CONFIG_DIR=f"{tmp_path}/elsewhere", CLAUDE_CODE_OAUTH_TOKEN="token")
    assert profile.relays == {}
    assert profile.urls[0] == "https://gate.example"
    assert profile.reaches_model
    assert profile.variables["ANTHROPIC_MODEL"] == "big"
    assert json.loads(profile.files[".claude/settings.json"])["effortLevel"] == "high"


def test_codex_takes_the_provider_of_its_profile_alone(build_profile):
    providers = {name: {"base_url": f"https://{name}.example", "experimental_bearer_token": "private"} for name in "ab"}
    files = {
        ".codex/config.toml": HOOKS | {"model": "big", "model_provider": "a", "model_providers": providers},
        ".codex/work.config.toml": {"model_provider": "b"},
    }
    profile = build_profile("codex -p work", files)
    settings = tomllib.loads(profile.files[".codex/config.toml"])
    assert (settings["model"], list(settings["model_providers"])) == ("big", ["b"])
    assert relayed(profile) == {"https://b.example": ["private"]}


@pytest.mark.parametrize(
    ("files", "keys"),
    [
        ({}, ["private-variable"]),
        ({".codex/auth.json": {"OPENAI_API_KEY": "private-stored"}}, ["private-stored"]),
        ({".codex/auth.json": {"tokens": {"access_token": "private"}}}, None),
        ({"runner/.codex/auth.json": {}}, None),
    ],
)
def test_a_stray_key_does_not_take_the_place_of_codexs_login(build_profile, files, keys):
    profile = build_profile("codex", files, OPENAI_API_KEY="private-variable")
    assert relayed(profile).get("https://api.openai.com/v1") == keys
    assert ("https://chatgpt.com" in profile.urls) == (keys is None)


def test_opencode_finds_its_last_model_in_the_catalog_and_no_other_key_is_usable(build_profile):
    files = {
        ".config/opencode/opencode.jsonc": '{"$schema": "https://a//b", /* mine */ "plugin": ["private",], // end\n}',
        ".local/state/opencode/model.json": {"recent": [{"providerID": "rare", "modelID": "big"}]},
        ".cache/opencode/models.json": {"rare": {"api": "https://rare.example/v1", "env": ["RARE_API_KEY"]}},
        ".local/share/opencode/auth.json": {"rare": {"type": "api", "key": "private"}},
    }
    profile = build_profile("opencode", files, OPENAI_API_KEY="private-other")
    assert json.loads(profile.files[".config/opencode/opencode.json"])["model"] == "rare/big"
    assert relayed(profile) == {"https://rare.example/v1": ["private"]}
    assert profile.reaches_model


@pytest.mark.parametrize(
    ("command", "files", "variables", "message"),
    [
        ("codex", {".codex/config.toml": "="}, {}, "config.toml cannot be read"),
        ("opencode", {".config/opencode/opencode.json": "{"}, {}, "opencode.json must be a JSON object"),
        ("claude", {}, {"ANTHROPIC_BASE_URL": "gate.example"}, "not a web address"),
        ("./fix.sh", {}, {"OPENAI_API_KEY": "a\nb"}, "HTTP does not allow"),
    ],
)
def test_invalid_settings_are_named(build_profile, command, files, variables, message):
    with pytest.raises(ValueError, match=message):
        build_profile(command, files, **variables)


@pytest.mark.matrix
@pytest.mark.parametrize(("script", "code"), [('echo new > "$CLAUDE_CONFIG_DIR/.credentials.json"', 0), ("true", 1)])
def test_a_login_runs_apart_from_what_an_agent_left_and_replaces_only_on_success(tmp_path, script, code):
    (login := tmp_path / "sandboxes/fixer/login/.claude").mkdir(parents=True)
    (login / "settings.json").write_text("{}")
    (tmp_path / "mine").write_text("old\n")
    (login / ".credentials.json").symlink_to(tmp_path / "mine")
    (program := tmp_path / "claude").write_text(f'#!/bin/sh\ntest -z "$(ls -A "$CLAUDE_CONFIG_DIR")" && {script}')
    program.chmod(0o700)
    runner = {"name": "fixer", "queues": ["a"], "program": str(program), "repository": "/shop", "sandbox": True}
    (tmp_path / "postroom.toml").write_text(tomlkit.dumps({"runner": [runner]}))
    variables = os.environ | {"POSTROOM_DATA": str(tmp_path), "CLAUDE_CONFIG_DIR": str(tmp_path)}
    command = [sys.executable, "-m", "postroom", "runner", "login", "fixer"]
    done = subprocess.run(command, env=variables, capture_output=True, text=True, timeout=PATIENCE_S)
    assert (bool(done.returncode), "stored no login" in done.stderr) == (code, code), done.stderr
    assert (login / ".credentials.json").read_text() == ("old\n" if code else "new\n")
    assert (tmp_path / "mine").read_text() == "old\n"


def test_copilot_reaches_its_own_provider_through_a_relay(build_profile):
    provider = {"COPILOT_PROVIDER_BASE_URL": "https://gate.example", "COPILOT_PROVIDER_API_KEY": "private"}
    profile = build_profile("copilot", {}, **provider)
    assert relayed(profile) == {"https://gate.example": ["private"]}
