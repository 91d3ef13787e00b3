"""Write the data fixtures in tests/release/0.1.0/ with a real daemon of release 0.1 on each engine.

PYTHONPATH=tests python scripts/release_fixtures_0_1.py VENV_OF_0.1/bin/postroom
"""

import hmac
import json
import shutil
import subprocess
import sys
import tarfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import httpx2

import postgres
from processes import free_port
from release_fixtures import ROOT, TEXT, check_portable, dump_database, neutral_home

SETTINGS = """\
[[source]]
name = "github"
provider = "github"
preset = "github"
queue = "inbox"
secrets = ["fixture-secret-of-0.1"]
"""


class Recorder:
    """Stores labelled samples through the HTTP API of 0.1."""

    def __init__(self, http: httpx2.Client, admin_token: str) -> None:
        self.http = http
        self.tokens = {"admin": admin_token}
        self.ids: dict[str, dict[str, str]] = {"todos": {}, "messages": {}, "events": {}, "endpoints": {}}
        self.leases: dict[str, str] = {}
        self.webhooks: dict[str, Any] = {}

    def call(self, request: str, caller: str = "admin", /, *, request_key: str = "", **body: Any) -> Any:
        method, path = request.split()
        headers = {"authorization": f"Bearer {self.tokens[caller]}"}
        headers |= {"idempotency-key": request_key} if request_key else {}
        response = self.http.request(method, f"/v1{path}", json=body or None, headers=headers)
        assert response.is_success, f"{request}: {response.text}"
        return response.json()

    def store_tokens(self) -> None:
        for name, fields in {
            "builder": {"queues": ["builds", "team/*"], "speaks_as": ["helper-*"]},
            "anna": {},
            "bob": {},
            "operator": {"role": "admin"},
            "revoked": {},
        }.items():
            self.tokens[name] = self.call("POST /tokens", name=name, **fields)["secret"]
        self.call("POST /tokens/revoked/revoke")

    def store_todos(self) -> None:
        ids = self.ids["todos"]

        def create(label: str, queue: str = "builds", **fields: Any) -> None:
            payload = {"text": f"{TEXT}\n", "numbers": [2**53, 0.1, None]}
            created = self.call("POST /todos", queue=queue, title=f"{label}: {TEXT}", payload=payload, **fields)
            ids[label] = created["todo"]["id"]

        def attempt(label: str, verb: str = "", ttl_s: float = 3600.5, **fields: Any) -> None:
            claimed = self.call(f"POST /todos/{ids[label]}/claim", "builder", ttl_s=ttl_s, worker="w1", claim_key=label)
            self.leases[label] = claimed["todo"]["lease_id"]
            if verb:
                self.call(f"POST /todos/{ids[label]}/{verb}", "builder", lease_id=self.leases[label], **fields)

        for label in ("pending", "claimed", "released", "retrying", "refused", "cancelled", "interrupted", "done"):
            create(label, idempotency_key=label)
        create("urgent", priority=5, kind="build")
        create("assigned", assignee="builder/w2")
        create("delayed", delay_s=86_400)
        create("exhausted", max_attempts=1)
        create("lapsed", max_attempts=1)
        create("paused", "deploys")
        create("team", "team/web", request_key="used")
        attempt("lapsed", ttl_s=1)
        attempt("claimed")
        attempt("interrupted")
        attempt("released", "release", note=TEXT)
        attempt("retrying", "fail", error="flaky", retry_in_s=3600)
        attempt("exhausted", "fail", error="broken", result={"partial": True})
        attempt("refused", "fail", retry=False)
        attempt("done", "release")
        attempt("done", "complete", result={"text": TEXT})
        for label in ("cancelled", "interrupted"):
            self.call(f"POST /todos/{ids[label]}/cancel", reason="obsolete")
        self.call("PUT /queues/deploys", paused=True, max_in_flight=2, lease_s=90, max_attempts=3)
        self.call("PUT /queues/builds", keep_done_s=3650 * 86_400, backoff_s=5)
        wait_until(lambda: self.call(f"GET /todos/{ids['lapsed']}")["todo"]["state"] == "failed")

    def store_messages(self) -> None:
        ids = self.ids["messages"]

        def attach(label: str, carrier: str, caller: str = "admin", **fields: Any) -> None:
            attached = self.call("POST /endpoints", caller, carrier=carrier, address={}, **fields)
            self.ids["endpoints"][label] = attached["endpoint"]["id"]

        def send(label: str, sender: str = "anna", **fields: Any) -> None:
            ids[label] = self.call("POST /messages", sender, payload=f"{label}: {TEXT}", **fields)["id"]

        attach("bob", "inbox", "bob", name="bob", channels=["team"], repositories=["shop"], queues=["deploys"])
        attach("twin", "channel", name="twin", channels=["team"])
        attach("second twin", "channel", name="twin", channels=["team"])
        self.call("PUT /channels/dead-letters/subscribers/operator")
        self.call("PUT /channels/team/subscribers/ses_listener")
        send("read", to="bob", client_id="script", idempotency_key="read")
        send("acknowledged", to="bob", ack_mode="acknowledged", metadata={"text": TEXT})
        send("unacknowledged", to="bob", ack_mode="acknowledged")
        send("broadcast", channel="team", kind="status.update")
        self.call("POST /inbox/read", "bob", since=ids["broadcast"])
        self.call(f"POST /messages/{ids['acknowledged']}/ack", "bob")
        send("unread", to="bob", priority="urgent", ttl_s=1, client_id="script", idempotency_key="unread")
        send("reply", "bob", to="anna", reply_to=ids["acknowledged"], correlation_id=self.ids["todos"]["done"])
        send("private", to="carol")
        send("delegated", to="helper-1")
        send("queued", to="ses_away", msg_id="own-id")
        send("expired", to="ses_away", ttl_s=1)
        send("cancelled", to="ses_away")
        self.call(f"POST /messages/{ids['cancelled']}/cancel", "anna")
        wait_until(lambda: self.call(f"GET /messages/{ids['expired']}")["message"]["deliveries"][0]["reason"])

    def store_events(self) -> None:
        def deliver(label: str, kind: str, body: str, *, has_id: bool = True) -> None:
            signature = hmac.digest(b"fixture-secret-of-0.1", body.encode(), "sha256").hex()
            headers = {"x-github-event": kind, "x-hub-signature-256": f"sha256={signature}"}
            headers |= {"content-type": "application/json"} | ({"x-github-delivery": label} if has_id else {})
            self.webhooks[label] = {"headers": headers, "content": body}
            self.http.post("/hooks/github", **self.webhooks[label]).raise_for_status()
            self.ids["events"][label] = self.call("GET /events")["events"][0]["id"]

        for version, queue in enumerate(("outdated", "stars")):
            rule = {"name": "starred", "match": {"kind": "star"}, "queue": queue, "title": "Star for {repository}"}
            self.call("PUT /sources/github/rules", version=version, rules=[rule])
        common = {"repository": {"full_name": "acme/shop"}, "sender": {"login": "octocat"}}
        issue = json.dumps({"action": "opened", "issue": {"number": 7, "title": TEXT}, **common}, ensure_ascii=False)
        deliver("issue", "issues", issue)
        deliver("issue", "issues", issue)
        deliver("copy", "issues", issue)
        deliver("star", "star", json.dumps({"action": "created", **common}))
        deliver("ignored", "fork", json.dumps(common), has_id=False)
        deliver("unparsed", "issues", "\x00{")
        for queue in ("inbox", "stars"):
            self.ids["todos"][queue] = self.call(f"GET /todos?queue={queue}")["todos"][0]["id"]

    def record(self) -> dict[str, Any]:
        """Store all samples, and return them as 0.1 shows them."""
        for store in (self.store_tokens, self.store_todos, self.store_messages, self.store_events):
            store()
        shown = {
            kind: {label: self.call(f"GET /{kind}/{id}")[kind[:-1]] for label, id in ids.items()}
            for kind, ids in self.ids.items()
        }
        inputs = {"tokens": self.tokens, "leases": self.leases, "webhooks": self.webhooks}
        return {"written_at_ms": int(1000 * time.time()), **inputs, **shown}


def wait_until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.1)


def record(data: Path, *flags: str) -> dict[str, Any]:
    """Fill a daemon and kill it, so that SQLite's newest commits are only in the write-ahead log."""
    data.mkdir(0o700)
    (data / "postroom.toml").write_text(SETTINGS)
    port = free_port()
    with subprocess.Popen([sys.argv[1], "serve", "--data", data, "--port", str(port), *flags], cwd=data) as daemon:
        try:
            with httpx2.Client(base_url=f"http://127.0.0.1:{port}", transport=httpx2.HTTPTransport(retries=7)) as http:
                wait_until(lambda: http.get("/ready").is_success)
                return Recorder(http, (data / "admin-token").read_text().strip()).record()
        finally:
            daemon.kill()


def main() -> None:
    with neutral_home() as home, postgres.serve_postgres() as url:
        (output := home / "output").mkdir()
        for engine, flags in {"sqlite": [], "postgresql": ["--database", url]}.items():
            (output / f"{engine}.json").write_text(json.dumps(record(home / engine, *flags), ensure_ascii=False) + "\n")
        with tarfile.open(output / "data.tar.xz", "w:xz") as archive:
            archive.add(
                home / "sqlite", ".", filter=lambda each: each.replace(uid=0, gid=0, uname="", gname="", deep=False)
            )
        (output / "postgresql.sql").write_text(dump_database(url))
        check_portable(output)
        shutil.copytree(output, ROOT / "tests/release/0.1.0", dirs_exist_ok=True)


if __name__ == "__main__":
    main()
