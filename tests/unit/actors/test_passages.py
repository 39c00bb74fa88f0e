"""Answers by retrieval: the place nearest to the question, if it has what is asked for; a portrait of oneself."""

import asyncio
from datetime import timedelta

import pytest

from actors.chat.finding.outline import outline
from actors.chat.question_context import DONT_KNOW, Asked, Reply
from actors.chat.reply import read_and_compose
from actors.chat.retrieval import Hearing, Retrieval
from actors.dependencies import Principal
from actors.matching.similarity import Meaning
from memory.encoders.reader import ShippedReader
from parley.preferences import PreferenceCard
from parley.records import Evidence, Memory
from tests.encoders import shipped_embedder
from tests.unit.actors.cards import NOW, card, said
from tests.unit.actors.village import Village

MEANING = Meaning(shipped_embedder())
NOTES = Evidence(
    id="notes",
    source="document",
    whose="own",
    quote="Rained all day. The bakery with the blue door in Tavira was lovely. It was called Pão Quente. Slept badly.",
)
CARD = card(
    said("fact", "am a carpenter", 0, quote="I'm a carpenter.", id="trade"),
    said("like", "rowing", 1, 0.9, quote="I love rowing.", id="rowing"),
    said("dislike", "karaoke", -1, 0.9, quote="I hate karaoke.", id="karaoke"),
)


async def ask(question: str, known: PreferenceCard, *evidence: Evidence) -> Reply:
    return await read_and_compose(Asked(question, known, NOW, evidence), MEANING, ShippedReader())


async def test_an_answer_that_stands_in_the_next_sentence_is_told_with_the_one_that_was_found() -> None:
    reply = await ask("that bakery in Tavira with the blue door, what was it called?", card(), NOTES)
    assert reply.answer == "The bakery with the blue door in Tavira was lovely. It was called Pão Quente."
    assert [each.id for each in reply.evidence] == ["notes"]


async def test_a_place_without_the_price_that_is_asked_for_is_no_answer() -> None:
    assert not (await ask("how much did the bakery with the blue door in Tavira cost?", card(), NOTES)).known


async def test_a_sentence_about_the_right_thing_answers_only_what_it_says() -> None:
    note = NOTES.model_copy(update={"quote": "My sister Ida lives in Oslo. I love sushi."})
    assert (await ask("What is my sister's name?", card(), note)).answer == "My sister Ida lives in Oslo."
    assert not (await ask("What is my sister's job?", card(), note)).known


async def test_a_question_that_was_typed_without_its_mark_is_no_answer() -> None:
    typed = NOTES.model_copy(update={"source": "chat", "quote": "where did i put the spare key"})
    assert not (await ask("Where is the spare key?", card(), typed)).evidence


async def test_a_later_file_does_not_end_a_sentence_that_it_only_resembles() -> None:
    village = Village({"nora": "Nora"})
    await village.upload("nora", "a.txt", "Date: 2026-01-05\n\nthinking about Whitby", shared=False)
    await village.upload("nora", "b.txt", "Date: 2026-03-05\n\nGo to Whitby.", shared=False)
    assert "thinking about Whitby" in (await village.talk("nora", "What was I thinking about?"))[0]


async def test_a_fact_is_told_in_the_sentence_that_holds_it() -> None:
    letter = NOTES.model_copy(update={"quote": "It was raining. I live in Porto. My cat is asleep."})
    assert (await ask("Where do I live?", card(), letter)).answer == "I live in Porto."


async def test_a_sentence_of_two_people_answers_with_the_owners_part() -> None:
    letter = NOTES.model_copy(update={"quote": "My sister Ida lives in Oslo, but I live in Porto."})
    assert "Oslo" not in (await ask("Where do you live?", card(), letter)).answer


async def test_what_only_comes_near_is_shown_and_not_told_as_the_answer() -> None:
    note = NOTES.model_copy(update={"quote": "Lent the good tent to Priyanka till June. The stove leaks."})
    assert (await ask("who did I lend the tent to?", card(), note)).answer.startswith("Lent the good tent")
    assert "Priyanka" in (await ask("who has got my camping things?", card(), note)).answer
    reply = await ask("how old is the tent that I lent to Priyanka?", card(), note)
    assert reply.answer.startswith("I'm not sure. What comes nearest is this: \"Lent the good tent to Priyanka")
    assert (reply.known, [each.id for each in reply.evidence]) == (False, ["notes"])
    assert not (await ask("What's the capital of Peru?", card(), note)).evidence


async def test_somebody_elses_words_are_told_under_their_name() -> None:
    theirs = NOTES.model_copy(update={"whose": "other", "speaker": "Rui"})
    reply = await ask("that bakery in Tavira with the blue door, what was it called?", card(), theirs)
    assert reply.answer.startswith('Rui wrote: "The bakery')


@pytest.mark.parametrize("question", ["Tell me about myself", "so who am I then?", "What sort of person am I?"])
async def test_who_asks_what_they_are_like_hears_a_portrait(question: str) -> None:
    reply = await ask(question, CARD)
    assert reply.answer == "I'm a carpenter. I like rowing. I don't like karaoke."
    assert [each.id for each in reply.evidence] == ["trade", "rowing", "karaoke"]


@pytest.mark.parametrize("question", ["Seit wann lasse ich den Wein stehen?", "Was kostet mich der Flug nach Rom?"])
async def test_a_german_question_about_one_thing_is_not_answered_with_a_portrait(question: str) -> None:
    assert not (await ask(question, CARD)).known


async def test_a_portrait_leaves_out_what_is_private() -> None:
    known = said("fact", "am in debt", 0, quote="I'm in debt.", id="debt")
    known = known.model_copy(update={"preference": known.preference.model_copy(update={"private": True})})
    assert not (await ask("Describe me.", card(known))).known


async def test_the_answer_to_a_question_in_ones_notes_is_told_with_it() -> None:
    note = NOTES.model_copy(update={"quote": "The bakery with the blue door in Tavira = Pão Doce?? no. Pão Quente."})
    reply = await ask("that bakery in Tavira with the blue door, what was it called?", card(), note)
    assert reply.answer == "The bakery with the blue door in Tavira = Pão Doce?? no. Pão Quente."


async def test_more_than_a_dozen_memories_are_gathered() -> None:
    village = Village({"nora": "Nora"})
    for number in range(14):  # the village tells files apart by their length
        await village.upload("nora", f"{number}.txt", f"The tent number {10**number} is green.", shared=False)
    me = Principal("nora", "Nora", (), "UTC")
    await village.twin("nora")
    recalled = await Retrieval(me, village.ports).gather(Hearing("Which colour is the tent?", "s", "asked", "nora"))
    assert len(recalled.evidence) == 14


async def test_the_keyword_index_is_made_once_and_loses_what_is_forgotten_meanwhile(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    village, fetches, fetched = Village({"nora": "Nora"}), list[str](), asyncio.Event()
    await village.upload("nora", "tent.txt", "The tent is green.", shared=False)
    await village.twin("nora")
    stored = await village.recall.everything("nora")

    async def slowly(person: str) -> list[Memory]:
        fetches.append(person)
        await fetched.wait()
        return stored

    monkeypatch.setattr(village.recall, "everything", slowly)
    retrieval = Retrieval(Principal("nora", "Nora", (), "UTC"), village.ports)
    forgetting = retrieval.written([], [each.metadata["journal_id"] for each in stored])
    together = asyncio.gather(retrieval.own_words(), retrieval.own_words(), forgetting)
    asyncio.get_running_loop().call_soon(fetched.set)  # once all three have begun
    before, *_ = await together
    assert before
    assert (fetches, await retrieval.own_words()) == (["nora"], [])


@pytest.mark.parametrize("question", ["What time does my train leave?", "How much of it are we free to spend?"])
async def test_a_question_about_something_else_is_not_answered_with_free_time(question: str) -> None:
    sundays = said("availability", "sundays", -1, quote="Sundays don't work for me.", id="sundays")
    assert not (await ask(question, card(sundays))).known


@pytest.mark.parametrize(
    ("text", "question", "answer"),
    [
        (
            "**3 May 2021**\nGave up smoking.\n\n**9 June 2022**\nNew bike.",
            "When did I give up smoking?",
            "3 May 2021: Gave up smoking.",
        ),
        ("Dislikes:\n- olives\n\nLikes:\n- figs", "What did I say about olives?", "Dislikes: olives."),
        (
            "After a long search through the whole town we bought the piano from\nMrs Okafor.",
            "Who sold us the piano?",
            "After a long search through the whole town we bought the piano from Mrs Okafor.",
        ),
    ],
)
async def test_a_sentence_is_told_whole_with_the_date_or_heading_it_needs(
    text: str, question: str, answer: str
) -> None:
    assert (await ask(question, card(), NOTES.model_copy(update={"quote": text}))).answer == answer


async def test_an_appointment_is_found_by_tomorrow_and_told_in_plain_words() -> None:
    day = NOW + timedelta(days=1)
    lines = [f"Shift: {each:%F} {hour} UTC to {each:%F} 22:00 UTC" for each, hour in ((NOW, "08:00"), (day, "14:00"))]
    calendar = NOTES.model_copy(update={"whose": "other", "quote": "\n".join(lines)})
    reply = await ask("What time is my shift tomorrow?", card(), calendar)
    assert reply.answer == f'My calendar says: "Shift: {day:%A %-d %B %Y}, 14:00 to 22:00"'


async def test_a_question_about_somebody_else_is_answered_from_what_they_shared() -> None:
    village = Village({"ana": "Ana", "ben": "Ben"})
    await village.upload("ana", "ana.txt", "I love grilled sardines.")
    await village.upload("ben", "ben.txt", "I love chess.", shared=False)
    assert await village.talk("ben", "What does Ana love?", "Do I like chess?", "Do I like opera?") == [
        'Ana wrote: "I love grilled sardines."',
        "Yes: I love chess.",
        DONT_KNOW,
    ]


async def test_yesterday_in_a_diary_counts_from_its_own_entry() -> None:
    village = Village({"ana": "Ana"})
    await village.upload(
        "ana", "d.md", "## 2026-01-05\n\nSnow.\n\n## 2026-03-10\n\nThe roofer came yesterday.", shared=False
    )
    assert "came on 9 March 2026" in (await village.talk("ana", "When did the roofer come?"))[0]


async def test_a_portrait_begins_with_the_trade_that_a_form_names() -> None:
    form = NOTES.model_copy(update={"quote": "Shoe size: 41\nOccupation: tram driver"})
    assert (await ask("How would you introduce me?", card(), form)).answer == "Occupation: tram driver."


async def test_a_career_is_told_by_its_stations_and_nobody_elses() -> None:
    stations = ["I spent nine years as a customs officer.", "Now I work as a florist."]
    notes = NOTES.model_copy(update={"quote": "\n\n".join([*stations, "My uncle is a judge.", "I was a bit late."])})
    reply = await ask("What's my career been?", card(), notes)
    assert reply.answer in (" ".join(stations), " ".join(reversed(stations)))


async def test_a_table_can_be_shared_with_a_project() -> None:
    village = Village({"ana": "Ana", "ben": "Ben"})
    await village.upload("ana", "chores.csv", "chore,who,minutes\nbins,Jodie,5\nkitchen,Luca,50\n")
    assert "Jodie" in (await village.talk("ben", "Who does the bins?"))[0]


@pytest.mark.parametrize(
    ("text", "question"),
    [("My wife is called Rosa.", "What's my mother's name?"), ("I play tennis.", "Do I play golf?")],
)
async def test_a_sentence_of_the_same_build_about_something_else_is_no_answer(text: str, question: str) -> None:
    assert (await ask(question, card(), NOTES.model_copy(update={"quote": text}))).answer == DONT_KNOW


@pytest.mark.parametrize(
    "question",
    [
        "What date is payday?",
        "When did your aunt pass away?",
        "Are touch-ups free?",
        "Who is your sister's dentist?",
        "Does your son have allergies?",
    ],
)
async def test_a_question_that_only_shares_a_word_with_a_frame_is_not_answered_from_the_card(question: str) -> None:
    known = card(
        said("availability", "sundays", -1, quote="Sundays don't work for me.", id="sundays"),
        said("relation", "Mia (sister)", 0, quote="My sister Mia lives in Braga.", id="mia"),
        said("dealbreaker", "shellfish", -1, 1.0, quote="I'm allergic to shellfish.", id="allergy"),
    )
    assert not (await ask(question, known)).known


async def test_a_sentence_that_speaks_of_them_is_told_with_what_it_means() -> None:
    note = NOTES.model_copy(update={"quote": "I got six tulip bulbs. I planted them on Friday."})
    assert "tulip" in (await ask("What did I plant on Friday?", card(), note)).answer


async def test_when_a_journey_is_asked_for_the_list_of_free_times_is_no_answer() -> None:
    sundays = said("availability", "sundays", -1, quote="Sundays don't work for me.", id="sundays")
    assert "Sundays" not in (await ask("Which week am I away with the rowing club?", card(sundays))).answer


@pytest.mark.parametrize(
    ("text", "question"),
    [
        ("Ben is allergic to cats.", "Do I have any allergies?"),
        ("My husband is allergic to wasps.", "Am I allergic to wasps?"),
        ("Tilda loves marzipan.", "Do I like marzipan?"),
    ],
)
async def test_somebody_elses_trait_is_not_told_to_who_asks_for_their_own(text: str, question: str) -> None:
    asked = Asked(question, card(), NOW, [NOTES.model_copy(update={"quote": text})], asker=card().person)
    assert not (await read_and_compose(asked, MEANING, ShippedReader())).evidence


async def test_what_one_will_not_eat_is_also_what_one_dislikes_and_what_one_cannot_is_not() -> None:
    known = card(
        said("dealbreaker", "shellfish", -1, 1.0, quote="I'm allergic to shellfish.", id="allergy"),
        said("dislike", "celery", -1, 0.9, quote="I hate celery.", id="celery"),
        said("dislike", "karaoke", -1, 0.9, quote="I hate karaoke.", id="karaoke"),
    )
    assert (await ask("Is there anything I don't eat?", known)).answer == "I'm allergic to shellfish. I hate celery."
    assert (await ask("Is there anything I can't eat?", known)).answer == "I'm allergic to shellfish."


async def test_the_note_of_an_appointment_is_found_by_its_day() -> None:
    text = "Vet: 2026-07-02 09:00 UTC to 2026-07-02 10:00 UTC\n\nVet (2026-07-02): Bring the vaccination card"
    reply = await ask("What must I bring to the vet on 2 July?", card(), NOTES.model_copy(update={"quote": text}))
    assert "Vet (Thursday 2 July 2026): Bring the vaccination card" in reply.answer


@pytest.mark.parametrize("first", ["Dear Wanda,", "Called Dr Brandt."])
def test_a_greeting_or_a_sentence_above_an_empty_line_is_no_heading(first: str) -> None:
    said = outline(f"{first}\n\nThe hedge is cut.", True)
    assert [(each.text, each.heading) for each in said] == [(first, ""), ("The hedge is cut.", "")]


async def test_a_trade_that_is_named_in_passing_is_shown_to_who_asks_for_it() -> None:
    text = "I could live on soup.\n\nThe view was grand; I service lifts for a hotel chain and felt at home up there."
    reply = await ask("What do I do for a living?", card(), NOTES.model_copy(update={"quote": text}))
    assert "I service lifts" in reply.answer
    assert "soup" not in reply.answer


async def test_a_portrait_tells_where_somebody_grew_up() -> None:
    note = NOTES.model_copy(update={"quote": "Grew up outside Perth.\n\nWe had a week in Crete."})
    assert (await ask("Describe me.", card(), note)).answer == "Grew up outside Perth."


@pytest.mark.parametrize("question", ["Describe me.", "What do you do for a living?"])
async def test_nobody_elses_trade_or_home_is_told_as_a_part_of_ones_life(question: str) -> None:
    text = "My husband has worked as a plumber for twenty years.\n\nPriya was born in Mumbai and raised in Leicester."
    assert not (await ask(question, card(), NOTES.model_copy(update={"quote": text}))).evidence


async def test_a_parents_trade_is_no_part_of_a_portrait() -> None:
    note = NOTES.model_copy(update={"quote": "Dad retired from the post office after forty years as a sorter."})
    assert not (await ask("Describe me.", card(), note)).evidence
