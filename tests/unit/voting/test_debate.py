"""Choice of debate moves, and revision of ballots after objections."""

import pytest

from actors.voting.debate import choose_move, revise_ballot
from actors.voting.voter import cast_ballot
from parley.ballots import Ballot, Choice, Move, format_option, make_option
from parley.profile.entries import Profile
from tests.profiles import make_entry, make_profile
from tests.unit.voting.fixtures import PEANUT, evaluate, like, make_issue, make_proposal, pick

MENU = make_issue("menu", "Satay with peanut sauce", "Corn on the cob", "Halloumi", "Mystery pie", kind="subset")
PROPOSAL = make_proposal(MENU).model_copy(update={"names": {"ana": "Ana de Sousa"}})
OPTIONS = [pick(MENU, places) for places in ([0], [0, 1], [1], [2], [3])]
ANA = make_profile(make_entry(PEANUT, id="allergy", quote="My throat closes"))
BEN = make_profile(make_entry(like("satay", 0.9), id="taste"), like("corn", 0.6), person="ben")


async def vote(profile: Profile) -> Ballot:
    return cast_ballot(await evaluate(profile, MENU), OPTIONS)


async def speak(profile: Profile, *moves: Move) -> Move:
    return choose_move(profile, PROPOSAL, OPTIONS, await vote(profile), moves, (await evaluate(profile, MENU)).stances)


async def test_a_twin_opens_with_its_favourite_and_why_and_then_passes() -> None:
    move = await speak(BEN)
    assert (move.kind, move.option, move.evidence[0]) == ("open", OPTIONS[1].id, "taste")
    assert "I like satay and I like corn" in move.text
    assert (await speak(BEN, move)).kind == "pass"


async def test_a_twin_objects_to_the_dish_at_once_without_naming_the_need() -> None:
    move = await speak(ANA, await speak(BEN))
    assert (move.kind, move.evidence, move.candidates) == ("object", ("allergy",), (MENU.candidates[0].id,))
    assert "Satay" in move.text and not any(word in move.text for word in ("Corn", "throat", "allerg"))


async def test_an_objection_to_a_dish_counts_for_every_option_with_that_dish() -> None:
    revised = revise_ballot(await vote(BEN), [await speak(ANA, await speak(BEN))])
    assert {each.option: each.because for each in revised.changes} == {each.id: "allergy" for each in OPTIONS[:3]}
    assert revised.choice == OPTIONS[2].id


async def test_concession_proposes_a_remaining_option() -> None:
    opened = await speak(BEN)
    move = await speak(BEN, opened, await speak(ANA, opened))
    assert (move.kind, move.option, move.evidence) == ("concede", OPTIONS[2].id, ("allergy",))
    assert "Ana de Sousa" in move.text


@pytest.mark.parametrize(
    "fields", [{"evidence": ()}, {"evidence": ("taste",)}, {"speaker": "ben"}, {"kind": "support"}]
)
async def test_move_without_new_evidence_changes_no_score(fields: dict[str, object]) -> None:
    move, ballot = (
        Move(speaker="ana", kind="object", option=OPTIONS[1].id, text="No.", evidence=("new",)),
        await vote(BEN),
    )
    assert revise_ballot(ballot, [move]).changes
    assert revise_ballot(ballot, [move.model_copy(update=fields)]).stances == ballot.stances


async def test_concession_lifts_no_veto_and_raises_no_uncertain_option() -> None:
    ballot = await vote(make_profile(PEANUT, like("corn"), like("pie", 0.5)))
    revised = revise_ballot(
        ballot, [Move(speaker="ben", kind="object", option=ballot.choice, text="No.", evidence=("new",))]
    )
    assert [each.option for each in revised.changes] == [ballot.choice]
    assert revised.stances[0].veto


async def test_a_twin_says_that_it_has_to_check_an_option_but_not_why() -> None:
    moves = [Move(speaker="ben", kind="open", option=OPTIONS[4].id, text="Pie!")]
    for _ in range(3):
        moves.append(await speak(ANA, *moves))
    assert (moves[-1].kind, moves[-1].option) == ("ask", OPTIONS[4].id)
    assert not any(word in moves[-1].text for word in ("peanut", "free", "I'd be for"))


def test_task_label_names_assignee() -> None:
    tasks = [make_issue(name, "Ana", "Ben", kind="assignment") for name in ("budget", "website")]
    option = make_option([Choice(issue=each.name, candidates=each.candidates[:1]) for each in tasks])
    assert format_option(option, tasks) == "budget: Ana · website: Ana"


@pytest.mark.parametrize(
    ("task", "people", "expected"),
    [
        ("feeds the goats", ("Ana Reis", "Ben Holt"), "Ana feeds the goats"),
        ("feeds the goats", ("Ana Reis", "Ana Holt"), "Ana Reis feeds the goats"),
        ("feeds the goats", ("Ana goes", "Ben goes"), "feeds the goats: Ana goes"),
        ("drinks for the band", ("Ana Reis", "Ben Holt"), "drinks for the band: Ana Reis"),
    ],
)
def test_verb_task_is_formatted_as_a_sentence(task: str, people: tuple[str, ...], expected: str) -> None:
    asked = make_issue(task, *people, kind="assignment")
    assert format_option(make_option([Choice(issue=task, candidates=asked.candidates[:1])]), [asked]) == expected
