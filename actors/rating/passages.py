"""Find the person's own words that bear on a question, without those that they have taken out of use."""

import logging
from collections import defaultdict
from collections.abc import Awaitable, Callable, Iterable, Iterator, Mapping, Sequence
from datetime import datetime
from itertools import batched, islice
from math import ceil
from textwrap import shorten
from typing import Literal

from actors.profile.fold import ProfileFold
from actors.profile.memories import cite_memory
from memory.retrieval.namespace import MemoryQuery, Namespace
from parley.errors import RetrievalError
from parley.iterables import interleave
from parley.profile.caching import cache_per_profile
from parley.profile.claims import list_untrue
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.matching import Passage
from parley.profile.tastes import Preference
from parley.profile.withheld import fingerprint_clauses, fingerprint_statements, remove_withheld
from parley.records import Memory
from parley.text.quotation import FIRST_PERSON, split_quotable
from parley.text.words import normalise_text, split_words

log = logging.getLogger(__name__)

MAX_PASSAGES = 32
MAX_CHARS = 7_000
MAX_SEARCHES = 8
_MAX_QUOTATION_CHARS = 400

type _Part = tuple[str, int]  # a journal ID, and the number of a memory within that event
type LoadNamespace = Callable[[], Awaitable[Namespace]]
type Use = Literal["advice", "ballot", "value_summary"]
"""A `ballot` reads no message that is unread or withheld. The `value_summary` reads nothing private either."""


def hide_unused_words(profile: Profile, unused: Sequence[ProfileEntry]) -> Profile:
    """Return the profile without the words of any entry or choice that repeats one of the `unused` entries."""
    withheld = _collect_sentences(unused)
    if not withheld:
        return profile

    entries = [
        entry.hide_words(profile.timezone) if _repeats(entry.quote, withheld) else entry for entry in profile.entries
    ]
    decisions = {
        id: choice.replace(why="") if _repeats(choice.why, withheld) else choice
        for id, choice in profile.decisions.items()
    }
    return profile.replace(entries=entries, decisions=decisions)


async def retrieve_passages(
    load_namespace: LoadNamespace,
    fold: ProfileFold,
    queries: Sequence[str],
    now: datetime,
    *,
    use: Use,
    unused: Sequence[ProfileEntry] = (),
) -> tuple[Passage, ...]:
    """Return the pieces of the person's own text that are most relevant to the queries, best first.

    If the person has written little, all of it is returned, oldest first. If the store is unavailable, nothing is.

    Args:
        load_namespace: Returns the search index of the person's memories.
        fold: The person's folded journal.
        use: What they are read for.
        unused: Entries that must not count. Paragraphs that state one are left out.
    """
    visible = _VisibleText(fold, unused, use)

    try:
        namespace = await load_namespace()
        memories = list(islice(filter(visible.is_own, namespace.known.values()), MAX_PASSAGES + 1))
        memories.sort(key=lambda memory: (memory.metadata["created_at"], memory.metadata.get("start", 0), memory.id))
        if len(memories) > MAX_PASSAGES or sum(len(memory.text) for memory in memories) > MAX_CHARS:
            search = MemoryQuery("", [fold.name], now, visible.is_searchable, is_topic=True)
            memories = await _search(namespace, search, queries)
    except RetrievalError:
        log.warning("Memory store unavailable; matching from the profile only")
        return ()

    passages: list[Passage] = []
    size = 0
    own = list(islice(filter(visible.is_own, memories), MAX_PASSAGES))
    quotations = {} if use == "value_summary" else _find_quotations(own, namespace, visible)
    for memory in own:
        quote = visible.read(memory) if size < MAX_CHARS else ""
        updates = visible.list_updates(memory) if quote else ()
        if quote and not (updates and use == "value_summary"):  # The summary shows no entries beside a passage.
            previous = namespace.find_question(memory, visible.is_searchable)
            question = visible.read(previous) if previous else ""
            evidence = cite_memory(memory).replace(quote=quote)
            if _may_be_the_groups(memory):
                evidence = evidence.replace(whose="unknown")
            quoting = _add_quotations(quote, memory, quotations)
            passages.append(Passage(evidence=evidence, question=question, updates=updates, with_quotations=quoting))
            size += len(quoting or quote) + len(question)
    return tuple(passages)


def _may_be_the_groups(memory: Memory) -> bool:
    """Return whether a text is from a shared page and has no first person, as minutes and plans have none."""
    is_shared_page = memory.metadata.get("project") and "chunk" in memory.metadata
    return bool(is_shared_page) and FIRST_PERSON.search(memory.text) is None


def _find_quotations(own: Sequence[Memory], namespace: Namespace, visible: "_VisibleText") -> dict[_Part, str]:
    """Return what the messages among the person's `own` memories quote from others, each as one line after ">"."""
    messages = {memory.metadata["journal_id"] for memory in own if memory.metadata["domain"] != "passage"}
    quotations: dict[_Part, str] = {}
    for memory in namespace.known.values():
        data = memory.metadata
        is_quoted = data["journal_id"] in messages and data.get("whose") == "other"
        if is_quoted and visible.is_searchable(memory) and (text := visible.read(memory)):
            line = shorten(text.lstrip("> "), _MAX_QUOTATION_CHARS, placeholder="…")
            quotations[data["journal_id"], data.get("part", 0)] = f"> {line}"
    return quotations


def _add_quotations(text: str, memory: Memory, quotations: Mapping[_Part, str]) -> str:
    """Return a memory's `text` between the quotations next to it, or "" if there is none.

    A message is stored in parts by author, and "So do I" means nothing alone.
    """
    message = memory.metadata["journal_id"]
    part = memory.metadata.get("part", 0)
    before = quotations.get((message, part - 1), "")
    after = quotations.get((message, part + 1), "")
    return f"{before}\n{text}\n{after}".strip() if before or after else ""


async def _search(namespace: Namespace, search: MemoryQuery, queries: Sequence[str]) -> list[Memory]:
    """Search the memories for each query, and interleave the results, so that no option crowds out the others."""
    groups = batched(queries, ceil(len(queries) / MAX_SEARCHES))
    rankings = [await namespace.search(search._replace(text=", ".join(group))) for group in groups]
    return list({memory.id: memory for memory in interleave(rankings)}.values())


class _VisibleText:
    """Decides which memories, and which of their sentences, may influence a rating."""

    def __init__(self, fold: ProfileFold, unused: Sequence[ProfileEntry], use: Use) -> None:
        profile = fold.profile
        self._use = use
        self._excluded = fold.state.forgotten | fold.state.hidden_posts

        self._updates = _index_updates(profile)
        self._withdrawn = fold.state.silenced | self._updates.keys()

        private = [*unused, *(entry for entry in profile.entries if entry.private and use == "value_summary")]
        ended = [entry for entry in profile.entries if profile.corrected.get(entry.id) == "not_any_more"]
        subjects = (entry.value.subject for entry in (*private, *ended) if isinstance(entry.value, Preference))
        self._hidden = _collect_phrases(subjects) | _collect_sentences(private)

        self._withheld_turns = {*fold.state.unextracted, *fold.state.set_aside, *profile.corrected}
        self._confidential_transactions = fold.state.confidential_transactions
        self._is_importing = fold.is_importing
        self._private_spans = [entry.span for entry in profile.entries if entry.private and entry.span]

    def is_searchable(self, memory: Memory) -> bool:
        """Return whether a memory is a text or a chat statement, and is neither forgotten nor withheld from this use.

        Calendars are left out. Other people's messages are searched too: a reply is often found by its question.
        """
        data = memory.metadata
        needs_caution = data.get("deferred") and self._use == "value_summary"
        if needs_caution and (self._is_importing or self._may_be_private(memory)):
            return False
        is_text = data["source"] in ("document", "context") or (data["domain"] == "chat" and self._may_use_turn(memory))
        return is_text and not data.get("calendar") and data["journal_id"] not in self._excluded

    def _may_use_turn(self, memory: Memory) -> bool:
        """Return whether a chat message is not withheld from this use.

        In a room, a message counts whole or not at all. Its extraction or a later message can withhold it.
        """
        data = memory.metadata
        if self._use == "advice":
            return True
        if data["journal_id"] in self._withheld_turns or _repeats(memory.text, self._hidden):
            return False
        is_confidential = data.get("transaction_id") in self._confidential_transactions
        return self._use == "ballot" or (bool(data.get("may_count")) and not is_confidential)

    def _may_be_private(self, memory: Memory) -> bool:
        """Return whether an imported text overlaps a private statement.

        A text that was journaled before its extraction is not marked as private itself.
        """
        data = memory.metadata
        return any(
            span.document == data["sha256"] and span.start < data["end"] and data["start"] < span.end
            for span in self._private_spans
        )

    def is_own(self, memory: Memory) -> bool:
        """Return whether a memory is the person's own text, and may be read.

        A passage in which others may speak too is left to the LLM that rates, but the value summary cites single
        sentences and so omits it.
        """
        data = memory.metadata
        is_mixed = data.get("whose") == "unknown" and data.get("deferred") and self._use != "value_summary"
        return bool(data.get("whose") == "own" or is_mixed) and self.is_searchable(memory)

    def read(self, memory: Memory) -> str:
        """Return a memory's text without hidden paragraphs and withdrawn sentences."""
        return remove_withheld("\n\n".join(self._list_paragraphs(memory)), self._withdrawn).strip()

    def list_updates(self, memory: Memory) -> tuple[str, ...]:
        """Return the IDs of the entries that hold in place of the sentences that `read` cuts from a memory.

        Without them, what is left could show a view that the person has given up.
        """
        cut = fingerprint_clauses(memory.text) & self._updates.keys()
        return tuple(sorted({id for fingerprint in cut for id in self._updates[fingerprint]}))

    def _list_paragraphs(self, memory: Memory) -> Iterator[str]:
        """Yield a memory's paragraphs, except those that repeat something hidden or are too private for this use."""
        data = memory.metadata
        start = data.get("start", 0)
        has_private = data.get("private") and self._use == "value_summary"
        for paragraph in memory.text.split("\n\n"):
            end = start + len(paragraph.encode())
            private = has_private and data.get("private_from", start) <= end and start <= data.get("private_to", end)
            if not private and not _repeats(paragraph, self._hidden):
                yield paragraph
            start = end + 2


@cache_per_profile
def _index_updates(profile: Profile) -> Mapping[str, Sequence[str]]:
    """Return the IDs of the entries that hold in place of a sentence, by its fingerprint."""
    corrected = [entry for entry in profile.entries if entry.id in profile.corrected]
    narrow = [entry for entry in profile.entries if entry.is_narrow]  # They count only as entries.

    updates: dict[str, list[str]] = defaultdict(list)
    for entry in (*list_untrue(profile), *corrected, *narrow):
        for fingerprint in fingerprint_statements([entry]):
            updates[fingerprint].append(profile.find_latest(entry).id)
    return dict(updates)


def _collect_sentences(entries: Sequence[ProfileEntry]) -> set[str]:
    """Return the normalised sentences of the entries' quotes."""
    return _collect_phrases(sentence for entry in entries for sentence in split_quotable(entry.quote))


def _collect_phrases(texts: Iterable[str]) -> set[str]:
    """Return the texts that have words, normalised."""
    return {normalise_text(text) for text in texts if split_words(text)}


def _repeats(text: str, phrases: set[str]) -> bool:
    """Return whether a text contains any of the phrases, which must be normalised."""
    if not phrases:
        return False
    plain = normalise_text(text)
    return any(phrase in plain for phrase in phrases)
