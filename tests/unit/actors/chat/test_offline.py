"""Offline answers: profile lookups, labelled search results, or one line of not knowing."""

from datetime import timedelta
from unittest.mock import AsyncMock

import pytest

from actors.chatting.interface import ChatPassage, Reply, discard_text
from actors.chatting.toolbox import DONT_KNOW, SEARCH_LABEL
from offline.chat.generator import ABILITIES, ONLY_SEARCHED, OfflineAnswerGenerator
from parley.errors import RetrievalError
from parley.profile.calendars import Busy, CalendarSpan, KnownBusy
from parley.profile.conditions import TextLimit
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.profile.work import Skill
from parley.schedule import Recurrence
from tests.encoders import remembering_embedder
from tests.profiles import NOW, make_entry, make_profile
from tests.unit.actors.chat.support import make_passage, make_request

SATURDAY = NOW + timedelta(days=1)
PROFILE = make_profile(
    make_entry(Allergy(allergen="egg"), private=True),
    Diet(name="vegetarian"),
    make_entry(Preference(subject="jazz", score=1), quote="I love jazz and steak."),
    make_entry(Preference(subject="steak", score=1), quote="I love jazz and steak.", superseded_at=NOW),
    make_entry(Preference(subject="crowded beaches", score=-1), quote="I hate crowded beaches."),
    Skill(name="welding"),
    PriceLimit.model_validate({"amount": 40, "currency": "EUR"}),
    Availability(recurrences=(Recurrence(rrule="FREQ=WEEKLY;BYDAY=MO"),)),
    busy=[KnownBusy(evidence_id="busy", busy=Busy(start=SATURDAY, end=SATURDAY + timedelta(hours=2), title="Dentist"))],
    calendars=[CalendarSpan(evidence_id="ics", start=NOW, end=NOW + timedelta(days=30))],
)
COUNTS = "Entries in your profile: 7. Hard limits: 4."


async def ask(question: str, *passages: ChatPassage, asker: str = "ana") -> Reply:
    request = make_request(question, *passages, profile=PROFILE, asker=asker)
    return await OfflineAnswerGenerator(remembering_embedder()).answer(request, discard_text)


@pytest.mark.parametrize(
    ("question", "answer"),
    [
        ("What can't I eat?", "Allergic to egg. Vegetarian."),
        ("is there anything you cannot eat", "Allergic to egg. Vegetarian."),
        ("Does Ana have any allergies?", "Allergic to egg."),
        ("Do I like jazz?", "Loves jazz."),
        ("Do you like crowded beaches?", "I hate crowded beaches."),
        ("Do you like beaches?", "I hate crowded beaches."),
        ("What do I like?", "Loves jazz."),
        ("Would you eat a ham omelette?", "Allergic to egg. Vegetarian."),
        ("What are you good at?", "Good at welding."),
        ("What's my budget?", "Pays at most 40 EUR per person."),
        ("When am I busy?", "Unavailable every Monday."),
        ("Which days suit you?", "Unavailable every Monday."),
        ("Am I free on Sunday?", "Yes, you're free on Sunday 22 November 2026: the calendar has nothing then."),
        ("Am I free on Monday?", "No, you're not free on Monday 23 November 2026: Unavailable every Monday."),
        ("Am I busy on Monday?", "You're not free on Monday 23 November 2026: Unavailable every Monday."),
    ],
)
async def test_the_profile_answers(question: str, answer: str) -> None:
    reply = await ask(question)
    assert (reply.kind, reply.text) == ("profile", answer)
    assert reply.evidence


@pytest.mark.parametrize("question", ["What can't Tom eat?", "Is my son free on Monday?", "Do I like steak?"])
async def test_the_profile_does_not_answer_for_others_or_from_superseded_entries(question: str) -> None:
    assert (await ask(question)).kind in ("unknown", "search")


async def test_only_the_owner_hears_the_title_of_an_appointment() -> None:
    own, guest = [await ask("Are you free on Saturday?", asker=asker) for asker in ("ana", "ben")]
    assert "Dentist" in own.text
    assert "Dentist" not in guest.model_dump_json()
    assert guest.text.startswith("I'm partly free")
    assert "09:00-11:00" in guest.text


async def test_the_calendar_is_searched_by_day_for_the_owner_only() -> None:
    own = await ask("anything on Saturday?")
    guest = await ask("anything on Saturday?", asker="ben")
    assert own.kind == "search"
    assert "Dentist" in own.text
    assert "09:00-11:00" in own.text
    assert (guest.kind, guest.evidence) == ("unknown", ())


async def test_a_statement_about_a_day_does_not_get_the_calendar() -> None:
    assert (await ask("Sunday is looking dicey for me")).kind == "recorded"


async def test_a_statement_is_not_searched() -> None:
    reply = await ask("My throat closes up if I eat sesame", make_passage("We eat sesame noodles for lunch."))
    assert (reply.kind, reply.text, reply.evidence, reply.is_statement) == ("recorded", "", (), True)


async def test_a_question_without_a_topic_is_told_what_the_chat_can_do() -> None:
    reply = await ask("what about it?", make_passage("I can do anything."))
    assert reply.text == f"{ABILITIES}\n{COUNTS}"
    assert {"#/profile", "#/inbox"} <= {x.fragment for x in reply.links}


async def test_liked_food_is_found_by_the_tables() -> None:
    tastes = (Preference(subject=subject, score=1) for subject in ("sardines", "museums"))
    request = make_request("What do I like to eat?", profile=make_profile(*tastes))
    assert (
        await OfflineAnswerGenerator(remembering_embedder()).answer(request, discard_text)
    ).text == "Loves sardines."


async def test_a_day_outside_the_calendar_is_not_called_free() -> None:
    assert (await ask("Am I free on 5 May 2027?")).kind == "unknown"


async def test_a_portrait_leaves_out_private_and_superseded_entries() -> None:
    text = (await ask("What do you know about me?")).text
    assert [word for word in ("jazz", "Vegetarian", "egg", "steak") if word in text] == ["jazz", "Vegetarian"]


async def test_search_results_have_a_label_an_author_and_a_date() -> None:
    text = "The key is under the flower pot."
    reply = await ask("Is the key under the flower pot?", make_passage(f"Taxes are due. {text}", "Ben"))
    assert (reply.kind, reply.text) == (
        "search",
        f'{SEARCH_LABEL}\n- Ben wrote: "{text}" (Friday 20 November 2026)\n{ONLY_SEARCHED}',
    )


async def test_search_result_keeps_the_denial_that_follows_it() -> None:
    text = "People think the key is under the flower pot. But it isn't."
    assert f'"{text}"' in (await ask("Is the key under the flower pot?", make_passage(f"{text} Taxes are due."))).text


async def test_unrelated_text_and_earlier_questions_are_no_results() -> None:
    earlier = make_passage("whats my shoe size", source="chat")
    reply = await ask("What is my shoe size?", make_passage("Taxes are due."), earlier)
    assert (reply.kind, reply.text, reply.evidence) == ("unknown", f"{DONT_KNOW} {ABILITIES}\n{COUNTS}", ())


async def test_search_goes_by_words_while_the_embedder_is_unavailable() -> None:
    generator = OfflineAnswerGenerator(AsyncMock(embed=AsyncMock(side_effect=RetrievalError("down"))))
    reply = await generator.answer(
        make_request("Where is the tent?", make_passage("The tent is upstairs.")), discard_text
    )
    assert "upstairs" in reply.text


@pytest.mark.parametrize(
    ("question", "text", "kind"),
    [
        ("Where does my sister live?", "My sister lives in Ghent.", "search"),
        ("Where does my brother live?", "My sister lives in Ghent.", "unknown"),
    ],
)
async def test_a_near_miss_is_no_result(question: str, text: str, kind: str) -> None:
    def embed(texts: list[str]) -> list[list[float]]:  # a scripted cosine of 0.43
        return [[0.43, 0.9] if embedded == text else [1, 0] for embedded in texts]

    generator = OfflineAnswerGenerator(AsyncMock(embed=AsyncMock(side_effect=embed)))
    assert (await generator.answer(make_request(question, make_passage(text)), discard_text)).kind == kind


async def test_search_finds_what_has_expired_but_not_what_was_replaced() -> None:
    text = "I am flying to Bergen next week."
    for valid_until, kind in ((NOW, "search"), (None, "unknown")):
        entry = make_entry(TextLimit(text=text), quote=text, valid_until=valid_until, superseded_at=NOW)
        passage = ChatPassage(make_passage(text).evidence, NOW, superseded=(entry,))
        assert (await ask("When did I fly to Bergen?", passage)).kind == kind


@pytest.mark.parametrize("question", ["What is your cat called?", "Do you like opera?", "Are you free on 5 May 2027?"])
async def test_a_guest_without_an_answer_hears_that_it_was_not_shared(question: str) -> None:
    reply = await ask(question, make_passage("I can bring my gazebo."), asker="ben")
    assert (reply.kind, reply.text, reply.evidence) == ("unknown", "Ana has not shared that.", ())


@pytest.mark.parametrize(("cosine", "kinds"), [(0.45, ["search", "unknown"]), (0.7, ["search", "search"])])
async def test_a_guest_gets_only_close_search_results(cosine: float, kinds: list[str]) -> None:
    text = "The dog is Rex."

    def embed(texts: list[str]) -> list[list[float]]:  # scripted
        return [[cosine, (1 - cosine**2) ** 0.5] if embedded == text else [1, 0] for embedded in texts]

    generator = OfflineAnswerGenerator(AsyncMock(embed=AsyncMock(side_effect=embed)))
    requests = [make_request("What is the cat called?", make_passage(text), asker=asker) for asker in ("ana", "ben")]
    assert [(await generator.answer(request, discard_text)).kind for request in requests] == kinds


@pytest.mark.parametrize(
    "message",
    ["hi", "hi! what can you do?", "Hello there 👋", "Thanks!"],
)
async def test_a_greeting_gets_help(message: str) -> None:
    reply = await ask(message)
    assert reply.text.startswith(ABILITIES)
    assert not reply.is_statement


async def test_a_greeting_does_not_hide_the_question_after_it() -> None:
    assert (await ask("Hey, what do I like?")).text == "Loves jazz."
