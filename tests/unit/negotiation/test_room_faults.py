"""Invalid ballots, redaction, and resuming after a crash."""

from collections.abc import Sequence
from unittest.mock import AsyncMock

import pytest

from negotiation.room import Room
from negotiation.shared.journal import RoomJournal
from parley.errors import Fenced, RequestError
from parley.events.twin import ResultRemembered
from parley.options import Candidate
from parley.rooms.ballots import Ballot, Rating
from parley.rooms.question import RoomQuestion
from tests.fakes.room_people import RoomHarness, ScriptedTwin, decide, make_config, veto
from tests.unit.negotiation.crashes import CrashingJournal, SimulatedCrash
from tests.unit.negotiation.film_night import FILMS, PEOPLE, films, make_voters


async def test_rejected_ballot_is_an_absence() -> None:
    class Impostor(ScriptedTwin):
        async def cast_ballot(self, question: RoomQuestion, lines: Sequence[str] = ()) -> Ballot:
            return (await super().cast_ballot(question)).model_copy(update={"person": "ana"})

    result = await decide(films(), *make_voters()[:2], Impostor("cara", {"c": 5}))
    assert result.tally.present == 2
    assert [absence.person for absence in result.tally.absences if "name of ana" in absence.reason] == ["cara"]


async def test_twin_exception_is_an_absence() -> None:
    class Broken(ScriptedTwin):
        async def cast_ballot(self, question: RoomQuestion, lines: Sequence[str] = ()) -> Ballot:
            raise ZeroDivisionError

    result = await decide(films(), *make_voters()[:2], Broken("cara", {"c": 5}))
    assert result.outcome == "decided"
    assert [absence.person for absence in result.tally.absences] == ["cara"]


async def test_quotes_never_reach_journal() -> None:
    secret = 'she wrote "my doctor told me in March"'

    class Indiscreet(ScriptedTwin):
        def _rating(self, about: str, candidates: Sequence[Candidate]) -> Rating:
            return Rating(option=about, score=3, confidence=1, evidence=(secret,), veto=veto(secret))

    harness = RoomHarness(films())
    await harness.room(*make_voters()[:2], Indiscreet("cara")).run()
    assert "doctor" not in str(await harness.events())


# -- what is left behind, and resuming


async def test_result_adds_one_memory_per_twin() -> None:
    harness = RoomHarness(films())
    await harness.room(*make_voters()).run()
    await harness.room(*make_voters(), owner="second").run()
    for person in PEOPLE:
        (memory,) = await harness.journal.read(f"twin/{person}")
        assert (type(memory.event), memory.key) == (ResultRemembered, "result:r1")
        assert memory.event.text == 'We were asked: "Which one?" Decided: a.'  # without anybody's reasons
        assert (memory.event.room, memory.event.project) == ("r1", "p")


def make_crashing_room(harness: RoomHarness, lives: int, after: bool) -> Room:
    journal = CrashingJournal(harness, lives, after)
    room_journal = RoomJournal("r1", journal, harness.leases, harness.clock, "first")
    return Room(harness.config, {person.person: person for person in make_voters()}, room_journal)


async def test_new_owner_fences_old_owner() -> None:
    harness = RoomHarness(films())
    people = make_voters()

    class Usurping(ScriptedTwin):
        async def cast_ballot(self, question: RoomQuestion, lines: Sequence[str] = ()) -> Ballot:
            await harness.leases.claim("room/r1", "second")
            return await super().cast_ballot(question)

    with pytest.raises(Fenced):
        await harness.room(Usurping("ana", {"a": 5}), *people[1:]).run()
    assert not [step for step in await harness.steps() if step.startswith("ballot")]


async def test_resume_rejects_different_config() -> None:
    harness = RoomHarness(films())
    with pytest.raises(SimulatedCrash):
        await make_crashing_room(harness, lives=2, after=True).run()
    harness.config = make_config(PEOPLE, {"issues": FILMS, "rule": "approval"})
    with pytest.raises(RequestError, match="different configuration") as refused:
        await harness.room(*make_voters()).run()
    assert refused.value.status == 409


async def test_twins_are_woken_once_for_a_pass_and_not_for_a_vote() -> None:
    harness = RoomHarness(make_config(PEOPLE, {"issues": FILMS, "wait_for_people": True}))
    activate = AsyncMock()
    await harness.room(*make_voters(), activate_twin=activate).run()
    await harness.submit(harness.paper.parse_vote("ana", "a", {}))
    await harness.room(*make_voters(), activate_twin=activate).run()
    assert [call.args[0] for call in activate.await_args_list] == list(PEOPLE)
