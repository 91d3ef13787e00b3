"""A real Gitea server, and the driver for its repositories."""

import itertools
import os
import shlex
import shutil
import sqlite3
import subprocess
import time
from contextlib import closing, contextmanager, suppress
from pathlib import Path

import httpx2
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, PublicFormat

from leftovers import temporary_folder
from patience import PATIENCE_S
from postroom.forges.model import Ref
from processes import free_port
from standins.forges.driver import PNG, Hosted, SeenComment, SeenPull, line_range

PASSWORD = "pass-word-123"
UID_MAP = Path("/proc/self/uid_map")
ONLY_ROOT = UID_MAP.exists() and UID_MAP.read_text().split()[::2] == ["0", "1"]
"""True in the user namespace of `make test-agents`, which has no other user to switch to."""
WRAPPER = ["unshare", "--map-user=nobody"] if ONLY_ROOT else []
USER = "nobody" if os.geteuid() == 0 and not ONLY_ROOT else None
"""Gitea refuses to run as root."""
CONFIG = """
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = {port}
ROOT_URL = http://127.0.0.1:{port}/
DISABLE_SSH = true
OFFLINE_MODE = true
LFS_START_SERVER = true
[database]
DB_TYPE = sqlite3
SQLITE_JOURNAL_MODE = WAL
SQLITE_TIMEOUT = 20000
[security]
INSTALL_LOCK = true
[cron.update_checker]
ENABLED = false
[indexer]
ISSUE_INDEXER_TYPE = db
[queue]
TYPE = channel
; A channel can list an item as queued after it was taken. That pull request would be "checking" for ever.
[queue.pr_patch_checker]
TYPE = level
[webhook]
ALLOWED_HOST_LIST = loopback
[repository.signing]
SIGNING_FORMAT = ssh
SIGNING_KEY = {folder}/key.pub
SIGNING_NAME = Gitea
SIGNING_EMAIL = gitea@example.test
INITIAL_COMMIT = never
CRUD_ACTIONS = never
MERGES = commitssigned
[log]
LEVEL = Warn
"""


def write_key(file):
    """Write an SSH key, with its public half beside it."""
    key = Ed25519PrivateKey.generate()
    file.touch(0o600)
    file.write_bytes(key.private_bytes(Encoding.PEM, PrivateFormat.OpenSSH, NoEncryption()))
    Path(f"{file}.pub").write_bytes(key.public_key().public_bytes(Encoding.OpenSSH, PublicFormat.OpenSSH))
    return file


@contextmanager
def serve_gitea(program, *, quick_hooks=False):
    """Yield a new server. Benchmarks keep its own hooks, so that they measure a usual installation."""
    # Not in /dev/shm, which is often mounted noexec: git must be able to run Gitea's hooks.
    with temporary_folder(dir="/tmp", ignore_cleanup_errors=True) as name:
        folder, port = Path(name), free_port()
        (folder / "custom/conf").mkdir(parents=True)
        (folder / "custom/conf/app.ini").write_text(CONFIG.format(port=port, folder=folder))
        write_key(folder / "key")
        variables = {"PATH": os.environ["PATH"], "HOME": name, "GITEA_WORK_DIR": name, "USER": USER or "gitea"}
        if USER:
            program = shutil.copy(program, folder)  # the checkout may be in a home that only root can enter
        if quick_hooks:
            _install_quick_hooks(folder, program)
        if USER:
            for path in (folder, *folder.rglob("*")):
                shutil.chown(path, USER)
        with (folder / "output").open("w") as log:
            options = {"user": USER, "cwd": name, "env": variables, "stdout": log, "stderr": log}
            process = subprocess.Popen([*WRAPPER, program, "web"], **options)
            try:
                with httpx2.Client(base_url=f"http://127.0.0.1:{port}/api/v1", timeout=PATIENCE_S) as http:
                    _wait_until_ready(http, process, folder / "output")
                    admin = f"--username root --password {PASSWORD} --email root@example.test --admin"
                    subprocess.run(
                        [*WRAPPER, program, "admin", "user", "create", *admin.split()],
                        check=True,
                        timeout=PATIENCE_S,
                        **options,
                    )
                    yield GiteaServer(f"http://127.0.0.1:{port}", http, folder)
            finally:
                process.kill()
                process.wait(PATIENCE_S)


def _install_quick_hooks(folder, program):
    """Start Gitea only for the git hooks in which it does something. Those starts are most of its cost.

    It ignores its own internal pushes, and its `update` hook only guards `refs/pull`.
    """
    config = folder / "custom/conf/app.ini"
    config.write_text(f"{config.read_text()}[git.config]\ncore.hooksPath = {folder}/hooks\n")
    (folder / "hooks").mkdir()
    for name in ("pre-receive", "proc-receive", "post-receive"):
        command = shlex.join([str(program), "hook", f"--config={config}", name])
        hook = folder / "hooks" / name
        hook.write_text(f'#!/bin/sh\ntest "$GITEA_INTERNAL_PUSH" = true || GOGC=off exec {command}\n')
        hook.chmod(0o755)


def _wait_until_ready(http, process, log):
    deadline = time.monotonic() + PATIENCE_S
    while process.poll() is None and time.monotonic() < deadline:
        with suppress(httpx2.TransportError):
            if http.get("version").is_success:
                return
        time.sleep(0.1)
    raise ChildProcessError(f"Gitea did not start:\n{log.read_text()}")


class GiteaServer:
    def __init__(self, url, http, folder):
        self.url, self.http, self.folder = url, http, folder
        self.numbers = itertools.count(1)
        self.tokens = {"root": self.create_token("root", "all")}
        for name, scopes in {
            "owner": "all",
            "bot": "write:repository write:issue read:user",
            "stranger": "all",
        }.items():
            account = {"username": name, "email": f"{name}@example.test", "password": PASSWORD}
            self.api("POST", "admin/users", by="root", must_change_password=False, **account)
            self.tokens[name] = self.create_token(name, scopes)
        self.tokens["read-only"] = self.create_token("bot", "read:repository read:issue read:user")

    def create_token(self, account, scopes):
        body = {"name": f"token-{next(self.numbers)}", "scopes": scopes.split()}
        response = self.http.post(f"users/{account}/tokens", json=body, auth=(account, PASSWORD))
        return response.raise_for_status().json()["sha1"]

    def api(self, method, path, /, *, by="owner", retry_on=(), **body):
        """Call the API and read all pages. `retry_on` lists the statuses that mean Gitea is still processing a push."""
        headers, deadline = {"authorization": f"token {self.tokens[by]}"}, time.monotonic() + PATIENCE_S
        while True:
            response = self.http.request(method, path, json=body or None, headers=headers)
            if response.status_code not in retry_on or time.monotonic() > deadline:
                break
            time.sleep(0.1)
        assert response.is_success, f"{method} {path}: {response.status_code} {response.text}"
        if "next" in response.links:
            return response.json() + self.api(method, response.links["next"]["url"], by=by)
        return response.json() if response.content else None

    def trust_key(self, key):
        """Give the owner an SSH key for signing. Only the web interface can verify one, so the database is told."""
        id = self.api("POST", "user/keys", title=str(key)[-40:], key=Path(f"{key}.pub").read_text())["id"]
        with closing(sqlite3.connect(self.folder / "data/gitea.db", timeout=PATIENCE_S)) as db, db:
            db.execute("update public_key set verified = 1 where id = ?", [id])

    def create_repository(self, organisation=None):
        path = f"orgs/{organisation}/repos" if organisation else "user/repos"
        created = self.api("POST", path, name=f"shop-{next(self.numbers)}", auto_init=True, default_branch="main")
        hosted = GiteaRepository(self, created["full_name"])
        hosted.api("PUT", "collaborators/bot", permission="write")
        return hosted


class GiteaRepository(Hosted):
    kind = "gitea"

    def __init__(self, server, name):
        self.server, self.name, self.url, self.tokens = server, name, server.url, server.tokens

    def api(self, method, path, /, **arguments):
        return self.server.api(method, f"repos/{self.name}/{path}".rstrip("/"), **arguments)

    def add_webhook(self, url, secret):
        config = {"url": url, "content_type": "json", "secret": secret}
        events = ["issues", "issue_comment", "pull_request", "status"]
        self.api("POST", "hooks", type="gitea", active=True, events=events, config=config)

    def open_issue(self, title="Fix the cart", body="", *, by="owner"):
        return Ref(number=self.api("POST", "issues", by=by, title=title, body=body)["number"])

    def open_pull(self, head, title="A change", body="", *, by="owner", base="main"):
        return Ref(
            number=self.api("POST", "pulls", by=by, head=head, base=base, title=title, body=body)["number"], pull=True
        )

    def open_fork_pull(self, head, title="A change", body=""):
        self.fork(by="stranger").commit(head, {"fork.txt": "fork\n"}, by="stranger")
        return self.open_pull(f"stranger:{head}", title, body, by="stranger")

    def fork(self, *, by="bot"):
        created = self.api("POST", "forks", by=by, name=self.name.partition("/")[2])
        fork = GiteaRepository(self.server, created["full_name"])
        fork.api("PATCH", "", by=by, has_issues=True)
        return fork

    def turn_issues_off(self):
        self.api("PATCH", "", by="root", has_issues=False)

    def edit(self, ref, *, by="owner", **fields):
        self.api("PATCH", f"issues/{ref.number}", by=by, **fields)

    def _label_id(self, name):
        known = {label["name"]: label for label in self.api("GET", "labels")}
        return (known.get(name) or self.api("POST", "labels", name=name, color="#cccccc"))["id"]

    def label(self, ref, name="postroom", *, by="owner"):
        self.api("POST", f"issues/{ref.number}/labels", by=by, labels=[self._label_id(name)])

    def unlabel(self, ref, name="postroom", *, by="owner"):
        self.api("DELETE", f"issues/{ref.number}/labels/{self._label_id(name)}", by=by)

    def _assignees(self, ref):
        return {user["login"] for user in self.api("GET", f"issues/{ref.number}")["assignees"] or ()}

    def assign(self, ref, account="bot", *, by="owner"):
        self.edit(ref, by=by, assignees=sorted(self._assignees(ref) | {account}))

    def unassign(self, ref, account="bot", *, by="owner"):
        self.edit(ref, by=by, assignees=sorted(self._assignees(ref) - {account}))

    def request_review(self, ref, account="bot", *, by="owner"):
        self.api("POST", f"pulls/{ref.number}/requested_reviewers", by=by, reviewers=[account])

    def reviewers(self, ref):
        return [each["login"] for each in self.api("GET", f"pulls/{ref.number}")["requested_reviewers"] or ()]

    def comment(self, ref, body, *, by="owner"):
        return self.api("POST", f"issues/{ref.number}/comments", by=by, body=body)["id"]

    def edit_comment(self, ref, comment_id, body, *, by="owner"):
        time.sleep(1.01 - time.time() % 1)  # an edit in the second of the comment's creation leaves no trace
        self.api("PATCH", f"issues/comments/{comment_id}", by=by, body=body)

    def delete_comment(self, ref, comment_id):
        self.api("DELETE", f"issues/comments/{comment_id}")

    def review(self, ref, body="", *, verdict="changes_requested", lines=(), by="owner"):
        event = {"changes_requested": "REQUEST_CHANGES", "approved": "APPROVED", "commented": "COMMENT"}[verdict]
        comments = [{"path": path, "new_position": line_range(line)[1], "body": text} for path, line, text in lines]
        self.api("POST", f"pulls/{ref.number}/reviews", by=by, event=event, body=body, comments=comments)

    def _submitted_reviews(self, ref):
        reviews = self.api("GET", f"pulls/{ref.number}/reviews")
        return [review for review in reviews if review["state"] not in ("PENDING", "REQUEST_REVIEW")]

    def review_texts(self, ref):
        reviews = self._submitted_reviews(ref)
        assert all(review["state"] == "COMMENT" for review in reviews)
        return [review["body"] for review in reviews]

    def line_comments(self, ref):
        comments = []
        for review in self._submitted_reviews(ref):
            comments += self.api("GET", f"pulls/{ref.number}/reviews/{review['id']}/comments")
        return sorted((raw["path"], raw["position"], raw["body"].partition("\n\n<!--")[0]) for raw in comments)

    def reply(self, ref, path, line, text, *, by="owner"):
        self.review(ref, verdict="commented", lines=[(path, line, text)], by=by)

    def reactions(self, ref):
        """The API lists only those of plain comments, so read the database."""
        query = """
            SELECT user.name, reaction.type FROM reaction JOIN user ON user.id = user_id
            WHERE issue_id = ? AND comment_id ORDER BY reaction.id
        """
        with closing(sqlite3.connect(f"file:{self.server.folder}/data/gitea.db?mode=ro", uri=True)) as db:
            return db.execute(query, [self.api("GET", f"issues/{ref.number}")["id"]]).fetchall()

    def upload(self, ref, content=PNG, name="screenshot.png", *, by="owner", comment_id=None):
        target = f"comments/{comment_id}" if comment_id else ref.number
        path = f"repos/{self.name}/issues/{target}/assets"
        headers = {"authorization": f"token {self.tokens[by]}"}
        response = self.server.http.post(path, files={"attachment": (name, content)}, headers=headers)
        return f"/attachments/{response.raise_for_status().json()['uuid']}"

    def make_private(self):
        self.api("PATCH", "", by="root", private=True)

    def set_status(self, sha, state, *, name="ci", description="", log=None):
        state = {"pending": "pending", "passed": "success", "failed": "failure"}[state]
        self.api("POST", f"statuses/{sha}", state=state, context=name, description=description)

    def block(self, ref, blocker, *, project=None, method="POST"):
        owner, name = (project or self).name.split("/")
        self.api(method, f"issues/{ref.number}/dependencies", owner=owner, repo=name, index=blocker.number)

    def unblock(self, ref, blocker):
        self.block(ref, blocker, method="DELETE")

    def close(self, ref, *, by="owner"):
        self.edit(ref, by=by, state="closed")

    def reopen(self, ref, *, by="owner"):
        self.edit(ref, by=by, state="open")

    def merge(self, ref, *, by="owner"):
        self.api("POST", f"pulls/{ref.number}/merge", by=by, retry_on=(405,), Do="squash")

    @contextmanager
    def still_checking(self, ref):
        """Let no check of a pull request for conflicts come to an end, as on a busy server."""
        id, checking = self.api("GET", f"pulls/{ref.number}")["id"], 1
        trigger = f"""
            create trigger checking_{id} after update on pull_request when new.id = {id} begin
              update pull_request set status = {checking}, merge_base = old.merge_base where id = {id};
            end;
            update pull_request set status = {checking} where id = {id};
        """
        with closing(sqlite3.connect(self.server.folder / "data/gitea.db", timeout=20)) as db:
            db.executescript(trigger)
            try:
                yield
            finally:
                db.executescript(f"drop trigger checking_{id}")

    def lock(self, ref):
        self.api("PUT", f"issues/{ref.number}/lock", lock_reason="Resolved")

    def delete_issue(self, ref):
        self.api("DELETE", f"issues/{ref.number}")

    def protect(self, branch):
        self.api("POST", "branch_protections", rule_name=branch, enable_push=False)

    def make_draft(self, ref):
        title = self.api("GET", f"issues/{ref.number}")["title"]
        self.edit(ref, title=f"WIP: {title}")

    def set_auto_merge(self, ref, is_on=True):
        if is_on:  # Gitea waits only for the checks that the base requires
            self.api(
                "POST", "branch_protections", rule_name="main", enable_status_check=True, status_check_contexts=["ci"]
            )
            self.api("POST", f"pulls/{ref.number}/merge", retry_on=(405,), Do="squash", merge_when_checks_succeed=True)
        else:
            self.api("DELETE", f"pulls/{ref.number}/merge")

    def archive(self):
        self.api("PATCH", "", archived=True)

    def rename(self):
        self.name = self.api("PATCH", "", by="root", name=self.name.partition("/")[2] + "-renamed")["full_name"]

    def labels(self):
        return [label["name"] for label in self.api("GET", "labels")]

    def comments(self, ref):
        found = self.api("GET", f"issues/{ref.number}/comments")
        return [SeenComment(id=each["id"], author=each["user"]["login"], body=each["body"]) for each in found]

    def pulls(self):
        return [
            SeenPull(
                ref=Ref(number=each["number"], pull=True),
                title=each["title"],
                body=each["body"],
                head=each["head"]["label"],
                state="merged" if each["merged"] else each["state"],
                base=each["base"]["ref"],
            )
            for each in sorted(self.api("GET", "pulls?state=all"), key=lambda each: each["number"])
        ]
