"""Kill a real daemon around its writes, or drop their responses, and check that nothing is lost or doubled."""

import itertools
import multiprocessing
import random
import sqlite3
import threading
import time
from contextlib import closing, contextmanager, suppress

import httpx2

from postroom.core.settings import Settings
from postroom.server import serve
from unattended.issues.publishing.project import FIX, STATUS_MARKER, add_tracker, configure
from unattended.issues.publishing.proxy import serve_proxy

WRITES = ("status", "comment", "edit", "push", "pull")
FAULTS = list(itertools.product(("kill after", "drop", "kill before"), WRITES))
DEADLINE_S = 120

# Forking from a process that has done the imports saves most of a restart.
processes = multiprocessing.get_context("forkserver")
processes.set_forkserver_preload(["postroom.server.serve"])


def plan(seed):
    """Map writes to faults. Consecutive seeds go through all faults, each with a second at another write."""
    fault, write = FAULTS[seed % len(FAULTS)]
    return {random.Random(seed).choice([each for each in WRITES if each != write]): "drop", write: fault}


class Crashes:
    """A daemon that polls a repository through a proxy, and is restarted whenever the proxy has killed it."""

    def __init__(self, data, hosted, proxy, project=None):
        self.hosted, self.proxy, self.file = hosted, proxy, data / "crashes.db"
        self.faults, self.kills, self.drops, self.has_written = {}, 0, 0, False
        self.writing = threading.Lock()
        proxy.intercept = self.intercept
        polling = {"poll": True, "poll_interval_s": 3600, "repositories": [hosted.name], "require_label": True}
        configure(data, hosted, url=proxy.url, runner={"publish_to": "forge"}, **polling)
        if project:
            add_tracker(data, project)
        self.gate = data / "gate"
        (data / "agent").write_text(f"while test -f {self.gate}; do sleep 0.05; done; {FIX}")
        places = {"data": data, "config": data / "postroom.toml", "database": f"sqlite:///{self.file}"}
        self.settings = Settings(**places, port=0, hooks_port=0)
        self.start()

    def start(self):
        self.is_killed = False
        self.daemon = processes.Process(target=serve.run, args=[self.settings])
        self.daemon.start()

    def intercept(self, write, forward):
        if not write:
            return forward()
        with self.writing:
            self.has_written = True
            if not (fault := self.faults.pop(write, None)):
                return forward()
            if fault != "kill before" and not (response := forward()).is_success:  # the forge was not ready for it
                self.faults[write] = fault
                return response
            if fault == "drop":
                self.drops += 1
            else:
                self.kills, self.is_killed = self.kills + 1, True
                self.daemon.kill()
        return None

    def sql(self, statement, *values):
        with closing(sqlite3.connect(self.file, timeout=30, isolation_level=None)) as connection:
            return connection.execute(statement, values).fetchall()

    def post(self, path, body=None):
        """Return the daemon's response, or None while it is down."""
        transport = httpx2.HTTPTransport(uds=str(self.settings.socket), verify=False)
        with httpx2.Client(transport=transport, timeout=30) as http, suppress(httpx2.TransportError, OSError):
            headers = {"authorization": f"Bearer {self.settings.token_file.read_text()}"}
            return http.post(f"http://localhost/v1/{path}", json=body, headers=headers)
        return None

    def until(self, condition):
        """Wait, restarting the daemon. Leases and backoff are cut short, since only time would end them."""
        deadline = time.monotonic() + DEADLINE_S
        while not (found := condition()):
            assert time.monotonic() < deadline, self.sql("select title, state, note from todos where state <> 'done'")
            time.sleep(0.05)
            if not self.daemon.is_alive():
                assert self.is_killed, "the daemon ended by itself"
                with self.writing:  # let the dead daemon's last write arrive
                    self.sql("update todos set renewed_at = 0 where queue = '_outbox' and state = 'claimed'")
                    self.sql("update poll_leases set expires_at = 0")
                self.start()
            if self.has_written:  # so its tables exist
                for (id,) in self.sql("select id from todos where state = 'failed' and reason is null"):
                    self.post(f"todos/{id}/run-now")
        return found

    def settle(self):
        self.until(lambda: not self.sql("select 1 from todos where state <> 'done'"))

    def trial(self, faults):
        """Take one issue to its pull request under these faults. A follow-up provides the new comment, if needed."""
        hosted, before = self.hosted, len(self.hosted.pulls())
        self.faults = dict(faults)
        self.gate.touch()  # the agent waits for the status comment, so that an edit has to follow
        hosted.label(issue := hosted.open_issue())
        self.until(lambda: self.post("sources/forge/poll")).raise_for_status()
        thread = f"{hosted.name}{issue}"
        self.until(lambda: self.sql("select 1 from replies where thread = ? and id is not null", thread))
        self.gate.unlink()
        self.settle()
        subject = f"{hosted.kind}:{thread}"
        [(id,)] = self.sql("select id from todos where subject = ?", subject)
        if follow_ups := int("comment" in faults):
            self.post(f"todos/{id}/follow-up", {"text": "Once more"}).raise_for_status()
            self.settle()

        assert not self.faults, f"not injected: {self.faults}"
        pulls, comments = hosted.pulls()[before:], hosted.comments(issue)
        assert len(pulls) == len(comments) == 1, (pulls, comments)
        assert STATUS_MARKER in comments[0].body
        assert "ready for review" in comments[0].body, comments
        assert len(hosted.comments(pulls[0].ref)) == follow_ups
        runs = self.sql("select head_commit from runs where subject = ? order by id", subject)
        assert len(runs) == 1 + follow_ups, runs
        recorded = self.sql("select head from pull_requests where subject = ?", subject)
        assert recorded == runs[-1:] == [(hosted.branches()[pulls[0].head],)]
        hosted.close(pulls[0].ref)  # each open one would cost every later poll some requests


@contextmanager
def crashing(data, hosted, project=None):
    with serve_proxy(hosted.url) as proxy:
        crashes = Crashes(data, hosted, proxy, project)
        try:
            yield crashes
        finally:
            crashes.gate.unlink(missing_ok=True)
            crashes.daemon.kill()
            crashes.daemon.join(20)
