"""An end reaches what was said in another file or message, and nothing that still holds."""

from datetime import timedelta
from time import process_time

import pytest

from actors.card.card import for_a_room
from actors.chat.overtaking import leaves_alone
from tests.unit.actors.village import Village

FENCING = "I can't do Wednesdays, I have fencing."


@pytest.fixture
def village() -> Village:
    return Village({"ana": "Ana Sousa", "ben": "Ben Okafor"})


async def holding(village: Village) -> set[str]:
    return {known.preference.quote for known in (await (await village.twin("ana")).current_card()).current}


@pytest.mark.parametrize(
    ("before", "after", "holds"),
    [
        (FENCING, "I quit the Wednesday fencing.", False),
        (FENCING, "I've stopped going to fencing.", False),
        (FENCING, "Fencing has moved to Saturdays.", False),
        (FENCING, "Fechten ist jetzt immer freitags, nicht mehr mittwochs.", True),
        (FENCING, "Fencing is on Fridays now.", False),
        (FENCING, "I have quit fencing.", False),
        ("I can't do Wednesdays.", "I quit the Wednesday fencing.", False),
        ("I can't do Wednesday evenings.", "Wednesdays are fine again.", False),
        ("I can't do 9 July, I'm at a hearing.", "The hearing on 9 July has been postponed to August.", False),
        ("I can't do 9 July, I'm at a funeral.", "The hearing on 9 July has been postponed to August.", True),
        ("I can't do Wednesdays, I have dialysis.", "I quit the Wednesday fencing.", True),
        ("I can't do Wednesday evenings.", "I don't drive on Wednesdays any more.", True),
        (FENCING, "Fencing has moved to the school gym.", True),
        (FENCING, "Fencing has moved to 8 pm.", True),
        (FENCING, "Ben thinks I quit fencing.", True),
        (FENCING, "I quit fencing and then joined again.", True),
        ("Mittwochs kann ich nicht, da habe ich Dialyse.", "I quit the Wednesday fencing.", True),
        ("I can't do Wednesdays.", "The bin collection has moved from Wednesdays to Fridays.", True),
        ("I can't do Mondays, I take my son to football.", "I gave up football.", True),
        ("I can't do Mondays (choir) or Thursdays (work).", "I quit choir.", True),
        ("I can't do Mondays, I have choir and then my night shift.", "I quit the Monday choir.", True),
        ("I can't do Tuesdays, I have a Spanish class.", "I quit my Tuesday yoga class.", True),
        ("I can't do Fridays, I'm at work.", "Work has finished.", True),
        (FENCING, "Fencing is postponed to tomorrow.", True),
        (FENCING, "I stopped fencing for two weeks.", True),
        (FENCING, "Fencing is on Fridays now too.", True),
        (FENCING, "I quit fencing in 2010 but I'm back now.", True),
        (FENCING, "I don't like fencing any more.", True),
        ("I love sailing.", "I gave up sailing.", False),
        ("I love sailing.", "I sold my sailing jacket.", True),
        ("I love chocolate.", "Ben gave up chocolate.", True),
        ("I'm allergic to celery.", "I gave up celery.", True),
        ("I'm vegetarian.", "I eat meat again.", False),
        ("I'm pescatarian.", "I stopped being pescatarian in May.", False),
        ("I'm vegetarian.", "I'm not vegan any more.", True),
        ("I'm vegetarian.", "People think I eat meat again.", True),
        ("I'm vegetarian.", "No way I eat meat again.", True),
        ("I'm vegetarian.", "I'll be dead before I eat meat again.", True),
        ("I'm vegetarian.", "Auf keinen Fall esse ich wieder Fleisch.", True),
        ("I'm vegetarian.", "I was pescatarian until 2019.", True),
        ("I'm vegan.", "I was vegetarian until 2019.", True),
        ("I'm vegan.", "I eat meat again.", False),
        ("I'm vegetarian.", "Inzwischen esse ich wieder Fleisch.", False),
        ("I'm coeliac.", "I gave up being coeliac.", True),
    ],
)
async def test_a_message_ends_what_a_file_said(village: Village, before: str, after: str, holds: bool) -> None:
    await village.upload("ana", "notes.md", f"2026-05-02\n\n{before}")
    await village.talk("ana", after)
    assert (before in await holding(village)) is holds


async def test_an_end_in_confidence_is_private(village: Village) -> None:
    await village.upload("ana", "notes.md", f"2026-05-02\n\n{FENCING}")
    await village.talk("ana", "Between us, I quit fencing.")
    card = await (await village.twin("ana")).current_card()
    assert {known.preference.private for known in card.current} == {True}


async def test_what_was_given_up_is_no_experience_in_a_room(village: Village) -> None:
    await village.talk("ana", "I dropped out of bookkeeping.")
    card = await (await village.twin("ana")).current_card()
    assert card.current and not for_a_room(card).current


async def test_the_day_that_was_given_up_is_no_appointment(village: Village) -> None:
    await village.upload("ana", "notizen.md", "Dienstags-Rudern hab ich im Mai gekündigt, der Abend ist wieder frei.")
    card = await (await village.twin("ana")).current_card()
    assert not [known for known in card.current if known.preference.polarity < 0]


@pytest.mark.parametrize(
    ("said", "lasts"), [("I could watch otters all day", True), ("I'm craving noodles right now", False)]
)
async def test_a_wish_in_a_chat_with_others_passes_only_by_a_word_of_the_hour(
    village: Village, said: str, lasts: bool
) -> None:
    chat = f"30/04/2026, 10:00 - Ben Okafor: Any ideas?\n30/04/2026, 10:01 - Ana Sousa: {said}\n"
    await village.upload("ana", "WhatsApp Chat with Ben.txt", chat)
    assert (said in await holding(village)) is lasts


@pytest.mark.parametrize(
    ("before", "after", "question", "holds"),
    [
        ("Tom is my boyfriend.", "Tom and I almost broke up.", "Who is my boyfriend?", True),
        ("I have a camper.", "We might sell the camper.", "Do I have a camper?", True),
        ("I have a helmet for my motorbike.", "I sold my motorbike.", "Do I have a helmet?", True),
        ("I have a piano stool.", "We gave away the piano.", "Do I have a piano stool?", True),
        ("I live in Berlin.", "We moved to Leipzig.", "Where do I live?", False),
        ("I live in Berlin.", "I moved to Germany last year.", "Where do I live?", True),
        ("I live in Berlin.", "We moved to Paris, hated it and left.", "Where do I live?", True),
        ("I live in Berlin.", "We moved to Linux.", "Where do I live?", True),
        ("I live in Berlin.", "I live in Kreuzberg.", "Do I live in Berlin?", True),
        ("I live in Spain.", "I live in Madrid now.", "Do I live in Spain?", True),
    ],
)
async def test_only_what_happened_ends_a_state_and_only_its_own(
    village: Village, before: str, after: str, question: str, holds: bool
) -> None:
    await village.talk("ana", before)
    village.clock.wait(timedelta(hours=1))
    *_, answer = await village.talk("ana", after, question)
    assert (before in answer) is holds


def test_a_hostile_sentence_is_read_in_linear_time() -> None:
    began = process_time()
    assert not leaves_alone("I may " * 10_000 + ",", "I have a camper.")
    assert process_time() - began < 1
