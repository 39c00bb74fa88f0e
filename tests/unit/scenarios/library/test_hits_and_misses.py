"""A twin counts how often it was right about its person, and learns from the reason for a miss."""

import pytest

from parley import Room, Twin
from parley.testing import Call, Move, Scenario, ScriptedLlm
from tests.unit.wording import Containing

QUESTION = "What shall we eat on the zqxday?"


@pytest.fixture
def ana(llm: ScriptedLlm) -> Twin:
    llm.play(Scenario(moves=[Move("Pizza at the harbour")]))
    return Twin("Ana", "I love pizza.")


@pytest.fixture
def ben(llm: ScriptedLlm) -> Twin:
    return Twin("Ben", "I hate pizza.")


def count(twin: Twin) -> tuple[int, int]:
    return twin.faithfulness.hits, twin.faithfulness.predictions


def test_an_answer_counts_at_once_and_only_the_first_to_a_proposal(ana: Twin, ben: Twin) -> None:
    room = Room(QUESTION, [ana, ben])
    assert count(ana) == (0, 0)

    room.agree(ben)
    [miss] = ben.faithfulness.misses
    assert (miss.question, miss.text) == (QUESTION, Containing("to object", "agreed"))

    room.object(ben, "On second thoughts, no.")
    room.agree(ana)
    assert (count(ana), count(ben)) == ((1, 1), (0, 1))


@pytest.mark.parametrize("rating", [None, 2.5])
def test_an_unknown_or_neutral_verdict_is_no_prediction(
    llm: ScriptedLlm, ana: Twin, ben: Twin, rating: float | None
) -> None:
    def judge(call: Call) -> object:
        return {
            "judgements": [{"options": [1], "rating": rating, "supporting": [*call.data["evidence"]]}],
            "struck": [],
        }

    llm.play(Scenario(moves=[Move("Pizza at the harbour")], answers={"Judgements": judge}))
    room = Room(QUESTION, [ana, ben])
    assert room.decision.verdicts["Ana"].rating == rating
    room.agree(ana)
    assert count(ana) == (0, 0)


def test_the_reason_for_a_miss_shapes_the_position_and_the_verdict_in_a_later_room(
    llm: ScriptedLlm, ana: Twin, ben: Twin
) -> None:
    Room(QUESTION, [ana, ben]).object(ana, "Not there.", private=True)
    assert [miss.text for miss in ana.faithfulness.misses] == [Containing("to agree", "objected")]

    answer = ana.ask("I hate the harbour.")
    assert "harbour" in " ".join(receipt.text for receipt in answer.receipts)
    [extraction] = [call for call in llm.calls if "I hate the harbour." in call.texts]
    assert "zqxday" not in extraction.prompt

    llm.play(Scenario(moves=[Move("A walk at the harbour")]))
    later = Room("Where shall we walk?", [ana, ben]).decision
    assert any(line.startswith("Ana's twin:") and "I hate the harbour." in line for line in later.debate.splitlines())
    assert later.verdicts["Ana"].rating == 1


def test_votes_and_recommendations_share_the_record_which_is_saved(ana: Twin, ben: Twin) -> None:
    Room(QUESTION, [ana, ben], options=["Pizza", "Soup"], mode="poll").vote(ana, "Pizza")
    ana.recommend("Lunch?", ["Pizza", "Salad"]).choose("Salad")

    loaded = Twin.load(ana.snapshot())
    assert count(loaded) == (1, 2)
    assert [miss.question for miss in loaded.faithfulness.misses] == ["Lunch?"]
