"""The phases of a room, and its timeouts."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from datetime import timedelta

from parley.options import Candidate
from parley.rooms.ballots import Ballot, Rating
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Result
from tests.fakes.room_people import OPENED_AT, RoomHarness, ScriptedTwin, decide, issue, make_candidates, make_config
from tests.unit.negotiation.film_night import FILMS, PEOPLE, films, make_voters


def get_winner(result: Result) -> str | None:
    return None if result.winner is None else result.winner.label


async def test_phases_run_in_order() -> None:
    harness = RoomHarness(films())
    assert get_winner(await harness.room(*make_voters()).run()) == "a"
    assert await harness.steps() == [
        "opened",
        *(f"position of {person}" for person in PEOPLE),
        *(f"ballot of {person}" for person in PEOPLE),
        "pool",
        *(f"counted of {person}" for person in PEOPLE),
        "result",
    ]


async def test_timestamps_increase_with_fixed_clock() -> None:
    harness = RoomHarness(films())
    await harness.room(*make_voters()).run()
    times = [event.occurred_at for event in await harness.events()]
    assert times == [OPENED_AT + timedelta(milliseconds=n) for n in range(len(times))]


async def test_twins_fill_open_issues() -> None:
    harness = RoomHarness(make_config(PEOPLE, {"question": "Which film should we see?"}))
    people = [
        ScriptedTwin("ana", {"x": 5, "y": 4}, proposes={"film": make_candidates("x")}),
        ScriptedTwin("ben", {"x": 3, "y": 4}, proposes={"film": make_candidates("y")}),
        ScriptedTwin("cara", {"x": 1, "y": 4}, proposes={"film": make_candidates("x", "y")}),
    ]
    result = await harness.room(*people).run()
    assert get_winner(result) == "y"


async def test_proposed_days_are_normalised_and_filtered() -> None:
    config = make_config(PEOPLE, {"question": "On which day in June should we meet?"}, timezone="Europe/Berlin")
    forged = Candidate(id="2026-06-13", label="my birthday", start=OPENED_AT, end=OPENED_AT + timedelta(hours=1))
    late = Candidate(id="2026-07-13", label="too late")
    people = [ScriptedTwin(who, {"2026-06-13": 5}, proposes={"day": (forged, late)}) for who in PEOPLE]
    winner = (await decide(config, *people)).winner
    assert winner is not None
    (day,) = winner.choices[0].candidates
    assert (day.id, day.label) == ("2026-06-13", "Saturday 13 June 2026")
    assert day.start is not None
    assert day.start.isoformat() == "2026-06-13T00:00:00+02:00"


async def test_sealed_vote_sees_no_other_ballots() -> None:
    """What a twin is given before it votes: the proposal and the options, the same for all, in one order."""
    seen: list[tuple[object, ...]] = []

    class RecordingParticipant(ScriptedTwin):
        async def cast_ballot(self, question: RoomQuestion, lines: Sequence[str] = ()) -> Ballot:
            seen.append((question, lines))
            return await super().cast_ballot(question, lines)

    await decide(films(), *(RecordingParticipant(who, {"a": 5.0}) for who in PEOPLE))
    assert len(seen) == 3
    assert seen[0] == seen[1] == seen[2]


async def test_timeout_is_an_absence() -> None:
    people = make_voters()
    people[2].hangs_in = frozenset({"position", "ballot"})
    result = await decide(films(answer_s=0.05), *people)
    assert result.outcome == "decided"
    [absence] = result.tally.absences
    assert absence.person == "cara"
    assert "no answer within" in absence.reason
    assert result.tally.present == 2


async def test_uncancellable_call_does_not_block() -> None:
    released = asyncio.Event()

    class Stubborn(ScriptedTwin):
        async def _enter(self, what: str) -> None:
            while not released.is_set():
                with suppress(asyncio.CancelledError):
                    await released.wait()

    assert (await decide(films(answer_s=0.01), *make_voters()[:2], Stubborn("cara"))).tally.present == 2
    released.set()


async def test_nobody_is_called_after_deadline() -> None:
    people = make_voters()
    result = await decide(make_config(PEOPLE, {"issues": FILMS, "deadline_s": 1e-9}), *people)
    assert result.outcome == "no_quorum"
    assert all(person.asked == [] for person in people)
    assert {absence.reason for absence in result.tally.absences} == {"the room's deadline had passed"}


async def test_a_participant_without_a_twin_is_absent() -> None:
    result = await decide(films(), *make_voters()[:2])
    assert result.outcome == "decided"
    assert {(absence.person, absence.reason) for absence in result.tally.absences} == {
        ("cara", "cara has no twin here")
    }


async def test_single_twin_gets_its_favourite() -> None:
    ana = ScriptedTwin("ana", {"a": 1, "b": 5, "c": 0})
    result = await decide(films(("ana",)), ana)
    assert (result.outcome, get_winner(result)) == ("decided", "b")
    assert "reply" not in ana.asked


async def test_blank_twin_is_reported() -> None:
    class Blank(ScriptedTwin):
        def _rating(self, about: str, candidates: Sequence[Candidate]) -> Rating:
            return Rating(option=about, score=2.5, confidence=0.5, basis="unknown")

    result = await decide(films(), *make_voters()[:2], Blank("cara"))
    assert get_winner(result) == "a"
    assert result.tally.present == 3


async def test_no_proposals_gives_no_candidates() -> None:
    config = make_config(PEOPLE, {"question": "Where should we go on vacation?"})
    people = [ScriptedTwin(who) for who in PEOPLE]
    result = await decide(config, *people)
    assert result.outcome == "no_candidates"


async def test_only_option_vetoed_gives_all_vetoed() -> None:
    config = make_config(PEOPLE, {"issues": [issue("film", "a").model_dump()]})
    people = [
        ScriptedTwin("ana", rules_out=frozenset({"a"})),
        ScriptedTwin("ben", {"a": 5}),
        ScriptedTwin("cara", {"a": 5}),
    ]
    result = await decide(config, *people)
    assert result.outcome == "all_vetoed"
