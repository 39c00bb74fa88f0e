"""How errors leave the house, and how /openapi.json tells them: problem+json with a code, and what to do about it."""

import logging
from collections.abc import Iterator, Mapping
from http import HTTPStatus
from typing import Any

from fastapi import FastAPI, Request
from fastapi.exceptions import RequestValidationError
from fastapi.responses import JSONResponse
from pydantic import BaseModel
from starlette.exceptions import HTTPException
from starlette.routing import Match
from starlette.status import WS_1008_POLICY_VIOLATION
from starlette.types import ASGIApp, Scope
from starlette.websockets import WebSocketClose

from parley.errors import ErrorCode, RequestError, TwinError
from serving.access.described import describe_access

log = logging.getLogger(__name__)

STATUS: dict[ErrorCode, int] = {
    ErrorCode.INGESTION_ERROR: 422,
    ErrorCode.NER_ERROR: 502,
    ErrorCode.RETRIEVAL_ERROR: 503,
    ErrorCode.LLM_ERROR: 502,
    ErrorCode.VOTE_ERROR: 409,
    ErrorCode.SYNC_ERROR: 503,
}
"""The one table from the house's codes to HTTP."""


PROBLEM_JSON = "application/problem+json"


class Problem(BaseModel):
    """RFC 9457. `code` is one of the house's six; REQUEST_ERROR or a more exact one when the request was wrong.

    UNAVAILABLE: nobody could look at it; INTERNAL: something of ours is broken.
    """

    type: str = "about:blank"
    title: str
    status: int
    detail: str
    code: str
    what_to_do: str = ""


def unavailable() -> JSONResponse:
    """What is said while no replica can answer."""
    told = "The house is starting, or has just lost a part of itself."
    return problem(503, told, "UNAVAILABLE", "Ask again in a moment.")


def problem(status: int, detail: str, code: str, what_to_do: str = "") -> JSONResponse:
    body = Problem(title=HTTPStatus(status).phrase, status=status, detail=detail, code=code, what_to_do=what_to_do)
    headers = {"Retry-After": "1"} if status == HTTPStatus.SERVICE_UNAVAILABLE else None
    return JSONResponse(body.model_dump(), status, headers, media_type=PROBLEM_JSON)


def refuse(error: RequestError, scope: Scope, headers: Mapping[str, str] | None = None) -> ASGIApp:
    """The answer to a wrong request. A WebSocket is closed, which before it was accepted is a 403."""
    if scope["type"] == "websocket":
        return WebSocketClose(WS_1008_POLICY_VIOLATION, HTTPStatus(error.status).phrase)
    answer = problem(error.status, str(error), getattr(error, "code", "REQUEST_ERROR"), error.what_to_do)
    answer.headers.update(headers or getattr(error, "headers", {}))
    return answer


async def _request_error(request: Request, error: Exception) -> Any:
    assert isinstance(error, RequestError)
    return refuse(error, request.scope)


async def _twin_error(_: Request, error: Exception) -> JSONResponse:
    assert isinstance(error, TwinError)
    log.warning("request failed", extra={"code": error.code, "error": error})
    advice = "Try again in a moment." if error.retryable else "See the server's log for the cause."
    return problem(STATUS[error.code], str(error), error.code, advice)


async def _invalid(_: Request, error: Exception) -> JSONResponse:
    assert isinstance(error, RequestValidationError)
    lines = [f"{'.'.join(str(part) for part in item['loc'])}: {item['msg']}" for item in error.errors()]
    return problem(422, "; ".join(lines), "REQUEST_ERROR", "Mend the named fields; /docs shows every shape.")


async def _http(request: Request, error: Exception) -> JSONResponse:
    assert isinstance(error, HTTPException)
    answer = problem(error.status_code, str(error.detail), "REQUEST_ERROR", "See /docs for the routes there are.")
    if error.status_code == HTTPStatus.METHOD_NOT_ALLOWED:
        answer.headers["Allow"] = ", ".join(_methods(request))
    return answer


def _methods(request: Request) -> Iterator[str]:
    """Those its path is there for. Starlette names only the first matching route's."""
    for method in ("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"):
        asked = {**request.scope, "method": method}
        if any(route.matches(asked)[0] is Match.FULL for route in request.app.routes):
            yield method


async def _unexpected(_: Request, error: Exception) -> JSONResponse:
    log.error("unexpected", exc_info=error)
    return problem(500, "Something of ours is broken; it is in the log.", "INTERNAL", "Try again; tell us if it stays.")


def install(app: FastAPI) -> None:
    """Every error of this app leaves as problem+json."""
    app.add_exception_handler(RequestError, _request_error)
    app.add_exception_handler(TwinError, _twin_error)
    app.add_exception_handler(RequestValidationError, _invalid)
    app.add_exception_handler(HTTPException, _http)
    app.add_exception_handler(Exception, _unexpected)


_ANYWHERE = (403, 500, 503)
_WITH_A_BODY = (400, 408, 413, 422)


class DescribedApp(FastAPI):
    """Tells errors as they leave: those any request may meet, and those a route names in its `responses`."""

    def openapi(self) -> dict[str, Any]:
        document = super().openapi()  # made anew when routes were added, as Serve does
        describe_access(document)
        _describe(document)
        return document


def _describe(document: dict[str, Any]) -> None:
    """Twice is as good as once."""
    schemas = document["components"]["schemas"]
    schemas["Problem"] = Problem.model_json_schema()
    for invalid in ("HTTPValidationError", "ValidationError"):  # FastAPI's own shape, which never leaves
        schemas.pop(invalid, None)
    told = {PROBLEM_JSON: {"schema": {"$ref": "#/components/schemas/Problem"}}}
    for operation in (each for path in document["paths"].values() for each in path.values()):
        answers = operation["responses"]
        statuses = {*map(int, answers), *_ANYWHERE, *(_WITH_A_BODY if "requestBody" in operation else ())}
        for status in sorted(each for each in statuses if each >= 400):
            answers[str(status)] = {"description": HTTPStatus(status).phrase, "content": told}
