"""What `postroom team start` refuses, before it makes anything."""

import shutil
import sys

import pytest
from click.testing import CliRunner

from postroom.cli.team import team
from postroom.cli.team_options import GivenOptions, choose_options
from postroom.errors import PostroomError
from terminal.checker.support import make_shop

NEEDED = ("git", "sh")


@pytest.fixture(scope="module")
def clone(tmp_path_factory):
    return make_shop(tmp_path_factory.mktemp("refusals") / "shop")


@pytest.fixture
def refuse(clone, tmp_path, monkeypatch):
    """Return the error and the output of a start on a machine that has only these programs."""

    def refuse(*words, programs=("claude", "tmux"), folder=clone):
        (tmp_path / "bin").mkdir()
        for name in (*NEEDED, *programs):
            (tmp_path / "bin" / name).symlink_to(shutil.which(name if name in NEEDED else "false"))
        monkeypatch.setenv("PATH", str(tmp_path / "bin"))
        monkeypatch.setenv("POSTROOM_DATA", str(tmp_path / "data"))
        monkeypatch.setattr(sys, "argv", ["postroom", "team", "start", *words])
        monkeypatch.chdir(folder)
        result = CliRunner().invoke(team, ["start", *words])
        assert isinstance(result.exception, PostroomError), result.output
        assert not (tmp_path / "data").exists()
        assert list(clone.parent.iterdir()) == [clone]
        return f"{result.exception}\n{result.exception.hint}\n{result.output}"

    return refuse


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (["--yes", "--check", "nosuchtest -q"], "the check `nosuchtest -q` does not work: there is no program"),
        (["--yes", "--check", "true", "--worker", "nosuchagent --fast"], "there is no program nosuchagent"),
        (["--yes", "--check", "true", "--lead", "claude 'open"], "--lead cannot be read: no closing quotation"),
        (["--yes", "--check", "true", *["--worker", "claude"] * 9], "at most 8 workers"),
        (["--yes", "--check", "true &&"], "the shell cannot read --check"),
        (["--yes", "--check", "true", "--env", "PORT={prot}"], "unknown placeholder {prot}"),
        (["--yes", "--check", "true", "--prepare", "dropdb shop", "--no-sandbox"], "{name}"),
        (["--yes", "--check", "true"], "bubblewrap is not installed" if sys.platform == "linux" else "needs Linux"),
        (["--yes", "--check", "true", "--allow", "80"], "must be 1024 or higher"),
        (["--yes", "--check", "true", " "], "the task is empty"),
        (["--yes", "--check", "true", "x" * 60_001], "at most 60,000 bytes"),
        (["--yes"], "a new team needs --check"),
        (["--check", "true", "--no-sandbox", "-y is no option here"], "postroom team start --yes --check true"),
    ],
    ids=lambda value: value[:20] if isinstance(value, str) else "",
)
def test_what_cannot_work_is_refused(refuse, words, expected):
    assert expected in refuse(*words)


def test_a_folder_without_git_is_refused(refuse, tmp_path):
    assert "a team needs git" in refuse("--yes", "--check", "true", folder=tmp_path)


def test_without_an_agent_program_it_names_some(refuse):
    assert "no agent program on the PATH, such as claude" in refuse("--yes", "--check", "true", programs=["tmux"])


def test_it_does_not_choose_among_several_programs_unasked(refuse):
    error = refuse("--yes", "--check", "true", programs=["claude", "codex", "tmux"])
    assert "several agent programs are installed: claude, codex" in error


def test_without_tmux_it_prints_the_commands(refuse):
    error = refuse(
        "--yes", "--check", "true a", "--worker", "codex -m small", "--no-sandbox", programs=["claude", "codex"]
    )
    assert "install tmux" in error
    assert "postroom run --name lead --queue inbox --worktree --check 'true a' --no-sandbox -- codex\n" in error
    assert "postroom run --name ann --queue inbox --worktree --check 'true a' --no-sandbox -- codex -m small\n" in error


def test_a_team_remembers_what_is_allowed_until_the_list_is_replaced():
    def choose(earlier, **given):
        options = GivenOptions(lead="sh", workers=["sh"], check="true", env=[], prepare=None, **given)
        return choose_options(options, earlier, None, may_ask=False)

    first = choose(None, allow=["localhost:6379"], no_sandbox=True)
    assert choose(first) == first
    assert first.allow == ["6379"]
    cleared = choose(first, allow=[""], no_sandbox=False)
    assert cleared.allow == []
    assert not cleared.no_sandbox
