"""The offline question parser: common forms are read, and the rest is reported as unused."""

from copy import replace
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from zoneinfo import ZoneInfo

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from negotiation.questions.checks import prepare_lists
from negotiation.questions.interface import ParseRequest
from offline.questions.outline import name_topic
from offline.questions.parser import OfflineQuestionParser, parse_question
from parley.attributes import Price, RoomRules
from parley.errors import RequestError
from parley.options import Expense, Facts, OptionList
from parley.rooms.requests import ListRequest, OptionRequest
from parley.schedule import Period


def make_request(question: str, timezone: str = "UTC") -> ParseRequest:
    return ParseRequest(
        question=question,
        participants={"ana": "Ana Sol", "ben": "Ben"},
        asked_at=datetime(2026, 6, 1, 9, tzinfo=UTC),
        timezone=timezone,
    )


def read_lists(request: ParseRequest) -> tuple[OptionList, ...]:
    parsed = parse_question(request)
    return prepare_lists(parsed.lists, parsed.period, request)


def open_list(name: str, request: ParseRequest, *options: OptionRequest) -> OptionList:
    return read_lists(request.model_copy(update={"lists": (ListRequest(name=name, options=options),)}))[0]


def read(question: str) -> list[tuple[str, str]]:
    return [(listed.name, name_kind(listed)) for listed in read_lists(make_request(question))]


def parse_single_list(question: str) -> OptionList:
    (listed,) = read_lists(make_request(question))
    return listed


def name_kind(listed: OptionList) -> str:
    return "several" if listed.picks > 1 else listed.kind


def list_starts(listed: OptionList) -> list[datetime | None]:
    return [option.facts.meetings[0].start if option.facts.meetings else None for option in listed.options]


def labels(listed: OptionList) -> list[str]:
    return [option.label for option in listed.options]


@pytest.mark.parametrize(
    ("question", "lists"),
    [
        (
            "What day should we host the barbecue at Ana's house, and what should be on the menu?",
            [("day", "times"), ("menu", "several")],
        ),
        ("Where should we go on vacation?", [("destination", "choice")]),
        ("Where should we have dinner?", [("place", "choice")]),
        ("Which fields should a profile have?", [("fields", "several")]),
        ("What are the best fields for a profile?", [("fields", "several")]),
        ("Which restaurant should we book for dinner?", [("restaurant", "choice")]),
        ("What should we cook for dinner?", [("menu", "several")]),
        ("Where and when should we go hiking?", [("place", "choice"), ("day", "times")]),
        ("What is the best day for the picnic?", [("day", "times")]),
        ("On which evening should we meet?", [("evening", "times")]),
        ("How many guests should we invite?", [("how many guests", "choice")]),
        ("We want to celebrate. Which film should we watch?", [("film", "choice")]),
        ("Who should organise the party?", [("tasks", "tasks")]),
        (
            "Let's plan dinner: where, when and what do we eat?",
            [("place", "choice"), ("day", "times"), ("menu", "several")],
        ),
        ("What should our profile page show?", [("profile page", "several")]),
        ("Which day next week is best for lunch?", [("day", "times")]),
        ("What should we do this weekend?", [("activity", "choice")]),
        ("Who brings the cake, and who drives?", [("tasks", "tasks")]),
        ("Find an hour for a call next week", [("hour", "times")]),
        ("Should the logo be blue or green?", [("choice", "choice")]),
        ("July or August?", [("month", "times")]),
        ("Tell me something", [("answer", "choice")]),
    ],
)
def test_question_words_determine_lists(question: str, lists: list[tuple[str, str]]) -> None:
    assert read(question) == lists


@pytest.mark.parametrize(
    "question",
    [
        "Who does what: website, budget, catering?",
        "How do we split the tasks: website, budget and catering?",
        "Let's divide the work: website; budget; catering.",
        "Which tasks should each of us take: website, budget, catering?",
        "How should we split the chores? website, budget and catering.",
        "Who should do the website, the budget and the catering?",
    ],
)
def test_listed_tasks_are_one_list(question: str) -> None:
    listed = parse_single_list(question)
    assert (listed.kind, labels(listed)) == ("tasks", ["website", "budget", "catering"])


def test_a_task_for_one_of_some_people_is_a_choice_of_its_owner() -> None:
    listed = parse_single_list("Who drives on Friday at 9am: Ana or Ben?")
    assert [(option.facts.tasks[0].owner, *option.facts.meetings[0].people) for option in listed.options] == [
        ("ana", "ana"),
        ("ben", "ben"),
    ]


def test_day_and_tasks_in_one_question() -> None:
    found = read("What day works best, and who brings what: salad, cake?")
    assert found == [("day", "times"), ("tasks", "tasks")]


def test_assignment_without_tasks_is_rejected() -> None:
    with pytest.raises(RequestError) as caught:
        read("Who does what?")
    assert "after a colon" in caught.value.what_to_do


def test_should_we_is_yes_no() -> None:
    listed = parse_single_list("Should we rent a boat?")
    assert (listed.name, labels(listed)) == ("rent a boat", ["Yes", "No"])


@pytest.mark.parametrize(
    ("question", "named"),
    [
        ("Pizza or sushi?", ["Pizza", "sushi"]),
        ("Vacation: beach or mountains?", ["beach", "mountains"]),
        ("Which of the following should we support: A, B, C?", ["A", "B", "C"]),
        ("Should we eat pizza, tacos or sushi?", ["pizza", "tacos", "sushi"]),
        ("Should we rent a boat or a car?", ["boat", "car"]),
        ("Which city should we visit, Rome or Paris?", ["Rome", "Paris"]),
        ("What should we eat on Saturday: pizza, sushi or tacos?", ["pizza", "sushi", "tacos"]),
        ("How should we travel: train, car or plane?", ["train", "car", "plane"]),
    ],
)
def test_listed_options_become_options(question: str, named: list[str]) -> None:
    listed = parse_single_list(question)
    assert listed.kind == "choice"
    assert labels(listed) == named


def test_named_weekdays_become_local_days() -> None:
    listed = read_lists(make_request("Saturday or Sunday?", "Europe/Berlin"))[0]
    assert (listed.name, listed.kind) == ("day", "times")
    assert list_starts(listed) == [datetime(2026, 6, day, tzinfo=ZoneInfo("Europe/Berlin")) for day in (6, 7)]


@pytest.mark.parametrize(
    ("question", "period"),
    [
        ("Where should we go on vacation next month?", "1 Jul to 31 Jul 2026"),
        ("Pizza or sushi on 5 June?", "5 Jun 2026"),
        ("Split over six weeks: mow (2 h), paint (3 h)", "2 Jun to 13 Jul 2026"),
        ("Which logo: blue or green?", None),
    ],
)
def test_the_days_of_a_question_are_its_period(question: str, period: str | None) -> None:
    found = parse_question(make_request(question)).period
    assert (found and found.describe()) == period


def test_weekends_are_options_of_two_days() -> None:
    listed = parse_single_list("Which weekend in June works for the hike?")
    assert list_starts(listed) == [datetime(2026, 6, day, tzinfo=UTC) for day in (6, 13, 20, 27)]
    assert listed.options[0].label == "Saturday 6 June to Sunday 7 June 2026"


@pytest.mark.parametrize(
    ("name", "kind"), [("day", "times"), ("menu", "several"), ("destination", "choice"), ("toppings", "several")]
)
def test_list_kind_is_inferred_from_name(name: str, kind: str) -> None:
    assert name_kind(open_list(name, make_request("Help us decide in July"))) == kind


@pytest.mark.parametrize(
    ("text", "first", "after"),
    [
        ("in June", (2026, 6, 2), (2026, 7, 1)),
        ("in May", (2027, 5, 1), (2027, 6, 1)),
        ("in May 2028", (2028, 5, 1), (2028, 6, 1)),
        ("in early July", (2026, 7, 1), (2026, 7, 11)),
        ("this week", (2026, 6, 2), (2026, 6, 8)),
        ("next week", (2026, 6, 8), (2026, 6, 15)),
        ("this weekend", (2026, 6, 6), (2026, 6, 8)),
        ("next weekend", (2026, 6, 13), (2026, 6, 15)),
        ("next month", (2026, 7, 1), (2026, 8, 1)),
        ("within the next two weeks", (2026, 6, 2), (2026, 6, 16)),
        ("in the next 10 days", (2026, 6, 2), (2026, 6, 12)),
        ("between 5 and 12 June", (2026, 6, 5), (2026, 6, 13)),
        ("from June 5 to June 12", (2026, 6, 5), (2026, 6, 13)),
        ("between 28 June and 3 July", (2026, 6, 28), (2026, 7, 4)),
        ("between 20 December and 5 January", (2026, 12, 20), (2027, 1, 6)),
        ("2026-06-13 to 2026-06-15", (2026, 6, 13), (2026, 6, 16)),
        ("on the first weekend of July", (2026, 7, 4), (2026, 7, 6)),
        ("on the last Friday in August", (2026, 8, 28), (2026, 8, 29)),
        ("before 20 June", (2026, 6, 2), (2026, 6, 20)),
        ("by 20 June", (2026, 6, 2), (2026, 6, 21)),
        ("on 13 June", (2026, 6, 13), (2026, 6, 14)),
        ("tomorrow", (2026, 6, 2), (2026, 6, 3)),
    ],
)
def test_parses_time_windows(text: str, first: tuple[int, int, int], after: tuple[int, int, int]) -> None:
    parsed = parse_question(make_request(f"When shall we meet {text}?"))
    assert (parsed.options, parsed.period) == ([], Period(start=date(*first), end=date(*after) - timedelta(days=1)))


@pytest.mark.parametrize("text", ["When may we meet?", "at Ana's house", "with 3 marketing people", "on 31 February"])
def test_ignores_text_without_window(text: str) -> None:
    assert parse_question(make_request(text)).period is None


def test_on_its_last_day_this_week_is_that_day() -> None:
    sunday = datetime(2026, 6, 7, tzinfo=UTC)
    parsed = parse_question(replace(make_request("When this week?"), asked_at=sunday))
    assert parsed.period == Period(start=sunday.date(), end=sunday.date())


@pytest.mark.parametrize(
    ("question", "starts"),
    [
        ("Wednesday 3 or Friday 12 June, 7 to 9 pm?", ["03 19:00", "12 19:00"]),
        ("9am, 1pm or 4pm on 5 June?", ["05 09:00", "05 13:00", "05 16:00"]),
        ("Dinner on Friday at 19:00: Roma or Lotus?", ["05 19:00", "05 19:00"]),
        ("Pizza or sushi on Friday?", [None, None]),
        ("When is dinner this weekend?", ["06 18:00", "07 18:00"]),
        ("Where in July: Rome or Paris?", [None, None]),
        ("Night train or the museum (closed on Monday)?", [None, None]),
    ],
)
def test_each_option_gets_the_time_that_applies_to_it(question: str, starts: list[str | None]) -> None:
    assert [start and f"{start:%d %H:%M}" for start in list_starts(parse_single_list(question))] == starts


def test_options_have_their_own_price() -> None:
    own = parse_single_list("Crete (flight, pool, £3400) or camping for £900?").options
    assert [(option.label, option.facts.costs[0].price.amount) for option in own] == [
        ("Crete", 3400),
        ("camping", 900),
    ]
    assert own[0].details == "flight, pool, £3400"


def test_two_lists_answer_two_questions_and_their_prices_the_third() -> None:
    question = "Which class, which evening, and what may it cost? Pottery (€40), Judo (€55); 7 or 16 July"
    assert list(map(labels, read_lists(make_request(question)))) == [["Pottery", "Judo"], ["7 July", "16 July"]]


def test_yes_has_the_facts_of_the_plan() -> None:
    yes, no = parse_single_list("Should we fly to Crete from 3 to 10 July for £400 each?").options
    assert (yes.facts.meetings[0].end, yes.facts.costs[0].price.amount) == (datetime(2026, 7, 11, tzinfo=UTC), 400)
    assert no.facts == Facts()


def test_tasks_have_hours_days_an_order_and_rules() -> None:
    question = "Who does what: mow on Friday (90 min), then paint (3 h)? At most one task each."
    parsed = parse_question(make_request(question))
    mow, paint = (option.facts.tasks[0] for option in parsed.options)
    assert mow.days == Period(start=date(2026, 6, 5), end=date(2026, 6, 5))
    assert (mow.hours, paint.hours, paint.after) == (1.5, 3, (mow.label,))
    assert (parsed.rules, parsed.unused) == (RoomRules(max_tasks_each=1), ())


@pytest.mark.parametrize(
    ("question", "part"),
    [
        ("Who does what: mow, paint? Ana and Ben must not work together.", "must not work together"),
        ("Who does what: mow, paint? At most one outdoor task each.", "outdoor task"),
        ("Who does what: mow (3 h), paint (1 h)? Ana has 2 hours.", "Ana has 2 hours"),
        ("Who does what: mow (3 h, due 10 June), paint (1 h)?", "due 10 June"),
        ("Roma (€20) or Lotus (€40)? Our budget is €30 a head.", "budget"),
        ("Who does what: mow, paint (3 h, Ben)?", "Ben"),
        ("At what time do we start: 10:00 or 14:00?", "10:00"),
        ("Roma or Lotus? Both are €30 a head.", "€30"),
        ("Roma or Lotus? Roma has no lift.", "no lift"),
        ("16 June or 17 June? Ben is optional.", "optional"),
        ("Roma or Lotus? Grandma is bringing her dog.", "her dog"),
        ("My cousin is vegan. Roma or Lotus?", "vegan"),
        ("Where can we eat without climbing stairs?", "stairs"),
        ("When shall we meet? Not on a Monday.", "Monday"),
        ("Wer macht was: Einkauf, Deko und Musik?", "Wer macht was"),
    ],
)
def test_a_requirement_that_is_not_applied_is_listed(question: str, part: str) -> None:
    assert part in " ".join(parse_question(make_request(question)).unused)


def test_chatter_is_not_listed() -> None:
    question = (
        "Hi all! We want to celebrate. Bowling or golf? Other ideas are welcome. What do you think? Thanks a lot!"
    )
    parsed = parse_question(make_request(question))
    assert (len(parsed.lists), parsed.unused, parsed.lists[0].takes_ideas) == (1, (), True)


def test_given_options_get_facts_from_the_question_and_keep_given_ones() -> None:
    given = Facts(costs=(Expense(label="Lotus", price=Price(amount=Decimal(5))),))
    options = OptionRequest(text="Roma"), OptionRequest(text="Lotus", facts=given)
    roma, lotus = open_list("place", make_request("Roma (no lift, €30) or Lotus (€45)?"), *options).options
    assert (roma.text, roma.facts.costs[0].price.amount, lotus.facts) == ("Roma\nno lift, €30", 30, given)


async def test_a_given_label_is_read_the_same_whatever_the_others_are() -> None:
    parser = OfflineQuestionParser()
    now = make_request("").asked_at
    alone = await parser.parse_options("When?", ["8am"], now, "UTC")
    together = await parser.parse_options("When?", ["8am", "5 June, €20"], now, "UTC")
    assert alone.lists[0].options[0] == together.lists[0].options[0]


WORDS = (
    "what which when where who how should we do does the a our day menu fields weekend week go eat split tasks or and "
    ": , ? . ; ( ) • in june next this between 5 12 before after pizza boat of on for is yes - 31 february friday 7pm "
    "€5 hours each every other 0 ana 1900 evening"
)


@settings(deadline=None)
@given(st.lists(st.sampled_from(WORDS.split()), max_size=14).map(" ".join) | st.text(max_size=300))
@example("what or what , or")
def test_any_text_gives_valid_lists_or_request_error(text: str) -> None:
    try:
        lists = read_lists(make_request(text))
    except RequestError as error:
        assert error.what_to_do
        return
    assert lists
    assert len({listed.name for listed in lists}) == len(lists)
    for listed in lists:
        assert len({option.id for option in listed.options}) == len(listed.options)


@pytest.mark.parametrize(
    ("phrase", "kind"),
    [
        ("destination from the shortlist", "one"),
        ("hotel with sea views", "one"),
        ("games from the shelf", "some"),
        ("beer and snacks", "some"),
    ],
)
def test_head_noun_decides_between_one_and_several(phrase: str, kind: str) -> None:
    assert name_topic(phrase).kind == kind


@pytest.mark.parametrize(
    ("question", "unused"),
    [
        (
            "What would make a good day to host it, and what should be on the menu?",
            ["What would make a good day to host it"],
        ),
        ("Where shall we stay, and what could we give Ana?", ["what could we give Ana"]),
        ("Board games at mine Saturday 7pm, who's in?", ["who's in"]),
        ("Brunch Sunday - 10, 11 or 12?", ["10, 11 or 12"]),
        ("Thursday or Friday? Who's in?", []),
        ("What could we give Ana?", []),
    ],
)
def test_a_question_that_becomes_no_list_is_reported(question: str, unused: list[str]) -> None:
    assert list(parse_question(make_request(question)).unused) == unused


def test_prices_per_person_do_not_make_a_question_foreign() -> None:
    assert parse_question(make_request("Dinner: sushi (€25 per person) or pizza (€18 per person)?")).unused == ()
