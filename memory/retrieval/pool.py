"""What one search has read from the index. It loads a memory only when the search gets to it."""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from itertools import batched

import numpy as np
from numpy.typing import NDArray

from memory.retrieval.catalogue import is_message, label_session
from memory.retrieval.index import IndexStatus, SearchIndex
from memory.retrieval.keyword_index import Numbers, Scores
from memory.retrieval.windows import locate_message
from parley.records import Memory

type Mask = NDArray[np.bool_]
"""A flag for every text, at the position of its number."""

_MIN_PAGE = 32
_REACH = 5  # messages on each side of a candidate


class MemoryPool:
    """The memories that one search may see, by their numbers. Those that are indexed meanwhile are left out.

    Args:
        allowed: The access filter. No method returns a memory that it rejects.

    Attributes:
        scope: Which memories are worth loading. The search narrows it.
        numbers: The numbers of the loaded memories, by ID.
    """

    def __init__(self, person: str, index: SearchIndex, status: IndexStatus, allowed: Callable[[Memory], bool]) -> None:
        self._person = person
        self._index = index
        self._allowed = allowed
        self.size = status.size
        self.texts = status.texts
        self.scope: Mask = np.ones(status.size, dtype=bool)
        self.numbers: dict[str, int] = {}
        self._loaded: dict[int, Memory | None] = {}

    def keep_known(self, numbers: Numbers) -> Numbers:
        """Return the numbers that had been given out when the search began."""
        return numbers[numbers < self.size]

    def mark(self, groups: Iterable[Numbers]) -> Mask:
        """Return which memories are in any of these groups."""
        mask = np.zeros(self.size, dtype=bool)
        for numbers in groups:
            mask[self.keep_known(numbers)] = True
        return mask

    def narrow(self, numbers: Numbers) -> list[int]:
        """Return the numbers that are in scope, in order."""
        known = self.keep_known(numbers)
        return known[self.scope[known]].tolist()

    async def load(self, numbers: Sequence[int]) -> list[Memory]:
        """Return the allowed memories with these numbers, in order."""
        if missing := dict.fromkeys(number for number in numbers if number not in self._loaded):
            self._loaded |= missing
            for number, memory in (await self._index.load(self._person, missing)).items():
                if self._allowed(memory):
                    self._loaded[number] = memory
                    self.numbers[memory.id] = number
        return [memory for number in numbers if (memory := self._loaded[number])]

    async def take(self, numbers: Numbers, count: int) -> list[Memory]:
        """Return the first `count` allowed memories among these numbers."""
        taken: list[Memory] = []
        for page in batched(self.narrow(numbers), max(count, _MIN_PAGE)):
            taken += await self.load(page)
            if len(taken) >= count:
                break
        return taken[:count]

    async def take_best(self, scores: Scores, among: Mask, count: int) -> list[Memory]:
        """Return the `count` allowed memories with the highest scores `among` the marked. A tie goes to the newer."""
        numbers = np.flatnonzero(among)[::-1]
        return await self.take(numbers[np.argsort(-scores[numbers], kind="stable")], count)

    async def find_excerpts(self, memories: Sequence[Memory], limit: int) -> list[list[int]]:
        """Return about `limit` numbers, by session: the first of these memories, and the messages around them.

        Any memory but a message is a session alone.
        """
        labels = {memory.id: label_session(memory) for memory in memories if is_message(memory)}
        labelled = await self._index.find_labelled(self._person, set(labels.values()))
        days = {label: self.narrow(numbers) for label, numbers in labelled.items()}

        excerpts: defaultdict[str, set[int]] = defaultdict(set)
        for memory in memories:
            session = labels.get(memory.id, memory.id)
            number = self.numbers[memory.id]
            day = days.get(session, [])
            place = bisect_left(day, number)
            new = {number, *day[max(0, place - _REACH) : place + _REACH + 1]} - excerpts[session]
            excerpts[session] |= new
            limit -= len(new)
            if limit <= 0:
                break
        return [sorted(numbers) for numbers in excerpts.values()]

    async def load_sessions(self, sessions: Sequence[Sequence[int]]) -> list[list[Memory]]:
        """Return the allowed memories of each session, in the order in which they were written."""
        await self.load([number for session in sessions for number in session])  # in one round trip
        return [sorted(await self.load(session), key=locate_message) for session in sessions]
