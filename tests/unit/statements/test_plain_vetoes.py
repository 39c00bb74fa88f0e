"""Plain sentences, by the frame they stand in: which thing must be ruled out, and which must not."""

import pytest

from tests.unit.statements.test_allergies import slots
from tests.unit.statements.test_replies_to_forms import limits


@pytest.mark.parametrize(
    ("text", "slot"),
    [
        ("I'm allergic to peanuts, so maybe not Thai.", "allergy:peanut"),
        ("I'm allergic to cats, so maybe we meet at mine.", "allergy:cat"),
        ("I have a nut allergy, is that a problem?", "allergy:nut"),
        ("Hi, I'm coeliac, do they have gluten-free pasta?", "diet:gluten"),
        ("I'm coeliac, so I'm not sure about pizza.", "diet:gluten"),
        ("I'm vegan, is that all right?", "diet:animal"),
        ("I use a wheelchair, is there a lift?", "mobility:wheelchair"),
        ("I wish I could eat it, but I'm allergic to shrimp.", "allergy:shrimp"),
        ("I'm allergic to peanuts and I might be allergic to soy.", "allergy:peanut"),
        ("Ich habe eine Nussallergie, ist das ein Problem?", "allergy:nut"),
        ("Vielleicht Sushi, aber ich bin allergisch gegen Sesam.", "allergy:sesam"),
    ],
)
def test_a_guess_or_a_question_about_something_else_leaves_a_condition_standing(text: str, slot: str) -> None:
    assert slots(text) == [slot]


@pytest.mark.parametrize(
    "text",
    [
        "I'm allergic to nuts, but I'm not sure.",
        "Ich glaube, ich bin allergisch gegen Nüsse.",
        "Ich bin allergisch gegen Nüsse, stimmt das wirklich?",
        "Translate into German: it is good but I'm allergic to nuts.",
        "I have a vegan friend, is there anything for her?",
        "Yeah right, but I'm allergic to nuts.",
    ],
)
def test_a_condition_that_is_itself_in_doubt_rules_nothing_out(text: str) -> None:
    assert slots(text) == []


@pytest.mark.parametrize(
    ("text", "slot"),
    [
        ("Coeliac: yes", "diet:gluten"),
        ("- Gluten free: yes", "diet:gluten"),
        ("Vegan: ja", "diet:animal"),
        ("Zöliakie: ja", "diet:gluten"),
    ],
)
def test_a_diet_that_a_form_affirms_is_no_mere_liking(text: str, slot: str) -> None:
    assert slots(text) == [slot]


@pytest.mark.parametrize("text", ["Vegan: fine", "Vegan food: yes", "Halal: no"])
def test_a_diet_that_a_form_only_accepts_is_no_need(text: str) -> None:
    assert slots(text) == []


@pytest.mark.parametrize(
    ("text", "slot"),
    [
        ("Mein Arzt sagt, ich bin allergisch gegen Soja.", "allergy:soy"),
        ("Meine Ärztin hat gesagt, ich vertrage kein Gluten.", "allergy:gluten"),
        ("I was born with a milk allergy.", "allergy:milk"),
        ("I'm sensitive to gluten.", "gluten"),
        ("I have a gluten sensitivity.", "allergy:gluten"),
    ],
)
def test_a_diagnosis_counts_in_the_words_that_patients_use(text: str, slot: str) -> None:
    assert slots(text) == [slot]


@pytest.mark.parametrize(
    "text",
    [
        "Zum Glück habe ich keine Glutenunverträglichkeit.",
        "I am neither vegan nor vegetarian.",
        "Ich bin weder vegan noch Vegetarier.",
        "I don't keep kosher.",
        "I don't need halal food.",
        "Ich muss nicht glutenfrei essen.",
        "Allergies: nope",
    ],
)
def test_a_need_that_is_denied_is_none(text: str) -> None:
    assert slots(text) == []


def test_what_is_taken_out_of_an_allergy_is_none() -> None:
    assert slots("I'm allergic to peanuts but not to shellfish.") == ["allergy:peanut"]


@pytest.mark.parametrize(
    "text",
    [
        "I love vegan food.",
        "Mein Lieblingsrestaurant ist vegan.",
        "Ich überlege, Vegetarier zu werden.",
        "I'm a former vegetarian.",
        "I'm fine with vegetarian.",
        "I sometimes eat vegetarian.",
        "Ich esse manchmal vegan.",
    ],
)
def test_who_likes_a_meal_without_meat_does_not_refuse_meat(text: str) -> None:
    assert slots(text) == []


@pytest.mark.parametrize("text", ["I don't drink but I eat meat.", "I don't drink, so a pub is wasted on me."])
def test_who_does_not_drink_may_go_on_talking(text: str) -> None:
    assert "alcohol" in slots(text)


@pytest.mark.parametrize(
    ("text", "refused"),
    [
        ("My limit is EUR 1500", "more than eur 1500"),
        ("Budget: CHF 300", "more than chf 300"),
        ("My budget is a hundred and sixty.", "more than 160"),
        ("I can't pay more than a hundred and sixty.", "more than 160"),
        ("I can't walk more than 5 km.", "more than 5 km"),
        ("I can't sit for longer than two hours.", "longer than 2 hours"),
    ],
)
def test_a_ceiling_refuses_what_is_above_it_however_it_is_written(text: str, refused: str) -> None:
    assert [(each.polarity, each.object) for each in limits(text)] == [(-1, refused)]


@pytest.mark.parametrize(
    "text",
    [
        "I need more than 20 square metres.",
        "I won't come unless it is under 30 km.",
        "I can't come because I need more than 2 days notice.",
        "I won't take a flat that does not have more than 50 square metres.",
    ],
)
def test_a_bound_that_is_not_denied_is_required(text: str) -> None:
    assert [each.polarity for each in limits(text)] == [1]


@pytest.mark.parametrize(
    ("text", "kept"),
    [
        ("No, I'm vegetarian.", True),
        ("no thanks im vegan", True),
        ("No I'm allergic to celery.", True),
        ("No, soy vegetariana.", True),
        ("No soy vegetariana.", False),
        ("No I'm not vegetarian.", False),
    ],
)
def test_a_no_that_answers_somebody_denies_no_condition(text: str, kept: bool) -> None:
    assert bool(limits(text)) is kept
