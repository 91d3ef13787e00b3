"""Command lines, environments and permissions. `test_real_programs.py` shows that the programs accept them."""

import json
import subprocess
import sys

import pytest

from postroom.runners.programs import program_for


@pytest.mark.parametrize("name", ["claude", "/opt/bin/codex", "opencode", "./fix.sh"])
def test_credentials_stay_off_the_command_line(name):
    environment = {"POSTROOM_TOKEN": "secret-token", "POSTROOM_URL": "unix:/secret.sock"}
    program = program_for(name, ["--model", "small"])
    invocation = program.invocation(environment=environment, session="abc")
    assert invocation.command[0] == name
    assert "--model small" in " ".join(invocation.command)
    assert "secret" not in " ".join(invocation.command)
    assert invocation.environment.items() >= environment.items()
    assert ("abc" in invocation.command) == program.is_known == (name != "./fix.sh")


@pytest.mark.parametrize("trusted", [True, False])
@pytest.mark.parametrize("variable", ["HOME", "CLAUDE_CONFIG_DIR"])
def test_claude_gets_the_allow_rules_of_a_trusted_repository_only(tmp_path, variable, trusted):
    shop = tmp_path / "shop"
    (shop / ".claude").mkdir(parents=True)
    (shop / ".claude/settings.json").write_text('{"permissions": {"allow": ["Bash(make)"]}}\r\n', encoding="utf-8-sig")
    (tmp_path / ".claude.json").write_text(json.dumps({"projects": {str(shop): {"hasTrustDialogAccepted": trusted}}}))
    invocation = program_for("claude", repository=str(shop)).invocation(environment={variable: str(tmp_path)})
    assert ("Bash(make)" in " ".join(invocation.command)) == trusted


def test_opencode_keeps_the_users_inline_configuration_and_log_level():
    environment = {"OPENCODE_CONFIG_CONTENT": '{"model": "a/b", "mcp": {"tracker": {}}}'}
    invocation = program_for("opencode", ["--log-level", "INFO"]).invocation(environment=environment)
    config = json.loads(invocation.environment["OPENCODE_CONFIG_CONTENT"])
    assert (config["model"], list(config["mcp"])) == ("a/b", ["tracker", "postroom"])
    assert invocation.command.count("--log-level") == 1


@pytest.mark.parametrize("config", ["{", "[]", '{"mcp": 1}'])
def test_invalid_inline_configuration_is_named(config):
    with pytest.raises(ValueError, match="OPENCODE_CONFIG_CONTENT must be a JSON object"):
        program_for("opencode").invocation(environment={"OPENCODE_CONFIG_CONTENT": config})


@pytest.mark.parametrize(
    ("command", "description"),
    [
        ("codex", "commands that write nothing, and what its own settings allow"),
        ("codex -s read-only", "commands that write nothing"),
        ("codex --sandbox=workspace-write", "editing the workspace, and running commands"),
        ("codex --yolo", "all that you may do"),
        ("claude --allowedTools Edit", "reading, and what its own settings allow; --allowedTools Edit"),
        ("claude --permission-mode acceptEdits", "editing the workspace"),
        ("claude --dangerously-skip-permissions", "all that you may do"),
        ("opencode", "all that its own settings do not refuse"),
        ("./fix.sh", "all that you may do"),
    ],
)
def test_permissions_follow_the_arguments(command, description):
    name, *arguments = command.split()
    assert description in program_for(name, arguments).permissions()


def test_the_package_imports_only_the_standard_library():
    script = "import sys; old = set(sys.modules); import postroom.runners.programs; print(*set(sys.modules) - old)"
    modules = subprocess.check_output([sys.executable, "-c", script], text=True, timeout=60).split()
    assert {module.partition(".")[0] for module in modules} - sys.stdlib_module_names == {"postroom"}
