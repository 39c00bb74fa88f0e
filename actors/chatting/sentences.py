"""Split a person's texts into sentences, so that "forget" can remove one sentence and keep the others."""

from collections.abc import Iterable, Sequence, Set
from typing import NamedTuple

from actors.knowing.profile.citations import (
    contains_words,
    is_source,
    may_answer_for_owner,
)
from actors.knowing.profile.memories import cite_memory
from parley.events.twin import Remainder
from parley.iterables import group_by
from parley.profile.entries import ProfileEntry
from parley.profile.withheld import fingerprint_sentence, split_as_stored
from parley.records import Evidence, Memory
from parley.text.words import split_words


class SplitText(NamedTuple):
    """One of the owner's texts, with its sentences. A derived text, such as a summary, is forgotten as a whole."""

    evidence: Evidence
    is_derived: bool
    sentences: dict[str, str]  # by fingerprint

    @property
    def event_id(self) -> str:
        """The journal ID of the event that holds the text."""
        return self.evidence.id.partition(":")[0]


def split_sentences(text: str, stored: Set[str] = frozenset()) -> dict[str, str]:
    """Return a text's sentences by their fingerprints, as `split_as_stored` finds them, except those without words."""
    sentences = filter(split_words, split_as_stored(text, stored))
    return {fingerprint_sentence(sentence): sentence.strip() for sentence in sentences}


def split_memories(memories: Iterable[Memory], excluded: Set[str], silenced: Set[str]) -> list[SplitText]:
    """Split into sentences each memory that may be cited as the owner's own words.

    Memories of profile entries and of `excluded` journal IDs are left out. `silenced` are stored fingerprints.
    """
    sources = []
    for memory in sorted(memories, key=lambda memory: memory.metadata.get("part") or 0):
        if memory.metadata["journal_id"] in excluded or memory.metadata["source"] == "profile":
            continue
        evidence = cite_memory(memory)
        if may_answer_for_owner(evidence):
            is_derived = memory.metadata["domain"] in ("summary", "choice")
            sources.append(SplitText(evidence, is_derived, split_sentences(memory.text, silenced)))
    return sources


def locate_entry(entry: ProfileEntry, sources: Sequence[SplitText], sentences: Set[str]) -> frozenset[str]:
    """Return the fingerprints of an entry's quote and of the sentences that it is part of."""
    parts = split_sentences(entry.quote)
    if parts and parts.keys() <= sentences:
        return frozenset(parts)

    origins = [source for source in sources if is_source(source.evidence, entry)]
    around = [(key, text) for source in origins for key, text in source.sentences.items()]
    whole = [key for key, text in around if any(contains_words(text, part) for part in parts.values())]
    return frozenset([*parts, *whole] or [entry.id])


def cut_sentences(sources: Iterable[SplitText], sentences: Set[str]) -> tuple[list[str], list[Remainder]]:
    """Return the IDs of the events that have a sentence with one of these fingerprints, and their remaining text.

    A passage of a file is not listed if any of its sentences remain.
    """
    events = group_by(sources, lambda source: source.event_id)
    event_ids: list[str] = []
    left: list[Remainder] = []
    for event_id, parts in events.items():
        if all(sentences.isdisjoint(part.sentences) for part in parts):
            continue

        rests = []
        for part in parts:
            rest = " ".join(text for key, text in part.sentences.items() if key not in sentences)
            if rest and not part.is_derived:
                rests.append((rest, part.evidence.valid_from))

        if not (rests and parts[0].evidence.source_file):  # A file stays whole, and its sentence is silenced.
            event_ids.append(event_id)
            left += [Remainder(text=text, said_at=at) for text, at in rests if at]
    return event_ids, left
