"""The counters and histograms of this process. Parts update them, and `monitoring/metrics.py` exports them."""

from bisect import bisect_right
from collections.abc import Iterable
from functools import cache
from typing import TypeVar

import prometheus_client
from prometheus_client import CollectorRegistry, Counter


class Histogram(prometheus_client.Histogram):
    """A histogram that also takes batches. One `observe` for each todo costs a tenth of a drain's CPU time."""

    def observe_all(self, amounts: Iterable[float]) -> None:
        """Observe each amount."""
        ordered, counted = sorted(amounts), 0
        self._sum.inc(sum(ordered))
        for bucket, bound in zip(self._buckets, self._upper_bounds, strict=True):
            if count := bisect_right(ordered, bound) - counted:
                bucket.inc(count)
                counted += count


MetricT = TypeVar("MetricT", Counter, Histogram)

REGISTRY = CollectorRegistry()
WORK_BUCKETS_S = (0.01, 0.1, 0.5, 1, 5, 15, 60, 300, 900, 1800, 3600, 14_400, 86_400)

LABEL_VALUES = {
    "outcome": ("done", "failed", "released", "asked", "expired"),
    "interface": ("api", "mcp", "webhook", "page"),
    "status": ("2xx", "3xx", "4xx", "5xx"),
}
"""The values of the labels that do not depend on settings or data."""
LABELLED: dict[Counter | Histogram, tuple[str, ...]] = {}
"""The label names of each metric, so that all its series can be exported from zero."""


@cache
def series(metric: MetricT, *labels: str) -> MetricT:
    """Return the series with these labels. The library's own lookup is slower than an update."""
    return metric.labels(*labels)


def _counter(name: str, help: str, *labels: str) -> Counter:
    counter = Counter(name, help, labels, namespace="postroom", registry=REGISTRY)
    LABELLED[counter] = labels
    return counter


def _histogram(name: str, help: str, *labels: str, buckets: tuple[float, ...] = Histogram.DEFAULT_BUCKETS) -> Histogram:
    histogram = Histogram(name, help, labels, namespace="postroom", registry=REGISTRY, buckets=buckets)
    LABELLED[histogram] = labels
    return histogram


TODOS_CREATED = _counter("todos_enqueued", "Todos created.", "queue")
TODOS_CLAIMED = _counter("todos_claimed", "Todos claimed.", "queue")
ATTEMPTS = _counter("attempts", "Attempts ended, by outcome.", "queue", "outcome")
WAIT_SECONDS = _histogram("todo_wait_seconds", "Time from creation to first claim.", "queue", buckets=WORK_BUCKETS_S)
WORK_SECONDS = _histogram("todo_work_seconds", "Time from last claim to completion.", "queue", buckets=WORK_BUCKETS_S)
REQUESTS = _counter("http_requests", "HTTP responses, by status class.", "interface", "status")
REQUEST_SECONDS = _histogram("http_request_seconds", "Time to the response headers, long polls included.", "interface")
TICK_SECONDS = _histogram("tick_seconds", "Duration of the periodic maintenance.")
