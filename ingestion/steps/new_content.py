"""Compare a parsed file with the journal, to decide what is left to import and when it is read."""

from collections.abc import Mapping, Sequence, Set
from dataclasses import dataclass
from itertools import batched

from ingestion.events.authorship import build_item_id
from ingestion.events.statements import collect_sources
from ingestion.events.versions import collect_retracted_ids, find_current_revisions
from ingestion.parsers.base import Item
from ingestion.steps.parsing import ParsedFile
from ingestion.steps.progress import ProgressReporter
from ingestion.steps.stores import IngestionStores
from parley.events.imports import ItemImported
from parley.journal import select
from parley.profile.extraction import SourceText

_MAX_MESSAGES_AT_ONCE = 1000  # With more new ones by its owner, a file is a bulk import.
_ITEMS_PER_LOOKUP = 1000


@dataclass(frozen=True)
class NewContent:
    """What is new in a file, and which of that its uploader wrote.

    Attributes:
        known_items: The items that the journal holds already, from another export or attempt.
        new_items: The other items, in the order in which to journal them.
        item_texts: The text of each new item that the uploader wrote.
        document_texts: The continuous text or the calendar notes, if the uploader wrote them.
        is_new_document: Whether the journal lacks the document's own event.
        is_bulk: Whether the uploader has so many new messages that they are journaled in larger commits.
        earlier_files: The hashes of the files of other uploads that brought its known items, or of this very file.
    """

    known_items: Sequence[Item]
    new_items: Sequence[Item]
    item_texts: Mapping[Item, SourceText]
    document_texts: Sequence[SourceText]
    is_new_document: bool
    is_bulk: bool
    earlier_files: Set[str]

    def list_new_texts(self) -> list[SourceText]:
        """List the uploader's texts that were not imported before, without repeats and oldest first."""
        texts = list(self.document_texts) if self.is_new_document else []
        texts += self.item_texts.values()
        return sorted(dict.fromkeys(texts), key=lambda text: text.written_at)


async def find_new_content(stores: IngestionStores, file: ParsedFile, progress: ProgressReporter) -> NewContent:
    """Find what the journal lacks of a file. The items that it holds already are tracked in `progress`."""
    known_items, new_items, earlier_files = await _split_known_and_new(stores, file, progress)
    item_texts = {item: text for item in new_items if (text := file.items.build_source(item))}

    is_bulk = len(item_texts) > _MAX_MESSAGES_AT_ONCE
    if is_bulk:  # By thread and time, so that a reply comes right after its question.
        new_items.sort(key=lambda item: (item.thread, item.at.timestamp() if item.at else 0))

    document_texts = collect_sources(file.document, file.upload)
    stored_document = await stores.journal.find(file.stream, file.head[0].key)
    if stored_document and stored_document.transaction_id != file.job.transaction_id:
        earlier_files.add(file.job.sha256)
        rulings = await stores.open_history(file.job.person).read_rulings([stored_document])
        if file.document.calendar and str(stored_document.id) in collect_retracted_ids(rulings):
            await stores.documents.report_cautions(file.job, frozenset({"replaced"}))
    return NewContent(
        known_items=known_items,
        new_items=new_items,
        item_texts=item_texts,
        document_texts=document_texts,
        is_new_document=stored_document is None,
        is_bulk=is_bulk,
        earlier_files=set() if file.job.connection else earlier_files,  # All that it fetches is one source anyway.
    )


async def _split_known_and_new(
    stores: IngestionStores, file: ParsedFile, progress: ProgressReporter
) -> tuple[list[Item], list[Item], set[str]]:
    """Return the items that the journal holds already, and the new or changed ones.

    The third result has the hashes of the files of other uploads that brought any. What those have left unread is now
    this file's to read. The stored events are also noted in `progress` and `file.items`.
    """
    known: list[Item] = []
    new: list[Item] = []
    earlier_files: set[str] = set()
    for batch in batched(file.document.items, _ITEMS_PER_LOOKUP):
        stored = await stores.open_history(file.job.person).read_items([build_item_id(item) for item in batch])
        progress.track(stored)
        file.items.note_stored(stored)

        current = find_current_revisions(stored)
        for item in batch:
            if current and file.items.identify(item) in current:
                known.append(item)
            else:
                new.append(item)

        if earlier := [item for item in select(stored, ItemImported) if item.transaction_id != file.job.transaction_id]:
            earlier_files.update(item.event.sha256 for item in earlier)
            await stores.open_queue(file.job.person).take_over(file.job.sha256, [str(item.id) for item in earlier])
    return known, new, earlier_files
