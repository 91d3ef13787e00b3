"""Measure the daemon's start, a run's start and the way from a label to a pull request, beside earlier releases."""

import sys
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from functools import partial
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

import httpx2
import tomlkit

import benchmark
import report
from patience import PATIENCE_S
from postroom.core.address import ADMIN_TOKEN, SOCKET
from processes import serve, wait_until
from releases import released_python
from testbed import Testbed, count, serve_local_gitea, serve_local_postgres
from unattended.issues.publishing.project import configure
from unattended.issues.publishing.proxy import serve_proxy
from unattended.runners.repositories import sh

CURRENT = "this version"
RELEASES = benchmark.size(["0.9.0"], smoke=["0.9.0"])
WARM_UP_ROUNDS = benchmark.size(1, smoke=0)
IDLE_S = benchmark.size(0.5, smoke=0)
"""The pause after each measurement, in which a daemon ends its background work."""

DAEMON = "The daemon's start, to its first answer"
RUN = "New todo to running agent program"
RUN_ON_POSTGRESQL = "The same on PostgreSQL"
LABEL = "Label to pull request"
LABEL_WITHOUT_GITEA = "The same without Gitea's time for the push and the pull request"
RUNNER = """
[[runner]]
name = "fixer"
sandbox = false
queues = ["fixes"]
program = "sh"
arguments = ["-c", ": > {data}/started"]
repository = "{data}/shop"
runs_an_hour = 1000
"""
METHOD = """\
Each figure is the median of {rounds} rounds, after one that is not counted. The database is SQLite unless stated.
A run starts in an empty repository, without fetch or setup. A daemon's first run, which is not counted, also waits for
the supervisor's code to load. For a label, the clock runs from the start of the poll that finds it until a local Gitea
has opened the pull request. The agent and the check end immediately.
"""
COMPARISON = """\
These are the [starts of the performance page](../../docs/internals/performance.md#starts). The versions take turns for
{rounds} rounds, all with today's dependencies. A figure is the median of the rounds' ratios of time, so below 1 this
version is faster.
"""

Seconds = dict[str, float]
"""One round's times of one version, by the title of their row."""
Timer = Callable[[], Seconds]
Preparation = Callable[[Path, str], AbstractContextManager[Timer]]
"""Takes an empty data folder and a version's Python, and provides the function that measures one round."""


def post(data: Path, path: str, **values: object) -> None:
    """Send a request without the client, which belongs to one version."""
    transport = httpx2.HTTPTransport(uds=str(data / SOCKET), verify=False)  # reading certificates would take time
    headers = {"authorization": f"Bearer {(data / ADMIN_TOKEN).read_text()}"}
    with httpx2.Client(transport=transport, headers=headers, timeout=PATIENCE_S) as http:
        http.post(f"http://localhost{path}", json=values or None).raise_for_status()


def wait_until_idle(data: Path, url: str) -> None:
    wait_until(lambda: count(url, "todos where state <> 'done'") == 0)
    wait_until(lambda: not any(data.glob("runs/*.json")))


@contextmanager
def prepare_daemon(data: Path, python: str) -> Iterator[Timer]:
    def measure() -> Seconds:
        started = time.perf_counter()
        with serve(data, python=python, warm=False, HOME=str(data)):
            return {DAEMON: time.perf_counter() - started}

    yield measure


@contextmanager
def prepare_run(data: Path, python: str, *, bed: Testbed | None) -> Iterator[Timer]:
    """Use the PostgreSQL server of `bed`, or else SQLite."""
    sh(data, "git init -q shop; git -C shop commit -q --allow-empty -m First")
    (data / "postroom.toml").write_text(RUNNER.format(data=data))
    marker = data / "started"
    title = RUN_ON_POSTGRESQL if bed else RUN

    def measure() -> Seconds:
        marker.unlink(missing_ok=True)
        created_at = time.time()
        post(data, "/v1/todos", queue="fixes", title="Fix it")
        wait_until(marker.exists)
        wait_until_idle(data, url)
        return {title: marker.stat().st_mtime - created_at}

    with ExitStack() as stack:
        url = stack.enter_context(bed.database("postgresql")) if bed else f"sqlite:///{data}/bench.db"
        stack.enter_context(serve(data, python=python, POSTROOM_DATABASE=url))
        yield measure


def write_for_release(file: Path) -> None:
    """Release 0.9 has no `format`, and does the same work as this version only with what its `init` writes."""
    settings = tomlkit.parse(file.read_text())
    del settings["format"]
    settings["runner"][0].update(clean_check=True, evidence=True)
    settings["source"][0].update(
        respond_to="comments",
        branch="postroom/{number}-{topic}",
        yield_to_pull_requests=True,
        wait_for_blockers=True,
        push_to_pull_requests=True,
        review_pull_requests=True,
    )
    file.write_text(tomlkit.dumps(settings))


@contextmanager
def prepare_label(data: Path, python: str, *, gitea) -> Iterator[Timer]:
    hosted = gitea.create_repository()
    url = f"sqlite:///{data}/bench.db"
    gitea_s: list[float] = []
    opened_at: list[float] = []

    def observe(write, forward):
        response = forward()
        if write in ("push", "pull"):
            gitea_s.append(response.elapsed.total_seconds())
        if write == "pull" and response.is_success:
            opened_at.append(time.perf_counter())
        return response

    def measure() -> Seconds:
        gitea_s.clear()
        opened_at.clear()
        hosted.label(hosted.open_issue())
        started = time.perf_counter()
        post(data, "/v1/sources/forge/poll")
        wait_until(lambda: opened_at)
        total_s = opened_at[0] - started
        wait_until_idle(data, url)
        return {LABEL: total_s, LABEL_WITHOUT_GITEA: total_s - sum(gitea_s)}

    with serve_proxy(hosted.url) as proxy:
        proxy.intercept = observe
        polling = {"poll": True, "poll_interval_s": 3600, "repositories": [hosted.name], "require_label": True}
        limits = {"max_open_pull_requests": 1000}  # each round leaves its pull request open
        configure(data, hosted, url=proxy.url, runner={"publish_to": "forge"}, **polling, **limits)
        if python != sys.executable:
            write_for_release(data / "postroom.toml")
        with serve(data, python=python, POSTROOM_DATABASE=url):
            yield measure


@contextmanager
def provide_servers(part: str) -> Iterator[Preparation]:
    """Start the servers that the versions share in this part."""
    if part == "daemon":
        yield prepare_daemon
    elif part == "run":
        yield partial(prepare_run, bed=None)
    elif part == "run-postgresql":
        with serve_local_postgres() as server:
            yield partial(prepare_run, bed=Testbed(server=server, rounds=0, jobs=0, seconds=0))
    else:
        with serve_local_gitea() as gitea:
            yield partial(prepare_label, gitea=gitea)


def measure_part(part: str, pythons: dict[str, str], rounds: int) -> dict[str, dict[str, list[float]]]:
    """Return the times by row and version. Each round begins with another version."""
    times: dict[str, dict[str, list[float]]] = defaultdict(lambda: defaultdict(list))
    with provide_servers(part) as prepare, ExitStack() as stack:
        timers = []
        for version, python in pythons.items():
            data = Path(stack.enter_context(TemporaryDirectory(prefix="bench-", ignore_cleanup_errors=True)))
            timers.append((version, stack.enter_context(prepare(data, python))))
        for number in range(WARM_UP_ROUNDS + rounds):
            for version, timer in timers:
                for title, seconds in timer().items():
                    print(f"{title}, {version}: {seconds:.2f} s", file=sys.stderr)
                    if number >= WARM_UP_ROUNDS:
                        times[title][version].append(seconds)
                time.sleep(IDLE_S)
            timers.append(timers.pop(0))
    return times


def describe_times(times: dict[str, dict[str, list[float]]]) -> str:
    rows = [["Start", "median, in seconds"]]
    for title, by_version in times.items():
        rows.append([title, f"{median(by_version[CURRENT]):.2f}"])
    return report.to_markdown(rows)


def describe_ratios(times: dict[str, dict[str, list[float]]]) -> str:
    rows = [["Start", *(f"ratio to {release}" for release in RELEASES)]]
    for title, by_version in times.items():
        row = [title]
        for release in RELEASES:
            ratios = [new / old for new, old in zip(by_version[CURRENT], by_version[release], strict=True)]
            row.append(f"{median(ratios):.2f}")
        rows.append(row)
    return report.to_markdown(rows)


def main() -> None:
    all_parts = ["daemon", "run", "run-postgresql", "label"]
    parser = benchmark.create_parser(__doc__, rounds=15)
    benchmark.add_parts(parser, all_parts)
    options = parser.parse_args()
    if options.write and options.parts != all_parts:
        parser.error("--write needs all parts, since a table comes from one run")
    pythons = {CURRENT: sys.executable} | {release: released_python(release) for release in RELEASES}
    times = {}
    for part in options.parts:
        times |= measure_part(part, pythons, options.rounds)
    if options.parts != all_parts:
        print(describe_times(times), describe_ratios(times), sep="\n\n")
        return
    report.publish_on_page("starts", "Starts", describe_times(times), method=METHOD.format(rounds=options.rounds))
    comparison = f"{COMPARISON.format(rounds=options.rounds)}\n{describe_ratios(times)}"
    report.publish("release", "Starts", comparison, command="make bench NAME=starts")


if __name__ == "__main__":
    main()
