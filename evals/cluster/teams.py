"""Teams of invented people, and what they do through the API. All teams are alike, so their debates cost the same."""

import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from functools import partial
from zlib import crc32

from evals.prose import ProseGenerator
from evals.reliability.script import QUESTION
from evals.temporary_server import TemporaryServer
from parley.client import Client, ClientError, Problem
from parley.client.models import EntryIn, Preference, TextLimit
from scenarios.reporting import Progress

PATIENCE_S = 1_800
_RETRY_S = 2
_LONG_POLL_S = 25


@dataclass
class Team:
    """A project with one debate.

    Attributes:
        proposal_s: From asking until the organiser sees the proposal that the first pass ends with.
        agreed: The people whose agreement the server has accepted.
        added: The IDs of the entries that it has accepted.
        retries: How many requests had to be repeated.
    """

    project: str
    people: list[str]
    room: str = ""
    proposal_s: float | None = None
    agreed: list[str] = field(default_factory=list)
    added: list[str] = field(default_factory=list)
    retries: int = 0

    def hold_debate(self, api: Client) -> None:
        """Open a room, wait for its proposal, have everybody agree, and wait for it to close."""
        started = time.monotonic()
        question = f"{self.project}: {QUESTION}"  # The reading of a repeated question would be reused.
        options = {"project": self.project, "wait_for_people": True, "idempotency_key": self.project}
        self.room = self._insist(lambda: api.open_room(question=question, **options)).room_id
        proposal = self._wait_for_proposal(api)
        if proposal is None:
            return

        self.proposal_s = time.monotonic() - started
        for person in self.people:
            self._insist(partial(api.agree, self.room, person, proposal=proposal))
            self.agreed.append(person)
        self._wait_for_proposal(api)

    def add_entry(self, api: Client) -> None:
        """Have the next member tell their twin something new."""
        number = len(self.added)
        person = self.people[number % len(self.people)]
        entry = EntryIn(value=Preference(subject=f"walk number {number}", score=0.6))
        self.added.append(self._insist(partial(api.add_entries, person, entries=[entry])).entries[0].id)

    def _wait_for_proposal(self, api: Client) -> str | None:
        """Wait until the room has nothing left to count, and return its proposal's ID. None if it has none by then."""
        deadline = time.monotonic() + PATIENCE_S
        while time.monotonic() < deadline:
            room = self._insist(partial(api.get_room, self.room, wait_s=_LONG_POLL_S))
            if room.status != "counting":
                return room.proposal.id if room.proposal else None
        return None

    def _insist[T](self, request: Callable[[], T]) -> T:
        """Repeat a request until the server answers it. Raises ClientError if it refuses, or never answers."""
        deadline = time.monotonic() + PATIENCE_S
        while True:
            try:
                return request()
            except ClientError as error:
                is_refusal = isinstance(error, Problem) and error.status < 500
                if is_refusal or time.monotonic() > deadline:
                    raise
            self.retries += 1
            time.sleep(_RETRY_S)


def list_teams(count: int, members: int) -> list[Team]:
    """Return so many teams, which share no member."""
    return [Team(f"team{team}", [f"member{team}-{seat}" for seat in range(members)]) for team in range(count)]


def build_twins(server: TemporaryServer, teams: list[Team], entries: int, progress: Progress) -> None:
    """Have everybody save so many entries and let their twin speak. An import would take several times as long."""

    def build_team(team: Team) -> None:
        for seat, person in enumerate(team.people):
            server.create_person(person, name=f"Member {seat}")  # The script has a twin object by this number.
        server.api.put_project(team.project, title=team.project, members=team.people)
        for person in team.people:
            server.api.change_disclosure(person, team.project, mode="speak_for_me")
            server.api.add_entries(person, entries=_write_entries(person, entries))

    progress.begin(len(teams))
    with ThreadPoolExecutor(4) as threads:
        for _ in threads.map(build_team, teams):
            progress.step("teams have their twins")
    server.wait_for_jobs(PATIENCE_S)


def _write_entries(person: str, count: int) -> list[EntryIn]:
    """Return a confidential hard limit, and likes and dislikes that the group may hear."""
    prose = ProseGenerator(crc32(person.encode()))
    limit = TextLimit(text=f"cannot do {prose.make_word()} outings")
    entries = [EntryIn(value=limit, audience="mediator")]
    for number in range(1, count):
        subject = f"{prose.make_word()} outings with {prose.pick_dishes(1)[0]} near {prose.make_word().title()}"
        wording = f"I {'love' if number % 2 else 'dislike'} {subject}, because of last year's {prose.make_word()} fair."
        value = Preference(subject=subject, score=0.9 if number % 2 else -0.6)
        entries.append(EntryIn(value=value, audience="group", wording=wording))
    return entries
