"""Anthropic's Claude Code."""

from postroom.known_programs.record import GOOGLE_CLOUD, Headless, KnownProgram, Login, Plugin, Setup, Variables

PROGRAM = KnownProgram(
    title="Claude Code",
    command="claude",
    rank=1,
    mcp_client="claude-code",
    project_files=("CLAUDE.md", "CLAUDE.local.md", ".claude", ".mcp.json"),
    user_instructions=("CLAUDE.md",),
    variables=Variables(
        prefix="CLAUDE",
        session="CLAUDE_CODE_SESSION_ID",
        # A Claude Code that inherits these counts as nested, and saves no transcript.
        child_markers=("CLAUDECODE", "CLAUDE_CODE_CHILD_SESSION"),
        paths=("CLAUDE_CONFIG_DIR",),
        credentials=("CLAUDE_CODE_OAUTH_TOKEN", "ANTHROPIC_CUSTOM_HEADERS"),
        for_service=("CLAUDE_CODE_OAUTH_TOKEN", "CLAUDE_CODE_USE_*", "CLAUDE_CODE_CLIENT_*"),
        clouds={
            "CLAUDE_CODE_USE_BEDROCK": ("AWS_*", "CLAUDE_CODE_SKIP_BEDROCK_AUTH"),
            "CLAUDE_CODE_USE_VERTEX": (
                *GOOGLE_CLOUD,
                "CLOUD_ML_REGION",
                "VERTEX_REGION_*",
                "CLAUDE_CODE_SKIP_VERTEX_AUTH",
            ),
            "CLAUDE_CODE_USE_FOUNDRY": ("AZURE_*", "CLAUDE_CODE_SKIP_FOUNDRY_AUTH"),
        },
    ),
    setup=Setup(file="${CLAUDE_CONFIG_DIR:-~}/.claude.json", folder="${CLAUDE_CONFIG_DIR:-~/.claude}"),
    plugin=Plugin(
        edit_tools="Edit|MultiEdit|Write|NotebookEdit", approval="--allowedTools=mcp__plugin_postroom_postroom"
    ),
    approval="--allowedTools=mcp__postroom",
    screen={
        "processes": ["claude", "claude-code"],
        "composer": r"^(│ )?[❯>](?=\s|$)",
        "end": r"^\s*[╰─━]{3,}",
        "hint": r'Try ".*',
        "pasted": r"\[Pasted text #\d+",
        "working": [r"^[·✢✳✶✻✽✺∗*] \S+…", r"^  (\S.* · )?esc to interrupt\b"],
        "dialog": [
            r"^\s*[│┃]?\s*[❯>]\s*\d+\.\s",
            r"^\s*[│┃]?\s*(Do you want to|Would you like to|Do you trust)\b.*\?",
            r"^(?!\s*Continuing (automatically|shortly)\b).*\b[Ee]sc to (cancel|exit)\b",
            r"\bEnter to (confirm|continue|select)\b",
        ],
        "command": [r"(?s)─\nBash command.*?╌\n(.*?)\n╌", r"─\nTool use\n+(.+)"],
        "error": [
            r"(?m)^(∷ |  ⎿\s+)(?P<message>(API Error|Credit balance|Request timed out|.*\brun /login)"
            r".*(\n {2,5}[^\s/].*)*)",
            # USAGE_LIMIT_ERROR_PREFIXES and ORG_POLICY_LIMIT_PREFIXES of Claude's Agent SDK
            r"(?m)^(∷ |  ⎿\s+)(?P<message>(You.ve (hit|reached) your|You.re out of"
            r"|Your (org is out of|seat type doesn.t|usage allocation has|group.s usage limit)"
            r"|\w+ [\d.]+ requires usage credits|This service is disabled for your org).*(\n {2,5}[^\s/].*)*)",
        ],
        # A command such as /login is no entry.
        "entry": r"^[❯>]\s(?!/)|^[●⏺] |^  ⎿\s+Interrupted|^∷ Automatic continue cancelled",
        "retrying": [r"(?m)^[·✢✳✶✻✽✺∗*] (?P<message>.+) · [Rr]etrying in (?P<wait>.+) · attempt \d"],
    },
    headless=Headless(
        adapter="claude.ClaudeCode",
        resume_options=("--resume", "{}"),
        login=Login(
            arguments=("auth", "login"),
            folder=".claude",
            files=(".credentials.json", ".claude.json"),
            variable="CLAUDE_CONFIG_DIR",
            account_keys=("oauthAccount", "primaryApiKey"),
        ),
        key="ANTHROPIC_API_KEY",
    ),
)
