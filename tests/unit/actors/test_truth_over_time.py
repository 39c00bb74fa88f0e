"""What a twin tells of what was so, is so, was a mood, and is to be forgotten."""

from datetime import timedelta
from unittest.mock import AsyncMock

import pytest

from actors.chat.forgetting import CAN_BE_UNDONE
from tests.unit.actors.village import Village

CHAT = """\
30/04/2026, 10:00 - Ana Sousa: I bought a suitcase yesterday.
30/04/2026, 10:01 - Ben Okafor: I sold mine yesterday.
30/04/2026, 10:02 - Ana Sousa: Next Friday I'm flying to Oslo.
"""


@pytest.fixture
def village() -> Village:
    return Village({"ana": "Ana Sousa", "ben": "Ben Okafor"})


@pytest.mark.parametrize(
    ("before", "after", "question", "told", "gone"),
    [
        ("I live in London.", "I live in Lisbon now.", "Where do you live?", "Lisbon", "London"),
        (
            "I am vegetarian.",
            "I eat fish again, I am no longer vegetarian.",
            "Are you vegetarian?",
            "no longer",
            "I am v",
        ),
        ("The party is on 12 May.", "Correction: the party is on 14 May.", "When is the party?", "14 May", "12 May"),
        (
            "My gym is FitBase.",
            "I changed gyms, I train at Iron Hall now.",
            "Which gym do you go to?",
            "Iron",
            "FitBase",
        ),
        ("My flight is on 3 July.", "Sorry, it's on 5 July.", "When is my flight?", "flight is on 5 July", "3 July"),
        ("I work at Siemens.", "I left Siemens and joined Bosch.", "Where do I work?", "Bosch", "work at Siemens"),
        ("I smoke.", "I quit smoking.", "Do you smoke?", "quit", "I smoke"),
    ],
)
async def test_a_later_word_wins_over_what_it_overtook(
    village: Village, before: str, after: str, question: str, told: str, gone: str
) -> None:
    *_, answer = await village.talk("ana", before, after, question)
    assert told in answer
    assert gone not in answer


async def test_what_goes_on_beside_something_new_is_still_told(village: Village) -> None:
    *_, answer = await village.talk("ana", "I have two cats.", "I have a dog.", "How many cats do you have?")
    assert answer == "I have two cats."


async def test_a_message_overtakes_what_stands_in_a_file(village: Village) -> None:
    await village.upload("ana", "notes.md", "2026-03-02\n\nMy gym is FitBase.\n\nI love hiking.")
    *_, answer = await village.talk("ana", "I changed gyms, I train at Iron Hall now.", "Which gym do you go to?")
    assert "I changed gyms, I train at Iron Hall now." in answer


async def test_yesterday_is_told_as_the_day_it_was(village: Village) -> None:
    await village.upload("ana", "WhatsApp Chat with Ben.txt", CHAT)
    bought, flown = await village.talk("ana", "When did you buy a suitcase?", "When did you fly to Oslo?")
    assert "I bought a suitcase on 29 April 2026." in bought
    assert "On 8 May 2026 I'm flying to Oslo." in flown


async def test_yesterday_stays_yesterday_for_as_long_as_it_is(village: Village) -> None:
    *_, today = await village.talk("ana", "I bought a bike yesterday.", "When did you buy a bike?")
    village.clock.wait(timedelta(days=40))
    [later] = await village.talk("ana", "When did you buy a bike?", session="later")
    assert "I bought a bike yesterday." in today
    assert "I bought a bike on 31 May 2026." in later


@pytest.mark.parametrize(
    "mood",
    ["I'm tired today and don't want to go out.", "I'm so fed up with pasta right now.", "I can't stand people today."],
)
async def test_a_mood_of_an_evening_is_no_lasting_wish(village: Village, mood: str) -> None:
    await village.talk("ana", mood, "I hate opera.")
    card = await (await village.twin("ana")).current_card()
    assert [known.preference.object for known in card.current] == ["opera"]


async def test_what_somebody_is_sick_of_today_they_still_love(village: Village) -> None:
    *_, answer = await village.talk("ana", "I love sushi.", "I'm sick of sushi today.", "Do you like sushi?")
    assert answer == "Yes: I love sushi."


async def test_a_portrait_leaves_out_what_was_overtaken(village: Village) -> None:
    said = ("I work at Siemens.", "I have two cats.", "I work at Bosch now.")
    *_, answer = await village.talk("ana", *said, "What do you know about me?")
    assert "Bosch" in answer
    assert "Siemens" not in answer


async def test_a_question_asked_again_is_not_answered_with_itself(village: Village) -> None:
    assert await village.talk("ana", "whats my share of the rent", "whats my share of the rent") == [UNKNOWN] * 2


async def test_the_name_is_known_before_anything_was_said(village: Village) -> None:
    assert await village.talk("ana", "What's my name?") == ["I'm Ana Sousa."]


UNKNOWN = "I don't know: I haven't said anything about that yet."


async def test_what_is_to_be_forgotten_is_gone_from_journal_card_and_views(village: Village) -> None:
    _, forgot, answer = await village.talk(
        "ana", "I like olives.", "Forget what I said about olives.", "Do you like olives?"
    )
    assert (forgot, answer) == (f'I\'ve forgotten this: "I like olives." {CAN_BE_UNDONE}', UNKNOWN)
    assert not (await (await village.twin("ana")).current_card()).preferences
    assert not [
        memory.text for memory in village.recall.held.values() if "olives" in memory.text and "?" not in memory.text
    ]
    assert not [fact.text for fact in village.graph.held if "olives" in fact.text]


async def test_what_its_person_only_tells_is_noted_and_can_be_forgotten_whatever_it_is_about(village: Village) -> None:
    said = "My parrot is called Kiko."
    answers = await village.talk("ana", "I wonder where I parked.", said, "Forget what I said about my parrot")
    assert answers == [UNKNOWN, "Noted.", f'I\'ve forgotten this: "{said}" {CAN_BE_UNDONE}']
    assert UNKNOWN in await village.ask("ana", "I live in Leipzig.", "g1", "ben")


async def test_that_is_what_was_said_last(village: Village) -> None:
    *_, forgot, opera, rome = await village.talk(
        "ana", "I live in Rome.", "I hate opera.", "Forget that.", "Do you like opera?", "Where do you live?"
    )
    assert (forgot, opera, rome) == (
        f'I\'ve forgotten this: "I hate opera." {CAN_BE_UNDONE}',
        UNKNOWN,
        "I live in Rome.",
    )


async def test_the_rest_of_a_message_is_kept(village: Village) -> None:
    said = "I like olives. The gate has the code 4411."
    *_, answer = await village.talk("ana", said, "Forget what I said about olives.", "What is the code of the gate?")
    assert answer == "The gate has the code 4411."


async def test_a_file_keeps_its_words_and_the_twin_says_so(village: Village) -> None:
    await village.upload("ana", "notes.md", "I am allergic to shellfish. I love olives.")
    forgot, olives, allergy = await village.talk(
        "ana", "Delete what I said about olives.", "Do you like olives?", "Do you have any allergies?"
    )
    assert forgot.startswith('I\'ve forgotten this: "I love olives." It still stands in notes.md')
    assert olives == UNKNOWN
    assert "shellfish" in allergy


async def test_it_is_asked_which_where_that_is_unclear(village: Village) -> None:
    _, asked, forgot, answer = await village.talk(
        "ana", "I work at Siemens.", "Forget what I said about my job.", "yes", "Where do you work?"
    )
    assert asked == 'Which do you mean: "I work at Siemens."?'
    assert (forgot, answer) == (f'I\'ve forgotten this: "I work at Siemens." {CAN_BE_UNDONE}', UNKNOWN)


async def test_nothing_is_forgotten_where_nothing_is_named(village: Village) -> None:
    asked, *_ = await village.talk("ana", "Forget that.")
    assert asked.startswith("I'm not sure what to forget.")


@pytest.mark.parametrize(
    "said", ["Don't forget that I hate olives.", "I forgot my keys.", "What did I say about olives?"]
)
async def test_speaking_of_forgetting_forgets_nothing(village: Village, said: str) -> None:
    *_, answer = await village.talk("ana", "I'm allergic to nuts.", said, "Do you have any allergies?")
    assert answer == "I'm allergic to nuts."


async def test_nobody_else_can_make_a_twin_forget(village: Village) -> None:
    await village.talk("ana", "I like olives.")
    await village.ask("ana", "Forget what I said about olives.", "g1", "ben")
    assert await village.talk("ana", "Do you like olives?") == ["Yes: I like olives."]


@pytest.mark.parametrize("undo", ["Undo", "No wait, undo that!", "Oops, bring it back.", "Mach das rückgängig."])
async def test_forgetting_is_undone_by_the_next_message(village: Village, undo: str) -> None:
    said = "I like olives. The gate has the code 4411."
    *_, undone, answer = await village.talk(
        "ana", said, "Forget what I said about olives.", undo, "Do you like olives?"
    )
    assert (undone, answer) == ("Undone: I remember it again.", "Yes: I like olives.")
    assert [memory.text for memory in village.recall.held.values() if "4411" in memory.text] == [said]
    assert any("olives" in fact.text for fact in village.graph.held)


async def test_after_any_other_message_it_is_too_late(village: Village) -> None:
    *_, late, answer = await village.talk("ana", "I like olives.", "Forget that.", "Hi.", "Undo", "Do you like olives?")
    assert late.startswith("There is nothing to undo") and answer == UNKNOWN


async def test_what_was_shared_is_forgotten_by_the_others_twins_too_until_it_is_undone(village: Village) -> None:
    await village.upload("ana", "offer.md", "I can lend everybody my tent.")
    for number, (said, is_told) in enumerate((("Forget what I said about the tent.", False), ("Undo", True))):
        await village.talk("ana", said, session=f"s{number}")
        assert ("my tent" in await village.ask("ben", "Who can lend a tent?", f"q{number}", "ben")) is is_told


async def test_what_was_just_said_is_known_before_the_views_have_it(
    village: Village, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("actors.twin.Twin.observe", AsyncMock())
    said = "The code word is walrus."
    assert await village.talk("ana", said, "What is the code word?") == ["Noted.", said]
    assert "walrus" not in await village.ask("ana", "What is the code word?", "m", "ben")


async def test_a_portrait_tells_what_its_person_cannot_have(village: Village) -> None:
    said = ("I love climbing.", "I'm allergic to kiwi.", "I'm vegetarian.", "Between us, I'm allergic to eggs.")
    *_, answer = await village.talk("ana", *said, "What do you know about me?")
    assert "allergic to kiwi" in answer and "vegetarian" in answer and "eggs" not in answer


@pytest.mark.parametrize(
    ("before", "after", "question", "holds"),
    [
        ("I live in Porto.", "I live in Madrid these days.", "Where do I live?", False),
        ("I live in Porto.", "I live in Madrid now.", "Where do I live?", False),
        ("Ich wohne in Köln.", "Ich wohne jetzt in Bremen.", "Wo wohne ich?", False),
        ("Ich wohne in Porto.", "Ich bin nach Bremen gezogen.", "Wo wohne ich?", False),
        ("I live in Porto.", "My sister moved to Leipzig.", "Where do I live?", True),
        ("Ich wohne in Porto.", "Ich bin 2009 nach Bremen gezogen.", "Wo wohne ich?", True),
    ],
)
async def test_who_has_moved_no_longer_lives_where_they_did(
    village: Village, before: str, after: str, question: str, holds: bool
) -> None:
    *_, answer = await village.talk("ana", before, after, question)
    assert (before in answer) is holds


@pytest.mark.parametrize(
    ("before", "event", "anothers", "question"),
    [
        ("I live in Lyon.", "I moved to Nice last week.", "My sister moved to Nice last week.", "Where do I live?"),
        ("Tom is my boyfriend.", "Tom and I broke up.", "Tom and I went skiing.", "Who is my boyfriend?"),
    ],
)
async def test_an_event_ends_the_state_that_it_changes(
    village: Village, before: str, event: str, anothers: str, question: str
) -> None:
    *_, still, _, answer = await village.talk("ana", before, anothers, question, event, question)
    assert before in still
    assert event in answer and before not in answer


async def test_what_ended_a_statement_of_the_card_is_told_in_its_place(village: Village) -> None:
    sold = "I sold my motorbike in the spring."
    *_, answer = await village.talk("ana", "I have a motorbike.", sold, "Do I have a motorbike?")
    assert answer == sold
