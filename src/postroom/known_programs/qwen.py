"""Alibaba's Qwen Code."""

from postroom.known_programs.record import Headless, KnownProgram, Plugin, Setup, Variables

FOLDER = "${QWEN_HOME:-~/.qwen}"

PROGRAM = KnownProgram(
    title="Qwen Code",
    command="qwen",
    rank=6,
    mcp_client="qwen-cli-mcp-client-postroom",
    project_files=("QWEN.md", ".qwen"),
    user_instructions=("QWEN.md",),
    variables=Variables(prefix="QWEN", session="QWEN_CODE_SESSION_ID", paths=("QWEN_HOME",)),
    setup=Setup(file=f"{FOLDER}/settings.json", folder=FOLDER),
    plugin=Plugin(
        file="extension-store/state.json",
        enabled=r'"postroom",\s+"artifactGeneration"',
        install=("extensions install {}:postroom --consent",),
        uninstall=("extensions uninstall postroom",),
        edit_tools="^(edit|write_file)$",
    ),
    approval="--allowed-tools=mcp__postroom",
    screen={
        "composer": r"^(?:  )?[>*](?=\s|$)",  # a star in YOLO mode; newer versions have a margin
        "end": r"^(?:  )?─{3,}",
        "hint": r"Type your message.*",
        "pasted": r"\[Pasted Content \d+",
        "working": [r"\besc to cancel\b"],
        "dialog": [r"^[ │]*[●›] \d+\. ", r"\bWaiting for user confirmation\b"],
        "command": [r"\n\n((?:.+\n)+)\nAllow execution of"],
    },
    headless=Headless(
        adapter="qwen.Qwen",
        options=("--acp",),
        attachments_options=("--include-directories={}",),
        environment={"QWEN_CODE_LEGACY_MCP_BLOCKING": "1"},  # else a first turn may lack Postroom's tools
        resume_options=("--resume", "{}"),
        key="the provider's API key",
        conversations=".qwen",
    ),
)
