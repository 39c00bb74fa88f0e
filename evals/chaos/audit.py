"""Compares what the server accepted with what its API reports afterwards."""

import re
from collections import Counter
from collections.abc import Hashable, Iterable, Iterator
from io import BytesIO
from itertools import count, takewhile
from zipfile import ZipFile

from evals.chaos.people import PEOPLE, PROJECT, AcceptedRequests
from parley.client import Client
from parley.events.imports import ChunkImported
from parley.journal import StoredEvent, select_events

_PAGE_SIZE = 100


def is_upload_done(api: Client, upload: str) -> bool:
    """Return whether every file of an upload is ingested or dead-lettered."""
    return api.get_upload(upload).done


def is_room_done(api: Client, room: str) -> bool:
    """Return whether a room has finished with a result."""
    return (state := api.get_room(room)).phase == "done" and state.result is not None


def audit(api: Client, accepted: AcceptedRequests) -> list[str]:
    """Return one line per lost, duplicated or unfinished item. An empty list means success.

    Raises:
        ClientError: The server does not respond.
    """
    return [
        *accepted.faults,
        *_audit_messages(api, accepted),
        *_audit_uploads(api, accepted),
        *_audit_rooms(api, accepted),
    ]


def _compare(what: str, expected: Iterable[Hashable], found: Iterable[Hashable]) -> Iterator[str]:
    wanted = Counter(expected)
    actual = Counter(found)
    yield from (f"lost: {what} {each}" for each in wanted - actual)
    yield from (f"doubled, or never accepted: {what} {each}" for each in actual - wanted)


def _audit_messages(api: Client, accepted: AcceptedRequests) -> Iterator[str]:
    """Check that each message, and the very answer that the client received, is stored once."""
    expected = [
        (each.person, each.id, role, text)
        for each in accepted.messages
        for role, text in (("person", each.text), ("twin", each.answer))
    ]
    sessions = {(each.person, each.session) for each in accepted.messages}
    found = [(uid, t.message_id, t.role, t.content) for uid, session in sessions for t in api.list_turns(uid, session)]
    return _compare("turn", expected, found)


def _audit_uploads(api: Client, accepted: AcceptedRequests) -> Iterator[str]:
    """Check that each upload became one document, is journaled once, and is fully projected."""
    for upload in accepted.uploads:
        if (states := [file.state for file in api.get_upload(upload.id).files]) != ["ingested"]:
            yield f"not ingested: upload {upload.id} is {states}"
    for uid in PEOPLE:
        words = [each.word for each in accepted.uploads if each.person == uid]
        stats = api.get_profile(uid).stats
        yield from _compare(f"{uid}'s document", range(len(words)), range(stats.documents))
        yield from _compare(f"{uid}'s text", words, _list_markers(api, uid))
    if (health := api.get_health()).status != "ok" or health.lag.rows:
        yield f"the projections are {health.lag.rows} events behind; stores: {health.stores}"


def _list_markers(api: Client, person: str) -> list[str]:
    with ZipFile(BytesIO(api.export_person(person))) as export:
        events = map(StoredEvent.model_validate_json, export.read("journal.jsonl").splitlines())
    passages = (passage for each in select_events(events, ChunkImported) for passage in each.passages)
    return [word for passage in passages for word in re.findall(r"zq\d+x", passage.text)]


def _audit_rooms(api: Client, accepted: AcceptedRequests) -> Iterator[str]:
    pages = takewhile(
        bool, (api.list_rooms(project=PROJECT, limit=_PAGE_SIZE, offset=at) for at in count(0, _PAGE_SIZE))
    )
    yield from _compare("room", accepted.rooms, (room.room_id for page in pages for room in page))
    for room in accepted.rooms:
        if not is_room_done(api, room):
            yield f"never ended: room {room}"
            continue
        state = api.get_room(room)
        votes = [each for each in accepted.votes if each.room == room]
        ballots = list(filter(None, (api.get_room(room, person=uid).you.ballot for uid in state.people.participants)))
        yield from _compare(f"ballot in {room} of", state.people.participants, (each.person for each in ballots))
        best = {each.person: max(each.ratings, key=lambda rating: rating.score) for each in ballots if each.own}
        labels = {each.id: each.label for each in state.options}
        counted = [(person, labels[rating.option]) for person, rating in best.items()]
        yield from _compare(f"counted vote in {room}", ((each.person, each.option) for each in votes), counted)
        events = [each.json for each in api.stream_room_events(room) if each.kind == "submission"]
        voters = (each["person"] for each in events if each["kind"] == "vote")
        yield from _compare(f"vote in {room} of", (each.person for each in votes), voters)
