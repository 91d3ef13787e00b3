"""`postroom run` and the daemon that it starts. tests/system/test_real_run.py has the real agent programs."""

import asyncio
import json
import os
import select
import shlex
import socket
import subprocess
import sys
from pathlib import Path
from unittest.mock import MagicMock, Mock

import psutil
import pytest

from cli.in_process import environment, invoke
from engines import on_sqlite
from patience import PATIENCE_S
from postroom.cli import background, init, service_environment, service_unit
from postroom.core import caller
from postroom.core.process import read_process
from postroom.core.settings_loader import load
from postroom.known_programs import claude
from postroom.terminal.launching import agent, consent, launch_options
from processes import wait_until

CLAUDE = Path(__file__).parents[1] / "standins/claude.sh"
ALLOW = claude.PROGRAM.plugin.approval
HELP = "Commands:\n  exec  Run [aliases: e]\n  plugin|plugins  Manage\n  resume  Go on\n  qwen mcp  Manage\n\n"


@pytest.fixture
def variables(tmp_path):
    (tmp_path / "bin").mkdir()
    (tmp_path / "bin/claude").symlink_to(CLAUDE)
    return {
        "HOME": str(tmp_path),
        "PATH": f"{tmp_path}/bin:/usr/bin:/bin",
        "POSTROOM_DATA": str(tmp_path / "d"),
        "POSTROOM_PORT": "0",
        "POSTROOM_HOOKS_PORT": "0",
    }


@pytest.fixture
def outside(monkeypatch):
    """Doubles for the daemon and for `exec`."""
    outside = Mock()
    outside.call.return_value = {"name": "shop", "adapter": None}
    monkeypatch.setattr(agent, "call", outside.call)
    monkeypatch.setattr(agent, "require_same_daemon", outside.require_same_daemon)
    monkeypatch.setattr(os, "execv", outside.execv)
    monkeypatch.setattr(background, "_spawn", outside.spawn)
    monkeypatch.setattr(background, "is_answering", lambda: outside.spawn.called)
    monkeypatch.setattr(caller, "started_by", None)
    monkeypatch.setattr(caller, "started_as", "")
    return outside


@pytest.fixture
def terminal(monkeypatch):
    """A function that returns a real terminal, on which a person types these lines once the command waits."""
    keyboard, device = os.openpty()
    answers = []

    def type_and_wait(*arguments):
        if answers:
            os.write(keyboard, answers.pop(0))
        return select.select(*arguments)

    def use(*lines, typed_ahead=b""):
        answers.extend(lines)
        if typed_ahead:
            os.write(keyboard, typed_ahead)
            select.select([device], [], [], PATIENCE_S)
        return stdin

    monkeypatch.setattr(consent, "select", Mock(select=type_and_wait))
    with open(device) as stdin:
        yield use
    os.close(keyboard)


def launch(variables, line="-- claude", typed=""):
    return invoke("run", *line.split(), variables=variables, folder=variables["HOME"], typed=typed)


@pytest.mark.parametrize("answer", [b"y\n", b"\n", b" Yes \n"])
def test_one_answer_starts_connects_and_approves_until_it_is_forgotten(variables, outside, terminal, answer):
    first = launch(variables, "--channel news -- claude", terminal(answer))
    for undo in ("run --forget", "serve --stop", "setup claude --remove"):
        assert f": postroom {undo}\n" in first.stderr
    assert outside.call.call_args.args[2] == {"queues": ["inbox"], "channels": ("news",), "has_tools": True}
    outside.spawn.reset_mock()
    assert launch(variables).stderr.splitlines()[1:] == ["shop gets its messages in its session."]
    assert outside.spawn.called
    assert outside.execv.call_args.args[1] == ["claude", ALLOW]
    assert launch(variables, "--forget").returncode == 0
    launch(variables)
    assert outside.execv.call_args.args[1] == ["claude"]


@pytest.mark.parametrize("answer", [b"n\n", b"\x04", None], ids=["no", "ctrl-d", "pipe"])
def test_nothing_changes_without_a_persons_yes(variables, outside, terminal, tmp_path, answer):
    result = launch(variables, "--name ann -- claude -c", typed=terminal(answer) if answer else "y\n")
    assert result.returncode == 3
    assert "postroom run --yes --name ann -- claude -c" in result.stderr
    assert os.listdir(tmp_path) == ["bin"]
    assert not outside.mock_calls


def test_neither_an_early_enter_nor_nonsense_is_an_answer(variables, outside, terminal):
    result = launch(variables, typed=terminal(b"\xff?\n", b"no\n", typed_ahead=b"\n"))
    assert result.stderr.count("Go ahead?") == 2
    assert result.returncode == 3
    assert not outside.mock_calls


def test_a_closed_input_is_like_an_empty_one(variables):
    command = ["sh", "-c", '"$0" -m postroom run true <&-', sys.executable]
    result = subprocess.run(command, env=variables, capture_output=True, text=True, timeout=PATIENCE_S)
    assert result.returncode == 3, result.stderr
    assert "postroom run --yes true" in result.stderr


def test_the_question_ends_without_consent_when_a_daemon_starts(variables, outside, terminal, monkeypatch, tmp_path):
    monkeypatch.setattr(background, "is_answering", Mock(side_effect=[False, False, True]))
    result = launch(variables, typed=terminal(b"y"))
    assert "Go ahead? [Y/n]: \nA daemon has started meanwhile" in result.stderr
    assert outside.execv.call_args.args[1] == ["claude"]
    assert not outside.spawn.called
    assert not (tmp_path / "d" / consent.CONSENT_FILE).exists()
    assert terminal(typed_ahead=b"hello\n").readline() == "hello\n"


def test_a_yes_in_another_terminal_answers_the_open_question(variables, outside, terminal, monkeypatch, tmp_path):
    def agree_elsewhere():
        yield False
        (tmp_path / "d").mkdir()
        (tmp_path / "d" / consent.CONSENT_FILE).touch()
        while True:
            yield True

    monkeypatch.setattr(background, "is_answering", Mock(side_effect=agree_elsewhere()))
    assert launch(variables, typed=terminal()).returncode == 0
    assert outside.execv.call_args.args[1] == ["claude", ALLOW]
    assert not outside.spawn.called


def test_with_a_daemon_it_warns_and_does_not_ask(variables, outside, terminal):
    outside.spawn()
    result = launch(variables, typed=terminal())
    assert "lacks Postroom's tools. To add them: postroom run --yes -- claude" in result.stderr
    assert "start it in tmux" in result.stderr
    assert outside.call.call_args.args[2]["has_tools"] is False
    assert outside.execv.call_args.args[1] == ["claude"]


@pytest.mark.parametrize(
    ("text", "warns"), [('{"mcpServers": {"postroom": {"url": "https://example.org/mcp"}}}', False), ("{", True)]
)
def test_the_users_own_entry_or_broken_settings_are_left_alone(variables, outside, tmp_path, text, warns):
    (tmp_path / ".claude.json").write_text(text)
    assert ("could not be connected" in launch(variables, "--yes claude").stderr) == warns
    assert (tmp_path / ".claude.json").read_text() == text
    assert outside.execv.called


@pytest.mark.parametrize(
    ("options", "error"),
    [
        ("--check-turns", "--check-turns needs --check"),
        ("--check-timeout 5m", "--check-timeout needs --check"),
        ("--check=", "--check needs the command that runs your tests"),
        ("--check pytest --check-timeout 0s", "--check-timeout must be at least a second"),
        ("--check pytest&&", "the shell cannot read --check"),
        ("--check pytest -q", "put the whole check in quotes"),
        ("--worktree", "--worktree needs a --name"),
        ("--worktree --name ../ann", "--worktree needs a --name"),
    ],
)
def test_a_wrong_use_of_check_or_worktree_changes_nothing(variables, outside, tmp_path, options, error):
    result = launch(variables, f"--yes {options} -- claude")
    assert result.returncode == 2
    assert error in result.stderr
    assert os.listdir(tmp_path) == ["bin"]
    assert not outside.mock_calls


@pytest.mark.parametrize("option", ["--check=pytest", "--worktree"])
def test_a_repository_without_a_commit_is_refused(variables, outside, tmp_path, option):
    subprocess.run(["git", "init", "-q", tmp_path], check=True)
    result = launch(variables, f"--yes --name ann {option} -- claude")
    assert f"{option.partition('=')[0]} needs a commit" in result.stderr
    assert not outside.mock_calls


def test_a_remote_daemon_is_not_doubled(variables, outside):
    result = launch(variables | {"POSTROOM_URL": "https://example.org", "TMUX": "/s,1,0"}, "--yes claude")
    assert "when it reads its inbox" in result.stderr
    assert outside.call.call_args.args[2]["place"] == "inbox"
    assert not outside.spawn.called


@pytest.mark.parametrize("is_ours", [True, False])
def test_the_service_of_this_data_folder_is_not_doubled(variables, outside, monkeypatch, is_ours):
    monkeypatch.setattr(service_unit, "run_manager", outside.manager)
    monkeypatch.setattr(background, "call", outside.call)
    with environment(variables):
        file = service_unit.find_unit().file
    file.parent.mkdir(parents=True)
    data = variables["POSTROOM_DATA"]
    file.write_text(service_unit.describe_service(["serve", "--data", data if is_ours else f"{data}2"], {}))
    assert launch(variables, "--yes true").returncode == 0
    assert outside.manager.called == is_ours
    assert outside.spawn.called != is_ours


@pytest.mark.parametrize(
    "expected",
    [
        f"claude 'Fix it' +{ALLOW}",
        f"claude +{ALLOW} --allowedTools Bash",
        f"/opt/claude +{ALLOW} -- plugin",
        "claude plugins list",
        "qwen mcp list",
        "codex +--no-daemon",
        "codex resume +--no-daemon --last",
        "codex e Go",
        "codex --no-daemon",
        "codex --remote=unix://",
        "sh -c claude",
    ],
)
def test_options_are_added_where_they_change_nothing_else(expected, monkeypatch):
    """A plus marks the word that is added."""
    monkeypatch.setattr(launch_options, "_read_help", lambda _: f"{HELP}  --no-daemon")
    given = [word for word in shlex.split(expected) if not word.startswith("+")]
    command = launch_options.approve_tools(launch_options.avoid_shared_server(given), has_plugin=True)
    assert command == shlex.split(expected.replace("+", ""))


@pytest.mark.parametrize("no_service", [False, True])
def test_init_replaces_the_daemon_in_the_background_with_the_service(variables, outside, monkeypatch, no_service):
    monkeypatch.setattr(service_unit, "run_manager", outside.manager)
    monkeypatch.setattr(background, "call", outside.call)
    monkeypatch.setattr(init, "call", outside.call)
    terminal = MagicMock(yes=True)
    with environment(variables), subprocess.Popen(["cat"], stdin=subprocess.PIPE) as daemon:
        settings = load({})
        settings.data.mkdir()
        (settings.data / background.PROCESS_FILE).write_text(read_process(daemon.pid).id)
        is_running, _ = init._ensure_daemon(settings, terminal, (), no_service=no_service, needs_restart=False)
        assert is_running
        assert (daemon.poll() is None) == no_service
        assert terminal.warn.called == no_service


def test_only_a_session_of_codex_is_kept_from_offering_another_model(monkeypatch):
    monkeypatch.setattr(launch_options, "_read_help", lambda _: HELP)
    no_offer = "--config=notice.hide_rate_limit_model_nudge=true"
    assert launch_options.add_terminal_options(["codex", "Go"]) == ["codex", "Go", no_offer]
    assert launch_options.add_terminal_options(["codex", "e", "Go"]) == ["codex", "e", "Go"]
    assert launch_options.add_terminal_options(["claude"]) == ["claude"]


def test_an_older_codex_gets_no_option_that_it_lacks(monkeypatch):
    monkeypatch.setattr(launch_options, "_read_help", lambda _: HELP)
    assert launch_options.avoid_shared_server(["codex"]) == ["codex"]


@pytest.mark.parametrize(
    ("options", "mode", "bypasses"),
    [
        ("", "plan", False),
        ("", "bypassPermissions", True),
        ("--permission-mode plan", "bypassPermissions", False),
        ("--dangerously-skip-permissions", "plan", True),
    ],
)
def test_bypassing_is_found_in_options_and_settings(options, mode, bypasses, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "settings.json").write_text(json.dumps({"permissions": {"defaultMode": mode}}))
    assert launch_options.may_bypass_permissions(options.split(), tmp_path) == bypasses


def test_the_daemon_keeps_nothing_of_a_project(variables, tmp_path, monkeypatch):
    for folder in ("shop/.git", "shop/src", "venv", "d"):
        (tmp_path / folder).mkdir(parents=True)
    (tmp_path / "venv/pyvenv.cfg").touch()
    (tmp_path / "d/postroom.toml").write_text('[[source]]\nname = "hub"\nprovider = "github"\nsecrets = ["env:HUB"]\n')
    monkeypatch.chdir(tmp_path / "shop/src")
    variables["HUB"] = "secret"
    project = dict.fromkeys(["POSTROOM_AGENT", "TMUX", "STRIPE_API_KEY", "PGHOST", "VIRTUAL_ENV", "PYTHONPATH"], "x")
    project["PATH"] = f"{tmp_path}/venv/bin:{tmp_path}/shop/node_modules/.bin:.:{variables['PATH']}"
    with environment(variables | project):
        assert service_environment.select_for_background(load({})) == variables


@on_sqlite
async def test_a_daemon_in_a_terminal_is_neither_doubled_nor_stopped(post, variables):
    words = ["serve", "--data", post.settings.data]
    assert "already running" in (await asyncio.to_thread(invoke, *words, "--background", variables=variables)).stdout
    assert "Ctrl-C" in (await asyncio.to_thread(invoke, *words, "--stop", variables=variables)).stderr


@pytest.mark.matrix
def test_a_daemon_that_cannot_start_gives_its_cause(variables):
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port = listener.getsockname()[1]
        result = invoke("serve", "--background", "--port", str(port), variables=variables)
    assert result.returncode == 3
    assert f"port {port} cannot be used: Address already in use" in result.stderr


@pytest.mark.matrix
def test_three_launches_start_one_daemon_also_after_it_was_killed(variables, tmp_path):
    (tmp_path / "bin/gemini").symlink_to("/bin/true")
    command = [sys.executable, "-m", "postroom", "run", "--yes", "gemini"]

    def launch_three():
        launches = [subprocess.Popen(command, env=variables, stderr=subprocess.PIPE, text=True) for _ in range(3)]
        errors = "".join(process.communicate(timeout=PATIENCE_S)[1] for process in launches)
        assert errors.count("gets its messages") == 3, errors
        assert errors.count("Started the daemon") == 1
        return errors

    try:
        assert launch_three().count("Connected Gemini") == 1
        with environment(variables):
            daemon = psutil.Process(background.find().pid)
        assert daemon.cwd() == variables["POSTROOM_DATA"]
        assert os.getsid(daemon.pid) != os.getsid(0)
        daemon.kill()
        wait_until(lambda: read_process(daemon.pid) is None)
        launch_three()
    finally:
        stopped = invoke("serve", "--stop", variables=variables)
    assert stopped.stdout == "Stopped the daemon.\n"
    assert invoke("serve", "--stop", variables=variables).stdout == "No daemon is running.\n"
