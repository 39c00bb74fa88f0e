"""Let a newer file take the place of an earlier one.

A note replaces the one of the same name if both come from one connection or watched file, or if it repeats more than
half of its sentences. A calendar replaces the appointments that it shows to be gone, and a page or a post the one
with its ID. What is replaced is retracted, and a link ends each entry whose words have gone. Other entries stay.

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

    async def compare_files(self, *, is_calendar: bool) -> None:
        """Compare a note with those of its name, or a calendar with all calendars. It may be the outdated one."""
        sha256 = self.upload.sha256
        related = await (self.history.list_calendars() if is_calendar else self.history.find_notes(self.upload.name))
        if not related - {sha256}:
            return

        stored = await self.history.read_files({sha256, *related})
        rulings = await self.history.read_rulings(stored)
        hidden = collect_retracted_ids(rulings)
        others = group_by_file(stored)
        file = others.pop(sha256, None)
        if file is None:  # It was erased meanwhile.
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
        for edit in select_events(await self.history.read_links({sha256}), Retracted):
            stored = await self.history.read_items([edit.item or ""])
            texts = select(stored, ItemImported)
            await self._withdraw_copies(sha256, [text for text in texts if str(text.id) in edit.ids])
            if newer := next((text for text in reversed(texts) if text.event.sha256 == sha256), None):
                entries = [entry for entry in select(stored, PreferenceStated) if entry.version < newer.version]
                await self._end_entries(entries, newer, newer.event.text)

    def _find_losses(self, file: ImportedFile, others: Iterable[ImportedFile]) -> list[_Loss]:
        """Compare a file with each of the others, in both directions."""
        losses: list[_Loss] = []
        for other in others:
            directions = [(new, old, self._compare(new, old)) for new, old in ((file, other), (other, file))]
            # Following both could remove both versions of an appointment.
            losses.append(max(directions, key=lambda loss: len(loss[2])))
        return losses

    def _compare(self, newer: ImportedFile, earlier: ImportedFile) -> set[str]:
        """Return the journal IDs that the `earlier` file loses to the `newer`."""
        if newer.calendar and earlier.calendar:
            return CalendarPair(newer, earlier, ZoneInfo(self.upload.timezone)).find_outdated()
        return set(earlier.events) if newer.is_newer_note(earlier) else set()

    async def _replace(self, newer: ImportedFile, earlier: ImportedFile, ids: Set[str]) -> None:
        """Retract these events of the `earlier` file. If that is all of it, also end the entries that it loses."""
        sha256 = newer.document.event.sha256
        link = FilesLinked(sha256=sha256, earlier=earlier.document.event.sha256)
        self._append(f"linked:{sha256}:{link.earlier}", link)
        self._append(f"replaced:{uuid4().hex}", Retracted(sha256=sha256, ids=tuple(sorted(ids))))
        await self._withdraw_copies(sha256, [stored for id, stored in earlier.events.items() if id in ids])

        if str(earlier.document.id) in ids:
            await self._end_entries(await self._list_entries(earlier, newer), newer.document, newer.text)

    async def _list_entries(self, earlier: ImportedFile, newer: ImportedFile) -> list[StoredEvent[PreferenceStated]]:
        """List the entries of a file, and those that its older versions have from the sentences that `newer` lacks."""
        gone = set(split_quotable(earlier.text)).difference(split_quotable(newer.text))
        texts = [SourceText(text=sentence, written_at=self.upload.uploaded_at) for sentence in gone]
        fingerprints = fingerprint_texts(gone)

        entries = select(earlier.entries, PreferenceStated)
        for stated in select(await self.history.read_claims(texts=texts), PreferenceStated):
            statement = stated.event.statement
            is_older = statement.source_file == earlier.name and stated.version < earlier.document.version
            if is_older and not fingerprints.isdisjoint(statement.sentences):
                entries.append(stated)
        return entries

    async def _end_entries(
        self, entries: Sequence[StoredEvent[PreferenceStated]], newer: StoredEvent, text: str
    ) -> None:
        """Link those entries to the event `newer` whose words its `text` lacks. A hard limit then awaits agreement."""
        present = set(fingerprint_texts([text]))
        for request in select_events(await self.history.read_claims(), Forgotten):
            present.update(request.silenced)  # The text is stored without them, and they may state more.

        words = " ".join(text.split())
        for entry in entries:
            statement = entry.event.statement
            has_sentences = statement.sentences and present.issuperset(statement.sentences)
            if not (has_sentences or " ".join(statement.quote.split()) in words):
                link = EntriesLinked(earlier=str(entry.id), later=str(newer.id), relation="drops")
                self._append(f"link:{link.earlier}:{link.later}", link)

    async def _withdraw_copies(self, sha256: str, outdated: Sequence[StoredEvent]) -> None:
        """Take the copies of some texts from the projects that have them, on behalf of the file `sha256`."""
        person = self.upload.person.uid
        keys = {build_passage_key(person, text) for text in select_events(outdated, ChunkImported, ItemImported)}
        by_project: defaultdict[str, list[str]] = defaultdict(list)
        for passage in await self.history.find_shared_copies(keys):
            by_project[passage.stream].append(str(passage.id))

        for stream, ids in by_project.items():
            event = PassagesReplaced(person=person, sha256=sha256, ids=tuple(ids))
            key = f"replaced:{sha256}:{hash_parts(*sorted(ids))}"
            self.events.append(NewEvent(stream=stream, key=key, occurred_at=self.upload.uploaded_at, event=event))

    def _append(self, key: str, event: TwinEvent) -> None:
        """Collect an event for the person's stream."""
        self.events.append(build_event(self.upload.person, key, self.upload.uploaded_at, event))


def _find_held_appointments(files: Iterable[ImportedFile], losses: Sequence[_Loss]) -> set[str]:
    """Return the IDs of the appointments that some file lists and does not lose, such as another account's calendar."""
    held: set[str] = set()
    for file in files:
        held |= set(file.appointments).difference(*(ids for _, earlier, ids in losses if earlier is file))
    return held
