"""Kinds of questions that were misread, each with the near misses that have to stay as they are."""

from datetime import UTC, datetime

import numpy as np
import pytest

from negotiation.framing.asks import Ask, ListItem
from negotiation.framing.reader.outline import Outline
from negotiation.framing.reader.prices import share_currency
from negotiation.framing.reader.tagger import KINDS, MarkedSpan
from negotiation.framing.understanding import understanding_of
from parley.ballots import Proposal
from tests.fakes.room_people import charter_for

NOW = datetime(2026, 12, 25, 12, tzinfo=UTC)


def read(question: str) -> Proposal:
    return charter_for(
        ("priya", "tom", "kasia"), {"question": question}, asked_at=NOW, timezone="Europe/Berlin"
    ).proposal


def options(question: str) -> dict[str, tuple[str, ...]]:
    return {each.label: each.facts for issue in read(question).issues for each in issue.candidates}


def test_a_currency_said_once_holds_for_the_list() -> None:
    found = options(
        "Which house? Skerry Cottage on Arran, over by ferry, dogs welcome, is 320 pounds each; "
        "Beck Barn in the Dales, dogs welcome, 410 each; Rose Villa in Whitby, no pets, 350 each."
    )
    assert [facts[-1] for facts in found.values()] == ["320 pounds each", "410 pounds each", "350 pounds each"]


@pytest.mark.parametrize(
    ("priced", "bare", "meant"),
    [
        ("at £30 a head", "a grill at 28", "a grill at £28"),
        ("90 pounds", "120", "120 pounds"),
        ("18 € pro Person", "14 pro Person", "14 € pro Person"),
        ("at £12", "opens at 9", None),
        ("at £30", "dinner at 7", None),
        ("pasta for £12", "a table for 8", None),
        ("£12", "sleeps 8", None),
        ("£12", "10 minutes away", None),
        ("£120", "1920", None),
        ("£12 or €14", "13", None),
    ],
)
def test_only_a_price_is_given_the_currency(priced: str, bare: str, meant: str | None) -> None:
    ask = Ask("place", "one", items=[ListItem("A", (priced,)), ListItem("B", (bare,))])
    share_currency([ask])
    assert ask.items[1].facts == (meant or bare,)


def test_names_that_head_clauses_are_the_options() -> None:
    assert options(
        "Where do we eat for Mum's birthday? The Lobster Pot is a shellfish bar at 30 pounds a head, Brasa does a "
        "meat-only grill menu at 28, and Casa Lina does pasta with meat or vegetarian mains at 32."
    ) == {
        "The Lobster Pot": ("a shellfish bar at 30 pounds a head",),
        "Brasa": ("does a meat-only grill menu at 28 pounds",),
        "Casa Lina": ("does pasta with meat or vegetarian mains at 32 pounds",),
    }


def test_an_option_behind_the_clauses_stays_one() -> None:
    assert len(options("Where do we eat? Brasa does a grill at £28, Casa Lina does pasta at £32, or a picnic.")) == 3


@pytest.mark.parametrize(
    ("asks", "name"),
    [
        ("Who takes the database migration for the launch", "database migration for the launch"),
        ("Who writes the release notes for the launch", "writes the release notes for the launch"),
    ],
)
def test_a_long_task_keeps_its_name(asks: str, name: str) -> None:
    (issue,) = read(f"{asks}: Priya, Tom or Kasia?").issues
    assert (issue.name, issue.kind.value) == (name, "assignment")


@pytest.mark.parametrize(
    ("question", "left"),
    [
        ("Steak or ramen or salad? Anything but steak please.", ["ramen", "salad"]),
        ("Pizza or falafel, but not sushi?", ["Pizza", "falafel"]),
        ("Pizza, sushi or falafel? No sushi please.", ["Pizza", "falafel"]),
        ("Pizza oder Falafel, aber kein Sushi?", ["Pizza", "Falafel"]),
        ("Pizza, sushi or falafel? No sushi for Tom.", ["Pizza", "sushi", "falafel"]),
        ("Pizza, sushi or falafel? Why not sushi?", ["Pizza", "sushi", "falafel"]),
        ("Pizza or sushi? Tom eats anything but sushi.", ["Pizza", "sushi"]),
        ("Pizza or sushi? Tom likes pizza but not sushi.", ["Pizza", "sushi"]),
        ("Radio or no radio?", ["Radio", "no radio"]),
    ],
)
def test_what_the_question_rules_out_is_no_option(question: str, left: list[str]) -> None:
    assert list(options(question)) == left


def test_a_date_keeps_its_day() -> None:
    assert list(options("1 December 2025 or 2 December 2025?")) == ["1 December 2025", "2 December 2025"]
    assert list(options("March 2027 or April 2027?")) == ["March 2027", "April 2027"]


@pytest.mark.parametrize(
    ("question", "warned"),
    [
        ("Monday 12 January or Wednesday 13 January?", ["the date of Monday 12 January is a Tuesday"]),
        ("Montag, 12. Januar oder Mittwoch, 13. Januar?", ["the date of Montag, 12. Januar is a Tuesday"]),
        ("1 December 2026 or 25 December 2026?", ["1 December 2026 is past"]),
        ("Friday 8 to Sunday 10 January or Friday 15 to Sunday 17 January?", []),
    ],
)
def test_the_understanding_warns_of_doubtful_times(question: str, warned: list[str]) -> None:
    lines = understanding_of(read(question), "rules").text.splitlines()
    assert [line.removeprefix("check: ") for line in lines if line.startswith("check: ")] == warned


@pytest.mark.parametrize(
    ("question", "hours"),
    [
        ("Call on 12 January 3pm New York time or 13 January 9am UTC?", [20, 9]),
        ("Call on 12 January 9am UTC or 13 January 3pm New York time?", [9, 20]),
        ("Call on 12 January 3pm or 13 January 9am, New York time?", [20, 14]),
    ],
)
def test_each_time_is_in_its_own_zone(question: str, hours: list[int]) -> None:
    (issue,) = read(question).issues
    assert [each.start and each.start.astimezone(UTC).hour for each in issue.candidates] == hours


def test_a_day_that_is_needed_and_then_listed_is_one_issue() -> None:
    (issue,) = read(
        "We need a Saturday for the workshop, 10:00 to 16:00, with all three of us there. "
        "The conductor offers 17 April, 24 April, 8 May or 15 May."
    ).issues
    assert len(issue.candidates) == 4


def test_an_or_inside_a_clause_parts_no_options() -> None:
    found = options(
        "Which film? Dune is a long epic at £12, Wicked is a musical or a fairy tale at 11, "
        "and Paddington is for kids or families at 9."
    )
    assert list(found) == ["Dune", "Wicked", "Paddington"]


def test_days_for_something_else_are_another_issue() -> None:
    assert len(read("We need to find a day in May for the party. Rehearsal on Monday or Tuesday?").issues) == 2


@pytest.mark.parametrize(
    ("question", "starts"),
    [
        ("Kaffee an Karfreitag oder Ostermontag, jeweils um 15 Uhr?", ["03-26 15:00", "03-29 15:00"]),
        ("Shall we meet on Boxing Day or New Year's Eve?", ["12-26 00:00", "12-31 00:00"]),
        ("Can we do the call tomorrow at 11, at noon or at 3pm?", ["12-26 11:00", "12-26 12:00", "12-26 15:00"]),
        (
            "Klassentreffen! Zur Auswahl: 17.4., 24.4., 8.5. Bitte abstimmen",
            ["04-17 00:00", "04-24 00:00", "05-08 00:00"],
        ),
        (
            "Am 11.1. oder 12.1., jeweils 19 Uhr, oder am 16.1. um 11 Uhr?",
            ["01-11 19:00", "01-12 19:00", "01-16 11:00"],
        ),
        ("Do we go on the first or the last Sunday in May?", ["05-02 00:00", "05-30 00:00"]),
    ],
)
def test_holidays_and_what_a_list_says_once_are_times(question: str, starts: list[str]) -> None:
    (issue,) = read(question).issues
    assert [f"{each.start:%m-%d %H:%M}" for each in issue.candidates] == starts


@pytest.mark.parametrize(
    ("question", "issues"),
    [
        ("Out of Priya, Tom and Kasia, who gives the speech and who bakes the cake?", 2),
        ("Who should chair, Priya or Tom? And who takes the minutes?", 2),
    ],
)
def test_those_who_share_the_work_are_no_issue(question: str, issues: int) -> None:
    assert len(read(question).issues) == issues


def test_the_price_in_a_given_label_is_its_only_one() -> None:
    question = "Which present? An album for €240 (€80 each), or a necklace for €750."
    given = [{"name": "present", "options": [{"label": "Album, €80 each"}, {"label": "Necklace"}]}]
    (issue,) = charter_for(("priya", "tom"), {"question": question, "issues": given}, asked_at=NOW).proposal.issues
    assert ["€" in " ".join(each.facts) for each in issue.candidates] == [False, True]


def test_where_semicolons_part_the_options_commas_part_their_facts() -> None:
    found = options(
        "Where do we stay the week the roofers are in? Atlantic Apartments, €620, real beds, wifi, no dogs; "
        "Cliff Field Yurts, €380, airbeds, wifi, dogs welcome; Hermit's Cottage, €540, real beds, dogs welcome, "
        "no wifi or signal; or Querrin Farmhouse, €690, real beds, wifi, dogs welcome."
    )
    assert [label.split()[0] for label in found] == ["Atlantic", "Cliff", "Hermit's", "Querrin"]
    assert "airbeds" in found["Cliff Field Yurts"]
    assert len(options("What do we eat: pizza; sushi; tacos, curry or ramen?")) == 5


def test_a_holiday_that_is_only_the_topic_sets_no_day() -> None:
    (issue,) = read("When do we meet next week to plan the Easter Sunday brunch?").issues
    assert issue.not_after is not None and issue.not_after.month == 1


@pytest.mark.parametrize(
    ("question", "first", "after"),
    [
        ("Pick a day for the stocktake, no earlier than 23 February and no later than 6 March.", "02-23", "03-07"),
        ("Wann soll die Übergabe sein? Frühestens am 24. Februar, spätestens am 2. März.", "02-24", "03-03"),
        ("Ihr Lieben, lasst uns doch im Mai mal wieder wandern gehen. Welcher Tag passt?", "05-01", "06-01"),
    ],
)
def test_a_window_is_one_issue_between_its_bounds(question: str, first: str, after: str) -> None:
    (issue,) = read(question).issues
    assert (f"{issue.not_before:%m-%d}", f"{issue.not_after:%m-%d}") == (first, after)


@pytest.mark.parametrize(
    ("question", "labels"),
    [
        (
            "Where do we eat? There's Marlowe's, a wine bar at £30 a head, Okra with its set menu at £45, "
            "Tiflis, a small dumpling place at £22, or Big Sky, ribs at £28.",
            ["Marlowe's", "Okra", "Tiflis", "Big Sky"],
        ),
        (
            "Where do we go: the Science Museum, Kew Gardens, or Hobbledown, an adventure farm near Epsom?",
            ["Science Museum", "Kew Gardens", "Hobbledown"],
        ),
        (
            "Lunch: the noodle bar at £9, the salad place at £8, or Gino's van with ham or mushroom pizza at £7?",
            ["noodle bar", "salad place", "Gino's van with ham or mushroom pizza"],
        ),
        ("Shall we play Catan, a quiz or Azul?", ["Catan", "quiz", "Azul"]),
        ("What do we do: Netflix, a pizza night at £12 or bowling at £9?", ["Netflix", "pizza night", "bowling"]),
    ],
)
def test_what_describes_an_option_is_no_option(question: str, labels: list[str]) -> None:
    assert list(options(question)) == labels


@pytest.mark.parametrize(
    ("question", "people"),
    [
        ("Wer kocht (Tom oder Kasia) und wer kauft ein (Priya oder Tom)?", [["kasia", "tom"], ["priya", "tom"]]),
        ("Who would be the better treasurer (Tom or Kasia)?", [["kasia", "tom"]]),
        ("Who drives (there and back)?", [["kasia", "priya", "tom"]]),
    ],
)
def test_a_task_goes_to_one_of_those_in_its_brackets(question: str, people: list[list[str]]) -> None:
    assert [[each.id for each in issue.candidates] for issue in read(question).issues] == people


def test_a_bare_clock_time_belongs_to_the_day_behind_it() -> None:
    (issue,) = read("10:00 on Monday 11 January or 14:00 on Tuesday 12 January?").issues
    assert [f"{each.start:%d %H:%M}" for each in issue.candidates] == ["11 10:00", "12 14:00"]


def test_hours_that_were_marked_with_the_first_day_hold_for_all() -> None:
    question, time = "from 17:30 to 19:00 on Monday 11 or Friday 15 January", np.eye(len(KINDS))[KINDS.index("time")]
    marks = [MarkedSpan("first", 0, 32, time), MarkedSpan("next", 36, len(question), time)]
    outline = Outline(question, marks)
    assert [each.label for each in outline.asks[0].items] == ["Monday 11 January", "Friday 15 January"]
    assert "17:30 to 19:00" in outline.rest


def outlined(question: str, *marked: tuple[str, str], kind: str = "one") -> list[str]:
    """The items of a question whose words the tagger marked so."""
    kinds = np.array([each == kind for each in KINDS], np.float32)
    spans = [MarkedSpan(tag, at := question.index(said), at + len(said), kinds) for tag, said in marked]
    return [item.text for ask in Outline(question, spans).asks for item in ask.items]


def test_a_price_that_stands_ahead_begins_an_option() -> None:
    marked = [("ahead", "€9"), ("first", "soup"), ("fact", "with bread, €7 for a salad"), ("ahead", "€5")]
    found = outlined("It is €9 for soup with bread, €7 for a salad or €5 for toast.", *marked, ("next", "toast"))
    assert found == ["soup, €9, with bread", "salad, €7", "toast, €5"]


def test_a_way_to_travel_is_not_cut_down_to_its_town() -> None:
    found = outlined("Do we take the ferry from Calais or the tunnel?", ("first", "Calais"), ("next", "tunnel"))
    assert found == ["ferry from Calais", "tunnel"]


def test_hours_before_a_colon_are_no_part_of_the_first_day() -> None:
    marked = [("first", "10 to 4: 3 May"), ("next", "4 May")]
    assert outlined("Which day, 10 to 4: 3 May or 4 May?", *marked, kind="time") == ["3 May", "4 May"]


@pytest.mark.parametrize(
    ("others", "priced"),
    [(("zoo 11", "museum 16"), True), (("zoo 11", "museum"), False), (("bus 7", "bus 900"), False)],
)
def test_numbers_that_end_all_other_options_are_their_prices(others: tuple[str, ...], priced: bool) -> None:
    ask = Ask("outing", "one", items=[ListItem("rafting", ("20 euro",)), *map(ListItem, others)])
    share_currency([ask])
    assert ask.items[1] == (ListItem("zoo", ("11 euro",)) if priced else ListItem(others[0]))


def test_tasks_that_each_go_to_one_of_a_few_are_given_away() -> None:
    issues = read(
        "Sharing out: the slides go to Priya or Tom; and the talk to Tom, Kasia or Priya. Who does what?"
    ).issues
    assert [(each.name, each.kind, len(each.candidates)) for each in issues] == [
        ("slides", "assignment", 2),
        ("talk", "assignment", 3),
    ]


def test_a_rate_said_ahead_of_a_list_holds_for_prices_without_their_own() -> None:
    found = options("Where do we stay? Per head it is the Alm at €40, the Post at €90 or the Barn at €300 in total.")
    assert ["per head" in " ".join(facts) for facts in found.values()] == [True, True, False]
