"""How unknown ratings count, whom a poll asks to mark their ballot, and what it shows as ruled out."""

import pytest

from negotiation.poll.ballots import build_ballot_paper, fill_ballot
from negotiation.poll.unknowns import level_unknowns
from parley.issues.request import IssueRequest
from parley.rooms.ballots import Ballot, IssueRatings, Rating
from parley.rooms.submissions import CloseRequested
from serving.notifications.rules import derive_notifications
from tests.unit.privacy.group import Group
from tests.unit.privacy.polls import Poll, ask

FOOD = ask("food", "pizza", "sushi", "satay")
FILMS = ask("film", "Alien", "Brazil", "Casablanca", "Dune", "Fargo")
DAYS = ask("day", "22 January 2020", "22 January 2031", "23 January 2031", kind="day")


async def list_asked(poll: Poll) -> list[str]:
    """Return who is asked to mark their ballot."""
    asked = (await poll.group.get_history(poll.room)).list_open_questions()
    assert len({question.person for question in asked}) == len(asked)
    return [question.person for question in asked if question.kind == "ballot"]


async def score(poll: Poll, person: str, **scores: float) -> None:
    paper = build_ballot_paper(await poll.group.get_history(poll.room))
    await poll.submit(paper.parse_vote(person, None, scores))


@pytest.mark.parametrize(
    ("ana", "ben", "asked"),
    [
        pytest.param((5, 3), (5, 3), [], id="a majority"),
        pytest.param((5, 0), (3, 3), [], id="at worst a tie"),
        pytest.param((5, 2), (3, 4), ["cem"], id="a casting vote"),
    ],
)
async def test_people_are_asked_only_if_their_unknown_ratings_could_change_the_winner(
    ana: tuple[int, int], ben: tuple[int, int], asked: list[str]
) -> None:
    poll = await Poll.open(ask("film", "up", "heat"), expected=None, wait_for_people=True)
    await score(poll, "ana", up=ana[0], heat=ana[1])
    await score(poll, "ben", up=ben[0], heat=ben[1])
    room = await poll.read("ana")
    assert (room.winner, room.result.best_guess, await list_asked(poll)) == ("up", bool(asked), asked)


def test_an_unknown_rating_counts_as_neutral_whatever_the_twin_estimates() -> None:
    estimates = [Rating(option=basis, score=4.5, confidence=0.6, basis=basis) for basis in ("unknown", "inferred")]
    ballot = level_unknowns(Ballot(person="ana", ratings=(IssueRatings(issue="film", ratings=tuple(estimates)),)))
    assert [rating.score for rating in ballot.index_ratings().values()] == [2.5, 4.5]


@pytest.mark.parametrize(
    ("diary", "options", "is_firm"),
    [
        ("I love pizza.", ["Pizza night", "Sushi"], True),
        ("I love jazz.", ["Ban jazz", "Leave things alone"], False),
        ("I love jazz. I hate techno.", ["Ban jazz", "Ban techno"], False),
        ("I hate karaoke.", ["Cancel the karaoke", "Extend the karaoke"], False),
        ("I love dogs.", ["Dogs have to stay outside the building", "Each team decides"], False),
    ],
)
async def test_offline_twins_only_guess_at_options_that_they_cannot_read(
    diary: str, options: list[str], is_firm: bool
) -> None:
    group = await Group.create(**dict.fromkeys(["ana", "ben", "cem", "dia", "eli"], diary))
    result = (await group.read(await group.decide(issues=[ask("pick", *options)], question="Which?"), "ana")).result
    assert result.winner
    assert result.best_guess != is_firm


async def test_veto_of_an_idiom_is_asked_about() -> None:
    views = ask("view", "Teachers are paid peanuts", "water")
    poll = await Poll.open(views, ana="I am allergic to peanuts. I love water.", expected=None)
    [asked] = (await poll.group.get_history(poll.room)).list_open_questions("ana")
    assert asked.disputed_evidence


async def test_nobody_is_asked_for_the_sake_of_a_vetoed_option() -> None:
    poll = await Poll.open(FOOD, ana="I am allergic to peanuts.", expected=None, wait_for_people=True)
    await score(poll, "ana", pizza=5, sushi=2)
    await score(poll, "ben", pizza=3, sushi=4)
    assert await list_asked(poll) == ["cem"]


@pytest.mark.parametrize(
    "issues",
    [
        [FILMS],
        [DAYS, FOOD],
        [ask("Sell the boat", kind="yes_no")],
        [FILMS.replace(kind="subset")],
        [FILMS.replace(kind="subset", seats=2)],
        [ask(name, kind="assignment") for name in ("gutters", "lawn")],
    ],
)
async def test_marking_ballots_ends_in_a_firm_result_and_nobody_is_asked_twice(issues: list[IssueRequest]) -> None:
    poll = await Poll.open(*issues, expected=None, wait_for_people=True)
    voters = []
    while asked := await list_asked(poll):
        assert asked[0] not in voters
        voters.append(asked[0])
        answers = {}
        for section in fill_ballot(await poll.group.get_history(poll.room), asked[0]):
            first, *others = (row.option.id for row in section.rows)
            answers[section.issue] = {first: "yes"} | dict.fromkeys(others, "if_need_be")
        await poll.group.vote(poll.room, asked[0], answers=answers)
    result = (await poll.read("ana")).result
    assert voters
    assert result.winner
    assert not result.best_guess


async def test_first_refusal_does_not_silence_the_others() -> None:
    poll = await Poll.open(FOOD, expected=None, wait_for_people=True)
    await score(poll, "ana", pizza=0, sushi=0, satay=0)
    assert await list_asked(poll) == ["ben", "cem"]


async def test_declining_is_an_answer_and_closing_admits_to_guesses() -> None:
    poll = await Poll.open(FOOD, ana="I like pizza.")
    history = await poll.group.get_history(poll.room)
    [request] = history.list_open_questions("ben")
    await poll.submit(build_ballot_paper(history).parse_answer(request, "Leave it to my twin"))
    assert (await list_asked(poll), (await poll.read("ana")).progress.turnout.answered) == (["ana", "cem"], 1)
    await poll.submit(CloseRequested())
    assert ((await poll.read("ana")).record.headline, await list_asked(poll)) == ("Best guess: pizza.", [])


@pytest.mark.parametrize("sushi", [0, 5])
async def test_whom_a_secret_poll_asks_does_not_depend_on_the_votes(sushi: int) -> None:
    poll = await Poll.open(ask("food", "pizza", "sushi"), secret=True)
    await score(poll, "ana", pizza=5, sushi=1)
    await score(poll, "ben", pizza=3, sushi=sushi)
    assert await list_asked(poll) == []


async def test_only_its_person_sees_a_request() -> None:
    group = await Group.create(ana="I like pizza.", ben="")
    await group.allow_everything("ben")
    room = await group.read(await group.decide("pizza", "sushi", wait_for_people=True), "ana")
    assert [question.person for question in room.result.questions] == ["ana"]


async def test_a_recount_notifies_nobody_again() -> None:
    poll = await Poll.open(FILMS, expected=None, wait_for_people=True)

    async def list_notified() -> dict[str, int]:
        events = (await poll.group.view(poll.room, "ana"))._events
        notifications = derive_notifications(events, poll.group.world.clock.now()).notifications
        return {
            notification.person: notification.version
            for notification in notifications
            if notification.kind == "question"
        }

    before = await list_notified()
    await score(poll, "ana", Alien=0, Brazil=5)
    assert await list_notified() == {"ben": before["ben"], "cem": before["cem"]}


@pytest.mark.parametrize(("secret", "marked"), [(False, ["satay"]), (True, [])])
async def test_ballot_and_grid_mark_what_is_ruled_out_unless_the_count_is_secret(
    secret: bool, marked: list[str]
) -> None:
    poll = await Poll.open(FOOD, ana="I am allergic to peanuts.", secret=secret)
    await score(poll, "ben", pizza=3, satay=5)
    [section] = fill_ballot(await poll.group.get_history(poll.room), "cem")
    grid = (await poll.read("cem")).grid
    assert [row.option.label for row in section.rows if row.ruled_out] == marked
    assert [row.label for row in (grid.rows if grid else ()) if row.ruled_out] == marked


async def test_a_vetoed_motion_is_marked_but_no_vetoed_task() -> None:
    poll = await Poll.open(
        ask("Serve peanuts", kind="yes_no"), ask("lawn", kind="assignment"), ana="I am allergic to peanuts."
    )
    await poll.group.vote(poll.room, "ben", answers={"lawn": {"me": "no"}})
    sections = fill_ballot(await poll.group.get_history(poll.room), "ben")
    assert [section.issue for section in sections if section.rows[0].ruled_out] == ["Serve peanuts"]
    assert [row.issue for row in (await poll.read("cem")).grid.rows if row.ruled_out] == ["Serve peanuts"]
