"""Template and LLM wording of debate moves."""

from collections.abc import Sequence

import pytest

from actors.voting.phrasing import MoveBuilder, _phrase_reasons
from parley.ballots import Ballot, Candidate, Issue, IssueKind, Option, Stance, make_option
from tests.profiles import make_profile
from tests.unit.voting.fixtures import make_issue, make_proposal, pick


def word_support(issues: Sequence[Issue], options: Sequence[Option]) -> str:
    stance = Stance(option=options[-1].id, score=4, confidence=1)
    builder = MoveBuilder(
        make_profile(), make_proposal(*issues), options, Ballot(person="ana", round="sealed", stances=(stance,))
    )
    return builder.build_support(stance).text


def test_long_set_is_named_by_its_difference() -> None:
    menu = make_issue("menu", "Rice", "Bread", "Salad", "Fruit", "Satay", kind="subset")
    assert "our list plus satay" in word_support([menu], [pick(menu, range(size)) for size in (4, 5)]).lower()


def test_a_long_split_is_named_by_the_speakers_share() -> None:
    tasks = [
        make_issue(f"paint wall {number} of the old boathouse", "Ben", "Ana", kind="assignment") for number in range(8)
    ]
    split = make_option(pick(task, [number == 7]).choices[0] for number, task in enumerate(tasks))
    assert "(my share: paint wall 7 of the old boathouse)" in word_support(tasks, [split])


@pytest.mark.parametrize(("score", "words"), [(4, "I'm free then and I like pizza"), (2, "")])
def test_reasons_are_given_only_for_an_option_that_is_liked(score: float, words: str) -> None:
    assert (
        _phrase_reasons(Stance(option="o", score=score, confidence=1, reasons=("is free then", "likes pizza"))) == words
    )


@pytest.mark.parametrize(("label", "spoken"), [("Ben does the dishes", "Ben does the dishes"), ("Ben", "Dishes: Ben")])
def test_a_task_is_named_once(label: str, spoken: str) -> None:
    task = Issue(name="Dishes", kind=IssueKind.ASSIGNMENT, candidates=(Candidate(id="ben", label=label),))
    text = word_support([task], [pick(task, [0])])
    assert spoken in text and text.lower().count("dishes") == 1
