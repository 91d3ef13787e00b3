"""Whoever types what the README and the guides show, in that order, sees what they show."""

import os
import re
import subprocess
import sys
import time
from pathlib import Path

import pytest

import reference_settings
from patience import PATIENCE_S
from postgres import find_programs
from processes import free_port
from requirements import require

ROOT = Path(__file__).parents[2]
PAGES = [page for page in (ROOT / "README.md", *sorted(ROOT.glob("docs/*/*.md"))) if "```console" in page.read_text()]
SELF_CONTAINED = ("README.md", "agents.md")
"""The pages that begin on a new machine. The others may assume a daemon."""


class Desk:
    """Somebody at terminals in tmux, with a home that has nothing but the project `shop`."""

    def __init__(self, home: Path) -> None:
        self.home = home
        self.terminal = ""
        for folder in ("bin", "agent", "shop"):
            (home / folder).mkdir()
        (home / "agent/claude").symlink_to(ROOT / "tests/standins/agent_tui.py")
        (home / "bin/claude").symlink_to(ROOT / "tests/standins/claude.sh")
        (home / "bin/codex").symlink_to("/bin/true")
        self.programs = f"{home / 'bin'}:{Path(sys.executable).parent}"
        path = f"{self.programs}:{os.environ['PATH']}"
        self.environment = {"HOME": str(home), "PATH": path, "LC_ALL": "C.UTF-8", "TERM": "screen", "PAGER": "cat"}
        commit = "git init -q; git -c user.name=ann -c user.email=ann@shop commit -q --allow-empty -m first"
        subprocess.run(commit, shell=True, cwd=home / "shop", env=self.environment, check=True)

    def tmux(self, *words: str) -> str:
        command = ["tmux", "-u", "-f", "/dev/null", "-S", str(self.home / "tmux"), *words]
        return subprocess.check_output(command, env=self.environment, text=True, timeout=PATIENCE_S).strip()

    def read(self) -> str:
        """Return what this terminal has shown, without colours."""
        log = self.home / self.terminal
        return re.sub(r"\x1b\[[\d;?]*[A-Za-z]|\r", "", log.read_text(errors="replace") if log.is_file() else "")

    def type(self, command: str, expected: str) -> None:
        """Type a command and compare its output. After one that stays, like the daemon, go on in another terminal."""
        if not self.read().endswith("$ "):
            shell = f"read _; cd {self.home}/shop; PS1='$ ' exec bash --noprofile --norc --noediting"
            self.terminal = self.tmux("new-session", "-d", "-x", "80", "-P", "-F", "#{pane_id}", shell)
            self.tmux("pipe-pane", "-t", self.terminal, f"cat > {self.home}/{self.terminal}")
            self.tmux("send-keys", "-t", self.terminal, "Enter")
        while not self.read().endswith("$ "):
            time.sleep(0.02)
        before, output, changed_at = len(self.read()), "", time.monotonic()
        self.tmux("send-keys", "-t", self.terminal, "-l", f"{command}\n")
        while time.monotonic() < changed_at + 20:
            time.sleep(0.02)
            if output != (output := self.read()[before:].partition("\n")[2]):
                changed_at = time.monotonic()
            has_ended = f"\n{output}".endswith("\n$ ")
            is_quiet = expected and time.monotonic() > changed_at + 1
            if (has_ended and fit(expected, output[:-2])) or (is_quiet and fit(f"{expected.strip()}…", output)):
                return
            if has_ended:
                break
        pytest.fail(f"$ {command}\n{output}\n--- but the page shows:\n{expected}")


def fit(expected: str, output: str) -> bool:
    """Compare an output with a page, where … stands for anything, and next steps and spaces may be left out."""
    texts = [re.sub(r"^  next: .*\n?", "", text, flags=re.MULTILINE).strip() for text in (expected, output)]
    expected, output = ("\n".join(" ".join(line.split()) for line in text.splitlines()) for text in texts)
    return re.fullmatch(re.escape(expected).replace("…", ".*"), output, re.DOTALL) is not None


@pytest.mark.journey
@pytest.mark.matrix
@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.stem)
def test_a_page_shows_what_happens(
    page: Path, tmp_path_factory: pytest.TempPathFactory, request: pytest.FixtureRequest
) -> None:
    text = page.read_text().replace("sleep 8h", "until postroom runner runs | grep -q done; do sleep 1; done")
    for program in ("tmux", "git", *(["curl"] if "$ curl" in text else [])):
        require(program)
    home = tmp_path_factory.mktemp("home")
    desk = Desk(home)
    for port, setting in {"7373": "POSTROOM_PORT", "7374": "POSTROOM_HOOKS_PORT"}.items():
        desk.environment[setting] = str(free_port())
        text = text.replace(port, desk.environment[setting])
    if "postgresql:///" in text:
        server = request.getfixturevalue("postgres")
        desk.environment |= {"PGHOST": server.partition("host=")[2], "PGUSER": "postgres"}
        desk.environment["PATH"] = f"{desk.programs}:{find_programs()}:{os.environ['PATH']}"
    try:
        if page.name not in SELF_CONTAINED and "$ postroom serve" not in text:
            desk.type("postroom serve", "Postroom listens")
        for file, block in re.findall(r"^```\w+ ?(\S*)\n(.*?)^```$", text, re.MULTILINE | re.DOTALL):
            if file:
                file = file.replace("~", str(home))
                Path(file).parent.mkdir(mode=0o700, parents=True, exist_ok=True)
                with open(file, "a") as saved:
                    saved.write(block)
                time.sleep(1.5 if "toml" in file else 0)  # the daemon looks at its settings each second
            for command, expected in re.findall(r"^\$ (.*)\n((?:(?!\$ ).*\n)*)", block, re.MULTILINE):
                desk.type(command, expected)
    finally:
        desk.tmux("kill-server")
        if page.name in SELF_CONTAINED:
            subprocess.run(["postroom", "serve", "--stop"], env=desk.environment, timeout=PATIENCE_S, check=True)


def prose(page):
    return re.sub(r"^```.*?^```$", "", page.read_text(), flags=re.MULTILINE | re.DOTALL)


def anchors(page):
    """Return the anchors that GitHub gives to a page's headings."""
    headings = re.findall(r"^#+ (.*)", prose(page), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", each.lower()).replace(" ", "-") for each in headings}


def test_links_lead_somewhere() -> None:
    broken, linked = [], set()
    for page in [*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")]:
        for link in re.findall(r"\]\(([^):]+)\)", re.sub(r"`[^`\n]*`", "", prose(page))):
            file, _, anchor = link.partition("#")
            target = (page.parent / file).resolve() if file else page
            if not target.exists() or (anchor and anchor not in anchors(target)):
                broken.append(f"{page.relative_to(ROOT)}: {link}")
            elif page == ROOT / "docs/README.md":
                linked.add(target)
    assert broken == []
    assert set(ROOT.glob("docs/*/*.md")) - linked == set(), "the index lacks a page"


def test_the_settings_reference_begins_with_the_common_settings_and_describes_each_once() -> None:
    page = reference_settings.render()
    assert page.startswith("## Common settings")
    assert page.count("Ignored files or folders") == 1
    assert page.index("`runner.copy`") < page.index("## `postroom.toml`")
    assert page.index("`init` owns") < page.index("`from_ci`") < page.index("## `[[runner.fallback]]`")


@pytest.mark.parametrize("names", ["COMMON", "FOUND_BY_INIT"])
def test_the_settings_reference_refuses_a_name_that_is_no_setting(names: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reference_settings, names, ["runner.renamed"])
    with pytest.raises(SystemExit, match=r"do not exist: runner\.renamed"):
        reference_settings.render()
