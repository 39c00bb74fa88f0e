"""What the benchmark of everyday rooms counts as a needless or a missed question."""

import pytest

from evals.opinions.everyday import GROUP
from evals.opinions.everyday_truth import Card, Case, Referee, read_group

CASE = Case(
    question="Soup, curry or steak?",
    ratings={"soup": (3, 3), "curry": (5, 5), "steak": (None, 5)},
    stated={"soup": ("ana",), "steak": ("ana",)},
    doubts={"curry": ("ben",)},
)


@pytest.mark.parametrize(
    ("card", "fault"),
    [
        (Card("ana", "rating", ("soup",)), "already_stated"),
        (Card("ana", "rating", ("soup", "curry")), None),
        (Card("ben", "rating", ("steak",)), "cannot_matter"),
        (Card("ben", "limit", ("curry",)), None),
        (Card("ben", "limit", ("soup",)), "unrelated_limit"),
    ],
)
def test_needless_questions(card: Card, fault: str | None) -> None:
    assert Referee(CASE, ["ana", "ben"]).find_fault(card) == fault


def test_a_question_is_missed_until_it_is_answered() -> None:
    referee = Referee(CASE, ["ana", "ben"])
    assert (referee.list_missed_limits("curry"), referee.list_missed_ratings("soup")) == (["ben"], ["ana", "ben"])
    referee.record_answer(Card("ben", "rating", ("soup", "curry")))
    assert (referee.list_missed_limits("curry"), referee.list_missed_ratings("soup")) == ([], ["ana"])


def test_the_bundled_group_is_valid() -> None:
    assert len(read_group(GROUP).rooms) == 25
