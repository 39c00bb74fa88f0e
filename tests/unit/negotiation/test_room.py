"""The phases of a room, and its timeouts."""

import asyncio
from contextlib import suppress
from datetime import timedelta

from parley.rooms.question import RoomQuestion
from parley.rooms.results import Result
from parley.rooms.verdicts import DraftToJudge, ResponseToDraft
from tests.fakes.room_people import OPENED_AT, RoomHarness, ScriptedTwin, decide, make_config, make_list
from tests.unit.negotiation.film_night import FILMS, PEOPLE, films, make_voters


def get_winner(result: Result) -> str | None:
    return None if result.winner is None else result.winner.label


async def test_phases_run_in_order() -> None:
    harness = RoomHarness(films())
    assert get_winner(await harness.room(*make_voters()).run()) == "a"
    assert await harness.steps() == [
        "opened",
        *(f"position of {person}" for person in PEOPLE),
        *(f"verdicts of {person}" for person in PEOPLE),
        "result",
    ]


async def test_timestamps_increase_with_fixed_clock() -> None:
    harness = RoomHarness(films())
    await harness.room(*make_voters()).run()
    times = [event.occurred_at for event in await harness.events()]
    assert times == [OPENED_AT + timedelta(milliseconds=n) for n in range(len(times))]


async def test_twins_fill_open_lists() -> None:
    harness = RoomHarness(make_config(PEOPLE, {"lists": [make_list("film")]}))
    people = [
        ScriptedTwin("ana", {"x": 5, "y": 4}, proposes={"film": ["x"]}),
        ScriptedTwin("ben", {"x": 3, "y": 4}, proposes={"film": ["y"]}),
        ScriptedTwin("cara", {"x": 1, "y": 4}, proposes={"film": ["x", "y"]}),
    ]
    result = await harness.room(*people).run()
    assert get_winner(result) == "y"


async def test_a_twin_sees_no_other_verdicts() -> None:
    """What a twin is given before it votes: the question and the options, the same for all, in one order."""
    seen: list[tuple[object, ...]] = []

    class RecordingParticipant(ScriptedTwin):
        async def judge(self, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
            seen.append((question, draft))
            return await super().judge(question, draft)

    await decide(films(), *(RecordingParticipant(who, {"a": 5.0}) for who in PEOPLE))
    assert len(seen) == 3
    assert seen[0] == seen[1] == seen[2]


async def test_timeout_is_an_absence() -> None:
    people = make_voters()
    people[2].hangs_in = frozenset({"position", "judge"})
    result = await decide(films(answer_s=0.05), *people)
    assert result.outcome == "decided"
    assert [(check.kind, check.person) for check in result.pending] == [("absent", "cara")]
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
    result = await decide(make_config(PEOPLE, {"lists": FILMS, "deadline_s": 1e-9}), *people)
    assert result.outcome == "no_quorum"
    assert all(person.asked == [] for person in people)


async def test_a_participant_without_a_twin_is_absent() -> None:
    result = await decide(films(), *make_voters()[:2])
    assert result.outcome == "decided"
    assert [(check.kind, check.person) for check in result.pending] == [("absent", "cara")]


async def test_single_twin_gets_its_favourite() -> None:
    ana = ScriptedTwin("ana", {"a": 1, "b": 5, "c": 0})
    result = await decide(films(("ana",)), ana)
    assert (result.outcome, get_winner(result)) == ("decided", "b")


async def test_a_twin_that_knows_nothing_is_present() -> None:
    result = await decide(films(), *make_voters()[:2], ScriptedTwin("cara"))
    assert (get_winner(result), result.tally.present) == ("a", 3)


async def test_no_proposals_gives_no_options() -> None:
    config = make_config(PEOPLE, {"lists": [make_list("place")]})
    people = [ScriptedTwin(who) for who in PEOPLE]
    result = await decide(config, *people)
    assert result.outcome == "no_options"


async def test_only_option_vetoed_gives_all_vetoed() -> None:
    config = make_config(PEOPLE, {"lists": [make_list("film", "a")]})
    people = [
        ScriptedTwin("ana", rules_out=frozenset({"a"})),
        ScriptedTwin("ben", {"a": 5}),
        ScriptedTwin("cara", {"a": 5}),
    ]
    result = await decide(config, *people)
    assert result.outcome == "all_vetoed"
