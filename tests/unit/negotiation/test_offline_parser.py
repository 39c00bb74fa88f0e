"""The offline question parser: common forms are read, and the rest is reported as unused."""

from datetime import UTC, datetime
from decimal import Decimal
from zoneinfo import ZoneInfo

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from negotiation.shared.parsing.interface import ParseRequest
from offline.questions.outline import name_topic
from offline.questions.parser import OfflineQuestionParser, parse_question
from parley.attributes import OptionAttributes, Price, RoomRules
from parley.errors import RequestError
from parley.issues import Issue
from parley.issues.request import IssueRequest, OptionRequest
from parley.issues.time import TimeIssue


def make_request(question: str, timezone: str = "UTC") -> ParseRequest:
    return ParseRequest(
        question=question,
        participants={"ana": "Ana Sol", "ben": "Ben"},
        asked_at=datetime(2026, 6, 1, 9, tzinfo=UTC),
        timezone=timezone,
    )


def read_issues(request: ParseRequest) -> tuple[Issue, ...]:
    return parse_question(request).issues


def open_issue(name: str, request: ParseRequest, *options: OptionRequest) -> Issue:
    return read_issues(request.model_copy(update={"issues": (IssueRequest(name=name, options=options),)}))[0]


def read(question: str) -> list[tuple[str, str]]:
    return [(issue.name, issue.kind) for issue in read_issues(make_request(question))]


def parse_single_issue(question: str) -> Issue:
    (issue,) = read_issues(make_request(question))
    return issue


def labels(issue: Issue) -> list[str]:
    return [candidate.label for candidate in issue.candidates]


@pytest.mark.parametrize(
    ("question", "issues"),
    [
        (
            "What day should we host the barbecue at Ana's house, and what should be on the menu?",
            [("day", "day"), ("menu", "subset")],
        ),
        ("Where should we go on vacation?", [("destination", "choice")]),
        ("Where should we have dinner?", [("place", "choice")]),
        ("Which fields should a profile have?", [("fields", "subset")]),
        ("What are the best fields for a profile?", [("fields", "subset")]),
        ("Which restaurant should we book for dinner?", [("restaurant", "choice")]),
        ("What should we cook for dinner?", [("menu", "subset")]),
        ("Where and when should we go hiking?", [("place", "choice"), ("day", "day")]),
        ("What is the best day for the picnic?", [("day", "day")]),
        ("On which evening should we meet?", [("evening", "day")]),
        ("How many guests should we invite?", [("how many guests", "choice")]),
        ("We want to celebrate. Which film should we watch?", [("film", "choice")]),
        ("Who should organise the party?", [("organise the party", "assignment")]),
        (
            "Let's plan dinner: where, when and what do we eat?",
            [("place", "choice"), ("day", "day"), ("menu", "subset")],
        ),
        ("What should our profile page show?", [("profile page", "subset")]),
        ("Which day next week is best for lunch?", [("day", "day")]),
        ("What should we do this weekend?", [("activity", "choice")]),
        ("Who brings the cake, and who drives?", [("brings the cake", "assignment"), ("drives", "assignment")]),
        ("Find an hour for a call next week", [("hour", "day")]),
        ("Should the logo be blue or green?", [("choice", "choice")]),
        ("July or August?", [("month", "day")]),
        ("Tell me something", [("answer", "choice")]),
    ],
)
def test_question_words_determine_issues(question: str, issues: list[tuple[str, str]]) -> None:
    assert read(question) == issues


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
def test_task_list_becomes_assignments(question: str) -> None:
    issues = read_issues(make_request(question))
    assert [issue.name for issue in issues] == ["website", "budget", "catering"]
    assert {issue.kind for issue in issues} == {"assignment"}
    assert [(candidate.id, candidate.label) for candidate in issues[0].candidates] == [
        ("ana", "Ana Sol"),
        ("ben", "Ben"),
    ]


def test_day_and_tasks_in_one_question() -> None:
    found = read("What day works best, and who brings what: salad, cake?")
    assert found == [("day", "day"), ("salad", "assignment"), ("cake", "assignment")]


def test_assignment_without_tasks_is_rejected() -> None:
    with pytest.raises(RequestError) as caught:
        read("Who does what?")
    assert "after a colon" in caught.value.what_to_do


def test_should_we_is_yes_no() -> None:
    issue = parse_single_issue("Should we rent a boat?")
    assert (issue.name, labels(issue)) == ("rent a boat", ["yes", "no"])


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
def test_listed_options_become_candidates(question: str, named: list[str]) -> None:
    issue = parse_single_issue(question)
    assert issue.kind == "choice"
    assert labels(issue) == named


def test_named_weekdays_become_local_days() -> None:
    issue = read_issues(make_request("Saturday or Sunday?", "Europe/Berlin"))[0]
    assert (issue.name, issue.kind) == ("day", "day")
    assert [candidate.id for candidate in issue.candidates] == ["2026-06-06", "2026-06-07"]
    assert issue.candidates[0].start == datetime(2026, 6, 6, tzinfo=ZoneInfo("Europe/Berlin"))
    assert issue.candidates[0].end == issue.candidates[1].start


def test_default_window_is_four_weeks() -> None:
    issue = read_issues(make_request("When should we meet?", "Pacific/Auckland"))[0]
    assert issue.not_before == datetime(2026, 6, 2, tzinfo=ZoneInfo("Pacific/Auckland"))
    assert issue.not_after == datetime(2026, 6, 30, tzinfo=ZoneInfo("Pacific/Auckland"))


def test_weekends_are_candidates_of_two_days() -> None:
    issue = parse_single_issue("Which weekend in June works for the hike?")
    assert [candidate.id for candidate in issue.candidates] == ["2026-06-06", "2026-06-13", "2026-06-20", "2026-06-27"]
    assert issue.candidates[0].end == datetime(2026, 6, 8, tzinfo=UTC)


@pytest.mark.parametrize(
    ("name", "kind"), [("day", "day"), ("menu", "subset"), ("destination", "choice"), ("toppings", "subset")]
)
def test_issue_kind_is_inferred_from_name(name: str, kind: str) -> None:
    assert open_issue(name, make_request("Help us decide in July")).kind == kind


def test_issue_window_is_taken_from_question() -> None:
    issue = open_issue("day", make_request("Help us decide in July"))
    assert (issue.not_before, issue.not_after) == (datetime(2026, 7, 1, tzinfo=UTC), datetime(2026, 8, 1, tzinfo=UTC))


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
    issue = parse_single_issue(f"When shall we meet {text}?")
    assert (issue.not_before, issue.not_after) == (datetime(*first, tzinfo=UTC), datetime(*after, tzinfo=UTC))


@pytest.mark.parametrize("text", ["When may we meet?", "at Ana's house", "with 3 marketing people", "on 31 February"])
def test_ignores_text_without_window(text: str) -> None:
    assert open_issue("day", make_request(text)) == open_issue("day", make_request("When?"))


def test_on_its_last_day_this_week_is_that_day() -> None:
    sunday = datetime(2026, 6, 7, tzinfo=UTC)
    [issue] = read_issues(make_request("When this week?").model_copy(update={"asked_at": sunday}))
    assert (issue.not_before, issue.not_after) == (sunday, datetime(2026, 6, 8, tzinfo=UTC))


@pytest.mark.parametrize(
    ("question", "starts"),
    [
        ("Wednesday 3 or Friday 12 June, 7 to 9 pm?", ["03 19:00", "12 19:00"]),
        ("9am, 1pm or 4pm on 5 June?", ["05 09:00", "05 13:00", "05 16:00"]),
        ("Dinner on Friday at 19:00: Roma or Lotus?", ["05 19:00", "05 19:00"]),
        ("Pizza or sushi on Friday?", ["05 00:00", "05 00:00"]),
        ("When is dinner this weekend?", ["06 18:00", "07 18:00"]),
        ("Where in July: Rome or Paris?", [None, None]),
        ("Night train or the museum (closed on Monday)?", [None, None]),
    ],
)
def test_each_option_gets_the_time_that_applies_to_it(question: str, starts: list[str | None]) -> None:
    assert [
        candidate.start and f"{candidate.start.astimezone(UTC):%d %H:%M}"
        for candidate in parse_single_issue(question).candidates
    ] == starts


def test_options_have_their_own_price() -> None:
    own = parse_single_issue("Crete (flight, pool, £3400) or camping for £900?").candidates
    assert [(candidate.label, candidate.attributes.prices[0].amount) for candidate in own] == [
        ("Crete", 3400),
        ("camping", 900),
    ]
    assert own[0].facts == ("flight", "pool", "£3400")


def test_two_lists_answer_two_questions_and_their_prices_the_third() -> None:
    question = "Which class, which evening, and what may it cost? Pottery (€40), Judo (€55); 7 or 16 July"
    assert list(map(labels, read_issues(make_request(question)))) == [["Pottery", "Judo"], ["7 July", "16 July"]]


def test_a_plan_is_the_subject_of_a_yes_no_question() -> None:
    plan = parse_single_issue("Should we fly to Crete from 3 to 10 July for £400 each?").subject
    assert plan
    assert (plan.end, plan.attributes.prices[0].amount) == (datetime(2026, 7, 11, tzinfo=UTC), 400)


def test_tasks_have_hours_times_people_and_rules() -> None:
    question = "Who does what: mow on Friday (90 min), paint (3 h, Ben)? At most one task each."
    parsed = parse_question(make_request(question))
    mow, paint = parsed.issues
    assert mow.subject
    assert mow.subject.start == datetime(2026, 6, 5, tzinfo=UTC)
    assert (mow.hours, paint.hours, labels(paint)) == (1.5, 3, ["Ben"])
    assert (parsed.rules, parsed.unused) == (RoomRules(max_tasks_each=1), ())


@pytest.mark.parametrize(
    ("question", "part"),
    [
        ("Who does what: mow, paint? Ana and Ben must not work together.", "must not work together"),
        ("Who does what: mow, paint? At most one outdoor task each.", "outdoor task"),
        ("Who does what: mow (3 h), paint (1 h)? Ana has 2 hours.", "Ana has 2 hours"),
        ("Who does what: mow (3 h, due 10 June), paint (1 h)?", "due 10 June"),
        ("Roma (€20) or Lotus (€40)? Our budget is €30 a head.", "budget"),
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
    assert (len(parsed.issues), parsed.unused, parsed.rules.other_options_welcome) == (1, (), True)


def test_given_options_get_facts_from_the_question_and_keep_given_attributes() -> None:
    given = OptionAttributes(prices=(Price(amount=Decimal(5)),), access={"step_free": True})
    options = OptionRequest(label="Roma"), OptionRequest(label="Lotus", attributes=given)
    roma, lotus = open_issue("place", make_request("Roma (no lift, €30) or Lotus (€45)?"), *options).candidates
    assert (roma.facts, roma.attributes.prices[0].amount, lotus.attributes) == (("no lift", "€30"), 30, given)


async def test_a_given_label_is_read_the_same_whatever_the_others_are() -> None:
    parser = OfflineQuestionParser()
    now = make_request("").asked_at
    alone = await parser.parse_options("When?", ["8am"], now, "UTC")
    together = await parser.parse_options("When?", ["8am", "5 June, €20"], now, "UTC")
    assert alone.issues[0].candidates[0] == together.issues[0].candidates[0]


WORDS = (
    "what which when where who how should we do does the a our day menu fields weekend week go eat split tasks or and "
    ": , ? . ; ( ) • in june next this between 5 12 before after pizza boat of on for is yes - 31 february friday 7pm "
    "€5 hours each every other 0 ana 1900 evening"
)


@settings(deadline=None)
@given(st.lists(st.sampled_from(WORDS.split()), max_size=14).map(" ".join) | st.text(max_size=300))
@example("what or what , or")
def test_any_text_gives_valid_issues_or_request_error(text: str) -> None:
    try:
        issues = read_issues(make_request(text))
    except RequestError as error:
        assert error.what_to_do
        return
    assert issues
    assert len({issue.name for issue in issues}) == len(issues)
    for issue in issues:
        assert len({candidate.id for candidate in issue.candidates}) == len(issue.candidates)
        if isinstance(issue, TimeIssue) and issue.not_before and issue.not_after:
            assert issue.not_before < issue.not_after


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
def test_a_question_that_becomes_no_issue_is_reported(question: str, unused: list[str]) -> None:
    assert list(parse_question(make_request(question)).unused) == unused


def test_the_occasion_follows_the_typed_time_of_all_options() -> None:
    start = datetime(2026, 6, 6, 12, tzinfo=UTC)
    end = datetime(2026, 6, 6, 14, tzinfo=UTC)
    options = [OptionRequest(label=label, start=start, end=end) for label in ("pizza", "sushi")]
    moved = IssueRequest(name="dinner", kind="choice", options=tuple(options))
    (issue,) = read_issues(make_request("Dinner on Friday at 7pm: pizza or sushi?").replace(issues=(moved,)))
    assert issue.model_dump()["occasion"] == {"start": start, "end": end}


def test_prices_per_person_do_not_make_a_question_foreign() -> None:
    assert parse_question(make_request("Dinner: sushi (€25 per person) or pizza (€18 per person)?")).unused == ()
