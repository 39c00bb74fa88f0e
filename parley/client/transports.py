"""Blocking and asyncio transports, and the descriptors that let one route declaration serve both."""

import asyncio
import inspect
import time
from collections.abc import AsyncIterator, Callable, Coroutine, Iterator
from contextlib import aclosing, closing
from copy import replace
from dataclasses import dataclass
from functools import cached_property, wraps
from types import MethodType
from typing import Any, Concatenate, Self, get_type_hints, overload

import httpx
from pydantic import TypeAdapter

from parley.client.calls import ApiCall, ClientError, EventReader, Problem, Route, ServerEvent

_DEFAULT_URL = "http://127.0.0.1:8000"


@dataclass(frozen=True)
class Timeouts:
    """The client's time limits, in seconds.

    Attributes:
        request_s: The httpx timeout for each request.
        wait_s: How long to poll for an upload or a result, or to try to reconnect a stream.
        pause_s: The initial polling interval.
        monotonic: The clock, which tests replace.
        sleep: The blocking sleep function, which tests replace.
    """

    request_s: float = 120.0
    wait_s: float = 4000.0  # outlasts a room's default deadline
    pause_s: float = 0.2
    monotonic: Callable[[], float] = time.monotonic
    sleep: Callable[[float], object] = time.sleep

    def iter_delays(self, target: object) -> Iterator[float]:
        """Yield the delay before each attempt: 0, then `pause_s`, growing to five times that.

        Raises:
            ClientError: `wait_s` has passed. The message names `target`.
        """
        started = self.monotonic()
        pause = 0.0
        while self.monotonic() - started < self.wait_s:
            yield pause
            pause = min(max(self.pause_s, pause * 1.1), 5 * self.pause_s)
        raise ClientError(f"Timed out after {self.wait_s:.0f} s waiting for {target}")


class _StreamState:
    """Tracks an event stream across connections, one per `with` block. A GET resumes at `Last-Event-ID`."""

    def __init__(self, call: ApiCall, timeouts: Timeouts) -> None:
        self._call = call
        self._timeouts = timeouts
        self._resumes = call.route.method == "GET"
        self._pauses = timeouts.iter_delays(call)
        self._is_over = False

    def iter_delays(self) -> Iterator[float]:
        """Yield the seconds to wait before each connection, until the stream is over."""
        while not self._is_over:
            yield next(self._pauses)

    def __enter__(self) -> None:
        """Reset the state for a new connection."""
        self._reader = EventReader()
        self._has_events = False
        self._is_complete = False

    def feed(self, chunk: str) -> Iterator[ServerEvent]:
        """Yield the events that a chunk completes, and raise `Problem` for an error event.

        Each chunk restarts the time allowed for reconnecting, and each event ID becomes the point to resume from.
        """
        self._pauses = self._timeouts.iter_delays(self._call)
        for event in self._reader.feed(chunk):
            if event.kind == "error":
                raise Problem(str(self._call), event.json.get("status", 500), event.json)
            self._has_events = True
            self._is_complete = event.kind in ("done", "result") or event.data == "[DONE]"
            if event.id:
                self._call.headers["last-event-id"] = event.id
            yield event

    def __exit__(self, _: object, error: BaseException | None, __: object) -> bool:
        """Note whether the stream is over, and suppress a transient error if there is an event ID to resume from.

        Raises `ClientError` if a stream other than a GET ends before its final event.
        """
        if error is not None:
            is_transient = error.is_transient if isinstance(error, Problem) else isinstance(error, ClientError)
            return is_transient and "last-event-id" in self._call.headers

        if not (self._is_complete or self._resumes):
            raise ClientError(f"{self._call} ended before the response was complete")
        self._is_over = self._is_complete or not self._has_events
        return False


def _build_http_options(url: str, token: str | None, timeouts: Timeouts) -> dict[str, Any]:
    """Return the arguments for an httpx client, which ignores the environment's proxy settings."""
    headers = {"Authorization": f"Bearer {token}"} if token else {}
    return {"base_url": url, "headers": headers, "timeout": timeouts.request_s, "trust_env": False}


class SyncTransport:
    """Sends API calls with a blocking httpx client."""

    def __init__(
        self, url: str = _DEFAULT_URL, *, token: str | None = None, timeouts: Timeouts | None = None, **http: Any
    ) -> None:
        """Create a client.

        Args:
            url: The server's address.
            token: A bearer token, if the server requires sign-in.
            timeouts: Overrides the default time limits.
            **http: Options for httpx, such as `verify` or `proxy`.
        """
        self.timeouts = timeouts or Timeouts()
        self.http = httpx.Client(**_build_http_options(url, token, self.timeouts) | http)

    def close(self) -> None:
        """Close the connection pool."""
        self.http.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def send[T](self, call: ApiCall, adapter: TypeAdapter[T], done: Callable[[T], bool]) -> T:
        """Repeat a call until `done` accepts its parsed response, and return that. Errors are not retried."""
        pauses = self.timeouts.iter_delays(call)
        while True:
            self.timeouts.sleep(next(pauses))
            with call.open_request(self.http) as request:
                if done(result := call.parse_response(self.http.send(request), adapter)):
                    return result

    def stream_events(self, call: ApiCall) -> Iterator[ServerEvent]:
        """Yield a call's server-sent events, reconnecting if a resumable stream breaks."""
        stream = _StreamState(call, self.timeouts)
        for pause in stream.iter_delays():
            self.timeouts.sleep(pause)
            with (
                stream,
                call.open_request(self.http) as request,
                closing(self.http.send(request, stream=True)) as response,
            ):
                if not response.is_success:
                    response.read()
                    raise call.parse_problem(response)
                for chunk in response.iter_text():
                    yield from stream.feed(chunk)


class AsyncTransport:
    """Sends API calls with an asyncio httpx client."""

    def __init__(
        self, url: str = _DEFAULT_URL, *, token: str | None = None, timeouts: Timeouts | None = None, **http: Any
    ) -> None:
        """Create a client. The arguments are the same as for `Client`."""
        self.timeouts = timeouts or Timeouts()
        self.http = httpx.AsyncClient(**_build_http_options(url, token, self.timeouts) | http)

    async def aclose(self) -> None:
        """Close the connection pool."""
        await self.http.aclose()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    async def send[T](self, call: ApiCall, adapter: TypeAdapter[T], done: Callable[[T], bool]) -> T:
        """Repeat a call until `done` accepts its parsed response, and return that. Errors are not retried."""
        pauses = self.timeouts.iter_delays(call)
        while True:
            await asyncio.sleep(next(pauses))
            with call.open_request(self.http) as request:
                if done(result := call.parse_response(await self.http.send(request), adapter)):
                    return result

    async def stream_events(self, call: ApiCall) -> AsyncIterator[ServerEvent]:
        """Yield a call's server-sent events, reconnecting if a resumable stream breaks."""
        stream = _StreamState(call, self.timeouts)
        for pause in stream.iter_delays():
            await asyncio.sleep(pause)
            with stream, call.open_request(self.http) as request:
                async with aclosing(await self.http.send(request, stream=True)) as response:
                    if not response.is_success:
                        await response.aread()
                        raise call.parse_problem(response)
                    async for chunk in response.aiter_text():
                        for event in stream.feed(chunk):
                            yield event


def _bind_method(
    client: object, route: Route, declared: Callable[..., object], send: Callable[[ApiCall], object]
) -> object:
    """Return a method of `client` with the signature and docstring of `declared`, which passes its call to `send`."""

    @wraps(declared)
    def method(*args: object, **kwargs: object) -> object:
        """Build the route's call from the arguments, and return what `send` makes of it."""
        arguments = inspect.signature(declared).bind(*args, **kwargs).arguments
        return send(ApiCall(route, {name: value for name, value in arguments.items() if name != "self"}))

    return MethodType(method, client)


@dataclass(frozen=True)
class Operation[**P, T]:
    """A descriptor that turns a route into a blocking or async method, depending on the client."""

    route: Route
    declared: Callable[Concatenate[Any, P], T]
    done: Callable[[T], bool] = lambda _: True

    def until(self, done: Callable[[T], bool]) -> Operation[P, T]:
        """Return a version of the operation that polls until `done` accepts the response."""
        return replace(self, done=done)

    @cached_property
    def _adapter(self) -> TypeAdapter[T]:
        """The validator for the declared return type."""
        return TypeAdapter(get_type_hints(self.declared)["return"])

    @overload
    def __get__(self, client: None, _: type) -> Self: ...
    @overload
    def __get__(self, client: SyncTransport, _: type) -> Callable[P, T]: ...
    @overload
    def __get__(self, client: AsyncTransport, _: type) -> Callable[P, Coroutine[Any, Any, T]]: ...
    def __get__(self, client: SyncTransport | AsyncTransport | None, _: type) -> object:
        """Return the client's method that calls the route, or this descriptor if it is read from the class."""
        if client is None:
            return self
        return _bind_method(client, self.route, self.declared, lambda call: client.send(call, self._adapter, self.done))


@dataclass(frozen=True)
class Stream[**P]:
    """A descriptor like `Operation`, for a route that responds with server-sent events."""

    route: Route
    declared: Callable[Concatenate[Any, P], ServerEvent]

    @overload
    def __get__(self, client: None, _: type) -> Self: ...
    @overload
    def __get__(self, client: SyncTransport, _: type) -> Callable[P, Iterator[ServerEvent]]: ...
    @overload
    def __get__(self, client: AsyncTransport, _: type) -> Callable[P, AsyncIterator[ServerEvent]]: ...
    def __get__(self, client: SyncTransport | AsyncTransport | None, _: type) -> object:
        """Return the client's method that streams the events, or this descriptor if it is read from the class."""
        return self if client is None else _bind_method(client, self.route, self.declared, client.stream_events)


class operation(Route):
    """A decorator that implements a method declaration as a request to this route."""

    def __call__[**P, T](self, declared: Callable[Concatenate[Any, P], T]) -> Operation[P, T]:
        """Wrap a declaration. Its return annotation is the response type."""
        return Operation(self, declared)


class stream(Route):
    """A decorator that implements a method declaration as an event stream from this route."""

    def __call__[**P](self, declared: Callable[Concatenate[Any, P], ServerEvent]) -> Stream[P]:
        """Wrap a declaration so that it returns an iterator of events."""
        return Stream(self, declared)
