"""Room outcomes, and the effect of people's own votes and answers."""

from typing import Any

import pytest

from parley.errors import RequestError
from parley.rooms.submissions import Removed, Reopened
from tests.fakes.room_people import RoomHarness, ScriptedTwin, issue, make_candidates, make_config

ALL_CALLS = frozenset({"position", "ballot"})


def make_harness(people: list[ScriptedTwin], kind: str = "choice", options: str = "abc", **terms: Any) -> RoomHarness:
    film = issue("film", *options).model_dump() | {"kind": kind} | terms.pop("film", {})
    return RoomHarness(make_config([person.person for person in people], {"issues": [film], "mode": "poll", **terms}))


async def run_room(people: list[ScriptedTwin], **terms: Any) -> Any:
    return await make_harness(people, **terms).room(*people).run()


def make_neutral_people(*names: str) -> list[ScriptedTwin]:
    return [ScriptedTwin(name) for name in names]


async def test_one_opinion_of_four_is_decided_by_few() -> None:
    result = await run_room([ScriptedTwin("ana", {"a": 4}), *make_neutral_people("ben", "cara", "dev")])
    assert (result.outcome, result.winner.label) == ("decided_by_few", "a")


async def test_only_pivotal_questions_are_asked() -> None:
    keen = [ScriptedTwin(name, {"a": 5, "b": 0, "c": 0}) for name in ("ana", "ben", "cara")]
    result = await run_room([*keen, ScriptedTwin("dev", unsure_of=frozenset("b"))])
    assert (result.outcome, result.questions) == ("decided", ())


async def test_neutral_ballots_do_not_fill_quorum() -> None:
    absent = [ScriptedTwin(name, fails_in=ALL_CALLS) for name in ("dev", "eva")]
    assert (
        await run_room([ScriptedTwin("ana", {"a": 5}), *make_neutral_people("ben", "cara"), *absent])
    ).outcome == "no_quorum"


async def test_prediction_is_not_an_opinion() -> None:
    result = await run_room(
        [ScriptedTwin("ana", {"a": 5}, guesses=True), *make_neutral_people("ben", "cara", "dev")], wait_for_people=True
    )
    assert (result.outcome, result.winner, result.tally.tied) == ("no_opinion", None, ())
    assert [question.answers for question in result.questions] == [("a", "b", "c")] * 4


async def test_opposed_preferences_tie() -> None:
    result = await run_room([ScriptedTwin("ana", {"a": 5}), ScriptedTwin("ben", {"b": 5})])
    assert (result.outcome, len(result.tally.tied)) == ("tied", 2)


@pytest.mark.parametrize(
    ("film", "statuses"),
    [
        ({}, "in in optional out out"),
        ({"personal": True}, "in in optional out out"),
        ({"seats": 1}, "in out out out out"),
    ],
)
async def test_subset_is_decided_per_item(film: dict[str, Any], statuses: str) -> None:
    people = [ScriptedTwin("ana", {"a": 5, "c": 5, "d": 5}), ScriptedTwin("ben", {"b": 4, "c": 1}, frozenset("d"))]
    result = await run_room(people, kind="subset", options="abcde", film=film)
    assert [member.status for member in result.members] == statuses.split()
    assert [member.id for member in result.members if member.contested] == ["c", "d"]
    assert result.winner.label == ", ".join(member.id for member in result.members if member.status == "in")


async def test_absent_twin_keeps_veto_in_recount() -> None:
    people = [ScriptedTwin("ana", {"a": 5, "b": 4}), ScriptedTwin("ben", rules_out=frozenset("a"))]
    harness = make_harness(people)
    await harness.room(*people).run()
    await harness.submit(Reopened())
    result = await harness.room(people[0], ScriptedTwin("ben", fails_in=ALL_CALLS)).run()
    assert (result.winner.label, result.provisional) == ("b", True)


@pytest.mark.parametrize(("score", "vetoes"), [(0, 1), (5, 0)])
async def test_only_favourable_vote_lifts_veto(score: float, vetoes: int) -> None:
    people = [ScriptedTwin("ana", {"a": 5}), ScriptedTwin("ben", rules_out=frozenset("a"))]
    harness = make_harness(people)
    await harness.submit(harness.paper.parse_vote("ben", None, {"a": score}))
    assert len((await harness.room(*people).run()).tally.vetoes) == vetoes


@pytest.mark.parametrize(
    "terms",
    [{"optional": ["zoe"]}, {"hours": {"zoe": 1}}],
)
def test_rejects_inconsistent_terms(terms: dict[str, Any]) -> None:
    with pytest.raises(RequestError):
        make_harness(make_neutral_people("ana", "ben", "cara"), **terms)


@pytest.mark.parametrize(
    ("question", "answer", "winner"),
    [
        ("What do we cook?", "Falafel, Soup", "Falafel, Soup"),
        ("When do we meet?", "2026-06-13", "Saturday 13 June 2026"),
    ],
)
async def test_answer_fills_open_issue(question: str, answer: str, winner: str) -> None:
    harness = RoomHarness(make_config(["ana", "ben"], {"question": question, "mode": "poll", "expected": 2}))
    people = make_neutral_people("ana", "ben")
    await harness.submit(harness.paper.parse_answer((await harness.room(*people).run()).questions[0], answer))
    result = await harness.room(*people).run()
    assert result.winner
    assert result.winner.label == winner


@pytest.mark.parametrize("listed", ["abc", ""])
@pytest.mark.parametrize("is_removed", [False, True])
async def test_a_former_members_veto_stays(listed: str, is_removed: bool) -> None:
    ana = ScriptedTwin("ana", {"a": 5, "b": 3, "c": 4}, proposes={"film": make_candidates("a", "c")})
    ben = ScriptedTwin("ben", {"b": 5, "c": 0}, frozenset("a"), proposes={"film": make_candidates("b")})
    harness = make_harness([ana, ben], options=listed)
    first = await harness.room(ana, ben).run()
    assert first.winner
    assert first.winner.label == "b"
    for _ in range(2):
        await harness.submit(Removed(person="ben") if is_removed else Reopened())
        result = await harness.room(ana).run()
        assert result.winner
        assert result.winner.label != "a"
        assert result.provisional != is_removed
