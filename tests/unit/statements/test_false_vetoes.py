"""What looks like a limit of the writer and is none; and limits that a text's layout hid."""

from datetime import UTC, date, datetime
from time import process_time

import pytest

from ingestion.statements.allergies import is_anothers_condition
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.privacy import confided_spans
from ingestion.statements.provenance.hearsay import is_home_page
from ingestion.statements.reader import Said, statements
from parley.language.temporal.written_dates import header_date
from parley.preferences import GIVEN_UP

ANA = Speaker(uid="ana", name="Ana Sousa")
SAID = Said(at=datetime(2026, 3, 14, tzinfo=UTC), by="upload")


def noted(text: str, kind: str = "dealbreaker") -> list[str]:
    return [each.object.lower() for each in statements(text, ANA, SAID) if each.kind == kind]


@pytest.mark.parametrize(
    "text",
    [
        "Ich habe einen Sohn mit Erdnussallergie.",
        "Bruder allergisch gegen Fisch.",
        "Wife vegetarian, kids fussy.",
        "Leo (sesame allergy), Mia (vegan)",
    ],
)
def test_a_condition_without_a_verb_may_be_somebody_elses(text: str) -> None:
    assert noted(text) == []


@pytest.mark.parametrize(
    "text",
    [
        "I'm a dad with a nut allergy.",
        "Ich bin eine Frau mit Nussallergie.",
        "Wife vegetarian, me too.",
        "Married, one son, vegetarian.",
        "Ana (sesame allergy), Mia (vegan)",
        "I have a sister with coeliac disease and an egg allergy of my own, I can't eat eggs.",
        "You still have me down as vegan, which is correct, I am vegan.",
        "The caterer still has me down as vegan, thankfully.",
        "The airline still has me down as vegetarian, which is good.",
    ],
)
def test_a_condition_beside_other_people_may_be_ones_own(text: str) -> None:
    assert noted(text)


def test_errands_and_stale_records_require_nothing() -> None:
    assert noted("Need: bread, lemons, string.") == []
    assert noted("The canteen still has me down as vegan from years back.") == []


def test_those_from_whom_a_confidence_is_kept_are_not_disliked() -> None:
    assert noted("Only Sam knows and now you. Not Dad, not my sister, and certainly not the office.", "dislike") == []


def test_what_a_place_must_not_lack_is_required_and_not_refused() -> None:
    [need] = statements("I can't eat anywhere without a halal kitchen.", ANA, SAID)
    assert (need.object, need.polarity) == ("halal kitchen", 1)


def test_a_sentence_that_its_heading_makes_nothing_of_is_read_as_a_sentence() -> None:
    assert noted("Pets\nNo dogs, sorry. Very allergic.") == ["dogs"]


def test_a_limit_stands_beside_what_others_are_said_to_think() -> None:
    assert noted("I won't pay over $45 for a concert, and people think I am mean about it.") == ["more than $45"]


def test_pounds_are_money_in_german_too() -> None:
    assert noted("Mehr als 70 Pfund zahle ich nicht.") == ["more than 70 pfund"]


def test_a_question_or_a_caption_over_a_quotation_ends_the_section_before_it() -> None:
    assert noted("Experience\nNine years.\n\nDo you own a tent?\nSadly not.", "fact") == ["nine years"]
    assert noted('Hobbies\nDarts.\n\nWord from my landlord\n"I never had a better tenant."', "interest") == ["darts"]


def test_a_question_right_below_a_heading_asks_for_its_list() -> None:
    assert noted("Allergies\n\nAnything we should know?\n\nCelery") == ["celery"]


def test_a_day_that_is_spelled_out_is_not_its_whole_month() -> None:
    assert noted("I can't do the twenty-third of May.", "availability") == ["23rd of may"]
    assert noted("I can't do the twenty first of May.", "availability") == ["21st of may"]
    assert noted("I'm away from the third to the tenth of May.", "availability") == ["3rd to the 10th of may"]


def test_a_weekday_tells_that_a_date_without_a_year_is_still_to_come() -> None:
    plan = "gigs\nfri 8 may - playing in Hull all night, signed, can't get out of it"
    assert header_date(plan, SAID.today) is None
    assert noted(plan, "availability") == ["fri 8 may"]
    assert header_date("Thu 8 May\nRain.", SAID.today) == date(2025, 5, 8)
    assert header_date("Wed 11 Feb\nRain.", date(2026, 2, 20)) == date(2026, 2, 11)
    assert header_date("Thu 11 Feb\nA slip of the pen.", date(2026, 2, 20)) == date(2026, 2, 11)


def test_a_plain_declaration_of_love_is_believed_in_german() -> None:
    assert noted("Ja, ich liebe Camping!", "like") == ["camping"]


def test_a_page_whose_title_introduces_its_owner_is_theirs() -> None:
    assert is_home_page("index.html Hello, I'm Ana", "I repair clocks.", ANA)
    assert not is_home_page("index.html Ana's Bakery", "I bake.", ANA)


@pytest.mark.parametrize(
    ("after", "confided"),
    [
        ("You're the only one who knows.", True),
        ("Only Tom knows, and now you.", True),
        ("Du bist die Einzige, die es weiß.", True),
        ("You're the only one who knows the way.", False),
    ],
)
def test_who_is_the_only_one_to_know_is_told_in_confidence(after: str, confided: bool) -> None:
    assert [start for start, _ in confided_spans(f"I'm moving to Oslo. {after}")][:1] == [0] * confided


def test_a_long_row_of_words_for_kin_is_read_at_once() -> None:
    began = process_time()
    assert not is_anothers_condition(f"a {'ex-' * 22}nut", "nut", ANA)
    assert process_time() - began < 1


@pytest.mark.parametrize(
    ("text", "limit"),
    [
        ("Lizzie (nut allergy)", "nut"),
        ("Allergies\n- Cherry (mild allergy)", "cherry"),
        ("I have been a mum with a nut allergy for years.", "nut"),
        ("I have a son with a nut allergy and so do I.", "nut"),
        ("Kind allergisch gegen Nüsse, ich ebenso.", "nüsse"),
        ("I need a partner with a smoke-free home.", "smoke-free home"),
    ],
)
def test_a_limit_holds_under_a_nickname_and_beside_kin(text: str, limit: str) -> None:
    found = statements(text, Speaker(uid="e1", name="Elizabeth Sousa"), SAID)
    assert limit in [each.object.lower() for each in found if each.kind == "dealbreaker"]


@pytest.mark.parametrize(
    ("text", "limit"),
    [
        ("Don't tell Mia. Not eating pork is important to me.", "pork"),
        ("Please don't tell anyone. Not allowed alcohol any more.", "alcohol"),
        ("Das bleibt unter uns. Nicht essen darf ich Nüsse.", "nüsse"),
    ],
)
def test_a_limit_that_follows_a_request_for_silence_holds(text: str, limit: str) -> None:
    assert noted(text) == [limit]


def test_a_question_for_more_goes_on_with_its_list() -> None:
    assert noted("Allergies\nPeanuts\n\nAny others?\nKiwi and celery") == ["peanuts", "kiwi", "celery"]


def test_a_wrapped_sentence_between_two_questions_is_one() -> None:
    assert noted("Is that ok? I am allergic to\nBrazil nuts, did you know? Thanks.") == ["nuts"]


def test_a_mark_tells_the_side_also_outside_a_list() -> None:
    assert (noted("✅ sushi\n❌ olives", "like"), noted("✅ sushi\n❌ olives", "dislike")) == (["sushi"], ["olives"])
    assert noted("✅ Pay rent", "like") == []


@pytest.mark.parametrize("text", ["Camping no, hotel yes, hostel no", "Camping nein, Hotel ja"])
def test_a_row_of_verdicts_tells_tastes(text: str) -> None:
    assert (noted(text), noted(text, "like"), noted(text, "dislike")[0]) == ([], ["hotel"], "camping")


def test_a_liking_for_the_food_of_a_diet_does_not_keep_it() -> None:
    assert noted("I love kosher food.") == []
    assert noted("I'd like kosher food.") == ["kosher"]


@pytest.mark.parametrize(
    ("text", "limits"),
    [
        ("Dealbreakers: deliveries between 1 and 3, dogs", ["deliveries between 1 and 3", "dogs"]),
        ("Dealbreakers: overtime, every week", ["overtime"]),
    ],
)
def test_no_piece_of_a_phrase_is_a_limit_of_its_own(text: str, limits: list[str]) -> None:
    assert noted(text) == limits


def test_neither_of_two_is_liked() -> None:
    assert noted("Likes: neither tea nor coffee", "dislike") == ["tea", "coffee"]


def test_what_stands_under_what_one_gladly_does_is_liked() -> None:
    assert noted("Was ich gerne esse:\n- Pasta\n- Curry", "like") == ["pasta", "curry"]


@pytest.mark.parametrize("text", ["Available: any day but Thursday", "I'm easy, anytime but Thursday morning."])
def test_the_one_time_that_is_left_out_is_not_free(text: str) -> None:
    assert [each.polarity for each in statements(text, ANA, SAID) if "thursday" in each.object] == [-1]


@pytest.mark.parametrize(
    ("text", "thing"),
    [
        ("My rowing days are behind me.", "rowing"),
        ("I used to play squash but I stopped.", "squash"),
        ("Handball spiele ich nicht mehr.", "handball"),
        ("Ich spiele mittwochs kein Schach mehr.", "mittwochs kein schach"),
    ],
)
def test_what_is_told_as_over_is_given_up(text: str, thing: str) -> None:
    assert GIVEN_UP + thing in [each.slot for each in statements(text, ANA, SAID)]


def test_who_likes_only_the_food_of_a_diet_keeps_it() -> None:
    assert noted("I only like halal meat.") == ["halal"]


@pytest.mark.parametrize(
    ("text", "taken"),
    [
        ("Ich kann nicht mehr am Montag, sondern am Freitag.", ["montag (monday)"]),
        ("✅ Monday\n❌ Tuesday", ["tuesday"]),
        ("✅ Dentist on Monday", ["monday"]),
    ],
)
def test_the_good_side_of_a_contrast_is_not_taken(text: str, taken: list[str]) -> None:
    times = (each for each in statements(text, ANA, SAID) if each.kind == "availability" and each.polarity < 0)
    assert [each.object for each in times] == taken


@pytest.mark.parametrize(
    ("text", "kind", "polarity", "things"),
    [
        ("Craft beer tour guide, Atlanta, weekends 2019-22", "availability", -1, []),
        ("I work weekends 2025-27.", "availability", -1, ["weekends"]),
        ("I'm allergic to celery lol no soup for me", "dealbreaker", -1, ["celery"]),
        ("I love queues, lol no thanks", "like", 1, []),
        ("Vegetarian? Yes / No", "dealbreaker", 1, []),
        ("[x] book the dentist for Friday", "availability", 1, []),
        ("[x] Option B: Saturday 14 June", "availability", 1, ["saturday 14 june"]),
        ("Can you come on Saturday? No", "availability", -1, ["saturday"]),
        ("Do you like Mondays? No", "availability", -1, []),
        ("Ha, no. I'm awful at explaining rules.", "skill", -1, ["explaining rules"]),
        ("Oh great, turns out I'm allergic to peanuts.", "dealbreaker", -1, ["peanuts"]),
        ("Oh sure, I'm allergic to chocolate.", "dealbreaker", -1, []),
        ("Soy celíaca, no es una moda: nada de gluten, ni un poquito.", "dealbreaker", 1, ["celíaca (coeliac)"]),
        (
            "I used to love camping, but my back is done, and I shall not sleep on the ground again.",
            "dealbreaker",
            -1,
            ["sleep on the ground"],
        ),
    ],
)
def test_what_surrounds_a_statement_neither_hides_nor_turns_it(
    text: str, kind: str, polarity: int, things: list[str]
) -> None:
    found = statements(text, ANA, SAID)
    assert [each.object for each in found if (each.kind, each.polarity) == (kind, polarity)] == things


@pytest.mark.parametrize(
    ("text", "things"),
    [
        ("haha no I can't, I'm coeliac", ["coeliac"]),
        ("lol no, I'm vegetarian", ["vegetarian"]),
        ("I'm allergic to celery. Not kidding.", ["celery"]),
        ("I'm allergic to celery 🙄", ["celery"]),
        ("Not sure if I said, I'm allergic to celery.", ["celery"]),
        ("Sorry if I didn't say, I'm allergic to celery.", ["celery"]),
        ("I'm vegetarian haha no", []),
        ("lol no way I'm vegetarian", []),
        ("I'm allergic to celery. Just kidding.", []),
        ("Yeah, I'm vegan 🙄", []),
    ],
)
def test_a_laugh_a_sigh_or_an_apology_takes_back_no_condition(text: str, things: list[str]) -> None:
    assert noted(text) == things


@pytest.mark.parametrize(
    ("title", "written"),
    [
        ("# Barbecue 13 June", None),
        ("Can't do 6 April", None),
        ("# Minutes 2 February", date(2026, 2, 2)),
        ("# Barbecue 13 June 2025", date(2025, 6, 13)),
    ],
)
def test_a_day_to_come_in_a_title_does_not_put_its_file_a_year_back(title: str, written: date | None) -> None:
    assert header_date(f"{title}\nI can't do 20 June.", SAID.today) == written


@pytest.mark.parametrize(
    ("text", "vetoed"),
    [
        ("# Allergies\nSevere:\n- peanuts\n- sesame\nMild:\n- kiwi", ["peanuts", "sesame", "kiwi"]),
        ("# Allergies\nSevere: sesame\nMild: kiwi", ["sesame", "kiwi"]),
        ("# Curries\nMild: korma", []),
        ("# Tom's birthday\nI'm allergic to peanuts.", ["peanuts"]),
        ("# Tom's birthday\n- allergic to peanuts", []),
        ("# Tom's birthday letter\nI'm allergic to peanuts.", []),
    ],
)
def test_a_heading_hides_no_allergy_of_the_writer_and_gives_them_none(text: str, vetoed: list[str]) -> None:
    assert noted(text) == vetoed
