"""All checkouts of a repository agree on its name and on its paths."""

import pytest

from postroom.core.repository import canonical_name, locate
from postroom.errors import Invalid
from work_queue.reservations.checkouts import NAME, git


def test_paths_as_people_type_them(shop, monkeypatch):
    link = shop.with_name("my link")
    link.symlink_to(shop)
    monkeypatch.setenv("HOME", str(shop.parent))
    typed = ["a b.py", "./a b.py", "../src/a b.py", f"{link}/src/a b.py", "~/shop/src/a b.py", "a b.py\r"]
    assert locate(typed, link / "src") == (NAME, ["src/a b.py"] * len(typed))
    assert locate([".", "new/", "../**/*.md", ".."], "src").paths == ["src/", "src/new/", "**/*.md", "./"]
    with pytest.raises(Invalid, match=r"a and \.\./b are not in the same repository"):
        locate(["a", "../b"])


@pytest.mark.parametrize(
    "url", ["https://me:secret@Forge.invalid/Acme/shop/", "ssh://git@forge.invalid:22/acme/shop.git"]
)
def test_clone_urls_have_one_name(url):
    assert canonical_name(url) == canonical_name(NAME) == NAME


def test_worktrees_and_clones_share_the_name(shop):
    def names():
        return {locate([], shop.with_name(name)).repository for name in ("shop", "tree", "clone")}

    git(shop, "commit", "--allow-empty", "-m", "First")
    git(shop, "worktree", "add", "../tree")
    git(shop, "clone", ".", "../clone")
    assert names() == {NAME}
    git(shop, "remote", "remove", "origin")
    [name] = names()
    assert name.endswith(str(shop))
    git(shop, "config", "postroom.repository", 'our "shop" #1')
    assert names() == {'our "shop" #1'}


def test_files_outside_git_are_named_alike_from_any_folder(tmp_path):
    assert locate(["notes/a.md"], tmp_path) == locate(["a.md"], tmp_path / "notes")
