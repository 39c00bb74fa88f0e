"""A poll among scripted twins, with a short notation for people's votes."""

from typing import Any

from negotiation.commands import CastVote, Command
from negotiation.records import format_markdown
from negotiation.view import RoomState
from parley.events.twin import TimeBooked
from parley.journal import select
from parley.rooms.public_poll import Answer, BallotRow
from parley.rooms.requests import ListRequest
from parley.rooms.results import Result
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_config, make_list, make_time, view_openly

PEOPLE = ("ana", "ben", "cem", "dev", "eva", "fay", "gus")
ANSWERS: dict[str, Answer] = {"y": "yes", "i": "if_need_be", "n": "no"}
FILMS = make_list("film", "Alien", "Heat")
TIMES = make_list("time", make_time("early", 240), make_time("late", 264), kind="times")
MOTION = make_list("getting a dog", "Yes", "No")


class ScriptedPoll(RoomHarness):
    """It waits for people, and its twins know nothing until a test tells them."""

    def __init__(self, *lists: ListRequest, size: int = 3, model: str | None = None, **terms: Any) -> None:
        self.twins = {person: ScriptedTwin(person) for person in PEOPLE[:size]}
        terms = {"lists": lists or [FILMS], "mode": "poll", "wait_for_people": True} | terms
        super().__init__(make_config(PEOPLE[:size], terms, model=model))

    def __getitem__(self, person: str) -> ScriptedTwin:
        return self.twins[person]

    def rate(self, ratings: str) -> ScriptedPoll:
        """Give each twin one word, with a digit or "-" for each listed option."""
        labels = [option.label for option in self.config.question.options]
        for twin, word in zip(self.twins.values(), ratings.split(), strict=False):
            twin.likes = {label: int(digit) for label, digit in zip(labels, word, strict=True) if digit != "-"}
        return self

    async def count(self, *commands: Command) -> Result:
        for command in commands:
            await self.submit(command)
        return await self.room(*self.twins.values()).run()

    async def vote(self, ballots: str) -> Result:
        """Cast one word per person, with a letter of `ANSWERS` or "-" for each row of the ballot."""
        await self.count()
        ids = [row.option.id for row in await self.list_rows("ana")]
        votes = []
        for person, word in zip(PEOPLE, ballots.split(), strict=False):
            if answers := {id: ANSWERS[letter] for id, letter in zip(ids, word, strict=True) if letter != "-"}:
                votes.append(CastVote(person, answers=answers))
        return await self.count(*votes)

    async def list_rows(self, person: str) -> list[BallotRow]:
        sections = view_openly(await self.events(), person).own.fill_ballot()
        return [row for section in sections for row in section.rows]

    async def read(self, person: str | None = None) -> RoomState:
        return view_openly(await self.events(), person).build_state()

    async def record(self) -> str:
        return format_markdown((await self.read()).record)

    async def list_asked(self) -> dict[str, str]:
        """Return the kind of each person's open question."""
        return {question.person: question.kind for question in (await self.history()).list_open_questions()}

    async def list_booked(self) -> list[str]:
        booked = []
        for person in self.twins:
            bookings = select(await self.journal.read(f"twin/{person}"), TimeBooked)
            if bookings and bookings[-1].event.booking.slots:
                booked.append(person)
        return booked


def is_firm(result: Result) -> bool:
    """Return whether a result has a winner that is not drawn at random, guessed or provisional."""
    return bool(result.adopted) and not (result.outcome == "tied" or result.is_best_guess or result.provisional)


def name_result(result: Result) -> str:
    return result.winner.label if result.winner else result.outcome
