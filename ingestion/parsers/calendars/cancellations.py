"""Cancellations of one occurrence, one day, all following occurrences or a whole series."""

from collections.abc import Iterable, Iterator
from datetime import datetime
from zoneinfo import ZoneInfo

from pydantic import AwareDatetime

from parley.records import Value

_OPEN_END = "/.."  # ISO 8601 notation for an open interval.
_AS_OF = "@"


class Cancellation(Value):
    """A cancelled part of an event series.

    Attributes:
        occurrence: Original start (ISO 8601, UTC), a date in the event's zone, or "" for the whole series.
        following: Whether all later occurrences are cancelled too.
        stated: When it was cancelled, according to the source.
    """

    uid: str
    occurrence: str = ""
    following: bool = False
    stated: AwareDatetime | None = None

    @property
    def encoded(self) -> tuple[str, str]:
        """The pair (uid, "<occurrence>[/..][@<stated>]") used in `ParsedDocument.cancelled`."""
        stated = f"{_AS_OF}{self.stated.isoformat()}" if self.stated is not None else ""
        return self.uid, f"{self.occurrence}{_OPEN_END if self.following else ''}{stated}"

    @classmethod
    def decode(cls, encoded: tuple[str, str]) -> Cancellation:
        """Rebuild a cancellation from its `encoded` form."""
        uid, text = encoded
        occurrence, _, stated = text.partition(_AS_OF)
        at = datetime.fromisoformat(stated) if stated else None
        return cls(
            uid=uid, occurrence=occurrence.removesuffix(_OPEN_END), following=occurrence.endswith(_OPEN_END), stated=at
        )


class CancellationIndex:
    """Cancellations indexed for constant-time lookup by occurrence."""

    def __init__(self, cancellations: Iterable[Cancellation]) -> None:
        self._by_name: dict[tuple[str, str], Cancellation] = {}
        self._following: dict[tuple[str, bool], Cancellation] = {}
        for cancellation in cancellations:
            self._add(cancellation)

    def _add(self, cancellation: Cancellation) -> None:
        """Keep the latest cancellation per occurrence and the earliest open-ended one per series."""
        if cancellation.following:
            key = (cancellation.uid, _is_date_only(cancellation.occurrence))
            earliest = self._following.setdefault(key, cancellation)
            if cancellation.occurrence < earliest.occurrence:
                self._following[key] = cancellation
        else:
            name = (cancellation.uid, cancellation.occurrence)
            known = self._by_name.get(name, cancellation)
            self._by_name[name] = max(known, cancellation, key=_recency_key)

    def find(self, uid: str, recurrence: str, day: str) -> Iterator[Cancellation]:
        """Yield the cancellations that cover an occurrence. `day` comes from `get_occurrence_date`.

        Args:
            uid: The iCalendar UID of the event or series.
            recurrence: The occurrence's originally scheduled start in ISO 8601. Empty for a single event.
        """
        for name in dict.fromkeys((recurrence, day, "")):
            if (found := self._by_name.get((uid, name))) is not None:
                yield found

        for since, is_day in ((recurrence, False), (day, True)):
            found = self._following.get((uid, is_day))
            if found is not None and since and (is_day or not _is_date_only(since)) and since >= found.occurrence:
                yield found


def _recency_key(cancellation: Cancellation) -> tuple[bool, float]:
    """Return a key that sorts cancellations by when they were stated. An undated one counts as the latest."""
    return (cancellation.stated is None, cancellation.stated.timestamp() if cancellation.stated is not None else 0.0)


def _is_date_only(occurrence: str) -> bool:
    return "T" not in occurrence


def get_occurrence_date(recurrence: str, start: datetime, zone: ZoneInfo) -> str:
    """Return an occurrence's original ISO date in the event's zone, or in `zone` for a UTC event.

    Args:
        recurrence: The occurrence's originally scheduled start, as an ISO 8601 date or time.
        start: The event's start, which gives its zone.
    """
    if _is_date_only(recurrence):
        return recurrence
    event_zone = zone if start.tzname() in (None, "UTC") else start.tzinfo
    try:
        return datetime.fromisoformat(recurrence).astimezone(event_zone).date().isoformat()
    except OverflowError:  # Near datetime.min or datetime.max.
        return recurrence[:10]
