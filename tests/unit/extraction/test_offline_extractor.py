"""The offline extractor: plain statements, forms, and what only looks like them."""

from datetime import UTC, date, datetime, time
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from offline.extraction.extractor import OfflineExtractor
from parley.profile.access import AccessNeed
from parley.profile.conditions import Conditional, TextLimit
from parley.profile.entries import Statement
from parley.profile.extraction import Author, SourceText
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.tastes import Opinion, Preference
from parley.profile.time import Availability
from parley.profile.values import ProfileValue
from parley.profile.work import Capacity, Skill
from parley.schedule import Interval, expand, span_days

ANA = Author(uid="ana", name="Ana Sousa")
NOW = datetime(2026, 11, 20, 9, tzinfo=UTC)
ZONE = ZoneInfo("UTC")
NUT = Allergy(allergen="nut")
EGG = Allergy(allergen="egg")
VEGAN = Diet(name="vegan")


def extract(*texts: str, question: str = "") -> list[Statement]:
    sources = [SourceText(text=text, written_at=NOW, question=question) for text in texts]
    return [statement.statement for statement in OfflineExtractor().extract_sync(sources, ANA).statements]


def extract_values(text: str, question: str = "") -> list[ProfileValue]:
    return [statement.value for statement in extract(text, question=question) if not statement.is_ending]


def list_unread(text: str) -> list[str]:
    extraction = OfflineExtractor().extract_sync([SourceText(text=text, written_at=NOW)], ANA)
    return [text[start:end] for start, end in extraction.unread.get(0, ())]


def away(first: int, last: int) -> Availability:
    return Availability(intervals=(span_days(date(2027, 1, first), date(2027, 1, last), ZONE),))


def exclude(*foods: str) -> list[ProfileValue]:
    return [Diet(excludes=(food,)) for food in foods]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("im severely allergic to nuts and eggs", [NUT, EGG]),
        ("I'm no longer allergic to eggs, only nuts.", [NUT]),
        ("I can't eat nuts or eggs, I am allergic to them.", [NUT, EGG]),
        ("I'm allergic to nuts lol", [NUT]),
        ("I have a bad nut allergy.", [NUT]),
        ("I'm vegan and allergic to nuts.", [VEGAN, NUT]),
        ("Please note that I'm allergic to nuts.", [NUT]),
        ("I can't eat nuts because I'm allergic.", [NUT]),
        ("I'm vegan, but please keep that to yourself.", [VEGAN]),
        ("Keep this private: I'm vegan.", [VEGAN]),
        ("Five hours is my ceiling.", [Capacity(amount=5, per="total")]),
        ("My budget for meals is €30.", [PriceLimit(amount=30, currency="EUR", category="food")]),
        ("I love Thai food", [Preference(subject="Thai food", score=1, category="food")]),
        ("I hate jazz because it never ends.", [Preference(subject="jazz", score=-1, category="activity")]),
        ("Dietary requirements: vegan, nut allergy, no pork", [VEGAN, NUT, *exclude("pork")]),
        ("We don't eat pork.", exclude("pork")),
        ("We can't spend more than £3000.", [PriceLimit(amount=3000, currency="GBP", per="group")]),
        ("I can't take time off in January.", [away(1, 31)]),
        ("I can spare 32 hours.", [Capacity(amount=32, per="total")]),
        ("Ana is vegan.", [VEGAN]),
        ("I don't eat pork any more.", exclude("pork")),
        ("I eat anything but pork.", exclude("pork")),
        ("I can't climb stairs.", [AccessNeed(need="step_free")]),
        ("I can't do 14 January.", [away(14, 14)]),
        ("On 14 January I'm away.", [away(14, 14)]),
        ("I can't spend more than €40 a night.", [PriceLimit(amount=40, currency="EUR", per="night")]),
        ("I can spare four hours a week.", [Capacity(amount=4, per="week")]),
        ("I'm no good at design.", [Skill(name="design", level="none")]),
        ("I don't really like hiking.", [Preference(subject="hiking", score=-0.6, category="activity")]),
        ("I prefer tea to coffee.", [Preference(subject="tea", score=0.7, over="coffee", category="drink")]),
        ("A profile should not show salary.", [Opinion(statement="A profile should not show salary")]),
        ("I can get to the lake only if Tom drives.", [Conditional(subject="lake", condition="Tom drives")]),
        ("I can't swim.", [TextLimit(text="No swimming", excludes=("swimming",))]),
        ("I can't do hiking.", [TextLimit(text="No hiking", excludes=("hiking",))]),
        ("Allergies: nuts, eggs", [NUT, EGG]),
        ("# Allergies\n\nSevere:\n- nuts\n- eggs\n\n# Shopping\n- milk", [NUT, EGG]),
        ("I am vegan. ☐", []),
    ],
)
def test_plain_statements_and_forms_are_typed(text: str, expected: list[ProfileValue]) -> None:
    assert extract_values(text) == expected


@pytest.mark.parametrize(
    "text",
    [
        "I had a milk allergy until I was six.",
        "I have a friend with a nut allergy.",
        "Mi hermana es alérgica a los cacahuetes",
        "Am I allergic to nuts?",
        "Since when am I allergic to nuts?",
        "If I'm allergic to nuts, what should I order?",
        "I'm allergic to Mondays.",
        "I'm allergic to nuts. Just kidding.",
        'She looked up. "Well. I am vegan. Sorry."',
        "Translate into German: I am vegan.",
        "I don't always eat meat.",
        "I can't eat enough prawns.",
        "I don't drink and drive.",
        "Have a great evening!",
        "The weather is great.",
        "That is great.",
        "We can eat nuts again.",
        "I don't care about the price.",
        "I'm vegan, maybe.",
        "Allergies: none",
        "Vegetarian? Yes / No",
        "Name: Otto Brandt\nAllergies: nuts",
        "# Tom\n\nAllergies: nuts",
        "Ana Petrova loves golf.",
        "Ben sent me this, what should I answer?\n\nHi Ana! I am allergic to peanuts. I love golf. See you, Ben",
    ],
)
def test_look_alikes_state_nothing(text: str) -> None:
    assert extract(text) == []


@pytest.mark.parametrize(
    "text",
    [
        "I can't spend more than thirty quid on a night out.",
        "I can't spend more than £30 until March.",
        "Party budget: £300",
        "I like potato salad, if nobody drowns it.",
        "I work Saturdays but I've got 9 January off.",
        "I'm unavailable after sunset on Fridays.",
        "I have a cold today.",
        "I can't do maths.",
        "I think about those dumplings weekly.",
        "And it has to work offline, there's no signal on half the plots.",
        "Somewhere I can reach by train, I'm trying not to fly.",
        "No milk.",
        "Love Mum",
    ],
)
def test_statement_that_is_not_plain_gives_nothing(text: str) -> None:
    assert extract(text) == []


@pytest.mark.parametrize(
    ("question", "reply"),
    [("anyone about in Jan for a weekend in the Lakes", "I need a real bed B"), ("Do you like jazz?", "Yes!")],
)
def test_reply_does_not_borrow_from_its_question(question: str, reply: str) -> None:
    assert extract(reply, question=question) == []


@pytest.mark.parametrize(
    "text",
    [
        "Must get the EpiPen renewed.",
        "I'm allergic to small talk.",
        "I'm allergic to bad pizza, haha.",
        "I'm allergic to terrible coffee.",
        "I'm allergic to cheap wine lol",
        "I don't eat meat on Fridays.",
        "Mondays: I'm vegan",
        "Until then no stairs, period.",
        "The new wheelchair is much lighter.",
        "Where can I eat with my nut allergy?",
        "Nut allergy: yes",
        "Allergies: nuts, but only raw ones",
        "Any allergies? Yes, peanuts.",
        "Soy celíaca, no es una moda.",
    ],
)
def test_limit_that_is_not_understood_is_listed_and_gives_no_entry(text: str) -> None:
    assert " ".join(list_unread(text)) == text
    assert extract_values(text) == []


@pytest.mark.parametrize(
    "text",
    [
        "I'm allergic to nuts.",
        "I'm not allergic to nuts.",
        "Allergies:\n- nuts\n- eggs",
        "I love vegan food.",
    ],
)
def test_nothing_is_left_to_check(text: str) -> None:
    assert list_unread(text) == []


@pytest.mark.parametrize("text", ["Prawns put me in hospital.", "kiwi", "🥜🚫", "Lifts: two are broken", "Ramps only:"])
def test_whatever_is_not_understood_is_unread(text: str) -> None:
    assert list_unread(f"I love jazz.\n\n{text}") == [text]


def test_limit_in_the_reason_for_a_taste_is_listed() -> None:
    text = "I hate picnics because wasps mean the EpiPen."
    assert list_unread(text) == [text]
    assert len(extract_values(text)) == 1


@pytest.mark.parametrize(
    ("text", "busy_days"),
    [
        ("Unavailable: Mondays and Thursdays", [4, 7]),
        ("Unavailable: Saturday", [9]),
        ("I work weekdays 9-5", []),
        ("I can't do Fridays", [8]),
        ("From 3 December I work on Fridays.", [8]),
        ("I can't do Friday", []),  # only the coming Friday
    ],
)
def test_busy_evenings_in_a_week_of_january(text: str, busy_days: list[int]) -> None:
    [value] = extract_values(text)
    assert isinstance(value, Availability)
    assert value.state == "unavailable"
    starts = [datetime.combine(date(2027, 1, day), time(19), UTC) for day in range(4, 11)]
    evenings = [Interval(start=start, end=start.replace(hour=20)) for start in starts]
    busy = [evening.start.day for evening in evenings if any(expand(rule, evening, ZONE) for rule in value.recurrences)]
    assert busy == busy_days


@pytest.mark.parametrize(
    ("earlier", "later"),
    [
        ("I'm allergic to nuts.", "I'm not allergic to nuts any more."),
        ("I'm vegan.", "I eat meat now."),
    ],
)
def test_ending_repeats_the_value_and_its_privacy(earlier: str, later: str) -> None:
    stated, ended = extract(f"Between us, {earlier}", later)
    assert (ended.value, ended.is_ending, ended.confidential) == (stated.value, True, True)


@pytest.mark.parametrize(
    "later",
    [
        "I wish I was not allergic to nuts.",
        "I'm not allergic to nuts any more?",
        "Wait, I'm not allergic to nuts any more?",
        "I'm not allergic to nuts if they are roasted.",
        "I'm no longer allergic to nuts, I hope.",
        "I'm not allergic to nuts, they just make me very sick",
        "I'm no longer allergic to nuts because I avoid them.",
        "I'm no longer allergic to nuts, so they say.",
        "Fingers crossed, I'm no longer allergic to nuts.",
        "I'm not allergic to nuts lol",
        "I'm not severely allergic to nuts.",
        "I don't have a severe nut allergy.",
        "I love nuts.",
    ],
)
def test_only_a_plain_denial_ends_an_allergy(later: str) -> None:
    statements = extract("I'm allergic to nuts.", later)
    assert [statement.is_ending for statement in statements if statement.value == NUT] == [False]


def test_diary_entry_dates_its_statements() -> None:
    diary = SourceText(text="## 3 May 2024\nI love jazz. I'm allergic to nuts.", written_at=NOW, dated_by="upload")
    _, found = OfflineExtractor().extract_sync([diary], ANA).statements
    assert (found.statement.stated_at.date(), found.statement.dated_by) == (date(2024, 5, 3), "header")


PIECES = [
    "EpiPen",
    "I",
    "I'm",
    "can't",
    "love",
    "eat",
    "allergic to",
    "nuts",
    "but",
    "Friday",
    "é😀",
    "€9",
    "Allergies:",
    "no",
]


@settings(deadline=None)
@given(st.lists(st.sampled_from([*PIECES, *"\n?,.|:(-"]), max_size=12).map(" ".join))
def test_every_quote_is_at_its_byte_offsets(noise: str) -> None:
    text = f"{noise}\n\nI love crêpes."
    source = SourceText(text=text, written_at=NOW, is_claimed=True)  # Noise can look like another writer's name.
    found = OfflineExtractor().extract_sync([source], ANA).statements
    assert found
    assert all(
        text.encode()[extracted.start : extracted.end].decode() == extracted.statement.quote for extracted in found
    )


@pytest.mark.parametrize(
    ("text", "is_own"),
    [
        ("I love golf.\n\nThat is what Ben wrote. What should I cook?", False),
        ("Please note: I love golf.", True),
        ("I love golf.\n\nWhat should I do on Sunday?", True),
    ],
)
def test_prose_beside_a_request_that_names_another_person_is_unclear(text: str, is_own: bool) -> None:
    source = SourceText(text=text, written_at=NOW, dated_by="message", to_twin=True)
    result = OfflineExtractor().extract_sync([source], ANA)
    assert bool(result.statements) == is_own != ("unclear_author" in result.cautions)
