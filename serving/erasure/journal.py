"""The Postgres part of each kind of erasure, which commits together with its pending work."""

import asyncio
import re
from collections.abc import Iterable
from contextlib import suppress

from actors.profile.memories import build_memories
from memory.erasure.rewrite import JournalRewrite
from memory.files.originals import OriginalStore
from negotiation.people.participation import list_all_participants
from parley.errors import RequestError
from parley.identity import project_address, room_address, twin_address
from parley.journal import Episode, EpisodeKind
from serving.erasure.citations import erase_citations
from serving.erasure.dependents import (
    ERASED_ANSWER,
    erase_answers,
    erase_dependents,
    redact_room,
    redact_room_notes,
    remove_erased_keys,
)
from serving.erasure.payloads import get_event_id
from serving.erasure.receipts import ErasureTarget, PendingErasure
from serving.erasure.sentences import SentenceRedactor

_UUID = re.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_MULTI_SENTENCE_KINDS = (
    EpisodeKind.CHUNK,
    EpisodeKind.ITEM,
    EpisodeKind.CONTEXT,
    EpisodeKind.CHAT_TURN,
    EpisodeKind.RETRACTED,
)
_WRITTEN_BY_ROOMS = (EpisodeKind.MEMORY, EpisodeKind.BOOKING)
_TIMED_KINDS = (EpisodeKind.BUSY, EpisodeKind.BOOKING)
_CITED_KINDS = (EpisodeKind.CONTEXT, EpisodeKind.VERDICT)
_KEPT_IN_ROOMS = (
    "Scores and vetoes in earlier rooms, which are no longer shown to others, and any option that such a room chose."
)
_KEPT_OF_PERSON = (
    "In earlier rooms: ballots under a pseudonym, shown to nobody; questions that the person asked; and any option of "
    "theirs that a room chose. In a small room, others can tell whose that was. DELETE /rooms/{id} erases a room."
)
_KEPT_BY_TWINS = "Each participant's own votes and disclosure log, in their own twin."
_DELIVERED = "Whatever people have read, and the decisions that webhooks, mailboxes and calendars have received."


class JournalErasure:
    """One erasure within its transaction."""

    def __init__(self, rewrite: JournalRewrite, originals: OriginalStore) -> None:
        self._rewrite, self._originals = rewrite, originals
        self._pending = PendingErasure()
        self._person = ""
        self._projects: list[str] = []  # addresses
        self._notes: set[str] = set()  # Texts of erased project notes.
        self._forgotten_ids: list[str] = []
        self.remains: list[str] = []
        """What the journal keeps, for the receipt."""

    async def erase(self, target: ErasureTarget) -> PendingErasure | None:
        """Erase the target from Postgres. Return the remaining work, or None if it does not exist."""
        rewrite = self._rewrite
        if target.what == "room":
            await self._erase_target(target)
            return await self._propagate([]) if self._projects else None
        if target.what == "context":
            self._projects = [project_address(target.of)]
        else:
            self._person = target.of or "".join(await rewrite.fetch_ids("uploader", id=target.name))
            if not await rewrite.run("lock_person", person=self._person):
                return None
            self._projects = await rewrite.fetch_ids("projects_of", person=self._person)
        openings = await rewrite.fetch_events("room_configs", person=self._person, projects=self._projects)
        await rewrite.lock([twin_address(self._person), *self._projects, *(opening.stream for opening in openings)])
        await self._erase_target(target)
        return await self._propagate(openings) if rewrite.removed.total() else None

    async def _erase_target(self, target: ErasureTarget) -> None:
        match target.what:
            case "person":
                await self._erase_person()
            case "upload":
                await self._erase_uploads([target.name])
            case "source":
                await self._erase_source(*target.name.split("/", 1))
            case "memory":
                await self._erase_memory(target.name)
            case "forgotten":
                await self._erase_forgotten(target.name)
            case "room":
                await self._erase_room(target.name)
            case "context":
                await self._erase_notes(target.of, target.name or None)

    async def _propagate(self, openings: list[Episode]) -> PendingErasure:
        rewrite, pending = self._rewrite, self._pending
        await redact_room_notes(rewrite, openings, self._notes)
        for opening in openings if self._person else ():
            await redact_room(rewrite, opening.stream, self._person, self._forgotten_ids, pseudonymise=pending.gone)
        rooms = [opening for opening in openings if opening.stream in rewrite.touched]
        changed = (id for ids in rewrite.touched.values() for id, kind in ids.items() if kind in _CITED_KINDS)
        await erase_citations(rewrite, self._projects, set(changed))
        if rooms and self._person:
            self.remains += [_KEPT_OF_PERSON if pending.gone else _KEPT_IN_ROOMS, _DELIVERED]
        projects = {project for project in self._projects if project in rewrite.touched}
        projects |= {project_address(room.payload["proposal"]["project"]) for room in rooms}
        await rewrite.fence([twin_address(self._person), *await rewrite.fetch_ids("twins_in", projects=list(projects))])
        await erase_dependents(rewrite)
        await remove_erased_keys(rewrite, self._person)
        await rewrite.fence(rewrite.touched)
        await rewrite.delete_personal_rows(self._person, caches_only=True)
        rewrite.removed["snapshot"] += await rewrite.run("drop_snapshots", addresses=list(rewrite.touched))
        rewrite.removed["rooms_redacted"] += len(rooms)
        for project in projects:
            found = await rewrite.fetch_events("room_configs", person="", projects=[project])
            pending.rooms[project] = [each.stream for each in found]
        pending.person = self._person or None
        pending.twins = sorted(each for each in rewrite.fenced if each.startswith("twin/") and each != "twin/")
        pending.streams = {stream: ids for stream, ids in rewrite.touched.items() if stream.startswith("twin/")}
        return pending

    async def _erase_room(self, room: str) -> None:
        """Delete the room's stream and each twin's memory and booking of its verdict."""
        rewrite, stream = self._rewrite, room_address(room)
        if not (events := await rewrite.fetch_events("stream_events", stream=stream)):
            return
        proposal = events[0].payload["proposal"]
        twins = [twin_address(participant) for participant in list_all_participants(events)]
        await rewrite.lock([*twins, stream])
        await rewrite.run("add_tombstones", names=[stream])
        twin_events = await rewrite.fetch_events("twin_events_of_room", room=room, twins=twins)
        await rewrite.blank([str(event.id) for event in twin_events if event.kind in _WRITTEN_BY_ROOMS])
        await erase_answers(rewrite, twins, [str(event.id) for event in events])
        rewrite.removed["journal"] += await rewrite.run("drop_room", stream=stream)
        await rewrite.run("drop_stream", stream=stream)
        if any(event.kind not in _WRITTEN_BY_ROOMS for event in twin_events):
            self.remains.append(_KEPT_BY_TWINS)
        self.remains.append(_DELIVERED)
        self._projects = [project_address(proposal["project"])]
        await erase_citations(rewrite, self._projects, {str(each.id) for each in events if each.kind in _CITED_KINDS})
        rewrite.touched.setdefault(self._projects[0], {})  # so that its part of the graph is rebuilt

    async def _erase_person(self) -> None:
        rewrite, person = self._rewrite, self._person
        self._pending.gone = True
        await self._drop_files(await rewrite.fetch_ids("uploads_of", person=person))
        for project in await rewrite.fetch_ids("abandon_projects", person=person):
            await self._erase_notes(project)
        shared = await rewrite.fetch_ids("project_contributions", person=person, projects=self._projects)
        notes = await rewrite.fetch_events("notes_by", person=person, projects=self._projects)
        self._notes |= {note.payload["text"] for note in notes}
        await rewrite.blank([*shared, *await rewrite.fetch_ids("messages_to_other_twins", person=person)])
        await rewrite.run("add_tombstones", names=[twin_address(person)])
        await rewrite.run("disown_pending", person=person)
        await rewrite.run("drop_from_audiences", person=person)
        await rewrite.delete_personal_rows(person)

    async def _erase_notes(self, project: str, id: str | None = None) -> None:
        notes = await self._rewrite.fetch_events("notes_of_project", project=project, id=id)
        self._notes |= {note.payload["text"] for note in notes}
        await self._rewrite.blank([str(note.id) for note in notes])

    async def _erase_source(self, kind: str, name: str) -> None:
        rewrite, source = self._rewrite, {"person": self._person, "kind": kind, "name": name}
        rewrite.removed["source_connection"] += await rewrite.run("drop_source", **source)
        await rewrite.run("add_tombstones", names=[f"{self._person} {kind}/{name}"])
        await self._erase_uploads(await rewrite.fetch_ids("uploads_of_source", **source))

    async def _erase_uploads(self, uploads: list[str]) -> None:
        rewrite, person = self._rewrite, self._person
        files = await rewrite.fetch_ids("files_of", uploads=uploads)
        overlapping = await rewrite.fetch_ids("overlapping", person=person, uploads=uploads, files=files)
        await rewrite.blank(await self._list_file_events(files, transactions=await self._drop_files(uploads)))
        await rewrite.reingest_files(person, [each for each in overlapping if await self._originals.has(each)])

    async def _drop_files(self, uploads: list[str]) -> list[str]:
        """Delete the uploads' files. Return their transaction IDs, which are blocked from further writes."""
        rewrite = self._rewrite
        self._pending.files = await rewrite.fetch_ids("files_of", uploads=uploads)
        dropped = await rewrite.fetch_ids("drop_files", person=self._person, uploads=uploads, files=self._pending.files)
        transactions = await rewrite.fetch_ids("drop_empty_uploads", uploads=[*uploads, *dropped])
        await rewrite.run("add_tombstones", names=transactions)
        rewrite.removed.update(upload=len(transactions), upload_file=len(dropped))
        return transactions

    async def _list_file_events(
        self, files: list[str], kind: str | None = None, transactions: Iterable[str] = ()
    ) -> list[str]:
        owner = {"person": self._person, "projects": self._projects}
        return await self._rewrite.fetch_ids(
            "file_events", **owner, files=files, kind=kind, transactions=list(transactions)
        )

    async def _load_own_events(self, ids: Iterable[str]) -> list[Episode]:
        found = await self._rewrite.load_events([id for id in map(get_event_id, ids) if _UUID.fullmatch(id)])
        return [each for each in found if each.stream == twin_address(self._person)]

    async def _erase_memory(self, id: str) -> None:
        """Blank a memory's sentences wherever the person wrote them, keeping the surrounding text."""
        for origin in await self._load_own_events([id]):
            if original := origin.payload.get(
                "spared_from"
            ):  # It has the whole sentence, and the copy is erased with it.
                await self._erase_memory(original)
                continue
            part = id.partition(":")[2]
            quotes = [
                memory.text
                for memory in build_memories(self._person, [origin])
                if part in ("", str(memory.extra.get("part")))
            ]
            sentences = SentenceRedactor([*quotes, origin.payload.get("title", "")])
            if origin.kind not in _MULTI_SENTENCE_KINDS or (origin.kind is EpisodeKind.CHAT_TURN and not part):
                await self._rewrite.blank([str(origin.id)])
            owner = {"person": self._person, "projects": self._projects}
            for episode in await self._rewrite.fetch_events("containing", **owner, words=sentences.words):
                await self._redact_event(episode, sentences, near=_is_near(episode, origin))
            await self._redact_files(sentences, _get_file_hash(origin))

    async def _redact_event(self, episode: Episode, sentences: SentenceRedactor, *, near: bool) -> None:
        rewrite, payload = self._rewrite, sentences.redact(episode.payload, near=near)
        if payload == episode.payload or episode.kind is EpisodeKind.CORRECTION:  # Erased with its entries.
            return
        if payload.get("role") == "twin":
            await rewrite.replace(episode, payload | ERASED_ANSWER)
        elif episode.kind in (*_MULTI_SENTENCE_KINDS, *_TIMED_KINDS) and payload.get("content", "more").strip():
            await rewrite.replace(episode, payload)
            for answer in await rewrite.fetch_events("answers_to", ids=[str(episode.id)]):
                await rewrite.replace(answer, answer.payload | ERASED_ANSWER)
        else:
            await rewrite.blank([str(episode.id)])

    async def _redact_files(self, sentences: SentenceRedactor, origin: str | None) -> None:
        rewrite, holes = self._rewrite, self._pending.holes
        for file in await rewrite.fetch_ids("documents_of", person=self._person):
            with suppress(RequestError):  # The file has no stored text.
                text = await self._originals.read_text(file)
                if spans := await asyncio.to_thread(sentences.find_spans, text, near=file == origin):
                    holes[file] = spans
        for episode in await rewrite.load_events(await self._list_file_events(list(holes), EpisodeKind.MENTIONS)):
            spans, mentions = holes[episode.payload["sha256"]], episode.payload["mentions"]
            kept = [mention for mention in mentions if not any(start <= mention["start"] < end for start, end in spans)]
            await rewrite.replace(episode, episode.payload | {"mentions": kept})

    async def _erase_forgotten(self, id: str) -> None:
        """Make a "forget" request permanent. Events from files are kept, but stay hidden."""
        for request in await self._load_own_events([id]):
            payload = {name: value for name, value in request.payload.items() if name != "undoable"}
            for undo in await self._rewrite.fetch_events("undo_events", stream=request.stream, id=id):
                ids = [each for each in payload["ids"] if each not in undo.payload.get("restores", ())]
                payload |= {"ids": ids, "left": [], "silenced": []}
                await self._rewrite.replace(undo, undo.payload | {"restores": []})
            await self._rewrite.replace(request, payload)
            self._forgotten_ids += payload["ids"]
            from_chat = [each for each in await self._load_own_events(payload["ids"]) if _get_file_hash(each) is None]
            await self._rewrite.blank([str(each.id) for each in from_chat if each.kind is not EpisodeKind.RETRACTED])
            for earlier in (
                each for each in from_chat if each.kind is EpisodeKind.RETRACTED
            ):  # what it silenced must stay silenced
                await self._rewrite.replace(earlier, earlier.payload | {"left": []})


def _get_file_hash(episode: Episode) -> str | None:
    return episode.payload.get("sha256") or dict(episode.payload.get("span") or {}).get("document")


def _is_near(episode: Episode, origin: Episode) -> bool:
    """Check whether the event comes from the same message, post or document as `origin`."""
    if origin.payload.get("origin") == "form":  # Its entries share a transaction, but no text.
        return False
    same_item = episode.payload.get("item") in (None, origin.payload.get("item"))
    return same_item and episode.transaction_id == origin.transaction_id
