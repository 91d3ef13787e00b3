"""Command lines, environments and permissions. `test_real_programs.py` shows that the programs accept them."""

import json
import subprocess
import sys

import pytest

from patience import PATIENCE_S
from postroom.programs import program_for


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
        ("codex --yolo", "everything that your user account may do"),
        ("claude --allowedTools Edit", "reading, and what its own settings allow; --allowedTools Edit"),
        ("claude --permission-mode acceptEdits", "editing the workspace"),
        ("claude --dangerously-skip-permissions", "everything that your user account may do"),
        ("opencode", "everything that its own settings do not refuse"),
        ("./fix.sh", "everything that your user account may do"),
    ],
)
def test_permissions_follow_the_arguments(command, description):
    name, *arguments = command.split()
    assert description in program_for(name, arguments).permissions()


@pytest.mark.parametrize(
    ("name", "arguments", "kept"),
    [
        (
            "claude",
            "--permission-mode plan --model a --permission-mode=auto",
            "--dangerously-skip-permissions --model a",
        ),
        (
            "codex",
            "-s read-only --yolo -m a --full-auto",
            "exec --dangerously-bypass-approvals-and-sandbox -m a --json",
        ),
        ("opencode", "--auto", "Postroom --auto"),
    ],
)
def test_in_the_sandbox_no_mode_in_the_arguments_restricts_the_program(name, arguments, kept):
    command = program_for(name, arguments.split(), is_sandboxed=True).invocation(environment={}).command
    assert kept in " ".join(command)
    assert not {"plan", "--permission-mode=auto", "read-only"} & set(command)


@pytest.mark.parametrize(
    ("setup", "check", "commands"),
    [
        ("", "", "git"),
        ("npm ci", "npm test", "git npm node npx node_modules/.bin/*"),
        ("", "./.venv/bin/pytest", "git python python3 pytest ruff mypy .venv/bin/* ./.venv/bin/pytest"),
        ("curl -O a; sudo apt install b && (cd c; CI=1 cargo fetch)", "make check", "git make cargo"),
        ("", "./test.sh", "git ./test.sh"),
    ],
)
def test_claude_is_allowed_the_tools_that_the_commands_name(setup, check, commands):
    arguments = program_for("claude").suggest_arguments(check, setup)
    listed = ", ".join(f"`{each}`" for each in commands.split())
    assert program_for("claude", arguments).permissions().endswith(f"; running {listed}, but not `git push`")


@pytest.mark.parametrize(
    ("name", "released"),
    [
        (
            "claude",
            "--permission-mode,acceptEdits,--allowedTools,Bash(make),Bash(make *),Bash(git add *),Bash(git commit *)",
        ),
        ("codex", "--sandbox,workspace-write"),
    ],
)
def test_suggested_arguments_are_told_from_edited_ones(name, released):
    program = program_for(name)
    for arguments in (released.split(","), program.suggest_arguments("make", "uv sync")):
        assert program.is_suggested(arguments, "make", "uv sync")
        assert not program.is_suggested([*arguments, "--model", "small"], "make", "uv sync")
        assert not program.is_suggested(arguments[:-1], "make", "uv sync")


def test_local_rules_keep_their_place_when_the_program_starts_in_a_subfolder(tmp_path):
    shop, workspace = tmp_path / "shop", tmp_path / "workspace"
    (shop / ".claude").mkdir(parents=True)
    (workspace / "web").mkdir(parents=True)
    (shop / ".claude/settings.local.json").write_text('{"permissions": {"deny": ["Read(/.env)"]}}')
    own = '{"model": "small", "env": {"A": "secret"}, "permissions": {"deny": ["WebFetch"]}}'
    program = program_for("claude", ["--settings", own], repository=str(shop), workspace=str(workspace))
    invocation = program.invocation(environment={"PWD": str(workspace / "web")})
    settings = json.loads(invocation.command[invocation.command.index("--settings") + 1])
    assert (settings["model"], settings["permissions"]["deny"]) == ("small", ["WebFetch", f"Read(/{workspace}/.env)"])
    assert (invocation.environment["A"], "secret" in str(invocation.command)) == ("secret", False)
    (workspace / "web/own.json").symlink_to(shop / ".claude/settings.local.json")
    program.arguments = ["--settings", "own.json"]
    with pytest.raises(ValueError, match="leads out of the workspace"):
        program.invocation(environment={"PWD": str(workspace / "web")})


def test_the_package_imports_only_the_standard_library():
    script = "import sys; old = set(sys.modules); import postroom.programs; print(*set(sys.modules) - old)"
    modules = subprocess.check_output([sys.executable, "-c", script], text=True, timeout=PATIENCE_S).split()
    assert {module.partition(".")[0] for module in modules} - sys.stdlib_module_names == {"postroom"}
