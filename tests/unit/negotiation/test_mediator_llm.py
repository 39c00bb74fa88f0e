"""What the LLM mediator sends, and how its scripted answers are read."""

import json
from collections.abc import AsyncGenerator, Sequence
from dataclasses import dataclass, field, replace

import pytest

from negotiation.debate.mediator import Briefing
from negotiation.debate.mediator_llm import LlmMediator
from parley.context import ProjectBriefing
from parley.errors import LlmUnusable
from parley.ports import ChatMessage
from parley.records import Value
from parley.rooms.debate import Source
from tests.fakes.debaters import make_proposal
from tests.fakes.room_people import OPENED_AT, make_config

DINNER = {"name": "dinner", "options": ["pizza", "sushi"]}
QUESTION = make_config(["ana", "ben"], {"lists": [DINNER]}, timezone="Europe/Rome").question
BRIEFING = Briefing(QUESTION, OPENED_AT)
PIZZA = {"headline": "We have pizza.", "decision": "- At Luigi"}


@dataclass
class Repeating:
    """A model that always gives one scripted answer."""

    answer: dict[str, object]
    requests: list[Sequence[ChatMessage]] = field(default_factory=list[Sequence[ChatMessage]])

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        self.requests.append(messages)
        return json.dumps(self.answer)

    def stream(self, messages: Sequence[ChatMessage]) -> AsyncGenerator[str]:
        raise NotImplementedError


async def test_open_and_confidential_entries_are_told_apart():
    model = Repeating(PIZZA)
    note = [Source(id="1", text="Has an oven", is_open=True), Source(id="2", text="At most 10 euros")]
    await LlmMediator(model).propose(replace(BRIEFING, notes={"ana": note}, confided={"ben": ["No fish"]}))

    data = json.loads(model.requests[0][1].content)
    assert data["told_openly"] == {"Ana": ["Has an oven"]}
    assert data["in_confidence"] == {"Ana": ["At most 10 euros"], "Ben": ["No fish"]}


async def test_facts_are_read_in_the_rooms_zone_and_by_name():
    facts = {
        "meetings": [{"label": "Dinner", "start": "2026-06-05T19:00", "end": "2026-06-05T21:00"}],
        "costs": [{"label": "Club", "amount": 24, "currency": "EUR", "per": "month", "members": ["ana"]}],
        "tasks": [{"label": "Book", "owner": "Ben", "last_day": "2026-06-03"}],
    }
    move = await LlmMediator(Repeating(PIZZA | {"facts": facts, "picks": ["Pizza", "soup"]})).propose(BRIEFING)

    assert move.proposal
    assert move.proposal.picks == ("pizza",)
    assert move.proposal.resolution.facts.meetings[0].start.isoformat() == "2026-06-05T19:00:00+02:00"
    assert QUESTION.list_lines(move.proposal.resolution)[3:] == [
        "Club: 24 EUR per month, for Ana",
        "Book: Ben, 1 Jun to 3 Jun 2026",
    ]


@pytest.mark.parametrize("kept", [{"keeps_decision": True}, PIZZA | {"keeps_decision": True}])
async def test_a_kept_decision_keeps_its_explanation_but_for_the_dissent(kept: dict[str, object]):
    standing = make_proposal("We have pizza.", "- At Luigi", "It is near.")
    answer = kept | {"explanation": "Ben pays the deposit.", "dissent": "Ana disagrees."}
    move = await LlmMediator(Repeating(answer)).propose(replace(BRIEFING, standing=standing))

    assert move.proposal == standing.replace(dissent="Ana disagrees.")


async def test_a_decision_that_is_both_kept_and_changed_goes_back_for_repair():
    model = Repeating(PIZZA | {"keeps_decision": True})
    with pytest.raises(LlmUnusable):
        await LlmMediator(model).propose(replace(BRIEFING, standing=make_proposal("We have sushi.")))

    assert "keeps_decision" in model.requests[1][-1].content


def write_dinner(decision: str, start: str = "2026-06-05T19:00", amount: float = 12.5) -> Repeating:
    """Return a model whose facts are a dinner on a Friday."""
    meeting = {"label": "Dinner", "start": start, "end": "2026-06-05T23:00"}
    cost = {"label": "Menu", "amount": amount, "currency": "EUR", "per": "person"}
    return Repeating(PIZZA | {"decision": decision, "facts": {"meetings": [meeting], "costs": [cost]}})


@pytest.mark.parametrize(
    ("model", "complaint"),
    [
        (write_dinner("We meet at 20:00."), "Friday 5 June at 19:00"),
        (write_dinner("We meet at 7 am."), "Friday 5 June at 19:00"),
        (write_dinner("Wir treffen uns um 18 Uhr."), "Friday 5 June at 19:00"),
        (write_dinner("We meet on Sunday at 19:00."), "Friday 5 June at 19:00"),
        (write_dinner("We meet at 19:00.", "2026-06-05T17:00:00Z"), "Friday 5 June at 17:00"),
        (write_dinner("We meet at 19:00.", "2026-06-05T19:00:00+01:00"), "Friday 5 June at 20:00"),
        (write_dinner("We meet on Friday 12 June."), "Friday 5 June at 19:00"),
        (write_dinner("We meet from 17:00 to 19:00."), "Friday 5 June at 19:00"),
        (write_dinner("We meet at 07:00."), "Friday 5 June at 19:00"),
        (write_dinner("It costs €60 each."), "12.5"),
        (write_dinner("On 5 June, it costs €60 each.", amount=5), "costs 5"),
        (write_dinner("It costs 12.50 euros each.", amount=60), "60"),
    ],
)
async def test_a_text_that_contradicts_its_facts_goes_back_for_repair(model: Repeating, complaint: str):
    with pytest.raises(LlmUnusable):
        await LlmMediator(model).propose(BRIEFING)

    assert complaint in model.requests[1][-1].content


@pytest.mark.parametrize(
    "model",
    [
        write_dinner("We meet at Luigi, at seven."),
        write_dinner("Friday, 7:00 to 11:00, for €12.50. Book by Wednesday."),
        write_dinner("Friday from 7 to 11 p.m., for €12.50 each or €25 for two."),
        write_dinner("Freitagabend von 19 bis 23 Uhr, für 12,50 €."),
        write_dinner("Am 5. Juni um 19:00 am Bahnhof, für CHF 1'200.", amount=1200),
        write_dinner("June 5th at 7\u00a0pm, at TGI Fridays. Book by June 3."),
        write_dinner("Le montage est à 19h."),
        write_dinner("Vendredi à 19h00, pour 1 200 €.", amount=1200),
        write_dinner("Friday at 19:00, for $1,200.", "2026-06-05T19:00:00Z", 1200),
    ],
)
async def test_a_text_that_agrees_with_its_facts_is_taken_at_once(model: Repeating):
    move = await LlmMediator(model).propose(BRIEFING)

    assert move.proposal
    assert move.proposal.resolution.facts.meetings[0].start.isoformat() == "2026-06-05T19:00:00+02:00"


async def test_a_decision_of_absent_members_is_not_replaced():
    project = ProjectBriefing(decisions={"ours": "Sushi", "theirs": "No dinners"}, protected=("theirs",))
    move = await LlmMediator(Repeating(PIZZA | {"replaces": [1, 2]})).propose(replace(BRIEFING, project=project))

    assert move.proposal
    assert move.proposal.replaces == ("ours",)


async def test_only_those_who_may_be_asked_get_one_question():
    asked = [{"member": name, "text": text} for name, text in [("Ana", "A?"), ("Ana", "B?"), ("Ben", "C?")]]
    move = await LlmMediator(Repeating(PIZZA | {"ask_people": asked})).propose(replace(BRIEFING, may_ask=["ana"]))

    assert [(question.person, question.text) for question in move.to_people] == [("ana", "A?")]


@pytest.mark.parametrize(
    ("answer", "complaint"),
    [
        ({"ask_people": [{"member": "Ana", "text": "Can you?"}]}, "propose now"),
        ({"ask_twins": [{"text": "Who cooks?"}]}, "propose now"),
        (PIZZA | {"ask_people": [{"member": "Ana", "text": "word " * 60}]}, "at most 59 words"),
        (PIZZA | {"facts": {"tasks": [{"label": "Book", "owner": "Zoe"}]}}, "'Zoe' is not among"),
        (
            PIZZA | {"facts": {"meetings": [{"label": "X", "start": "2026-01-01T10:00", "end": "2026-01-01T11:00"}]}},
            "not past",
        ),
    ],
)
async def test_a_wrong_answer_is_sent_back_with_what_to_correct(answer: dict[str, object], complaint: str):
    model = Repeating(answer)
    with pytest.raises(LlmUnusable):
        await LlmMediator(model).propose(replace(BRIEFING, may_ask=["ana"]))

    assert complaint in model.requests[1][-1].content
