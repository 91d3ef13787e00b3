"""How the screens of agent programs are read: who waits, who works, who asks, and what is typed and not sent."""

from pathlib import Path

import pytest

from postroom.known_programs.record import ScreenPatterns
from postroom.mail.delivery.programs import Program, load_programs
from postroom.programs.trouble import find_kind

RULE = "─" * 40
CLAUDE = f"\n{RULE}\n❯ %s\n{RULE}\n  ⏸ manual mode on"
QWEN = f"%s\n{RULE}\n> %s\n{RULE}\n  shop"
COPILOT = f" ~/shop\n{RULE}\n❯ %s\n{RULE}\n %s"
GEMINI = "%s\n Shift+Tab to accept edits\n\n > %s\n\n workspace (/directory)"
OPENCODE = "  ┃\n  ┃  %s\n  ┃\n  ┃  Build · stand-in here\n  ╹▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀\n"
FREE, WORKS, NOT_READY = "free", "works", "not ready"


@pytest.mark.parametrize(
    ("program", "screen", "expected"),
    [
        ("Claude Code", "● Done." + CLAUDE % "", FREE),
        ("Claude Code", "● Done." + CLAUDE % '\x1b[2mTry "edit app.py"\x1b[0m', FREE),
        ("Claude Code", CLAUDE % "\x1b[7mS\x1b[0;2m\x1b[39m\x1b[49mend a message to try again\x1b[0m", FREE),
        ("Copilot CLI", COPILOT % ("\x1b[7mA\x1b[27m\x1b[2m hint\x1b[22m", ""), FREE),
        ("Claude Code", CLAUDE % "\x1b[7mS\x1b[0mend it", "typed: Send it"),
        ("Claude Code", CLAUDE % "\x1b[7my\x1b[0;2m", "typed: y"),
        ("Claude Code", CLAUDE % "/re\x1b[7mv\x1b[0;2miew\x1b[0m", "typed: /re"),
        ("Claude Code", "● Done." + CLAUDE % "\x1b[38;5;2mgreen\x1b[39m", "typed: green"),
        ("Claude Code", "❯ earlier words\n● Yes." + CLAUDE % "half a\n  > though", "typed: half a\n> though"),
        ("Claude Code", "❯ earlier words\n● Yes." + CLAUDE % "half a\n  b\n  >", "typed: half a\nb\n>"),
        ("Claude Code", "╭────╮\n│ > fix the │\n│ build     │\n╰────╯", "typed: fix the\nbuild"),
        ("Claude Code", "✻ Brewed for 1s · done 5:43 PM" + CLAUDE % "", FREE),
        ("Claude Code", "✻ Simmering… (12s · ↑ 1.2k tokens)" + CLAUDE % "", WORKS),
        ("Claude Code", "Hm" + CLAUDE % "" + " · esc to interrupt", WORKS),
        ("Claude Code", "● The words esc to interrupt stop it." + CLAUDE % "", FREE),
        (
            "Claude Code",
            "● rm\n Do you want to proceed?\n ❯ 1. Yes\n   2. No\n\n Esc to cancel",
            "asks: Do you want to proceed?",
        ),
        ("Claude Code", " ❯ No, exit\n   Yes, I trust this folder\n\n Enter to confirm", "asks: Enter to confirm"),
        ("Claude Code", "❯ hello\n  Do you want to proceed?\n  > 1. Yes\n● No." + CLAUDE % "", FREE),
        ("Claude Code", CLAUDE % "" + "\n    Continuing automatically at 10:16am · esc to cancel", FREE),
        ("Claude Code", "Loading", NOT_READY),
        ("Codex", "• Ready.\n\n› \x1b[2mAsk Codex to do anything\x1b[0m\n\n  gpt-5 · ~/src", FREE),
        ("Codex", "• Ready.\n\n› write the te\n\n  gpt-5 · ~/src", "typed: write the te"),
        ("Codex", "◦ Working (3s • esc to interrupt)\n\n› \x1b[2mAsk\x1b[0m\n\n  ? for shortcuts", WORKS),
        (
            "Codex",
            "  Would you like to run this?\n\n› 1. Yes\n  2. No\n\n  Press enter to confirm",
            "asks: Would you like to run this?",
        ),
        ("Gemini CLI", GEMINI % ("", "  Type your message or @path/to/file"), FREE),
        ("Gemini CLI", GEMINI % ("", "half a thought"), "typed: half a thought"),
        ("Gemini CLI", GEMINI % (" ⠋ Thinking... (esc to cancel, 1s)", ""), WORKS),
        ("Qwen Code", QWEN % ("", "  Type your message or @path/to/file"), FREE),
        ("Qwen Code", f"  {RULE}\n  *   Type your message or @path/to/file\n  {RULE}\n  shop", FREE),
        ("Qwen Code", QWEN % ("  .. Summoning gremlins... (1s · esc to cancel)", ""), WORKS),
        ("Qwen Code", "  Allow execution of: 'touch'?   █\n\n  › 1. Yes   █", "asks: Allow execution of: 'touch'?"),
        ("Copilot CLI", COPILOT % ("", "Interactive · / commands"), FREE),
        ("Copilot CLI", COPILOT % ("", "◎ Working esc esc edit prompt"), WORKS),
        ("Copilot CLI", "│ Do you want to run it?  │\n│ ❯ 1. Yes  │", "asks: Do you want to run it?"),
        ("opencode", OPENCODE % 'Ask anything… "What is the tech stack?"', FREE),
        ("opencode", "  ┃\n  ┃  my own words\n  ┃\n\n     Done.\n\n" + OPENCODE % "", FREE),
        ("opencode", OPENCODE % f"{' ' * 40}Context 2 tokens", FREE),
        ("opencode", OPENCODE % "second draft", "typed: second draft"),
        ("opencode", OPENCODE % "" + "   ⬝⬝⬝⬝  esc interrupt     ctrl+p commands", WORKS),
        (
            "opencode",
            "  ┃  △ Permission required\n  ┃  $ ls\n  ┃  Allow once   Reject",
            "asks: △ Permission required `ls`",
        ),
        (
            "Claude Code",
            f"{RULE}\n Bash command\n Tidy\n\n╌╌╌\n rm -r\n build\n╌╌╌\n\n Do you want to proceed?\n ❯ 1. Yes",
            "asks: Do you want to proceed? `rm -r build`",
        ),
        (
            "Claude Code",
            f"{RULE}\n Tool use\n wiki — Search\n╌╌╌\n\n Do you want to proceed?\n ❯ 1. Yes",
            "asks: Do you want to proceed? `wiki — Search`",
        ),
        (
            "Codex",
            "  Would you like to run the following command?\n\n  Reason: May I?\n\n  $ rm -r build\n\n› 1. Yes",
            "asks: Would you like to run the following command? `rm -r build`",
        ),
        (
            "opencode",
            "  ┃  △ Permission required\n  ┃  $ API_TOKEN=hunter22 psql postgres://me:s3cret!@db\n  ┃  Allow once",
            "asks: △ Permission required `API_TOKEN=[redacted] psql postgres://me:[redacted]@db`",
        ),
        (
            "Qwen Code",
            f"  ? Shell\n\n   rm {'x' * 300}\n\n   Allow execution of: 'rm'?\n\n   › 1. Yes",
            f"asks: Allow execution of: 'rm'? `rm {'x' * 197}…`",
        ),
        (
            "Copilot CLI",
            "│ ╭────╮ │\n│ │ ls │ │\n│ ╰────╯ │\n│ Do you want to run it? │\n│ ❯ 1. Yes │",
            "asks: Do you want to run it? `ls`",
        ),
    ],
)
def test_what_a_screen_tells(tmp_path: Path, program: str, screen: str, expected: str) -> None:
    [rules] = [rules for rules in load_programs(tmp_path / "none") if rules.title == program]
    seen = rules.read(screen)
    states = {f"asks: {seen.question}": seen.question, WORKS: seen.working, NOT_READY: seen.draft is None}
    states |= {f"typed: {seen.draft}": seen.draft, FREE: True}
    assert next(state for state, applies in states.items() if applies) == expected


LIMIT = "You've hit your 5-hour limit · resets 10:16am (UTC)"
CLAUDE_LIMIT = f"❯ Hello\n  ⎿ \xa0{LIMIT}\n     /upgrade to increase your usage limit.\n\n"
CODEX = f"\n\n{RULE}\n› \x1b[2mAsk Codex to do anything\x1b[0m\n{RULE}\n  gpt-5 · ~/src"
CODEX_LIMIT = "› Hello\n\n■ You’ve hit your usage limit. Buy credits or\ntry again at 10:16 AM."
CODEX_ERROR = "You’ve hit your usage limit. Buy credits or try again at 10:16 AM."
BOX = "  ┃\n  ┃\x1b[38;5;15m  \x1b[38;5;%dmToo many requests\x1b[38;5;15m          0 tokens\n  ┃\n\n"
MUTED, PLAIN = 8, 255
FOOTER = "     ▣  \x1b[38;5;255mBuild\x1b[38;5;8m · stand-in\x1b[38;5;15m\n\n"


@pytest.mark.parametrize(
    ("program", "screen", "expected"),
    [
        ("Claude Code", CLAUDE_LIMIT + CLAUDE % "", LIMIT),
        ("Claude Code", CLAUDE_LIMIT + CLAUDE % "half a thought", LIMIT),
        ("Claude Code", CLAUDE_LIMIT + "❯ /login\n  ⎿  Login successful" + CLAUDE % "", LIMIT),
        ("Claude Code", CLAUDE_LIMIT + "  What do you want to do?\n  ❯ 1. Stop and wait for limit to reset", LIMIT),
        ("Claude Code", "∷ API Error: 503 Check your\n  gateway." + CLAUDE % "", "API Error: 503 Check your gateway."),
        ("Claude Code", "∷ Please run /login · API Error: 401" + CLAUDE % "", "Please run /login · API Error: 401"),
        ("Claude Code", "✻ 429 Too many · retrying in 6s · attempt 6/10" + CLAUDE % "", "429 Too many, retried"),
        ("Claude Code", CLAUDE_LIMIT + "● It is done." + CLAUDE % "", None),
        ("Claude Code", CLAUDE_LIMIT + "❯ Go on" + CLAUDE % "", None),
        ("Claude Code", CLAUDE_LIMIT + "∷ Automatic continue cancelled" + CLAUDE % "", None),
        ("Claude Code", f"● {LIMIT}\n  API Error: 429 usage limit reached" + CLAUDE % "", None),
        ("Claude Code", "● Bash(curl)\n  ⎿  API Error: 429\n✻ Simmering… (12s)" + CLAUDE % "", None),
        ("Claude Code", "● Bash(curl)\n  ⎿  API Error: 429\n  ⎿  Interrupted · What should I do?" + CLAUDE % "", None),
        ("Codex", CODEX_LIMIT + CODEX, CODEX_ERROR),
        ("Codex", "› Hello\n\n■ You hit your spend cap." + CODEX, "You hit your spend cap."),
        ("Codex", "› Hello\n\n■ Codex ran out of room in\nthe window." + CODEX, "Codex ran out of room in the window."),
        ("Claude Code", "❯ Hello\n  ⎿  You've used 90% of your weekly limit" + CLAUDE % "", None),
        ("Codex", CODEX_LIMIT + "\n\n  Switch to luna?\n\n› 1. Switch\n  2. Keep current model", CODEX_ERROR),
        ("Codex", "◦ Reconnecting... 5/5 (23s • esc to interrupt)\n  └ status 503" + CODEX, "status 503, retried"),
        ("Codex", CODEX_LIMIT + "\n\n› Go on\n\n• It is done." + CODEX, None),
        ("Codex", "• ■ You’ve hit your usage limit.\n  ■ status 429" + CODEX, None),
        ("Codex", "› Hello\n\n■ Conversation interrupted - use /feedback if something went wrong" + CODEX, None),
        ("opencode", BOX % MUTED + FOOTER + OPENCODE % "", "Too many requests"),
        ("opencode", OPENCODE % "" + "   ■■⬝⬝ Usage limit [retrying in 1h 59m attem", "Usage limit, retried"),
        ("opencode", BOX % PLAIN + FOOTER + OPENCODE % "", None),
        ("opencode", BOX % MUTED + FOOTER + BOX % PLAIN + OPENCODE % "", None),
        ("opencode", BOX % MUTED + FOOTER + BOX % PLAIN + "     Usage limit\n\n" + FOOTER + OPENCODE % "", None),
    ],
)
def test_only_the_programs_own_error_at_the_end_of_the_conversation_counts(tmp_path, program, screen, expected):
    [rules] = [rules for rules in load_programs(tmp_path / "none") if rules.title == program]
    error = rules.read(screen).error
    if error and error.is_retried:
        assert f"{error.message}, retried" == expected
    else:
        assert (error and error.message) == expected


@pytest.mark.parametrize(
    "message",
    [  # USAGE_LIMIT_ERROR_PREFIXES of Claude's Agent SDK 0.3.362
        "You've hit your monthly budget",
        "You've reached your Fable 5 limit",
        "You're out of usage credits",
        "Your org is out of usage · add funds to continue",
        "Your org is out of usage · contact your admin",
        "Your seat type doesn't include usage credits",
        "Your seat type doesn't include usage",
        "Your usage allocation has been disabled by your admin",
        "Your group's usage limit is set to $0",
        "Fable 5 requires usage credits",
        "You're out of extra usage",
        "Your seat type doesn't include extra usage",
    ],
)
def test_each_of_claudes_limits_is_seen_and_known_as_one(tmp_path, message):
    [rules] = [rules for rules in load_programs(tmp_path / "none") if rules.title == "Claude Code"]
    assert rules.read(f"❯ Hello\n  ⎿ \xa0{message}\n" + CLAUDE % "").error.message == message
    assert find_kind(message) == "usage_limit"


def test_users_may_add_and_replace_programs(tmp_path: Path) -> None:
    file = tmp_path / "programs.toml"
    table = "title = 'x'\nprocesses = ['{0}']\ncomposer = '^>'\nend = '^$'\npasted = 'x'\nworking = []\ndialog = []\n"
    file.write_text("[claude]\nsubmit = 'C-m'\n" + table.format("claude") + "[aider]\n" + table.format("aider"))
    submit = {name: program.submit for program in load_programs(file) for name in program.processes}
    assert (submit["claude"], submit["aider"], submit["codex"]) == ("C-m", "Enter", "Enter")
    for change, mistake in [
        (("'C-m'", "'Enter; kill-server'"), "claude.submit: .* does not match"),
        (("'^>'", "'('"), "claude.composer: Input should be a valid regular expression"),
        (("submit", "sumbit"), "claude.sumbit: there is no such field"),
        (("[claude]", "[claude"), "programs.toml: "),
    ]:
        file.write_text(f"[claude]\nsubmit = 'C-m'\n{table}".replace(*change))
        with pytest.raises(ValueError, match=mistake):
            load_programs(file)


def test_the_page_about_messages_describes_a_program(tmp_path: Path) -> None:
    page = (Path(__file__).parents[3] / "docs/mail/guide.md").read_text()
    (tmp_path / "programs.toml").write_text(page.partition("```toml\n")[2].partition("```")[0])
    [robot] = [program for program in load_programs(tmp_path / "programs.toml") if program.title == "Robot"]
    assert robot.read(f"hi\n{RULE}\n> Type your message\n{RULE}").draft == ""
    assert robot.read("Delete it? (y/n)").question == "Delete it? (y/n)"


def test_a_known_program_has_the_keys_of_a_users_own():
    required = {name for name, field in Program.model_fields.items() if field.is_required()}
    assert set(ScreenPatterns.__annotations__) == set(Program.model_fields) - {"title"}
    assert ScreenPatterns.__required_keys__ == required - {"title", "processes"}  # the record supplies these
