"""Settings of release 0.1 that could not be kept."""

from postroom.compat.differences import Difference

AMBIGUOUS_SOURCE = Difference(
    old="A `[[source]]` with inline `secrets` and no key that only 0.1 has",
    now="The table has today's meaning, so the provider's built-in rules apply. Use `secrets_file` or `secrets_env` to "
    "keep the old meaning.",
)
AMBIGUOUS_RECEIVER = Difference(
    old="A `[[webhook]]` with inline `secrets` and no key that only 0.1 has",
    now="The receiver gets today's body. Add `allow_private = false` to keep the old body and address check.",
)
HOOKS_PORT = Difference(
    old="No second port unless `hooks_port` is set",
    now="Port 7374 opens by default, so a second daemon needs `--hooks-port 0`. The main port still serves `/hooks/`.",
)
QUEUE_TIMES = Difference(
    old="`backoff_s`, `backoff_cap_s`, `keep_done_s` and `keep_dead_s` in `[queue.NAME]`",
    now="Backoff and retention are the same for all queues, and the daemon logs a warning. To choose a retry's delay, "
    "pass `delay_s` to `fail`.",
)
DELIVERY_TIMES = Difference(
    old="`lease_s`, `ack_s` and `unknown_s` in `[post]`",
    now="Delivery timeouts are fixed, and the daemon logs a warning. Remove the keys.",
)

DIFFERENCES = (AMBIGUOUS_SOURCE, AMBIGUOUS_RECEIVER, HOOKS_PORT, QUEUE_TIMES, DELIVERY_TIMES)
