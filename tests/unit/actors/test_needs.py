"""A need is held against what it is about, and against nothing else; like wishes are proposed as one."""

import pytest

from actors.card.supersession import fold_preferences
from actors.matching.availability import availability
from actors.voting.positions import open_candidates, take_position
from negotiation.framing.issues import OpenQuestion, read_issues
from parley.ballots import Issue, IssueKind
from parley.language.amounts import counted_alike
from parley.language.temporal.written_dates import header_date
from tests.unit.actors.cards import NOW, at, candidate, card, issue, nothing_is_near, proposal, said

WORKSHOP = "Which workshop? Pottery (indoors, €40, 3 hours), Climbing (outdoors, from €55, 5 hours)"
HOLIDAY = "Where do we go on holiday: Crete (flight 5 hours, €600) or Tyrol (7 hours by car, many stairs, €900)?"
BEDS = "Where do we stay? Hostel (€40) or Hotel (€90, with breakfast)"
SALE = "Tom sells his bike. Which price, €100 or €200?"
LAMPS = "Which lamps do we buy? Lumo (€360) or Stagepro (€690)"
WASHERS = "Which washing machine? Bora (7 kg, €420) or Titan (10 kg, €690)"
PLANS = "Which plan? Tello (5 GB, €19 a month, 24-month contract) or Funk (40 GB, €29 a month, 6-month contract)"
LODGES = "Where do we sleep? Alm (dormitory) or Post (single rooms) or Mill (dormitory or private room) or Barn (cosy)"
STAIRS = "Where do we sleep? Alm (single rooms, many stairs) or Post (single rooms)"
FUND = "What is the tip jar for? Kettle (€70) or Radio (€95)"
NIGHTS = "Where do we stay? Per person per night we have the Alm at €40 or the Post at €90."
WEEKS = "Which week do we take, 4-11 July (€620) or 15-22 August (€780)?"


@pytest.mark.parametrize(
    ("need", "polarity", "quote", "question", "troubled"),
    [
        ("more than 15 euros", -1, "I won't spend more than 15 euros on lunch.", HOLIDAY, ""),
        ("more than 15 euros", -1, "15 euros at most for lunch.", BEDS, ""),
        ("more than 80 euros (for a hotel)", -1, "80 at most.", BEDS, "hotel"),
        ("more than 50 euros", -1, "No more than 50 euros for a team event.", WORKSHOP, "climbing"),
        ("more than 50 euros", -1, "My rent went up, so 50 euros at most.", WORKSHOP, "climbing"),
        ("more than 700 euros", -1, "700 euros at most for a holiday.", WEEKS, "2026-08-15"),
        ("flights longer than 4 hours", -1, "", HOLIDAY, "crete"),
        ("flights longer than 4 hours", -1, "", WORKSHOP, ""),
        ("more than 30 euros", -1, "I can't spend more than 30 euros on an event.", SALE, ""),
        ("less than 150 euros", -1, "", SALE, "€100"),
        ("less than 150 euros", -1, "", BEDS, ""),
        ("more than 40 euros", -1, "The trip has to be 40 euros at most.", LAMPS, ""),
        ("more than 40 euros", -1, "The trip has to be 40 euros at most.", FUND, "kettle? radio?"),
        ("more than 80 euros a night", -1, "", NIGHTS, "post"),
        ("more than 400 euros", -1, "400 euros at most.", LAMPS, "stagepro"),
        ("more than 60 euros", -1, "It has to be 60 euros for the night at most.", LAMPS, ""),
        ("more than 50 euros", -1, "I can't spend more than 50 euros for the night.", WORKSHOP, "climbing"),
        ("more than 30 euros", -1, "lunch 30 euros max\nhotel whatever it costs", BEDS, ""),
        ("more than 25 euros", -1, "25 euros, not a cent more.", LAMPS, "lumo? stagepro?"),
        ("more than 250 euros", -1, "250 euros, not a cent more.", LAMPS, "lumo stagepro"),
        ("9 kg minimum", 1, "", WASHERS, "bora"),
        ("more than 15 euros", -1, "Fifteen euros at most for lunch.", BEDS, ""),
        ("less than 20 GB", -1, "", PLANS, "tello"),
        ("nothing longer than 12 months", 1, "", PLANS, "tello"),
        ("more than 20 euros", -1, "20 euros at most for a concert.", PLANS, ""),
        ("more than 20 euros", -1, "20 euros at most.", PLANS, "funk"),
        ("my own bedroom", 1, "", LODGES, "alm barn?"),
        ("own room with wheelchair access", 1, "", STAIRS, "alm post?"),
        ("dark mode", 1, "", HOLIDAY, ""),
        ("indoors", 1, "", WORKSHOP, "climbing"),
        ("step-free access", 1, "", HOLIDAY, "crete? tyrol"),
    ],
)
def test_a_need_troubles_only_what_it_is_about(
    need: str, polarity: int, quote: str, question: str, troubled: str
) -> None:
    asked = proposal(question, *read_issues(OpenQuestion(question=question, asked_at=NOW)))
    [judged] = take_position(card(said("dealbreaker", need, polarity, quote=quote)), asked, nothing_is_near).stances
    assert [each.option + "?" * (not each.veto) for each in judged.stances if each.score < 2.5] == troubled.split()


@pytest.mark.parametrize(
    ("wishes", "things"), [(("grilled aubergines", "eggplant"), 1), (("potato salad", "salad"), 2)]
)
def test_like_wishes_are_one_candidate(wishes: tuple[str, ...], things: int) -> None:
    asked = proposal("What do we eat?", issue("menu", kind="subset"))
    proposed = [open_candidates(card(said("like", wish, 1)), asked, nothing_is_near)["menu"][0] for wish in wishes]
    assert len({each.id for each in proposed}) == things


@pytest.mark.parametrize(("slot", "polarity", "proposed"), [("egg", 1, ["Eggs"]), ("allergy:egg", 0, [])])
def test_an_allergy_that_is_over_proposes_no_dish(slot: str, polarity: int, proposed: list[str]) -> None:
    known = said("like", "eggs", polarity)
    known = known.model_copy(update={"preference": known.preference.model_copy(update={"slot": slot})})
    asked = proposal("What do we eat?", issue("menu", kind="subset"))
    assert [each.label for each in open_candidates(card(known), asked, nothing_is_near).get("menu", ())] == proposed


def test_a_limit_supersedes_only_one_for_the_same_occasion() -> None:
    told = [f"more than {each}" for each in ("500 euros for a holiday", "20 euros for dinner", "30 euros for dinner")]
    limits = (said("dealbreaker", each, -1).preference.model_copy(update={"slot": "budget"}) for each in told)
    folded = fold_preferences(dict(zip("abc", limits, strict=True)))
    assert [each.evidence_id for each in folded if each.superseded_at is None] == ["a", "c"]


@pytest.mark.parametrize(
    ("earlier", "later", "holding"),
    [
        ("120 euros a night", "4000 euros", "ab"),
        ("4000 euros", "120 euros a night", "ab"),
        ("120 euros a night", "150 euros", "b"),
        ("20 euros", "500 euros for a holiday", "b"),
    ],
)
def test_a_much_larger_limit_for_what_is_not_said_is_another_one(earlier: str, later: str, holding: str) -> None:
    told = (said("dealbreaker", f"more than {each}", -1).preference for each in (earlier, later))
    folded = fold_preferences({id: x.model_copy(update={"slot": "budget"}) for id, x in zip("ab", told, strict=True)})
    assert "".join(each.evidence_id for each in folded if each.superseded_at is None) == holding


@pytest.mark.parametrize(
    ("need", "polarity", "vetoed", "allowed"),
    [
        ("speeches", -1, "An evening of speeches", "A quiz, prizes on request"),
        ("more than 100 euros", -1, "An album, €360 (€120 each)", "An album, €240 (€80 each)"),
        ("more than 150 euros", -1, "A villa, €100 each for the room, €300 for the flight", "A hut, €100 each"),
        ("proper wifi", 1, "A hut, no wifi or signal", "A hut with wifi"),
    ],
)
def test_a_veto_rests_on_what_is_meant(need: str, polarity: int, vetoed: str, allowed: str) -> None:
    asked = proposal("Which?", issue("choice", vetoed, allowed)).model_copy(update={"participants": ("ana", "b", "c")})
    [judged] = take_position(card(said("dealbreaker", need, polarity)), asked, nothing_is_near).stances
    assert [bool(each.veto) for each in judged.stances] == [True, False]


@pytest.mark.parametrize(
    ("refused", "vetoed", "allowed"),
    [
        ("meat", "Rice with chicken or beef", "Rice with chicken or tofu"),
        ("meat", "Steak, no vegetarian option", "Steak, vegetarian option"),
        ("nuts", "Cake, with nuts", "Cake, free from nuts"),
        ("stairs", "Loft, stairs and no lift", "Loft, stairs and a lift"),
        ("dogs", "Inn, with dogs", "Inn, dogs not allowed"),
        ("more than 40 euros", "Hut, €90 in total", "Hut, €70 in total"),
        ("more than 40 euros", "Hut, €80, towels €5", "Hut, €35, €100 deposit"),
        ("more than 50 euros a night", "Hut, €120 each for two nights", "Hut, €90 each for two nights"),
    ],
)
def test_what_has_a_way_round_is_not_vetoed(refused: str, vetoed: str, allowed: str) -> None:
    asked = proposal("Which?", issue("choice", vetoed, allowed))
    (judged,) = take_position(card(said("dealbreaker", refused, -1)), asked, nothing_is_near).stances
    assert [each.veto is not None for each in judged.stances] == [True, False]


@pytest.mark.parametrize(
    ("quote", "times", "polarity", "vetoed"),
    [
        ("I can only do Tuesdays and Thursdays.", ["tuesdays", "thursdays"], 1, [10]),
        ("Tuesdays are fine, it's only a short walk.", ["tuesdays"], 1, []),
        ("Yoga on Tuesdays, 7 to 8 am.", ["tuesdays"], -1, []),
        ("Choir on Tuesdays till the end of June.", ["tuesdays", "till the end of june"], -1, [9]),
        ("Choir is Tuesday evenings this term, 6:30 to 9.", ["tuesday evenings", "6:30 to 9"], -1, [9]),
        ("No Tuesdays for me, from 18:00 I coach.", ["tuesdays", "from 18:00"], -1, [9]),
        ("Not on Tuesdays, and never 6:30 to 21:00.", ["tuesdays", "6:30 to 21:00"], -1, [9, 10, 11]),
        ("I work 6:30 to 21:00, and sing on Tuesdays.", ["6:30 to 21:00", "tuesdays"], -1, [9, 10, 11]),
        ("I work Monday to Friday, nine to five.", ["monday to friday"], -1, []),
        ("Choir is on Tuesdays, seven to nine.", ["tuesdays"], -1, [9]),
        ("I can't do Tuesdays, I start early in the morning.", ["tuesdays"], -1, [9]),
        ("Choir has moved from Wednesday to Thursday.", ["wednesday to thursday"], -1, [11]),
        ("Last Thursday I couldn't come.", ["last thursday"], -1, []),
        ("Any evening except Tuesday.", ["any evening except tuesday"], 1, [9]),
        ("Not telling the others before Tuesday.", ["tuesday"], -1, []),
        ("I won't drive at night.", ["at night"], -1, []),
        ("We spent the evening at my aunt's with the albums.", ["evening"], -1, []),
        ("I am away in Canada for all of June, sorry.", ["june"], -1, [9, 10, 11]),
    ],
)
def test_a_time_is_read_with_its_sentence(quote: str, times: list[str], polarity: int, vetoed: list[int]) -> None:
    known = card(*(said("availability", each, polarity, quote=quote) for each in times))
    evenings = {day: candidate(str(day), at(day, 19), at(day, 21)) for day in (9, 10, 11)}
    assert [day for day, each in evenings.items() if availability(known, each, NOW.date()).status == "busy"] == vetoed


def test_what_a_diet_concedes_is_not_vetoed() -> None:
    known = card(said("dealbreaker", "vegetarian", 1, quote="I'm vegetarian, though I do eat fish."))
    asked = proposal("Which?", issue("dinner", "Trout", "Trout with bacon"))
    assert [bool(each.veto) for each in take_position(known, asked, nothing_is_near).stances[0].stances] == [
        False,
        True,
    ]


def test_an_absence_in_the_first_line_does_not_date_its_file_a_year_back() -> None:
    assert header_date("I can't do the 12th of June.", NOW.date()) is None


@pytest.mark.parametrize("line", ["We're off to Rome on 12 June.", "Away until 12 June", "Bin weg bis 12.6."])
def test_nor_does_any_other_first_sentence_or_the_end_of_a_span(line: str) -> None:
    assert header_date(line, NOW.date()) is None


def test_an_appointment_speaks_against_a_weekend_away_but_not_against_its_day() -> None:
    times = (candidate("weekend", at(12, 15), at(14, 18)), candidate("day", at(13, 0), at(14, 0)))
    asked = proposal("When?", Issue(name="time", kind=IssueKind.DAY, candidates=times))
    exam = said("availability", "13 june 9:00 to 11:00", -1)
    weekend, day = take_position(card(exam), asked, nothing_is_near).stances[0].stances
    assert 0 < weekend.score < 2.5 < day.score


@pytest.mark.parametrize(
    ("taste", "liked"),
    [("vegetarian food", ["vegan-curry", "veggie-pie"]), ("vegan food", ["vegan-curry"]), ("halal food", [])],
)
def test_a_taste_for_a_diets_food_is_none_for_what_the_diet_leaves_out(taste: str, liked: list[str]) -> None:
    asked = proposal("What do we eat?", issue("dinner", "Pork chops", "Vegan curry", "Veggie pie"))
    [judged] = take_position(card(said("like", taste, 1)), asked, nothing_is_near).stances
    assert [each.option for each in judged.stances if each.score > 2.5] == liked


def test_a_taste_for_an_hour_decides_among_hours_and_says_nothing_of_a_week() -> None:
    week = Issue(name="week", kind=IssueKind.DAY, candidates=(candidate("week", at(6, 15), at(13, 10)),))
    asked = proposal("When?", issue("departure", "6:30 am", "12:30"), week)
    known = card(said("dislike", "early mornings", -1), said("availability", "fridays 12:00 to 14:00", -1))
    hours, weeks = take_position(known, asked, nothing_is_near).stances
    assert hours.stances[0].score < hours.stances[1].score == weeks.stances[0].score == 2.5


@pytest.mark.parametrize(
    ("condition", "offer"),
    [
        ("more than 2 in a room", "opens at 9 in the morning"),
        ("more than 20 for lunch", "€30 for two"),
        ("anything beyond 10 pm", "Call at 12 pm"),
        ("anything beyond 15 June", "Trip on 20 June"),
        ("peanuts, even under 1 gram", "Satay (200 grams)"),
    ],
)
def test_not_every_word_behind_a_number_is_the_unit_of_a_limit(condition: str, offer: str) -> None:
    assert counted_alike(condition, False, offer) is None
