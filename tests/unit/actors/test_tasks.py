"""Who should do it, where the planner wrote each way to give a task away as an option."""

import pytest

from actors.voting.positions import take_position
from actors.voting.stance import take_stances
from parley.ballots import NO_OPINION, Choice, make_option
from parley.preferences import KnownPreference
from tests.unit.actors.cards import card, issue, nothing_is_near, proposal, said


def scores(known: list[KnownPreference], tasks: list[str], *ways: str, other: str = "Ben") -> list[float]:
    """Ana's. A way has a letter for each task: "a" where she does it."""
    issues = [issue(f"job {at}", f"Ana {task}", f"{other} {task}") for at, task in enumerate(tasks)]
    asked = proposal("Who does what?", *issues).model_copy(update={"participants": ("ana", "ben")})
    picks = (
        (Choice(issue=x.name, candidates=(x.candidates[who != "a"],)) for x, who in zip(issues, way, strict=True))
        for way in ways
    )
    return [each.score for each in take_stances(card(*known), list(map(make_option, picks)), asked, nothing_is_near)]


@pytest.mark.parametrize("other", ["Ben", "Bén"])
def test_who_says_that_they_do_not_do_it_is_not_put_forward(other: str) -> None:
    own, others = scores([said("fact", "don't drive at all", 0)], ["drives the van"], "a", "b", other=other)
    assert own < NO_OPINION < others


def test_to_be_learning_it_counts_less_than_to_know_it() -> None:
    [learning], [knowing] = (
        scores([said(kind, "budgets", 1)], ["does the budget"], "a") for kind in ("interest", "skill")
    )
    assert learning - NO_OPINION < (knowing - NO_OPINION) / 2


def test_nobody_wants_more_than_their_share() -> None:
    both, one = scores([], ["bakes", "films"], "aa", "ab")
    assert both < one


@pytest.mark.parametrize(("cosines", "favoured"), [((0.3, 0.1), [True, False]), ((0.3, 0.27), [False, False])])
def test_a_trade_is_for_the_task_that_it_is_plainly_nearest_to(
    cosines: tuple[float, float], favoured: list[bool]
) -> None:
    near = dict(zip(("wires the sockets", "paints the hall"), cosines, strict=True))
    asked = proposal("Who does what?", *(issue(f"job {at}", f"Ana {x}", f"Ben {x}") for at, x in enumerate(near)))
    asked = asked.model_copy(update={"participants": ("ana", "ben")})
    judged = take_position(card(said("fact", "an electrician", 0)), asked, lambda _, task: near.get(task, 0.0)).stances
    assert [each.stances[0].score > NO_OPINION for each in judged] == favoured
