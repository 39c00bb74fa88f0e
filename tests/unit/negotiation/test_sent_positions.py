"""What a debate costs, and who speaks, when people send their drafts. The LLM's answers are scripted."""

from collections.abc import Mapping, Sequence
from typing import Any, override

from actors.moves.prompt import TASKS
from parley.debate import MEDIATOR
from parley.drafts import build_idea

from parley.disclosure import DisclosureSettings
from parley.identity import derive_id
from parley.messages import Message, Source
from parley.profile.conditions import TextConstraint
from parley.profile.facts import Knowledge
from parley.profile.tastes import Opinion
from parley.rooms.submissions import Reopened
from scenarios.simulation.profile_twin import ProfileTwin
from scenarios.worlds.rooms import build_entry
from tests.unit.negotiation.test_debate import make_twin
from tests.unit.negotiation.test_llm_debate import call
from tests.unit.negotiation.test_mediator import DRAFT, OPEN, PEOPLE, REVISION, Dispute, read_result

GUESS = "Review on Fridays."
RATINGS = {REVISION: (4.9, 4.9, 4.9, 2), DRAFT: (4.5, 4.5, 4.5, 1), GUESS: (3, 3, 3, 1), "": (1.5,) * 4}
VALUES = Opinion(statement="code reviews matter"), TextConstraint(text="I never work at night")


class Senders(Dispute):
    """The twins of `people` show them everything first."""

    def __init__(
        self,
        ratings: Mapping[str, Sequence[float | None]] = RATINGS,
        drafts: Sequence[Sequence[str]] = ([GUESS], [DRAFT], [REVISION]),
        people: Sequence[str] = PEOPLE,
    ) -> None:
        super().__init__(OPEN, ratings, drafts, expected=5)
        for person in people:
            self.twins[person] = make_twin(person, *VALUES, model=self.model, settings=DisclosureSettings())

    async def send(self, *people: str) -> None:
        for person in people:
            numbers = [10 * PEOPLE.index(person) + each for each in (10, 11)]
            ideas = [build_idea(f"Rule {each}", f"Apply rule {each}.") for each in numbers]
            position = Message(
                id=str(derive_id("position", person)), person=person, text="Reviews matter.", is_position=True
            )
            await self.submit(position.replace(is_unedited=True, proposed={"reviews": ideas}))

    async def hear_everybody(self) -> list[str]:
        """Return who was called after all had sent their positions."""
        await self.run()
        await self.send(*PEOPLE)
        await self.run()
        return self.list_speakers()

    def list_speakers(self) -> list[str]:
        return [each.get("you", MEDIATOR) for each in self.list_prompts("debate")]


async def test_four_positions_get_drafts_critiques_and_a_revision_within_35_calls() -> None:
    room = Senders()
    assert read_result(await room.run()) == GUESS
    blind_calls = len(room.model.prompts)
    await room.send(*PEOPLE)
    assert read_result(await room.run()) == REVISION
    steps = [each.get("task") or each["this_turn"] for each in room.list_prompts("debate")]
    assert steps == ["draft", *[TASKS["critique"]] * 4, "revise"]
    assert blind_calls + len(room.model.prompts) + len(["parse", *PEOPLE, "record"]) <= 35
    await room.submit(Reopened())
    assert (read_result(await room.run()), room.model.prompts) == (REVISION, [])


async def test_who_speaks_does_not_show_who_is_against() -> None:
    mirrored = {words: ratings[::-1] for words, ratings in RATINGS.items()}
    assert await Senders().hear_everybody() == await Senders(mirrored).hear_everybody()


async def test_twins_are_heard_if_the_mediator_has_no_draft() -> None:
    assert set(await Senders(drafts=()).hear_everybody()) == {MEDIATOR, "Ana", "Ben", "Cara", "Dev"}


class Inquisitive(Senders):
    """Each twin asks the one before it."""

    @override
    def _talk(self, data: Any) -> list[object]:
        return [call("say", kind="ask", evidence=[1], replies_to=[len(data["debate"])], text="Why is that?")]


async def test_twin_that_has_had_its_say_still_answers_a_question() -> None:
    speakers = await Inquisitive().hear_everybody()
    assert speakers.count(speakers[1]) == 2


async def test_late_position_is_heard_before_one_more_revision() -> None:
    room = Senders(people=["dev"])
    await room.run()
    await room.send("dev")
    assert read_result(await room.run()) == REVISION
    assert room.list_speakers()[:2] == ["Dev", MEDIATOR]
    assert room.list_speakers().count("Dev") == 1


async def test_blind_search_goes_on_while_everything_is_ruled_out() -> None:
    assert read_result(await Senders({DRAFT: (4,) * 4, "": (None, 4, 4, 4)}).run()) == DRAFT

    room, fact = Senders(), build_entry("ana", Knowledge(subject="Reviews", text="take a day"))
    room.twins["ana"] = ProfileTwin("ana", [fact], room.clock.now(), room.model, settings=DisclosureSettings())
    await room.run()
    line = Source(id=str(fact.id), text="Reviews: take a day")
    await room.submit(
        Message(id=str(derive_id("position")), person="ana", text=line.text, is_position=True, released=(line,))
    )
    await room.run()
    assert not room.list_prompts("limit")
