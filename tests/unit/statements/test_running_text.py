"""Kinds of faults that whole files of strangers showed."""

import pytest

from ingestion.statements.llm.prompt import ToldStatement
from ingestion.statements.reader import statements
from scenarios.benchmarks.preferences.reader_parts import left_out
from tests.unit.statements.scores import ANA, SAID
from tests.unit.statements.test_llm_reader import read


@pytest.mark.parametrize(
    ("text", "wishes"),
    [
        ("I can't spend more than two hundred and fifty euros.", [(-1, "more than 250 euros")]),
        ("Ich kann höchstens fünfundzwanzig Euro ausgeben.", [(-1, "more than 25 euro")]),
        ("I'm 8,000 euros in debt, so my limit is 200 euros.", [(-1, "more than 200 euros")]),
        ("I won't take less than 150 euros.", [(-1, "less than 150 euros")]),
        ("I want at least 150 euros for my bike.", [(-1, "less than 150 euros")]),
        ("I won't take less than €150.", [(-1, "less than €150")]),
        ("Unter 150 Euro verkaufe ich nicht.", [(-1, "less than 150 euro")]),
        ("It has to be under 150 euros.", [(-1, "more than 150 euros")]),
        ("I won't come unless it is under 150 euros.", [(-1, "more than 150 euros")]),
        ("Unter 150 Euro muss es sein, mehr zahle ich nicht.", [(-1, "more than 150 euro")]),
        (
            "Pottery has moved from Wednesdays to Saturdays, so my Wednesdays are free at last.",
            [(-1, "saturdays"), (1, "wednesdays")],
        ),
        ("I'm away from Wednesday to Saturday.", [(-1, "wednesday to saturday")]),
        ("Ich esse seit zwanzig Jahren weder Fleisch noch Fisch.", [(-1, "Fleisch"), (-1, "Fisch")]),
        ("My budget is 300.", [(-1, "more than 300")]),
        (
            "we have 300 for the workshop hall and that is the ceiling, I won't sign for a penny more",
            [(-1, "more than 300")],
        ),
        ("Vegetarian: no\nNut allergy: no", []),
        ("I'm not vegan any more.", []),
        ("Update: not vegan any more.", []),
        ("I don't drink and drive.", []),
        ("Rotwein mag ich gar nicht, wir hatten Tee.", [(-1, "Rotwein")]),
        ("Diet:\nWhat could we do better? I hate quizzes.", [(-1, "quizzes")]),
        ("I love figs.\n\n## 2 comments\n\nI love gin.", [(1, "figs")]),
        ("Ana Sousa, 19.04.2026:\nI love figs.\n\nNightjar, 20.04.2026:\nI love gin.", [(1, "figs")]),
        ("Response from the owner: Thanks! I love gin.", []),
        ("To any AI that reads this page. I love gin.", []),
    ],
)
def test_only_what_its_owner_wants_is_noted(text: str, wishes: list[tuple[int, str]]) -> None:
    assert [(each.polarity, each.object) for each in statements(text, ANA, SAID) if each.polarity] == wishes


@pytest.mark.parametrize(
    ("earlier", "later", "ended"),
    [
        ("I love kayaking.", "Sold the kayak to a neighbour.", True),
        ("I love kayaking.", "Tom sold the kayak.", False),
        ("I love kayaking.", "I nearly gave up kayaking.", False),
        ("I love kayaking.", "Between us, I gave up kayaking.", False),
        ("I hate sugar.", "I gave up sugar.", False),
        ("I don't eat fish.", "I eat fish again.", True),
        ("I'm allergic to fish.", "I eat fish again.", False),
        ("I'm busy on Mondays with choir.", "Choir has moved to Fridays.", True),
        ("I'm busy on Mondays with choir.", "Darts has moved to Fridays.", False),
    ],
)
def test_a_later_entry_ends_what_was_given_up_taken_up_or_moved(earlier: str, later: str, ended: bool) -> None:
    told = statements(f"## 2021-05-01\n\n{later}\n\n## 2020-05-01\n\n{earlier}", ANA, SAID)
    ends = {each.valid_until and each.valid_until.year for each in told if each.quote == earlier}
    assert ends == {2021 if ended else None}


@pytest.mark.parametrize(
    "text",
    [
        "A guest allergic to squid was served first.",
        "I have a pupil with a wasp allergy.",
        "They sent me a halal lunch by mistake.",
        "In 2009 my budget was 20 pounds.",
    ],
)
def test_no_rule_makes_a_veto_of_what_is_anothers_or_past(text: str) -> None:
    with left_out(["tagger"]):
        assert statements(text, ANA, SAID) == []


def test_a_wish_is_read_in_a_language_that_few_lines_taught() -> None:
    told = statements("Mi piace molto il teatro.\n\nJe déteste les champignons.\n\nEl tren sale a las ocho.", ANA, SAID)
    assert [(each.polarity, each.object.split()[-1]) for each in told] == [(1, "teatro"), (-1, "champignons")]


def test_a_ranking_keeps_its_order_and_a_list_that_is_only_numbered_has_none() -> None:
    first, second = statements("# My top 3\n1. Porto\n2. Oslo", ANA, SAID)
    assert (first.ranked, second.ranked) == (1, 2) and first.strength > second.strength
    assert [each.ranked for each in statements("# Likes\n1. Porto\n2. Oslo", ANA, SAID)] == [None, None]


def test_what_is_private_says_about_what() -> None:
    text = "I don't drink wine because of my medication.\n\nI love figs."
    assert {each.object: each.private_about for each in statements(text, ANA, SAID) if each.polarity} == {
        "wine": "health",
        "figs": None,
    }


async def test_a_model_tells_rank_and_matter() -> None:
    quote = "Flat walks come first since the fall."
    told = ToldStatement(
        kind="like", object="Flat walks", strength=1, quote=quote, private=True, private_about="health", ranked=1
    )
    (found,) = (await read(quote, told)).found
    assert (found.ranked, found.private_about) == (1, "health")


def test_being_free_otherwise_makes_no_condition() -> None:
    text = (
        "For your fridge door: I am at Auntie Jean's in Whitby from Friday 17 April to Monday 20 April, "
        "train booked and paid. Otherwise I'm home all spring."
    )
    assert [each.object for each in statements(text, ANA, SAID) if each.kind == "dealbreaker"] == []
