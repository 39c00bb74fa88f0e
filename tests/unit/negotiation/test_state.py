"""A room's state follows from the content and the order of its events."""

from copy import replace

from negotiation.commands import CastVote
from offline.questions.parser import OfflineQuestionParser
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_config, make_list, view_openly


async def test_keys_carry_no_state_and_name_nobody() -> None:
    harness = RoomHarness(make_config(["ana", "ben"], {"lists": [make_list("film", "a", "b")], "expected": 2}))
    twins = ScriptedTwin("ana", {"a": 5}), ScriptedTwin("ben", {"b": 4})
    await harness.room(*twins).run()
    await harness.submit(CastVote("ana", "b"))
    await harness.room(*twins).run()
    events = await harness.events()
    assert not any("ana" in event.key for event in events)
    renamed = [replace(event, key=str(event.version)) for event in events]
    assert view_openly(renamed).build_state() == view_openly(events).build_state()


async def test_a_proposed_option_is_stored_with_its_facts() -> None:
    harness = RoomHarness(make_config(["ana", "ben"], {"lists": [make_list("film")]}))
    proposer = ScriptedTwin("ana", proposes={"film": ["Alien for €12"]})
    await harness.room(proposer, ScriptedTwin("ben"), parser=OfflineQuestionParser()).run()
    history = await harness.history()
    [option] = history.build_question(history.current).options
    assert [cost.price.amount for cost in option.facts.costs] == [12]
