"""Prometheus: the text of `/metrics`, and the middleware that measures requests."""

import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import product

from prometheus_client.core import GaugeMetricFamily, Metric
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from postroom.core import metrics
from postroom.server.monitoring.model import Status

INTERFACES = {"mcp": "mcp", "hooks": "webhook", **dict.fromkeys(("v1", "swarm", "health", "ready", "metrics"), "api")}
"""By the first segment of the path. Everything else is a page."""


@dataclass
class Scrape:
    """A collector of all metrics, limited to the queues in one caller's status."""

    status: Status
    runners: Sequence[Metric] = ()

    def collect(self) -> Iterator[Metric]:
        """Yield the gauges of the database, then the counters and histograms of this process."""
        yield from self._gauges()
        yield from self.runners
        queues = {queue.queue for queue in self.status.queues}
        values = {**metrics.LABEL_VALUES, "queue": tuple(queues)}
        for metric, labels in metrics.LABELLED.items():
            for series in filter(None, product(*(values[label] for label in labels))):
                metric.labels(*series)
        for family in metrics.REGISTRY.collect():
            family.samples = [
                sample
                for sample in family.samples
                if not sample.name.endswith("_created")
                and ("queue" not in sample.labels or sample.labels["queue"] in queues)
            ]
            yield family

    def _gauges(self) -> list[Metric]:
        status = self.status
        todos = GaugeMetricFamily("postroom_todos", "Todos that are not done.", labels=["queue", "state"])
        oldest = GaugeMetricFamily("postroom_oldest_todo_seconds", "Age of the oldest waiting todo.", labels=["queue"])
        messages = GaugeMetricFamily("postroom_messages", "Messages that are queued or failed.", labels=["state"])
        for queue in status.queues:
            for state in ("waiting", "delayed", "blocked", "running", "failed", "dead"):
                todos.add_metric([queue.queue, state], getattr(queue, state))
            oldest.add_metric([queue.queue], (status.now - queue.oldest_at) / 1000 if queue.oldest_at else 0)
        for state in ("queued", "failed"):
            messages.add_metric([state], sum(mail.count for mail in status.mail if mail.state == state))
        problems = GaugeMetricFamily("postroom_problems", "Problems that the status lists.", len(status.problems))
        return [todos, oldest, messages, problems]


class MeasureRequests:
    """ASGI middleware that counts and times HTTP responses."""

    def __init__(self, app: ASGIApp) -> None:
        self.app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return await self.app(scope, receive, send)
        interface, started_at = INTERFACES.get(scope["path"][1:].partition("/")[0], "page"), time.monotonic()

        def record(status: int) -> None:
            metrics.series(metrics.REQUESTS, interface, f"{status // 100}xx").inc()
            metrics.series(metrics.REQUEST_SECONDS, interface).observe(time.monotonic() - started_at)

        async def send_and_record(message: Message) -> None:
            if message["type"] == "http.response.start":
                record(message["status"])
            await send(message)

        try:
            return await self.app(scope, receive, send_and_record)
        except Exception:  # Starlette answers these outside all middleware
            record(500)
            raise
