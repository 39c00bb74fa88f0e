"""An incremental parser for server-sent events, following the WHATWG HTML standard."""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True)
class ServerEvent:
    """One server-sent event.

    Attributes:
        kind: The `event` field, or "message".
        id: The latest ID in the stream, or "" before the first. Send it as `Last-Event-ID` to resume.
    """

    kind: str
    data: str
    id: str = ""

    @property
    def json(self) -> dict[str, Any]:
        """The event's data, parsed as JSON."""
        return json.loads(self.data)


class EventReader:
    """Parses the events of one connection.

    Only CRLF, LF and CR end a line. `str.splitlines` would also split at characters that JSON strings may contain.
    """

    def __init__(self) -> None:
        self._rest, self._after_cr = "", False
        self._kind, self._data, self._id = "", list[str](), ""

    def feed(self, chunk: str) -> Iterator[ServerEvent]:
        """Consume the next chunk of text and yield the events that it completes."""
        text = chunk.removeprefix("\n") if self._after_cr else chunk
        self._after_cr = chunk.endswith("\r") if chunk else self._after_cr
        *lines, self._rest = re.split(r"\r\n|\n|\r", self._rest + text)
        for line in lines:
            name, _, value = line.partition(":")
            value = value.removeprefix(" ")
            if not line:
                if self._data:
                    yield ServerEvent(self._kind or "message", "\n".join(self._data), self._id)
                self._kind, self._data = "", []
            elif name == "event":
                self._kind = value
            elif name == "data":
                self._data.append(value)
            elif name == "id" and "\0" not in value:
                self._id = value
