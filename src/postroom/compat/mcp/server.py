"""Decide which release an MCP request belongs to. 0.1's tools load on first use."""

import re
from collections.abc import Iterable
from typing import Any

from mcp.server.lowlevel.helper_types import ReadResourceContents
from mcp.server.mcpserver import Context
from mcp_types import ListResourcesResult, ListResourceTemplatesResult, ResourceTemplate

from postroom.compat.http.middleware import SELECTED
from postroom.core.http import mcp

OLD_ARGUMENTS: dict[str, set[str]] = {
    "list_todos": {"assignee", "limit"},
    "get_todo": {"field", "offset"},
    "claim_next": {"limit", "ttl_s", "worker"},
    "claim": {"ttl_s", "claim_key", "worker"},
    "heartbeat": {"ttl_s"},
    "complete": set(),
    "fail": {"error", "result", "retry_in_s"},
    "release": {"delay_s"},
    "create_for": {"kind", "max_attempts", "available_at", "request_id"},
    "send_message": {"payload"},
    "swarm_read": {"for", "limit", "field", "offset"},
    "ack_message": {"endpoint"},
    "who": {"name", "offset"},
}
"""0.1's tools, each with the arguments that mark a call as 0.1's."""
NEW_ARGUMENTS = {"body", "part", "subject", "after", "steps"}


def _is_old(name: str, arguments: dict[str, Any]) -> bool:
    match name, arguments:
        case "list_todos", {"state": "parked" | "cancelled"}:
            return True
        case "create_for", {"assignee": str(assignee)} if "/" in assignee:
            return True
        case "swarm_read", {"since": str(since)} if re.fullmatch(r"s\.\d+|latest", since):
            return True
        case "fail", _ if "note" not in arguments:
            return True
    return any(arguments.get(key) is not None for key in OLD_ARGUMENTS[name])


class ToolServer(mcp.ToolServer):
    """Lists today's tools only, and also answers the calls of 0.1."""

    async def call_tool(self, name: str, arguments: dict[str, Any], context: Context | None = None) -> Any:
        if context and name in OLD_ARGUMENTS and NEW_ARGUMENTS.isdisjoint(arguments):
            request = mcp.request_of(context)
            if SELECTED in request.scope or _is_old(name, arguments):
                from postroom.compat.mcp import tools

                return await tools.call_tool(request, name, arguments)
        return await super().call_tool(name, arguments, context)

    async def read_resource(self, uri: Any, context: Context | None = None) -> Iterable[ReadResourceContents]:
        from postroom.compat.mcp import resources

        assert context
        return [ReadResourceContents(await resources.read(mcp.request_of(context), str(uri)), resources.MIME)]

    # The SDK's public list methods do not receive the request.
    async def _handle_list_resources(self, ctx: Any, params: Any) -> ListResourcesResult:
        if SELECTED not in ctx.request.scope:
            return ListResourcesResult(resources=[])
        from postroom.compat.mcp import resources

        return ListResourcesResult(resources=resources.find(ctx.request))

    async def _handle_list_resource_templates(self, ctx: Any, params: Any) -> ListResourceTemplatesResult:
        kinds = ("queue", "inbox") if SELECTED in ctx.request.scope else ()
        templates = [ResourceTemplate(name=kind, uri_template=f"{kind}://{{+name}}") for kind in kinds]
        return ListResourceTemplatesResult(resource_templates=templates)
