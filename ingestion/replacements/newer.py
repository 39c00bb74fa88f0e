"""Let a newer file take the place of an earlier one.

A note replaces the last one of its name if it has all of its sentences, or if both come from one connection or the
watched folder. Otherwise both count, and the person is asked. A replaced note that is uploaded again comes back as the
newest. A calendar replaces the appointments that it shows to be gone, and a page or a post the one with its ID.
What is replaced is retracted, and a link ends each entry whose words have gone. Other entries stay.

All of these events belong to the newer file, so erasing it brings the earlier one back.
"""

import asyncio
from collections import defaultdict
from collections.abc import Iterable, Sequence, Set
from dataclasses import dataclass, field
from uuid import uuid4
from zoneinfo import ZoneInfo

from ingestion.events.project_copies import build_passage_key
from ingestion.events.upload import UploadContext, build_event
from ingestion.events.versions import collect_retracted_ids, hash_parts
from ingestion.replacements.calendars import CalendarPair
from ingestion.replacements.files import ImportedFile, group_by_file
from memory.journal.file_queries import FileQueries
from parley.events.imports import ChunkImported, FilesLinked, ItemImported
from parley.events.project import PassagesReplaced
from parley.events.twin import EntriesLinked, Forgotten, PreferenceStated, Retracted, TwinEvent
from parley.identity import parse_owner
from parley.journal import NewEvent, StoredEvent, select, select_events
from parley.profile.extraction import SourceText
from parley.profile.withheld import fingerprint_texts
from parley.text.quotation import split_quotable

type _Loss = tuple[ImportedFile, ImportedFile, set[str]]
"""A newer file, an earlier one, and the journal IDs that the earlier one loses to it."""


@dataclass
class Replacement:
    """Collects the `events` that follow once a file is journaled.

    Run it while the person's stream is locked. It goes by what is current, so a retry changes nothing.
    """

    history: FileQueries
    upload: UploadContext
    events: list[NewEvent] = field(default_factory=list)

    async def compare_notes(self) -> None:
        """Compare a note with the last one of its name. A later one may have been journaled beside it."""
        notes, rulings = await self._load(await self.history.find_notes(self.upload.name))
        note = notes.get(self.upload.sha256)
        if note is None or not note.text:  # It was erased meanwhile, or is a table of facts.
            return

        if str(note.document.id) in collect_retracted_ids(rulings):
            removals = select(rulings, Retracted, Forgotten)
            replaced_at = max(removal.version for removal in removals if str(note.document.id) in removal.event.ids)
            if note.arrival.version < replaced_at:  # An old upload is being read again.
                return
            await self._restore(note, rulings)

        ordered = sorted(notes.values(), key=lambda other: other.arrival.version)
        successors = [other for other in ordered if other.may_replace(note)]
        for newer in (note, *successors[:1]):
            before = [other for other in ordered if newer.may_replace(other)]
            for earlier in list(filter(newer.has_same_source, before)) or before[-1:]:
                await self._replace_or_ask(newer, earlier, collect_retracted_ids(rulings))

    async def replace_note(self, link: FilesLinked) -> None:
        """Replace the earlier note of a link, as its person has answered.

        If the newer one has been replaced since, the last note of its name stands for it.
        """
        current = await self.history.find_notes(link.name)
        notes, rulings = await self._load({*current, link.earlier})
        hidden = collect_retracted_ids(rulings)
        visible = {sha256: note for sha256, note in notes.items() if str(note.document.id) not in hidden}
        earlier = visible.pop(link.earlier, None)
        if earlier is None or not visible:
            return

        newer = visible.get(link.sha256) or max(visible.values(), key=lambda note: note.arrival.version)
        await self._replace(newer, earlier, earlier.events.keys() - hidden)

    async def compare_calendars(self) -> None:
        """Compare a calendar with all others. It may be the outdated one."""
        sha256 = self.upload.sha256
        others, rulings = await self._load(await self.history.list_calendars())
        hidden = collect_retracted_ids(rulings)
        file = others.pop(sha256, None)
        if file is None:  # It was erased meanwhile, or is the only one.
            return

        is_current = str(file.document.id) not in hidden
        losses = await asyncio.to_thread(self._find_losses, file, others.values())
        losses = [loss for loss in losses if is_current or loss[0] is not file]
        held = _find_held_appointments([file, *others.values()] if is_current else others.values(), losses)
        for newer, earlier, ids in losses:
            if outdated := ids - held - hidden:
                await self._replace(newer, earlier, outdated)

        # An appointment that moves back to its old time has its old event.
        forgotten = collect_retracted_ids(select(rulings, Forgotten))
        if is_current and (restored := (held & hidden & file.appointments.keys()) - forgotten):
            self._append(f"restored:{sha256}", Retracted(sha256=sha256, ids=(), restores=tuple(sorted(restored))))

    async def compare_items(self) -> None:
        """Follow up on the pages and posts of which the file has brought a newer version."""
        sha256 = self.upload.sha256
        for edit in select(await self.history.read_links({sha256}), Retracted):
            stored = await self.history.read_items([edit.event.item or ""])
            texts = select(stored, ItemImported)
            await self._change_copies(edit.key, sha256, [text for text in texts if str(text.id) in edit.event.ids])
            if newer := next((text for text in reversed(texts) if text.event.sha256 == sha256), None):
                entries = [entry for entry in select(stored, PreferenceStated) if entry.version < newer.version]
                await self._end_entries(entries, str(newer.id), newer.event.text)

    async def _load(self, related: Iterable[str]) -> tuple[dict[str, ImportedFile], list[StoredEvent]]:
        """Return the file and the `related` ones by hash, and the rulings on them. Without others, return nothing."""
        hashes = {self.upload.sha256, *related}
        if len(hashes) == 1:
            return {}, []
        stored = await self.history.read_files(hashes)
        return group_by_file(stored), await self.history.read_rulings(stored)

    def _find_losses(self, file: ImportedFile, others: Iterable[ImportedFile]) -> list[_Loss]:
        """Compare a calendar with each of the others, in both directions."""
        zone = ZoneInfo(self.upload.timezone)
        losses: list[_Loss] = []
        for other in others:
            pairs = [(file, other), (other, file)]
            directions = [(new, old, CalendarPair(new, old, zone).find_outdated()) for new, old in pairs]
            # Following both could remove both versions of an appointment.
            losses.append(max(directions, key=lambda loss: len(loss[2])))
        return losses

    async def _replace_or_ask(self, newer: ImportedFile, earlier: ImportedFile, hidden: Set[str]) -> None:
        """Replace a note, unless it has words that would be lost and its person can be asked."""
        lacks = await asyncio.to_thread(lambda: earlier.sentences - newer.sentences)
        lacks -= await self._find_silenced()
        if not lacks or newer.has_same_source(earlier):
            await self._replace(newer, earlier, earlier.events.keys() - hidden)
            return

        sha256 = newer.document.event.sha256
        link = FilesLinked(sha256=sha256, earlier=earlier.document.event.sha256, lacks=sorted(lacks), name=earlier.name)
        self._append(f"asked:{sha256}:{link.earlier}:{newer.arrival.version}", link)

    async def _restore(self, note: ImportedFile, rulings: Sequence[StoredEvent]) -> None:
        """Bring back a replaced note with its entries, and its copies in the project for which it is uploaded."""
        removals = [ruling for ruling in select(rulings, Retracted, Forgotten) if not _is_by_file(ruling)]
        ids = {*note.events, *(str(entry.id) for entry in note.entries)} - collect_retracted_ids(removals)
        sha256 = self.upload.sha256
        ruling = self._append(f"restored:{uuid4().hex}", Retracted(sha256=sha256, ids=(), restores=sorted(ids)))
        texts = [stored for id, stored in note.events.items() if id in ids]
        await self._change_copies(ruling.key, sha256, texts, is_undone=True)

    async def _replace(self, newer: ImportedFile, earlier: ImportedFile, ids: Set[str]) -> None:
        """Retract these events of the `earlier` file. If that is all of it, also end the entries that it loses."""
        sha256 = newer.document.event.sha256
        link = FilesLinked(sha256=sha256, earlier=earlier.document.event.sha256)
        self._append(f"linked:{sha256}:{link.earlier}", link)
        retraction = self._append(f"replaced:{uuid4().hex}", Retracted(sha256=sha256, ids=tuple(sorted(ids))))
        await self._change_copies(retraction.key, sha256, [text for id, text in earlier.events.items() if id in ids])

        if str(earlier.document.id) in ids:
            await self._end_entries(await self._list_entries(earlier, newer), str(retraction.id), newer.text)

    async def _list_entries(self, earlier: ImportedFile, newer: ImportedFile) -> list[StoredEvent[PreferenceStated]]:
        """List a file's entries, and those that its replaced versions have from the sentences that `newer` lacks."""
        gone = set(split_quotable(earlier.text)).difference(split_quotable(newer.text))
        texts = [SourceText(text=sentence, written_at=self.upload.uploaded_at) for sentence in gone]
        fingerprints = fingerprint_texts(gone)

        current = {newer.document.event.sha256, *await self.history.find_notes(earlier.name)}
        entries = select(earlier.entries, PreferenceStated)
        for stated in select(await self.history.read_claims(texts=texts), PreferenceStated):
            statement = stated.event.statement
            is_replaced = statement.source_file == earlier.name and statement.file not in current
            if is_replaced and not fingerprints.isdisjoint(statement.sentences):
                entries.append(stated)
        return entries

    async def _find_silenced(self) -> set[str]:
        """Return the fingerprints of the forgotten sentences. A newer text is stored without them."""
        requests = select_events(await self.history.read_claims(), Forgotten)
        return {sentence for request in requests for sentence in request.silenced}

    async def _end_entries(self, entries: Sequence[StoredEvent[PreferenceStated]], cause: str, text: str) -> None:
        """Link the entries whose words a newer `text` lacks to the event `cause`. A hard limit awaits agreement."""
        present = fingerprint_texts([text]) | await self._find_silenced()
        words = " ".join(text.split())
        for entry in entries:
            statement = entry.event.statement
            has_sentences = statement.sentences and present.issuperset(statement.sentences)
            if not (has_sentences or " ".join(statement.quote.split()) in words):
                link = EntriesLinked(earlier=str(entry.id), later=cause, relation="drops")
                self._append(f"link:{link.earlier}:{link.later}", link)

    async def _change_copies(
        self, cause: str, sha256: str, texts: Sequence[StoredEvent], *, is_undone: bool = False
    ) -> None:
        """Take the copies of some texts from the projects that have them, on behalf of the file `sha256`.

        `cause` is the key of the event that calls for it. If `is_undone`, the upload's project gets its copies back.
        """
        person = self.upload.person.uid
        keys = {build_passage_key(person, text) for text in select_events(texts, ChunkImported, ItemImported)}
        by_project: defaultdict[str, list[str]] = defaultdict(list)
        for passage in await self.history.find_shared_copies(keys):
            if not is_undone or parse_owner(passage.stream) == self.upload.project:
                by_project[passage.stream].append(str(passage.id))

        for stream, ids in by_project.items():
            event = PassagesReplaced(person=person, sha256=sha256, ids=tuple(ids), is_undone=is_undone)
            key = f"replaced:{sha256}:{hash_parts(cause, *sorted(ids))}"
            self.events.append(NewEvent(stream=stream, key=key, occurred_at=self.upload.uploaded_at, event=event))

    def _append(self, key: str, event: TwinEvent) -> NewEvent:
        """Collect an event for the person's stream, and return it."""
        self.events.append(build_event(self.upload.person, key, self.upload.uploaded_at, event))
        return self.events[-1]


def _is_by_file(ruling: StoredEvent) -> bool:
    """Return whether a ruling is that of a newer file, and neither a better reading nor a request to forget."""
    return isinstance(ruling.event, Retracted) and ruling.event.sha256 is not None


def _find_held_appointments(files: Iterable[ImportedFile], losses: Sequence[_Loss]) -> set[str]:
    """Return the IDs of the appointments that some file lists and does not lose, such as another account's calendar."""
    held: set[str] = set()
    for file in files:
        held |= set(file.appointments).difference(*(ids for _, earlier, ids in losses if earlier is file))
    return held
