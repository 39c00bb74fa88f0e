"""Tag the named entities of journaled chunks and items.

Tagging is a job of its own, so a twin can answer from a file before its entities are known.
"""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from itertools import groupby

from ingestion.entities import EntityExtraction
from ingestion.entities.llm import locate_names
from ingestion.events.upload import shorten_key
from ingestion.events.versions import get_item_id
from memory.journal.entity_progress import EntityProgress
from memory.journal.events import PostgresJournal
from memory.retrieval.windows import MIN_BULK_MESSAGES
from parley.events.imports import ChunkImported, EntitiesFound, ItemImported, LocatedEntity, TextImported
from parley.identity import twin_address
from parley.journal import NewEvent, StoredEvent, select
from parley.system.log import bind_scope
from parley.text.sentences import ByteOffsets
from parley.text.words import LETTERS

TEXTS_PER_JOB = 60  # Keeps jobs short, so that other work can run in between.
_TEXTS_PER_READ = 2000


ExtractEntities = Callable[[Sequence[str]], Awaitable[Sequence[EntityExtraction]]]
"""Returns one result per text. It raises only if it should be called again; other failures are flagged."""


class MentionTagger:
    """Works through a person's journal in batches, resuming from a stored position.

    Args:
        skips_queued: Leave out the person's own queued texts, whose names the LLM lists as it reads them.
        extract_locally: Takes the place of `extract` for files with paused or skipped text, which must cost nothing.
    """

    def __init__(
        self,
        journal: PostgresJournal,
        names: EntityProgress,
        extract: ExtractEntities,
        *,
        skips_queued: bool = False,
        extract_locally: ExtractEntities | None = None,
    ) -> None:
        self._journal = journal
        self._names = names
        self._extract = extract
        self._skips_queued = skips_queued
        self._extract_locally = extract_locally or extract

    async def tag_next_batch(self, person: str) -> bool:
        """Journal the named entities of a person's next batch of texts, and advance the position. Safe to retry.

        Returns:
            True if a follow-up job was queued, or False at the end of the journal.

        Raises:
            SyncError: If the store is unavailable.
        """
        stream = twin_address(person)
        position = await self._names.get_position(person)
        events = await self._journal.read_texts(stream, after=position, limit=_TEXTS_PER_READ)
        if not events:
            return False

        texts, last = _take_batch(events)
        if self._skips_queued:
            texts = [text for text in texts if not _was_queued(text.event)]

        halted = await self._names.select_halted(person, {text.event.sha256 for text in texts})
        for is_halted, batch in groupby(texts, lambda text: text.event.sha256 in halted):
            await self._tag(person, list(batch), self._extract_locally if is_halted else self._extract)
        return await self._names.advance(person, position, last)

    async def _tag(self, person: str, texts: Sequence[StoredEvent[TextImported]], extract: ExtractEntities) -> None:
        """Find the named entities of the texts, and journal them.

        Several uploads share a request. Each result is journaled as part of its own upload.
        """
        with bind_scope(twin=person, transaction=texts[0].transaction_id):
            events = await build_mention_events(texts, extract)
        transactions = {_make_key(text): text.transaction_id for text in texts}
        for transaction, batch in groupby(events, lambda new: transactions[new.key]):
            await self._journal.append(list(batch), transaction)


def _was_queued(text: TextImported) -> bool:
    """Return whether a text is the person's own, and was left to the text queue."""
    return text.deferred and (isinstance(text, ChunkImported) or text.own)


def _make_key(source: NewEvent[TextImported]) -> str:
    """Return the journal key for the named entities of a text."""
    return f"mentions:{shorten_key(source.key, 400)}"


def _take_batch(events: Sequence[StoredEvent]) -> tuple[list[StoredEvent[TextImported]], int]:
    """Return the first `TEXTS_PER_JOB` texts to search for names, and the last stream version that they cover.

    Messages in bulk do not count towards that limit.
    """
    taggable = [text for text in select(events, ChunkImported, ItemImported) if _is_taggable(text.event)]
    texts = select_texts(taggable)
    is_bulk = _is_bulk(taggable)
    counted = [text for text in texts if not (is_bulk and _is_message(text))]
    last = (counted[TEXTS_PER_JOB - 1] if len(counted) > TEXTS_PER_JOB else events[-1]).version
    return [text for text in texts if text.version <= last], last


def select_texts[T: NewEvent[TextImported]](sources: Sequence[T]) -> list[T]:
    """Return the chunks and items to tag. Of messages in bulk, only those that may introduce a name are kept.

    Such a message is the first with a word that none of them writes in lower case. One mention of a name is enough,
    because retrieval looks the graph's names up in all texts.
    """
    if not _is_bulk(sources):
        return list(sources)

    words = [set(LETTERS.findall(source.event.text)) if _is_message(source) else set[str]() for source in sources]
    seen = {word for of_source in words for word in of_source if word.islower()}

    selected: list[T] = []
    for source, own in zip(sources, words, strict=True):
        new = {word.lower() for word in own} - seen
        if new or not _is_message(source):
            selected.append(source)
            seen |= new
    return selected


def _is_bulk(sources: Sequence[NewEvent]) -> bool:
    """Return whether there are so many messages that only some of them are tagged."""
    return sum(map(_is_message, sources)) >= MIN_BULK_MESSAGES


def _is_message(source: NewEvent) -> bool:
    """Return whether an event imports a message, as opposed to a post, a page or a chunk of a document."""
    return isinstance(source.event, ItemImported) and source.event.item_kind == "message"


def _is_taggable(text: TextImported) -> bool:
    """Return whether to look for names in a text, which is true of all but a calendar's generated text.

    Superseded items count, since their document still has them.
    """
    return not (isinstance(text, ChunkImported) and text.is_calendar)


async def build_mention_events(
    sources: Sequence[NewEvent[TextImported]], extract: ExtractEntities
) -> list[NewEvent[EntitiesFound]]:
    """Build one event per chunk or item that has entities or failed, in its stream and at its time."""
    if not sources:
        return []
    extractions = await extract([source.event.text for source in sources])
    return [
        _build_mention_event(source, extraction)
        for source, extraction in zip(sources, extractions, strict=True)
        if extraction.mentions or extraction.failed
    ]


def build_name_events(
    sources: Sequence[NewEvent[TextImported]], names: Mapping[str, str]
) -> list[NewEvent[EntitiesFound]]:
    """Build the events for the `names`, with their entity types, that an LLM has listed for these texts.

    Only the first text of a file to mention a name gets one, because retrieval looks names up in all texts.
    """
    seen: set[tuple[str, str]] = set()
    events = []
    for source in sources:
        mentions = locate_names(source.event.text, names) if _is_taggable(source.event) else []
        if new := {(source.event.sha256, mention.text) for mention in mentions} - seen:
            seen |= new
            events.append(_build_mention_event(source, EntityExtraction(mentions=mentions, extractor="llm")))
    return events


def _build_mention_event(source: NewEvent[TextImported], extraction: EntityExtraction) -> NewEvent[EntitiesFound]:
    """Build the event for a text's named entities, converting character offsets to bytes of the document."""
    text = source.event
    offsets = ByteOffsets(text.text)
    mentions: list[LocatedEntity] = []
    for mention in extraction.mentions:
        start = text.start + offsets[mention.start]
        end = text.start + offsets[mention.end]
        mentions.append(LocatedEntity(type=mention.type, text=mention.text, start=start, end=end))

    event = EntitiesFound(
        sha256=text.sha256,
        name=text.name,
        item=get_item_id(text),
        extractor=extraction.extractor,
        failed=extraction.failed,
        mentions=tuple(mentions),
    )
    return NewEvent(stream=source.stream, key=_make_key(source), occurred_at=source.occurred_at, event=event)
