"""The connector interface and helpers shared by its implementations."""

import asyncio
import logging
from collections.abc import Awaitable, Mapping
from typing import Any, Protocol

from pydantic import BaseModel, ConfigDict, Field, JsonValue, ValidationError

from ingestion.parsers.base import RejectedInputError
from parley.errors import IngestionError
from parley.invalid_input import describe_invalid_input
from parley.records import Value


class FetchedFile(Value):
    """A file to import like an upload. `own` is True if the user wrote it all, and None if that varies."""

    name: str
    media_type: str
    data: bytes = Field(repr=False)
    own: bool | None = None


class FetchResult(Value):
    """One batch of files. Store them in the same transaction as the cursor.

    Attributes:
        cursor: Connector-specific position after these files.
        more: Whether another batch can be fetched right away.
    """

    files: tuple[FetchedFile, ...] = ()
    cursor: dict[str, JsonValue]
    more: bool = False


class Connector(Protocol):
    """A client for one kind of remote source. `config` is a connection's settings, including secrets."""

    @property
    def kind(self) -> str:
        """The connector's key in `CONNECTOR_KINDS`."""

    def validate(self, config: Mapping[str, Any]) -> None:
        """Check a connection without network access, raising `RejectedInputError` if it is unusable."""

    async def fetch(self, config: Mapping[str, Any], cursor: Mapping[str, Any]) -> FetchResult:
        """Fetch what is new since `cursor`, which is empty on the first call.

        Raises:
            RejectedInputError: For a permanent failure.
            IngestionError: For a temporary one, with `retry_after_s` in its context if the service gave one.
        """


class ConnectorConfig(BaseModel):
    """Base class of connection settings. Strips strings and forbids unknown fields."""

    model_config = ConfigDict(frozen=True, extra="forbid", str_strip_whitespace=True, hide_input_in_errors=True)


def parse_config[W: ConnectorConfig](model: type[W], config: Mapping[str, Any]) -> W:
    """Validate connection settings against a model.

    Raises:
        RejectedInputError: Naming the invalid fields but not their values, which may be secret.
    """
    try:
        return model.model_validate(dict(config))
    except ValidationError as cause:
        problem = f"The connection cannot be used. {describe_invalid_input(cause)}"
        raise RejectedInputError("bad_connection", problem, f"It takes: {', '.join(model.model_fields)}.") from None


def access_error(message: str, what_to_do: str) -> RejectedInputError:
    """Return the permanent error for a service that refuses access."""
    return RejectedInputError("access_denied", message, what_to_do)


def retryable_error(message: str, retry_after_s: float | None = None) -> IngestionError:
    """Build the error for a temporary failure, with the seconds to wait if known."""
    return IngestionError(message, retryable=True, retry_after_s=retry_after_s)


async def run_with_timeout[T](seconds: float, service: str, work: Awaitable[T]) -> T:
    """Await `work`, raising a retryable `IngestionError` that names `service` on timeout.

    Work running in a thread is not interrupted and needs its own timeouts.
    """
    try:
        async with asyncio.timeout(seconds):
            return await work
    except TimeoutError as cause:
        raise retryable_error(f"{service} did not answer within {seconds:g} seconds") from cause


def silence_loggers(*loggers: str) -> None:
    """Set loggers to WARNING, because SDK debug logs include access tokens."""
    for name in loggers:
        logging.getLogger(name).setLevel(logging.WARNING)
