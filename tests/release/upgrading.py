"""Steps that the tests of an upgrade share."""

import shutil
from contextlib import contextmanager
from pathlib import Path

from postroom import SyncClient
from processes import client, serve
from releases import ROOT, released_python
from unattended.issues.feedback.waiting import wait_for
from unattended.issues.publishing.project import STATUS_MARKER


class Installation:
    """A release in a virtual environment that is upgraded in place, as by pipx. Plugins name the paths in it."""

    def __init__(self, folder, version):
        shutil.copytree(Path(released_python(version)).parents[1], folder, symlinks=True)
        [self._packages] = folder.glob("lib/*/site-packages")
        self.bin = folder / "bin"
        self.python = str(self.bin / "python")
        command = self.bin / "postroom"
        command.write_text(f"#!{self.python}\nfrom postroom.cli.main import main\nmain()\n")
        command.chmod(0o755)

    def upgrade(self):
        """Replace the release with today's code. The version then comes from the environment of the tests."""
        for folder in self._packages.glob("postroom*"):
            shutil.rmtree(folder)
        (self._packages / "postroom").symlink_to(ROOT / "src/postroom")


@contextmanager
def daemon(data, database_url, **options):
    """Yield a client, and stop the daemon as an upgrade does."""
    with serve(data, POSTROOM_DATABASE=database_url, **options) as process:
        with SyncClient(client(data, "boss")) as boss:
            yield boss
        process.terminate()
        assert process.wait() == 0


def said(gitea, ref):
    """Return what Postroom has posted besides its status comment."""
    return [each.body for each in gitea.comments(ref) if each.author == "bot" and STATUS_MARKER not in each.body]


def status(gitea, issue):
    return "".join(each.body for each in gitea.comments(issue) if STATUS_MARKER in each.body)


def merge(gitea, pull):
    """Gitea refuses until it has checked the pull request after the last push or merge."""
    wait_for(lambda: gitea.api("GET", f"pulls/{pull.ref.number}")["mergeable"])
    gitea.merge(pull.ref)
