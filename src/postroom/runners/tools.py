"""The MCP tools with which an agent examines its work. Outside a run it has only `verify`, and only with a checker."""

from typing import Annotated, Any

from mcp.server.mcpserver import Context
from mcp_types import CallToolResult, ContentBlock, ImageContent, TextContent
from pydantic import Field

from postroom.agents.identity.tools import Caller
from postroom.core.caller import STILL_RUNNING
from postroom.core.http.mcp import request_of
from postroom.core.http.services import services_of
from postroom.queue.checks.service import Checks
from postroom.queue.todos.requests import Pages
from postroom.runners.active.verifying import request_report
from postroom.runners.report_requests import WorkReport
from postroom.runners.service import Runners


async def verify(caller: Caller, context: Context) -> CallToolResult:
    """Check your files, committed or not, as `complete` will, and get the reviewer's report. Can take minutes."""
    if not caller.run:
        text = await services_of(request_of(context)).find(Checks).verify(caller)
        return CallToolResult(content=[TextContent(type="text", text=text)])
    report = await request_report(services_of(request_of(context)).find(Runners).data, caller)
    return _as_result(report)


async def screenshot(caller: Caller, context: Context, pages: Annotated[Pages, Field(min_length=1)]) -> CallToolResult:
    """See pages of the application with your present files, if your task offers screenshots. Changes nothing."""
    report = await request_report(services_of(request_of(context)).find(Runners).data, caller, pages)
    return _as_result(report)


def _as_result(report: WorkReport) -> CallToolResult:
    content: list[ContentBlock] = [TextContent(type="text", text=report.text)]
    for page, picture in report.pictures.items():
        content.append(TextContent(type="text", text=page))
        content.append(ImageContent(type="image", data=picture, mime_type="image/png"))
    return CallToolResult(content=content, _meta={STILL_RUNNING: True} if report.state == "running" else None)


TOOLS: list[Any] = [verify, screenshot]
