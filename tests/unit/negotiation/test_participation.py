"""Joining and leaving a room, waiting for enough answers, and the yes / if need be / no ballot."""

import pytest

from negotiation.poll.ballot_form import BallotForm
from negotiation.shared.config_changes import apply_submissions, check_can_remove
from parley.errors import RequestError
from parley.events.twin import ResultRemembered
from parley.rooms.ballots import Rating
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import Joined, Left, Submission
from serving.erasure.redaction import Pseudonym
from tests.fakes.room_people import RoomHarness, ScriptedTwin, issue, make_config

CHOICE = {"issues": [issue("meal", "a", "b")], "mode": "poll"}


def join(person: str) -> Submission:
    return Joined(person=person, name=person.title())


def leave(person: str) -> Submission:
    return Left(person=person)


def make_form(config: RoomConfig) -> BallotForm:
    return BallotForm(config.question, (), "ana")


async def test_everybody_without_an_opinion_is_asked() -> None:
    harness = RoomHarness(make_config([*"abcd"], CHOICE | {"expected": 4}))
    result = await harness.room(*(ScriptedTwin(person, {}) for person in "abcd")).run()
    assert [question.person for question in result.questions] == [*"abcd"]


async def test_leaving_withdraws_scores_but_keeps_earlier_rounds() -> None:
    harness = RoomHarness(make_config(["ana", "ben", "cleo"], CHOICE))
    twins = [ScriptedTwin("ana", {"a": 5, "b": 0}), ScriptedTwin("ben", {"b": 3}), ScriptedTwin("cleo", {"b": 5})]
    assert (await harness.room(*twins).run()).winner.label == "b"
    await harness.submit(leave("cleo"))
    twins[2].asked.clear()
    assert (await harness.room(*twins).run()).winner.label == "a"
    assert not twins[2].asked
    history = await harness.history()
    assert [len(history.get_config(count).proposal.participants) for count in history.rounds] == [3, 2]
    assert [type(stored.event) for stored in await harness.journal.read("twin/cleo")] == [ResultRemembered]
    with pytest.raises(RequestError, match="Too few"):
        check_can_remove(history.get_config(), "ben")


async def test_erasure_finds_a_late_joiner() -> None:
    harness = RoomHarness(make_config(["ana", "ben"], CHOICE))
    await harness.submit(join("cleo"))
    await harness.room(*(ScriptedTwin(person, {"a": 5}) for person in ("ana", "ben", "cleo"))).run()
    events = await harness.events()
    redaction = Pseudonym(await harness.history(), "cleo", "former-0123456789ab")
    assert "Cleo" in str(events)
    assert "Cleo" not in str([redaction.apply(record.event) for record in events])


@pytest.mark.parametrize(("quorum", "afterwards"), [(None, 3), (2, 2)])
def test_tasks_and_quorum_follow_the_participants(quorum: int | None, afterwards: int) -> None:
    config = make_config([*"ab"], {"issues": [{"name": "cook", "kind": "assignment"}], "quorum": quorum})
    for change in (join("c"), join("c"), join("d"), join("e"), leave("a")):
        config = apply_submissions(config, [change])
    assert ([candidate.id for candidate in config.question.issues[0].candidates], config.quorum) == (
        [*"bcde"],
        afterwards,
    )


async def test_open_question_gets_a_week_of_days_and_takes_ideas() -> None:
    config = make_config(["ana", "ben"], {"question": "When and where should we meet next week?"})
    assert len(config.question.open_issues) == 2
    days, place = sorted(make_form(config).list_sections((), {}), key=lambda section: section.accepts_ideas)
    assert (len(days.rows), place.rows) == (7, ())
    monday, tuesday, *_ = (row.option for row in days.rows)
    harness = RoomHarness(config)
    answers = {days.issue: {monday.id: "if_need_be", tuesday.id: "yes"}}
    await harness.submit(make_form(config).parse(answers, {place.issue: "Taj Mahal"}))
    result = await harness.room(ScriptedTwin("ana", {}), ScriptedTwin("ben", {})).run()
    assert {choice.label for choice in result.winner.choices} == {tuesday.label, "Taj Mahal"}


def test_yes_or_no_question_has_one_row() -> None:
    form = make_form(make_config(["ana", "ben"], {"question": "Should we get a dog?"}))
    [section] = form.list_sections((), {})
    [row] = section.rows
    marks = form.parse({section.issue: {row.option.id: "no"}}, {}).marks
    assert {mark.candidate: mark.score for mark in marks} == {"yes": 0, "no": 5}
    with pytest.raises(RequestError, match="not on the ballot"):
        form.parse({}, {section.issue: "A cat"})


def test_twin_does_not_suggest_what_may_break_a_constraint() -> None:
    liked = Rating(option="a", score=4.5, confidence=1)
    ratings = {("meal", "a"): liked, ("meal", "b"): liked.add_unknown_limits(["allergy"])}
    [section] = make_form(make_config(["ana", "ben"], CHOICE)).list_sections((), ratings)
    assert [row.suggested for row in section.rows] == ["yes", None]
