"""A shorter way through FastAPI for the routes that are called thousands of times a second."""

from typing import Any

from fastapi import Request, Response

from postroom.core.http import limits
from postroom.core.http.http import Handler, StrictRoute


class BusyRoute(StrictRoute):
    """Calls its endpoint directly if the body is absent, or small and valid. FastAPI serves all else, and all errors.

    Its dependencies must be coroutine functions of the request alone, and its endpoint must return the declared type
    or a response.
    """

    def endpoint_handler(self) -> Handler:
        general, dependant = super().endpoint_handler(), self.dependant
        if not (serializer := self.response_field) or dependant.query_params:
            return general
        dependencies: dict[Any, Any] = {each.name: each.call for each in dependant.dependencies}

        async def handle(request: Request) -> Response:
            if (arguments := await self._read_arguments(request)) is None:
                return await general(request)
            for name, dependency in dependencies.items():
                arguments[name] = await dependency(request)
            head = Response(status_code=self.status_code or 200)
            given = ((dependant.request_param_name, request), (dependant.response_param_name, head))
            value = await self.endpoint(**arguments, **{name: value for name, value in given if name})
            if isinstance(value, Response):
                return value
            return Response(serializer.serialize_json(value), head.status_code, media_type="application/json")

        return handle

    async def _read_arguments(self, request: Request) -> dict[str, Any] | None:
        arguments: dict[str, Any] = {}
        if self.body_field:
            is_small = 0 < len(await request.body()) <= limits.DEFAULT.bytes
            if not (is_small and isinstance(body := await request.json(), dict)):
                return None
            model, errors = self.body_field.validate(body)
            if errors:
                return None
            arguments = dict(vars(model)) if self._embed_body_fields else {self.body_field.name: model}
        for field in self.dependant.path_params:
            arguments[field.name], errors = field.validate(request.path_params[field.name])
            if errors:
                return None
        return arguments
