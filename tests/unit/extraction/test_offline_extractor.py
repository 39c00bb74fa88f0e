"""The offline extractor. No test loads the stance model: where it matters, its scores are scripted."""

from collections.abc import Sequence
from datetime import UTC, date, datetime, time
from typing import override
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ingestion.extraction.offline.extractor import OfflineExtractor, find_plain_allergies
from parley.extraction import Author, SourceText
from parley.inference.stance import StanceInput, StanceModel, StanceScores
from parley.profile.access import AccessNeed
from parley.profile.base import ConstraintTopic
from parley.profile.conditions import Conditional, TextConstraint
from parley.profile.entries import Statement
from parley.profile.facts import PersonalFact, Relationship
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
NUT, EGG, VEGAN = Allergy(allergen="nut"), Allergy(allergen="egg"), Diet(name="vegan")
LIMITS = "Is there anything you cannot eat, do or accept?"
TIMES = "Which days or times never work for you?"
LIKES = "What do you most like to eat and to do?"


class ScriptedModel(StanceModel):
    """Takes every reply for a no, and every sentence for a constraint on `topic`."""

    def __init__(self, topic: ConstraintTopic | None = None) -> None:
        self._scores: dict[ConstraintTopic, float] = {topic: 1.0} if topic else {}

    @override
    def predict(self, inputs: Sequence[StanceInput]) -> list[StanceScores]:
        return [StanceScores(0, 1, 0) for _ in inputs]

    @override
    def detect_constraints(self, texts: Sequence[str]) -> list[dict[ConstraintTopic, float]]:
        return [self._scores for _ in texts]


def extract(*texts: str, question: str = "", model: StanceModel | None = None) -> list[Statement]:
    sources = [SourceText(text=text, written_at=NOW, question=question) for text in texts]
    extractor = OfflineExtractor((lambda: model) if model else None)
    return [each.statement for each in extractor.extract_sync(sources, ANA).statements]


def extract_values(text: str, question: str = "", model: StanceModel | None = None) -> list[ProfileValue]:
    return [each.value for each in extract(text, question=question, model=model) if not each.is_ending]


def away(first: int, last: int) -> Availability:
    return Availability(intervals=(span_days(date(2027, 1, first), date(2027, 1, last), ZONE),))


def exclude(*foods: str) -> list[ProfileValue]:
    return [Diet(excludes=(food,)) for food in foods]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("im severely allergic to nuts and eggs", [NUT, EGG]),
        ("I have asthma and a severe nut allergy, is that a problem?", [NUT]),
        ("Did I mention that I'm allergic to nuts?", [NUT]),
        ("I'm no longer allergic to eggs, only nuts.", [NUT]),
        ("I'm vegan and allergic to nuts, but my son is allergic to eggs.", [VEGAN, NUT]),
        ("I can't eat nuts or eggs, I am allergic to them.", [NUT, EGG]),
        (
            "I'm allergic to nuts, maybe eggs too",
            [NUT, TextConstraint(text="I'm allergic to nuts, maybe eggs too", topic="food")],
        ),
        ("We don't eat pork.", exclude("pork")),
        ("We can't spend more than £3000.", [PriceLimit(amount=3000, currency="GBP", per="group")]),
        ("I can't take time off in January.", [away(1, 31)]),
        ("I can spare thirty-two hours.", [Capacity(amount=32, per="total")]),
        ("Five hours is my ceiling for the boat.", [Capacity(amount=5, per="total")]),
        ("I'd like a beach, maybe in Greece.", [Preference(subject="beach", score=0.6)]),
        ("Jazz is great.", [Preference(subject="Jazz", score=0.6)]),
        ("For a profile, photos matter most to me.", [Preference(subject="photos", score=0.6)]),
        ("Ana is vegan.", [VEGAN]),
        ("Ich habe eine Nussallergie", [NUT]),
        ("Sono allergico alle uova", [EGG]),
        ("我对花生过敏", [Allergy(allergen="peanut")]),
        ("No como carne de cerdo", exclude("pork")),
        ("I don't eat pork any more.", exclude("pork")),
        ("I eat anything but pork.", exclude("pork")),
        ("I was diagnosed as coeliac ten years ago.", [Diet(name="gluten_free")]),
        ("I can't climb stairs.", [AccessNeed(need="step_free")]),
        ("I can't do 14 January.", [away(14, 14)]),
        ("On 14 January I'm away.", [away(14, 14)]),
        ("I leave for Nairobi on 8 January and return on the 20th.", [away(8, 20)]),
        ("I can't spend more than €40 a night.", [PriceLimit(amount=40, currency="EUR", per="night")]),
        ("I can spare four hours a week.", [Capacity(amount=4, per="week")]),
        ("I'm no good at design.", [Skill(name="design", level="none")]),
        ("I don't really like hiking.", [Preference(subject="hiking", score=-0.6, category="activity")]),
        ("I prefer tea to coffee.", [Preference(subject="tea", score=0.7, over="coffee", category="drink")]),
        ("A profile should not show salary.", [Opinion(statement="A profile should not show salary")]),
        ("My sister Margot loves prawns.", [Relationship(relation="sister", name="Margot")]),
        ("I can get to the lake only if Tom drives.", [Conditional(subject="lake", condition="Tom drives")]),
        ("I can't do hiking.", [TextConstraint(text="No hiking", excludes=("hiking",))]),
        ("I live in Porto.", [PersonalFact(text="I live in Porto", attribute="home")]),
        ("Allergies: nuts, eggs", [NUT, EGG]),
        ("# Allergies\n\nSevere:\n- nuts\n- eggs\n\n# Shopping\n- milk", [NUT, EGG]),
        ("Diet:\n- [x] vegan\n- [ ] halal", [VEGAN]),
        ("Are you vegan? [ ] No [x] Yes", [VEGAN]),
        ("Diet: vegan ☒ halal ☐", [VEGAN]),
        ("I am vegan. ☐", []),
        ("Nut allergy: yes\nEgg allergy: no", [NUT]),
        ("| name | allergies |\n|---|---|\n| Tom | eggs |\n| Ana | nuts |", [NUT]),
        ("Jo: how about 14 January?\nAna: no, sorry", [away(14, 14)]),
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
    ("question", "reply", "expected"),
    [
        (LIMITS, "nuts, shellfish", exclude("nut", "shellfish")),
        (LIMITS, "gluten (coeliac)", exclude("gluten")),
        (LIMITS, "no pork", exclude("pork")),
        (LIMITS, "vegan, nut allergy", [VEGAN, NUT]),
        (LIMITS, "Yes, heights", [TextConstraint(text="No heights", excludes=("heights",))]),
        (LIMITS, "no", []),
        (TIMES, "school holidays", [TextConstraint(text=f"{TIMES[:-1]}: school holidays", topic="time")]),
        (LIKES, "Indian or Italian", [Preference(subject=name, score=0.6) for name in ("Indian", "Italian")]),
        ("Do you eat meat?", "No.", exclude("meat")),
        ("Do you like jazz?", "Yes!", [Preference(subject="jazz", score=0.6)]),
        ("Is your child allergic to nuts?", "Yes", []),
    ],
)
def test_reply_is_read_with_its_question(question: str, reply: str, expected: list[ProfileValue]) -> None:
    assert extract_values(reply, question) == expected


@pytest.mark.parametrize(
    ("question", "text", "busy_days"),
    [
        (TIMES, "Mondays and Thursdays", [4, 7]),
        (TIMES, "Saturday", [9]),
        (TIMES, "not Mondays", [4]),
        (TIMES, "Tuesday evenings, football", [5]),
        (TIMES, "weekdays 9-5", []),
        (TIMES, "I can't do Friday", [8]),
        ("", "I work late on Fridays", [8]),
        ("", "I have choir on Thursdays.", [7]),
        ("", "From 3 December I work on Fridays.", [8]),
        ("", "I can't do Friday", []),  # only the coming Friday
    ],
)
def test_busy_evenings_in_a_week_of_january(question: str, text: str, busy_days: list[int]) -> None:
    [value] = extract_values(text, question)
    assert isinstance(value, Availability) and value.state == "unavailable"
    starts = [datetime.combine(date(2027, 1, day), time(19), UTC) for day in range(4, 11)]
    evenings = [Interval(start=start, end=start.replace(hour=20)) for start in starts]
    busy = [evening.start.day for evening in evenings if any(expand(rule, evening, ZONE) for rule in value.recurrences)]
    assert busy == busy_days


@pytest.mark.parametrize(
    ("earlier", "later"),
    [
        ("I'm allergic to nuts.", "I'm not allergic to nuts any more."),
        ("I'm vegan.", "I eat meat now."),
        ("I have choir on Thursdays.", "I quit the choir."),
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
        "I love nuts.",
    ],
)
def test_only_a_plain_denial_ends_an_allergy(later: str) -> None:
    statements = extract("I'm allergic to nuts.", later)
    assert [statement.is_ending for statement in statements if statement.value == NUT] == [False]


def test_model_can_add_a_constraint_from_a_reply_but_not_end_one() -> None:
    assert extract_values("sorry, jury duty", "How about 14 January?", ScriptedModel()) == [away(14, 14)]
    statements = extract("Yes", "Not again, that question", question="Are you vegan?", model=ScriptedModel())
    assert [(statement.value, statement.is_ending) for statement in statements] == [(VEGAN, False)]


@pytest.mark.parametrize(
    ("text", "topic", "model"),
    [
        ("Mustard put me in intensive care", "food", ScriptedModel("food")),
        ("I carry an EpiPen for sesame", "food", None),
        ("I'm unavailable after sunset on Fridays", "time", None),
    ],
)
def test_limit_that_cannot_be_typed_is_kept_as_text(
    text: str, topic: ConstraintTopic, model: StanceModel | None
) -> None:
    assert extract_values(text, model=model) == [TextConstraint(text=text, topic=topic)]


def test_untyped_limit_on_one_day_expires() -> None:
    [statement] = extract("They operate on me on 14 January.", model=ScriptedModel("time"))
    assert statement.valid_until == datetime(2027, 1, 15, tzinfo=UTC)


def test_corrected_date_is_not_lost() -> None:
    correction = extract("I can't do 7 January.", "Correction: it's the 14th, not the 7th.")[-1].value
    assert isinstance(correction, TextConstraint) and correction.topic == "time"


def test_diary_entry_dates_its_statements() -> None:
    diary = SourceText(text="## 3 May 2024\nI love jazz. I'm allergic to nuts.", written_at=NOW, dated_by="upload")
    [found] = find_plain_allergies([diary], ANA)
    assert (found.statement.stated_at.date(), found.statement.dated_by) == (date(2024, 5, 3), "header")


PIECES = ["I", "I'm", "can't", "love", "eat", "allergic to", "nuts", "but", "Friday", "é😀", "€9", "Allergies:", "no"]


@settings(deadline=None)
@given(st.lists(st.sampled_from([*PIECES, *"\n?,.|:(-"]), max_size=12).map(" ".join), st.sampled_from(["", LIMITS]))
def test_every_quote_is_at_its_byte_offsets(noise: str, question: str) -> None:
    text = f"{noise}\n\nI love crêpes."
    source = SourceText(text=text, written_at=NOW, question=question)
    found = OfflineExtractor(None).extract_sync([source], ANA).statements
    assert found
    assert all(text.encode()[each.start : each.end].decode() == each.statement.quote for each in found)


def test_allergy_is_a_figure_of_speech_only_if_tables_and_model_agree() -> None:
    found = extract_values("I'm allergic to small talk and annatto.", model=ScriptedModel())
    assert found == [Preference(subject="small talk", score=-1), Allergy(allergen="annatto")]
    assert extract_values("I'm allergic to crickets.", model=ScriptedModel("food")) == [Allergy(allergen="crickets")]


def test_any_ingredient_of_the_tables_is_a_food() -> None:
    assert extract_values("mushrooms", LIMITS) == exclude("mushrooms")


class UnsureModel(ScriptedModel):
    """Gives every sentence the same scripted scores, and takes every reply for `answer`."""

    def __init__(self, scores: dict[ConstraintTopic, float], *, answer: bool) -> None:
        self._scores, self._answer = scores, answer

    @override
    def predict(self, inputs: Sequence[StanceInput]) -> list[StanceScores]:
        return [StanceScores(self._answer, not self._answer, 0) for _ in inputs]


@pytest.mark.parametrize(
    ("text", "model", "to_twin", "topic"),
    [
        ("Boats are torture", UnsureModel({"travel": 0.4}, answer=True), True, "travel"),
        ("Boats are torture", UnsureModel({"travel": 0.4}, answer=True), False, None),
        ("Boats are torture", UnsureModel({"travel": 0.7}, answer=False), True, None),
        ("Boats are torture", UnsureModel({"food": 0.3, "travel": 0.25}, answer=True), True, "other"),
        ("Boats are torture", UnsureModel({"food": 0.2}, answer=True), True, None),
        ("Sesame means hospital", UnsureModel({"food": 0.2}, answer=True), True, "food"),
        ("Sesame means hospital", UnsureModel({"food": 0.7}, answer=False), True, "food"),
    ],
)
def test_message_to_the_twin_is_judged_by_several_signals(
    text: str, model: StanceModel, *, to_twin: bool, topic: ConstraintTopic | None
) -> None:
    source = SourceText(text=text, written_at=NOW, to_twin=to_twin)
    found = OfflineExtractor(lambda: model).extract_sync([source], ANA).statements
    assert [each.statement.value for each in found] == ([TextConstraint(text=text, topic=topic)] if topic else [])


def test_routine_asks_about_a_date_in_an_unread_clause() -> None:
    doubt, routine = extract("I work Saturdays but I've got 9 January off")
    assert isinstance(routine.value, Availability) and routine.value.exceptions == away(9, 9).intervals
    assert isinstance(doubt.value, TextConstraint) and doubt.valid_until == datetime(2027, 1, 10, tzinfo=UTC)


@pytest.mark.parametrize(
    ("text", "is_own"),
    [
        ("Got this from Ben: I love golf.", False),
        ("I love golf.\n\nThat is what Ben wrote. What should I cook?", False),
        ("One more thing: I love golf.", True),
        ("I love golf.\n\nWhat should I do on Sunday?", True),
    ],
)
def test_prose_beside_a_request_that_names_another_person_is_unclear(text: str, is_own: bool) -> None:
    source = SourceText(text=text, written_at=NOW, dated_by="message", to_twin=True)
    result = OfflineExtractor(load_model=None).extract_sync([source], ANA)
    assert bool(result.statements) == is_own != ("unclear_author" in result.rejected)
