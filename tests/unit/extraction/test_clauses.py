"""Reading without an LLM, clause by clause: what counts beside a remark, and where short forms count."""

from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest

from offline.extraction.extractor import OfflineExtractor
from offline.extraction.sentences import read_sentence
from offline.extraction.values import ExtractionContext
from parley.profile.extraction import Author, SourceText

ANA = Author(uid="ana", name="Ana")
NOW = datetime(2026, 11, 20, 9, tzinfo=UTC)
SHORT_FORMS = {
    "Vegan. Loves Indian food.": ["Vegan", "Loves Indian food"],
    "About me:\n- no pork\n- hates golf": ["No pork", "Hates golf"],
    "29, vegan, lives in Berlin, loves jazz": ["Vegan", "Loves jazz"],
    "Likes pizza, nut allergy": ["Likes pizza", "Allergic to nut"],
    "Mother of two. Wheelchair user.": ["Needs step-free access"],
    "I'm Ana, vegetarian": ["Vegetarian"],
    "Ana is 30. She loves sushi and is allergic to nuts.": ["Loves sushi", "Allergic to nut"],
    "I'm on a tight budget, $15 max.": ["Pays at most 15 USD per person"],
    "Backend dev. Pizza is fine.": ["Good at Backend", "Does not mind Pizza"],
    "I want to go to Lisbon.": ["Likes Lisbon"],
}


def read(text: str, *, is_description: bool) -> list[str]:
    source = SourceText(text=text, written_at=NOW, is_description=is_description)
    statements = [found.statement for found in OfflineExtractor().extract_sync([source], ANA).statements]
    return [statement.describe() for statement in statements if not statement.is_ending]


@pytest.mark.parametrize("is_description", [False, True])
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("I am allergic to peanuts, so no satay please.", ["Allergic to peanut", "No satay"]),
        ("I have a nut allergy, is that a problem?", ["Allergic to nut"]),
        ("I'm allergic to nuts, maybe eggs too", ["Allergic to nut"]),
        ("Not sure if I mentioned it, but I'm vegan.", ["Vegan"]),
        ("I'm vegetarian but my husband eats meat.", ["Vegetarian"]),
        ("I've been vegan for ten years.", ["Vegan"]),
        ("Allergies: nuts (severe); likes: jazz", ["Allergic to nut", "Likes jazz"]),
        ("I love Rust but Python is fine.", ["Loves Rust", "Does not mind Python"]),
        ("I only know Java.", ["Good at Java"]),
        ("I'm a frontend developer.", ["Good at frontend"]),
        ("actually I don't mind mushrooms anymore", ["Does not mind mushrooms"]),
        ("I like jazz, not techno.", ["Likes jazz", "Dislikes techno"]),
        ("I love coffee, no sugar.", ["Loves coffee"]),
        ("I love camping, obviously.", ["Loves camping"]),
        ("I hate driving in rain and snow.", ["Hates driving in rain"]),
        ("I love karaoke and got divorced.", ["Loves karaoke"]),
        ("I love hiking and Tom cheats", ["Loves hiking"]),
        ("We should use Slack, Tom being useless", ["Agrees: We should use Slack"]),
    ],
)
def test_plain_clause_counts_without_the_remark(text: str, expected: list[str], *, is_description: bool) -> None:
    assert read(text, is_description=is_description) == expected


@pytest.mark.parametrize(
    "text",
    [
        "Tom said, I'm vegan.",
        "I'm vegan, said Tom.",
        "I'm vegan, just kidding",
        "I'm vegan (not really)",
        "I'm vegan, but not at weekends",
        "I'm vegetarian but I eat fish.",
        "I'm vegetarian, though I do have the odd steak",
        "I'm allergic to eggs, but that was years ago",
        "If I go, I don't eat meat.",
        "During Lent, I don't eat meat.",
        "People think I'm a hippie and I don't eat meat.",
        "It's not because I'm vegan.",
        "I'm driving tonight so I can't drink.",
        "I don't eat meat, fish or eggs on Fridays.",
        "I used to be vegan and allergic to eggs.",
        "Allergies: nuts (my son)",
        "My son is picky. Vegan. Hates fish.",
        "Priya loves pasta and is allergic to nuts.",
        "I have a dog. Allergic to chicken.",
        "Menu:\n- vegan\n- gluten free",
        "Vegan options.",
        "Childhood egg allergy.",
        "No milk left.",
        "No car.",
        "I'm a terrible cook.",
        "I know Tom.",
    ],
)
def test_what_may_be_negated_narrowed_or_somebody_elses_does_not_count(text: str) -> None:
    assert read(text, is_description=True) == []


@pytest.mark.parametrize("text", SHORT_FORMS)
def test_short_form_counts_only_in_a_description(text: str) -> None:
    assert read(text, is_description=True) == SHORT_FORMS[text]
    assert read(text, is_description=False) == []


@pytest.mark.parametrize(
    ("text", "is_whole"),
    [
        ("I'm vegan and I love jazz.", True),
        ("Between us, I'm vegan.", True),
        ("I'm allergic to nuts, and prawns put me in hospital.", False),
        ("I love hiking, diabetic, gay.", False),
        ("I love jazz, don't mention my nut allergy.", False),
        ("I think prawns could kill me.", False),
        ("I hate picnics because wasps could kill me.", False),
        ("I love jazz, but don't tell anyone that prawns nearly killed me.", False),
    ],
)
def test_reading_tells_whether_words_are_left(text: str, *, is_whole: bool) -> None:
    reading = read_sentence(text, ExtractionContext(NOW, ZoneInfo("UTC"), None, {}))
    assert reading.findings
    assert reading.is_whole == is_whole


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Loves hiking, diabetic, gay.", ["Loves hiking"]),
        ("Loves hiking, chess, Muslim.", ["Loves hiking", "Loves chess"]),
        ("Loves Radiohead, widower, homeless.", ["Loves Radiohead"]),
        ("I love karaoke, recovering alcoholic and single", ["Loves karaoke"]),
        ("I love karaoke, jobless and single", ["Loves karaoke"]),
        ("Good at Python, dyslexic, single.", ["Good at Python"]),
        ("I like jazz, rock and musicals.", ["Likes jazz", "Likes rock", "Likes musicals"]),
        ("Likes: rock, punk, ska", ["Likes rock", "Likes punk", "Likes ska"]),
    ],
)
def test_list_ends_where_it_may_turn_to_its_author(text: str, expected: list[str]) -> None:
    assert read(text, is_description=True) == expected
