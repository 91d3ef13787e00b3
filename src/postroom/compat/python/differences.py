"""What could not be kept of the Python library of 0.1."""

from postroom.compat.differences import Difference

SOURCE = Difference(
    old="`NewTodo(source=…, event_id=…)`, `Todo.source`",
    now="Only webhooks set them, and `source` is otherwise None. Use `kind` or the payload.",
)

DIFFERENCES = (
    Difference(
        old="Worker defaults: 16 handlers, the queue's lease, 30 s to stop, no signal handling, no delay for `Release`",
        now="As in 0.2: 1 handler, 60 s, no limit, signals stop the worker, 5 s. "
        "Pass `concurrency`, `lease_s`, `shutdown_s`, `run(signals=False)` and `Release(delay_s=0)`.",
    ),
    Difference(
        old="`wait_s`, `flush_s`, `clock`, `jitter` and `keys` of `Worker` and `Client`; `Client(transport=…)`",
        now="The five options are accepted, but the library times its own requests. "
        "`stream` and a worker's heartbeats bypass `transport`.",
    ),
    Difference(
        old="`WakeRequest(repo, lease_id, trigger_id, body)` without keywords; an adapter on a custom `--socket`",
        now="As in 0.2, `body` is second. Name the arguments. Give the adapter `terminal.sock` in the data folder.",
    ),
    Difference(
        old="`create_many` returned an error for each bad todo; `claim` refused a todo that the caller held",
        now="Only with `worker`, `request_id` or `claim_key`. "
        "Otherwise a bad todo raises and none is stored, and a repeated claim succeeds.",
    ),
    Difference(
        old="Results were frozen dataclasses; listed todos had `payload`, `result` and `lease_id` None",
        now="Attributes remain, but not `hash` or `dataclasses.asdict`: use `todo.id` and `dict(todo)`. "
        "Listed todos lack those three: call `get`.",
    ),
    Difference(
        old="`Ended.replayed`",
        now="Recognizes repeats among the same client's last 1,000 outcomes. `outcomes` recognizes all.",
    ),
    Difference(
        old="`owner`, `claimed_at` and `claim_key` were None after a failure",
        now="They describe the last claim. Check `state`.",
    ),
    Difference(
        old="The texts of errors; `Invalid` for a wake that is not JSON",
        now="Match on `code` and `field`. Such a wake raises `TypeError`, as in 0.2.",
    ),
    SOURCE,
    Difference(
        old="The coordination adapter's errors for a malformed or refusing peer",
        now="Their classes and texts are today's. See [coordination engines](../mail/coordination.md).",
    ),
    Difference(
        old="The daemon's internals, such as `postroom.services`, `postroom.store` and `Principal`",
        now="Use `postroom.connect`.",
    ),
)
