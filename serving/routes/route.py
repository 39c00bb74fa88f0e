"""Serves an operation over HTTP."""

from collections.abc import Awaitable, Callable, Sequence
from http import HTTPStatus
from typing import Annotated, Any

from fastapi import APIRouter, Depends, Header, Request, Response

from serving.api.dependencies import AccessDep, ServicesDep, hold_stream
from serving.api.sse import FRAMES_PLACEHOLDER
from serving.auth.rules import PUBLIC
from serving.services.operation import Operation

type Endpoint = Callable[..., Awaitable[object]]


async def _get_base_url(request: Request) -> str:
    return str(request.base_url).rstrip("/")


_HTTP_PARAMETERS = {
    "services": ServicesDep,
    "access": AccessDep,
    "base_url": Annotated[str, Depends(_get_base_url)],
    "idempotency_key": Annotated[str | None, Header(max_length=200)],
}
"""The parameters of operations that do not come from the path, the query or the body."""


class Route:
    """The HTTP address of an operation.

    The operation's name, docstring and signature describe it in OpenAPI. Keyword-only parameters are not exposed.

    Args:
        address: The method and the path, such as "GET /rooms/{id}".
        adapter: A FastAPI endpoint that calls the operation, if it needs more of HTTP than JSON. Its name and
            signature then replace the operation's.
        status: The status of a success.
        errors: Error statuses beyond those that every route has.
        streams: The request can take long, so it holds one of the caller's stream slots.
        frames: The type of the server-sent events with which it can answer, each as `{event, data}`.
        core: It is one of the few that docs/reference/api.md teaches, and is also listed under "core".
        **options: Passed on to FastAPI's `add_api_route`.
    """

    def __init__(
        self,
        address: str,
        operation: Operation[..., Any],
        *,
        adapter: Endpoint | None = None,
        status: int = 200,
        errors: Sequence[int] = (),
        streams: bool = False,
        frames: object = None,
        core: bool = False,
        **options: Any,
    ) -> None:
        self.address, self.operation = address, operation
        self._endpoint = adapter or _build_endpoint(operation)
        access: dict[str, object] = {"x-who-may": operation.rule.description}
        if operation.rule is not PUBLIC:
            access["security"] = [{"bearer": []}]
            errors = (*errors, 401, 429)
        if status == HTTPStatus.NO_CONTENT:
            options["response_class"] = Response
        if streams:
            options["dependencies"] = [Depends(hold_stream)]
        options["responses"] = {each: {} for each in errors} | options.get("responses", {})
        if frames:
            options["responses"][FRAMES_PLACEHOLDER] = {"model": frames}
        options.update(status_code=status, description=operation.description, openapi_extra=access)
        self._options = options
        self._is_core = core

    def add_to(self, router: APIRouter, tag: str) -> None:
        """Serve the route, and list it under `tag` in OpenAPI."""
        method, path = self.address.split()
        router.add_api_route(
            path, self._endpoint, methods=[method], tags=["core", tag] if self._is_core else [tag], **self._options
        )


def _build_endpoint(operation: Operation[..., Any]) -> Endpoint:
    """Return a function with the operation's signature, from which FastAPI learns how to parse a request."""

    async def endpoint(**arguments: Any) -> object:
        return await operation(**arguments)

    parameters = []
    for name, parameter in operation.signature.parameters.items():
        if parameter.kind is not parameter.KEYWORD_ONLY:
            parameters.append(parameter.replace(annotation=_HTTP_PARAMETERS.get(name, parameter.annotation)))
    endpoint.__name__ = operation.name
    vars(endpoint)["__signature__"] = operation.signature.replace(parameters=parameters)
    return endpoint
