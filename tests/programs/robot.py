"""Robot, an invented agent program. `test_known_programs.py` copies this file into `known_programs/`."""

from postroom.known_programs.record import Api, Headless, KnownProgram, Login, Plugin, Setup, Variables

FOLDER = "${ROBOT_HOME:-~/.robot}"

PROGRAM = KnownProgram(
    title="Robot",
    command="robot",
    mcp_client="robot-client",
    project_files=("ROBOT.md", ".robot"),
    user_instructions=("ROBOT.md",),
    variables=Variables(
        prefix="ROBOT",
        session="ROBOT_SESSION",
        paths=("ROBOT_HOME",),
        credentials=("ROBOT_HEADERS",),
        for_service=("ROBOT_MODEL", "ROBOT_URL"),
    ),
    setup=Setup(file=f"{FOLDER}/mcp.json", folder=FOLDER),
    plugin=Plugin(edit_tools="edit"),
    approval="--allow=postroom",
    screen={
        "composer": r"^>(?=\s|$)",  # tmux trims the blank after an empty prompt
        "end": r"^─{3,}",
        "pasted": r"\[Pasted",
        "working": [r"esc to stop"],
        "dialog": [r"\(y/n\)"],
    },
    headless=Headless(
        options=("--acp",),
        attachments_options=("--read={}",),
        environment={"ROBOT_UPDATES": "off"},
        resume_options=("--resume", "{}"),
        api=Api(
            name="robot", url="https://api.robot.invalid", url_variable="ROBOT_URL", key_variables=("ROBOT_API_KEY",)
        ),
        login=Login(
            arguments=("login",),
            folder=".robot",
            files=("login.json",),
            variable="ROBOT_HOME",
            urls=("https://login.robot.invalid",),
        ),
        key="ROBOT_API_KEY",
    ),
)
