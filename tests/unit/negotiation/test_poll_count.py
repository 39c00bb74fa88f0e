"""How a poll decides its lists, and how firm the result is. The twins are scripted."""

from copy import replace
from datetime import date, timedelta

import pytest

from negotiation.commands import CastVote
from parley.options import Facts, Task
from parley.profile.hours import WorkingHours
from parley.rooms.requests import OptionRequest
from parley.rooms.submissions import CloseRequested, Joined, Left, ListsReviewed, ProfileChanged, Removed
from parley.rooms.verdicts import WorkLimits
from parley.schedule import Interval, Period
from tests.fakes.room_people import OPENED_AT, ScriptedTwin, make_list, make_time
from tests.unit.negotiation.polls import FILMS, MOTION, TIMES, ScriptedPoll, is_firm, name_result
from tests.unit.negotiation.task_splits import TEN_DAYS
from tests.unit.wording import Containing

DAY = timedelta(days=1)
TASKS = make_list(
    "work",
    *(OptionRequest(text=label, facts=Facts(tasks=[Task(label=label, hours=4)])) for label in ("site", "logo")),
    kind="tasks",
)


@pytest.mark.parametrize(
    ("ratings", "name", "is_guess"),
    [
        ("51 42 34", "Alien", False),
        ("50 50 --", "Alien", False),
        ("43 -- --", "Alien", True),
        ("1- -- --", "Heat", True),
        ("-- -- --", "no_opinion", False),
        ("00 00 55", "none_acceptable", False),
    ],
)
async def test_an_unknown_rating_is_neutral_and_may_leave_a_best_guess(ratings: str, name: str, is_guess: bool) -> None:
    result = await ScriptedPoll().rate(ratings).count()
    assert (name_result(result), result.is_best_guess) == (name, is_guess)


@pytest.mark.parametrize(
    ("ratings", "asked"), [("50 50 --", []), ("43 34 4-", ["cem"]), ("-- -- --", ["ana", "ben", "cem"])]
)
async def test_people_are_asked_only_if_their_unknown_ratings_matter(ratings: str, asked: list[str]) -> None:
    poll = ScriptedPoll().rate(ratings)
    await poll.count()
    assert await poll.list_asked() == dict.fromkeys(asked, "ballot")


@pytest.mark.parametrize("rule", ["star", "schulze", "approval", "plurality", "borda"])
async def test_one_veto_beats_any_majority(rule: str) -> None:
    poll = ScriptedPoll(rule=rule).rate("51 51 --")
    poll["cem"].rules_out = frozenset({"Alien"})
    result = await poll.count()
    assert (name_result(result), is_firm(result), result.tally.rule) == ("Heat", True, rule)


async def test_each_list_is_decided_on_its_own() -> None:
    poll = ScriptedPoll(FILMS, TIMES).rate("5115 5115 1551")
    assert name_result(await poll.count()) == "Alien · late"

    poll["cem"].rules_out = frozenset({"Alien", "Heat"})
    result = await poll.count(CloseRequested())
    assert (name_result(result), [counted.outcome for counted in result.tally.lists]) == (
        "late",
        ["all_vetoed", "decided"],
    )
    assert (await poll.read()).record.headline == "Decided: late. Left open: film."
    assert await poll.list_booked() == ["ana", "ben", "cem"]


@pytest.mark.parametrize(
    ("ratings", "outcome", "picked"),
    [("5541 5541 1155", "decided", {"a", "b"}), ("5000 5000 5555", "decided", {"a"}), ("5441 5441 5441", "tied", None)],
)
async def test_a_list_picks_the_best_few(ratings: str, outcome: str, picked: set[str] | None) -> None:
    result = await ScriptedPoll(make_list("menu", *"abcd", picks=2)).rate(ratings).count()
    assert result.outcome == outcome
    assert {option.label for option in result.adopted} in ([picked] if picked else [{"a", "b"}, {"a", "c"}])


async def test_a_tie_is_drawn_by_the_seed_and_binds_nobody() -> None:
    results = [await ScriptedPoll(size=2, seed=seed).rate("51 15").count() for seed in (*range(8), 0)]
    assert {(result.outcome, is_firm(result)) for result in results} == {("tied", False)}
    assert ({*map(name_result, results)}, results[0]) == ({"Alien", "Heat"}, results[-1])


async def test_of_times_that_suit_everybody_alike_the_first_is_taken() -> None:
    for seed in range(4):
        result = await ScriptedPoll(TIMES, seed=seed).rate("44 33 44").count()
        assert (name_result(result), result.outcome) == ("early", "decided")


@pytest.mark.parametrize(("ballots", "answer"), [("y y n n", "No"), ("y y i n", "Yes"), ("n n n y", "No")])
async def test_a_motion_has_one_row_and_fails_on_a_tie(ballots: str, answer: str) -> None:
    result = await ScriptedPoll(MOTION, size=4).vote(ballots)
    assert (name_result(result), result.outcome, result.turnout.is_complete) == (answer, "decided", True)


async def test_a_vetoed_motion_fails_although_most_want_it() -> None:
    poll = ScriptedPoll(MOTION)
    poll["cem"].rules_out = frozenset({"Yes"})
    assert name_result(await poll.vote("y y")) == "No"


async def test_a_time_that_passes_while_the_room_is_open_is_set_aside() -> None:
    poll = ScriptedPoll(TIMES).rate("51 51 51")
    await poll.count()
    poll.advance(hours=241)
    result = await poll.count()
    assert (name_result(result), list(result.tally.lists[0].set_aside.values())) == ("late", ["past"])


async def test_people_fill_the_quorum_of_absent_twins() -> None:
    poll = ScriptedPoll().rate("51")
    poll["ben"].fails_in = poll["cem"].fails_in = frozenset({"judge"})
    assert name_result(await poll.count()) == "no_quorum"
    result = await poll.vote("-- yi")
    assert (name_result(result), result.tally.present, result.provisional) == ("Alien", 2, True)


async def test_an_absent_twin_keeps_its_veto() -> None:
    poll = ScriptedPoll().rate("51 51 --")
    poll["cem"].rules_out = frozenset({"Alien"})
    await poll.count()
    poll["cem"].fails_in = frozenset({"judge"})
    result = await poll.count(ProfileChanged(person="cem"))
    assert (name_result(result), [(check.kind, check.person) for check in result.pending]) == (
        "Heat",
        [("absent", "cem")],
    )


@pytest.mark.parametrize(
    ("departure", "winner"),
    [
        (Left(person="cem"), "Alien"),
        (Removed(person="cem"), "Heat"),
        (Removed(person="cem", discards_vetoes=True), "Alien"),
    ],
)
async def test_a_veto_outlasts_only_a_removal(departure: Left | Removed, winner: str) -> None:
    poll = ScriptedPoll().rate("51 51 -5")
    poll["cem"].rules_out = frozenset({"Alien"})
    await poll.count()
    result = await poll.count(departure)
    assert (name_result(result), result.tally.present) == (winner, 2)


async def test_unread_text_and_an_unused_part_make_a_result_provisional() -> None:
    poll = ScriptedPoll().rate("51 51 51")
    poll.config = replace(poll.config, unused=("not too long",))
    poll["ben"].has_unread = True
    assert [check.kind for check in (await poll.count()).pending] == ["unread", "unused"]
    poll["ben"].has_unread = False
    assert is_firm(await poll.count(ListsReviewed()))


# Who comes


@pytest.mark.parametrize("by_hand", [False, True])
async def test_an_optional_participants_clash_is_a_no_and_no_veto(by_hand: bool) -> None:
    poll = ScriptedPoll(TIMES, optional=["cem"]).rate("51 51 --")
    poll["cem"].busy_at = frozenset() if by_hand else frozenset({"early"})
    await poll.vote("-- -- n-" if by_hand else "")
    assert name_result(await poll.count(CloseRequested())) == "early"
    assert await poll.list_booked() == ["ana", "ben"]


async def test_optional_people_do_not_refuse_a_time_for_the_others() -> None:
    poll = ScriptedPoll(make_list("time", make_time("early", 240), kind="times"), optional=["ben", "cem"])
    assert name_result(await poll.vote("y n n")) == "early"


async def test_the_organiser_accepts_the_best_attended_time() -> None:
    poll = ScriptedPoll(TIMES, size=5, expected=6)
    poll["eva"].busy_at = frozenset({"late"})
    result = await poll.vote("ny ny yy yy")
    [offer] = result.best_attended
    assert (result.outcome, offer.label, offer.cannot_come) == ("all_vetoed", "late", ("eva",))
    assert "Eva" not in (await poll.record()).partition("\n## ")[2]

    assert name_result(await poll.count(CloseRequested(accept=offer.option))) == "late"
    assert await poll.list_booked() == ["ana", "ben", "cem", "dev"]
    assert await poll.record() == Containing("organiser accepted", ": late", "not everybody")


async def test_an_acceptance_does_not_cover_somebody_whose_limit_came_later() -> None:
    poll = ScriptedPoll(TIMES, size=5)
    [offer] = (await poll.vote("ny ny yn")).best_attended
    poll["eva"].busy_at = frozenset({"late"})
    assert name_result(await poll.count(CloseRequested(accept=offer.option))) == "all_vetoed"


async def test_only_a_clash_of_times_can_be_overruled() -> None:
    poll = ScriptedPoll(TIMES, size=5).rate("55 55 55 55")
    poll["eva"].rules_out = frozenset({"early", "late"})
    assert not (await poll.count()).best_attended


# Open dates


def be_away(first_day: int, days: float) -> Interval:
    start = OPENED_AT.replace(day=first_day, hour=0)
    return Interval(start=start, end=start + days * DAY)


async def test_code_lists_the_days_on_which_most_are_free_until_somebody_has_voted() -> None:
    poll = ScriptedPoll(make_list("day", kind="times"), period=Period(start=date(2026, 6, 8), end=date(2026, 6, 12)))

    async def list_days() -> list[int]:
        return [row.option.facts.meetings[0].start.day for row in await poll.list_rows("ana")]

    poll["ana"].busy = [be_away(8, 2), be_away(12, 0.1)]
    await poll.count()
    assert await list_days() == [10, 11, 12]

    poll["ben"].busy = [be_away(10, 1)]
    await poll.count(ProfileChanged(person="ben"))
    assert await list_days() == [11, 12]

    await poll.vote("iy")
    poll["cem"].busy = [be_away(11, 1)]
    result = await poll.count(ProfileChanged(person="cem"))
    assert (await list_days(), name_result(result)) == ([11, 12], "Friday 12 June 2026")


# Tasks


async def test_the_solver_follows_verdicts_marks_and_hours() -> None:
    poll = ScriptedPoll(TASKS, size=2, expected=3).rate("51 15")

    async def list_owners(*commands: CastVote | Joined | ProfileChanged) -> list[str | None]:
        return [option.facts.tasks[0].owner for option in (await poll.count(*commands)).adopted]

    assert await list_owners() == ["ana", "ben"]
    assert (await list_owners(CastVote("ana", answers={"site": "no"})))[0] == "ben"
    assert not (await poll.read("ben")).result.ruled_out

    poll["ben"].workload = WorkLimits(hours=1)
    assert await list_owners(ProfileChanged(person="ben")) == []
    poll.twins["cem"] = ScriptedTwin("cem", {"site": 5, "logo": 1})
    assert await list_owners(Joined(person="cem", name="Cem")) == ["cem", "ana"]


async def test_only_the_owner_of_a_task_is_asked_about_it() -> None:
    poll = ScriptedPoll(TASKS, size=2).rate("51 15")
    poll["ana"].unchecked = frozenset({"logo"})
    assert is_firm(await poll.count())
    poll["ana"].unchecked = frozenset({"site", "logo"})
    poll["ben"].rules_out = frozenset({"site"})
    assert (await poll.count(ProfileChanged(person="ana"), ProfileChanged(person="ben"))).provisional
    assert await poll.list_asked() == {"ana": "unknown"}


@pytest.mark.parametrize("assumed", [True, False])
async def test_a_split_says_if_it_rests_on_assumed_hours(assumed: bool) -> None:
    poll = ScriptedPoll(TASKS, size=2).rate("51 15")
    poll["ben"].workload = WorkLimits(working_hours=WorkingHours(period=TEN_DAYS, daily=(8,) * 10, assumed=assumed))
    await poll.count()
    assert ("Assumed: eight hours" in str((await poll.read("ana")).record)) == assumed
