"""GitHub's Copilot CLI."""

from postroom.known_programs.record import Headless, KnownProgram, Plugin, Setup, Variables

FOLDER = "${COPILOT_HOME:-~/.copilot}"
_IN_GITHUB_FOLDER = ("agents", "copilot", "copilot-instructions.md", "hooks", "instructions", "mcp.json", "skills")

PROGRAM = KnownProgram(
    title="Copilot CLI",
    command="copilot",
    rank=5,
    mcp_client="copilot-cli",
    project_files=tuple(f".github/{name}" for name in _IN_GITHUB_FOLDER),
    user_instructions=("copilot-instructions.md",),
    variables=Variables(
        prefix="COPILOT",
        session="COPILOT_AGENT_SESSION_ID",
        paths=("COPILOT_HOME",),
        credentials=("COPILOT_GITHUB_TOKEN", "COPILOT_PROVIDER_HEADERS"),
        for_service=("COPILOT_MODEL", "COPILOT_OFFLINE", "COPILOT_PROVIDER_*"),
    ),
    setup=Setup(file=f"{FOLDER}/mcp-config.json", folder=FOLDER),
    plugin=Plugin(has_flat_output=True),
    approval="--allow-tool=postroom",
    screen={
        "composer": r"^❯(?=\s|$)",
        "end": r"^─{3,}",
        "pasted": r"\[Paste #\d+",
        "working": [r"^ \S Working\b"],
        "dialog": [r"^[ │]*❯ \d+\. ", r"\benter to select\b"],
        "command": [r"╮\n([^╮╰]+)╰─+╯\n+Do you want to run"],
    },
    headless=Headless(
        adapter="copilot.Copilot",
        options=("--acp", "--no-auto-update", "--disable-builtin-mcps"),  # GitHub's server would act as the user
        attachments_options=("--add-dir={}",),
        resume_options=("--resume={}", "--no-auto-update", "--disable-builtin-mcps"),
        key="COPILOT_GITHUB_TOKEN in the runner's environment",
        conversations=".copilot",
        other_folders=(".agents", ".claude"),
    ),
)
