"""Decide a dispute over HTTP, with only the steps that a new user is offered. Nobody votes or answers a card."""

import asyncio
import math
import sys
import time
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any, NamedTuple, override

from evals.local_endpoint import EndpointResponse, find_schema_name
from evals.my_model.proxy import ReplayingProxy
from evals.negotiation.disputes.cases import Dispute
from evals.negotiation.judging import PATIENCE_S, PATIENT_SERVER
from evals.temporary_server import TemporaryServer, temporary_server
from memory.journal.events import PostgresJournal
from memory.postgres import Postgres
from parley.attributes import LimitStatus
from parley.client.models import RoomState
from parley.clock import SystemClock
from parley.events.room import BallotCast, TextDrafted
from parley.identity import room_address
from parley.journal import StoredEvent
from parley.rooms.ballots import Rating
from parley.rooms.debate import SpeakingMode
from parley.settings import Settings
from scenarios.demo.consent import release_all

_CHARACTERS_PER_TOKEN = 4
_VALUES_DELAY_S = 3


class TimedCall(NamedTuple):
    """One request to the LLM, with monotonic times in seconds. A token is four characters."""

    schema: str | None
    start: float
    end: float
    tokens_read: int = 0
    tokens_written: int = 0
    is_replayed: bool = False


class MeteredProxy(ReplayingProxy):
    """A `ReplayingProxy` that also lists the answered `calls`, with their times and sizes."""

    def __init__(self, settings: Settings, folder: Path) -> None:
        super().__init__(settings, folder)
        self.calls: list[TimedCall] = []

    @override
    def respond(self, request: Mapping[str, Any]) -> EndpointResponse:
        start = time.monotonic()
        is_replayed = self.find_saved(request) is not None
        response = super().respond(request)

        if (answer := self.find_saved(request)) is not None:
            prompt = "".join(message["content"] for message in request["messages"])
            tokens = len(prompt) // _CHARACTERS_PER_TOKEN, len(answer) // _CHARACTERS_PER_TOKEN
            self.calls.append(TimedCall(find_schema_name(request), start, time.monotonic(), *tokens, is_replayed))
        return response


def count_round_trips(calls: Iterable[TimedCall]) -> int:
    """Return the length of the longest series of calls in which each starts after the one before has ended."""
    count = 0
    free_at = -math.inf
    for call in sorted(calls, key=lambda call: call.end):
        if call.start >= free_at:
            count += 1
            free_at = call.end
    return count


class DecidedDispute(NamedTuple):
    """The room and its Markdown record as the group reads them.

    Attributes:
        own: By person, their position and note.
        calls: Every request to the LLM, from the question to the end of the work that follows the closing.
        verdicts: What each twin's check said about each of the mediator's proposals, also one that failed.
    """

    state: RoomState
    record: str
    own: dict[str, object]
    calls: list[TimedCall]
    verdicts: list[LimitStatus]

    @property
    def conversation(self) -> str:
        """The debate as Markdown."""
        messages = self.state.conversation
        return "".join(f"**{message.label}** ({message.kind}): {message.text}\n\n" for message in messages)


def decide(dispute: Dispute, mode: SpeakingMode, proxy: MeteredProxy) -> DecidedDispute:
    """Import the files and hold the room, on a new server with the dispute's date. Everybody chooses `mode`."""
    settings = PATIENT_SERVER | {"NOW": dispute.now.isoformat(), "RAY__ADDRESS": "none"}
    settings["INGESTION__VALUES_DELAY_S"] = str(_VALUES_DELAY_S)
    with temporary_server(settings, endpoint=proxy.environment, wait_s=PATIENCE_S) as server:
        api = server.api
        members = [server.create_person(person) for person in dispute.people]
        api.put_project("dispute", title=dispute.project, description=dispute.description, members=members)

        uploads = {person: server.upload(person, dispute.read_files(person)) for person in members}
        for person, upload in uploads.items():
            server.wait_for_upload(upload)
            release_all(api, person, "dispute")
            api.change_disclosure(person, "dispute", mode=mode)
        _wait_for_summaries(server)

        opened_at = time.monotonic()
        room = api.open_room(
            project="dispute", question=dispute.question, participants=members, seed=1, deadline_s=PATIENCE_S
        ).room_id
        state = api.wait_for_result(room)
        own = {
            person: api.get_room_details(room, person=person).model_dump(mode="json")["you"]["debate"]
            for person in members
        }
        server.wait_for_jobs(PATIENCE_S)

        calls = [call for call in proxy.calls if call.start >= opened_at]
        verdicts = list_verdicts(asyncio.run(_read_room(server.conninfo, room)))
        return DecidedDispute(state, api.get_record_markdown(room), own, calls, verdicts)


def _wait_for_summaries(server: TemporaryServer) -> None:
    """Wait for the last step of the imports, the summaries of values, whose jobs are only due after a delay."""
    server.wait_for_jobs(PATIENCE_S)
    time.sleep(_VALUES_DELAY_S)
    server.wait_for_jobs(PATIENCE_S)


async def _read_room(conninfo: str, room: str) -> list[StoredEvent]:
    """Read a room's events from the journal, since the API shows no failed proposal."""
    async with Postgres(conninfo) as postgres:
        return await PostgresJournal(postgres, SystemClock()).read(room_address(room), limit=sys.maxsize)


def list_verdicts(events: Iterable[StoredEvent]) -> list[LimitStatus]:
    """Return for each check of a proposal whether its wording and its parts keep that person's limits."""
    verdicts: list[LimitStatus] = []
    proposed = None
    for stored in events:
        event = stored.event
        if isinstance(event, TextDrafted):
            proposed = event.text.option if event.text.is_proposal else None
        elif isinstance(event, BallotCast) and event.is_check and event.ballot.mediated and proposed:
            parts = [rating for part, rating in event.ballot.index_ratings().items() if part in proposed.parts]
            verdicts.append(Rating.merge(proposed.id, [event.ballot.mediated, *parts], 0).status)
    return verdicts
