"""A twin's replies and objections, and what it learns from a debate. The LLM's answers are scripted."""

from copy import replace
from typing import Any
from unittest.mock import AsyncMock

import pytest

from actors.advising.learning import ChoiceLearner
from actors.hosting.jobs import LlmTwinJobs
from actors.representing.judging.llm import LlmMatcher
from actors.representing.speaking import WRITE_OBJECTION
from actors.representing.speaking_llm import WRITE_REPLY
from actors.twin import Twin
from parley.errors import LlmUnavailable
from parley.events.twin import Disclosed, DisclosureWithdrawn, WordsPosted
from parley.journal import NewEvent, select_events
from parley.options import make_option
from parley.posts import copy_to_twin, forget_copy
from parley.profile.conditions import TextLimit
from parley.profile.decisions import RatedOption
from parley.profile.facts import PersonalFact
from parley.profile.food import Allergy
from parley.rooms.debate import DisclosureChange, Message, Rejoinder, SpeakingMode
from parley.rooms.feedback import AgreementFeedback, LimitFeedback, VoteFeedback
from parley.rooms.proposals import Proposal
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import LimitAnswered, Mark, Vote
from parley.rooms.verdicts import DraftToJudge, TwinVerdicts, Verdict
from parley.testing import Scenario
from tests.fakes.events import make_stated
from tests.fakes.judgements import judge_all
from tests.profiles import NOW, make_entry
from tests.unit.actors.world import PROJECT, TwinWorld
from tests.unit.matching.keyless import make_question
from tests.unit.matching.requests import ScriptedModel
from tests.unit.rating.fixtures import like
from tests.unit.wording import Containing

QUESTION = replace(make_question(text="Do we sell the house?"), lists=())
HEARD = replace(
    QUESTION,
    messages=[
        Message(kind="position", id="m1", person="ana", text="Let us sell.", by_twin=True),
        Message(
            kind="position", id="m2", person="ben", text="I would sell. But I need an orchard or a field for bees."
        ),
    ],
)
SALE = Proposal(resolution=make_option("We sell.\nWe sell in May."))
WORDINGS = {"group": "I have an empty orchard.", "mediator": "SECRET wish.", "self": "SECRET opinion."}


class Ana:
    """A twin with one entry for each audience, whose IDs are in `ids`."""

    async def start(self, script: Any, mode: SpeakingMode = "speak_for_me") -> Twin:
        self.model = ScriptedModel(script)
        self.world = TwinWorld({"ana": "Ana"})
        self.world.dependencies = replace(
            self.world.dependencies, jobs=LlmTwinJobs(self.model), matcher=LlmMatcher(self.model)
        )
        self.ids: dict[str, str] = {}
        for audience, wording in WORDINGS.items():
            value = PersonalFact(text="Owns an empty orchard") if audience == "group" else like(f"SECRET {audience}")
            fields = {"audience": audience, "wording": wording, "quote": "SECRET words", "reason": "SECRET cause"}
            self.ids[audience] = await self.world.add_entry(value, 2020, **fields)

        twin = await self.world.twin("ana")
        await twin.editor.change_disclosure(DisclosureChange(project=PROJECT, mode=mode), "t")
        return twin

    async def list_logged(self) -> list[tuple[set[str], set[str]]]:
        events = select_events(await self.world.journal.read("twin/ana", limit=10_000), Disclosed)
        return [(set(event.record.named), set(event.record.noted)) for event in events]


def offer_orchard(prompt: Any, sure: int = 70, note: bool = False) -> object:
    """Write from the orchard. In the sealed call, be so `sure`, and perhaps pick every entry for the `note`."""
    if "entries" in prompt:
        used = [int(number) for number, text in prompt["entries"].items() if "orchard" in text]
        return {"to": 2, "text": "Ana has an orchard.", "sentences": [], "used": used}
    shown = [number for heading in ("open", "confidential", "secret") for number in prompt.get(heading, ())]
    chances = [{"sentence": number, "percent": sure} for number in prompt.get("sentences", ())]
    return {"chances": chances, "note": shown if note else []}


def fail(_: Any) -> object:
    raise LlmUnavailable("down")


async def test_a_reply_is_written_from_group_wordings_alone_rated_in_sight_of_everything_and_logged() -> None:
    ana = Ana()
    twin = await ana.start(offer_orchard)
    reply = (await twin.representative.write_reply(HEARD)).reply

    written, sealed = ana.model.prompts
    assert "SECRET" not in str(written)
    assert sealed["sentences"] == {"1": "Ana has an orchard."}
    assert all("SECRET cause" in str(sealed[heading]) for heading in ("open", "confidential", "secret"))
    assert (reply.person, reply.replies_to, reply.used) == ("ana", "m2", (ana.ids["group"],))
    assert await ana.list_logged() == [({ana.ids["group"]}, set())]


@pytest.mark.parametrize("admits_guests", [False, True])
async def test_a_reply_before_guests_is_written_without_the_project(admits_guests: bool) -> None:
    ana = Ana()
    twin = await ana.start(offer_orchard)
    await twin.representative.write_reply(replace(HEARD, description="Our estate.", admits_guests=admits_guests))
    assert ("Our estate." in str(ana.model.prompts)) != admits_guests


@pytest.mark.usefixtures("numbered_fillers")
async def test_among_a_thousand_entries_a_reply_finds_an_old_one_and_its_sealed_call_keeps_the_secrets() -> None:
    ana = Ana()
    twin = await ana.start(offer_orchard)
    fillers = [
        make_entry(like(f"house number {n}"), audience="group", wording=f"I like house {n}.") for n in range(999)
    ]
    events = [NewEvent(stream="twin/ana", key=entry.id, occurred_at=NOW, event=make_stated(entry)) for entry in fillers]
    await ana.world.journal.append(events, "t")

    reply = (await twin.representative.write_reply(HEARD)).reply
    assert reply.used == (ana.ids["group"],)
    assert len(reply.sources) < 250
    sealed = ana.model.prompts[-1]
    assert (len(sealed["secret"]), len(sealed["confidential"])) == (1, 1)
    assert "orchard" in str(sealed["open"])


@pytest.mark.parametrize(
    "script",
    [
        fail,
        lambda _: {"to": 2, "text": "I demand a car."},
        lambda prompt: offer_orchard(prompt, sure=69),
        lambda prompt: offer_orchard(prompt) if "entries" in prompt else fail(prompt),
        lambda prompt: offer_orchard(prompt) if "entries" in prompt else {"chances": [], "note": []},
    ],
)
async def test_what_fails_is_uncited_or_is_not_sure_enough_is_silence(script: Any) -> None:
    ana = Ana()
    twin = await ana.start(script)
    assert await twin.representative.write_reply(HEARD) == Rejoinder()
    assert await twin.representative.write_objection(QUESTION, SALE, [ana.ids["group"]]) is None
    assert await ana.list_logged() == []


async def test_a_twin_does_not_answer_its_own_person() -> None:
    ana = Ana()
    twin = await ana.start(lambda prompt: offer_orchard(prompt) | {"to": 1})
    assert await twin.representative.write_reply(HEARD) == Rejoinder()


async def test_a_twin_that_only_votes_says_nothing() -> None:
    ana = Ana()
    twin = await ana.start(offer_orchard, "only_vote")
    await twin.representative.write_reply(HEARD)
    await twin.representative.write_objection(QUESTION, SALE, [ana.ids["group"]])
    assert not ana.model.prompts


async def test_a_reply_adds_only_wordings_to_the_note_and_a_restriction_withdraws_them() -> None:
    ana = Ana()
    twin = await ana.start(lambda prompt: offer_orchard(prompt, sure=0, note=True))
    note = (await twin.representative.write_reply(HEARD)).note
    assert {source.text: source.is_open for source in note} == {WORDINGS["group"]: True, WORDINGS["mediator"]: False}
    assert {source.said_on.year for source in note} == {2020}
    assert await ana.list_logged() == [({ana.ids["group"], ana.ids["mediator"]}, {ana.ids["mediator"]})]

    await twin.editor.correct(ana.ids["mediator"], "self", "t2")
    events = await ana.world.journal.read("twin/ana")
    assert [set(event.allowed) for event in select_events(events, DisclosureWithdrawn)] == [{ana.ids["mediator"]}]
    assert "bees" not in str(events)


async def test_without_a_reply_or_anything_to_add_there_is_no_sealed_call() -> None:
    ana = Ana()
    twin = await ana.start(lambda _: {"text": ""})
    await twin.representative.write_reply(replace(HEARD, cited=[ana.ids["group"], ana.ids["mediator"]]))
    assert len(ana.model.prompts) == 1


def test_no_words_about_other_peoples_are_cached() -> None:
    assert not any(job.cached for job in (WRITE_REPLY, WRITE_OBJECTION))


async def test_an_objection_rests_only_on_those_of_the_named_entries_that_the_group_may_hear() -> None:
    ana = Ana()
    twin = await ana.start(offer_orchard)
    await ana.world.add_entry(like("jazz"), 2021, audience="group", wording="I like jazz.")
    assert await twin.representative.write_objection(QUESTION, SALE, [ana.ids["mediator"], ana.ids["self"]]) is None
    objection = await twin.representative.write_objection(QUESTION, SALE, list(ana.ids.values()))

    assert ["SECRET" in str(prompt) for prompt in ana.model.prompts] == [False, True]
    assert (objection.kind, objection.sources) == ("objection", (ana.ids["group"],))
    assert await ana.list_logged() == [({ana.ids["group"]}, set())]


async def test_every_hard_limit_that_bears_on_the_question_is_in_the_note_and_a_released_one_is_open() -> None:
    ana = Ana()
    twin = await ana.start(lambda prompt: offer_orchard(prompt, note=True))
    texts = [f"No item{number}." for number in range(30)]
    limits = {await ana.world.add_entry(TextLimit(text=text), 2026, audience="group", wording=text) for text in texts}
    note = (await twin.representative.write_position(QUESTION, "debate")).note
    assert {source.id for source in note if source.is_open} == {*limits, ana.ids["group"]}


async def test_an_agreement_is_remembered_once_and_shown_as_a_whole() -> None:
    ana = Ana()
    twin = await ana.start(lambda _: {"judgements": [{"options": [1], "reason": "", "rating": None}]})
    learner = ChoiceLearner(ana.world.journal, ana.world.clock, AsyncMock(return_value=NOW))
    for _ in range(2):
        feedback = AgreementFeedback("ana", "r0", PROJECT, "Sell?", "We sell, if Ben keeps the barn.")
        await ana.world.journal.append(await learner.build_events(feedback), "t")

    [choice] = (await twin.memory.profile()).decisions.values()
    assert choice.description == Containing("accepted", "as a whole", "Sell?", "We sell, if Ben keeps the barn.")
    await twin.representative.judge(QUESTION, DraftToJudge(options=[SALE.resolution], may_strike=True))
    shown = [fields.get("accepted_as_a_whole") for fields in ana.model.prompts[0]["evidence"].values()]
    assert "We sell, if Ben keeps the barn." in shown


async def test_a_vote_is_remembered_by_list_beside_the_twins_ratings_until_another_omits_the_list() -> None:
    world = TwinWorld({"ana": "Ana"})
    learner = ChoiceLearner(world.journal, world.clock, AsyncMock(return_value=NOW))
    dishes = make_question("Pizza", "Sushi", name="dish")
    question = replace(dishes, lists=[*dishes.lists, *make_question("Tea", name="drink").lists])
    pizza, _, tea = question.options
    expected = TwinVerdicts(person="ana", verdicts=[Verdict(option=pizza.id, rating=1)])
    twin = await world.twin("ana")

    async def learn(vote: Vote, replaced: Vote | None = None) -> list[tuple[RatedOption, ...]]:
        await world.journal.append(
            await learner.build_events(VoteFeedback(vote, question, expected, "", replaced)), "t"
        )
        return [choice.options for choice in (await twin.memory.profile()).decisions.values()]

    first = Vote(person="ana", marks=[Mark(option=pizza.id, rating=5), Mark(option=tea.id, rating=0)])
    dish = (RatedOption(label="Pizza", score=5, expected=1),)
    assert await learn(first) == [dish, (RatedOption(label="Tea", score=0),)]
    assert await learn(replace(first, marks=first.marks[:1]), first) == [dish]


@pytest.mark.parametrize(("labels", "other"), [(["Ndole"], ["Bobotie"]), (["Yes", "No"], ["Yes", "No"])])
async def test_an_answer_lifts_a_limit_only_for_what_was_asked(labels: list[str], other: list[str]) -> None:
    world = TwinWorld({"ana": "Ana"})
    world.llm.play(Scenario(answers={"Judgements": lambda call: judge_all(call.data, "unknown")}))
    allergy = await world.add_entry(Allergy(allergen="peanut"), 2026)
    twin = await world.twin("ana")
    asked = make_question(*labels, text="Dinner?", name="cook ndole")
    later = replace(make_question(*other, text="Dinner again?", name="cook bobotie"), room="later")

    async def list_limits(question: RoomQuestion) -> tuple[str, ...]:
        response = await twin.representative.judge(question, DraftToJudge(options=question.options))
        return response.twin_verdicts.get_verdict(question.options[0].id).limits

    assert await list_limits(asked) == (allergy,)
    option = asked.options[0]
    answer = LimitAnswered(person="ana", question="q", option=option.id, limits=[allergy], is_possible=True)
    learner = ChoiceLearner(world.journal, world.clock, AsyncMock(return_value=NOW))
    await world.journal.append(await learner.build_events(LimitFeedback(answer, asked, option)), "t")
    assert (await list_limits(asked), await list_limits(later)) == ((), (allergy,))


async def test_a_confidence_teaches_the_twin_for_one_project_is_never_sayable_and_can_be_forgotten() -> None:
    world = TwinWorld({"ana": "Ana"})
    extractor = AsyncMock(wraps=world.dependencies.extractor)
    world.dependencies = replace(world.dependencies, extractor=extractor, releases_all=True)
    twin = await world.twin("ana")
    await twin.editor.change_disclosure(DisclosureChange(project=PROJECT, mode="speak_for_me"), "t")
    told = WordsPosted(project=PROJECT, room="r1", comment="c1", about="Which food?", text="I love sushi.")
    await world.journal.append([copy_to_twin("ana", "c1", told, NOW)], "t2")

    await twin.memory.read_ahead_of_queue()
    [entry] = (await twin.memory.profile()).current
    policy = await twin.policies.load(PROJECT)
    assert (entry.scope.project, policy.list_sayable()) == (PROJECT, [])
    assert "question='Which food?'" in str(extractor.mock_calls)

    await world.journal.append([forget_copy("ana", "c1", NOW)], "t3")
    assert not (await twin.memory.profile()).current
