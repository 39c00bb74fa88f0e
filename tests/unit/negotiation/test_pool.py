"""Building the pool of options."""

from collections.abc import Mapping
from datetime import UTC, date, datetime, timedelta
from itertools import product
from random import Random

from hypothesis import given, settings
from hypothesis import strategies as st

from negotiation.poll.pool import build_pool
from negotiation.shared.candidates import fill_issues
from negotiation.shared.opinions import Opinions
from parley.issues import Issue
from parley.issues.assignment import AssignmentIssue
from parley.issues.choice import ChoiceIssue, SubsetIssue
from parley.issues.time import TimeIssue, make_day_candidate
from parley.options import Candidate
from parley.rooms.ballots import Ballot, Clash, IssueRatings, Rating
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Pool
from tests.fakes.room_people import OPENED_AT, make_candidates, veto

EIGHT = datetime(2026, 6, 8, 8, tzinfo=UTC)


def slot(hour: int, length: int = 1) -> Candidate:
    start = EIGHT + timedelta(hours=hour)
    return Candidate(id=f"h{hour:02}", label=f"hour {hour}", start=start, end=start + timedelta(hours=length))


def proposal(*issues: Issue, people: tuple[str, ...] = ("ana", "ben", "cara")) -> RoomQuestion:
    return RoomQuestion(
        id="x", room="r", project="p", question="?", issues=issues, participants=people, asked_at=OPENED_AT
    )


def ballot(
    person: str,
    scores: Mapping[str, Mapping[str, float]],
    importance: Mapping[str, float] | None = None,
) -> Ballot:
    """Build a ballot from scores by issue and candidate. A score below 0 is a veto."""
    return Ballot(
        person=person,
        importance=dict(importance or {}),
        ratings=tuple(
            IssueRatings(
                issue=issue,
                ratings=tuple(
                    Rating(
                        option=candidate,
                        score=max(0, score),
                        confidence=1,
                        veto=veto("e") if score < 0 else None,
                    )
                    for candidate, score in issue_scores.items()
                ),
            )
            for issue, issue_scores in scores.items()
        ),
    )


def make_pool(question: RoomQuestion, *ballots: Ballot, seed: int = 1) -> Pool:
    return build_pool(Opinions(question, {ballot.person: ballot for ballot in ballots}), Random(seed))


def list_picks(pool: Pool) -> set[tuple[str, ...]]:
    return {
        tuple(candidate.id for choice in option.choices for candidate in choice.candidates) for option in pool.options
    }


FILMS = ChoiceIssue(name="film", candidates=make_candidates("a", "b", "c"))
DINERS = ChoiceIssue(name="diner", candidates=make_candidates("x", "y"))
MANY = ChoiceIssue(name="film", candidates=make_candidates(*(f"f{n:02}" for n in range(20))))


def test_small_pool_has_all_combinations() -> None:
    pool = make_pool(proposal(FILMS, DINERS), ballot("ana", {"film": {"a": -1}}))
    assert list_picks(pool) == set(product("abc", "xy"))


def test_large_pool_is_capped_and_avoids_vetoes() -> None:
    scores = {f"f{n:02}": float(n % 6) for n in range(20)}
    pool = make_pool(proposal(MANY), ballot("ana", {"film": scores}), ballot("ben", {"film": {"f05": -1, "f11": -1}}))
    assert len(pool.options) == 16
    assert {("f05",), ("f11",)}.isdisjoint(list_picks(pool))
    assert ("f17",) in list_picks(pool)  # the best that is left


def test_includes_every_favourite() -> None:
    people = [ballot(who, {"film": {f"f{n:02}": 5.0}}) for who, n in (("ana", 3), ("ben", 9), ("cara", 14))]
    assert {("f03",), ("f09",), ("f14",)} <= list_picks(make_pool(proposal(MANY), *people))


def test_includes_best_option_for_worst_off() -> None:
    loved = {f"f{n:02}": 5.0 for n in range(16)}
    ana = ballot("ana", {"film": {**loved, "f19": 3.0}})
    ben = ballot("ben", {"film": {**loved, "f19": 3.0}})
    cara = ballot("cara", {"film": {**dict.fromkeys(loved, 0.0), "f16": 0, "f17": 0, "f18": 0, "f19": 3.0}})
    assert ("f19",) in list_picks(make_pool(proposal(MANY), ana, ben, cara))


def test_falls_back_to_least_vetoed() -> None:
    nobody = {f"f{n:02}": -1.0 for n in range(20)}
    but_two = {name: score for name, score in nobody.items() if name not in ("f04", "f07")}
    pool = make_pool(proposal(MANY), ballot("ana", {"film": nobody}), ballot("ben", {"film": but_two}))
    assert list_picks(pool) == {("f04",), ("f07",)}


def test_two_meetings_do_not_overlap() -> None:
    question = proposal(*(TimeIssue(name=name, candidates=(slot(0), slot(1))) for name in ("m1", "m2")))
    assert list_picks(make_pool(question, ballot("ana", {}))) == {("h00", "h01"), ("h01", "h00")}


def test_vetoed_combinations_do_not_crowd_out_the_others() -> None:
    clashes = [Clash(parts=(("film", candidate.id), ("diner", "x")), veto=veto("e")) for candidate in MANY.candidates]
    ana = ballot("ana", {"diner": {"x": 5, "y": 3}}).replace(clashes=clashes)
    assert {diner for _, diner in list_picks(make_pool(proposal(MANY, DINERS), ana))} == {"y"}


def test_times_that_only_touch_do_not_overlap() -> None:
    long = TimeIssue(name="m1", candidates=(slot(0, length=2),))
    after = TimeIssue(name="m2", candidates=(slot(1), slot(2)))
    assert list_picks(make_pool(proposal(long, after), ballot("ana", {}))) == {("h00", "h02")}


DISHES = SubsetIssue(name="menu", candidates=make_candidates(*"abcdefghij"))


def test_menu_has_liked_unvetoed_dishes() -> None:
    ana = ballot("ana", {"menu": {"a": 5, "b": 4, "c": -1}})
    ben = ballot("ben", {"menu": {"c": 5, "d": 5, "e": 4}})
    menus = list_picks(make_pool(proposal(DISHES), ana, ben))
    assert menus == {("a", "b", "d", "e")}


def test_short_menu_excludes_vetoed_dish() -> None:
    short = SubsetIssue(name="menu", candidates=make_candidates("a", "b", "c"))
    menus = list_picks(
        make_pool(
            proposal(short), ballot("ana", {"menu": {"a": 5, "b": 4, "c": 5}}), ballot("ben", {"menu": {"c": -1}})
        )
    )
    assert menus == {("a", "b")}


def test_menu_has_something_for_everybody() -> None:
    tastes = {"ana": "a", "ben": "e", "cara": "i"}
    people = [ballot(who, {"menu": dict.fromkeys("abcdefghij", 0.0) | {own: 5}}) for who, own in tastes.items()]
    menus = list_picks(make_pool(proposal(DISHES), *people))
    assert any({"a", "e", "i"} <= set(menu) for menu in menus)


def test_includes_balanced_assignment() -> None:
    people = make_candidates("ana", "ben", "cara")
    tasks = [
        AssignmentIssue(name=f"t{n}", candidates=people, subject=Candidate(id="task", label="task")) for n in range(3)
    ]
    everyone_wants_ana = {task.name: {"ana": 5.0, "ben": 2.0, "cara": 2.0} for task in tasks}
    splits = list_picks(
        make_pool(proposal(*tasks), *(ballot(who, everyone_wants_ana) for who in ("ana", "ben", "cara")))
    )
    assert ("ana", "ana", "ana") in splits
    assert any(len(set(split)) == 3 for split in splits)


def test_importance_sets_issue_weights() -> None:
    question = proposal(ChoiceIssue(name="film", candidates=make_candidates("a", "b")), DINERS, people=("ana",))
    opinions = Opinions(question, {"ana": ballot("ana", {}, importance={"film": 3, "diner": 1})})
    assert [opinions.get_weight("ana", issue) for issue in question.issues] == [0.75, 0.25]


def test_display_order_depends_on_seed() -> None:
    orders = {tuple(o.id for o in make_pool(proposal(FILMS), ballot("ana", {}), seed=n).options) for n in range(20)}
    assert len(orders) > 1


@settings(max_examples=40, deadline=None)
@given(st.data())
def test_ballot_order_does_not_matter(data: st.DataObject) -> None:
    scores = st.dictionaries(
        st.sampled_from([c.id for c in MANY.candidates]), st.sampled_from([-1.0, 0, 2, 3.3, 4.7, 5])
    )
    menus = st.dictionaries(st.sampled_from("abcdefghij"), st.sampled_from([-1.0, 0.1, 2, 3.3, 4.7, 5]))
    people = [
        ballot(who, {"film": data.draw(scores), "menu": data.draw(menus)}) for who in ("ana", "ben", "cara", "dan")
    ]
    question = proposal(MANY, DISHES, people=("ana", "ben", "cara", "dan"))
    arrived = data.draw(st.permutations(people))
    assert make_pool(question, *arrived) == make_pool(question, *people)


def test_keeps_day_that_suits_everybody() -> None:
    days = [make_day_candidate(date(2026, 6, number), "UTC") for number in range(1, 29)]
    question = proposal(TimeIssue(name="day"), people=("ana", "ben"))
    ana = tuple(days[:20])
    ben = (*days[20:], days[19])
    for order in ((ana, ben), (ben, ana)):
        kept = {
            candidate.id for candidate in fill_issues(question, [{"day": day} for day in order]).issues[0].candidates
        }
        assert "2026-06-20" in kept
        assert len(kept) == 14


def test_no_feasible_combination_gives_empty_pool() -> None:
    question = proposal(*(TimeIssue(name=name, candidates=(slot(0),)) for name in ("first", "second")))
    assert make_pool(question, ballot("ana", {})).options == ()
