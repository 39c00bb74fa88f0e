"""The summary that a room stores with every result."""

import pytest

from negotiation.commands import CastVote, Command
from negotiation.summary import summarise_room
from parley.rooms.submissions import CloseRequested, Reopened, RoomCancelled
from parley.rooms.summary import Summary
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_config, make_list

REFUSALS = [CastVote(person, scores={"up": 0, "heat": 0}) for person in ("ana", "ben")]


def open_room(*options: str, **terms: object) -> RoomHarness:
    return RoomHarness(
        make_config(
            ["ana", "ben"], {"wait_for_people": True, "expected": 3, "lists": [make_list("film", *options)], **terms}
        )
    )


async def count(room: RoomHarness, ana: ScriptedTwin) -> Summary:
    await room.room(ana, ScriptedTwin("ben", ana.likes)).run()
    stored = (await room.history()).current.result_event
    assert stored
    assert stored.event.summary
    return stored.event.summary


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        ([CastVote("ana", "up"), CloseRequested()], [("open", "up"), ("closed", "up")]),
        (
            [*REFUSALS, CloseRequested(), Reopened(), RoomCancelled()],
            [("open", "up"), ("open", None), ("closed", None), ("open", None), ("cancelled", None)],
        ),
    ],
)
async def test_it_equals_what_the_events_give_after_each_result(
    steps: list[Command], expected: list[tuple[str, str | None]]
) -> None:
    room = open_room("up", "heat")
    statuses = []
    # A summary is written before its closing gets its exact time, from which `over_at` follows.
    exclude = {"version": True, "over_at": True, "closing": {"at"}}
    for submission in steps:
        await room.submit(submission)
        stored = await count(room, ScriptedTwin("ana", {"up": 5, "heat": 1}))
        assert stored.model_dump(exclude=exclude) == summarise_room(await room.history()).model_dump(exclude=exclude)
        statuses.append((stored.status, stored.winner))
    assert statuses == expected


async def test_it_has_no_words_of_a_twin_until_its_option_is_adopted() -> None:
    room = open_room()
    ana = ScriptedTwin("ana", {"zardoz": 5}, says="MARKER", note="MARKER", proposes={"film": ["zardoz"]})
    leading = await count(room, ana)
    assert leading.outcome == "decided"
    assert "zardoz" not in leading.model_dump_json()
    await room.submit(CloseRequested())
    adopted = await count(room, ana)
    assert adopted.winner == "zardoz"
    assert "MARKER" not in f"{leading}{adopted}"


async def test_that_of_an_open_secret_poll_does_not_depend_on_the_ballots() -> None:
    first = await count(open_room("up", "heat", secret=True), ScriptedTwin("ana", {"up": 5, "heat": 1}))
    second = await count(open_room("up", "heat", secret=True), ScriptedTwin("ana", {"up": 1, "heat": 5}))
    assert first == second
    assert first.outcome is None
