"""Steps that the tests of an upgrade share."""

from contextlib import contextmanager

from issues.feedback.waiting import wait_for
from issues.publishing.project import STATUS_MARKER
from postroom import SyncClient
from processes import client, serve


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
