# ruff: noqa: RUF001  people write in many scripts
"""An allergy or a diet that is plainly said is always noted, in the slot that English has for it."""

from datetime import UTC, datetime

import pytest

from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.reader import Said, Statement, statements

ANA = Speaker(uid="ana", name="Ana Sousa")
SAID = Said(at=datetime(2026, 3, 1, tzinfo=UTC), by="message", turn=True)


def slots(text: str) -> list[str]:
    return [each.slot for each in refused(text)]


def refused(text: str) -> list[Statement]:
    return [each for each in statements(text, ANA, SAID) if each.kind == "dealbreaker"]


PLAINLY = [
    ("I'm allergic to peanuts", "allergy:peanut"),
    ("Ich bin allergisch gegen Erdnüsse", "allergy:peanut"),
    ("Ich habe eine Nussallergie", "allergy:nut"),
    ("soy alérgica a los cacahuetes", "allergy:peanut"),
    ("je suis allergique aux fruits à coque", "allergy:tree nut"),
    ("Sono allergico alle uova", "allergy:egg"),
    ("Tenho alergia a camarão", "allergy:shrimp"),
    ("Ik ben allergisch voor pinda's", "allergy:peanut"),
    ("Jag är allergisk mot nötter", "allergy:nut"),
    ("Jeg tåler ikke gluten", "allergy:gluten"),
    ("Jestem uczulona na orzeszki ziemne", "allergy:peanut"),
    ("Jsem alergická na arašídy", "allergy:peanut"),
    ("Allergiás vagyok a tojásra", "allergy:egg"),
    ("Olen allerginen maapähkinöille", "allergy:peanut"),
    ("Sunt alergică la arahide", "allergy:peanut"),
    ("Fıstığa alerjim var", "allergy:nut"),
    ("У меня аллергия на арахис", "allergy:peanut"),
    ("Είμαι αλλεργική στα αυγά", "allergy:egg"),
    ("عندي حساسية من الفول السوداني", "allergy:peanut"),
    ("मुझे मूंगफली से एलर्जी है", "allergy:peanut"),
    ("我对花生过敏", "allergy:peanut"),
    ("ピーナッツアレルギーです", "allergy:peanut"),
    ("땅콩 알레르기가 있어요", "allergy:peanut"),
    ("nie jem mięsa", "meat"),
    ("Io non mangio carne", "meat"),
    ("No como carne de cerdo", "pork"),
    ("I'm not allergic to anything except peanuts.", "allergy:peanut"),
    ("I'm no longer allergic to cats, only peanuts.", "allergy:peanut"),
    ("I have no allergies apart from peanuts.", "allergy:peanut"),
    ("Ich habe keine Allergien außer Erdnüsse.", "allergy:peanut"),
    ("Can you find me a lunch place as I'm coeliac?", "diet:gluten"),
    ("Could you get me a cake without nuts, as I'm allergic to nuts?", "allergy:nut"),
    ("I have coeliac disease.", "diet:gluten"),
    ("I was diagnosed with celiac disease.", "diet:gluten"),
    ("I used to be allergic to eggs and I still am.", "allergy:egg"),
    ("I used to be allergic to eggs. I still am.", "allergy:egg"),
    ("I used to be a chef and I'm allergic to eggs.", "allergy:egg"),
    ("I used to be allergic to milk, but now I'm allergic to eggs.", "allergy:egg"),
    ("Schon als Kind war ich allergisch gegen Eier.", "allergy:egg"),
    ("sono celiaca", "diet:gluten"),
    ("Sou vegetariana há dez anos", "diet:animal"),
    ("Vejetaryenim", "diet:animal"),
    ("Alergias: cacahuetes", "allergy:peanut"),
]


@pytest.mark.parametrize(("text", "slot"), PLAINLY)
def test_what_is_plainly_said_is_a_dealbreaker_in_any_language(text: str, slot: str) -> None:
    assert slots(text) == [slot]


def test_every_food_of_a_list_is_noted_and_nothing_after_it() -> None:
    assert slots("Soy alérgica a los cacahuetes, el marisco y la leche, pero amo el queso.") == [
        "allergy:peanut",
        "allergy:shellfish",
        "allergy:milk",
    ]


@pytest.mark.parametrize(
    "text",
    [
        "Mi hermana es alérgica a los cacahuetes",
        "Meine Schwester ist allergisch gegen Nüsse",
        "Ma fille est allergique aux œufs",
        "Bist du allergisch gegen Nüsse?",
        "Soy cocinera en un restaurante vegano",
        "Je ne suis pas allergique au lait",
    ],
)
def test_what_is_asked_denied_or_said_of_others_rules_nothing_out(text: str) -> None:
    assert refused(text) == []


def test_an_allergy_that_is_over_is_over_in_every_language() -> None:
    told = statements("Ich bin nicht mehr allergisch gegen Nüsse", ANA, SAID)
    assert [(each.kind, each.slot, each.strength) for each in told] == [("like", "allergy:nut", 0.25)]


def test_the_quote_is_the_sentence_and_the_object_its_words() -> None:
    (told,) = refused("Hola. Soy alérgica a los cacahuetes.")
    assert (told.object, told.quote) == ("cacahuetes (peanut)", "Soy alérgica a los cacahuetes.")


@pytest.mark.parametrize(
    ("text", "slot"),
    [
        ("I love peanuts but I'm allergic to them.", "allergy:peanut"),
        ("I love shrimp but I'm allergic.", "allergy:shrimp"),
        ("I really like eating shrimp, but sadly I'm very allergic!", "allergy:shrimp"),
        ("I love shrimp but I'm allergic to nuts.", "allergy:nut"),
        ("I'm allergic to peanuts, what should I order?", "allergy:peanut"),
        ("I'm allergic to nuts, can you remember that?", "allergy:nut"),
        ("I'm vegan, so where should we eat?", "diet:animal"),
        ("Ich bin vegan, was soll ich bestellen?", "diet:animal"),
        ("I don't drink.", "alcohol"),
        ("Please don't tell anyone, but I'm pregnant, so no wine for me.", "wine"),
        ("I don't drink anymore", "alcohol"),
        ("I don't drink milk.", "milk"),
    ],
)
def test_a_veto_counts_when_its_object_is_implied_or_a_question_follows(text: str, slot: str) -> None:
    assert slots(text) == [slot]


def test_a_food_that_harms_is_not_noted_as_liked() -> None:
    assert [each.kind for each in statements("I love shrimp but I'm allergic.", ANA, SAID)] == ["dealbreaker"]


@pytest.mark.parametrize(
    "text",
    [
        "I love peanuts but I'm not allergic to them.",
        "I love peanuts but my son is allergic to them.",
        "I love shrimp but maybe I'm allergic.",
        "I love shrimp but I was allergic as a child.",
        "I love gardening but I'm allergic.",
        "Am I allergic to nuts?",
        "I'm allergic to nuts, right?",
        "I'm allergic to nuts, is that true?",
        "I'm allergic to nuts, can you confirm that?",
        "If I'm allergic to nuts, what should I order?",
        "I might be allergic to nuts, what should I order?",
        "I'm not allergic to nuts, what should I order?",
        "I'm not allergic to nuts, even peanuts.",
        "I'm not allergic to milk, prefer soy.",
        "I'm not allergic to peanuts, raw eggs or milk.",
        "I have a friend who is allergic to nuts, what should I cook?",
        "I don't drink?",
        "Ben doesn't drink.",
        "I'm pregnant, so no sleep for me.",
        "I used to be allergic to eggs, but I grew out of it.",
        "I used to have a nut allergy.",
        "Früher war ich allergisch gegen Eier.",
        "I don't have coeliac disease.",
        "I don't have a nut allergy.",
        "I have no lactose intolerance.",
        "I'm not lactose intolerant.",
        "Ich habe keine Nussallergie.",
        "I've never had a peanut allergy.",
        "I do not have any food allergies.",
        "I don't have a gluten intolerance, luckily.",
        "My sister has coeliac disease.",
        "I am researching coeliac disease.",
    ],
)
def test_what_only_looks_like_such_a_veto_is_none(text: str) -> None:
    assert refused(text) == []


@pytest.mark.parametrize("text", ["I don't drink much.", "I don't drink and drive."])
def test_drinking_with_care_does_not_rule_out_alcohol(text: str) -> None:
    assert "alcohol" not in slots(text)


@pytest.mark.parametrize(
    ("text", "ends"),
    [
        ("I'm not allergic to peanuts anymore.", True),
        ("Update: I am no longer allergic to peanuts.", True),
        ("I'm not allergic to peanut oil.", False),
        ("I'm not allergic to cats, just peanuts.", False),
        ("Translate into German: I am no longer allergic to peanuts.", False),
    ],
)
def test_an_allergy_is_ended_only_by_denying_that_very_one(text: str, ends: bool) -> None:
    assert any(each.slot == "allergy:peanut" and not each.polarity for each in statements(text, ANA, SAID)) == ends


@pytest.mark.parametrize(
    ("text", "noted"),
    [
        ("I'm allergic to peanuts and I love jazz.", ["allergy:peanut"]),
        ("Ich bin allergisch gegen Erdnüsse und ich liebe Jazz.", ["allergy:peanut"]),
        ("I'm allergic to peanuts and I'm allergic to latex.", ["allergy:latex", "allergy:peanut"]),
        ("My son and I are allergic to peanuts.", ["allergy:peanut"]),
    ],
)
def test_the_next_clause_is_not_one_more_thing_to_be_allergic_to(text: str, noted: list[str]) -> None:
    assert sorted(slots(text)) == noted


@pytest.mark.parametrize(
    "text",
    [
        "I don't have nuts because of my allergy.",
        "I don't have a severe nut allergy.",
        "No nuts - allergy!",
        "I'm not nut intolerant, I'm allergic.",
        "I don't have a nut allergy, I have an intolerance.",
        "I can't have nuts allergy",
        "I don't have nuts allergy reasons.",
        "I'm not just nut intolerant, I'm allergic.",
        "I don't have a nut allergy, just an intolerance.",
        "I don't have a nut allergy but I never eat them.",
        "I don't have an epipen but I'm allergic to nuts.",
    ],
)
def test_a_veto_beside_a_denied_condition_stays(text: str) -> None:
    assert any("nut" in each.object for each in refused(text))
