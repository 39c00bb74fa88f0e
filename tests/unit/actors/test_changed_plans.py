"""A day whose appointment was called off is no ground for a veto; one that only sounds so still is."""

from datetime import datetime, timedelta

import pytest

from actors.matching.availability import availability
from actors.voting.cues.cancellations import matters
from actors.voting.positions import take_position
from parley.ballots import NO_OPINION
from tests.unit.actors.cards import NOW, SAID, card, issue, nothing_is_near, proposal, said
from tests.unit.actors.test_cues import EVENINGS, stances, wrote

BEFORE = SAID - timedelta(days=30)


@pytest.mark.parametrize(
    ("when", "quote", "taken"),
    [
        ("tuesdays", "I quit the Tuesday darts league in March, no regrets.", False),
        ("tuesdays", "Gave up fencing, so I have my Tuesdays back.", False),
        ("9 june", "The inspection on 9 June got postponed to 2 July, no idea why.", False),
        ("9 june", "The talk I had to give on 9 June is moved to July, no idea why.", False),
        ("9.6.", "Der Elternabend am 9.6. wurde auf den 2.7. verschoben.", False),
        ("9.6.", "Der Elternabend am 9.6. fällt leider aus.", False),
        ("9 june", "The inspection on 2 June got postponed to 9 June, no idea why.", True),
        ("9 june", "I'm away on 9 June, so I moved the dentist to 2 July.", True),
        ("9 june", "The inspection on 9 June has not been cancelled.", True),
        ("tuesdays", "I gave up fencing, so now I row on Tuesdays.", True),
        ("tuesdays", "I gave up my Tuesdays to coach the juniors.", True),
        ("tuesdays", "I can't do Tuesdays any more.", True),
        ("tuesdays", "Ich kann nicht mehr dienstags, nur noch mittwochs.", True),
        ("9 june", "My exam on 9 June was moved to the evening.", True),
        ("9 june", "I'm in hospital on 9 June and have cancelled everything else.", True),
        ("9 june", "I cancelled my plans for 9 June because I have surgery.", True),
        ("8 to 12 june", "I'm away from 8 to 12 June, then free again.", True),
        ("tuesdays", "I work on Tuesdays since I quit my old job.", True),
        ("tuesdays", "My babysitter quit, so Tuesdays don't work any more.", True),
        ("tuesdays", "No Tuesdays, I go to the quit smoking group on Tuesdays.", True),
        ("tuesdays", "Not on Tuesdays any more, Wednesdays are fine.", True),
        ("tuesdays", "Wednesdays work but not Tuesdays any more.", True),
        ("tuesdays", "I used to be free on Tuesdays.", True),
        ("dienstags", "Dienstags fällt bei mir immer aus.", True),
    ],
)
def test_a_sentence_that_calls_its_day_off_takes_none(when: str, quote: str, taken: bool) -> None:
    known = card(said("availability", when, -1, 1.0, quote=quote))
    assert (availability(known, EVENINGS.candidates[0], NOW.date()).status == "busy") is taken


@pytest.mark.parametrize(
    ("when", "quote", "later", "vetoed"),
    [
        ("9 june", "Inspection on 9 June.", "The inspection on 9 June was pushed to August.", False),
        ("tuesdays", "No Tuesdays, I have fencing.", "Fencing on Tuesdays is cancelled.", False),
        ("tuesdays", "No Tuesdays, I have fencing.", "Tom quit fencing.", True),
        ("tuesdays", "No Tuesdays, I have fencing.", "I now have fencing on Fridays too.", True),
        ("tuesdays", "No Tuesdays, I have dialysis.", "I gave up coffee because of the dialysis.", True),
        ("tuesdays", "No Tuesdays, I have dialysis.", "Ben's yoga on Tuesdays is cancelled.", True),
        ("tuesdays", "No Tuesdays, I have fencing.", "I have not quit fencing.", True),
        ("tuesdays", "No Tuesdays, I have fencing.", "Pottery is on Fridays now.", True),
        ("tuesdays", "No Tuesdays, I have fencing.", "The fencing final is now on 20 June.", True),
        ("9 june", "Jo's wedding is on 9 June.", "The inspection on 9 June is cancelled.", True),
        ("tuesdays", "I am out on Tuesdays.", "Darts ist jetzt freitags statt dienstags.", False),
        ("tuesdays", "I am out on Tuesdays.", "Darts on Tuesday 2 June is cancelled.", True),
        ("tuesdays", "I am out on Tuesdays.", "Darts is cancelled this Tuesday.", True),
        ("tuesdays", "I am out on Tuesdays.", "No darts in the hall, so Tuesday is free after all.", True),
        ("tuesdays", "I am out on Tuesdays.", "Is darts on Tuesdays cancelled?", True),
    ],
)
async def test_a_later_sentence_turns_a_veto_into_a_question(when: str, quote: str, later: str, vetoed: bool) -> None:
    tuesday, _ = await stances(EVENINGS, said("availability", when, -1, quote=quote, at=BEFORE), wrote(later))
    assert (tuesday.veto is not None, tuesday.unknowns) == (vetoed, () if vetoed else ("whether 9 June is possible",))


async def test_a_day_that_was_refused_as_a_dealbreaker_is_called_off_too() -> None:
    refused = said("dealbreaker", "9 June", -1, quote="Sorry, not 9 June, fire drill.", at=BEFORE)
    tuesday, _ = await stances(EVENINGS, refused, wrote("The fire drill on 9 June is cancelled."))
    assert tuesday.veto is None


async def test_a_weekday_that_is_free_again_ends_its_dealbreaker() -> None:
    refused = said("dealbreaker", "Tuesdays", -1, at=BEFORE)
    tuesday, _ = await stances(EVENINGS, refused, said("availability", "tuesdays", 1, quote="Tuesdays are fine again."))
    assert tuesday.score > NO_OPINION


async def test_an_earlier_sentence_lifts_nothing() -> None:
    earlier = wrote("I quit darts on Tuesdays.", created_at=BEFORE.isoformat())
    tuesday, _ = await stances(EVENINGS, said("availability", "tuesdays", -1), earlier)
    assert tuesday.veto is not None


async def test_the_day_that_something_moved_to_is_avoided_and_not_the_one_it_left() -> None:
    tuesday, wednesday = await stances(EVENINGS, wrote("The recital has been moved from 9 June to 10 June."))
    assert wednesday.score < tuesday.score == NO_OPINION


@pytest.mark.parametrize(
    ("quote", "at", "taken"),
    [
        ("Can't do Tuesday, sorry.", SAID, True),
        ("Can't do Tuesday, sorry.", BEFORE, False),
        ("I can never do Tuesday, sorry.", BEFORE, True),
    ],
)
def test_one_weekday_of_long_ago_is_only_leant_against(quote: str, at: datetime, taken: bool) -> None:
    found = availability(
        card(said("availability", "tuesday", -1, quote=quote, at=at)), EVENINGS.candidates[0], NOW.date()
    )
    assert (found.status == "busy", found.leaning < 0) == (taken, not taken)


@pytest.mark.parametrize(
    ("when", "quote", "vetoed"),
    [
        ("tuesdays", "Tuesdays at the gym with Jo.", False),
        ("tuesdays", "Tuesdays are out, I'm at the gym.", True),
        ("tuesdays", "Tuesdays are off limits.", True),
        ("tuesdays", "I have dialysis on Tuesdays.", True),
        ("tuesdays", "I work late on Tuesdays.", True),
        ("dienstags", "Dienstags habe ich Spätschicht.", True),
        ("9 june", "At the clinic with Jo on 9 June.", True),
    ],
)
async def test_a_habit_scores_nothing_and_is_asked_about(when: str, quote: str, vetoed: bool) -> None:
    tuesday, _ = await stances(EVENINGS, said("availability", when, -1, quote=quote))
    assert (tuesday.score, tuesday.veto is not None) == (0, vetoed)
    assert vetoed or (tuesday.unknowns and tuesday.cost)


@pytest.mark.parametrize(
    ("times", "quote", "vetoed"),
    [
        (["june"], "I can't make the ninth of June.", [True, False]),
        (["june"], "I'm away in June, and on 9 June I'm even at sea.", [True, True]),
        (["june"], "The audit on 28 May was postponed to June, so that day is free.", [False, False]),
        (["tuesdays", "from 2 june"], "No Tuesdays: rowing is every week from 2 June.", [True, False]),
        (["tuesdays", "from 2 june"], "No Tuesdays, and I'm abroad from 2 June.", [True, True]),
        (["tuesdays", "from 2 june"], "I can't do Tuesdays, from 2 June.", [True, False]),
        (["tuesdays", "from 2 june"], "From 2 June I can't do Tuesdays.", [True, False]),
        (["tuesdays", "from 2 june"], "Tuesdays I have choir; from 2 June I am abroad.", [True, True]),
        (["tuesdays", "from 2 june"], "I can't do Tuesdays or anything from 2 June.", [True, True]),
    ],
)
async def test_a_month_or_a_beginning_that_frames_a_day_takes_no_other(
    times: list[str], quote: str, vetoed: list[bool]
) -> None:
    found = await stances(EVENINGS, *(said("availability", each, -1, quote=quote) for each in times))
    assert [each.veto is not None for each in found] == vetoed


@pytest.mark.parametrize(("quote", "vetoed"), [("I can only do Fridays.", True), ("I only bake on Fridays.", False)])
async def test_an_only_vetoes_the_rest_where_it_is_of_ones_time(quote: str, vetoed: bool) -> None:
    tuesday, _ = await stances(EVENINGS, said("availability", "fridays", 1, quote=quote))
    assert (tuesday.veto is not None) is vetoed


@pytest.mark.parametrize(
    ("quote", "days", "taken"),
    [("Tuesdays at the pool.", 200, True), ("Tuesdays at the pool.", 400, False), ("Dialysis on Tuesdays.", 400, True)],
)
def test_a_habit_of_over_a_year_ago_is_only_leant_against(quote: str, days: int, taken: bool) -> None:
    known = card(said("availability", "tuesdays", -1, quote=quote, at=NOW - timedelta(days)))
    found = availability(known, EVENINGS.candidates[0], NOW.date())
    assert (found.status == "busy", found.leaning < 0) == (taken, not taken)


async def test_a_habit_hides_no_appointment() -> None:
    habit = said("availability", "tuesdays", -1, quote="Tuesdays at the gym with Jo.")
    tuesday, _ = await stances(EVENINGS, habit, said("availability", "9 june", -1))
    assert tuesday.veto is not None


def test_later_sentences_are_sought_by_what_takes_the_time() -> None:
    assert matters(card(said("availability", "tuesdays", -1, quote="No Tuesdays in June, I have fencing."))) == [
        "fencing"
    ]


def test_a_habit_hides_no_refusal_of_a_weekday_without_a_date() -> None:
    habit = said("availability", "tuesdays", -1, quote="Tuesdays at the gym with Jo.", id="a")
    refusal = said("availability", "tuesday evenings", -1, quote="I can't do Tuesday evenings.", id="b")
    asked = proposal("When?", issue("day", "Tuesday evening", "Friday evening"))
    tuesday, _ = take_position(card(habit, refusal), asked, nothing_is_near).stances[0].stances
    assert tuesday.veto is not None
    assert tuesday.veto.evidence_id == "b"
