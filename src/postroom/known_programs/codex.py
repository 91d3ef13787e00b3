"""OpenAI's Codex CLI."""

from postroom.known_programs.record import Headless, KnownProgram, Login, Plugin, Setup, Variables

FOLDER = "${CODEX_HOME:-~/.codex}"

PROGRAM = KnownProgram(
    title="Codex",
    command="codex",
    rank=2,
    mcp_client="codex-mcp-client",
    project_files=("AGENTS.md", "AGENTS.override.md", ".agents", ".codex"),
    user_instructions=("AGENTS.md", "AGENTS.override.md"),
    variables=Variables(
        prefix="CODEX", session="CODEX_THREAD_ID", paths=("CODEX_HOME",), for_service=("CODEX_CA_CERTIFICATE",)
    ),
    setup=Setup(file=f"{FOLDER}/config.toml", folder=FOLDER, key="mcp_servers"),
    plugin=Plugin(
        file="config.toml",
        enabled=r'"postroom@postroom"\]\s+enabled\s*=\s*true',
        install=("plugin marketplace add {}", "plugin add postroom@postroom"),
        uninstall=("plugin remove postroom@postroom", "plugin marketplace remove postroom"),
        edit_tools="apply_patch|Bash",  # it also takes `apply_patch` as a shell command
        server_fields={"env_vars": ["POSTROOM_URL", "POSTROOM_TOKEN", "TMUX", "TMUX_PANE"]},
    ),
    # At a usage limit it would offer a cheaper model, and get no message until a person has answered.
    terminal_options=("--config=notice.hide_rate_limit_model_nudge=true",),
    screen={
        "submit_delay_s": 0.15,  # for 0.12 s after a burst of keys, Enter is a line break
        "composer": r"^›(?=\s|$)",
        "end": r"^\s{2}\S.*·|^\s*[╰─━]{3,}|\? for shortcuts|\bcontext left\b",
        "pasted": r"\[Pasted Content \d+",
        "working": [r"^[•◦·] .*\besc to interrupt\b"],
        "dialog": [
            r"^› \d+\. ",
            r"^\s*(Would you like to|Allow command|Do you trust)\b.*\?",
            r"\b[Pp]ress enter to (confirm|continue)\b",
            r"\besc to (cancel|go back)\b",
        ],
        "command": [r"(?s)Would you like to run the following command\?.*?\n\$ (.*?)\n+(?:› )?1\. "],
        "error": [r"(?m)^■ (?!Conversation interrupted)(?P<message>.+(\n[^\s─›].*)*)"],
        "entry": r"^› (?!\d+\. |/)|^• (?!Model changed)|^■ Conversation interrupted",
        "retrying": [r"(?m)^[•◦·] Reconnecting.*\besc to interrupt\b.*\n  └ (?P<message>.+)"],
    },
    headless=Headless(
        adapter="codex.Codex",
        resume_options=("resume", "{}"),
        login=Login(
            arguments=("login", "-c", 'cli_auth_credentials_store="file"'),
            folder=".codex",
            files=("auth.json",),
            variable="CODEX_HOME",
            locks=("auth.lock",),
        ),
        key="CODEX_API_KEY",
    ),
)
