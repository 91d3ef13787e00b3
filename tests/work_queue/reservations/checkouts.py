"""Real checkouts. Their remote is never contacted."""

import subprocess

from patience import PATIENCE_S

NAME = "forge.invalid/acme/shop"


def git(folder, *words):
    command = ["git", "-c", "user.name=test", "-c", "user.email=test@localhost", *words]
    subprocess.run(command, cwd=folder, check=True, capture_output=True, timeout=PATIENCE_S)


def make_shop(folder):
    (folder / "src").mkdir(parents=True)
    git(folder, "init")
    git(folder, "remote", "add", "origin", "git@forge.invalid:acme/shop.git")
    return folder
