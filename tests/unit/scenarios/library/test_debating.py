"""A debate in the library, with a scripted LLM."""

import pytest

from parley import Room, Twin, decide
from parley.rooms.outcomes import Question
from parley.testing import Move, Scenario, ScriptedLlm

QUESTION = "Pizza or sushi?"
PERMISSION = "I have a voucher."
ASKS_FIRST = [
    Move(ask_people={"Ana": ("May I tell them?", PERMISSION)}),
    Move("Sushi, on the voucher", when="(see the debate)", picks=["Sushi"]),
]


@pytest.fixture
def twins(llm: ScriptedLlm) -> list[Twin]:
    return [Twin("Ana", "I love pizza."), Twin("Ben", "I am allergic to peanuts.")]


def test_a_decision_has_the_proposal_and_the_verdicts(llm: ScriptedLlm, twins: list[Twin]):
    llm.play(Scenario(moves=[Move("Pizza at Luigi's", picks=["Pizza"], ask_people={"Ana": "Really?"})]))
    decision = decide(QUESTION, twins, context="It is Ana's birthday.")

    assert decision.winner == "Pizza at Luigi's"
    assert [pick.lower() for pick in decision.picks] == ["pizza"]
    assert {name: verdict.rating for name, verdict in decision.verdicts.items()} == {"Ana": 5, "Ben": 4}
    assert "Ana's twin: I love pizza." in decision.debate
    assert "Nobody agreed" in decision.record
    assert "Ana's birthday" in llm.list_prompts("MediatorText")[0]
    assert not llm.has_seen("Really?")


def test_a_room_prints_all_facts_and_closes_only_on_what_you_could_read(llm: ScriptedLlm, twins: list[Twin]):
    pizza = Move("Pizza", facts={"tasks": [{"label": "Fetch it", "owner": "Ben", "hours": 1}]})
    llm.play(Scenario(moves=[pizza, Move("Sushi", when="gluten")]))
    room = Room(QUESTION, twins)
    assert "Fetch it: Ben, 1 h" in repr(room)

    twins[0].ask("I am allergic to gluten.")
    with pytest.raises(ValueError, match="proposal has changed"):
        room.close()
    assert room.close().winner == "Sushi"


def test_a_poll_has_no_mediator_and_a_debate_needs_an_llm(
    llm: ScriptedLlm, twins: list[Twin], monkeypatch: pytest.MonkeyPatch
):
    decision = decide(QUESTION, twins, mode="poll")
    assert decision.proposal is None
    assert decision.ratings["Ana"][decision.winner or ""] == 4.5
    assert llm.list_prompts("MediatorText") == []

    monkeypatch.delenv("OPENAI_API_KEY")
    with pytest.raises(ValueError, match="Without an LLM"):
        decide(QUESTION, [Twin("Cleo")], mode="debate")


def test_a_callback_answers_a_private_question(llm: ScriptedLlm, twins: list[Twin]):
    llm.play(Scenario(moves=ASKS_FIRST))
    asked = []

    def ask(twin: Twin, question: Question) -> str:
        asked.append((twin.profile.current[0].wording, question.sentence))  # A callback may use its twin.
        return "Tell them"

    assert decide(QUESTION, twins, ask=ask).winner == "Sushi, on the voucher"
    assert asked == [("I love pizza.", PERMISSION)]


def test_without_an_answer_the_mediator_proposes_anyway(llm: ScriptedLlm, twins: list[Twin]):
    llm.play(Scenario(moves=ASKS_FIRST))
    asked = []
    decision = decide(QUESTION, twins, ask=lambda twin, _: asked.append(twin.name))
    assert asked == ["Ana"]
    assert [pick.lower() for pick in decision.picks] == ["pizza"]
    assert PERMISSION not in repr(decision)


def test_a_room_waits_for_an_answer_until_the_organiser_has_it_propose(llm: ScriptedLlm, twins: list[Twin]):
    llm.play(Scenario(moves=ASKS_FIRST))
    ana, ben = twins
    room = Room(QUESTION, twins)
    assert room.proposal is None
    assert room.list_questions(ben) == []

    room.propose_now()
    assert room.proposal
    room.answer(room.list_questions(ana)[0], PERMISSION, tell_group=True)
    assert room.proposal.headline == "Sushi, on the voucher"


def test_an_objection_brings_a_revision_to_which_everybody_has_to_agree_again(llm: ScriptedLlm, twins: list[Twin]):
    llm.play(Scenario(moves=[Move("Pizza at eight"), Move("Pizza at six", when="Eight is too late")]))
    ana, ben = twins
    room = Room(QUESTION, twins)
    room.agree(ana)
    assert room.waiting_for == [ben]

    room.object(ben, "Eight is too late.", private=True)
    assert room.proposal
    assert "Pizza at six" in room.decision.card.changes[0]
    assert room.waiting_for == [ana, ben]
    assert "too late" not in repr(room)

    room.agree(ana)
    room.leave_to_twin(ben)
    assert (room.is_open, room.decision.winner) == (False, "Pizza at six")


def test_a_veto_leaves_the_room_undecided(twins: list[Twin]):
    room = Room(QUESTION, twins)
    room.object(twins[1], "Not this week.", veto=True)
    assert room.close().winner is None


def test_a_plan_is_revised_and_put_to_the_people(twins: list[Twin]):
    room = Room("Friday", twins, plan="- Peanut stew\n- Bowling")
    assert [line.text for line in room.decision.impossible] == ["- Peanut stew"]

    room.revise("- Soup\n- Bowling")
    assert room.decision.impossible == ()
    with pytest.raises(ValueError, match="not been put"):
        room.agree(twins[0])

    room.put_to_people()
    for twin in twins:
        room.agree(twin)
    assert (room.is_open, room.decision.winner) == (False, "Friday")


def test_a_twin_has_time_to_wait_for_the_llm(llm: ScriptedLlm, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setenv("PARLEY_ROOM__ANSWER_S", "0.000001")
    llm.play(Scenario(moves=[Move("Pizza")]))
    decision = decide(QUESTION, [Twin("Ana", "I love pizza.")])

    assert decision.verdicts["Ana"].rating == 5


def test_a_key_in_a_plan_reaches_neither_the_llm_nor_the_record(llm: ScriptedLlm, twins: list[Twin]):
    key = "sk-proj-" + "Zq8x3Lm9Tt2Vb7Nc4Hd6Rf1K"
    room = Room(f"Mail with {key}", twins, context=f"We have {key}.", plan=f"- Use {key}")
    room.revise(f"- Still use {key}")
    assert "Still use \\[secret]" in room.decision.record
    assert (key in repr(room), [call for call in llm.calls if key in call.prompt]) == (False, [])


def test_a_room_prints_no_control_characters(twins: list[Twin]):
    room = Room(QUESTION, twins)
    room.comment(twins[0], "I can\x9b\u202e drive.")
    assert "I can drive." in repr(room)
