"""BM25, query rewriting and ranking, against values that follow from their formulas."""

import asyncio
from datetime import UTC, datetime
from math import log
from typing import Any

import pytest

from memory.retrieval.keyword_index import KeywordIndex, extract_terms
from memory.retrieval.namespace import Related
from memory.retrieval.periods import find_periods
from memory.retrieval.query import find_people, strip_names, to_first_person
from memory.retrieval.ranking import deduplicate
from memory.retrieval.search import MemoryQuery, is_expired
from parley.identity import derive_id
from parley.records import Memory, MemoryHit
from scenarios.library.in_memory.index import InMemoryIndex
from tests.unit.memory.namespaces import build_namespace

NOW = datetime(2026, 6, 2, tzinfo=UTC)


def memory(id: str, text: str = "", score: float = 0.0, **metadata: Any) -> Memory:
    return Memory(
        id=id, person="mel", text=text, metadata={"created_at": "2026-01-01", "journal_id": id} | metadata, score=score
    )


def message(id: str, text: str, **metadata: Any) -> Memory:
    return memory(id, text, 0.3, domain="message", **metadata)


def allow_all(_: Memory) -> bool:
    return True


async def search(question: str, *memories: Memory, hidden: str = "") -> list[str]:
    """Search these memories, and return the IDs of the hits.

    The store returns the memories that have a score, which is their cosine.
    """
    namespace = await build_namespace("mel", memories)

    def is_allowed(memory: Memory) -> bool:
        return memory.id != hidden

    query = MemoryQuery(question, ["Mel"], NOW, is_allowed)
    return [hit.id for hit in await namespace.search(query)]


# --- BM25 ---


def test_bm25_gives_the_values_of_its_formula() -> None:
    index = KeywordIndex()
    index.add("a", "peanut butter")
    index.add("b", "peanut peanut soup bread")
    index.add("c", "cold soup")

    scores = index.search("Peanuts with butter?")

    # N = 3, lengths 2, 4, 2, mean 8/3; peanut is in 2 texts, butter in 1; k1 = .9, b = .3.
    peanut = log(1 + 1.5 / 2.5)
    butter = log(1 + 2.5 / 1.5)
    short = 0.9 * (0.7 + 0.3 * 2 / (8 / 3))
    long = 0.9 * (0.7 + 0.3 * 4 / (8 / 3))
    assert scores == pytest.approx(
        {"a": (peanut + butter) * 1.9 / (1 + short), "b": peanut * 2 * 1.9 / (2 + long)}, rel=1e-12
    )
    assert list(scores) == ["a", "b"]


def test_edited_index_equals_fresh_index() -> None:
    edited = KeywordIndex()
    fresh = KeywordIndex()
    edited.add("a", "the first draft speaks of tents")
    edited.add("gone", "tents and camping and tents")
    edited.add("a", "camping in the rain")
    edited.remove("gone")
    edited.remove("never there")
    edited.add("b", "rain again")
    fresh.add("b", "rain again")
    fresh.add("a", "camping in the rain")

    assert edited.search("camping rain tents") == fresh.search("camping rain tents") != {}


def test_stemming_and_stop_words() -> None:
    index = KeywordIndex()
    index.add("a", "She was running two marathons, and we'll see the others.")

    assert list(index.search("run a marathon")) == ["a"]
    assert index.search("she was and the we'll don't") == {}


def test_words_of_other_languages_survive() -> None:
    index = KeywordIndex()
    index.add("de", "Ich esse keine Erdnüsse auf der STRASSE.")
    index.add("ja", "私は魚が好きです")
    index.add("ru", "Я люблю плавание")

    assert list(index.search("Erdnüsse")) == ["de"]
    assert list(index.search("straße")) == ["de"]
    assert list(index.search("魚")) == ["ja"]
    assert list(index.search("ПЛАВАНИЕ")) == ["ru"]


def test_words_that_only_look_like_contractions_are_kept() -> None:
    assert extract_terms("I'll be ill; she'd go to the shed") == ["ill", "go", "shed"]


def test_an_empty_index_and_an_empty_question_find_nothing() -> None:
    index = KeywordIndex()
    assert index.search("anything") == {}
    index.add("empty", "")
    assert index.search("") == index.search("anything") == {}


# --- questions ---


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("When did Melanie run?", "When did I run?"),
        ("what does melanie like to eat", "what do I like to eat"),
        ("Is Melanie allergic to her cat?", "Am I allergic to my cat?"),
        ("What is Melanie's sister's name?", "What is my sister's name?"),
        ("Are you free on Saturday, Mel?", "Am I free on Saturday?"),
        ("Would your friends cook for you?", "Would my friends cook for me?"),
        ("Has Melanie Hart ever been to Rome?", "Have I ever been to Rome?"),
        ("You're vegan, aren't you?", "I'm vegan, aren't I?"),
        ("What did Tomasz say to her?", "What did Tomasz say to her?"),
        ("Which day suits everybody?", "Which day suits everybody?"),
    ],
)
def test_a_question_about_the_person_is_put_in_the_first_person(text: str, expected: str) -> None:
    assert to_first_person(text, ["Melanie Hart", "Mel"]) == expected


def test_ambiguous_names_depend_on_position() -> None:
    assert to_first_person("Will you ask Will?", ["Will"]) == "Will I ask me?"
    assert strip_names("Will Will come? may i ask", ["Will", "May"]) == "Will come? may i ask"


def test_keywords_lose_the_persons_names_unless_nothing_is_left() -> None:
    question = "Mel, when did Melanie's sister visit Melanieville?"
    assert strip_names(question, ["Melanie", "Mel"]) == "when did sister visit Melanieville?"
    assert strip_names("Melanie", ["Melanie"]) == "Melanie"


# --- ranking ---


async def test_one_shared_word_does_not_outweigh_meaning() -> None:
    near = memory("near", "I never touch seafood", 0.35)
    worded = memory("worded", "I like a good film", 0.3)
    assert await search("A good restaurant for dinner in Porto?", worded, near) == ["near", "worded"]


async def test_the_wording_of_a_request_does_not_push_the_nearest_text_out_of_the_best_five() -> None:
    worded = [memory(f"w{number}", f"I recommend plan {number}", 0.2) for number in range(9)]
    assert "near" in (await search("What do you recommend?", *worded, memory("near", "No fish", 0.4)))[:5]


async def test_a_code_is_found_although_the_store_misses_it() -> None:
    others = memory("similar", "Booking QX7732", 0.7), memory("far", "Tea", 0.1)
    assert (await search("QX7731", *others, memory("exact", "Booking QX7731")))[0] == "exact"


async def test_a_retracted_memory_is_not_found_although_mem0_still_has_it() -> None:
    kept = memory(str(derive_id("memory", "mel", "kept", 0)), "Tea", journal_id="kept")
    namespace = await build_namespace("mel", [kept])
    related = asyncio.create_task(asyncio.sleep(0, Related([MemoryHit("gone", 0.9), MemoryHit("kept", 0.1)])))

    found = await namespace.search(MemoryQuery("soup", ["Mel"], NOW, allow_all), related)
    assert [hit.text for hit in found] == ["Tea"]


@pytest.mark.parametrize("question", ["soup", "1 January", "Who is Bo?"])
async def test_a_search_follows_what_was_added_replaced_and_forgotten_since_the_last(question: str) -> None:
    memories = [message(id, f"Soup {id}", speaker="Bo", journal_id=id) for id in ("gone", "edited", "kept", "new")]
    index = InMemoryIndex()
    namespace = await build_namespace("mel", [memory.with_score(0) for memory in memories[:3]], index)
    query = MemoryQuery(question, ["Mel"], NOW, allow_all)
    await namespace.search(query)

    await index.write("mel", [memory("edited", "Tea", created_at="2026-03-01"), memories[3]], ["gone", "edited"])

    assert {hit.id for hit in await namespace.search(query)} == {"kept", "new"}


async def test_expired_and_hidden_memories_are_left_out() -> None:
    memories = memory("old", "soup", expiration_date="2026-06-01"), memory("new", "hot soup"), message("no", "my soup")
    assert await search("soup", *memories, hidden="no") == ["new"]


async def test_a_reply_is_found_by_its_question_unless_that_is_hidden() -> None:
    chat = message("b", "Which instrument?"), message("c", "The oboe."), message("a", "Nice weather.", thread="other")
    assert await search("instrument", *chat) == ["c", "b", "a"]
    assert await search("instrument", *chat, hidden="b") == ["a", "c"]


async def test_the_context_of_messages_does_not_crowd_out_a_closer_note() -> None:
    chat = [message(f"m{number}", f"Dinner {number}", sender="mel", created_at="2026-06-02") for number in range(9)]
    assert (await search("Where should I go for dinner today?", *chat, memory("note", "No fish", 0.4)))[0] == "note"


async def test_the_closest_note_follows_the_best_five_texts_of_a_day_that_is_beside_the_point() -> None:
    diary = [memory(f"d{number}", f"Dinner {number}", 0.3, created_at="2026-06-02") for number in range(40)]
    assert "note" in (await search("Where should I go for dinner today?", *diary, memory("note", "No fish", 0.4)))[:6]


@pytest.mark.parametrize(("hidden", "expected"), [("", ["hit", "related"]), ("hit", []), ("related", ["hit"])])
async def test_a_text_is_found_by_the_words_of_a_note_unless_either_is_hidden(hidden: str, expected: list[str]) -> None:
    note = memory("hit", "Holiday at Casa Azul", source="document", sha256="file")
    others = memory("related", "Casa Azul costs 90"), memory("other", "Tea")
    assert await search("holiday", note, *others, hidden=hidden) == expected


async def test_of_a_long_day_only_the_messages_around_a_hit_are_loaded() -> None:
    day = [memory(f"m{number}", f"Tea {number}", domain="message", start=number) for number in range(100)]
    day[50] = memory("hit", "The oboe", domain="message", start=50)
    assert set(await search("oboe", *day)) == {"hit", *(message.id for message in day[45:56])}


async def test_the_results_do_not_show_who_wrote_a_hidden_message() -> None:
    secret = memory("secret", "Hello", domain="message", speaker="Otto")
    texts = memory("name", "Otto sings", 0.4), memory("topic", "Ferry sails", 0.3)
    assert await search("Otto ferry", *texts, secret, hidden="secret") == await search("Otto ferry", *texts)


async def test_texts_from_the_day_of_the_best_hits_come_before_slightly_closer_ones() -> None:
    best = [memory(f"best{number}", f"Race {number}", 0.8) for number in range(5)]
    others = memory("other day", "Tea", 0.3, created_at="2026-03-01"), memory("same day", "Sore legs", 0.2)
    assert (await search("marathon", *best, *others))[5:] == ["same day", "other day"]


async def test_a_repeated_text_is_found_on_the_day_asked_about() -> None:
    days = [memory(day, "Gym", 0.3, created_at=day) for day in ("2026-03-02", "2026-05-04")]
    assert (await search("What did I do on 2 March?", *days))[0] == "2026-03-02"


async def test_an_undated_text_does_not_count_for_the_day_of_its_upload() -> None:
    assert await search("1 January", memory("dated", "Gym"), memory("undated", "Tea", undated=True)) == ["dated"]


async def test_a_title_is_searched_unless_that_would_let_a_guest_probe_it() -> None:
    note = memory("note", "Call on Monday", source_file="Health/Biopsy_results.md")
    mail = memory("mail", "See you", thread="Biopsy")
    shared = memory("shared", "Thanks", thread="Biopsy", project="trip")
    assert set(await search("biopsy", note, mail, shared)) == {"note", "mail"}


@pytest.mark.parametrize(("hidden", "expected"), [("", {"his", "mine"}), ("his", set())])
async def test_a_chat_is_found_by_its_partner_unless_their_messages_are_hidden(hidden: str, expected: set[str]) -> None:
    his = memory("his", "Hello", domain="message", speaker="Sam Ortiz")
    mine = memory("mine", "Miss you", domain="message", sender="mel", created_at="2026-02-01")
    assert set(await search("Who is Sam to me?", his, mine, hidden=hidden)) == expected


def test_a_full_name_does_not_stand_for_the_whole_family() -> None:
    assert find_people("Did Mel Hart see Sam Ortiz?", ["Mel Hart"], ["Sam Ortiz", "Eva Ortiz", "Bo Hart"]) == {
        "sam ortiz"
    }


@pytest.mark.parametrize(("words", "years"), [("in June", [2026, 2025]), ("in May", [2026]), ("May I come?", [])])
def test_only_the_current_month_may_mean_last_years_too(words: str, years: list[int]) -> None:
    assert [period.first.year for period in find_periods(words, NOW.date())] == years


@pytest.mark.parametrize(
    ("words", "days"),
    [
        ("on the 3rd of March, 2024", "2024-03-03 2024-03-03"),
        ("am 4. März", "2026-03-04 2026-03-04"),
        ("in late February", "2026-02-20 2026-02-28"),
        ("from March to April 2025", "2025-03-01 2025-04-30"),
        ("on 2025-10-22", "2025-10-22 2025-10-22"),
        ("on 31 April, or 2025-13-40", ""),
    ],
)
def test_days_and_months_in_a_question_are_noticed(words: str, days: str) -> None:
    assert " ".join(str(day) for period in find_periods(words, NOW.date()) for day in period) == days


@pytest.mark.parametrize(
    ("question", "expected"),
    [("How was the race?", "a"), ("When was the race?", "b"), ("How was Bo's race?", "c"), ("News of 1 June?", "d")],
)
async def test_messages_are_ranked_by_time_speaker_and_day(question: str, expected: str) -> None:
    chat = (
        message("a", "the race was cold"),
        message("b", "the race was last Sunday"),
        message("c", "the race was wet", speaker="Bo"),
        message("d", "the bus was late", created_at="2026-06-01"),
    )
    assert (await search(question, *chat))[0] == expected


def test_near_duplicates_are_merged_into_the_latest_but_not_opposites_speakers_or_days() -> None:
    expected = [
        memory("old", "I love the sea!", 0.9, created_at="2025-01-01"),
        memory("not", "I don't love the sea"),
        memory("bo", "I love the sea", speaker="Bo"),
        memory("new", "i love the sea", 0.2, created_at="2026-01-01"),
        *(memory(day, "I ran today", created_at=day) for day in ("2026-01-02", "2026-01-03")),
    ]
    assert [memory.id for memory in deduplicate(expected)] == ["new", "not", "bo", "2026-01-02", "2026-01-03"]
    assert deduplicate(expected)[0].score == 0.9


def test_an_entry_expires_when_its_utc_day_has_passed() -> None:
    entry = memory("a", expiration_date="2026-06-01")

    assert not is_expired(entry, datetime(2026, 6, 1, 23, 59, 59, tzinfo=UTC))
    assert is_expired(entry, datetime(2026, 6, 2, tzinfo=UTC))
    assert not is_expired(memory("b"), datetime(2999, 1, 1, tzinfo=UTC))


async def test_surrounding_passages_come_by_distance_and_without_the_forgotten() -> None:
    passages = [
        memory(str(n), journal_id=f"j{n}", source="document", sha256="file", start=10 * n, end=10 * n + 9)
        for n in range(6)
    ]
    index = InMemoryIndex()
    namespace = await build_namespace("mel", [*reversed(passages), *passages], index)
    for added, removed, expected in (([], ["j1"], "2450"), ([], ["j2"], "450"), ([passages[2]], [], "2450")):
        await index.write("mel", added, removed)
        assert [memory.id for memory in await namespace.find_surrounding([passages[3]], 9)] == list(expected)
