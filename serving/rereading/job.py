"""One step of rereading: a document or a batch of items. Each step queues the next, and is safe to repeat."""

from collections.abc import Iterator, Sequence
from functools import partial

from actors.profile.fold import ProfileFold
from actors.profile.late_privacy import apply_private_marks, hide_successors
from actors.profile.merging import StatementMerger, list_touched
from ingestion.events.drafts import UploadContext, build_draft, build_preference_draft
from ingestion.events.versions import hash_parts
from ingestion.extraction.job import build_extractor
from memory.backlog.store import BacklogStore
from memory.llm.rereading import QueuedFile, RereadingStore
from parley.errors import LlmError, LlmUnavailable, SyncError
from parley.events.project import SentencesWithheld
from parley.events.twin import Retracted
from parley.extraction import Author, Extraction
from parley.fallback import raise_if_degraded
from parley.identity import project_address, twin_address
from parley.journal import Draft, Episode, select
from parley.log import bind_scope
from parley.ports import ChatModel
from parley.profile.entries import Statement
from parley.profile.withheld import fingerprint_statements
from serving.composition import Adapters
from serving.rereading.texts import PROFILE_KINDS, StoredText, rebuild_texts


async def reread_next(adapters: Adapters, uid: str, model: ChatModel | None) -> None:
    """Run the person's next step, if there is one. If the LLM fails, the file keeps its entries and its position.

    Raises:
        LlmUnavailable: The LLM is down or over budget. The file stays queued.
        SyncError: Postgres failed, or the text changed while it was being read. Retry.
    """
    store = RereadingStore(adapters.postgres)
    if (file := await store.find_next(uid)) is None:
        return
    if model is None:
        await store.finish(uid, file, "the LLM was disconnected")
        return
    author = Author.model_validate(dict(await adapters.registry.get_person(uid)), extra="ignore")
    step = _Step(adapters, author, file, is_member=file.project in await adapters.registry.get_memberships(uid))
    try:
        with bind_scope(twin=uid, transaction=file.transaction_id):
            version = await step.run(model)
    except LlmUnavailable as error:
        await store.report_delay(file, str(error))
        raise
    except LlmError as error:
        await store.finish(uid, file, str(error))
    else:
        await (store.advance(uid, file, version) if version > file.version else store.finish(uid, file))


class _Step:
    """Writes under the import's transaction ID, so that erasure treats the new events as part of the upload."""

    def __init__(self, adapters: Adapters, author: Author, file: QueuedFile, *, is_member: bool) -> None:
        """Nothing more is shared with the upload's project unless the person still `is_member`."""
        self._journal, self._now, self._author, self._file = adapters.journal, adapters.clock.now(), author, file
        fields = {"person": author, "size": 0, "project": file.project if is_member else None}
        self._upload = UploadContext.model_validate(dict(file) | fields, extra="ignore")
        self._backlog, self._store = BacklogStore(adapters.postgres), RereadingStore(adapters.postgres)
        self._unread: set[int] = set()

    async def run(self, model: ChatModel) -> int:
        """Read the file's next texts, and return the journal version of the last."""
        uid, stream = self._author.uid, twin_address(self._author.uid)
        versions = await self._store.list_versions(uid, self._file)
        keys = await self._backlog.list_keys(uid, self._file, versions)
        events = await self._journal.read_selection(stream, PROFILE_KINDS, keys)
        outcomes = await self._backlog.load_outcomes(uid, [each for each in events if each.version in versions])
        self._unread = {version for version in versions if outcomes.get(version) != "llm"}
        fold, texts = self._rebuild(events)
        if texts:
            own = {id for id, each in fold.statements.items() if any(text.contains(each) for text in texts)}
            known = fold.build_profile_without(own).current
            extraction = await build_extractor(model).extract([text.source for text in texts], self._author, known)
            raise_if_degraded(extraction.fallback)
            if extraction.fallback:
                raise LlmError(extraction.fallback.reason)
            await self._journal.revise(
                stream,
                PROFILE_KINDS,
                keys,
                lambda current: list(self._plan(current, texts, extraction)),
                self._file.transaction_id,
                partial(self._backlog.finish, self._author.uid, self._file, self._unread, "llm", 0),
            )
        return max(versions, default=0)

    def _rebuild(self, events: Sequence[Episode]) -> tuple[ProfileFold, list[StoredText]]:
        fold = ProfileFold(self._author.uid, self._author.name, self._author.timezone)
        fold.read(select(events, *PROFILE_KINDS))
        texts = rebuild_texts(events, fold)
        return fold, [text for text in texts if text.events[0].version in self._unread]

    def _plan(self, events: Sequence[Episode], sent: Sequence[StoredText], extraction: Extraction) -> Iterator[Draft]:
        """Merge with the journal as it is now: the person may have changed it while the LLM was reading."""
        fold, texts = self._rebuild(events)
        if texts != sent:
            raise SyncError("part of the text was forgotten or erased while it was being read", retryable=True)
        if self._file.is_degraded:  # As at its import, what the person decided before does not silence the file.
            touched = list_touched(each for each in events if each.recorded_at >= self._file.uploaded_at)
            events = [each for each in events if str(each.id) in touched]
        merger = StatementMerger(fold, events)
        private = [each for each in fold.statements.values() if each.private]
        located = [apply_private_marks(texts[each.source].locate(each), fold) for each in extraction.statements]
        yield from hide_successors(located, fold, self._now)
        for index, text in enumerate(texts):
            found = [x for x, each in zip(located, extraction.statements, strict=True) if each.source == index]
            is_withheld = any(each.private or merger.repeats_removed_entry(each) for each in found)
            if not is_withheld and not any(map(text.contains, private)):
                yield from text.build_project_copies(self._upload)
            old = {id: each for id, each in fold.statements.items() if text.contains(each)}
            added, retracted = merger.merge(old, found)
            for statement in added:
                yield from self._build_drafts(statement, text)
            if retracted:
                key = f"retracted:reread:{hash_parts(*retracted)}"
                yield build_draft(self._author, key, self._now, Retracted(ids=tuple(retracted)))

    def _build_drafts(self, statement: Statement, text: StoredText) -> Iterator[Draft]:
        assert statement.span is not None
        place = f"{self._file.sha256}:reread:{statement.span.start}"
        if text.is_calendar_note:
            yield build_preference_draft(self._upload.replace(project=None), statement, statement.span, place)
            return
        draft = build_preference_draft(self._upload, statement, statement.span, place, text.revision)
        yield draft
        if statement.private and self._file.project:  # The project has a copy of the sentence.
            withheld = sorted(fingerprint_statements([statement]))
            yield Draft(
                stream=project_address(self._file.project),
                key=f"correction:{draft.id}",
                occurred_at=self._now,
                event=SentencesWithheld(person=self._author.uid, cause=str(draft.id), fingerprints=tuple(withheld)),
            )
