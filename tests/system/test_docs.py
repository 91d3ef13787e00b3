"""Whoever types what the README and the guides show, in that order, sees what they show."""

import os
import re
from pathlib import Path

import pytest

import reference_settings
from postgres import find_programs
from requirements import require
from system.reader import Reader

ROOT = Path(__file__).parents[2]
TERMINAL_GUIDE = ROOT / "docs/terminal/guide.md"
"""It has a test of its own, in which a colleague reviews and merges."""
PAGES = [
    page for page in sorted(ROOT.glob("docs/*/*.md")) if "```console" in page.read_text() and page != TERMINAL_GUIDE
]
SELF_CONTAINED = (ROOT / "docs/terminal/programs.md",)
"""The pages that begin on a new machine. The others may assume a daemon."""
SHOP = {
    ".gitignore": "__pycache__\n.venv\n",
    "cart.py": "def total(prices):\n    return sum(prices)\n",
    "test_cart.py": """import unittest
from cart import total
class Cart(unittest.TestCase):
    def test_total(self): self.assertEqual(total([1, 2]), 3)
""",
}
WAITS = {
    "sleep 8h": "until postroom runner runs | grep -q done; do sleep 1; done",
    "$ postroom plan show\n": "$ while postroom plan list | grep -q running; do sleep 1; done; postroom plan show\n",
}
"""Where a reader waits for agents."""


@pytest.fixture
def reader(tmp_path_factory):
    require("tmux")
    require("git")
    reader = Reader(tmp_path_factory.mktemp("home"))
    yield reader
    reader.close()


def make_shop(reader):
    reader.run("git init -qb main shop")
    for name, text in SHOP.items():
        (reader.home / "shop" / name).write_text(text)
    reader.run("cd shop; git add .; git commit -qm first")


def clone_shop(reader, gitea):
    gitea.commit("main", SHOP)
    gitea.log_in(gitea.clone(reader.home / "shop"))
    reader.environment["GITEA_TOKEN"] = gitea.tokens["bot"]


def read_page(page):
    text = page.read_text()
    for shown, typed in WAITS.items():
        text = text.replace(shown, typed)
    return text


def read_way_in(heading):
    [section] = [section for section in read_page(ROOT / "README.md").split("\n## ") if section.startswith(heading)]
    return section


@pytest.mark.journey
@pytest.mark.matrix
@pytest.mark.parametrize("page", PAGES, ids=lambda page: f"{page.parent.name}-{page.stem}")
def test_a_page_shows_what_happens(page, reader, request):
    text = read_page(page)
    if "$ curl" in text:
        require("curl")
    if "postgresql:///" in text:
        server = request.getfixturevalue("postgres")
        reader.environment |= {"PGHOST": server.partition("host=")[2], "PGUSER": "postgres"}
        reader.environment["PATH"] = f"{reader.programs}:{find_programs()}:{os.environ['PATH']}"
    make_shop(reader)
    if page not in SELF_CONTAINED and "$ postroom serve" not in text:
        reader.type("postroom serve", "Postroom listens")
    reader.follow(text)


@pytest.mark.journey
@pytest.mark.matrix
def test_the_terminal_guide_shows_a_day_with_a_review_and_a_second_task(reader, gitea):
    first_task, review, second_task = re.split("## (?:Answer a review|Give the next task)", read_page(TERMINAL_GUIDE))
    clone_shop(reader, gitea)
    reader.follow(first_task)
    [first] = gitea.pulls()

    gitea.review(first.ref, "Cards should expire after a year.")
    reader.follow(review)
    gitea.merge(first.ref)
    reader.follow(second_task)

    [second] = [pull for pull in gitea.pulls() if pull.state == "open"]
    gitea.clone(reader.home / "fresh")
    changed = reader.run(f"cd fresh; git diff --name-only origin/main origin/{second.head}")
    assert changed.split() == ["rounding.py", "test_rounding.py"]


@pytest.mark.journey
@pytest.mark.matrix
def test_the_readmes_team_opens_a_pull_request_that_passes_in_a_fresh_clone(reader, gitea):
    clone_shop(reader, gitea)
    reader.follow(read_way_in("A team in your terminal"))
    [pull] = gitea.pulls()
    assert "3 tests pass" in pull.body
    gitea.clone(reader.home / "fresh")
    assert "3 passed" in reader.run(f"cd fresh; git switch -q {pull.head}; pytest -q")


@pytest.mark.journey
@pytest.mark.matrix
def test_the_readmes_task_becomes_a_pull_request(reader, gitea):
    clone_shop(reader, gitea)
    reader.follow(read_way_in("A labelled issue"))
    [pull] = [pull for pull in gitea.pulls() if pull.state == "open"]
    assert "1 test passes" in pull.body


@pytest.mark.journey
@pytest.mark.matrix
def test_the_readmes_check_needs_no_daemon(reader):
    make_shop(reader)
    reader.run("""
        cd shop; git switch -qc empty-cart
        sed -i 's/sum(prices)/sum(prices) or None/' cart.py
        echo '    def test_empty_cart(self): self.assertIsNone(total([]))' >> test_cart.py
    """)
    reader.follow(read_way_in("A check of your own branch"))
    assert not (reader.home / ".local/share/postroom/admin-token").exists()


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
