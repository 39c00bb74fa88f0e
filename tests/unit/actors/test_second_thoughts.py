"""People say it by halves, or put it right in the next message: what holds afterwards."""

import pytest

from actors.matching.domains import Domain
from actors.matching.preference_match import Offer, impression
from parley.preferences import KnownPreference, Preference
from tests.unit.actors.village import Village


async def holding(*messages: str) -> list[Preference]:
    await (village := Village({"ana": "Ana"})).talk("ana", *messages)
    return [each.preference for each in (await (await village.twin("ana")).current_card()).current]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("talk", "against"),
    [
        ("I'm allergic to peanuts. | Sorry, I meant shellfish, not peanuts.", "shellfish"),
        ("I'm allergic to walnuts. | Sorry, not walnuts, hazelnuts", "hazelnuts"),
        ("I'm allergic to walnuts. | Oops, not walnuts but hazelnuts.", "hazelnuts"),
        ("I'm allergic to walnuts. | Sorry, not today, maybe tomorrow.", "walnuts"),
        ("I'm allergic to peanuts and eggs. | Oops, I meant milk not eggs", "milk, peanuts"),
        ("I'm allergic to peanuts. | I meant walnuts.", "peanuts, walnuts"),
        ("I'm allergic to peanuts and eggs. | Sorry, I meant milk.", "eggs, milk, peanuts"),
        ("I'm allergic to peanuts. | I meant it.", "peanuts"),
        ("I can't do Tuesday evenings. | Sorry, I meant Friday evenings.", "friday evenings"),
        ("I hate jazz. | Make that opera.", "opera"),
        ("I hate karaoke. | Sorry, I meant I hate sushi, not karaoke.", "sushi"),
        ("Sorry, I meant I hate sushi, not karaoke.", "sushi"),
        ("I hate sushi, not karaoke.", "sushi"),
        ("I'm allergic to nuts. | Sorry, I meant I hate sushi, not nuts.", "nuts, sushi"),
        ("Ich bin allergisch gegen Sesam. | Sorry, ich meinte Senf, nicht Sesam.", "Senf"),
        ("I don't like peanuts. | Sorry, I meant allergic to peanuts.", "peanuts, peanuts"),  # both hold
        ("I'm allergic to peanuts. | I meant walnuts. | Sorry, I meant hazelnuts.", "hazelnuts, peanuts, walnuts"),
        ("I hate jazz. What's on in Porto? | Sorry, I meant Lisbon.", "jazz"),
        ("Do I like fish? | Sorry, I meant shellfish.", ""),
        ("My budget is €20. | Make that €30.", "more than €30"),
        ("My budget is €20. | My budget is now €50.", "more than €50"),
        ("I'm not allergic to peanuts, but I am to shrimp.", "shrimp"),
        ("I'm not allergic to peanuts, just shrimp.", "shrimp"),
        ("I'm not allergic to peanuts, only to eggs and milk.", "eggs, milk"),
        ("I'm allergic to milk but my son is not allergic to nuts, just eggs.", "milk"),
        ("Ich vertrage weder Gluten noch Eier.", "Eier, Gluten"),
        ("Ich esse weder Fleisch noch Fisch.", "Fisch, Fleisch"),
    ],
)
async def test_what_is_refused_is_what_was_meant_and_nothing_of_it_is_liked(talk: str, against: str) -> None:
    held = await holding(*talk.split(" | "))
    assert ", ".join(sorted(each.object for each in held if each.polarity < 0)) == against
    assert [each.object for each in held if each.polarity > 0 and each.strength > 0.25] == []


@pytest.mark.parametrize(
    "talk",
    [
        "Between us, I hate jazz. | Sorry, I meant opera.",
        "Don't tell anyone. | I hate jazz. | Sorry, I meant opera.",
        "Sag's keinem, aber ich hasse Lasagne.",
        "Behalt's für dich, ich hasse Lasagne.",
        "Kein Wort zu Ben, ich hasse Lasagne.",
        "Tell no one, but I hate lasagne.",
        "I love opera. | Please keep what I just said private.",
    ],
)
async def test_a_confidence_stays_one(talk: str) -> None:
    await (village := Village({"ana": "Ana"})).talk("ana", *talk.split(" | "))
    card = await (await village.twin("ana")).current_card()
    assert len(card.current) == 1
    assert all(each.preference.private for each in card.preferences)


@pytest.mark.parametrize("later", ["I'm no longer allergic to sesame.", "Sorry, I meant celery, not sesame."])
async def test_the_half_of_a_sentence_that_is_over_is_not_told_with_the_other(later: str) -> None:
    talk = ("I'm allergic to peanuts and sesame.", later, "What am I allergic to?")
    *_, answer = await Village({"ana": "Ana"}).talk("ana", *talk)
    assert "peanuts" in answer and "sesame" not in answer


async def test_an_allergy_that_is_over_is_no_wish() -> None:
    held = await holding("I'm allergic to eggs.", "I'm not allergic to eggs any more.")
    assert [(each.slot, each.polarity) for each in held] == [("allergy:egg", 0)]
    known = KnownPreference(evidence_id="e", preference=held[0])
    assert impression(known, Offer("eggs", Domain.FOOD, "menu"), lambda _, __: 0.0) is None


@pytest.mark.parametrize(
    ("message", "noted"),
    [
        ("Tell nobody: I am allergic to celery.", True),
        ("Please don't tell anyone, but I'm pregnant, so no wine for me.", True),
        ("Please keep what I just said private.", True),
        ("Tell nobody: where do I live?", False),
    ],
)
async def test_what_is_told_behind_a_request_for_silence_is_no_question(message: str, noted: bool) -> None:
    (answer,) = await Village({"ana": "Ana"}).talk("ana", message)
    assert answer.startswith("Noted.") is noted


async def test_an_allergy_that_is_over_is_not_told_as_a_taste() -> None:
    *_, answer = await Village({"ana": "Ana"}).talk("ana", "I'm not allergic to eggs any more.", "What do I like?")
    assert "like eggs" not in answer


@pytest.mark.parametrize(
    ("later", "ended"),
    [
        ("I'm no longer allergic to eggs.", True),
        ("I used to be allergic to eggs, but I grew out of it.", True),
        ("I was allergic to eggs as a child. I've grown out of it.", True),
        ("Good news: I've outgrown my egg allergy!", True),
        ("I don't have an egg allergy any more.", True),
        ("My egg allergy is gone.", True),
        ("Ich bin nicht mehr gegen Eier allergisch.", True),
        ("Ich habe keine Eierallergie mehr.", True),
        ("Früher war ich allergisch gegen Eier, das hat sich verwachsen.", True),
        ("I never grew out of my egg allergy.", False),
        ("I thought I had outgrown my egg allergy.", False),
        ("Have I outgrown my egg allergy?", False),
        ("I grew out of my egg allergy. Now it is back.", False),
        ("Mum says I grew out of my egg allergy.", False),
        ("My son was allergic to eggs, but he grew out of it.", False),
        ("I grew out of my milk allergy, but not my egg allergy.", False),
    ],
)
async def test_an_allergy_in_a_file_ends_when_its_person_later_says_plainly_that_it_is_over(
    later: str, ended: bool
) -> None:
    await (village := Village({"ana": "Ana"})).upload("ana", "me.md", "Allergies: eggs, kiwi", shared=False)
    await village.talk("ana", later)
    held = (each.preference for each in (await (await village.twin("ana")).current_card()).current)
    refused = {each.slot for each in held if each.polarity < 0} - {"allergy:milk"}
    assert refused == ({"allergy:kiwi"} if ended else {"allergy:kiwi", "allergy:egg"})


async def test_who_no_longer_uses_a_wheelchair_no_longer_needs_a_way_without_steps() -> None:
    held = await holding("I use a wheelchair.", "I no longer use a wheelchair.")
    assert [each.is_an_ending for each in held if each.object == "step-free access"] == [True]
