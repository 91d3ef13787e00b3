"""The daemon under test: its settings, its kills and restarts, and what it has stored."""

import hmac
import json
import sqlite3
import sys
import threading
import time
from contextlib import suppress

import httpx2
import psutil
import psycopg
import tomlkit

from postroom.core.address import ADMIN_TOKEN, SOCKET
from postroom.core.conversion.settings import FORMAT
from standins.forges.driver import git
from standins.forges.gitea import write_key

AGENT = r"""
cat > "$1/task-$POSTROOM_RUN"
exec 3<> "/dev/tcp/127.0.0.1/$2"
printf 'GET /agent/%s HTTP/1.0\r\n\r\n' "$POSTROOM_RUN" >&3
while read -r line <&3; do issue=$line; done
for log in $(grep -ls '^<<<<<<<' log-*); do kept=$(grep -v '^[<=>]' "$log"); echo "$kept" > "$log"; done
echo "$issue $POSTROOM_RUN" >> "log-$issue"
echo "$issue $POSTROOM_RUN" > "$POSTROOM_RUN"
if grep -q inparts "$1/task-$POSTROOM_RUN" && ! git branch --show-current | grep -q part-3; then
  id=$(grep -o 'td_[^ ]*' "$1/task-$POSTROOM_RUN" | head -1)
  until "$3" -m postroom todo complete "$id" --result '{"summary": "Some.", "remaining": "More"}'; do
    test $? = 3 || break; sleep 0.2
  done
fi
echo Done.
"""
"""Saves its task, and waits for the proxy to name its issue. Its work is a new file and a line in a shared one.

In a conflict it keeps both sides.
"""
UNFINISHED = "state <> 'done' and reason is null"
BUSY = f"""
    select 1 from todos
    where state = 'claimed' or state = 'pending' and blocked is null and available_at is null
    union all select 1 from runs where ended_at is null
    union all select 1 from todos as t where blocked = 'subject' and not exists (
      select 1 from todos where subject = t.subject and {UNFINISHED}
        and coalesce(blocked, '') not in ('subject', 'approval'))
"""
POLLING = """
    select 1 from poll_leases where holder is not null
    union all select 1 from polls where failures = 0 and next_at <= {now_ms}
"""


class Daemon:
    def __init__(self, launcher, *, data, database, clock):
        self.launcher, self.data, self.clock = launcher, data, clock
        self.database = database or f"sqlite:///{data}/postroom.db"
        self.process, self.is_killed, self._connection = None, False, None
        self.cpu_s = 0
        """Of the killed daemons, with the supervisors that they have reaped."""
        self._querying = threading.Lock()
        transport = httpx2.HTTPTransport(uds=str(data / SOCKET), verify=False)
        self._http = httpx2.Client(transport=transport, base_url="http://localhost/v1", timeout=30)

    def configure(self, hosted, url, adapt_runner=lambda runner: None):
        """Reach the forge, also with git, at the proxy's `url`. The daemon polls only when it is told to."""
        git(hosted.clone(self.data / "shop"), "remote", "set-url", "origin", f"{url}/{hosted.name}.git")
        (self.data / "forge-token").write_text(hosted.tokens["bot"])
        source = {"name": "forge", "provider": hosted.kind, "url": url, "token": f"file:{self.data}/forge-token"}
        source |= {"repositories": [hosted.name], "poll": True, "poll_interval_s": 86_400, "accounts": ["bot"]}
        source |= {"require_label": True, "replies": True, "publish": True, "todos_per_issue": 100}
        runner = {"name": "fixer", "queues": ["inbox"], "repository": f"{self.data}/shop", "base": "origin/main"}
        arguments = ["-c", AGENT, "agent", str(self.data), url.rpartition(":")[2], sys.executable]
        runner |= {"program": "bash", "arguments": arguments}
        runner |= {"runs_an_hour": 10_000, "at_once": 2, "sandbox": False}
        runner |= {"publish_to": "forge", "check": "true", "author": "bot <bot@example.test>"}
        signing = {"commit.gpgSign": "true", "gpg.format": "ssh", "user.signingKey": write_key(self.data / "key")}
        for name, value in signing.items():
            git(self.data / "shop", "config", name, value)
        adapt_runner(runner)
        chat = {"name": "chat", "provider": "slack", "secrets": ["secret"], "rule": [{"name": "everything"}]}
        chat |= {"publish": True, "disclose": True, "trusted_authors": ["U1"], "todos_per_issue": 100}
        settings = {"format": FORMAT, "source": [source, chat], "runner": [runner]}
        (self.data / "postroom.toml").write_text(tomlkit.dumps(settings))

    def start(self):
        """Start or restart. A killed daemon's leases are ended, as time would end them."""
        if self.is_killed:
            self.sql("update todos set renewed_at = 0 where queue = '_outbox' and state = 'claimed'")
            self.sql("update poll_leases set holder = null, expires_at = 0")
        self.is_killed = False
        self.process = psutil.Process(self.launcher.start(data=self.data, database=self.database, clock=self.clock))
        deadline = time.monotonic() + 60
        while not (self.is_killed or self.call("GET", "queues")):
            assert self.is_killed or self.process.is_running(), f"the daemon did not start:\n{self.log()}"
            assert time.monotonic() < deadline, "the daemon does not answer"
            time.sleep(0.03)

    def kill(self):
        self.is_killed = True
        with suppress(psutil.NoSuchProcess):
            self.cpu_s += sum(self.process.cpu_times()[:4])
            self.process.kill()
            self.process.wait(20)

    def close(self):
        """End the daemon, and the supervisors of its unfinished runs."""
        if self.process:
            self.kill()
        for each in psutil.process_iter() if any(self.data.glob("runs/*.started")) else ():
            with suppress(psutil.Error):
                if each.environ().get("POSTROOM_DATA") == str(self.data):
                    each.kill()
        self._http.close()
        if self._connection:
            self._connection.close()

    def log(self):
        return (self.data / "daemon.log").read_text()

    def call(self, method, path, body=None):
        """Return the response, or None while the daemon is down."""
        with suppress(httpx2.TransportError, OSError):
            headers = {"authorization": f"Bearer {(self.data / ADMIN_TOKEN).read_text()}"}
            return self._http.request(method, path, headers=headers, json=body)
        return None

    def send_from_slack(self, event):
        """Return whether the signed webhook was accepted."""
        now, body = str(int(time.time())), json.dumps({"type": "event_callback", **event}).encode()
        digest = hmac.new(b"secret", f"v0:{now}:".encode() + body, "sha256").hexdigest()
        headers = {"content-type": "application/json", "x-slack-request-timestamp": now}
        with suppress(httpx2.TransportError, OSError):
            headers["x-slack-signature"] = f"v0={digest}"
            return self._http.post("http://localhost/hooks/chat", content=body, headers=headers).raise_for_status()
        return False

    def sql(self, statement):
        with self._querying:
            self._connection = self._connection or self._connect()
            cursor = self._connection.execute(statement)
            return cursor.fetchall() if cursor.description else []

    def rows(self, table, columns, where="true"):
        found = self.sql(f"select {', '.join(columns.split())} from {table} where {where} order by 1")
        return [dict(zip(columns.split(), each, strict=True)) for each in found]

    def poll(self):
        self.call("POST", "sources/forge/poll")

    def count_todos(self):
        return self.sql("select count(*) from todos")[0][0]

    def is_polling(self):
        return bool(self.sql(self._polling()))

    def is_idle(self):
        """Return whether nothing happens until the next poll or the end of a backoff."""
        return not self.sql(f"{BUSY} union all {self._polling()}")

    def end_pause(self):
        """Two failed fetches in a row pause the runner."""
        if self.sql("select 1 from runner_pauses"):
            self.call("POST", "runners/fixer/resume")

    def end_backoff(self):
        """Return whether a todo was waiting for a retry, or the last poll has failed."""
        delayed = self.sql(f"select id from todos where {UNFINISHED} and blocked is null and available_at > 0")
        for (id,) in delayed:
            self.call("POST", f"todos/{id}/run-now")
        return bool(delayed) or self.is_paused()

    def is_paused(self):
        return bool(self.sql("select 1 from polls where failures > 0"))

    def _polling(self):
        return POLLING.format(now_ms=int(1000 * self.clock.seconds()) + 1000)

    def _connect(self):
        if file := self.database.partition("sqlite:///")[2]:
            return sqlite3.connect(file, timeout=30, isolation_level=None, check_same_thread=False)
        return psycopg.connect(self.database, autocommit=True)
