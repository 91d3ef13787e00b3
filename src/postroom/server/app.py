"""The daemon as an ASGI app: its routes, tools and middleware."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import cache

from fastapi import FastAPI
from fastapi.responses import Response
from fastapi.staticfiles import StaticFiles
from pydantic_core import to_json
from starlette.routing import Route

import postroom.core.auth.routes
import postroom.mail.identity.routes
import postroom.mail.messages.swarm
import postroom.queue.notifications.routes
import postroom.server.checker_routes
import postroom.server.hooks.routes
import postroom.server.monitoring.routes
import postroom.server.pages.agents
import postroom.server.pages.colleagues
import postroom.server.pages.issues
import postroom.server.pages.messages
import postroom.server.pages.overview
import postroom.server.pages.plans
import postroom.server.pages.runs
import postroom.server.pages.schedules
import postroom.server.pages.tasks
import postroom.server.pages.todo_form
import postroom.server.pages.todos
import postroom.server.pages.webhooks
import postroom.server.plan_routes
import postroom.sources.polling.routes
import postroom.sources.routes
import postroom.unattended.issues.ledger.routes
import postroom.unattended.runners.log_routes
import postroom.unattended.runners.routes
from postroom.core.db import connect
from postroom.core.db.release_0_1 import import_database
from postroom.core.http import http
from postroom.core.http.operations import derive_routes
from postroom.core.http.spool import SpoolResponses
from postroom.core.machine import store_machine_id
from postroom.core.settings import Settings
from postroom.core.version import VERSION
from postroom.mail.delivery.programs import load_programs
from postroom.server.collaborators import Collaborators
from postroom.server.core_services import OPERATIONS
from postroom.server.lazy_tools import LazyTools
from postroom.server.monitoring.metrics import MeasureRequests
from postroom.server.pages import view
from postroom.server.pages.submissions import Submissions
from postroom.server.pages.time_zone import UseBrowserZone
from postroom.server.reader_responses import RedactForReaders
from postroom.server.services import Services
from postroom.sources.settings_file import load_settings_file

ROUTES = (
    postroom.sources.routes,
    postroom.core.auth.routes,
    postroom.mail.identity.routes,
    postroom.sources.polling.routes,
    postroom.unattended.runners.routes,
    postroom.unattended.runners.log_routes,
    postroom.unattended.issues.ledger.routes,
    postroom.mail.messages.swarm,
    postroom.server.hooks.routes,
    postroom.server.monitoring.routes,
    postroom.queue.notifications.routes,
    postroom.server.checker_routes,
    postroom.server.plan_routes,
    view,
)
OPERATION_ROUTES = [
    route for operations in OPERATIONS for route in derive_routes(operations, postroom.mail.identity.routes.identify)
]
"""Like the other routes, these are shared by the apps of one process, so that each is analysed only once."""


def create_app(settings: Settings, collaborators: Collaborators | None = None) -> FastAPI:
    """Return the app. Its database is open for as long as the app runs. Raise ValueError for a mistake in a file."""
    load_settings_file(settings.config)  # commands leave the sources and the secrets unchecked
    programs = load_programs(settings.data / "programs.toml")
    tools = LazyTools()

    @asynccontextmanager
    async def lifespan(app: FastAPI) -> AsyncIterator[None]:
        store_machine_id(settings.data)
        database = await connect(settings.database_url, settings.pooler, importer=import_database)
        try:
            services = Services(database, settings, programs, collaborators or Collaborators())
            app.state.services = services
            async with services.running(), tools.running():
                yield
        finally:
            await database.close()

    # FastAPI's own pages of documentation load scripts from other servers.
    app = FastAPI(title="Postroom", version=VERSION, openapi_url=None)
    app.router.lifespan_context = lifespan  # as an argument, it would make FastAPI analyse every route at the start
    app.add_middleware(UseBrowserZone)
    app.add_middleware(RedactForReaders)
    app.add_middleware(http.LocalOnly, hooks_port=settings.hooks_port, refuse=view.refuse, pages_url=settings.pages_url)
    app.add_middleware(MeasureRequests)
    app.add_middleware(SpoolResponses)
    http.add_error_handlers(app, view.refuse)
    app.openapi = lambda: http.describe(app)  # type: ignore[method-assign]
    app.router.routes.insert(0, Route("/mcp", tools, methods=["POST"]))
    app.router.routes += OPERATION_ROUTES
    for routes in ROUTES:
        app.router.routes += routes.router.routes  # `include_router` would build each of them again
    app.state.submissions = Submissions()
    app.mount("/static", StaticFiles(directory=view.FOLDER / "static"))

    # It takes a second to write, so that is done once, and nobody else has to wait meanwhile.
    document = cache(lambda: asyncio.create_task(asyncio.to_thread(lambda: to_json(app.openapi()))))

    @app.get("/openapi.json", include_in_schema=False)
    async def describe() -> Response:
        """Return the OpenAPI document."""
        return Response(await asyncio.shield(document()), media_type="application/json")

    @app.get("/health")
    async def health() -> dict[str, str]:
        """Liveness probe: 200 while the process serves requests."""
        return {"status": "ok"}

    return app


async def tick(app: FastAPI) -> None:
    """Do what time does in every part."""
    services: Services = app.state.services
    await services.tick()
