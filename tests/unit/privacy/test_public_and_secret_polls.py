"""What a public poll shows, and what a secret one keeps to itself."""

import pytest
from pydantic_core import to_json

from graph.projection import build_project_facts
from negotiation.poll.ballots import build_ballot_paper
from negotiation.view import RoomState
from parley.errors import RequestError
from parley.issues.request import IssueRequest
from parley.rooms.submissions import CloseRequested, IssuesReviewed, Left, Removed, Reopened, RoomCancelled
from tests.unit.privacy.group import Group, label_options
from tests.unit.privacy.polls import Poll, ask

ALLERGY = "I am allergic to peanuts."
FILMS = ask("film", "Up", "Heat")
STEWS = ask("dinner", "Kwarkoo stew", "Blorn stew")
DAYS = ask("day", "22 January 2031", "23 January 2031", kind="day")
GAMES = ask("games", "Azul", "Catan", "Go", kind="subset")


def read_grid(state: RoomState) -> dict[str, dict[str, str | None]]:
    assert state.grid
    return {row.label: {who: cell.answer for who, cell in row.votes.items()} for row in state.grid.rows}


async def observe(poll: Poll, person: str) -> list[object]:
    """Everything that a participant can get of a room."""
    view = await poll.group.view(poll.room, person)
    frames = [view.publish_event(stored) for _, stored in view.list_observable()]
    facts = build_project_facts("p", view._events)
    return [view.build_state(), to_json(frames), view._history.list_open_questions(person), facts]


async def test_the_grid_has_only_what_was_cast_by_hand() -> None:
    poll = await Poll.open(STEWS, ana=f"{ALLERGY} I love Blorn stew.", expected=4)
    await poll.vote(ana="~-", ben="ny", cem="ny")
    [question] = (await poll.group.get_history(poll.room)).list_open_questions("ana")
    await poll.submit((await poll.group.get_paper(poll.room)).parse_answer(question, "no"))
    state = await poll.read("ben")
    assert read_grid(state) == {
        "Kwarkoo stew": {"ana": "if_need_be", "ben": "no", "cem": "no"},
        "Blorn stew": {"ben": "yes", "cem": "yes"},
    }
    assert state.grid
    assert [(row.yes, row.if_need_be, row.no) for row in state.grid.rows] == [(0, 1, 2), (2, 0, 0)]


async def test_other_members_see_no_vote_and_no_count() -> None:
    poll = await Poll.open(FILMS)
    await poll.vote(ana="yn", ben="ny", cem="yn")
    state = await poll.read("zoe")
    assert (state.grid, state.people.voted, {total.mean_score for total in state.totals}) == (None, [], {None})
    assert "Ben" not in " ".join(await poll.read_text("zoe"))


async def test_the_grid_follows_new_votes_leavers_and_replaced_options() -> None:
    poll = await Poll.open(FILMS, expected=9)
    await poll.vote(ana="nn", ben="yy", cem="yy")
    await poll.vote(ana="y~")
    await poll.submit(Left(person="cem"))
    [issue] = (await poll.read("ana")).issues
    edited = issue.revise(
        lambda candidate: candidate.replace(id="alien", label="Alien") if candidate.label == "Heat" else candidate
    )
    await poll.submit(IssuesReviewed(issues=(edited,)))
    assert read_grid(await poll.read("ana")) == {"Up": {"ana": "yes", "ben": "yes"}, "Alien": {}}


async def test_the_stream_does_not_show_whether_a_removed_person_had_a_veto() -> None:
    seen = []
    for diaries in ({"ana": ALLERGY, "cem": ""}, {"ana": "", "cem": ALLERGY}):
        group = await Group.create(ben="", **diaries)
        poll = Poll(group, await group.decide("satay", "pizza", "sushi", expected=3))
        await poll.submit(Removed(person="ana"))
        seen.append([name for name, _ in (await group.view(poll.room, "ben")).list_observable()])
    assert seen[0] == seen[1]


async def test_a_favourite_appears_in_the_row_of_the_ballot() -> None:
    poll = await Poll.open(ask("Buy a tent", kind="yes_no"))
    await poll.submit((await poll.group.get_paper(poll.room)).parse_vote("ana", "no", {}))
    assert read_grid(await poll.read("ben")) == {"Buy a tent": {"ana": "no"}}


async def test_a_mean_is_exact_or_absent_where_votes_are_public() -> None:
    group = await Group.create(ana="", ben="", cem="", dev="I love Heat.")
    poll = Poll(group, await group.decide("Up", "Heat", expected=4))
    await poll.vote(ana="yy", ben="yy", cem="~y", dev="~-")
    state = await poll.read("ana")
    assert {label_options(state)[total.option]: total.mean_score for total in state.totals} == {"Up": 4, "Heat": None}


async def test_the_best_attended_time_names_only_who_said_no_in_public() -> None:
    poll = await Poll.open(DAYS, ana="I am away on 22 January 2031.")
    await poll.vote(ana="-y", ben="yn", cem="y~")
    result = (await poll.read("cem")).result
    assert result
    offered = {option.label: option for option in result.best_attended}
    absent = {label: (option.cannot_come, option.misses_others) for label, option in offered.items()}
    assert absent == {"22 January 2031": ((), True), "23 January 2031": (("ben",), False)}
    await poll.submit(CloseRequested(accept=offered["22 January 2031"].option))
    assert await poll.read_text("ana") == [
        "Decided: 22 January 2031.",
        "Ben and Cem voted for 22 January 2031.",
        "No time suits everybody, so the organiser accepted the best attended: "
        "22 January 2031 (not everybody can come).",
    ]


@pytest.mark.parametrize(
    "issues",
    [[STEWS], [DAYS], [GAMES], [DAYS, GAMES], [ask("Buy a tent", kind="yes_no")], [ask("lawn", kind="assignment")]],
)
async def test_an_open_secret_poll_looks_the_same_whoever_votes_for_what(issues: list[IssueRequest]) -> None:
    seen = []
    for ballots in ({"ben": "ynyny"}, {"cem": "nynyn"}):
        poll = await Poll.open(*issues, ana=ALLERGY, secret=True)
        await poll.vote(**ballots)
        seen.append(await observe(poll, "ana"))
    assert seen[0] == seen[1]


async def test_an_open_secret_poll_still_asks_about_a_constraint() -> None:
    poll = await Poll.open(STEWS, ana=ALLERGY, secret=True)
    [question] = (await poll.group.get_history(poll.room)).list_open_questions("ana")
    await poll.submit((await poll.group.get_paper(poll.room)).parse_answer(question, "no"))
    await poll.vote(ben="y~", cem="y~")
    await poll.submit(CloseRequested())
    assert {
        "Provisional: Blorn stew.",
        "It may conflict with somebody's hard limit, which they have yet to confirm.",
    } <= set(await poll.read_text("ben"))


async def test_a_vote_cannot_test_which_set_leads_in_secret() -> None:
    poll = await Poll.open(GAMES, secret=True)
    await poll.vote(ben="yyn")
    with pytest.raises(RequestError, match="not on the ballot"):
        build_ballot_paper(await poll.group.get_history(poll.room)).parse_vote("ana", "Azul, Catan", {})


async def test_a_secret_poll_shows_only_its_closings_even_afterwards() -> None:
    poll = await Poll.open(FILMS, secret=True)
    await poll.vote(ana="ny", ben="y~", cem="y~")
    await poll.submit(Reopened(person="cem", stays_open=True))
    await poll.vote(cem="ny")
    await poll.submit(CloseRequested())
    view = await poll.group.view(poll.room, "ben")
    for stored in view._events:
        state = view.rewind_to(stored.version).build_state()
        assert state.status == "closed" or not (state.result or state.winner or state.totals or state.options)
    state = view.build_state()
    assert (len(state.progress.rounds), state.people.voted, state.grid) == (2, ["ben"], None)
    frames = [view.publish_event(event) for event in view._events[1:]]
    assert b"cem" not in to_json([frames, state.progress.rounds]).lower()


async def test_a_cancelled_secret_poll_never_shows_what_led() -> None:
    poll = await Poll.open(FILMS, secret=True)
    await poll.vote(ana="ny", ben="ny")
    await poll.submit(RoomCancelled())
    state = await poll.read("cem")
    assert (state.record.headline, state.totals, [count.winner for count in state.progress.rounds]) == (
        "The room was cancelled.",
        [],
        [None],
    )


async def test_a_secret_veto_of_a_task_leaves_no_trace() -> None:
    poll = await Poll.open(ask("gutters", kind="assignment"), secret=True)
    await poll.vote(ana="n", ben="y", cem="~")
    state = await poll.read("cem")
    assert state.result
    assert not state.totals
    assert "Ana" not in state.result.model_dump_json(exclude={"tasks"})


async def test_only_a_second_result_says_what_changed() -> None:
    poll = await Poll.open(FILMS)
    await poll.vote(ana="y~", ben="y~", cem="~y")
    assert "earlier result" not in str(await poll.read_text("cem"))
    await poll.submit(Reopened(person="ana", stays_open=True))
    await poll.vote(ben="~y")
    headline, *_, note = await poll.read_text("cem")
    assert headline == "Heat leads. 3 have answered."
    assert note.endswith("holds until it closes again: Up.")
    await poll.submit(CloseRequested())
    assert (await poll.read_text("cem"))[-1] == "The room was counted again. This replaces its earlier result: Up."
