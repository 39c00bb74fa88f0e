"""A room's state follows from the content and the order of its events."""

from negotiation.shared.state import RoomHistory
from parley.events.room import CandidatesParsed
from parley.journal import select
from parley.options import Candidate
from tests.fakes.room_people import RoomHarness, ScriptedTwin, issue, make_config, view_openly


async def test_keys_carry_no_state_and_name_nobody() -> None:
    harness = RoomHarness(make_config(["ana", "ben"], {"issues": [issue("film", "a", "b")]}))
    twins = ScriptedTwin("ana", {"a": 5}), ScriptedTwin("ben", {"b": 4})
    await harness.room(*twins).run()
    await harness.submit(harness.paper.parse_vote("ana", "b", {}))
    await harness.room(*twins).run()
    events = await harness.events()
    assert not any("ana" in event.key for event in events)
    renamed = [event.replace(key=str(event.version)) for event in events]
    assert view_openly(renamed).build_state() == view_openly(events).build_state()


async def test_a_proposed_candidate_is_parsed_once_and_not_when_the_room_is_read() -> None:
    harness = RoomHarness(make_config(["ana", "ben"], {"question": "Which film should we see?"}))
    proposer = ScriptedTwin("ana", {"x": 5}, proposes={"film": (Candidate(id="x", label="Alien for €12"),)})
    await harness.room(proposer, ScriptedTwin("ben", {"x": 4})).run()
    events = await harness.events()
    [parsed] = select(events, CandidatesParsed)
    for version, has_price in ((parsed.version - 1, False), (parsed.version, True)):
        history = RoomHistory(events[:version])
        candidate = history.build_proposal(history.current).find_candidate("film", "x")
        assert candidate
        assert bool(candidate.attributes.prices) == has_price
