"""Twins that settle small things, in the library. The LLM's answers are scripted."""

import pytest

from parley import Room, Twin, decide
from parley.settings import Settings
from parley.testing import Move, Scenario, ScriptedLlm

QUESTION = "What do we call the folder?"
RENAME = "We rename the folder."


@pytest.fixture
def twins(llm: ScriptedLlm) -> list[Twin]:
    llm.play(Scenario(moves=[Move(RENAME)], content={RENAME: 90}))
    return [Twin("Ana", "I love tidy code."), Twin("Ben", "I love hiking.")]


def test_it_is_off_at_first_and_an_open_room_follows_the_choice(twins: list[Twin]):
    ana, ben = twins
    room = Room(QUESTION, twins)
    assert (room.decision.settled, room.waiting_for) == ((), twins)

    ana.allow_settling()
    assert (room.decision.settled, room.waiting_for) == (("Ana",), [ben])
    ana.allow_settling(False)
    assert (room.decision.settled, room.waiting_for) == ((), twins)


def test_nobody_is_asked_what_all_twins_settle_also_after_saving(twins: list[Twin]):
    for twin in twins:
        twin.allow_settling()
    decision = decide(QUESTION, [Twin.load(twin.snapshot()) for twin in twins], ask=lambda *_: pytest.fail("asked"))
    assert (decision.winner, decision.settled) == (RENAME, ("Ana", "Ben"))
    assert "twins settled" in decision.record


def test_a_record_does_not_tell_that_only_some_twins_settled(twins: list[Twin]):
    ana, ben = twins
    ana.allow_settling()
    room = Room(QUESTION, twins)
    room.agree(ben)
    assert "1 of 2 agreed" in room.decision.record
    assert "settle" not in room.decision.record


def test_a_twin_counts_when_it_was_sure_before_it_may_settle_and_apart_from_guesses(twins: list[Twin]):
    ana, ben = twins
    room = Room(QUESTION, twins)
    room.agree(ana)
    room.object(ben, "My scripts use that name.")

    measured = [twin.faithfulness for twin in twins]
    assert [(found.proposals.sure, found.proposals.right, found.guesses) for found in measured] == [
        (1, 1, ()),
        (1, 0, ()),
    ]
    for percent, sure in (90, 1), (91, 0):
        copy = Twin.load(ana.snapshot(), settings=Settings(room={"sure_to_settle": percent}))
        assert copy.faithfulness.proposals.sure == sure


def test_it_takes_an_llm():
    with pytest.raises(ValueError, match="Without an LLM"):
        Twin("Ana").allow_settling()
