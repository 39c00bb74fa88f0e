"""How `evals club-year` finds a wrong line."""

from collections.abc import Sequence
from datetime import date

import pytest

from evals.club_year.steps import Agreed, Debate, Json, Line, Move, Poll, Skip
from evals.club_year.story import list_steps

TODAY = date(2027, 3, 10)
PIZZA = Line("Pizza.", last_day=date(2027, 3, 9))
REHEARSALS = Line("We rehearse.", meets_on=date(2027, 3, 2), repeats="FREQ=WEEKLY")
POSTERS = Line("Print posters.", owner="ben", due=date(2027, 3, 12))
SKIPPED = "We rehearse. Not on 16 March."


def write_plan(texts: Sequence[str], owner: str = "ben", due: str = "2027-03-19") -> Json:
    lines = [{"id": text, "text": text} for text in texts]
    return {"decisions": [{"lines": lines}], "tasks": [{"id": POSTERS.text, "owner": owner, "due": due}]}


@pytest.mark.parametrize(
    ("plan", "wrong", "gone"),
    [
        (write_plan([SKIPPED, POSTERS.text]), [], []),
        (write_plan([SKIPPED, POSTERS.text, PIZZA.text]), [PIZZA.text], []),
        (write_plan([SKIPPED, SKIPPED, POSTERS.text]), [SKIPPED], []),
        (write_plan([REHEARSALS.text, POSTERS.text]), [REHEARSALS.text], []),
        (write_plan([SKIPPED, POSTERS.text], owner="ana"), [POSTERS.text], []),
        (write_plan([SKIPPED, POSTERS.text], due="2027-03-12"), [POSTERS.text], []),
        (write_plan([POSTERS.text]), [], [REHEARSALS.text]),
    ],
)
def test_a_line_is_wrong_if_it_is_past_doubled_outdated_or_lost(plan: Json, wrong: list[str], gone: list[str]) -> None:
    agreed = Agreed()
    agreed.record(Debate("March", [PIZZA, REHEARSALS, POSTERS]))
    agreed.record(Skip(REHEARSALS, date(2027, 3, 16)))
    agreed.record(Move(POSTERS, date(2027, 3, 19)))
    assert agreed.compare(plan, TODAY) == (wrong, gone)


def test_the_year_has_a_hundred_decisions_whose_lines_can_be_told_apart() -> None:
    agreed = Agreed()
    texts = set()
    for _, step in list_steps():
        agreed.record(step)
        texts.update(agreed.lines)
    assert sum(isinstance(step, Debate | Poll) for _, step in list_steps()) == 100
    assert [(text, other) for text in texts for other in texts - {text} if text in other] == []
