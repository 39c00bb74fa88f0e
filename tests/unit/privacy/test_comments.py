"""A comment teaches its author's twin, changes an open room by itself, and reveals conflicts in a closed one."""

import json
import re
from collections.abc import Sequence
from copy import replace
from datetime import timedelta
from typing import Any

import pytest

from ingestion.extraction.job import LlmExtractor
from negotiation.commands import CastVote, PostComment
from negotiation.debate.commands import StatePosition
from negotiation.plan.conflicts import RoomConflict
from negotiation.room_state.messages import write_comment, write_hiding, write_withdrawal
from negotiation.rooms import Rooms
from parley.errors import LlmUnavailable
from parley.events.twin import WordsPosted
from parley.identity import twin_address
from parley.journal import select_events
from parley.options import Facts, Meeting, Task
from parley.ports import ChatMessage
from parley.profile.food import Allergy
from parley.profile.money import PriceLimit
from parley.rooms.debate import Message
from parley.rooms.requests import OptionRequest
from parley.testing import Call, Scenario, entry
from tests.fakes.extraction import claim
from tests.profiles import make_entry
from tests.unit.actors.world import PROJECT
from tests.unit.privacy.group import Group, list_ruled_out
from tests.unit.privacy.posts import post
from tests.unit.rating import decisions

ALLERGY = "I am allergic to peanuts."
STEW = "peanut stew"
AWAY = "I am away on 4 December 2026."
DINNER = Meeting(label="Dinner", start="2026-12-04T18:00:00Z", end="2026-12-04T20:00:00Z")
FRIDAY = OptionRequest(text="Friday", facts=Facts(meetings=(DINNER,)))


class ClaimModel:
    """An extractor's LLM that finds the given claims, unless it `is_down`."""

    def __init__(self, *claims: dict[str, Any]) -> None:
        self.claims = claims
        self.is_down = False
        self.prompt = ""

    async def complete(self, messages: Sequence[ChatMessage], **_: object) -> str:
        if self.is_down:
            raise LlmUnavailable("It is down.")
        self.prompt = messages[-1].content
        return json.dumps({"statements": self.claims})


@pytest.fixture
async def group() -> Group:
    group = await Group.create(ana="", ben="I love peanut stew. I like pizza.")
    for person in ("ben", "ana"):
        await group.allow_everything(person)
    return group


async def connect(group: Group, *claims: dict[str, Any]) -> ClaimModel:
    """Let an LLM read Ana's words."""
    model = ClaimModel(*claims)
    group.world.dependencies = replace(group.world.dependencies, extractor=LlmExtractor(model))
    group.twins["ana"] = await group.world.twin("ana")
    return model


async def open_room(group: Group, **terms: Any) -> str:
    return await group.decide(STEW, "pizza", wait_for_people=True, expected=2, **terms)


async def comment(group: Group, room: str, text: str, person: str = "ana", replies_to: str | None = None) -> Message:
    group.world.clock.advance(timedelta(seconds=1))
    message = write_comment(await group.get_history(room), person, text, replies_to)
    await group.submit(room, message)
    return message


async def wait(group: Group, room: str, time: timedelta = timedelta(minutes=1)) -> None:
    """Let time pass, and start the room from its journal, as its alarm does."""
    group.world.clock.advance(time)
    await group.submit(room)


async def check(group: Group, room: str, person: str = "ana") -> RoomConflict | None:
    await group.twins[person].memory.read_ahead_of_queue()
    return await decisions.check(group, room, person)


@pytest.mark.parametrize("terms", [{}, {"admits_guests": True}])
async def test_an_allergy_in_a_comment_vetoes_at_once(group: Group, terms: dict[str, Any]) -> None:
    room = await open_room(group, **terms)
    await comment(group, room, ALLERGY)
    assert list_ruled_out(await group.read(room, "ben")) == [STEW]


async def test_only_its_author_can_make_their_twin_forget_a_comment(group: Group) -> None:
    room = await open_room(group)
    said = await comment(group, room, ALLERGY)
    await group.submit(room, write_hiding(await group.get_history(room), said.id))
    assert await group.list_quotes("ana") == [ALLERGY]

    await group.submit(room, write_withdrawal(await group.get_history(room), said.id, "ana"))
    assert await group.list_quotes("ana") == []


async def test_a_withdrawn_comment_leaves_no_veto(group: Group) -> None:
    room = await open_room(group)
    said = await comment(group, room, ALLERGY)
    await group.submit(room, write_withdrawal(await group.get_history(room), said.id, "ana"))
    assert list_ruled_out(await group.read(room, "ben")) == []


async def test_a_comment_before_guests_counts_outside_its_room_but_is_not_repeated_there(group: Group) -> None:
    await comment(group, await open_room(group, admits_guests=True), f"I love zqxcrust pizza. {ALLERGY}")
    other = await open_room(group)
    debate = await open_room(group, mode="debate", topics=["food"])
    twin = group.twins["ana"]
    assert list_ruled_out(await group.read(other, "ben")) == [STEW]
    assert "peanut" in str((await group.get_history(debate)).conversation.get_note("ana"))
    assert "zqxcrust" not in await group.read_everything(other, "ben") + await group.read_everything(debate, "ben")
    assert "zqxcrust" not in str(await twin.informant.brief(PROJECT, "pizza"))
    assert not (await twin.policies.load("elsewhere")).list_entries("mediator")
    assert not twin.memory.fold.build_shared_profile(frozenset({PROJECT})).entries
    assert "zqxcrust" not in (await group.world.chat("ana", "Which pizza does Ana love?", asker="ben"))[0]


CHARGING = "Should we charge for the app?"
VIEW = "No, fees would drive the pensioners away."
WORDING = "I am against charging for the app, because fees would drive the pensioners away."


async def state_view(*, audience: str = "group", is_private: bool = False) -> Group:
    """Have Ana answer a room's question herself, and let her twin read that."""
    group = await Group.create(ana="", ben="I like pizza.")
    llm = await group.connect_llm(group.world.llm)
    llm.play(Scenario(sentences={VIEW: entry("disagree", "the app should cost money", audience, wording=WORDING)}))
    await group.allow("ana", mode="speak_for_me")
    room = await group.decide(question=CHARGING, mode="debate", wait_for_people=True)
    await Rooms(group.world.journal, group.world.clock).submit(room, StatePosition("ana", VIEW, is_private))
    assert await group.list_quotes("ana") == [VIEW]

    [prompt] = llm.list_prompts("ExtractionResponse", VIEW)
    assert f"The group was asked: {CHARGING}" in prompt
    assert "I like pizza" not in prompt  # Ben's position is not what she answers.
    return group


async def ask_again(group: Group, **terms: Any) -> tuple[str, list[str]]:
    """Debate a related question a year later. Return all that Ben reads there, and Ana's note."""
    group.world.clock.advance(timedelta(days=365))
    room = await group.decide(question="What should a subscription cost?", mode="debate", **terms)
    note = (await group.get_history(room)).conversation.get_note("ana")
    return await group.read_everything(room, "ben"), [source.text for source in note]


async def test_a_view_given_in_a_room_is_said_in_later_rooms_of_its_project_but_not_before_guests() -> None:
    group = await state_view()
    assert VIEW.lower() in (await ask_again(group))[0]
    assert "pensioners" not in str(await ask_again(group, admits_guests=True))
    elsewhere = await group.twins["ana"].editor.get_disclosure("elsewhere")
    assert not elsewhere.group + elsewhere.mediator


@pytest.mark.parametrize("audience", ["group", "mediator"])
@pytest.mark.parametrize("admits_guests", [False, True])
async def test_a_confided_view_stays_with_its_projects_mediator(audience: str, admits_guests: bool) -> None:
    group = await state_view(audience=audience, is_private=True)
    read, note = await ask_again(group, admits_guests=admits_guests)
    assert note == [WORDING]
    assert "pensioners" not in read

    twin = group.twins["ana"]
    elsewhere = await twin.editor.get_disclosure("elsewhere")
    assert not elsewhere.group + elsewhere.mediator
    assert not twin.memory.fold.build_shared_profile(frozenset({PROJECT})).entries
    await post(group, "ana", "As I said, no.")
    await group.list_quotes("ana")
    assert "cost money" not in group.world.llm.list_prompts("ExtractionResponse", "As I said")[0]


async def test_a_confidence_can_raise_a_secret_price_limit_for_its_project() -> None:
    """The words name no unit, so the scripted LLM needs the earlier limit. No other secret is in its prompt."""
    secret = {"private": True, "audience": "mediator"}
    rent = make_entry(PriceLimit(amount=500, currency="EUR", per="month"), **secret)
    group = await Group.create(ana=[rent, make_entry(Allergy(allergen="kiwi"), **secret)], ben="")
    llm = await group.connect_llm(group.world.llm)
    words = "Actually 700 is fine now."

    def read(call: Call) -> dict[str, Any]:
        assert "kiwi" not in call.prompt
        raised = claim("price", words, amount=700, currency="EUR", per="month", more={"replaces": [1]})
        heard = {"audience": "mediator", "wording": "I can pay €700 a month."}
        return {"statements": [raised | heard] if "500 EUR per month" in call.prompt else []}

    room = await group.decide(question=CHARGING, mode="debate", wait_for_people=True)
    llm.play(Scenario(answers={"ExtractionResponse": read}))
    await Rooms(group.world.journal, group.world.clock).submit(room, StatePosition("ana", words, is_private=True))
    await group.list_quotes("ana")

    for project, amounts in ((PROJECT, ["700"]), ("elsewhere", ["500"])):
        heard = (await group.twins["ana"].editor.get_disclosure(project)).mediator
        assert re.findall(r"\d00", " ".join(source.text for source in heard)) == amounts


async def test_a_public_view_outlasts_its_repetition_to_the_mediator() -> None:
    group = await state_view()
    room = await group.decide(question=CHARGING, mode="debate", wait_for_people=True)
    await Rooms(group.world.journal, group.world.clock).submit(room, StatePosition("ana", VIEW, is_private=True))
    await group.list_quotes("ana")
    assert VIEW.lower() in (await ask_again(group))[0]


async def test_a_withdrawn_position_takes_its_earlier_version_out_of_the_twin() -> None:
    group = await Group.create(ana="", ben="")
    await group.connect_llm(group.world.llm)
    room = await group.decide(question=CHARGING, mode="debate", wait_for_people=True)
    rooms = Rooms(group.world.journal, group.world.clock)
    await rooms.submit(room, StatePosition("ana", "I love fees."))
    assert await group.list_quotes("ana") == ["I love fees."]

    latest = await rooms.submit(room, StatePosition("ana", "Never mind."))
    await rooms.submit(room, write_withdrawal(await group.get_history(room), latest.submission.id, "ana"))
    assert await group.list_quotes("ana") == []


async def test_a_confided_cause_reaches_no_later_mediator() -> None:
    assert "pensioners" not in str(await ask_again(await state_view(audience="self", is_private=True)))


async def test_a_limit_in_a_comment_reaches_any_mediator(group: Group) -> None:
    await comment(group, await open_room(group), f"I love pizza. {ALLERGY}")
    await group.list_quotes("ana")
    elsewhere = await group.twins["ana"].editor.get_disclosure("elsewhere")
    assert ([source.text for source in elsewhere.mediator], elsewhere.group) == ([ALLERGY], ())


async def test_a_comment_is_not_repeated_to_a_member_whom_its_room_left_out(group: Group) -> None:
    await comment(group, await group.decide("pizza", "soup", participants=["ana"]), "I love zqxcrust pizza.")
    assert await group.list_quotes("ana")
    assert not (await group.twins["ana"].policies.load(PROJECT)).list_sayable()


async def test_a_reply_is_read_without_the_guess_before_it() -> None:
    group = await Group.create(ana="I like pizza.", ben="")
    await group.allow_everything("ana")
    llm = await group.connect_llm(group.world.llm)
    llm.play(Scenario(guesses={"Ana": "I would charge zqxguess."}))
    room = await group.decide(question=CHARGING, mode="debate")
    [guess] = [said for said in (await group.get_history(room)).conversation.list_messages() if said.kind == "guess"]
    await comment(group, room, "Not at all.", replies_to=guess.id)
    await group.list_quotes("ana")
    assert "zqxguess" not in llm.list_prompts("ExtractionResponse", "Not at all.")[0]


async def test_repeating_a_view_in_a_comment_does_not_silence_it(group: Group) -> None:
    await post(group, "ana", "I love pizza.")
    await comment(group, await open_room(group, admits_guests=True), "I love pizza.")
    await group.twins["ana"].memory.read_ahead_of_queue()
    assert (await group.twins["ana"].policies.load(PROJECT)).list_sayable()


@pytest.mark.parametrize("is_withdrawn", [False, True])
async def test_a_comment_is_read_with_its_room_and_without_secrets(group: Group, is_withdrawn: bool) -> None:
    await group.world.chat("ana", "I secretly hate zqxsecret.")
    assert await group.find_entry("ana", "zqxsecret")
    room = await open_room(group)
    await vote_for_pizza(group, room)
    model = await connect(group)
    asked = await comment(group, room, "Who likes olives?", "ben")
    await comment(group, room, "Is there a bus?", "ben")
    await comment(group, room, "Not me!", replies_to=asked.id)
    if is_withdrawn:
        await group.submit(room, write_withdrawal(await group.get_history(room), asked.id, "ben"))

    await group.list_quotes("ana")
    assert "What shall we have for dinner?" in model.prompt
    assert ("Who likes olives?" in model.prompt) != is_withdrawn
    assert ("It has decided: pizza" in model.prompt) != is_withdrawn
    assert "a bus" not in model.prompt
    assert "zqxsecret" not in model.prompt


async def test_a_post_is_read_without_what_a_comment_before_guests_taught(group: Group) -> None:
    await comment(group, await open_room(group, admits_guests=True), "I love zqxcrust pizza.")
    assert await group.list_quotes("ana")
    model = await connect(group)
    await post(group, "ana", "As I said, pizza.")
    await group.list_quotes("ana")
    assert "As I said" in model.prompt
    assert "zqxcrust" not in model.prompt


async def vote_for_pizza(group: Group, room: str) -> None:
    for person in ("ben", "ana"):
        await group.vote(room, person, option="pizza")


@pytest.mark.parametrize("is_reason", [False, True])
async def test_a_quotation_in_a_comment_is_not_its_authors(group: Group, is_reason: bool) -> None:
    text = "Voilà, see this.\n\n> I love peanut stew."
    command = CastVote("ana", option="pizza", why=text, post_why=True) if is_reason else PostComment("ana", text)
    await Rooms(group.world.journal, group.world.clock).submit(await open_room(group), command)

    [words] = select_events(await group.world.journal.read_all(twin_address("ana")), WordsPosted)
    [(start, end)] = words.pasted
    assert words.text.encode()[start:end].strip() == b"> I love peanut stew."


async def test_a_vote_does_not_overrule_an_allergy_in_its_own_reason(group: Group) -> None:
    room = await open_room(group)
    rooms = Rooms(group.world.journal, group.world.clock)
    await rooms.submit(room, CastVote(person="ana", option=STEW, why=ALLERGY, post_why=True))
    await wait(group, room)
    assert list_ruled_out(await group.read(room, "ben")) == [STEW]


@pytest.mark.parametrize(("is_down", "status"), [(False, "closed"), (True, "open")])
async def test_a_poll_waits_only_until_a_comment_is_read(group: Group, is_down: bool, status: str) -> None:
    room = await open_room(group, mode="poll")
    model = await connect(group)
    model.is_down = is_down
    await comment(group, room, "One more thing.")
    await vote_for_pizza(group, room)
    assert (await group.get_history(room)).status == status


@pytest.mark.parametrize(("option", "text"), [(OptionRequest(text=STEW), ALLERGY), (FRIDAY, AWAY)])
async def test_a_conflict_in_a_closed_room_is_its_authors_alone(group: Group, option: OptionRequest, text: str) -> None:
    group.world.llm.play(Scenario(sentences={AWAY: entry("unavailable", dates=["2026-12-04"])}))
    room = await group.decide(option, wait_for_people=True, expected=2)
    for person in ("ben", "ana"):
        await group.vote(room, person, option=option.text)
    await comment(group, room, text)
    await wait(group, room)
    assert (await check(group, room)).causes[0].kind != "soft"
    assert await check(group, room, "ben") is None
    assert (await group.get_history(room)).status == "closed"


@pytest.mark.parametrize("is_dated", [False, True])
async def test_somebody_who_can_no_longer_work_is_told_of_the_conflict_with_their_tasks(is_dated: bool) -> None:
    group = await Group.create(ana="I am good at design.", ben="I am good at testing.")
    today = group.world.clock.now().date()
    period = {"start": today + timedelta(days=45), "end": today + timedelta(days=75)} if is_dated else None
    tasks = [Task(label=name, hours=20, days=period) for name in ("design", "testing")]
    options = [OptionRequest(text=task.label, facts=Facts(tasks=(task,))) for task in tasks]
    room = await group.decide(*options, question="Who does what?", period=period)
    await wait(group, room, timedelta(days=40 if is_dated else 10))

    today = group.world.clock.now().date()
    more = {"since": str(today + timedelta(days=3)), "until": str(today + timedelta(days=90))}
    await connect(
        group, {"kind": "capacity", "amount": 0, "quote": "do any work", "audience": "mediator", "more": more}
    )
    await comment(group, room, "I start a new job on Monday and can't do any work for three months.")
    assert (await check(group, room)).causes[0].kind != "soft"
