"""What 0.1's MCP server offered and today's cannot."""

from postroom.compat.differences import Difference

DIFFERENCES = (
    Difference(
        old="Results of calls that are also valid today",
        now="Today's result wins: a todo is not wrapped in `todo`, and a plain `swarm_read` marks mail as read. "
        "For 0.1's results and resource lists, connect to `/v0.1/mcp`, or set `POSTROOM_API=0.1` for `postroom mcp`.",
    ),
    Difference(
        old="Subscriptions to `queue://` and `inbox://`",
        now="The resources can be read but send no notifications. Long-poll with `wait_s`, or use `/v1/stream`.",
    ),
)
