"""When each memory is from, what it is called and whom it is with, whether it is a note, a message or a calendar.

All of it is read from what is stored with a memory, so nothing has to be embedded again.
"""

from array import array
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import suppress
from datetime import date, datetime, tzinfo

import numpy as np
from numpy.typing import NDArray

from memory.retrieval.query import has_name
from parley.records import Memory
from parley.schedule import DateRange
from parley.text.words import ISO_DAY

type Days = NDArray[np.intp]
"""The ordinals of the days on which memories were written, or `UNDATED`."""

type _Conversation = tuple[str, str]
"""A file's name and a thread in it."""

UNDATED = 0


class Catalogue:
    """An index of memories by time and by conversation. It numbers them as they arrive, as a `KeywordIndex` does."""

    def __init__(self) -> None:
        self._written_at: list[str | None] = []  # ISO times, by number
        self._days: dict[tzinfo | None, array[int]] = {}  # the same as `Days`, in each zone that was asked for
        self._appointments: dict[int, list[DateRange]] = {}
        self._conversations: defaultdict[_Conversation, set[int]] = defaultdict(set)
        self._by_speaker: defaultdict[str, defaultdict[_Conversation, dict[int, Memory]]] = defaultdict(
            lambda: defaultdict(dict)
        )

    def list_speakers(self, allowed: Callable[[Memory], bool]) -> list[str]:
        """Return the names of the other people who have written or were sent any of the allowed memories."""
        return [speaker for speaker in self._by_speaker if any(self._find_conversations(speaker, allowed))]

    def add(self, memory: Memory) -> None:
        """Index a memory. A calendar counts for the days that it lists, and an undated text for none."""
        number = len(self._written_at)
        data = memory.metadata
        has_no_day = data.get("calendar") or data.get("undated") or data.get("source") == "profile"
        self._written_at.append(None if has_no_day else data["created_at"])
        if data.get("calendar"):
            self._appointments[number] = list(_read_appointments(memory.text))

        conversation = _find_conversation(memory)
        if data.get("domain") == "message":
            self._conversations[conversation].add(number)
        for speaker in _list_correspondents(memory):
            self._by_speaker[speaker][conversation][number] = memory

    def remove(self, number: int, memory: Memory) -> None:
        """Take out the memory that was added under this number."""
        self._written_at[number] = None
        for days in self._days.values():
            if number < len(days):
                days[number] = UNDATED
        self._appointments.pop(number, None)

        conversation = _find_conversation(memory)
        self._conversations[conversation].discard(number)
        for speaker in _list_correspondents(memory):
            del self._by_speaker[speaker][conversation][number]

    def find_days(self, zone: tzinfo | None) -> Days:
        """Return the day on which every memory was written, by number. A calendar is undated."""
        days = self._days.setdefault(zone, array("I"))
        for at in self._written_at[len(days) :]:
            days.append(datetime.fromisoformat(at).astimezone(zone).toordinal() if at else UNDATED)
        return np.array(days, dtype=np.intp)

    def find_during(self, period: DateRange, zone: tzinfo | None) -> list[int]:
        """Return the numbers of the memories that were written in a period, or that list an appointment in it."""
        days = self.find_days(zone)
        found = np.flatnonzero((period.first.toordinal() <= days) & (days <= period.last.toordinal())).tolist()

        for number, appointments in self._appointments.items():
            if any(first <= period.last and period.first <= last for first, last in appointments):
                found.append(number)
        return found

    def find_with(self, name: str, allowed: Callable[[Memory], bool]) -> set[int]:
        """Return the numbers of what a person wrote or was sent, and of the other messages in their conversations.

        Args:
            allowed: The access filter. A hidden message does not reveal that its writer took part.
        """
        found: set[int] = set()
        for speaker, written in self._by_speaker.items():
            if has_name(speaker, name):
                for conversation in self._find_conversations(speaker, allowed):
                    found.update(written[conversation], self._conversations[conversation])
        return found

    def _find_conversations(self, speaker: str, allowed: Callable[[Memory], bool]) -> Iterator[_Conversation]:
        """Yield the conversations in which a speaker has written an allowed memory."""
        for conversation, memories in self._by_speaker[speaker].items():
            if any(map(allowed, memories.values())):
                yield conversation


def read_title(memory: Memory) -> str:
    """Return the title of a memory's conversation, or else its file's name, with any folders.

    What a project's members may search goes by its file's name, because they never see a conversation's title.
    """
    file, thread = _find_conversation(memory)
    if thread and not memory.metadata.get("project"):
        return thread
    name = file.rsplit(".", 1)[0]
    return name.replace("_", " ")


def _list_correspondents(memory: Memory) -> set[str]:
    """Return the other person who wrote a memory, or those to whom its owner mailed it."""
    data = memory.metadata
    names = [data.get("speaker"), *data.get("to", "").split("; ")]
    return {name for name in names if name}


def _find_conversation(memory: Memory) -> _Conversation:
    return memory.metadata.get("source_file") or "", memory.metadata.get("thread") or ""


def _read_appointments(agenda: str) -> Iterator[DateRange]:
    """Yield the days of each appointment in a calendar's text, which the import writes as a line with ISO dates."""
    for line in agenda.splitlines():
        if days := ISO_DAY.findall(line):
            with suppress(ValueError):  # a booking number that only looks like a date
                yield DateRange(date.fromisoformat(min(days)), date.fromisoformat(max(days)))
