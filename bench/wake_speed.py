"""Measure how soon an idle agent asks its model after a message or a new todo, beside hcom."""

import json
import os
import shlex
import statistics
import subprocess
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import benchmark
import report
from patience import PATIENCE_S
from postroom.core.address import ADMIN_TOKEN, SOCKET, Daemon
from postroom.core.request import call_daemon
from processes import serve, wait_until
from standins.agents import Home
from standins.model import Model, Step, Turn
from standins.terminal import STANDIN

HCOM = report.ROOT / ".cache/hcom/bin/hcom"
PROGRAMS = {"claude": "Claude Code", "codex": "Codex", "opencode": "opencode"}
ARGUMENTS = {"claude": "Hello --permission-mode default", "codex": "Hello", "opencode": "--prompt Hello"}
REST_S = benchmark.size(1.5, smoke=0)
"""The pause before each measurement, in which the last turn ends. hcom writes nothing for 1.5 s after a prompt."""
ABOUT = """\
Each figure is the time until the model has the request, as the median of {rounds} rounds, with the slowest in brackets.
A message is timed from the start of the command, and a todo from the request that creates it. The real programs are
idle in tmux, after one turn with a stand-in model on loopback. One copy was started by `postroom setup` and
`postroom run`, and one by {hcom} with its own hooks and plugin. The measurements take turns.
"""


class TimedModel(Model):
    """Notes when each request has come."""

    def __init__(self) -> None:
        super().__init__()
        self.arrivals: list[tuple[float, str]] = []

    def next_step(self, turns: list[Turn], tools: list[str]) -> Step:
        if tools:
            self.arrivals.append((time.monotonic(), str(turns)))
        return "Ready."


class Agent:
    """An agent program with a home, a model and a tmux server of its own."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.model = TimedModel()
        self.home = Home(folder / "home", self.model.url, folder)
        self.home.shop.with_name(".tmux.conf").write_text("set -g remain-on-exit on")

    def run(self, *command: str | Path) -> str:
        environment = self.home.environment
        return subprocess.check_output(
            command, stdin=subprocess.DEVNULL, cwd=self.home.shop, env=environment, text=True, timeout=PATIENCE_S
        )

    def tmux(self, *words: str) -> str:
        return self.run("tmux", "-S", self.folder / "tmux", *words)

    @contextmanager
    def running(self, command: str) -> Iterator[None]:
        self.tmux("new-session", "-d", "-x", "150", "-y", "50", command)
        try:
            yield
        except Exception:
            print(self.tmux("capture-pane", "-p"))
            raise
        finally:
            self.tmux("kill-server")

    def await_first_turn(self) -> None:
        def has_answered() -> bool:
            screen = self.tmux("capture-pane", "-p")
            if "Trust all" in screen:  # Codex asks about new hooks
                self.tmux("send-keys", "2", "Enter")
                time.sleep(1)
            return "Ready." in screen

        wait_until(has_answered)

    def arrivals(self) -> list[tuple[float, str]]:
        return self.model.arrivals

    def seconds_until(self, text: str, start: float) -> float:
        """Return how long it took until the first request with this text."""

        def find() -> list[float]:
            return [at - start for at, request in self.arrivals() if at > start and text in request]

        wait_until(find)
        return find()[0]

    def time_message(self, *command: str | Path) -> float:
        time.sleep(REST_S)
        text = f"Message {time.time_ns()}"
        start = time.monotonic()
        self.run(*command, text)
        return self.seconds_until(text, start)

    def time_todo(self, queue: str) -> float:
        time.sleep(REST_S)
        daemon = Daemon(f"unix:{self.folder / SOCKET}", (self.folder / ADMIN_TOKEN).read_text(), "boss")
        start = time.monotonic()
        created = call_daemon(daemon, "POST", "/v1/todos", {"queue": queue, "title": "Build the release"})
        seconds = self.seconds_until(queue, start)
        path = f"/v1/todos/{created['todo']['id']}"
        worker = daemon._replace(agent="shop")
        claimed = call_daemon(worker, "POST", f"{path}/claim", {})
        call_daemon(worker, "POST", f"{path}/complete", {"lease_id": claimed["lease_id"]})
        return seconds


class StandIn(Agent):
    """Takes the place of Claude Code in a smoke run, which has no real programs."""

    def install(self) -> str:
        """Return the command that starts it."""
        (self.folder / "claude").symlink_to(STANDIN)
        (self.folder / "log").touch()
        os.mkfifo(self.folder / "fifo")
        return shlex.join(["python", *(str(self.folder / name) for name in ("claude", "log", "fifo"))])

    def arrivals(self) -> list[tuple[float, str]]:
        *lines, _ = (self.folder / "log").read_text().split("\n")
        return [(fact["at"], fact.get("sent", "")) for fact in map(json.loads, lines)]


def create_peer(folder: Path) -> Agent:
    """Return an agent for hcom, without Postroom's tools and without hcom's check for updates."""
    peer = Agent(folder)
    home = peer.home.shop.parent
    (home / "bin/hcom").symlink_to(HCOM)
    (home / ".hcom/.tmp/flags").mkdir(parents=True)
    (home / ".hcom/.tmp/flags/update_check").touch()
    for name, key in ((".claude.json", "mcpServers"), (".config/opencode/opencode.json", "mcp")):
        settings = json.loads((home / name).read_text())
        del settings[key]
        (home / name).write_text(json.dumps(settings))
    codex = home / ".codex/config.toml"
    codex.write_text(codex.read_text().partition("[mcp_servers")[0])
    return peer


def measure(folder: Path, program: str, rounds: int) -> list[list[float]]:
    """Return the times of hcom's messages, of Postroom's, and of its todos."""
    ours = Agent(folder / "ours")
    peer = create_peer(folder / "peer")
    command = f"{program} {ARGUMENTS[program]}"
    with ExitStack() as stack:
        stack.enter_context(peer.running(f"hcom {command}"))
        stack.enter_context(serve(ours.folder))
        ours.run("postroom", "setup", program)
        stack.enter_context(ours.running(f"postroom run --queue builds -- {command}"))
        peer.await_first_turn()
        ours.await_first_turn()
        peer_messages, messages, todos = [], [], []
        for _ in range(rounds):
            peer_messages.append(peer.time_message("hcom", "send", "-b", "--"))
            messages.append(ours.time_message("postroom", "send", "shop"))
            todos.append(ours.time_todo("builds"))
    return [peer_messages, messages, todos]


def measure_stand_in(folder: Path) -> list[list[float]]:
    ours = StandIn(folder)
    with serve(folder), ours.running(f"postroom attach --queue builds; exec {ours.install()}"):
        return [[], [ours.time_message("postroom", "send", "shop")], [ours.time_todo("builds")]]


def summarize(seconds: list[float]) -> str:
    return f"{statistics.median(seconds):.2f} s ({max(seconds):.2f})" if seconds else "-"


def main() -> None:
    parser = benchmark.create_parser(__doc__, rounds=5)
    benchmark.add_parts(parser, list(PROGRAMS))
    options = parser.parse_args()
    rows = [["program", "`hcom send`", "`postroom send`", "new todo"]]
    for program in benchmark.size(options.parts, smoke=["claude"]):
        with TemporaryDirectory(prefix="postroom-", ignore_cleanup_errors=True) as folder:
            if benchmark.IS_SMOKE:
                columns = measure_stand_in(Path(folder))
            else:
                columns = measure(Path(folder), program, options.rounds)
        rows.append([PROGRAMS[program], *map(summarize, columns)])
    about = ABOUT.format(rounds=options.rounds, hcom=f"hcom {os.environ['HCOM_RELEASE']}")
    report.publish("wake", "Waking an idle agent", f"{about}\n{report.to_markdown(rows)}")


if __name__ == "__main__":
    main()
