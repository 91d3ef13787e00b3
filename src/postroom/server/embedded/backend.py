"""The backend that calls the services directly."""

import asyncio
from functools import partial
from typing import Any, Self

import postroom.server.embedded.plans
import postroom.server.embedded.reservations
import postroom.server.embedded.schedules  # noqa: F401 (they register their operations)
from postroom.client.backend import Connection, Fields, PerLoop
from postroom.server.embedded.operations import OPERATIONS, Call
from postroom.server.embedded.services import open_services


class Embedded:
    """A `Backend` on a database."""

    def __init__(self, url: str, *, name: str, pooler: bool) -> None:
        self.url = url
        self.name = name
        self.pooler = pooler
        self.services = PerLoop(partial(open_services, url, pooler))

    def clone(self) -> Self:
        return type(self)(self.url, name=self.name, pooler=self.pooler)

    async def open(self) -> None:
        await (await self.services.get()).identify(self.name)

    async def close(self) -> None:
        await self.services.close()

    async def call(self, route: str, fields: Fields, agent: str | None, connection: "Connection | None") -> Any:
        services = await self.services.get()
        done = asyncio.get_running_loop().create_future()
        services.calls.add(done)
        try:
            caller = await services.identify(agent or self.name)
            return await OPERATIONS[route](Call(services=services, caller=caller, connection=connection), fields)
        finally:
            services.calls.remove(done)
            done.set_result(None)
