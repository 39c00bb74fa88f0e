"""The Postgres part of each kind of erasure, which commits together with its pending work."""

import asyncio
from collections.abc import Collection, Iterable
from contextlib import suppress
from copy import replace
from datetime import datetime

from actors.knowing.profile.memories import build_memories
from ingestion.events.authorship import apply_answers
from ingestion.events.versions import get_file_hash, get_item_id
from memory.erasure.dependents import (
    blank_answers,
    erase_answers,
    erase_dependents,
    erase_links,
    erase_reasoning,
    remove_erased_keys,
)
from memory.erasure.rewrite import JournalRewrite
from memory.erasure.sentences import SentenceRedactor
from memory.erasure.words import HAS_SEVERAL_SENTENCES, erase_forgotten, load_own_events, redact_event
from memory.files.originals import OriginalStore
from memory.journal.file_queries import SELF, UNNAMED, AnsweredFile, FileAuthors
from memory.postgres import parse_row
from parley.errors import RequestError
from parley.events.base import Event
from parley.events.chat import ChatTurn
from parley.events.imports import AppointmentImported, EntitiesFound
from parley.events.project import MessagePosted, NoteAdded, PassageShared, PlanAmended
from parley.events.room import ProposalMade, ResultReached
from parley.events.twin import (
    ChoiceMade,
    Corrected,
    EntriesLinked,
    Forgotten,
    PredictionChecked,
    PreferenceStated,
    RestrictionsKept,
    ResultRemembered,
    Retracted,
    TimeBooked,
    WordsPosted,
)
from parley.identity import new_transaction, parse_owner, project_address, room_address, twin_address
from parley.journal import NewEvent, StoredEvent, select, select_events
from parley.posts import derive_post_id
from parley.profile.claims import fingerprint_claim
from parley.profile.entries import Statement
from parley.profile.restrictions import Restrictions
from parley.profile.sources import identify_source
from parley.profile.withheld import fingerprint_statements, fingerprint_texts
from serving.erasure.ledgers import erase_ledger, erase_member
from serving.erasure.receipts import ErasureTarget, PendingErasure
from serving.erasure.rooms import erase_citations, erase_notes, erase_participant, erase_quoted_questions, erase_sources

_CITED_KINDS = tuple(
    kind.get_kind() for kind in (NoteAdded, MessagePosted, PassageShared, ProposalMade, ResultReached, PlanAmended)
)
_ADOPTED = (
    "What each question decided: a poll's winner, or a debate's headline, decision and facts, even if they repeat "
    "what was erased. It stays in the plan."
)
_KEPT_IN_PLAN = "What was decided, in the project's plan and in calendars. Only another decision ends that."
_KEPT_IN_ROOMS = (
    "In earlier questions: how twins rated the options, which nobody else sees, and the messages and notes that people "
    "typed themselves, even if they repeat what was erased."
)
_KEPT_OF_PERSON = (
    "In earlier questions: verdicts and marks under a pseudonym, shown to nobody; what the person asked; "
    "and what others wrote about them. In a small group, others can tell whose that was."
)
_KEPT_BY_TWINS = "Each participant's own votes, comments, confidences and disclosure log, in their own twin."
_KEPT_IN_OTHER_UPLOADS = "A file that you imported more than once, until its other copies are deleted too."
_KEPT_AS_HASH = (
    "A hash of each sentence and entry, but not its words, so that it is left out if you import its file again. "
    "If it may have been a hard limit, you are then asked to confirm your limits."
)
_KEPT_RESTRICTED = "A hash of each entry that you had restricted, so that it stays so if you import it again."
_DELIVERED = "Whatever people have read, and the decisions that other apps, mailboxes and calendars have received."


async def _list_wrong_events(
    rewrite: JournalRewrite, person: str, sha256: str, before: FileAuthors, after: FileAuthors
) -> list[str]:
    """List the IDs of a file's events that are wrongly attributed, now that its authors have changed to `after`."""
    if before.candidates:
        return await rewrite.find_file_events(person, [sha256])

    names = list(before.own_names ^ after.own_names)
    has_items = any(author.sample for author in before.authors)
    if not names or (has_items and before.needs_answer):  # Nothing was learned or shared, so reading it is enough.
        return []
    if not has_items:
        return await rewrite.find_file_events(person, [sha256])

    if SELF in names or UNNAMED in names:
        names.append("")
    ids = await rewrite.fetch_ids("events_of_speakers", person=person, file=sha256, names=names)
    if not after.own_names:  # The fields of a profile go with its author.
        ids += await rewrite.find_file_events(person, [sha256], PreferenceStated.get_kind())
    return ids


async def _list_misdated_events(rewrite: JournalRewrite, person: str, sha256: str) -> list[str]:
    """List the IDs of a file's events, but for the entries that its person has corrected, edited or forgotten.

    Those stay as they are, and the next reading follows them. An entry that was only made private is listed, since
    `Restrictions` carry that over.
    """
    entries = await rewrite.find_file_events(person, [sha256], PreferenceStated.get_kind())
    changed: set[str] = set()
    for stored in await rewrite.fetch_events("changes_to_entries", ids=entries):
        match stored.event:
            case Corrected(change="mediator" | "self" | "private", statements=statements):
                changed.update(id for id, statement in statements.items() if not statement.confidential)
            case Corrected(ids=ids) | Forgotten(ids=ids):
                changed.update(ids)
            case EntriesLinked(relation="drops", earlier=earlier):
                changed.add(earlier)
    kept = changed.intersection(entries)
    return [id for id in await rewrite.find_file_events(person, [sha256]) if id not in kept]


async def _restore_replaced(rewrite: JournalRewrite, person: str, erased: Collection[str]) -> None:
    """Mark for projection again the events that were retracted by those about to be `erased`, given by ID.

    It also erases the links to their files. Call it before blanking them.

    If a message was edited once more, the later edit takes over the retraction instead.
    """
    stream = twin_address(person)
    erased = set(erased)
    rulings = await rewrite.fetch_events("file_rulings", stream=stream, ids=list(erased))

    affected: set[str] = set()
    inherited: dict[str | None, set[str]] = {}
    for stored in select(rulings, Retracted):
        event = stored.event
        if str(stored.id) in erased:
            affected.update(event.ids, event.restores)
            inherited[event.item] = inherited.get(event.item, set()).union(event.ids).difference(event.restores)
        elif event.item and event.ids and event.item in inherited:
            ids = inherited.pop(event.item).union(event.ids)
            await rewrite.replace(stored, replace(event, ids=sorted(ids)))

    rewrite.restored[stream].update(affected, await rewrite.fetch_ids("corrections_of", ids=list(affected)))
    await rewrite.blank(await rewrite.fetch_ids("links_to_files", ids=list(erased)))


class JournalErasure:
    """One erasure within its transaction."""

    def __init__(self, rewrite: JournalRewrite, originals: OriginalStore, now: datetime) -> None:
        self._rewrite = rewrite
        self._originals = originals
        self._now = now
        self._pending = PendingErasure()
        self._person = ""
        self._projects: list[str] = []  # addresses
        self._notes: set[str] = set()  # Texts of erased project notes.
        self._authors: set[str] = set()  # Of those notes. Their twins may have quoted them.
        self._forgotten_ids: list[str] = []
        self.remains: list[str] = []
        """What the journal keeps, for the receipt."""

    async def erase(self, target: ErasureTarget) -> PendingErasure | None:
        """Erase the target from Postgres. Return the remaining work, or None if it does not exist."""
        rewrite = self._rewrite
        if target.what == "room":
            await self._erase_target(target)
            return await self._propagate() if self._projects else None

        if target.what in ("context", "sample"):
            self._projects = [project_address(target.of)]
        else:
            upload = target.name.partition("/")[0]
            self._person = target.of or "".join(await rewrite.fetch_ids("uploader", id=upload))
            if not await rewrite.run("lock_person", person=self._person):
                return None
            self._projects = await rewrite.fetch_ids("projects_of", person=self._person)

        rooms = await rewrite.fetch_ids("running_rooms", person=self._person, projects=self._projects)
        await rewrite.lock([twin_address(self._person), *self._projects, *rooms])
        await self._erase_target(target)
        return await self._propagate() if rewrite.removed.total() else None

    async def _erase_target(self, target: ErasureTarget) -> None:
        """Erase the target itself, according to its kind. `_propagate` then erases what derives from it."""
        match target.what:
            case "person":
                await self._erase_person()
            case "upload":
                await self._erase_uploads([target.name])
            case "file":
                upload, _, place = target.name.partition("/")
                await self._erase_file(upload, int(place))
            case "chat":
                await self._erase_chat(target.name)
            case "source":
                await self._erase_source(*target.name.split("/", 1))
            case "memory":
                await self._erase_memory(target.name)
            case "forgotten":
                await self._erase_forgotten(target.name)
            case "attribution":
                await self._reattribute_files()
            case "room":
                await self._erase_room(target.name)
            case "sample":
                await self._erase_project(target.of)
            case "context":
                await self._erase_notes(target.of, target.name or None)

    async def _propagate(self) -> PendingErasure:
        """Erase what derives from the erased events, in twins and rooms. Return the work left for other stores."""
        rewrite = self._rewrite
        pending = self._pending
        await erase_dependents(rewrite)  # such as the entries of an erased message, which rooms may have used
        await self._erase_from_rooms()

        for stream in (*self._list_touched("project/"), *self._list_touched("room/")):
            [project] = await rewrite.fetch_ids("projects_of_rooms", rooms=[stream]) or [stream]
            pending.projects.setdefault(project, {})[stream] = [*rewrite.touched[stream], *rewrite.restored[stream]]

        await erase_reasoning(rewrite, self._person, list(map(parse_owner, pending.projects)))
        await erase_dependents(rewrite)
        await remove_erased_keys(rewrite, self._person)

        await rewrite.fence(rewrite.touched)
        for stream in self._list_touched("twin/"):
            pending.streams[stream] = [*rewrite.restored[stream], *rewrite.touched[stream]]
        pending.person = self._person or None
        twins = {address for address in rewrite.fenced if address.startswith("twin/")}
        pending.twins = sorted(twins - {"twin/"})  # the address of nobody, if the erasure has no person
        return pending

    async def _erase_from_rooms(self) -> None:
        """Redact the rooms that used the erased events, or in which an erased person took part."""
        rewrite = self._rewrite
        is_gone = self._pending.gone
        erased = set(self._forgotten_ids).union(*rewrite.touched.values())
        redacted_posts = select_events(rewrite.replaced.values(), WordsPosted)
        erased.update(post.comment for post in redacted_posts if post.comment)  # A room takes out whole messages.
        projects = [*self._projects, *self._list_touched("project/")]
        await erase_notes(rewrite, projects, self._notes)

        for person in {self._person, *self._authors} - {""}:
            if is_gone and person == self._person:
                for room in await rewrite.fetch_ids("rooms_of", person=person, projects=projects):
                    await erase_participant(rewrite, room, person)
                await rewrite.run("activate_rooms", rooms=self._list_touched("room/"))
            else:
                running = await rewrite.fetch_ids("running_rooms", person=person, projects=[])
                for room in {*running, *await rewrite.fetch_ids("rooms_citing", ids=list(erased))}:
                    await erase_sources(rewrite, room, person, erased, is_erasure=not self._forgotten_ids)
        if self._person and self._list_touched("room/"):
            self.remains += [_KEPT_OF_PERSON if is_gone else _KEPT_IN_ROOMS, _DELIVERED]

        changed = {id for ids in rewrite.touched.values() for id, kind in ids.items() if kind in _CITED_KINDS}
        await erase_citations(rewrite, changed)
        if redacted := self._list_touched("room/"):
            rewrite.removed["rooms_redacted"] = len(redacted)
            self.remains.append(_ADOPTED)

    def _list_touched(self, prefix: str) -> list[str]:
        """List the addresses with this prefix of the streams that the erasure has changed so far."""
        return [stream for stream in self._rewrite.touched if stream.startswith(prefix)]

    async def _erase_room(self, room: str) -> None:
        """Delete the room's stream and each twin's memory of it, even if it cannot be read. Its lines stay."""
        rewrite = self._rewrite
        stream = room_address(room)
        ids = await rewrite.fetch_ids("stream_events", stream=stream)
        if not ids:
            return

        self._projects = await rewrite.fetch_ids("projects_of_rooms", rooms=[stream])
        twins = await rewrite.fetch_ids("twins_of_room", stream=stream)
        await rewrite.lock([*twins, stream])
        await rewrite.run("add_tombstones", names=[stream])

        twin_events = await rewrite.fetch_events("twin_events_of_room", stream=stream)
        written = [stored for stored in twin_events if _goes_with_room(stored.event)]
        await rewrite.blank([str(stored.id) for stored in written])
        await erase_quoted_questions(rewrite, stream)
        await erase_answers(rewrite, ids)
        await rewrite.blank(await rewrite.fetch_ids("links_to_room", project=self._projects[0], room=room))
        for (challengers,) in await rewrite.fetch_all("detach_decision", project=self._projects[0], room=room):
            await rewrite.run("detach_decided_notices", room=room, people=challengers)
            self.remains.append(_KEPT_IN_PLAN)

        dropped = await rewrite.fetch_all("drop_events", stream=stream)
        rewrite.since = min(ordinal for (ordinal,) in dropped)
        rewrite.removed["journal"] += len(dropped)
        await rewrite.run("drop_stream", stream=stream)

        if any(not isinstance(stored.event, TimeBooked) for stored in twin_events if stored not in written):
            self.remains.append(_KEPT_BY_TWINS)
        self.remains.append(_DELIVERED)

        await erase_citations(rewrite, set(ids))
        self._pending.projects[self._projects[0]] = {stream: ids}

    async def _erase_person(self) -> None:
        """Erase the person's files, contributions and rows, and the content of projects that had no other member."""
        rewrite = self._rewrite
        person = self._person
        self._pending.gone = True
        teammates = await rewrite.fetch_ids("twins_that_know", person=person)
        await rewrite.fence(teammates)  # They may be writing about the person.
        await blank_answers(rewrite, await rewrite.fetch_events("answers_naming", person=person, twins=teammates))
        await erase_links(rewrite, person)
        await self._drop_files(await rewrite.fetch_ids("uploads_of", person=person))

        for project in await rewrite.fetch_ids("abandon_projects", person=person):
            await self._erase_notes(project)
            await rewrite.blank(await rewrite.fetch_ids("conversation_of_project", project=project))
            await erase_ledger(rewrite, project_address(project))

        shared = await rewrite.fetch_ids("project_contributions", person=person)
        notes = await rewrite.fetch_events("notes_by", person=person)
        self._notes |= {note.text for note in select_events(notes, NoteAdded)}
        await rewrite.blank([*shared, *await rewrite.fetch_ids("messages_to_other_twins", person=person)])

        await erase_answers(rewrite, await rewrite.fetch_ids("disclosed_by", stream=twin_address(person)))
        await rewrite.run("add_tombstones", names=[twin_address(person)])
        await rewrite.run("disown_pending", person=person)
        asked = await rewrite.fetch_ids("people_asked_by", person=person)
        rewrite.removed["model_answer"] += await rewrite.run("drop_cached_responses", people=asked)
        await rewrite.run("drop_from_audiences", person=person)
        await rewrite.run("notify_successors", person=person, project=None, successor=None)
        await rewrite.delete_personal_rows(person)
        for stream in await rewrite.fetch_ids("ledgers_naming", person=person):
            await erase_member(rewrite, stream, person, self._now)

    async def _erase_project(self, project: str) -> None:
        """Delete a project whose rooms are gone. Files that were shared with it stay with those who uploaded them."""
        rewrite = self._rewrite
        stream = project_address(project)
        await rewrite.fence(await rewrite.fetch_ids("twins_in", projects=[project]))
        await erase_ledger(rewrite, stream)
        await rewrite.blank(await rewrite.fetch_ids("stream_events", stream=stream))
        await rewrite.run("drop_events", stream=stream)
        await rewrite.run("drop_stream", stream=stream)
        await rewrite.run("detach_project", project=project)
        rewrite.removed["project"] += await rewrite.run("drop_project", project=project)
        self._pending.gone_project = project

    async def _erase_notes(self, project: str, id: str | None = None) -> None:
        """Erase one of a project's notes with those that it replaced, or all its notes if `id` is None."""
        notes = await self._rewrite.fetch_events("notes_of_project", project=project, id=id)
        self._notes |= {note.text for note in select_events(notes, NoteAdded)}
        self._authors |= {note.by for note in select_events(notes, NoteAdded) if note.by}
        await self._rewrite.blank([str(note.id) for note in notes])

    async def _erase_source(self, kind: str, name: str) -> None:
        """Delete one of the person's connected sources, and erase all that was imported from it."""
        rewrite = self._rewrite
        source = {"person": self._person, "kind": kind, "name": name}
        rewrite.removed["source_connection"] += await rewrite.run("drop_source", **source)
        await rewrite.run("add_tombstones", names=[f"{self._person} {kind}/{name}"])
        await self._erase_uploads(await rewrite.fetch_ids("uploads_of_source", **source))

    async def _erase_uploads(self, uploads: list[str]) -> None:
        """Erase what the uploads added. Other uploads that relied on their events are read again."""
        rewrite = self._rewrite
        person = self._person
        await rewrite.run("keep_speaker_answers", person=person, uploads=uploads)
        files = await rewrite.fetch_ids("files_of", uploads=uploads)
        overlapping = await rewrite.fetch_ids("overlapping", person=person, uploads=uploads, files=files)
        inherited = await rewrite.fetch_ids("hand_over_files", person=person, uploads=uploads)

        transactions = await self._drop_files(uploads)
        if await rewrite.run("update_held_documents", person=person, files=files):
            self.remains.append(_KEPT_IN_OTHER_UPLOADS)

        kept = await rewrite.fetch_ids("files_imported_by_others", person=person, files=files)
        events = await rewrite.find_file_events(person, set(files) - set(kept), transactions=transactions)
        incomplete = {*overlapping, *inherited, *await rewrite.fetch_ids("files_of_events", ids=events)}
        await _restore_replaced(rewrite, person, events)
        await self._keep_restrictions(set(events))
        await rewrite.blank(events)
        await rewrite.reingest_files(person, [file for file in incomplete if await self._originals.has(file)])

    async def _erase_file(self, upload: str, place: int) -> None:
        """Erase one file of an upload, as an upload of its own. The last file takes the upload along."""
        rewrite = self._rewrite
        files = dict(await rewrite.fetch_all("lock_files", upload=upload))
        if place not in files:
            return
        if len(files) == 1:
            await self._erase_uploads([upload])
            return

        sha256 = files.pop(place)
        transaction = new_transaction()
        part = identify_source(transaction)
        split = {"upload": upload, "place": place, "part": part, "part_transaction": transaction}
        [shared_transaction] = await rewrite.fetch_ids("split_off_file", person=self._person, file=sha256, **split)
        await self._erase_uploads([part])
        del rewrite.removed["upload"]
        if sha256 not in files.values():  # A job may still be reading it.
            await rewrite.run("add_tombstones", names=[f"{shared_transaction} {sha256}"])

    async def _erase_chat(self, session: str) -> None:
        """Erase the person's chat session with their twin, and the entries that were learned from its messages.

        What its commands did stays. Otherwise deleting a chat would undo a request for secrecy.
        """
        rewrite = self._rewrite
        messages = await rewrite.fetch_events("own_messages", person=self._person, session=session)
        if not messages:
            return

        ids = [str(message.id) for message in messages]
        times = {message.occurred_at for message in messages}
        for request in select(await rewrite.fetch_events("twin_events_citing", ids=ids), Forgotten):
            others = [remainder for remainder in request.event.remainders if remainder.said_at not in times]
            await rewrite.replace(request, replace(request.event, remainders=others))

        transactions = [message.transaction_id for message in messages]
        stated = await rewrite.find_file_events(self._person, (), PreferenceStated.get_kind(), transactions)
        entries = select(await rewrite.load_events(stated), PreferenceStated)
        learned = [str(entry.id) for entry in entries if not entry.event.copy_of]  # A copy belongs to its file.
        summaries = await rewrite.fetch_ids("session_summaries", person=self._person, session=session)
        await rewrite.blank([*ids, *learned, *summaries])

    async def _reattribute_files(self) -> None:
        """Erase what was stored under the wrong author or date, and queue the affected files to be read again.

        The lines of all other authors stay, and so do the person's corrections of what was learned from them.
        """
        rewrite = self._rewrite
        person = self._person
        rows = await rewrite.fetch_all("take_files_to_check", person=person)
        files = [(sha256, FileAuthors.model_validate(speakers)) for sha256, speakers in rows]
        answers = [parse_row(AnsweredFile, row) for row in await rewrite.fetch_all("speaker_answers", person=person)]

        outdated: set[str] = set()
        wrong: list[str] = []
        changed_names: set[str] = set()
        for sha256, before in files:
            after = apply_answers(before, sha256, answers)
            is_changed = (after.own_names, after.needs_answer) != (before.own_names, before.needs_answer)
            if is_changed and await self._originals.has(sha256):
                outdated.add(sha256)
                changed_names |= (before.own_names ^ after.own_names) & before.lasting_names
                wrong += await _list_wrong_events(rewrite, person, sha256, before, after)
            if before.is_misdated and await self._originals.has(sha256):
                outdated.add(sha256)
                wrong += await _list_misdated_events(rewrite, person, sha256)

        await _restore_replaced(rewrite, person, wrong)
        await self._keep_restrictions(set(wrong))
        await rewrite.blank(wrong)

        for sha256, speakers in files:  # Another export of the same chat relies on the erased lines.
            if speakers.names & changed_names and await self._originals.has(sha256):
                outdated.add(sha256)
        await rewrite.reingest_files(person, sorted(outdated))

    async def _keep_restrictions(self, erased: set[str]) -> None:
        """Journal how the person has restricted the entries that are about to be `erased`, given by ID."""
        rewrite = self._rewrite
        corrected: dict[str, Statement] = {}
        for correction in select_events(await rewrite.fetch_events("corrections_of", ids=list(erased)), Corrected):
            corrected |= {id: statement for id, statement in correction.statements.items() if id in erased}

        if restrictions := Restrictions.collect(corrected.values()):
            event = RestrictionsKept(restrictions=restrictions)
            key = f"restrictions:{rewrite.transaction_id}"
            await rewrite.append(
                NewEvent(stream=twin_address(self._person), key=key, occurred_at=self._now, event=event)
            )
            self.remains.append(_KEPT_RESTRICTED)

    async def _drop_files(self, uploads: list[str]) -> list[str]:
        """Delete the uploads' rows, and note their stored files for later deletion.

        Return the uploads' transaction IDs, which are blocked from further writes.
        """
        rewrite = self._rewrite
        self._pending.files = await rewrite.fetch_ids("files_of", uploads=uploads)
        for stream, id in await rewrite.fetch_all("sharings_of_files", files=self._pending.files):
            rewrite.restored[stream].add(id)  # The file's node in the graph gets the name of a copy that stays.
        dropped = await rewrite.fetch_ids("drop_files", uploads=uploads)
        transactions = await rewrite.fetch_ids("drop_uploads", uploads=uploads)
        await rewrite.run("drop_unheld_documents", person=self._person, files=self._pending.files)
        await rewrite.run("add_tombstones", names=transactions)
        rewrite.removed.update(upload=len(transactions), upload_file=len(dropped))
        return transactions

    async def _erase_memory(self, id: str) -> None:
        """Blank a memory's sentences wherever the person wrote them, keeping the surrounding text.

        The ID of a post or a comment stands for the twin's copy, which is no longer listed once it is withdrawn.
        """
        for origin in await load_own_events(
            self._rewrite, twin_address(self._person), [id, derive_post_id(self._person, id)]
        ):
            event = origin.event
            if isinstance(event, PreferenceStated) and event.copy_of:
                await self._erase_memory(event.copy_of)  # It has the whole sentence, and takes the copy with it.
                continue

            part = id.partition(":")[2]
            quotes = [
                memory.text
                for memory in build_memories(self._person, [origin])
                if part in ("", str(memory.metadata.get("part")))
            ]
            sentences = SentenceRedactor([*quotes, _get_title(event)])

            is_part_of_turn = isinstance(event, ChatTurn) and part
            if not (is_part_of_turn or isinstance(event, HAS_SEVERAL_SENTENCES)):
                await self._rewrite.blank([str(origin.id)])
            found = await self._rewrite.fetch_events("containing", person=self._person, patterns=sentences.filters)
            for stored in found:
                await redact_event(self._rewrite, stored, sentences, near=_is_near(stored, origin))
            await self._redact_files(sentences, get_file_hash(event))

            if self._pending.holes:
                stated = event.statement if isinstance(event, PreferenceStated) else None
                around = (*stated.sentences, fingerprint_claim(stated)) if stated else ()
                silenced = fingerprint_texts(quotes).union(around)
                await self._silence(silenced, is_harmless=not _may_state_vital_limit(silenced, [origin, *found]))

    async def _silence(self, sentences: Iterable[str], *, is_harmless: bool) -> None:
        """Keep the sentences and claims with these fingerprints out of later imports.

        Unless that `is_harmless`, such an import asks the person whether a limit is missing.
        """
        stream = twin_address(self._person)
        event = Forgotten(silenced=tuple(sorted(sentences)), is_harmless=is_harmless)
        key = f"silenced:{self._rewrite.transaction_id}"
        await self._rewrite.append(NewEvent(stream=stream, key=key, occurred_at=self._now, event=event))
        self.remains.append(_KEPT_AS_HASH)

    async def _redact_files(self, sentences: SentenceRedactor, origin: str | None) -> None:
        """Note the sentences' byte ranges in the person's files for blanking, and drop the entities named there.

        Args:
            origin: The hash of the file that the sentences came from, if any.
        """
        rewrite = self._rewrite
        holes = self._pending.holes
        for file in await rewrite.fetch_ids("documents_of", person=self._person):
            with suppress(RequestError):  # The file has no stored text.
                text = await self._originals.read_text(file)
                if spans := await asyncio.to_thread(sentences.find_spans, text, near=file == origin):
                    holes[file] = spans

        entity_events = await rewrite.find_file_events(self._person, holes, EntitiesFound.get_kind())
        tagged = await rewrite.load_events(entity_events)

        for stored in select(tagged, EntitiesFound):
            spans = holes[stored.event.sha256]
            mentions = stored.event.mentions
            kept = [mention for mention in mentions if not any(start <= mention.start < end for start, end in spans)]
            await rewrite.replace(stored, replace(stored.event, mentions=kept))

    async def _erase_forgotten(self, id: str) -> None:
        """Make the "forget" request with this event ID permanent. Events from files and posts stay, but hidden."""
        for request in select(await load_own_events(self._rewrite, twin_address(self._person), [id]), Forgotten):
            self._forgotten_ids += await erase_forgotten(self._rewrite, request, stays=_is_from_file_or_post)


def _is_from_file_or_post(stored: StoredEvent) -> bool:
    return bool(get_file_hash(stored.event) or _find_post(stored))


def _may_state_vital_limit(sentences: frozenset[str], events: list[StoredEvent]) -> bool:
    """Return whether the events quote any of these fingerprints for an allergy or an access need."""
    statements = [stated.statement for stated in select_events(events, PreferenceStated)]
    vital = [statement for statement in statements if statement.is_vital]
    return not sentences.isdisjoint(fingerprint_statements(vital))


def _goes_with_room(event: Event) -> bool:
    """Return whether a twin's event goes with its room: a memory, an agreement, a hit or a miss."""
    if isinstance(event, ChoiceMade):
        return event.decision.is_agreement
    return isinstance(event, ResultRemembered | PredictionChecked)


def _get_title(event: Event) -> str:
    """Return the title of an appointment or a booking, or "" for any other event."""
    match event:
        case AppointmentImported(busy=titled) | TimeBooked(booking=titled):
            return titled.title
        case _:
            return ""


def _find_post(stored: StoredEvent) -> str | None:
    """Return the ID of the twin's copy of the posted message that an event holds or quotes, or None if it has none."""
    match stored.event:
        case WordsPosted():
            return str(stored.id)
        case MessagePosted(by=str(person)):
            return derive_post_id(person, str(stored.id))
        case PreferenceStated(post=post):
            return post
        case _:
            return None


def _is_near(stored: StoredEvent, origin: StoredEvent) -> bool:
    """Check whether the event comes from the same message, post or document as `origin`."""
    if isinstance(origin.event, PreferenceStated) and origin.event.statement.origin == "form":
        return False  # A form's entries share a transaction, but no text.
    if isinstance(stored.event, Forgotten):  # Its remainders come from other messages.
        return stored.id == origin.id
    if _find_post(origin):
        return _find_post(stored) == _find_post(origin)
    same_item = get_item_id(stored.event) in (None, get_item_id(origin.event))
    return same_item and stored.transaction_id == origin.transaction_id
