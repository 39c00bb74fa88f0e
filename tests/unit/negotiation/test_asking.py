"""Whom a room asks for ratings, what an answer does, and how guesses are counted."""

from typing import Any

import pytest

from negotiation.ballots import build_ballot_paper
from negotiation.cards import parse_ratings, read_ratings
from negotiation.options.opinions import Opinions
from negotiation.outcomes.regret import list_useful_ratings, rests_on_disputed_veto
from negotiation.outcomes.winner import TallyInput, find_winner
from negotiation.rules.methods import build_matrix
from parley.errors import RequestError
from parley.issues.request import IssueRequest
from parley.profile.food import Allergy
from parley.rooms.ballots import Ballot, CountedBallot, IssueRatings, Rating
from parley.rooms.outcomes import Question
from parley.rooms.results import Pool
from parley.rooms.submissions import BallotAccepted, CloseRequested, IssuesReviewed, ProfileChanged
from serving.notifications.rules import derive_notifications
from tests.fakes.room_people import issue, make_config, make_options, veto
from tests.unit.privacy.group import Group, add_entry, list_ruled_out
from tests.unit.privacy.polls import Poll, ask

FOOD = ask("food", "pizza", "sushi", "satay")
FILMS = ask("film", "Alien", "Brazil", "Casablanca", "Dune", "Fargo")
DAYS = ask("day", "22 January 2020", "22 January 2031", "23 January 2031", kind="day")
UNKNOWN = Rating(option="", score=2.5, confidence=0.5, basis="unknown")
A, B = make_options("pick", "a", "b")


def state(*scores: float) -> list[Rating]:
    return [Rating(option="", score=score, confidence=1) for score in scores]


def guess(*scores: float, confidence: float = 0.58) -> list[Rating]:
    return [Rating(option="", score=score, confidence=confidence, basis="inferred") for score in scores]


def build_inputs(rows: list[list[Rating]], rule: str = "star") -> TallyInput:
    """Build a tally's input from rows that each have one person's ratings of A and B."""
    ballots = {}
    counted = []
    for number, (a, b) in enumerate(rows):
        person = f"p{number}"
        on_parts = IssueRatings(issue="pick", ratings=(a.replace(option="a"), b.replace(option="b")))
        ballots[person] = Ballot(person=person, ratings=(on_parts,))
        counted.append(CountedBallot(person=person, ratings=(a.replace(option=A.id), b.replace(option=B.id))))
    config = make_config(list(ballots), {"issues": [issue("pick", "a", "b")], "rule": rule})
    return TallyInput(config, Opinions(config.proposal, ballots), Pool(options=[A, B]), counted)


async def list_cards(poll: Poll) -> dict[str, Question]:
    asked = (await poll.group.get_history(poll.room)).list_open_questions()
    assert len({question.person for question in asked}) == len(asked)
    return {question.person: question for question in asked if question.kind == "rating"}


async def rate(poll: Poll, card: Question, **ratings: Any) -> None:
    await poll.submit(parse_ratings(await poll.group.get_history(poll.room), card, ratings))


def list_labels(card: Question) -> list[str]:
    return [part.label for part in card.parts]


@pytest.mark.parametrize(
    ("rows", "asked"),
    [
        pytest.param([guess(3, 2.4)] * 5, 5, id="few equal guesses"),
        pytest.param([guess(3, 2.4)] * 200, 200, id="many equal guesses"),
        pytest.param([guess(3, 2.4)] * 176 + [state(4, 2)] * 24, 0, id="a sample confirms them"),
        pytest.param([state(5, 3)] * 3 + [[UNKNOWN] * 2] * 2, 0, id="a stated majority"),
        pytest.param([state(5, 3), state(3, 5), [UNKNOWN] * 2], 1, id="a casting vote"),
        pytest.param([[*state(score), UNKNOWN] for score in (5, 5, 3, 0)], 4, id="an unrated rival"),
        pytest.param([[*state(4.8), UNKNOWN]] * 4, 0, id="everybody's favourite"),
        pytest.param([guess(3.5, 1.5, confidence=0.8)] * 99 + [state(0, 5)] * 24, 99, id="a sample refutes them"),
        pytest.param([state(3, 2.9)] * 9 + [state(0, 5)] * 8 + [[UNKNOWN] * 2] * 30, 30, id="a likely loser"),
    ],
)
def test_people_matter_only_if_errors_could_change_the_winner(rows: list[list[Rating]], asked: int) -> None:
    assert len({rating.person for rating in list_useful_ratings(build_inputs(rows), A)}) == asked


@pytest.mark.parametrize("rule", ["star", "approval", "plurality", "schulze", "borda"])
def test_two_ratings_outweigh_three_faint_guesses(rule: str) -> None:
    inputs = build_inputs([guess(3, 2.4)] * 3 + [state(2.6, 3)] * 2, rule)
    assert find_winner(inputs).winner == B


def test_silent_people_cannot_overturn_a_majority() -> None:
    inputs = build_inputs([state(4, 3), state(4, 3), state(0, 5)] + [[UNKNOWN] * 2] * 20)
    assert find_winner(inputs).winner == A


def test_hated_option_loses_to_an_unrated_one() -> None:
    assert find_winner(build_inputs([[*state(0.2), UNKNOWN], state(4.8, 4)])).winner == B


def test_ratings_move_a_guess_but_no_stated_view() -> None:
    inputs = build_inputs([guess(2, 2), state(1, 1)] + [state(5, 5)] * 5)
    guessed, stated, *_ = build_matrix([A.id], inputs.counted).scores[:, 0]
    assert (guessed > 3, stated) == (True, 1)


def test_a_majority_does_not_turn_a_confident_minority() -> None:
    inputs = build_inputs([guess(1, 4, confidence=0.85)] * 3 + [state(5, 0)] * 10)
    matrix = build_matrix(inputs.eligibility.ids, inputs.counted)
    assert sorted(matrix.pairwise.flat) == [0, 0, 3, 10]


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


@pytest.mark.parametrize(("doubts", "is_guess"), [(("e",), True), ((), False)])
def test_unsure_veto_of_the_favourite_makes_a_best_guess(doubts: tuple[str, ...], is_guess: bool) -> None:
    vetoed = Rating(option="", score=0, confidence=1, veto=veto("e"), unknown_limits=doubts)
    assert rests_on_disputed_veto(build_inputs([[UNKNOWN, vetoed], state(3, 5), state(3, 5)]), A) == is_guess


async def test_veto_of_an_idiom_is_asked_about_and_leaves_a_best_guess() -> None:
    views = ask("view", "Teachers are paid peanuts", "water")
    poll = await Poll.open(views, ana="I am allergic to peanuts. I love water.", expected=None)
    [asked] = (await poll.group.get_history(poll.room)).list_open_questions("ana")
    assert asked.disputed_evidence
    assert (await poll.read("ben")).result.best_guess


async def test_cards_leave_out_what_is_stated_vetoed_or_past() -> None:
    cards = await list_cards(
        await Poll.open(FOOD, ana="I like pizza. I am allergic to peanuts.", expected=None, wait_for_people=True)
    )
    assert (list_labels(cards["ana"]), list_labels(cards["ben"])) == (["sushi"], ["pizza", "sushi"])
    cards = await list_cards(await Poll.open(DAYS))
    assert list_labels(cards["ben"]) == ["22 January 2031", "23 January 2031"]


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
async def test_answering_ends_in_a_firm_result_and_repeats_no_row(issues: list[IssueRequest]) -> None:
    poll = await Poll.open(*issues, expected=None, wait_for_people=True)
    seen = set()
    while cards := await list_cards(poll):
        card = next(iter(cards.values()))
        rows = {(card.person, label) for label in list_labels(card)}
        assert 1 <= len(rows) <= 3
        assert seen.isdisjoint(rows)
        seen |= rows
        await rate(poll, card, **{label: 1 + sum(label.encode()) % 5 for label in list_labels(card)})
    result = (await poll.read("ana")).result
    assert seen
    assert result.winner
    assert not result.best_guess


async def test_best_guess_becomes_a_decision_and_an_outdated_card_still_counts() -> None:
    poll = await Poll.open(FOOD, ana="I like pizza.", expected=None, wait_for_people=True)
    assert (await poll.read("ben")).result.best_guess
    cards = await list_cards(poll)
    for person in ("ben", "cem"):
        await rate(poll, cards[person], **read_ratings(cards[person], "if need be, Yes, 0"))
    assert not await list_cards(poll)
    await rate(poll, cards["ana"], sushi="no")
    await poll.submit(CloseRequested())
    room = await poll.read("ana")
    assert room.record.headline == "Decided: sushi."
    assert [(row.yes, row.if_need_be, row.no) for row in room.grid.rows] == [(0, 2, 0), (2, 0, 1), (0, 0, 2)]


async def test_first_refusal_does_not_silence_the_others() -> None:
    poll = await Poll.open(FOOD, expected=None, wait_for_people=True)
    await rate(poll, (await list_cards(poll))["ana"], pizza="no", sushi="no", satay="no")
    assert list(await list_cards(poll)) == ["ben", "cem"]


async def test_rating_lifts_no_veto() -> None:
    poll = await Poll.open(FOOD)
    cards = await list_cards(poll)
    await add_entry(poll.group, "ana", Allergy(allergen="peanut"))
    await poll.submit(ProfileChanged(person="ana"))
    await rate(poll, cards["ben"], satay="yes")
    await rate(poll, cards["ana"], satay="yes")
    assert list_ruled_out(await poll.read("ben")) == ["satay"]


@pytest.mark.parametrize(("rating", "is_later", "is_asked"), [(5, False, False), (2, False, True), (5, True, True)])
async def test_yes_settles_only_the_doubts_on_its_card(rating: int, is_later: bool, is_asked: bool) -> None:
    poll = await Poll.open(ask("dinner", "zorblax", "quux"), ana="I am allergic to peanuts.")
    cards = await list_cards(poll)
    if is_later:
        await add_entry(poll.group, "ana", Allergy(allergen="sesame"))
        await poll.submit(ProfileChanged(person="ana"))
    await rate(poll, cards["ana"], zorblax=rating, quux=0)
    await rate(poll, cards["ben"], zorblax=5, quux=0)
    questions = (await poll.group.get_history(poll.room)).list_open_questions("ana")
    assert any(question.is_binding for question in questions) == is_asked


async def test_a_card_warns_that_a_public_no_may_reveal_a_limit() -> None:
    poll = await Poll.open(
        ask("dinner", "zorblax", "quux"), ana="I am allergic to peanuts.", expected=None, wait_for_people=True
    )
    cards = await list_cards(poll)
    warned = [person for person, card in cards.items() if "may guess at a limit" in card.text]
    assert warned == ["ana"]


async def test_no_to_a_row_that_quotes_a_limit_is_a_veto() -> None:
    poll = await Poll.open(
        ask("dinner", "zorblax", "quux"), ana="I am allergic to peanuts.", expected=None, wait_for_people=True
    )
    cards = await list_cards(poll)
    await rate(poll, cards["ana"], zorblax="no", quux="yes")
    for person in ("ben", "cem"):
        await rate(poll, cards[person], zorblax="yes", quux="no")
    assert "“No” also rules out" in cards["ana"].text
    assert "“No” also rules out" not in cards["ben"].text
    assert list_ruled_out(await poll.read("ben")) == ["zorblax"]


@pytest.mark.parametrize(
    ("later", "winner"),
    [({}, "hiking"), ({"hiking": 5}, "hiking"), ({"kayaking": 0}, "hiking"), ({"kayaking": 5}, "kayaking")],
)
async def test_cannot_is_a_veto_until_its_person_votes_for_the_option(later: dict[str, float], winner: str) -> None:
    poll = await Poll.open(ask("outing", "hiking", "kayaking"))
    cards = await list_cards(poll)
    await rate(poll, cards["ana"], **read_ratings(cards["ana"], "3, cannot"))
    if later:
        paper = build_ballot_paper(await poll.group.get_history(poll.room))
        await poll.submit(paper.parse_vote("ana", None, later))
    for person in ("ben", "cem"):
        await rate(poll, cards[person], hiking=3, kayaking=5)
    assert (await poll.read("ben")).winner == winner


async def test_cannot_does_not_keep_what_is_to_be_dropped() -> None:
    poll = await Poll.open(FOOD.replace(goal="give_up"))
    card = (await list_cards(poll))["ana"]
    with pytest.raises(RequestError, match="Dropping"):
        await rate(poll, card, **{card.parts[0].label: "cannot"})


async def test_rating_does_not_pass_to_an_option_that_replaced_its_own() -> None:
    poll = await Poll.open(FOOD)
    card = (await list_cards(poll))["ana"]
    [food] = (await poll.read("ana")).issues
    edited = food.with_candidates([food.candidates[0].replace(label="oysters"), *food.candidates[1:]])
    await poll.submit(IssuesReviewed(issues=(edited,)))
    await rate(poll, card, pizza="yes", sushi="yes")
    assert [row.label for row in (await poll.read("ana")).grid.rows if row.yes] == ["sushi"]


async def test_skipping_is_an_answer_and_closing_admits_to_guesses() -> None:
    poll = await Poll.open(FOOD, ana="I like pizza.")
    await poll.submit(BallotAccepted(person="ben", question=(await list_cards(poll))["ben"].id))
    assert (list(await list_cards(poll)), (await poll.read("ana")).progress.turnout.answered) == (["ana", "cem"], 1)
    await poll.submit(CloseRequested())
    assert ((await poll.read("ana")).record.headline, await list_cards(poll)) == ("Best guess: pizza.", {})


async def test_open_secret_poll_has_no_cards() -> None:
    assert await list_cards(await Poll.open(FOOD, ana="I like pizza.", secret=True)) == {}


async def test_only_its_person_sees_a_card() -> None:
    group = await Group.create(ana="I like pizza.", ben="")
    await group.allow_everything("ben")
    room = await group.read(await group.decide("pizza", "sushi", wait_for_people=True), "ana")
    assert [question.person for question in room.result.questions] == ["ana"]


async def test_changed_card_notifies_nobody_again() -> None:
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
    cards = await list_cards(poll)
    await rate(poll, cards["ana"], **read_ratings(cards["ana"], "no, no, yes"))
    assert (await list_cards(poll))["ben"].parts != cards["ben"].parts
    assert await list_notified() == {"ben": before["ben"], "cem": before["cem"]}


async def test_ratings_that_do_not_fit_the_card_are_refused() -> None:
    poll = await Poll.open(FOOD)
    card = (await list_cards(poll))["ana"]
    with pytest.raises(RequestError, match="not a valid answer"):
        read_ratings(card, "yes, no")
    with pytest.raises(RequestError, match="on this card"):
        await rate(poll, card, tapas="yes")
