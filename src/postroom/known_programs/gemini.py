"""Google's Gemini CLI."""

from postroom.known_programs.record import GOOGLE_CLOUD, Api, Headless, KnownProgram, Login, Setup, Variables

FOLDER = "${GEMINI_CLI_HOME:-~}/.gemini"
API = Api(
    name="google",
    url="https://generativelanguage.googleapis.com",
    url_variable="GOOGLE_GEMINI_BASE_URL",
    key_variables=("GEMINI_API_KEY",),
)
LOGIN = Login(
    arguments=(),
    folder=".gemini",
    files=("oauth_creds.json", "google_accounts.json"),
    variable="GEMINI_CLI_HOME",
    subfolder=".gemini",
    account_keys=("active", "old"),
    urls=("https://cloudcode-pa.googleapis.com", "https://oauth2.googleapis.com", "https://www.googleapis.com"),
)

PROGRAM = KnownProgram(
    title="Gemini CLI",
    command="gemini",
    rank=4,
    mcp_client="gemini-cli-mcp-client",
    project_files=("GEMINI.md", ".gemini"),
    user_instructions=("GEMINI.md",),
    variables=Variables(
        prefix="GEMINI",
        session="GEMINI_SESSION_ID",
        paths=("GEMINI_CLI_HOME",),
        for_service=("GEMINI_MODEL", "GOOGLE_GEMINI_BASE_URL", "GOOGLE_GENAI_*", "GOOGLE_CLOUD_PROJECT*"),
        clouds={"GOOGLE_GENAI_USE_VERTEXAI": (*GOOGLE_CLOUD, "GOOGLE_VERTEX_BASE_URL")},
    ),
    setup=Setup(file=f"{FOLDER}/settings.json", folder=FOLDER),
    screen={
        "composer": r"^ [>*] ",  # a star in YOLO mode
        "end": r"^\s*$",
        "hint": r"Type your message.*",
        "pasted": r"\[Pasted Text: \d+ lines",
        "working": [r"^ ?[⠋⠙⠹⠸⠼⠴⠦⠧⠇⠏] .*\besc to cancel\b"],
        "dialog": [r"^[ │]*● \d+\. ", r"\bWaiting for user confirmation\b"],
    },
    headless=Headless(
        adapter="gemini.Gemini",
        options=("--acp", "--skip-trust"),
        attachments_options=("--include-directories", "{}"),
        environment={"GEMINI_CLI_NO_RELAUNCH": "true"},
        resume_options=("--resume", "{}", "--skip-trust"),
        api=API,
        login=LOGIN,
        key="GEMINI_API_KEY",
    ),
)
