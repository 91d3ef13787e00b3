"""Record what happened to todos, after the commit."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence

from postroom.core import metrics
from postroom.queue.todos.model import Todo


def created(queues: Iterable[str]) -> None:
    """Count new todos, given as their queues."""
    for queue, count in Counter(queues).items():
        metrics.series(metrics.TODOS_CREATED, queue).inc(count)


def claimed(todos: Sequence[Todo]) -> None:
    """Count claims, and observe how long todos waited for their first one."""
    for queue, count in Counter(todo.queue for todo in todos).items():
        metrics.series(metrics.TODOS_CLAIMED, queue).inc(count)
    untried = [todo for todo in todos if todo.note is None]
    _observe(metrics.WAIT_SECONDS, ((todo.queue, todo.updated_at - todo.created_at) for todo in untried))


def completed(durations_ms: Iterable[tuple[str, int]]) -> None:
    """Observe successful attempts, given as queue and duration."""
    _observe(metrics.WORK_SECONDS, durations_ms)


def ended(attempts: Iterable[tuple[str, str]]) -> None:
    """Count attempts, given as queue and outcome."""
    for labels, count in Counter(attempts).items():
        metrics.series(metrics.ATTEMPTS, *labels).inc(count)


def _observe(histogram: metrics.Histogram, durations_ms: Iterable[tuple[str, int]]) -> None:
    by_queue = defaultdict(list)
    for queue, duration in durations_ms:
        by_queue[queue].append(duration / 1000 if duration > 0 else 0)  # the clock may have been set back
    for queue, durations in by_queue.items():
        metrics.series(histogram, queue).observe_all(durations)
