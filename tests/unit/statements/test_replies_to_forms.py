"""A question that its owner affirms says what the statement would; a list gives each condition to its bearer."""

from datetime import UTC, datetime

import pytest

from ingestion.statements.conditions.affirmed import Affirmed
from ingestion.statements.conditions.replies import replies
from ingestion.statements.reader import Said, Speaker, Statement, own_words, statements

KATE = Speaker(uid="kate", name="Katherine Oduya")
SAID = Said(at=datetime(2026, 3, 14, tzinfo=UTC), by="upload")


def limits(text: str, before: str = "") -> list[Statement]:
    found = statements(text, KATE, SAID.model_copy(update={"turn": bool(before), "before": before}))
    assert all(text.encode()[each.start : each.end].decode() == each.quote for each in found)
    return [each for each in found if each.kind == "dealbreaker"]


def slots(text: str, before: str = "") -> list[str]:
    return [each.slot for each in limits(text, before)]


@pytest.mark.parametrize(
    "reply",
    [
        "? Yes",
        "?\nYes",
        "?\r\nYES\r\n",
        "?\n\n- Yes",
        ": Y",
        " (yes/no)? yes",
        "? Yes - severe",
        "?\nMe: I am.",
        "?\nKatherine: Sadly, yes",
        "? [ ] No [x] Yes",
        "?\n☐ No\n☑ Yes",
    ],
)
def test_yes_affirms_wherever_it_stands(reply: str) -> None:
    assert slots(f"Café list\n\nAre you allergic to lupin{reply}") == ["allergy:lupin"]


@pytest.mark.parametrize(
    "reply",
    ["?", "? No", "? Yes / No", "?\nYes\nNo", "? [ ] Yes [x] No", "?\nSmoker: yes", "?\nOtto: Yes", "? Yes, he is"],
)
def test_no_silence_and_anothers_yes_veto_nothing(reply: str) -> None:
    assert slots(f"Are you allergic to lupin{reply}") == []


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Are you a pescatarian? Yes", ["diet:animal"]),
        ("Do you have celiac disease? Yes", ["diet:gluten"]),
        ("Are you vegetarian at the moment? Yes", ["diet:animal"]),
        ("Will you need a kosher meal? Yes please", ["diet:kosher"]),
        ("Do you use a wheelchair? Yes", ["mobility:wheelchair"]),
        ("Do you eat lamb? No", ["lamb"]),
        ("Do you eat lamb? Yes", []),
        ("Are you happy to cook vegan? Yes", []),
        ("Is your child allergic to lupin? Yes", []),
        ("Sind Sie gegen Senf allergisch?\nJa", ["allergy:mustard"]),
        ("Any allergies? Yes\nIf so, which? Mango", ["allergy:mango"]),
        ("Allergies: yes", []),
        ("Do you have any food allergies? Yes", []),
        ("Halal meal required: Y", ["diet:halal"]),
        ("Allergies ..... lupin", ["allergy:lupin"]),
        ("| Are you allergic to lupin? | Yes |\n| Crab allergy | No |", ["allergy:lupin"]),
        ("| Guest | Katherine Oduya |\n| Budget | 50 euros |", ["budget"]),
        ("| Name | Otto Brandt |\n| Allergies | lupin |", []),
        ("| Question | Otto | Katherine |\n| Are you vegan? | Yes | No |", []),
        ("| Name | Crab allergy | Vegan? |\n| Otto | yes | no |\n| Katherine | no | yes |", ["diet:animal"]),
    ],
)
def test_a_reply_says_what_its_statement_would(text: str, expected: list[str]) -> None:
    assert slots(text) == expected


@pytest.mark.parametrize(
    ("before", "reply", "expected"),
    [
        ("Katherine, are you allergic to crab?", "yep", ["allergy:crab"]),
        ("Otto, are you allergic to crab?", "yep", []),
        ("I'm allergic to crab", "me too", ["allergy:crab"]),
        ("Is anyone allergic to crab?", "yes", []),
        ("Does anybody have allergies?", "only crab", ["allergy:crab"]),
    ],
)
def test_a_message_replies_to_the_one_before(before: str, reply: str, expected: list[str]) -> None:
    assert slots(reply, before) == expected


def test_a_yes_is_as_private_as_what_it_states_and_as_its_place() -> None:
    assert [each.private for each in limits("yes", "Are you diabetic?")] == [True]
    assert [each.confided and each.private for each in limits("# Confidential\nAre you vegan? Yes")] == [True]


@pytest.mark.parametrize(
    "text",
    [
        "Lukas - Senfallergie",
        "- Otto: lupin allergy\n- Oisin: vegan",
        "Karl - vegan\nKatherine - anything",
        "Senfallergie: Lukas, Greta",
        "Child's name: Otto Oduya\nAllergies: lupin",
        "Name: Otto Brandt\nAre you vegan? Yes",
        "[ ] Lupin allergy\n[x] None",
        "Lupin allergy: Yes / No",
        "[ ] I am allergic to lupin",
        "# Bean stew\nVegan: yes\nGluten-free: yes\n\n## Ingredients\n- 200 g beans",
        "Guests:\nBrown - vegan\nJones - lupin allergy",
    ],
)
def test_a_line_of_somebody_else_or_of_nobody_is_no_veto(text: str) -> None:
    assert slots(text) == []


@pytest.mark.parametrize(
    "text",
    [
        "Kay (lupin allergy)",
        "Karen - vegan\nKatherine - lupin allergy",
        "Severe - lupin allergy",
        "Thai - lupin allergy, so careful with batter",
        "Thai - lupin allergy",
        "Camp - lupin allergy",
        "Greta (allergist): lupin allergy confirmed",
        "Lupin allergy: yes\nIngredients: see the labels",
        "Lupin allergy: Carry EpiPen",
        "Otto - vegan\nKO - lupin allergy",
        "- [ ] Tell the hotel I'm allergic to lupin",
        "- [ ] renew EpiPen for my lupin allergy",
        "Next of kin\nName: Otto Brandt\n\nAllergies: lupin",
        "Lupin allergy\nSmoker: no",
        "I have a lupin allergy\nNo, really.",
        "Given my lupin allergy I never buy cake.",
        "Lupin allergy no pastries please",
        "Could you tell the chef that I'm allergic to lupin?",
    ],
)
def test_the_writers_own_stays(text: str) -> None:
    assert "allergy:lupin" in slots(text)


@pytest.mark.parametrize(
    ("text", "slot"),
    [
        ("As a celiac I read every label.", "diet:gluten"),
        ("I was diagnosed with celiac disease ten years back.", "diet:gluten"),
        ("Ich bin auf einen Rollstuhl angewiesen.", "mobility:wheelchair"),
        ("Any foods you can't eat? Crab", "crab"),
        ("Diet: halal, lupin intolerant", "allergy:lupin"),
    ],
)
def test_a_condition_that_is_told_in_passing_holds(text: str, slot: str) -> None:
    assert slot in slots(text)


@pytest.mark.parametrize(
    "text",
    [
        "Do you eat meat every day? No",
        "Do you eat a lot of meat? No",
        "Do you eat breakfast? No",
        "Trinken Sie regelmäßig Alkohol? Nein",
        "Have you been tested for nut allergy? Yes",
        "Do you have experience with nut allergies? Yes",
        "Have you ever been vegan? Yes",
        "Do you have vegan dishes? Yes",
        "Are you a vegan chef? Yes",
        "Are you vegetarian? Yes, until 2019",
        "Are you allergic to nuts? Yes, my son is",
        "Are you vegan? Yes, No, Sometimes",
        "Are you vegan?\nJ. Smith",
        "Do you eat pork?\nNo. of guests: 2",
    ],
)
def test_a_reply_about_something_else_is_no_veto(text: str) -> None:
    assert slots(text) == []


@pytest.mark.parametrize(
    "text",
    [
        "Could you tell me if I am allergic to nuts?",
        "As a vegan I was always tired, so I quit.",
        "Nut allergy not present",
        "Nussallergie nicht bekannt",
    ],
)
def test_what_is_asked_over_or_absent_is_no_veto(text: str) -> None:
    assert slots(text) == []


def test_a_flood_of_replies_or_an_endless_cell_is_bounded_work() -> None:
    text, asked = "Are you vegan? Yes\n" * 400, list[str]()
    Affirmed(text, text, KATE, SAID, lambda told, _: asked.append(told) or ()).among([], own_words(text, KATE, SAID))
    assert len(asked) == 200
    assert not list(replies(f"| vegan{' ' * 1000}x | yes |", KATE, ""))


def test_a_diet_among_medical_conditions_is_a_private_veto() -> None:
    for text in ("Medical: coeliac", "Medical conditions: asthma, coeliac disease"):
        assert [(each.slot, each.private) for each in limits(text)] == [("diet:gluten", True)]
    assert slots("Family medical history: coeliac") == []


def test_a_short_question_with_its_answer_is_no_heading() -> None:
    found = statements("When are you away next? 3-9 May", KATE, SAID)
    assert [(each.kind, each.polarity, each.object) for each in found] == [("availability", -1, "3-9 may")]


@pytest.mark.parametrize(
    "text",
    [
        "# About me\nVegan: yes\n\n# Bean stew\nIngredients:\n- beans",
        "Name: Katherine\nVegan: yes\nIngredients: none to avoid",
        "Glutenfrei: Ja",
    ],
)
def test_a_diet_that_the_owner_affirms_is_no_recipes_and_no_strangers(text: str) -> None:
    assert [slot.partition(":")[0] for slot in slots(text)] == ["diet"]
