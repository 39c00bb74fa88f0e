"""One step of a person's backlog: extract the newest batch of waiting messages.

Text comes from the journal, so what was forgotten or erased in the meantime is not read. A batch's statements commit
together with its progress, so a finished step is never repeated.
"""

import time
from collections.abc import Iterator, Sequence, Set
from functools import partial

from actors.profile.fold import ProfileFold
from actors.profile.late_privacy import apply_private_marks, hide_successors
from ingestion.events.drafts import UploadContext, build_preference_draft
from ingestion.extraction.job import build_extractor
from ingestion.extraction.llm import MAX_HISTORY_BATCH_CHARS, trim_context
from memory.backlog.store import BacklogStore, ReadingOutcome
from memory.llm.rereading import QueuedFile
from parley.errors import SyncError
from parley.events.twin import Forgotten, PreferenceStated
from parley.extraction import Author, Extraction
from parley.identity import twin_address
from parley.journal import Draft, Episode, select
from parley.log import bind_scope
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry
from serving.composition import Adapters
from serving.rereading.texts import PROFILE_KINDS, StoredText, rebuild_texts

_OFFLINE_BATCH_CHARS = 500_000


async def work_on_backlog(adapters: Adapters, uid: str, model: ChatModel | None) -> None:
    """Run the person's next step, if there is one, and queue the one after it.

    Raises:
        SyncError: Postgres failed, or the text changed while it was being read. Retry.
    """
    store = BacklogStore(adapters.postgres)
    file = await store.find_next(uid)
    if file is None:
        return
    author = Author.model_validate(dict(await adapters.registry.get_person(uid)), extra="ignore")
    if file.project not in await adapters.registry.get_memberships(uid):  # They may have left since the upload.
        file = file.replace(project=None)
    with bind_scope(twin=uid, transaction=file.transaction_id):
        await adapters.names.schedule(uid)  # The file is journaled, so another worker can tag it meanwhile.
        await _BacklogStep(adapters, author, file, model).extract()
    await store.schedule(uid)


async def abandon_next_file(adapters: Adapters, uid: str, reason: str) -> None:
    """Dead-letter the file whose step keeps failing, and go on with the others. A redrive continues it."""
    store = BacklogStore(adapters.postgres)
    if file := await store.find_next(uid):
        await store.reopen(file)
        if job := await adapters.documents.start_file(file):
            await adapters.documents.dead_letter_file(job, "gave_up", reason)
            await store.schedule(uid)


class _BacklogStep:
    def __init__(self, adapters: Adapters, author: Author, file: QueuedFile, model: ChatModel | None) -> None:
        self._adapters, self._author, self._file, self._model = adapters, author, file, model
        self._store, self._stream = BacklogStore(adapters.postgres), twin_address(author.uid)
        self._upload = UploadContext.model_validate(dict(file) | {"person": author, "size": 0}, extra="ignore")

    async def extract(self) -> None:
        """Extract the file's newest waiting messages. With an LLM, they fill one request."""
        journal, file, uid, started = self._adapters.journal, self._file, self._author.uid, time.monotonic()
        versions = await self._store.list_batch(file, MAX_HISTORY_BATCH_CHARS if self._model else _OFFLINE_BATCH_CHARS)
        keys = await self._store.list_keys(uid, file, versions)
        events = await journal.read_selection(self._stream, PROFILE_KINDS, keys)
        fold, texts = self._rebuild(events, versions)
        extraction, outcome = await self._read(texts, fold.profile.current)
        if extraction.rejected or extraction.fallback:
            await self._adapters.documents.report_extraction(file, extraction.rejected, extraction.fallback)

        def plan(current: Sequence[Episode]) -> list[Draft]:
            latest, remaining = (fold, texts) if current == events else self._rebuild(current, versions)
            if remaining != texts:
                raise SyncError("part of the text was forgotten or erased while it was being read", retryable=True)
            return list(self._build_drafts(texts, extraction, outcome, latest, self._list_forgotten_keys(current)))

        finish = partial(self._store.finish, uid, file, versions, outcome, time.monotonic() - started)
        await journal.revise(self._stream, PROFILE_KINDS, keys, plan, file.transaction_id, finish)

    def _rebuild(self, events: Sequence[Episode], versions: Set[int]) -> tuple[ProfileFold, list[StoredText]]:
        fold = ProfileFold(self._author.uid, self._author.name, self._author.timezone)
        fold.read(select(events, *PROFILE_KINDS))
        texts = rebuild_texts(events, fold)
        return fold, [text for text in texts if text.events[0].version in versions]

    async def _read(
        self, texts: Sequence[StoredText], known: Sequence[ProfileEntry]
    ) -> tuple[Extraction, ReadingOutcome]:
        sources = [text.source.replace(ahead_of_history=True) for text in texts]
        if self._model:
            sources = [trim_context(source) for source in sources]
        extraction = await build_extractor(self._model).extract(sources, self._author, known)
        return extraction, "llm" if self._model and not extraction.fallback else "offline"

    def _list_forgotten_keys(self, events: Sequence[Episode]) -> set[str]:
        """What the person has removed since the upload must not come back from an older message."""
        ids: set[str] = set()
        for each in select(events, Forgotten):
            if each.recorded_at >= self._file.uploaded_at:
                ids = ids.union(each.event.ids).difference(each.event.restores)
        return {
            each.event.statement.value.key for each in select(events, PreferenceStated) if ids and str(each.id) in ids
        }

    def _build_drafts(
        self,
        texts: Sequence[StoredText],
        extraction: Extraction,
        outcome: ReadingOutcome,
        fold: ProfileFold,
        forgotten: Set[str],
    ) -> Iterator[Draft]:
        """Nothing is shared of a message that the LLM has not read, because it might have found it private."""
        is_unread = self._model is not None and outcome != "llm"
        upload = self._upload.replace(project=None) if is_unread else self._upload
        withheld: set[int] = set()
        found = [apply_private_marks(texts[each.source].locate(each), fold) for each in extraction.statements]
        yield from hide_successors(found, fold, self._adapters.clock.now())
        for each, statement in zip(extraction.statements, found, strict=True):
            text = texts[each.source]
            assert statement.span is not None
            if statement.private or statement.value.key in forgotten:
                withheld.add(each.source)
            if statement.value.key not in forgotten:
                place = f"{upload.sha256}:{statement.span.start}"
                yield build_preference_draft(upload, statement, statement.span, place, text.revision)
        for index, text in enumerate(texts):
            if index not in withheld:
                yield from text.build_project_copies(upload)
