"""A small repository, and steps that are made in it by shell commands."""

from postroom.checking.steps.lost_work.work import EarlierWork
from postroom.core.check_requests import Handover, Lineage
from postroom.core.work import Work
from postroom.git.repository import Repository
from unattended.runners.repositories import sh

COMMIT = "git add -A; git commit -q --allow-empty -m Work"
FILES = {
    "README.md": "# Shop\n\nIt sells things.\n",
    "shop.py": "def total(prices):\n    return sum(prices)\n\n\ndef unused():\n    return 'nobody calls this'\n",
    "test_shop.py": (
        "import unittest\nimport shop\n\n\nclass Shop(unittest.TestCase):\n"
        "    def test_total(self):\n        self.assertEqual(shop.total([1, 2]), 3)\n\n"
        "    def test_empty(self):\n        self.assertEqual(shop.total([]), 0)\n"
    ),
    "logo.png": "\0first",
    "uv.lock": "hash = 'start'\n",
    ".gitignore": "__pycache__\n",
}


def add_function(name, value):
    return rf"printf '\n\ndef {name}(price):\n    rate = {value}\n    return price * rate  # {name}\n' >> shop.py"


def add_test(name, value):
    return (
        rf"printf '\n    def test_{name}(self):\n        self.assertEqual(shop.{name}(1), {value})\n' >> test_shop.py"
    )


def add_feature(name, value):
    return f"{add_function(name, value)}; {add_test(name, value)}"


def merge(branch, side):
    """Return the commands that merge a branch, and settle each conflict for `ours`, `theirs` or the `union`."""
    if side == "union":
        return f"echo '* merge=union' > .git/info/attributes; git merge -q --no-edit {branch}"
    return f"git merge -q --no-edit {branch} || git checkout --{side} .; {COMMIT}"


class History:
    """Each step gets a branch with its name, and `head` is the last step."""

    def __init__(self, folder):
        self.folder = folder
        folder.mkdir()
        for path, text in FILES.items():
            (folder / path).write_text(text)
        self.start = self.do("git init -qb main; git config user.name tester; git config user.email t@example.com")
        self.lineage = Lineage()

    def do(self, script):
        return sh(self.folder, f"{script}; {COMMIT}; git rev-parse HEAD").splitlines()[-1]

    def add_step(self, name, script, *, after=None, verdict="passed", has_base=True):
        base = sh(self.folder, f"git switch -qc {name} {after or 'main'}; git rev-parse HEAD")
        commit = self.do(script)
        work = Work(agent="ann", verdict=verdict, repository="shop", commit=commit, base=base if has_base else None)
        self.lineage.predecessors.append(Handover(todo_id=name, name=name, is_trusted=True, work=work))
        self.lineage.after[name] = [after] if after else []

    def finish(self, script):
        self.head = self.do(f"git switch -qC head main; {script}")
        return EarlierWork(Repository(self.folder), self.lineage, repository="shop", head=self.head, start=self.start)
