"""What somebody confided cannot be read off a room, unless they allowed it there; and it still serves themselves."""

from collections.abc import Sequence
from typing import Any, cast

import pytest

from actors.dependencies import Principal, TwinDependencies
from actors.twin import Twin
from actors.voting.positions import take_position
from actors.voting.recommendation import Recommending
from actors.voting.revision import next_move
from actors.voting.stance import take_stances
from negotiation.talk.disclosure import disclosed_ballot
from parley.ballots import Ballot, Choice, Issue, IssueKind, Move, Option, Position, make_option
from parley.clock import SetClock
from parley.errors import RequestError
from parley.records import Draft, EpisodeKind
from scenarios.volatile_journal import VolatileJournal, VolatileLeases
from serving.api.room_shapes import RoomIn
from serving.routes.rooms import requested
from tests.fakes.room_people import House, charter_for, decide
from tests.fakes.room_people import Person as RoomPerson
from tests.unit.actors.cards import NOW, SAID, at, candidate, card, issue, nothing_is_near, proposal, said

CONFIDED = [
    said("dislike", "karaoke", -1, 1.0, private=True),
    said("like", "Norway", 1, 1.0, private=True),
    said("dealbreaker", "peanuts", -1, 1.0, private=True),
    said("skill", "cooking", 1, 1.0, private=True),
]
OPEN = said("dealbreaker", "shellfish", -1, 1.0)
ASKED = proposal(
    "What do we do?",
    issue("evening", "Karaoke", "Chess"),
    issue("country", "Portugal", "Norway"),
    issue("snack", "Peanuts", "Prawns"),
    issue("cooking", "ana", "ben", kind="assignment"),
)


class Tools:
    """The parts of a house that a twin needs in a room, without a server."""

    model, dimension = "flat", 2

    def __init__(self, *allowed: str) -> None:
        self.allowed = frozenset(allowed)

    async def load(self, address: str, shape: str) -> None:
        return None

    async def person(self, uid: str) -> Principal:
        return Principal(uid, "Ana", (), "Europe/Lisbon")

    async def everything(self, person: str) -> list[Any]:
        return []

    async def confided_to(self, person: str) -> frozenset[str]:
        return self.allowed

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        return [[1.0, 0.0] if n % 2 else [0.0, 1.0] for n, _ in enumerate(texts)]


async def twin(*known: Any, allowed: Sequence[str] = ()) -> Twin:
    clock, leases, tools = SetClock(NOW), VolatileLeases(), cast(Any, Tools(*allowed))
    journal = VolatileJournal(clock, leases)
    drafts = [
        Draft(
            stream="twin/ana",
            kind=EpisodeKind.PREFERENCE,
            key=each.evidence_id,
            occurred_at=SAID,
            payload=each.preference.model_dump(mode="json"),
        )
        for each in known
    ]
    await journal.append(drafts, "t")
    ports = TwinDependencies(cast(Any, journal), leases, tools, tools, tools, tools, tools, clock, tools)
    return await Twin(Principal("ana", "Ana", (), "Europe/Lisbon"), ports).wake("test")


def whole_options() -> list[Option]:
    """One option a candidate of every issue, the rest as in the first."""
    first = [Choice(issue=each.name, candidates=each.candidates[:1]) for each in ASKED.issues]
    return [
        make_option([Choice(issue=each.name, candidates=(candidate,)) if c.issue == each.name else c for c in first])
        for each in ASKED.issues
        for candidate in each.candidates[1:]
    ]


async def shown(one: Twin) -> tuple[Position, Position, Ballot, Move]:
    """Everything a room hears from a twin."""
    opened = ASKED.model_copy(update={"issues": tuple(i.model_copy(update={"candidates": ()}) for i in ASKED.issues)})
    ballot = await one.vote(ASKED, whole_options(), "sealed")
    move = await one.speak(ASKED, whole_options(), ballot, ())
    return await one.take_position(opened), await one.take_position(ASKED), disclosed_ballot(ballot, "reasons"), move


async def test_a_room_hears_the_same_whether_somebody_confided_something_or_not() -> None:
    assert await shown(await twin(OPEN, *CONFIDED)) == await shown(await twin(OPEN))


async def test_what_was_confided_counts_in_the_rooms_its_owner_allowed_and_in_no_other() -> None:
    silent = await shown(await twin(OPEN))
    assert await shown(await twin(OPEN, *CONFIDED, allowed=["trip"])) != silent
    assert await shown(await twin(OPEN, *CONFIDED, allowed=["work"])) == silent


async def test_an_absence_told_in_confidence_counts_and_sounds_like_any_other() -> None:
    days = [{"id": str(day), "start": at(day, 9), "end": at(day, 11)} for day in (12, 13)]
    charter = charter_for(["ana", "ben"], {"issues": [{"name": "day", "options": days}]})
    plain = said("availability", "friday mornings", -1, 1.0)
    delicate = {"private": True, "object": "dialysis on friday mornings", "quote": "Dialysis on Friday mornings."}
    confided = plain.model_copy(update={"preference": plain.preference.model_copy(update=delicate)})
    heard = []
    for known in (plain, confided):
        house = House(charter)
        verdict = await house.room(cast(Any, await twin(known)), RoomPerson("ben", {"12": 5})).run()
        assert [each.label for each in verdict.certificate.vetoes] == ["12"]
        heard.append({event.key: event.payload for event in await house.events()})
    assert heard[0] == heard[1]


async def test_an_allergy_that_was_told_openly_keeps_vetoing() -> None:
    [position] = [each for each in (await shown(await twin(OPEN)))[1].stances if each.issue == "snack"]
    assert [stance.option for stance in position.stances if stance.veto is not None] == ["prawns"]


async def test_its_own_person_is_advised_by_what_they_confided() -> None:
    asked = Recommending(id="r", context="Tonight?", options=("Karaoke", "Chess"), project=None, asked_at=NOW)
    assert [each.label for each in await (await twin(*CONFIDED)).recommend(asked)] == ["Chess", "Karaoke"]


def test_a_room_of_one_is_refused_with_what_to_do_instead() -> None:
    with pytest.raises(RequestError) as refused:
        requested(RoomIn(project="trip", question="Karaoke or chess?", participants=["gus"]))
    assert refused.value.status == 422
    assert "POST /recommendations/generate" in refused.value.what_to_do


def test_a_busy_time_blocks_and_its_title_stays_with_the_twin() -> None:
    meeting = candidate("Saturday", at(13, 10), at(13, 12))
    asked = proposal("When do we meet?", Issue(name="day", kind=IssueKind.DAY, candidates=(meeting,)))
    known = card(busy=[(at(13, 9), at(13, 11))])
    assert known.busy[0].busy.title == "dentist"
    options = [make_option([Choice(issue="day", candidates=(meeting,))])]
    stances = take_stances(known, options, asked, nothing_is_near)
    assert stances[0].veto is not None and stances[0].veto.kind == "calendar"
    move = next_move(known, asked, options, Ballot(person="ana", round="sealed", stances=stances), ())
    assert "dentist" not in f"{take_position(known, asked, nothing_is_near)} {stances} {move}"


async def test_a_reason_that_is_not_told_is_a_sentence_all_the_same() -> None:
    charter = charter_for(["ana", "ben"], {"issues": [{"name": "evening", "options": [{"id": "Karaoke"}]}]})
    ana = await twin(said("like", "karaoke", 1, 1.0, private=True), allowed=["p"])
    verdict = await decide(charter, cast(Any, ana), RoomPerson("ben"))
    assert "In favour: Ana has a personal reason." in verdict.explanation
