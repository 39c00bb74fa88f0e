"""What a debate promises its people, over HTTP with the scripted LLM: nobody is bound unread, and a "no" holds."""

from collections.abc import Iterator
from contextlib import closing
from itertools import count
from typing import Any

import pytest

from parley.testing import Call, Move, Scenario, ScriptedEndpoint
from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from tests.e2e.choir import Choir
from tests.e2e.server import ApiClient, assert_accepted

type Json = dict[str, Any]

MEMBERS = ("ana", "ben", "cem")
PEANUT = {"type": "allergy", "allergen": "peanut"}


def make_dinner(day: int, euros: int) -> Json:
    """Return the facts of a dinner in June 2026."""
    return {
        "meetings": [{"label": "Dinner", "start": f"2026-06-{day:02}T19:00", "end": f"2026-06-{day:02}T21:00"}],
        "costs": [{"label": "Dinner", "amount": euros, "currency": "EUR", "per": "person"}],
    }


LUIGI = Move("Friday at Luigi", "We eat at Luigi, 12 euros each.", facts=make_dinner(12, 12))


def revise_to_marco(when: str) -> Move:
    return Move("Sunday at Da Marco", "We eat at Da Marco, 60 euros each.", facts=make_dinner(14, 60), when=when)


class Diners(Choir):
    """Ana, who organises, Ben and Cem. Their twins speak for them, and know that they like to eat out."""

    def __init__(self, server: RunningServer, operator: ApiClient, timezone: str = "UTC") -> None:
        super().__init__(server)
        self._operator = operator
        self.join("cem", self.link).raise_for_status()
        for name in MEMBERS:
            self[name].create_person(self.uid(name), timezone=timezone)
            self[name].api.change_disclosure(self.uid(name), self.id, mode="speak_for_me")
            self.enter(name, {"type": "preference", "subject": "eating out", "score": 0.6})

    def enter(self, name: str, value: Json) -> None:
        body = {"entries": [{"value": value}]}
        self[name].http.post(f"/twin/{self.uid(name)}/profile/entries", json=body).raise_for_status()

    def debate(self, question: str = "Where shall we eat?") -> str:
        """Put a question to all members, and wait for the first pass."""
        self._operator.wait_for_jobs()
        room = self["ana"].api.open_room(project=self.id, question=question, mode="debate", wait_for_people=True)
        self.see(room.room_id)
        return room.room_id

    def see(self, room: str, name: str = "ana") -> Json:
        """Return the room as somebody sees it, once it has counted all that has come in."""
        self[name].wait_for_result(room)
        self._operator.wait_for_jobs()
        return self[name].wait_for_result(room)

    def read_proposal(self, room: str) -> Json:
        debate = self.see(room)["debate"]
        assert debate["proposal"], debate["notice"]
        return debate["proposal"]

    def agree(self, room: str, *names: str) -> None:
        proposal = self.read_proposal(room)
        for name in names:
            self[name].api.agree(room, self.uid(name), proposal=proposal["id"])

    def comment(self, room: str, name: str, text: str) -> str:
        return self[name].api.post_room_message(room, text=text).id

    def confide(self, room: str, name: str, objection: str, *, veto: bool = False) -> None:
        self[name].api.object_to_proposal(room, self.uid(name), text=objection, private=True, veto=veto)

    def end_pause(self, room: str) -> Json:
        """Hold the pass that would follow the pause."""
        self["ana"].api.request_pass(room)
        return self.see(room)

    def close_room(self, room: str, seen: Json | None) -> Json:
        """Let Ana close the room, with the proposal that she has `seen`, if any."""
        assert_accepted(self["ana"].http.post(f"/rooms/{room}/close", json={"proposal": seen["id"] if seen else ""}))
        return self.see(room)


@pytest.fixture
def diners(server: RunningServer, client: ApiClient) -> Iterator[Diners]:
    with closing(Diners(server, client)) as diners:
        yield diners


# Nobody is bound to what they did not read


def test_closing_writes_no_new_proposal(diners: Diners, llm: ScriptedEndpoint) -> None:
    llm.play(Scenario(moves=[LUIGI, revise_to_marco("cannot do Luigi")]))
    room = diners.debate()
    seen = diners.read_proposal(room)
    diners.agree(room, "ana", "cem")
    diners.comment(room, "ben", "Sorry, I cannot do Luigi.")

    state = diners.close_room(room, seen)
    assert state["status"] == "closed"
    assert state["winner"] in (LUIGI.headline, None)


def test_no_next_step_is_added_under_an_agreement(diners: Diners, llm: ScriptedEndpoint) -> None:
    steps = "### Next steps\n- Cem pays the deposit of 300 euros by Wednesday."
    llm.play(Scenario(moves=[LUIGI, Move(LUIGI.headline, LUIGI.decision, steps, when="deposit", facts=LUIGI.facts)]))
    room = diners.debate()
    diners.agree(room, "ana", "cem")
    diners.comment(room, "ben", "They want a deposit of 300 euros. Cem could see to that.")
    diners.end_pause(room)
    assert llm.list_prompts("MediatorText", "deposit")

    diners.agree(room, "ben")
    state = diners.see(room)
    assert not (state["winner"] and "Cem pays" in state["record"]["text"])


def test_a_room_closes_before_its_proposed_meeting(diners: Diners, llm: ScriptedEndpoint) -> None:
    llm.play(Scenario(moves=[Move("Tomorrow at Luigi", facts=make_dinner(2, 12))]))
    room = diners.debate("When and where shall we celebrate the release?")
    assert diners.see(room)["progress"]["closes_at"] < "2026-06-02T19"


def test_a_time_with_a_z_is_the_time_in_the_text(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint
) -> None:
    facts = {"meetings": [{"label": "Dinner", "start": "2026-06-12T19:00:00Z", "end": "2026-06-12T21:00:00Z"}]}
    llm.play(Scenario(moves=[Move("Friday at 19:00 at Luigi", facts=facts)]))
    with closing(Diners(server, client, "Europe/Berlin")) as diners:
        assert diners.read_proposal(diners.debate())["fact_lines"] == ["Dinner: Friday 12 June 2026 19:00-21:00"]


# A "no" holds


def test_a_veto_outlasts_a_rewording(diners: Diners, llm: ScriptedEndpoint) -> None:
    decision = f"{LUIGI.decision} Those who are late join for dessert."
    reworded = Move("Dinner at Luigi on Friday", decision, facts=LUIGI.facts, when="That evening is out")
    llm.play(Scenario(moves=[LUIGI, reworded]))
    room = diners.debate()
    diners.confide(room, "ben", "That evening is out for me, and I would rather not say why.", veto=True)
    revised = diners.end_pause(room)["debate"]["proposal"]
    assert revised["headline"] == reworded.headline

    diners.agree(room, "ana", "cem")
    state = diners.close_room(room, revised)
    assert (state["status"], state["winner"]) == ("closed", None)


def test_a_new_members_first_limits_do_not_silence_their_objection(diners: Diners, llm: ScriptedEndpoint) -> None:
    llm.play(Scenario(moves=[LUIGI]))
    room = diners.debate()
    for text in ("I am vegetarian.", "I am allergic to kiwi.", "I cannot do ladders."):
        diners["ben"].ask(diners.uid("ben"), text)
        diners.see(room)

    diners.confide(room, "ben", "It has stairs.", veto=True)
    assert diners.see(room, "ben")["progress"]["next_pass_at"] or llm.list_prompts("MediatorText", "It has stairs.")
    diners.end_pause(room)
    assert llm.list_prompts("MediatorText", "It has stairs.")


def test_the_allergy_of_a_late_member_counts(diners: Diners, llm: ScriptedEndpoint) -> None:
    llm.play(Scenario(moves=[Move("Peanut satay", facts={"dishes": [{"label": "Satay", "contains": ["peanut"]}]})]))
    room = diners.debate()
    diners.agree(room, "ana", "ben")
    diners.enter("dora", PEANUT)
    diners.join("dora", diners.link).raise_for_status()
    assert diners.see(room, "dora")["debate"]["you"]["twin"] == "impossible"

    state = diners.close_room(room, diners.see(room)["debate"]["proposal"])
    assert (state["status"], state["winner"]) == ("closed", None)


def test_the_mediator_may_use_the_answer_that_it_asked_for(diners: Diners, llm: ScriptedEndpoint) -> None:
    asking = Move(ask_people={"Cem": "Which restaurant would suit you?"})
    llm.play(Scenario(moves=[asking, Move("We eat at Trattoria Roma", when="Trattoria Roma")]))
    room = diners.debate()
    cem = diners["cem"].api
    [question] = wait_for(lambda: list(cem.list_questions(diners.uid("cem"), room=room)), "Cem is asked")
    cem.answer_question(diners.uid("cem"), question=question.id, answer="Trattoria Roma")

    diners.end_pause(room)
    assert diners.read_proposal(room)["headline"] == "We eat at Trattoria Roma"


# A failure costs only its own part


def test_one_twins_unusable_check_does_not_stop_the_debate(diners: Diners, llm: ScriptedEndpoint) -> None:
    def miscount(call: Call) -> Json | None:
        judgement = {"options": [1], "rating": 4, "against": [0]}
        return {"judgements": [judgement], "struck": []} if "peanut" in call.prompt.lower() else None

    diners.enter("cem", PEANUT)
    llm.play(Scenario(moves=[LUIGI], answers={"Judgements": miscount}))
    proposal = diners.read_proposal(diners.debate())
    assert (proposal["headline"], proposal["is_provisional"]) == (LUIGI.headline, True)
    assert "peanut" in llm.list_prompts("MediatorText")[0].lower()
    assert "peanut" not in llm.list_prompts("MediatorText")[-1].lower()


def test_a_refused_comment_hides_no_private_objection(diners: Diners, llm: ScriptedEndpoint) -> None:
    llm.play(Scenario(moves=[LUIGI, revise_to_marco("stairs")]))
    room = diners.debate()
    llm.refused = "zqxrude"
    diners.comment(room, "cem", "That place is zqxrude.")
    diners.confide(room, "ben", "It has stairs, so please no.")

    diners.end_pause(room)
    assert "Marco" in diners.read_proposal(room)["headline"]
    told = [name for name in MEMBERS if diners.see(room, name)["debate"]["you"]["notice"]]
    assert told == ["cem"]


def test_a_withdrawn_comment_leaves_an_earlier_proposal(diners: Diners, llm: ScriptedEndpoint) -> None:
    numbers = count(1)

    def word_anew(call: Call) -> Json:
        """Keep a standing proposal and, like any LLM, never write the same text twice."""
        if call.data.get("standing_proposal"):
            return {"keeps_decision": True}
        decision = f"We eat at Luigi (wording {next(numbers)})."
        return {"headline": LUIGI.headline, "decision": decision, "facts": LUIGI.facts}

    llm.play(Scenario(answers={"MediatorText": word_anew}))
    room = diners.debate()
    diners.agree(room, "ana", "cem")
    comment = diners.comment(room, "ben", "Is ther a bus back?")
    assert diners.end_pause(room)["debate"]["agreed"] == 2
    assert llm.list_prompts("MediatorText", "a bus back")

    diners["ben"].api.withdraw_room_message(room, comment)
    assert diners.see(room)["debate"]["agreed"] == 2
