"""The FastAPI `router` that each module of declared operations had up to release 0.3."""

from fastapi import APIRouter

from postroom.agents.identity.routes import identify
from postroom.core.http.operations import derive_routes
from postroom.core.operations import Operations


def router_of(operations: Operations) -> APIRouter:
    """Return a router with the routes that the daemon serves for these operations."""
    return APIRouter(routes=[*derive_routes(operations, identify)])
