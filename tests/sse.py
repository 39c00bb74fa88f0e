"""Read a whole stream of server-sent events."""

from collections.abc import Iterable, Iterator

from parley.client.calls import EventReader, ServerEvent


def parse_events(chunks: Iterable[str]) -> Iterator[ServerEvent]:
    """Parse a stream that is split at arbitrary points. An incomplete last event is dropped."""
    reader = EventReader()
    return (event for chunk in chunks for event in reader.feed(chunk))
