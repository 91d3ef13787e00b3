"""What the record in `robot.py` must achieve. `test_known_programs.py` runs this file with a Postroom that has it."""

import json
import os
from pathlib import Path

from pydantic import TypeAdapter

from postroom.checking.review import instructions
from postroom.cli import mcp, service_environment, team_options
from postroom.core import caller
from postroom.core.process import read_process
from postroom.mail.delivery.programs import load_programs
from postroom.programs import KNOWN, program_for
from postroom.sandbox import conversations, needs, quarantine, variables
from postroom.server.hooks.model import Client
from postroom.terminal.launching import launch_options
from postroom.terminal.setup import agent_programs, plugin

EMPTY = Path.cwd() / "empty"


def check_identity():
    process = read_process(os.getpid())._replace(words=["node", "/usr/bin/robot"])
    assert caller.program_name(process) == "robot"
    ids, _, _ = caller.identify(os.getpid(), "", {"ROBOT_SESSION": "7"})
    assert "robot:7" in ids
    assert "robot-client" in mcp.AGENT_CLIENTS


def check_terminal():
    program = agent_programs.PROGRAMS["robot"]
    assert program.file == Path.home() / ".robot/mcp.json"
    assert list(agent_programs.plan(program, remove=False)) == [f"install the plugin in {plugin.find_folder('robot')}"]
    hooks = json.loads(plugin.build("robot", ["postroom", "mcp"])[plugin.find_folder("robot") / plugin.HOOKS])
    assert hooks["hooks"]["PreToolUse"][0]["matcher"] == "edit"
    assert TypeAdapter(Client).validate_python("robot") == "robot"
    assert launch_options.approve_tools(["robot"], has_plugin=True) == ["robot", "--allow=postroom"]


def check_screen():
    [rules] = [rules for rules in load_programs(EMPTY) if "robot" in rules.processes]
    assert rules.read("> Hello\n───").draft == "Hello"
    assert "robot" in team_options.PROGRAMS


def check_runner():
    assert "robot" in KNOWN
    program = program_for("robot", ["--fast"], attachments="/files")
    invocation = program.invocation(environment={})
    assert program.protocol == "acp"
    assert invocation.command[-4:] == ["robot", "--acp", "--read=/files", "--fast"]
    assert invocation.environment == {"ROBOT_UPDATES": "off"}
    assert program.interactive(environment={}, session="7").command == ["robot", "--resume", "7", "--fast"]
    assert "ROBOT_API_KEY" in program.account({"ROBOT_API_KEY": "secret"}, EMPTY).description


def check_sandbox():
    with_key = program_for("robot").sandbox_profile({"ROBOT_API_KEY": "secret"}, EMPTY)
    assert with_key.relays["robot"].url == "https://api.robot.invalid"
    assert "secret" not in with_key.variables.values()
    assert not with_key.urls
    assert with_key.state_folder.path == ".robot"

    without_key = program_for("robot").sandbox_profile({}, EMPTY)
    assert without_key.urls == ["https://login.robot.invalid"]
    assert not without_key.reaches_model


def check_variables():
    given = {"ROBOT_HOME": "/home/robot", "ROBOT_HEADERS": "a: b", "ROBOT_MODEL": "large"}
    assert variables.filter_variables(given, configured=(), model_keys=()) == {"ROBOT_MODEL": "large"}
    assert quarantine.for_project(given, configured=()) == {}
    assert needs.Needs(environment=given).environment_for_agent((), ()) == {}
    assert {"ROBOT_HOME", "ROBOT_MODEL"} <= set(service_environment.CARRIED)


def check_instructions():
    assert instructions._LOADED.fullmatch("web/.robot/settings.json")
    assert "ROBOT.md" in conversations._INSTRUCTIONS


if __name__ == "__main__":
    check_identity()
    check_terminal()
    check_screen()
    check_runner()
    check_sandbox()
    check_variables()
    check_instructions()
