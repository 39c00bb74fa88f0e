"""One uploaded file from its original to the journal. A bad file is set aside with its reason; the others go on.

Everything is keyed by what the file says, so a worker may be lost at any line: the file is read again, and what is
already in the journal stays as it is.
"""

import asyncio
import hashlib
import logging
import math
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from itertools import batched

from ingestion.events.chunking import Borders, Wordpieces
from ingestion.events.contents import contents_of
from ingestion.events.drafts import Upload
from ingestion.events.fault_isolation import heard, words_first
from ingestion.events.items import Items, event_versions, names_of, stated_versions
from ingestion.events.normalise import document_drafts, note_drafts, notes_in, said_in, wish_drafts
from ingestion.events.removals import removed, series_of
from ingestion.events.shared_context import shared_drafts
from ingestion.events.versions import Version, decided, kept_quiet
from ingestion.sources import Intake, Item, Reading, Refused, read
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.llm.reader import read_together
from ingestion.statements.reader import Said, Statement
from memory.encoders.bpe import token_count
from memory.files.originals import Originals
from memory.journal.contents import Contents
from memory.journal.documents import Documents
from memory.journal.events import About, PostgresJournal
from memory.journal.registry import Person, Registry
from memory.journal.uploads import FileJob, FilePlace
from parley.clock import Clock
from parley.errors import IngestionError, RequestError, SyncError
from parley.identity import twin_address
from parley.log import bound
from parley.ports import ChatModel
from parley.records import Draft, Episode, EpisodeKind, Value
from parley.resilience.backoff import Backoff

log = logging.getLogger(__name__)

_BATCH = 1000  # drafts in one commit
_ITEMS = 250  # items in one commit: each with what its person says in it
_CHUNKS = 20
TRIES = 5


class Outcome(Value):
    """How a job ended: done (also when something was set aside), or to be tried again after `after_s` seconds."""

    again: bool = False
    reason: str = ""
    after_s: float = 0.0


DONE = Outcome()


@dataclass(frozen=True)
class IngestionStores:
    """Where a file comes from and where what it says goes.

    `model` None: what it says of its person is read by rules and the shipped models.
    """

    documents: Documents
    originals: Originals
    registry: Registry
    journal: PostgresJournal
    clock: Clock
    wordpieces: Wordpieces
    limit_bytes: int
    model: ChatModel | None = None
    at_once: int = 4
    tokens: Callable[[str], int] = token_count
    tries: int = TRIES
    retry_s: float = 1.0


class Pipeline:
    """Reads one file a call."""

    def __init__(self, stores: IngestionStores) -> None:
        self._stores = stores

    async def read_file(self, place: FilePlace) -> Outcome:
        job = await self._stores.documents.start(place)
        if job is None:
            return DONE
        with bound(transaction=job.transaction_id, twin=job.person):
            return await self._deal_with(job)

    async def _deal_with(self, job: FileJob) -> Outcome:
        documents = self._stores.documents
        if job.attempts > self._stores.tries:  # whoever read it was killed each time
            await documents.set_aside(job, "worker_lost", "Reading it ended the reader, time and again.")
            return DONE
        try:
            await documents.mark_read(job, await _Reading(self._stores, job).append())
        except Refused as refusal:
            advice = f" {refusal.what_to_do}" if refusal.what_to_do else ""
            await documents.set_aside(job, refusal.code, f"{refusal}{advice}")
        except RequestError as refusal:  # it was erased meanwhile, or holds what cannot be stored
            await documents.holdings.discard([job.sha256])
            return await self._again(job, "unreadable", f"It could not be read: {type(refusal).__name__}.")
        except SyncError as error:
            return await self._again(job, "store_unavailable", str(error))
        except Exception as error:
            log.exception("a file could not be read", extra={"upload": job.upload, "place": job.place})
            return await self._again(job, "unreadable", f"It could not be read: {type(error).__name__}.")
        return DONE

    async def _again(self, job: FileJob, code: str, reason: str) -> Outcome:
        if job.attempts >= self._stores.tries:
            await self._stores.documents.set_aside(job, code, reason)
            return DONE
        await self._stores.documents.put_back(job, code, reason)
        backoff = Backoff(first_s=self._stores.retry_s, longest_s=math.inf)
        return Outcome(again=True, reason=reason, after_s=backoff.wait_s(job.attempts - 1))


def looked_at(name: str, data: bytes, person: Person, stores: IngestionStores) -> tuple[str, Contents]:
    """What would be read of a file: its kind of source and its contents. Nothing is kept. Raises Refused."""
    now, names = stores.clock.now(), (person.name, *person.aliases)
    reading = read(name, data, Intake(now=now, timezone=person.timezone, names=names, limit_bytes=stores.limit_bytes))
    about = Upload(
        person=Speaker(uid=person.uid, name=person.name, aliases=person.aliases),
        timezone=person.timezone,
        sha256=hashlib.sha256(data).hexdigest(),
        name=name,
        size=len(data),
        uploaded_at=now,
    )
    drafts = document_drafts(reading, about, stores.wordpieces, Borders(stores.tokens))
    return reading.source, contents_of(reading, about, Items(reading, about, stores.wordpieces), drafts)


@dataclass
class _Reading:
    """One file under way: what was found in it, batch by batch, into the journal."""

    stores: IngestionStores
    job: FileJob
    last: int = 0
    done: int = 0
    total: int = 0
    source: str = field(default="document")

    async def append(self) -> int:
        """Append what the file says; returns the version of its last event in the person's stream."""
        about, reading = await self._open()
        items = Items(reading, about, self.stores.wordpieces)  # refused before anything of it is in the journal
        borders = Borders(self.stores.tokens, await self._chunk_ends())
        drafts = await asyncio.to_thread(document_drafts, reading, about, self.stores.wordpieces, borders)
        await self.stores.documents.tell(self.job, contents_of(reading, about, items, drafts))
        chunks = [draft for draft in drafts if draft.kind is EpisodeKind.CHUNK]
        self.source = reading.source
        self.total = len(chunks) + len(reading.items) + len(reading.stated) + len(reading.events)
        await self._drafts([draft for draft in drafts if draft.kind is not EpisodeKind.CHUNK])
        for some in batched(chunks, _CHUNKS):
            await self._drafts(some)
            await self._told(len(some))
        if (said := said_in(reading, about)) is not None and not await self._was_asked(about):
            [found] = await self._statements([(reading.text, said)], about.person)
            await self._drafts(wish_drafts(reading, about, found))
        if (notes := notes_in(reading, about)) and not await self._was_asked(about):
            await self._drafts(note_drafts(reading, about, await self._statements(notes, about.person)))
        for some in batched(reading.items, _ITEMS):
            await self._items(some, items, about)
        await self._versions(list(stated_versions(reading, about)), len(reading.stated))
        await self._calendar(reading, about)
        return self.last

    async def _chunk_ends(self) -> list[int]:
        """Of what an earlier reading of this file has left in the journal."""
        stream, ends = twin_address(self.job.person), list[int]()
        while chunk := await self.stores.journal.find(stream, f"chunk:{self.job.sha256}:{len(ends)}"):
            ends.append(chunk.payload["end"])
        return ends

    async def _statements(self, texts: Sequence[tuple[str, Said]], person: Speaker) -> list[Sequence[Statement]]:
        """What each text says of its person: by the model where there is one, which falls back on the rules itself."""
        if self.stores.model is not None:
            with words_first():
                read = await read_together(texts, person, self.stores.model, self.stores.at_once)
                if by_rules := sum(each.by_rules for each in read):
                    log.warning("read by rules, the model did not answer", extra={"passages": by_rules})
                return [each.found for each in read]
        return await asyncio.to_thread(lambda: [heard(text, person, said) for text, said in texts])

    async def _was_asked(self, about: Upload) -> bool:
        """Whether a model has answered about this text: asked again, it might say something else beside it."""
        if self.stores.model is None:
            return False
        return await self.stores.journal.has(twin_address(about.person.uid), f"preference:{about.sha256}:")

    async def _open(self) -> tuple[Upload, Reading]:
        job, stores = self.job, self.stores
        person = await stores.registry.person(job.person)
        data = await stores.originals.read(job.sha256)
        if hashlib.sha256(data).hexdigest() != job.sha256:
            raise IngestionError(f"the stored original of {job.name!r} is damaged")
        names = (person.name, *person.aliases)
        intake = Intake(now=job.uploaded_at, timezone=person.timezone, names=names, limit_bytes=stores.limit_bytes)
        reading = await asyncio.to_thread(read, job.name, data, intake)
        if reading.text_is_upload:
            await stores.originals.drop_text(job.sha256)
        else:
            await stores.originals.put_text(job.sha256, reading.text)
        about = Upload(
            person=Speaker(uid=person.uid, name=person.name, aliases=person.aliases),
            timezone=person.timezone,
            sha256=job.sha256,
            name=job.name,
            size=job.size,
            project=job.project,
            uploaded_at=job.uploaded_at,
            own=job.own,
        )
        return about, reading

    async def _items(self, some: Sequence[Item], items: Items, about: Upload) -> None:
        said = [(item.text, when) for item in some if (when := items.said(item)) is not None]
        found = iter(await self._statements(said, about.person))
        versions = [items.version(item, next(found) if items.said(item) is not None else ()) for item in some]
        await self._versions(versions, len(some))

    async def _calendar(self, reading: Reading, about: Upload) -> None:
        versions = list(event_versions(reading, about))
        for some in batched(versions, _BATCH):
            await self._versions(some, len(some))
        if reading.calendar is not None:
            whole = reading.calendar.id if reading.calendar.whole else None
            asked = About(items=(), calendar=whole, series=series_of(reading))
            stream = twin_address(self.job.person)
            self._reached(
                await self.stores.journal.reconcile(
                    stream, asked, lambda stored: removed(reading, about, stored), self.job.transaction_id
                )
            )

    async def _versions(self, versions: Sequence[Version], count: int) -> None:
        if not versions:
            return
        asked = About(items=names_of(versions))
        quiet: set[tuple[str, str]] = set()

        def decide(stored: Sequence[Episode]) -> list[Draft]:
            quiet.update(kept_quiet(stored))
            return decided(versions, stored)

        stream = twin_address(self.job.person)
        self._reached(await self.stores.journal.reconcile(stream, asked, decide, self.job.transaction_id))
        told = [each for each in versions if (each.item, each.drafts[0].payload.get("text")) not in quiet]
        await self._share([draft for version in told for draft in version.drafts])
        await self._told(count)

    async def _drafts(self, drafts: Sequence[Draft]) -> None:
        for some in batched(drafts, _BATCH):
            self._reached(await self.stores.journal.append(some, self.job.transaction_id))
        await self._share(drafts)

    async def _share(self, drafts: Sequence[Draft]) -> None:
        if self.job.project and (shared := shared_drafts(self.job.project, self.job.person, drafts)):
            await self.stores.journal.append(shared, self.job.transaction_id)

    async def _told(self, more: int) -> None:
        self.done += more
        await self.stores.documents.progress(self.job, self.source, self.total, self.done)

    def _reached(self, appended: Iterable[Episode]) -> None:
        self.last = max(self.last, *(each.version for each in appended), 0)
