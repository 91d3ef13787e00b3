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
SOURCE_ADD = Difference(
    old="`source add` with only `--provider` and `--queue`, and `source rotate` without `--secret-stdin`",
    now="These are today's commands: they need the daemon and generate the secret. Add `--secret-stdin`, or set "
    "`POSTROOM_API=0.1`.",
)
DELIVERY_TIMES = Difference(
    old="`lease_s`, `ack_s` and `unknown_s` in `[post]`",
    now="Delivery timeouts are fixed, and the daemon logs a warning. Remove the keys.",
)

DIFFERENCES = (AMBIGUOUS_SOURCE, AMBIGUOUS_RECEIVER, SOURCE_ADD, HOOKS_PORT, DELIVERY_TIMES)
