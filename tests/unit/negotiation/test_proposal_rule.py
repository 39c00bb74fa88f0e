"""When the mediator's proposal wins, and what people's votes do to it. Twins and the mediator's LLM are scripted."""

from collections.abc import Sequence
from typing import Any

import pytest

from negotiation.ballots import build_ballot_form, fill_proposal
from negotiation.commands import CastVote
from negotiation.tally import Count, count_room
from parley.errors import RequestError
from parley.rooms.ballots import Ballot
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Result
from parley.rooms.submissions import IssuesReviewed, PassRequested, ProfileChanged, Removed
from tests.fakes.room_people import OPENED_AT, ScriptedTwin, issue, veto
from tests.unit.negotiation.outing import PROPOSAL, Outing

UNKNOWN = {"score": 2.5, "confidence": 0.5, "basis": "unknown"}
MONDAY = {"label": "Monday", "start": "2026-06-08T10:00:00Z", "end": "2026-06-08T12:00:00Z"}
FRIDAY = {"label": "Friday", "start": "2026-06-12T10:00:00Z", "end": "2026-06-12T12:00:00Z"}
PRICED = [{"id": "lake", "label": "Lake (€10)"}, {"id": "hill", "label": "Hill (€15)"}]
BUDGET = {"question": "Which? Our budget is €30.", "issues": [{"name": "place", "options": PRICED}]}
SET = issue("place", "lake", "hill").replace(kind="subset")


def propose(*parts: str | dict[str, Any], decision: str = "We do it with care.") -> dict[str, Any]:
    return {"proposal": [{"label": x} if isinstance(x, str) else x for x in parts], "decision": [decision]}


def set_rating(twin: ScriptedTwin, **fields: Any) -> None:
    """Change a twin's rating on any proposal."""

    async def cast_ballot(proposal: RoomQuestion, lines: Sequence[str] = ()) -> Ballot:
        ballot = await ScriptedTwin.cast_ballot(twin, proposal, lines)
        return ballot.replace(mediated=ballot.mediated and ballot.mediated.replace(**fields))

    twin.cast_ballot = cast_ballot


async def vote(room: Outing, person: str, **body: Any) -> Result:
    return await room.run(CastVote(person, **body).parse(await room.history()).submission)


async def count(room: Outing) -> Count:
    return count_room(await room.history(), OPENED_AT, room.config.proposal.participants)


def is_adopted(result: Result) -> bool:
    return bool(result.winner and result.winner.wording)


@pytest.mark.parametrize(
    ("scores", "failure"),
    [((3, 3, 3), ""), ((5, 4, 1), "do not prefer"), ((5, 5, 0), "do not prefer"), ((5, 2.9, 2.9), "Too few")],
)
async def test_it_needs_a_majority_and_a_higher_product(scores: tuple[float, ...], failure: str) -> None:
    room = Outing(PROPOSAL)
    for twin, score in zip(room.twins, scores, strict=True):
        twin.rates_proposal = score
    result = await room.run()
    assert (result.winner.label, result.is_firm) == ("lake" if failure else "Lido", True)
    assert failure in (await count(room)).mediated_failure


@pytest.mark.parametrize(
    ("terms", "parts", "failure"),
    [
        (BUDGET, [{"label": "Lido", "price": 31, "currency": "EUR"}], "exceeds the budget"),
        (BUDGET, [{"label": "Lido", "price": 20, "currency": "GBP"}], "needs a price"),
        (BUDGET, ["Lido"], "needs a price"),
        (BUDGET, [{"label": "Lido", "price": 30, "currency": "EUR"}], ""),
        ({"issues": [SET.replace(seats=1)]}, ["Lido", "hill"], "exactly 1"),
        ({"issues": [], "question": "When do we meet in July?"}, [MONDAY], "within the time"),
        ({}, [MONDAY | {"start": "2026-05-04T10:00:00Z", "end": "2026-05-04T12:00:00Z"}], "has passed"),
    ],
)
async def test_it_keeps_the_terms_of_the_question(terms: dict[str, Any], parts: list[Any], failure: str) -> None:
    room = Outing(propose(*parts), **terms)
    assert is_adopted(await room.run()) == (not failure)
    assert failure in str(room.read)


async def test_a_new_option_takes_the_time_of_the_occasion() -> None:
    room = Outing(PROPOSAL, question="Where do we go on 12 June at 3pm?")
    [lido] = (await room.run()).winner.choices[0].candidates
    assert (lido.label, lido.start.day, lido.start.hour) == ("Lido", 12, 15)


@pytest.mark.parametrize(("hours", "wins"), [(8, True), (5, False)])
async def test_its_tasks_get_dates_within_the_limits(hours: int, wins: bool) -> None:
    twins = [ScriptedTwin(person, {person: 1}, rates_proposal=4) for person in ("ana", "ben", "cara")]
    tasks = [{"name": "dig", "hours": 4}, {"name": "plant", "hours": 4, "after": ["dig"]}]
    terms = {"issues": tasks, "period": {"start": "2026-06-08", "end": "2026-06-12"}, "hours": {"ben": hours}}
    result = await Outing(propose(*({"issue": x["name"], "label": "Ben"} for x in tasks)), twins=twins, **terms).run()
    assert (is_adopted(result), [choice.dates.start.day for choice in result.winner.choices]) == (wins, [8, 11])


async def test_the_items_of_a_set_follow_it() -> None:
    result = await Outing(propose("Lido", "hill"), issues=[SET]).run()
    assert {member.label: member.status for member in result.members} == {"Lido": "in", "hill": "in", "lake": "out"}


async def test_it_lapses_with_a_listed_part() -> None:
    room = Outing(propose("lake"), {"decision": ["The hill."]}, wait_for_people=True)
    assert is_adopted(await room.run())
    [place] = room.config.proposal.issues
    result = await room.run(IssuesReviewed(issues=[place.with_candidates(place.candidates[1:])]))
    assert (result.winner.label, fill_proposal(await room.history(), "ana")) == ("hill", None)


async def test_people_answer_it_as_a_whole_and_not_its_new_parts() -> None:
    room = Outing(PROPOSAL, wait_for_people=True)
    await room.run()
    assert (await vote(room, "ana", proposal="no")).winner.label == "lake"
    history = await room.history()
    assert [candidate.label for candidate in build_ballot_form(history, "ana").issues[0].candidates] == ["lake", "hill"]
    assert fill_proposal(history, "ana").answer == "no"
    assert is_adopted(await vote(room, "ana", option="Lido"))
    with pytest.raises(RequestError, match="not on the ballot"):
        await vote(room, "ben", proposal="yes", proposal_id="an-earlier-one")


@pytest.mark.parametrize(
    ("body", "score"),
    [
        ({"scores": {"hill": 1}}, 4),
        ({"scores": {"lake": 1}}, 1),
        ({"option": "hill"}, 2.5),
        ({"scores": {"lake": 0}, "proposal": "yes"}, 5),
    ],
)
async def test_a_vote_on_it_overrides_votes_on_its_parts_and_those_the_twin(body: dict[str, Any], score: float) -> None:
    room = Outing(propose("lake"), wait_for_people=True)
    proposal = (await room.run()).winner
    await vote(room, "cara", **body)
    assert (await count(room)).counted["cara"].find_rating(proposal.id).score == score


@pytest.mark.parametrize("is_removed", [False, True])
async def test_a_cannot_outlasts_another_vote_removal_and_rewording(is_removed: bool) -> None:
    room = Outing(PROPOSAL, propose("lido", decision="The lido, after all."), wait_for_people=True)
    await room.run()
    await vote(room, "cara", proposal="cannot")
    await vote(room, "cara", scores={"hill": 4})
    await vote(room, "ben", scores={"lake": 1})
    assert not is_adopted(await room.run(*[Removed(person="cara")] * is_removed, PassRequested()))
    assert "not possible for everybody" in str(room.read[-1])


async def test_after_a_cannot_other_conditions_need_a_yes() -> None:
    room = Outing(propose("lake"), propose("lake", decision="The lake, in the shade."), wait_for_people=True)
    await room.run()
    assert not is_adopted(await vote(room, "cara", proposal="cannot"))
    result = await room.run(PassRequested())
    assert (is_adopted(result), result.provisional) == (True, True)
    assert (await room.run(room.paper.parse_answer(result.questions[0], "yes"))).is_firm


@pytest.mark.parametrize("is_removed", [False, True])
@pytest.mark.parametrize(("start", "wins"), [("11", False), ("12", True)])
async def test_a_no_to_a_time_holds_against_one_that_overlaps(start: str, wins: bool, is_removed: bool) -> None:
    later = {"label": "A little later", "start": f"2026-06-08T{start}:00:00Z", "end": "2026-06-08T13:00:00Z"}
    room = Outing(propose(later), issues=[{"name": "when", "options": [MONDAY, FRIDAY]}], wait_for_people=True)
    await room.submit(room.paper.parse_vote("cara", None, {"Monday": 0, "Friday": 0}))
    [when] = room.config.proposal.issues
    edit = IssuesReviewed(issues=[when.with_candidates(when.candidates[1:])])
    assert is_adopted(await room.run(*[edit] * is_removed)) == wins


@pytest.mark.parametrize(("answer", "wins"), [("yes", True), ("no", False)])
async def test_a_doubt_about_its_wording_is_not_settled_by_a_yes_to_a_part(answer: str, wins: bool) -> None:
    room = Outing(propose("lake"), wait_for_people=True)
    set_rating(room.ana, unknown_limits=["no-lake"])
    room.ana.unchecked = frozenset(["lake"])
    await room.run()
    result = await vote(room, "ana", scores={"lake": 5})
    [question] = result.questions
    assert result.provisional
    assert question.text.startswith("Is the mediator's proposal possible for you?")
    result = await room.run(room.paper.parse_answer(question, answer))
    assert (is_adopted(result), result.is_firm) == (wins, True)


async def test_a_yes_does_not_cover_a_later_veto_and_is_not_preselected() -> None:
    room = Outing(PROPOSAL, wait_for_people=True)
    await room.run()
    await vote(room, "ana", proposal="yes")
    set_rating(room.ana, veto=veto("chlorine"), score=0)
    result = await room.run(ProfileChanged(person="ana"))
    assert (is_adopted(result), fill_proposal(await room.history(), "ana").answer) == (False, None)
    assert is_adopted(await room.run(room.paper.parse_answer(result.questions[0], "yes")))


@pytest.mark.parametrize(
    ("rating", "outcome"), [({}, "decided"), ({"score": 1}, "none_acceptable"), (UNKNOWN, "no_opinion")]
)
async def test_an_open_question_has_only_the_proposal(rating: dict[str, Any], outcome: str) -> None:
    room = Outing(PROPOSAL, issues=[issue("place")])
    for twin in room.twins:
        set_rating(twin, **rating)
    assert (await room.run()).outcome == outcome


async def test_an_open_question_is_incomplete_if_the_llm_fails() -> None:
    assert (await Outing({"decision": []}, issues=[issue("place")]).run()).outcome == "incomplete"


async def test_the_mediator_learns_what_is_ruled_out_but_not_who_refuses_a_task() -> None:
    options = [*PRICED, {"label": "Spa (€90)"}]
    room = Outing(
        **BUDGET | {"issues": [{"name": "place", "options": options}, {"name": "drive", "kind": "assignment"}]}
    )
    room.cara.rules_out = frozenset(["hill", "cara"])
    await room.run()
    assert (await count(room)).ruled_out == ["Hill (€15)", "Spa (€90)"]
