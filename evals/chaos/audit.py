"""Compares what the server accepted with what its API reports afterwards."""

import re
from collections import Counter
from collections.abc import Hashable, Iterable, Iterator
from io import BytesIO
from zipfile import ZipFile

from evals.chaos.people import PEOPLE, PROJECT, AcceptedRequests
from parley.client import Client
from parley.events.imports import ChunkImported
from parley.journal import StoredEvent, select_events
from parley.options import MAX_RATING

_PAGE_SIZE = 100


def is_upload_done(api: Client, upload: str) -> bool:
    """Return whether every file of an upload is ingested or dead-lettered."""
    return api.get_upload(upload).done


def is_room_done(api: Client, room: str) -> bool:
    """Return whether a room has finished with a result."""
    state = api.get_room_details(room)
    return state.phase == "done" and state.result is not None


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
    """Yield a line for each value that is found less often, or more often, than expected. `what` names their kind."""
    wanted = Counter(expected)
    actual = Counter(found)
    yield from (f"lost: {what} {value}" for value in wanted - actual)
    yield from (f"doubled, or never accepted: {what} {value}" for value in actual - wanted)


def _audit_messages(api: Client, accepted: AcceptedRequests) -> Iterator[str]:
    """Check that each message, and the very answer that the client received, is stored once."""
    expected = []
    for message in accepted.messages:
        expected.append((message.person, message.id, "person", message.text))
        expected.append((message.person, message.id, "twin", message.answer))

    found = []
    for uid, session in {(message.person, message.session) for message in accepted.messages}:
        found += [(uid, turn.message_id, turn.role, turn.content) for turn in api.list_turns(uid, session)]
    return _compare("turn", expected, found)


def _audit_uploads(api: Client, accepted: AcceptedRequests) -> Iterator[str]:
    """Check that each upload became one document, is journaled once, and is fully projected."""
    for upload in accepted.uploads:
        states = [file.state for file in api.get_upload(upload.id).files]
        if states != ["ingested"]:
            yield f"not ingested: upload {upload.id} is {states}"

    for uid in PEOPLE:
        words = [upload.word for upload in accepted.uploads if upload.person == uid]
        stats = api.get_profile(uid).stats
        yield from _compare(f"{uid}'s document", range(len(words)), range(stats.documents))
        yield from _compare(f"{uid}'s text", words, _list_markers(api, uid))

    health = api.get_health()
    if health.status != "ok" or health.lag.rows:
        yield f"the projections are {health.lag.rows} events behind; stores: {health.stores}"


def _list_markers(api: Client, person: str) -> list[str]:
    """Return the uploads' marker words in a person's exported journal, once for each occurrence."""
    with ZipFile(BytesIO(api.export_person(person))) as export:
        events = map(StoredEvent.model_validate_json, export.read("journal.jsonl").splitlines())
    passages = (passage for chunk in select_events(events, ChunkImported) for passage in chunk.passages)
    return [word for passage in passages for word in re.findall(r"zq\d+x", passage.text)]


def _audit_rooms(api: Client, accepted: AcceptedRequests) -> Iterator[str]:
    """Check that each room exists once, has ended, and has the right verdicts and votes."""
    listed = []
    offset = 0
    while page := api.list_rooms(project=PROJECT, limit=_PAGE_SIZE, offset=offset):
        listed += [summary.room_id for summary in page]
        offset += _PAGE_SIZE
    yield from _compare("room", accepted.rooms, listed)

    for room in accepted.rooms:
        if is_room_done(api, room):
            yield from _audit_votes(api, accepted, room)
        else:
            yield f"never ended: room {room}"


def _audit_votes(api: Client, accepted: AcceptedRequests, room: str) -> Iterator[str]:
    """Check that a room has verdicts of each participant's twin, and has counted and journaled each vote once."""
    state = api.get_room_details(room)
    participants = state.people.participants
    judged = [uid for uid in participants if api.get_ballot(room, uid, reasons=True).verdicts]
    yield from _compare(f"verdicts in {room} of", participants, judged)

    votes = [vote for vote in accepted.votes if vote.room == room]
    rows = state.poll.lists[0].rows if state.poll else ()
    counted = [(uid, row.option.label) for row in rows for uid, mark in row.marks.items() if mark.rating == MAX_RATING]
    yield from _compare(f"counted vote in {room}", ((vote.person, vote.option) for vote in votes), counted)

    submissions = [event.json for event in api.stream_room_events(room) if event.kind == "submission"]
    voters = (submission["person"] for submission in submissions if submission["kind"] == "vote")
    yield from _compare(f"vote in {room} of", (vote.person for vote in votes), voters)
