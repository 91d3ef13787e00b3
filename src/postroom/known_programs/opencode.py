"""opencode."""

from postroom.known_programs.record import Headless, KnownProgram, Login, Setup, Variables

FOLDER = "${XDG_CONFIG_HOME:-~/.config}/opencode"

PROGRAM = KnownProgram(
    title="opencode",
    command="opencode",
    rank=3,
    mcp_client="opencode",
    project_files=("AGENTS.md", "CONTEXT.md", ".agents", ".opencode", "opencode.json", "opencode.jsonc"),
    user_instructions=("AGENTS.md",),
    variables=Variables(
        prefix="OPENCODE",
        session="OPENCODE_SESSION_ID",
        paths=("OPENCODE_CONFIG", "OPENCODE_CONFIG_DIR"),
        credentials=("OPENCODE_AUTH_CONTENT", "OPENCODE_CONFIG_CONTENT"),
        for_service=("OPENCODE_CONFIG*",),
    ),
    setup=Setup(file=f"{FOLDER}/opencode.json", folder=FOLDER, key="mcp", has_local_entries=True, script="opencode.js"),
    screen={
        "submit_delay_s": 0,
        "composer": r"^\s*┃",
        "end": r"^\s*(┃\s+\S.*\s·\s|╹▀)",
        "hint": r"Ask anything….*|\s{8,}\S.*",
        "pasted": r"\[Pasted ~?\d+ lines",
        "working": [r"\besc\s+(again to\s+)?interrupt\b"],
        "dialog": [
            r"\bPermission required\b",
            r"\bAllow once\b.*\bReject\b",
            r"\besc\s+(dismiss|close)\b",
            r"^\s*(┃\s*)?△",
        ],
        "command": [r"(?s)△ Permission required.*?\n\$ (.*?)(?: {8}|\n\n|\nAllow once)"],
        # A box above the last turn's footer. An interrupted prompt has the same box, but not the footer's muted colour.
        "error": [r"(?m)^(?P<message>(  ┃  \S.*\n)+)  ┃.*\n.*\n +▣ (?!.*\binterrupted\b)(?![\s\S]*^(  ┃| +▣))"],
        "error_style": r"┃(?:\x1b\[[\d;]*m| )*\x1b\[([39][\d;]+)m[^\x1b\s].*\n.*┃.*\n.*\n.*▣.*\x1b\[\1m ?·[^▣]*\Z",
        "retrying": [r"╹▀.*\n +\S+ (?P<message>\S.*?) \[retrying(?: in (?P<wait>[^\]\n]*))?"],
    },
    headless=Headless(
        adapter="opencode.Opencode",
        resume_options=("--session", "{}"),
        login=Login(
            arguments=("auth", "login"),
            folder=".local/share/opencode",
            files=("auth.json",),
            variable="XDG_DATA_HOME",
            subfolder="opencode",
        ),
        key="the provider's API key",
        other_folders=(".config/opencode", ".local/state/opencode", ".opencode", ".agents", ".claude"),
    ),
)
