"""The plan follows from closings and marks alone."""

from datetime import UTC, date, datetime, timedelta

from parley.options import Facts, Meeting, Option, OptionList, Task, make_option
from parley.plan import DecidedRoom, ProjectPlan, derive_plan, drop_lines, list_plan_lines
from parley.rooms.question import RoomQuestion
from parley.rooms.summary import Closing, Departure
from parley.schedule import Period
from parley.text.points import find_point, list_points

START = datetime(2027, 1, 4, 12, tzinfo=UTC)
MEMBERS = ("ana", "ben")
HOSTING = Task(label="Hosting", owner="ana", hours=3, days=Period(start=date(2027, 1, 4), end=date(2027, 1, 15)))
LOGO = Task(label="Logo", owner="ben", days=Period(start=date(2027, 1, 4), end=date(2027, 1, 8)))
LAUNCH = Meeting(label="Launch", start=START + timedelta(days=40), end=START + timedelta(days=40, hours=3))
FIRST = make_option(
    "We launch in February\n\n- Launch on **13 February**.\n- No adverts.\n- Ana sets up the hosting by 15 January.",
    Facts(meetings=(LAUNCH,), tasks=(HOSTING, LOGO)),
).replace(stated_in=(1, 3, 0))


def ask(room: str, *lists: OptionList) -> RoomQuestion:
    return RoomQuestion(
        id=room, room=room, project="site", text=room, participants=MEMBERS, asked_at=START, lists=lists
    )


def close(room: str, day: int, *adopted: Option, ends: tuple[str, ...] = ()) -> Closing:
    at = START + timedelta(days=day)
    return Closing(at=at, question=ask(room), adopted=adopted, provisional=False, is_best_guess=False, ends=ends)


def derive(*rooms: list[Closing], done: tuple[str, ...] = (), day: int = 9) -> ProjectPlan:
    decided = [DecidedRoom(closings[0].question.room, "", closings) for closings in rooms]
    return derive_plan(decided, dict.fromkeys(done, START), MEMBERS, START + timedelta(days=day))


def list_holding(plan: ProjectPlan) -> list[str]:
    return [line.text for decision in plan.decisions for line in decision.holding]


LAUNCH_ID, ADVERTS_ID, HOSTING_ID, LOGO_ID = (line.id for line in list_plan_lines(ask("first"), [FIRST]))
LATER = make_option("A later launch\n\nLaunch on 20 February.")


def test_a_point_and_the_fact_that_it_states_are_one_line() -> None:
    plan = derive([close("first", 0, FIRST)])

    assert list_holding(plan) == [
        "Launch on 13 February.",
        "No adverts.",
        "Ana sets up the hosting by 15 January.",
        "Logo: Ben, 4 Jan to 8 Jan 2027",
    ]
    assert [line.task for line in plan.list_tasks()] == [LOGO, HOSTING]
    assert plan.decisions[0].headline == "We launch in February"


def test_two_tasks_of_one_point_are_finished_separately() -> None:
    both = make_option("Work\n\nAna hosts, and Ben draws.", Facts(tasks=(HOSTING, LOGO))).replace(stated_in=(1, 1))

    assert [line.task for line in list_plan_lines(ask("first"), [both])] == [None, HOSTING, LOGO]


def test_an_amendment_ends_its_lines_and_the_headline_and_leaves_the_rest() -> None:
    plan = derive([close("first", 0, FIRST)], [close("second", 1, LATER, ends=(LAUNCH_ID, LOGO_ID))])

    assert list_holding(plan) == ["Launch on 20 February.", "No adverts.", "Ana sets up the hosting by 15 January."]
    assert plan.lines[LAUNCH_ID].ended_by == "second"
    assert [decision.headline for decision in plan.decisions] == ["A later launch", ""]


def test_a_line_holds_again_only_when_every_room_that_ended_it_is_cancelled() -> None:
    first = [close("first", 0, FIRST)]
    second = [close("second", 1, LATER, ends=(LAUNCH_ID,))]
    third = [close("third", 2, LATER, ends=(LAUNCH_ID,))]
    assert derive(first, second, third).lines[LAUNCH_ID].ended_by == "second"

    second.append(close("second", 3))
    assert derive(first, second, third).lines[LAUNCH_ID].ended_by == "third"

    third.append(close("third", 4))
    assert list_holding(derive(first, second, third)) == list_holding(derive(first))


def test_done_tasks_and_past_meetings_are_history() -> None:
    plan = derive([close("first", 0, FIRST)], done=(HOSTING_ID,), day=41)

    assert [line.state for line in plan.lines.values()] == ["past", "holds", "done", "holds"]
    assert plan.lines[LAUNCH_ID].left_at == LAUNCH.end


def test_a_series_holds_until_its_last_meeting() -> None:
    weekly = Meeting(label="Call", start=START, end=START + timedelta(hours=1), repeats="FREQ=WEEKLY;COUNT=3")
    rooms = [close("calls", 0, make_option("Mondays", Facts(meetings=(weekly,))))]

    assert list_holding(derive(rooms, day=13)) == ["Mondays"]
    assert list_holding(derive(rooms, day=15)) == []


def test_a_room_that_closes_again_on_the_same_text_keeps_its_lines_and_marks() -> None:
    plan = derive([close("first", 0, FIRST), close("first", 2, FIRST)], done=(LOGO_ID,))

    assert [line.state for line in plan.lines.values()] == ["holds", "holds", "holds", "done"]
    assert plan.lines[ADVERTS_ID].decided_at == START


def test_an_erasure_of_a_name_changes_no_id() -> None:
    erased = FIRST.replace(text=FIRST.text.replace("Ana", "somebody"))

    assert HOSTING_ID in [line.id for line in list_plan_lines(ask("first"), [erased])]


def test_the_task_of_somebody_who_has_gone_has_no_owner() -> None:
    left = close("first", 0, FIRST).replace(departures=[Departure(person="ben", at=START)])

    assert [line.task and line.task.owner for line in derive([left]).list_tasks()] == [None, "ana"]


def test_each_option_of_a_poll_is_a_line_that_names_its_list() -> None:
    day, dish = make_option("Saturday", Facts(meetings=(LAUNCH,))), make_option("Corn")
    question = ask("poll", OptionList(name="day", options=(day,)), OptionList(name="dish", options=(dish,)))

    lines = list_plan_lines(question, [day, dish])

    assert [(line.text, line.facts) for line in lines] == [("day: Saturday", day.facts), ("dish: Corn", Facts())]


def test_points_can_be_read_alone() -> None:
    markdown = (
        "See [the draft](https://example.org/a) and `main`.\nNo <b>adverts</b>.\n\n"
        "### Ana\n- Hosting\n  - *Backups*\n\n| Task | Hours |\n| - | - |\n| Logo | 3 |"
    )

    assert list_points(markdown) == (
        "See the draft (https://example.org/a) and main.",
        "No <b>adverts</b>.",
        "Ana: Hosting",
        "Ana: Backups",
        "Ana: Task: Logo; Hours: 3",
    )


def test_an_amended_resolution_loses_its_headline_and_the_ended_words_and_facts() -> None:
    [left] = drop_lines(ask("first"), [FIRST], [LAUNCH_ID])
    assert (left.id, left.facts) == (FIRST.id, Facts(tasks=(HOSTING, LOGO)))
    assert "February" not in left.text
    assert "No adverts." in left.text


def test_finishing_a_task_cannot_end_a_meeting_of_the_group() -> None:
    def split(meeting: Meeting) -> list[Task | None]:
        option = make_option("Launch\n\nAna hosts the launch.", Facts(meetings=[meeting], tasks=[HOSTING]))
        return [line.task for line in list_plan_lines(ask("first"), [option.replace(stated_in=(1, 1))])]

    assert split(LAUNCH) == [None, HOSTING]
    assert split(LAUNCH.replace(people=["ana"])) == [HOSTING]


def test_a_polls_option_with_remarks_is_one_line() -> None:
    [line] = list_plan_lines(ask("first"), [make_option("Pizza\nwood-fired", Facts(meetings=[LAUNCH]))])
    assert line.text == "Pizza (wood-fired)"


def test_a_line_that_introduces_a_list_is_no_point() -> None:
    markdown = "**Launch**\n- On Saturday\n\nRules:\n1. No adverts\n\n**We pay nothing.**\n\nWe meet.\n- Online"

    assert list_points(markdown) == (
        "Launch: On Saturday",
        "Rules: No adverts",
        "We pay nothing.",
        "We meet.",
        "Online",
    )
    assert find_point(markdown, "No adverts") == 2


def test_the_tasks_of_a_polls_option_are_lines_of_their_own() -> None:
    for tasks in ([HOSTING], [HOSTING, LOGO]):
        option = make_option("The proposal: a launch\nNo adverts.", Facts(meetings=[LAUNCH], tasks=tasks))
        [decision] = derive([close("poll", 0, option)]).decisions

        first, *others = decision.lines
        assert (first.text, first.facts) == ("The proposal: a launch (No adverts.)", Facts(meetings=[LAUNCH]))
        assert [line.task for line in others] == tasks
        assert not decision.is_debated


def test_markdown_that_is_too_deep_or_would_swell_is_read_as_plain_lines() -> None:
    deep = "*" * 9_000 + "Stars" + "*" * 9_000
    assert list_points(f"{deep}\n\nWe meet.") == (deep, "We meet.")

    swelling = f"# {'Long' * 2_500}\n" + "a\n" * 5_000
    assert sum(map(len, list_points(swelling))) < len(swelling)


def test_a_line_that_looks_like_the_definition_of_a_link_is_a_point() -> None:
    assert list_points("[Budget]: 500\nWe meet.") == ("[Budget]: 500", "We meet.")
