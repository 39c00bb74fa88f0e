"""When each memory is from, what it is called and whom it is with, whether it is a note, a message or a calendar.

All of it is read from what is stored with a memory, so nothing has to be embedded again.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from datetime import date, datetime, tzinfo

from memory.retrieval.query import has_name
from parley.records import Memory
from parley.text.temporal.date_forms import DateRange

type _Conversation = tuple[str, str]
"""A file's name and a thread in it."""

_ISO_DAY = re.compile(r"\d{4}-\d\d-\d\d")


class Catalogue:
    """An index of memories by time and by conversation."""

    def __init__(self) -> None:
        self._written_at: dict[str, datetime] = {}
        self._days: dict[tzinfo | None, dict[str, date]] = {}  # the same, in each zone that was asked for
        self._appointments: dict[str, list[DateRange]] = {}
        self._conversations: defaultdict[_Conversation, set[str]] = defaultdict(set)
        self._by_speaker: defaultdict[str, dict[str, Memory]] = defaultdict(dict)

    def list_speakers(self, allowed: Callable[[Memory], bool]) -> list[str]:
        """Return the names of the other people who have written any of the allowed memories."""
        return [name for name, memories in self._by_speaker.items() if any(map(allowed, memories.values()))]

    def add(self, memory: Memory) -> None:
        """Index a memory. A calendar counts for the days that it lists, and an undated text for none."""
        data = memory.metadata
        if data.get("calendar"):
            self._appointments[memory.id] = list(_read_appointments(memory.text))
        elif not data.get("undated") and data.get("source") != "profile":
            self._written_at[memory.id] = datetime.fromisoformat(data["created_at"])
            for zone, days in self._days.items():
                days[memory.id] = self._written_at[memory.id].astimezone(zone).date()

        if data.get("domain") == "message":
            self._conversations[_find_conversation(memory)].add(memory.id)
        if speaker := data.get("speaker"):
            self._by_speaker[speaker][memory.id] = memory

    def remove(self, memory: Memory) -> None:
        """Take out a memory that was added."""
        self._written_at.pop(memory.id, None)
        for days in self._days.values():
            days.pop(memory.id, None)
        self._appointments.pop(memory.id, None)
        self._conversations.get(_find_conversation(memory), set()).discard(memory.id)
        self._by_speaker.get(memory.metadata.get("speaker", ""), {}).pop(memory.id, None)

    def find_days(self, zone: tzinfo | None) -> Mapping[str, date]:
        """Return the day on which each memory was written, by ID. Calendars and undated texts have none."""
        if zone not in self._days:
            self._days[zone] = {id: at.astimezone(zone).date() for id, at in self._written_at.items()}
        return self._days[zone]

    def find_during(self, period: DateRange, zone: tzinfo | None) -> set[str]:
        """Return the IDs of the memories that were written in a period, or that list an appointment in it."""
        found = {id for id, day in self.find_days(zone).items() if period.first <= day <= period.last}

        for id, appointments in self._appointments.items():
            if any(first <= period.last and period.first <= last for first, last in appointments):
                found.add(id)
        return found

    def find_with(self, name: str, allowed: Callable[[Memory], bool]) -> set[str]:
        """Return the IDs of what a person wrote, and of the other messages in their conversations.

        Args:
            allowed: The access filter. A hidden message does not reveal that its writer took part.
        """
        written: list[Memory] = []
        for speaker, memories in self._by_speaker.items():
            if has_name(speaker, name):
                written += filter(allowed, memories.values())

        found = {memory.id for memory in written}
        for conversation in set(map(_find_conversation, written)):
            found.update(self._conversations.get(conversation, ()))
        return found


def read_title(memory: Memory) -> str:
    """Return the title of a memory's conversation, or else its file's name, with any folders.

    What a project's members may search goes by its file's name, because they never see a conversation's title.
    """
    file, thread = _find_conversation(memory)
    if thread and not memory.metadata.get("project"):
        return thread
    name = file.rsplit(".", 1)[0]
    return name.replace("_", " ")


def _find_conversation(memory: Memory) -> _Conversation:
    return memory.metadata.get("source_file") or "", memory.metadata.get("thread") or ""


def _read_appointments(agenda: str) -> Iterator[DateRange]:
    """Yield the days of each appointment in a calendar's text, which the import writes as a line with ISO dates."""
    for line in agenda.splitlines():
        if days := _ISO_DAY.findall(line):
            with suppress(ValueError):  # a booking number that only looks like a date
                yield DateRange(date.fromisoformat(min(days)), date.fromisoformat(max(days)))
