"""Play one seed's script against a daemon, from a proxy between it and the forge, until everything is at rest."""

import re
import threading
import time
from contextlib import ExitStack, closing
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import httpx2

from leftovers import temporary_folder
from standins.forges.simulated import SimulatedRepository
from standins.forges.web import Reply, serve
from standins.server import Cut
from unattended.issues.model.clock import Clock
from unattended.issues.model.daemon import Daemon
from unattended.issues.model.history import UNACKNOWLEDGED, History
from unattended.issues.model.people import People, brief, log_of
from unattended.issues.model.script import moment_of, unsettle, write_script
from unattended.issues.publishing.proxy import HOP_BY_HOP

DEADLINE_S = 180
LONG_S = 400
"""Longer than the daemon waits before a sweep, or for a poll to bring an activity."""
MAX_ROUNDS = 25
THROTTLED_S = 120
"""Longer than the client would wait within a request."""
TOKEN = re.compile(r"word\d+x")


class Restless(Exception):
    """The daemon has died by itself, or does not come to rest."""


@dataclass(kw_only=True)
class Outcome:
    history: History
    error: str
    requests: list[dict]
    """None for a release that stores no dispositions."""
    todos: list[dict]
    finished_runs: set[str]
    problems: list[dict]
    log: str
    cpu_s: float


def play(seed, *, hosted, launcher, database=None, people=People):
    """Run a seed in a new repository. Threads and processes race, so a repetition can take another course."""
    with ExitStack() as stack:
        data = Path(stack.enter_context(temporary_folder(ignore_cleanup_errors=True)))
        clock = Clock(data / "clock", is_real=not isinstance(hosted, SimulatedRepository))
        daemon = Daemon(launcher, data=data, database=database, clock=clock)
        if not clock.is_real:
            unsettle(hosted.server, seed)
        trial = _Trial(write_script(seed), hosted, daemon, _connect(hosted, clock, stack), people)
        trial.people.is_ci_strict = seed % 3 == 0
        daemon.configure(hosted, stack.enter_context(serve(trial.answer)), partial(trial.people.configure, seed=seed))
        stack.enter_context(closing(daemon))
        try:
            trial.run()
            error = ""
        except Restless as reason:
            error = str(reason)
        status = daemon.call("GET", "status")
        daemon.kill()
        columns = "key kind disposition reason todo_id is_pending decided_at"
        return Outcome(
            history=trial.history,
            error=error,
            requests=daemon.rows("requests", columns),
            todos=daemon.rows("todos", "id queue kind subject state reason blocked trusted note"),
            finished_runs={each["id"] for each in daemon.rows("runs", "id", "outcome = 'done'")},
            problems=status.json()["problems"] if status else [],
            log=daemon.log(),
            cpu_s=daemon.cpu_s,
        )


def _connect(hosted, clock, stack):
    """Return a function that has the forge answer a request."""
    if not clock.is_real:
        server = hosted.server
        server.now, server.let_pass = clock.now, clock.let_pass
        return server.answer
    http = stack.enter_context(httpx2.Client(base_url=hosted.url, timeout=60, verify=False))

    def forward(request):
        headers = {name: value for name, value in request.headers.items() if name not in HOP_BY_HOP}
        found = http.request(request.method, request.path, params=request.query, headers=headers, content=request.body)
        kept = {name: value for name, value in found.headers.items() if name not in {*HOP_BY_HOP, "content-encoding"}}
        return Reply(found.status_code, found.content, kept)

    return forward


class _Trial:
    def __init__(self, script, hosted, daemon, forward, people):
        self.script, self.daemon, self.clock, self._forward = script, daemon, daemon.clock, forward
        self.history = History(self.clock)
        self.people = people(hosted, self.history, daemon)
        self._lock = threading.Lock()
        """Requests and acts take turns."""
        self._wants_poll = threading.Event()
        self._deadline = time.monotonic() + DEADLINE_S
        self._failure = None
        self._stand_in, self._is_throttled = None if self.clock.is_real else hosted.server, False

    def run(self):
        self.clock.let_pass(0 if self.clock.is_real else LONG_S)
        self.daemon.start()
        self._settle()
        [(polled_at,)] = self.daemon.sql("select polled_at from polls")
        assert abs(polled_at / 1000 - self.clock.seconds()) < DEADLINE_S, "the daemon does not follow the clock"
        while self.script:  # most steps are taken by a request; this takes those that none has fitted
            with self._lock:
                self._perform(self.script.pop(0), "at rest")
            self._settle()
        self.clock.let_pass(LONG_S)
        self.history.add("a long time passes", "model")
        self._settle()

    def answer(self, request):
        try:
            return self._answer(request)
        except Cut:
            raise
        except Exception as error:
            self._failure = error
            raise

    def _answer(self, request):
        if request.path.startswith("/step/"):
            with self._lock:
                return Reply(200, f"{self.people.answer_step(*request.path.split('/')[2:])}\n".encode())
        moment = moment_of(request)
        place = re.sub(r".*?shop-\d+(\.git)?/?", "", request.path)
        name = "a run" if moment == "run" else f"{request.method} {place}"
        with self._lock:
            if self.daemon.is_killed and moment != "run" and ".git/" not in request.path:
                raise Cut  # it was waiting for its turn
            step = self._take_step(moment)
            if step and not step.is_after and moment != "run":
                self._perform(step, f"before {name}", in_request=True)
                if step.fault in ("kill", "lose"):
                    raise Cut
            reply = self._start_run(request) if moment == "run" else self._pass_on(request, moment, step)
            if step and (step.is_after or moment == "run"):
                self._perform(step, f"{'during' if moment == 'run' else 'after'} {name}", in_request=moment != "run")
                if step.fault in ("kill", "lose") and moment != "run":
                    raise Cut
        if step and step.fault == "delay":
            self.daemon.poll()
            while self.daemon.is_polling() and not self.daemon.is_killed and time.monotonic() < self._deadline:
                time.sleep(0.03)
        return reply

    def _take_step(self, moment):
        if not (self.script and self.script[0].moment in ("any", moment)):
            return None
        self.script[0].skips -= 1
        return self.script.pop(0) if self.script[0].skips < 0 else None

    def _pass_on(self, request, moment, step):
        reply = self._forward(request)
        if moment == "push" and (found := re.search(rb"ok refs/heads/(\S+)", reply.content())):
            is_unheard = self.daemon.is_killed or (step and step.fault in ("kill", "lose"))
            self.people.see_push(found[1].decode(), note=UNACKNOWLEDGED if is_unheard else "")
        elif moment == "pull" and reply.status == 201:
            self.people.see_pulls()
        if moment in ("pull", "write") and reply.status < 300:
            self.people.see_text(request.body.decode(errors="replace"))
        return reply

    def _start_run(self, request):
        run = request.path.rpartition("/")[2]
        [(subject, todo)] = self.daemon.sql(f"select subject, todo_id from runs where id = '{run}'")
        [(todo_kind,)] = self.daemon.sql(f"select kind from todos where id = '{todo}'")
        issue = self.people.issue_of(subject)
        tokens = frozenset(TOKEN.findall((self.daemon.data / f"task-{run}").read_text()))
        note = f"{run[-8:]} for {todo[-8:]} reads {brief(tokens)}"
        self.history.add("run", "agent", issue=issue, token=run, lines=tokens, todo_kind=todo_kind, note=note)
        self.people.see_run(issue, tokens)
        return Reply(200, f"{log_of(issue)}\n".encode())

    def _perform(self, step, when, *, in_request=False):
        self.history.add("step", "model", note=when + " (delayed)" * (step.fault == "delay" and when != "at rest"))
        for _ in range(step.acts):
            self.clock.let_pass(step.random.choice([0, 1] if self.clock.is_real else [0, 1, 2, 2]))
            self.people.act(step.random)
        if step.spends_quota and self._stand_in:
            self._stand_in.use_up_quota(THROTTLED_S)
            self._is_throttled = True
            self.history.add("spend the quota", "model")
        if step.fault == "kill" and not self.daemon.is_killed:
            self.daemon.kill()
            self.history.add("kill", "model")
        elif step.fault == "lose" and in_request:
            self.history.add("lose", "model", note="the response" if step.is_after else "the request")
        if step.polls:
            self._wants_poll.set()

    def _round(self):
        """Poll, and wait until the daemon is idle. Return whether nothing has happened or is left to retry."""
        known, todos = len(self.history.entries), self.daemon.count_todos()
        self._wants_poll.set()
        while self._wants_poll.is_set() or self.daemon.is_killed or not self.daemon.is_idle():
            self._attend()
        with self._lock:
            is_late = self._stand_in and self._stand_in.catch_up()
            if was_throttled := self._is_throttled:
                self.clock.let_pass(THROTTLED_S + 1)
                self._is_throttled = self.daemon.is_paused()
        is_waiting = self.daemon.end_backoff() or is_late or was_throttled
        return not is_waiting and (known, todos) == (len(self.history.entries), self.daemon.count_todos())

    def _attend(self):
        if self._failure:
            raise self._failure
        if time.monotonic() > self._deadline:
            raise Restless(f"the daemon is still busy after {DEADLINE_S} s")
        with self._lock:  # wait for the end of a kill
            is_killed, has_died = self.daemon.is_killed, not self.daemon.process.is_running()
        if is_killed:
            self.daemon.start()
            self._wants_poll.set()
        elif has_died:
            raise Restless("the daemon has ended by itself")
        elif self._wants_poll.is_set():
            self._wants_poll.clear()
            self.daemon.poll()
        else:
            self.daemon.end_pause()
            time.sleep(0.04)

    def _settle(self):
        if not any(self._round() for _ in range(MAX_ROUNDS)):
            raise Restless(f"the daemon is not at rest after {MAX_ROUNDS} polls")
        self.history.add("rest", "model")
