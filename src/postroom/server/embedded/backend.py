"""The backend that calls the services directly."""

import asyncio
from functools import partial
from typing import Any, Self

from postroom.client.backend import Connection, Fields, PerLoop
from postroom.core.inline import is_inline
from postroom.server.embedded.operations import Call
from postroom.server.embedded.services import Services, open_services


class Embedded:
    """A `Backend` on a database."""

    def __init__(self, url: str, *, name: str, pooler: bool) -> None:
        self.url = url
        self.name = name
        self.pooler = pooler
        self.services = PerLoop(partial(open_services, url, pooler))

    @property
    def runs_inline(self) -> bool:
        return self.url.startswith("sqlite:") and bool(self.services.opened)

    def clone(self) -> Self:
        return type(self)(self.url, name=self.name, pooler=self.pooler)

    async def open(self) -> None:
        await (await self.services.get()).identify(self.name)

    async def close(self) -> None:
        await self.services.close()

    async def get_services(self) -> Services:
        """Return the services of the running event loop or, for an inline call, of the only one."""
        if is_inline.get():
            [(services, _)] = self.services.opened.values()
            return services
        return await self.services.get()

    async def call(self, route: str, fields: Fields, agent: str | None, connection: "Connection | None") -> Any:
        services = await self.get_services()
        if done := None if is_inline.get() else asyncio.get_running_loop().create_future():
            services.calls.add(done)
        try:
            caller = await services.identify(agent or self.name)
            return await Call(services=services, caller=caller, connection=connection).perform(route, fields)
        finally:
            if done:
                services.calls.remove(done)
                done.set_result(None)
