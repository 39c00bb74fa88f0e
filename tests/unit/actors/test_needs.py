"""A need is held against what it is about, and against nothing else; like wishes are proposed as one."""

import pytest

from actors.voting.positions import open_candidates, take_position
from negotiation.framing.issues import Asked, read_issues
from tests.unit.actors.cards import NOW, card, issue, nothing_is_near, proposal, said

WORKSHOP = "Which workshop? Pottery (indoors, €40, 3 hours), Climbing (outdoors, from €55, 5 hours)"
HOLIDAY = "Where do we go on holiday: Crete (flight 5 hours, €600) or Tyrol (7 hours by car, many stairs, €900)?"
WEEKS = "Which week do we take, 4-11 July (€620) or 15-22 August (€780)?"


@pytest.mark.parametrize(
    ("need", "polarity", "quote", "question", "troubled"),
    [
        ("more than 15 euros", -1, "I won't spend more than 15 euros on lunch.", HOLIDAY, ""),
        ("more than 50 euros", -1, "No more than 50 euros for a team event.", WORKSHOP, "climbing"),
        ("more than 50 euros", -1, "My rent went up, so 50 euros at most.", WORKSHOP, "climbing"),
        ("more than 700 euros", -1, "700 euros at most for a holiday.", WEEKS, "2026-08-15"),
        ("flights longer than 4 hours", -1, "", HOLIDAY, "crete"),
        ("flights longer than 4 hours", -1, "", WORKSHOP, ""),
        ("dark mode", 1, "", HOLIDAY, ""),
        ("indoors", 1, "", WORKSHOP, "climbing"),
        ("step-free access", 1, "", HOLIDAY, "crete? tyrol"),
    ],
)
def test_a_need_troubles_only_what_it_is_about(
    need: str, polarity: int, quote: str, question: str, troubled: str
) -> None:
    asked = proposal(question, *read_issues(Asked(question=question, asked_at=NOW)))
    [judged] = take_position(card(said("dealbreaker", need, polarity, quote=quote)), asked, nothing_is_near).stances
    assert [each.option + "?" * (not each.veto) for each in judged.stances if each.score < 2.5] == troubled.split()


@pytest.mark.parametrize(
    ("wishes", "things"), [(("grilled aubergines", "eggplant"), 1), (("potato salad", "salad"), 2)]
)
def test_like_wishes_are_one_candidate(wishes: tuple[str, ...], things: int) -> None:
    asked = proposal("What do we eat?", issue("menu", kind="subset"))
    proposed = [open_candidates(card(said("like", wish, 1)), asked, nothing_is_near)["menu"][0] for wish in wishes]
    assert len({each.id for each in proposed}) == things
