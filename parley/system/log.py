"""Structured logging: JSON lines on stderr and in `<state>/parley.log`.

Every line carries its transaction, twin and room. User text never reaches the log: messages are constants, values go
into `extra`, and exceptions are reduced to their type, their stack and the safe part of their message. Libraries log
prompts and pages at any level, so only the source location of their warnings and errors is kept.
"""

import json
import logging
import os
import re
import sys
import traceback
from collections.abc import Generator
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import UTC, datetime
from logging.handlers import WatchedFileHandler
from types import TracebackType
from typing import NamedTuple, override

from pydantic import ValidationError

from parley.errors import ServerError
from parley.settings import Settings
from parley.system.processes import ServerFailed, make_private

LOG_FILE = "parley.log"

_OWN_PACKAGES = (
    "__main__",
    "actors",
    "graph",
    "ingestion",
    "memory",
    "negotiation",
    "offline",
    "parley",
    "scenarios",
    "serving",
)

_SCOPES = {name: ContextVar[str | None](name, default=None) for name in ("transaction", "twin", "room", "project")}
_RESERVED_KEYS = frozenset(
    [*vars(logging.makeLogRecord({})), "message", "asctime", "taskName", "at", "level", "logger", *_SCOPES]
)
_MAX_ERROR_LENGTH = 300


class LogScope(NamedTuple):
    """The transaction, twin, room and project that the current task works for."""

    transaction: str | None
    twin: str | None
    room: str | None
    project: str | None


def current_scope() -> LogScope:
    """Return the values set by the enclosing `bind_scope` blocks."""
    return LogScope(**{name: variable.get() for name, variable in _SCOPES.items()})


@contextmanager
def bind_scope(
    transaction: str | None = None, twin: str | None = None, room: str | None = None, project: str | None = None
) -> Generator[None]:
    """Attach IDs to the log lines and LLM usage inside the block, including those of tasks it starts.

    An argument that is None keeps the value of the enclosing block.
    """
    values = {"transaction": transaction, "twin": twin, "room": room, "project": project}
    tokens = {name: _SCOPES[name].set(value) for name, value in values.items() if value is not None}
    try:
        yield
    finally:
        for name, token in tokens.items():
            _SCOPES[name].reset(token)


def configure(settings: Settings) -> None:
    """Send this process's log to stderr and to the state folder. A second call replaces the first."""
    make_private(settings.folder)
    root = logging.getLogger()
    for handler in list(root.handlers):
        if isinstance(handler.formatter, JsonLinesFormatter):
            root.removeHandler(handler)
            handler.close()

    file = WatchedFileHandler(settings.folder / LOG_FILE, encoding="utf-8")
    for handler in (logging.StreamHandler(sys.stderr), file):
        handler.setFormatter(JsonLinesFormatter())
        handler.addFilter(_attach_scope)
        root.addHandler(handler)

    root.setLevel("ERROR" if settings.log_level == "ERROR" else "WARNING")
    for name in _OWN_PACKAGES:
        logging.getLogger(name).setLevel(settings.log_level)
    logging.raiseExceptions = False  # On a full disk, logging would otherwise print records unredacted.


def _attach_scope(record: logging.LogRecord) -> bool:
    """Copy the current transaction, twin and room to a log record, and return True so that it is logged.

    The formatter may run in another context.
    """
    for name, scope in _SCOPES.items():
        if not hasattr(record, name):
            setattr(record, name, scope.get())
    return True


def _extract_fields(record: logging.LogRecord) -> dict[str, object]:
    """Return the fields of a log record that are safe to write: for our own loggers, the message and extras.

    asyncio's messages are cut off before any values, and other libraries give only their source location.
    """
    if record.name == "asyncio":
        return {"message": re.split(r"[\n(<]", str(record.msg))[0]}
    if record.name.partition(".")[0] not in _OWN_PACKAGES:
        return {"message": f"{record.filename}:{record.lineno} {record.funcName}"}

    values = tuple(map(_redact_argument, record.args)) if isinstance(record.args, tuple) else record.args
    extras = {key: value for key, value in vars(record).items() if key not in _RESERVED_KEYS}
    return {"message": str(record.msg) % values if values else str(record.msg), **extras}


def _redact_argument(value: object) -> object:
    """Reduce an exception to the safe part of its message, or its type's name. Other values stay as they are."""
    if not isinstance(value, BaseException):
        return value
    return _redact_message(value) or type(value).__name__


class JsonLinesFormatter(logging.Formatter):
    """Formats a record as one line of JSON with its scope, extras and redacted exception."""

    @override
    def format(self, record: logging.LogRecord) -> str:
        """Write the record as one line of JSON, with its transaction, twin, room and any redacted exception."""
        line: dict[str, object] = {
            "at": datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds"),
            "level": record.levelname,
            "logger": record.name,
            **_extract_fields(record),
            **{name: getattr(record, name, scope.get()) for name, scope in _SCOPES.items()},
        }
        if record.exc_info and record.exc_info[1] is not None:
            line["error"] = _serialize_error(record.exc_info[1], record.exc_info[2])
        return json.dumps(line, ensure_ascii=False, default=_to_json)


def _to_json(value: object) -> object:
    """Convert what `json` cannot encode: an exception to its redacted fields, and anything else to text."""
    return _serialize_error(value, value.__traceback__) if isinstance(value, BaseException) else str(value)


def _serialize_error(error: BaseException, trace: TracebackType | None) -> dict[str, object]:
    """Return an exception's type, code, last stack frames and, recursively, its cause."""
    fields: dict[str, object] = {"type": type(error).__name__, "message": _redact_message(error)}
    if isinstance(error, ServerError):
        fields |= {"code": error.code, "retryable": error.retryable, "context": error.context}
    fields["at"] = [f"{frame.filename}:{frame.lineno} {frame.name}" for frame in traceback.extract_tb(trace)[-8:]]
    if error.__cause__ is not None:
        fields["cause"] = _serialize_error(error.__cause__, error.__cause__.__traceback__)
    return fields


def _redact_message(error: BaseException) -> str | None:
    """Return the part of an error's message that cannot contain user text, or None if no part is known to be safe.

    Most errors quote their input.
    """
    match error:
        case ServerFailed():  # about processes and files
            return str(error)[:_MAX_ERROR_LENGTH]
        case ServerError():  # The text after the first colon comes from the cause.
            return str(error).partition(": ")[0][:_MAX_ERROR_LENGTH]
        case ValidationError():
            kinds = [problem["type"] for problem in error.errors(include_input=False, include_context=False)]
            return ", ".join(kinds)[:_MAX_ERROR_LENGTH]
        case OSError(errno=int(number)):
            return os.strerror(number)
        case _:
            return getattr(error, "sqlstate", None)
