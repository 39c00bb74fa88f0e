"""Invariants of a poll of every kind, with crashes and votes between any two events."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from hypothesis import example, given, settings
from hypothesis import strategies as st
from pydantic_core import to_json

from negotiation.commands import CastVote
from negotiation.poll.state import Poll
from negotiation.room_state.state import RoomHistory
from parley.events.room import RoundFailed
from parley.journal import NewEvent, StoredEvent, select
from parley.records import Fence
from parley.rooms.submissions import Vote
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_config, make_list, make_time, view_openly

NAMES = ("ana", "ben", "cara")
LABELS = st.sampled_from(["a", "b"])
PHASES = st.sampled_from(["position", "judge"])
PEOPLE = st.tuples(
    *(
        st.builds(
            ScriptedTwin,
            st.just(name),
            likes=st.dictionaries(LABELS, st.sampled_from([0.0, 4.0, 5.0])),
            rules_out=st.frozensets(LABELS, max_size=1),
            unchecked=st.frozensets(LABELS, max_size=1),
            fails_in=st.frozensets(PHASES, max_size=2),
        )
        for name in NAMES
    )
)
TERMS = st.fixed_dictionaries(
    {
        "secret": st.booleans(),
        "wait_for_people": st.booleans(),
    }
)
LISTS = {
    "choice": make_list("it", "a", "b"),
    "best few": make_list("it", "a", "b", "c", picks=2),
    "tasks": make_list("it", "a", "b", kind="tasks"),
    "times": make_list("it", make_time("a", 240), make_time("b", 264), kind="times"),
}
INCIDENTS = st.dictionaries(st.integers(2, 30), st.none() | st.tuples(st.sampled_from(NAMES), LABELS), max_size=4)
"""After which event: a crash, or who votes for what."""


class Crash(BaseException):
    """Nothing in a room catches it, as nothing catches a kill."""


async def run_with_incidents(
    harness: RoomHarness, people: Sequence[ScriptedTwin], incidents: dict[int, tuple[str, str] | None]
) -> list[StoredEvent]:
    append = harness.journal.append
    dead = set[Fence]()

    async def append_with_incidents(
        events: Sequence[NewEvent], transaction_id: str, *, fence: Fence | None = None
    ) -> list[StoredEvent]:
        if fence in dead:
            raise Crash
        written = await append(events, transaction_id, fence=fence)
        if fence is not None and written[0].version in incidents:
            if (vote := incidents.pop(written[0].version)) is None:
                dead.add(fence)
                raise Crash
            await harness.submit(CastVote(*vote))
        return written

    harness.journal.append = append_with_incidents
    for _ in range(len(incidents) + 1):
        with suppress(Crash):
            await harness.room(*people).run()
    return await harness.events()


@settings(max_examples=60, deadline=None, derandomize=True)
@example(  # a twin votes although its position failed
    (ScriptedTwin("ana", fails_in=frozenset({"position"})), ScriptedTwin("ben"), ScriptedTwin("cara")),
    {},
    {},
    "choice",
)
@given(PEOPLE, TERMS, INCIDENTS, st.sampled_from(list(LISTS)))
def test_invariants_hold_on_every_path(
    people: Sequence[ScriptedTwin], terms: dict[str, Any], incidents: dict[int, tuple[str, str] | None], kind: str
) -> None:
    request = terms | {"lists": [LISTS[kind]]}
    harness = RoomHarness(make_config([person.person for person in people], request))
    events = asyncio.run(run_with_incidents(harness, people, dict(incidents)))
    assert_result_includes_all_votes(events)
    assert_verdicts_stay_sealed(events)


def assert_result_includes_all_votes(events: Sequence[StoredEvent]) -> None:
    history = RoomHistory(events)
    result = history.current.result
    assert history.is_up_to_date
    assert view_openly(events).build_state().record.headline
    assert bool(result.adopted) == (result.outcome in ("decided", "tied"))
    assert not select(events, RoundFailed)

    counted = Poll(history, history.current)
    voters = {vote.person for vote in history.get_submissions().select(Vote)}
    assert {name for name in NAMES if counted.get_answers(name).marks} == voters


def assert_verdicts_stay_sealed(events: Sequence[StoredEvent]) -> None:
    for event in events:
        view = view_openly(events[: event.version])
        shown = to_json([view.build_state(), view.publish_event(event)]).decode()
        assert not [cited for cited in ("no-a", "no-b", "ana-a", "ana-b") if cited in shown]
