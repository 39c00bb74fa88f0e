"""Select the profile entries for a prompt. Every prompt that shows entries gets them here.

The caller says which entries the prompt may see: `DisclosurePolicy` filters by scope, audience and release. If those
fit a budget, all go in. Otherwise the hard limits do, the entries that a scan of all has picked, and those that Mem0
finds nearest to the question.
"""

import logging
from collections import defaultdict
from collections.abc import Awaitable, Callable, Collection, Sequence
from copy import replace
from dataclasses import dataclass, field
from itertools import batched
from math import ceil

from actors.knowing.entry_scans import EntryScans, Reading, ScanTopic
from actors.knowing.profile.budget import (
    BESIDE_PICKS_TOKENS,
    BUDGET_TOKENS,
    FOLLOW_UP_TOKENS,
    select_entries,
    sort_by_ranking,
)
from actors.knowing.profile.fold import ProfileFold
from memory.retrieval.keyword_index import KeywordIndex
from memory.retrieval.nearest import EntryVectors
from parley.errors import LlmError, RetrievalError
from parley.iterables import interleave, take_within
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.lines import MAX_DETAILED, estimate_tokens
from parley.records import MemoryHit
from parley.rooms.question import RoomQuestion

log = logging.getLogger(__name__)

_MAX_SEARCHES_OF_A_KIND = 12
_MAX_SEARCH_CHARS = 1_000

# How many entries to fetch for each search. A few searches must fill the budget by themselves.
_HITS = 60
_HITS_OF_FEW = 400
_FEW_SEARCHES = 6

_FUSION_OFFSET = 3  # It is small, so that the best hits of one search outweigh the middling hits of many.


def join_searches(texts: Sequence[str], limit: int = _MAX_SEARCHES_OF_A_KIND) -> list[str]:
    """Return texts of one kind, such as options or messages, as at most `limit` searches."""
    per_search = max(1, ceil(len(texts) / limit))
    return [", ".join(group) for group in batched(texts, per_search)]


def _clean(searches: Sequence[str]) -> list[str]:
    """Return the distinct searches that are not blank, each cut to its greatest length."""
    return list(dict.fromkeys(search[:_MAX_SEARCH_CHARS].strip() for search in map(str.strip, searches) if search))


def _fuse(rankings: Sequence[Sequence[str]]) -> list[str]:
    """Merge rankings of IDs by reciprocal rank fusion (Cormack, Clarke and Büttcher, 2009)."""
    scores: defaultdict[str, float] = defaultdict(float)
    for ranking in rankings:
        for rank, id in enumerate(ranking):
            scores[id] += 1 / (_FUSION_OFFSET + rank)
    return sorted(scores, key=lambda id: -scores[id])


@dataclass(frozen=True)
class EntrySelector:
    """Searches one person's entries and choices in their Mem0 namespace.

    Attributes:
        vectors: Without them, or while Mem0 is unavailable, shared words decide.
        expand: Has an LLM write searches for a question and its options. Raises LlmError.
        list_unindexed: Returns the journal IDs that Mem0 has yet to get.
        scale: The operator's setting for the size of evidence, as a multiple of its default.
        reading: What `scan` has read and picked for the question at hand.
    """

    fold: ProfileFold
    vectors: EntryVectors | None = None
    expand: Callable[[str, Sequence[str]], Awaitable[Sequence[str]]] | None = None
    list_unindexed: Callable[[], Collection[str]] = tuple
    scale: float = 1
    scans: EntryScans = field(default_factory=EntryScans)
    reading: Reading = field(default_factory=Reading)

    async def scan(self, topic: ScanTopic, profile: Profile, *, may_scan: bool = True) -> EntrySelector:
        """Return a selector for one topic, which adds to its searches what a scan of the profile has picked."""
        reading = await self.scans.read(topic, profile, BUDGET_TOKENS * self.scale, may_scan=may_scan)
        return replace(self, reading=reading)

    @property
    def budget(self) -> float:
        """The tokens for what the searches find for a prompt on the whole question."""
        return self.scale * (BESIDE_PICKS_TOKENS if self.reading.extent == "scanned" else BUDGET_TOKENS)

    @property
    def follow_up_budget(self) -> float:
        """The same for a prompt on something specific."""
        return self.scale * FOLLOW_UP_TOKENS

    def list_picked(self) -> list[str]:
        """Return the IDs of the scan's picks, which a prompt on the whole question has beside its `budget`."""
        by_id = self.fold.profile.by_id
        picked = (by_id[id] for id in self.reading.picks if id in by_id)
        return [entry.id for entry in take_within(picked, estimate_tokens, BUDGET_TOKENS * self.scale)]

    async def select(self, entries: Sequence[ProfileEntry], searches: Sequence[str]) -> list[ProfileEntry]:
        """Return the hard limits among `entries`, those that the scan has picked, and those nearest to `searches`."""
        return select_entries(entries, await self.rank(searches), self.budget, {*self.list_picked()}) if entries else []

    async def list_searches(self, question: RoomQuestion) -> list[str]:
        """Return what to search for in a room: its question, project and options, and what an LLM wrote for them."""
        options = [listed.name for listed in question.lists if listed.is_motion] + question.list_labels()
        written = question.searches or await self.write_searches(question.text, options)
        return [question.text, question.description, *join_searches(options), *join_searches(written)]

    @property
    def needs_searches(self) -> bool:
        """Whether there is an LLM to write searches, and the profile is too large for its prompts."""
        current = self.fold.profile.current
        fitting = take_within(current, estimate_tokens, BUDGET_TOKENS * self.scale)
        return self.expand is not None and len(fitting) < len(current)

    async def write_searches(self, question: str, options: Sequence[str] = ()) -> Sequence[str]:
        """Have the LLM write searches for a question that no parser has read (query expansion).

        There are none if the whole profile fits a prompt, or if no LLM answers.
        """
        if self.expand is None or not self.needs_searches:
            return ()
        try:
            return join_searches(await self.expand(question, options))
        except LlmError as error:  # The call for which they are meant reports an outage.
            log.warning("No searches were written; using only the question", extra={"code": error.code})
            return ()

    async def rank(self, searches: Sequence[str], nearest: Sequence[Sequence[MemoryHit]] | None = None) -> list[str]:
        """Return the IDs of the entries and choices that are nearest to the searches, best first.

        What Mem0 has yet to get is ranked by its words, and counts like the result of one more search.
        The scan's decisive picks take turns with the best results.
        An entry that has ended comes right after the one that holds instead, whatever that one's words.

        Args:
            nearest: What `find_nearest` has returned for these searches, if the caller has it.
        """
        profile = self.fold.profile
        searches = _clean(searches)
        unranked = self.list_unindexed()

        if len(profile.entries) + len(profile.decisions) <= MAX_DETAILED:
            nearest = ()
        elif nearest is None:
            nearest = await self.find_nearest(searches)
        rankings = [[hit.journal_id for hit in hits] for hits in nearest]
        if not rankings:
            unranked = [*profile.by_id, *profile.decisions]
        rankings.append(self._rank_by_words(unranked, searches))

        ranking: list[str] = []
        for id in interleave([self.reading.decisive, _fuse(rankings)]):
            if entry := profile.by_id.get(id):
                ranking.append(profile.find_latest(entry).id)
            ranking.append(id)
        return list(dict.fromkeys(ranking))

    async def find_nearest(self, searches: Sequence[str]) -> list[list[MemoryHit]]:
        """Return the nearest entries for each distinct search, or no list if Mem0 is unavailable."""
        if self.vectors is None:
            return []

        searches = _clean(searches)
        hits = _HITS_OF_FEW if len(searches) <= _FEW_SEARCHES else _HITS
        try:
            return await self.vectors.search(searches, round(hits * max(1, self.scale)))
        except RetrievalError:
            log.warning("Memory store unavailable; selecting entries by their words")
            return []

    def _rank_by_words(self, ids: Collection[str], searches: Sequence[str]) -> list[str]:
        """Return those of the IDs that are entries or choices: by BM25 for the searches, and then newest first."""
        profile = self.fold.profile
        texts: dict[str, str] = {}
        for id in ids:
            if entry := profile.by_id.get(id):
                texts[id] = entry.wording
            elif choice := profile.decisions.get(id):
                texts[id] = choice.description

        index = KeywordIndex()
        for id, text in texts.items():
            index.add(id, text)
        return list(sort_by_ranking(texts, list(index.search(" ".join(searches)))))
