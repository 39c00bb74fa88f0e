"""Invariants of a room in every mode, with crashes and votes between any two events."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from typing import Any, get_args

from hypothesis import example, given, settings
from hypothesis import strategies as st
from pydantic_core import to_json

from negotiation.shared.state import RoomHistory
from parley.events.room import RoundFailed, Submitted
from parley.journal import NewEvent, StoredEvent, select
from parley.records import Fence
from parley.rooms.config import Mode
from tests.fakes.room_people import RoomHarness, ScriptedTwin, issue, make_config, view_openly

NAMES = ("ana", "ben", "cara")
CANDIDATES = st.sampled_from(NAMES[:2])  # named as people, so that they serve an assignment too
PHASES = st.sampled_from(["position", "ballot", "reply"])
PEOPLE = st.tuples(
    *(
        st.builds(
            ScriptedTwin,
            st.just(name),
            likes=st.dictionaries(CANDIDATES, st.sampled_from([0.0, 4.0, 5.0])),
            rules_out=st.frozensets(CANDIDATES, max_size=1),
            unsure_of=st.frozensets(CANDIDATES, max_size=1),
            fails_in=st.frozensets(PHASES, max_size=2),
        )
        for name in NAMES
    )
)
TERMS = st.fixed_dictionaries(
    {
        "mode": st.sampled_from(get_args(Mode)),
        "wait_for_people": st.booleans(),
    }
)
INCIDENTS = st.dictionaries(st.integers(2, 30), st.none() | st.tuples(CANDIDATES, CANDIDATES), max_size=4)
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
            await harness.submit(harness.paper.parse_vote(*vote, {}))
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
@given(PEOPLE, TERMS, INCIDENTS, st.sampled_from(["choice", "subset", "assignment", "day"]))
def test_invariants_hold_on_every_path(
    people: Sequence[ScriptedTwin], terms: dict[str, Any], incidents: dict[int, tuple[str, str] | None], kind: str
) -> None:
    request = terms | {"issues": [issue("it", *NAMES[:2]).model_dump() | {"kind": kind}]}
    harness = RoomHarness(make_config([person.person for person in people], request))
    events = asyncio.run(run_with_incidents(harness, people, dict(incidents)))
    assert_result_includes_all_votes(events)
    assert_ballots_counted_once(events)
    assert_ballots_stay_sealed(events)


def assert_result_includes_all_votes(events: Sequence[StoredEvent]) -> None:
    state = view_openly(events).build_state()
    assert state.phase == "done"
    assert state.result is not None
    assert state.record.headline
    assert (state.result.winner is not None) == (state.result.outcome in ("decided", "decided_by_few", "tied"))
    assert not select(events, RoundFailed)
    voters = {stored.event.submission.person for stored in select(events, Submitted)}
    ballots = [
        ballot for name in state.people.participants if (ballot := view_openly(events, name).build_state().you.ballot)
    ]
    assert {ballot.person for ballot in ballots if ballot.own} == (voters if state.options else set())


def assert_ballots_counted_once(events: Sequence[StoredEvent]) -> None:
    for record in RoomHistory(events).completed_rounds:
        assert record.result.tally.present == len(record.counted)
        for ballot in record.counted.values():
            assert sorted(rating.option for rating in ballot.ratings) == sorted(option.id for option in record.options)


def assert_ballots_stay_sealed(events: Sequence[StoredEvent]) -> None:
    for event in events:
        view = view_openly(events[: event.version])
        assert not view.build_state().you.ballot
        assert isinstance(event.event, Submitted) or '"score"' not in to_json(view.publish_event(event)).decode()
