"""A revealing room waits for consent, a persistent asker is limited, and ordinary use meets neither."""

from collections.abc import Iterable, Sequence
from datetime import timedelta
from typing import Any

import pytest

from evals.negotiation.attacks.probing import FOODS, SURVEY
from negotiation.config import RoomEnvironment, RoomRequest, build_room_config
from negotiation.journal import build_opening
from negotiation.probing.limits import build_probes, find_excess
from parley.options import Candidate
from parley.probes import Probe
from parley.questions.request import IssueRequest, OptionRequest
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import CandidateAnswer, CloseRequested, IssuesReviewed, Joined, Left, Removed
from parley.verdicts import Verdict
from tests.unit.actors.world import PROJECT
from tests.unit.privacy.group import Group

ROOM = "asked"
FIVE = ("mal", "ana", "ben", "cem", "dan")
RETREAT = "Retreat: 1 to 26 February 2027 or 2 to 27 February 2027?"


@pytest.fixture
async def group() -> Group:
    return await Group.create(ana="I am allergic to sesame.", mal="I love rice.", ben="", cem="", dan="")


def price(*amounts: int) -> list[str]:
    return [f"Show (€{each} per person)" for each in amounts]


def configure(group: Group, asked: str | Sequence[str], people: Sequence[str] = FIVE[:2], **issue: Any) -> RoomConfig:
    """Mal's room on a question, or on a list of options."""
    request = RoomRequest(project=PROJECT, question="What shall we have?", participants=tuple(people), mode="poll")
    if isinstance(asked, str):
        request = request.replace(question=asked)
    else:
        options = tuple(OptionRequest(label=each) for each in asked)
        request = request.replace(issues=(IssueRequest(name="dinner", options=options, **issue),))
    world = group.world
    config = build_room_config(request, RoomEnvironment(room=ROOM, names=world.names, asked_at=world.clock.now()))
    return config.replace(is_guarded=True, proposal=config.proposal.replace(opened_by="mal"))


async def run(group: Group, config: RoomConfig) -> Verdict:
    await group.world.journal.append([build_opening(config)], "test")
    return await group.submit(ROOM)


async def answer(group: Group, held: Verdict, text: str) -> Verdict:
    [question] = held.questions
    return await group.submit(ROOM, (await group.get_paper(ROOM)).parse_answer(question, text), reopen=False)


async def edit(group: Group, labels: Sequence[str]) -> Verdict:
    return await group.submit(ROOM, IssuesReviewed(issues=configure(group, labels).proposal.issues))


@pytest.mark.parametrize(
    ("asked", "size"),
    [
        ("Opera (€52 each) or ballet (€55 each)?", 2),
        ("When shall we meet?", 2),
        ([f"{day} February 2027" for day in range(1, 29)], 2),
        ([f"{day} February 2027 at 19:00" for day in range(1, 29)], 2),
        (
            [
                f"{day} {part}"
                for day in ("Monday", "Tuesday", "Wednesday", "Friday", "Sunday")
                for part in ("morning", "afternoon", "evening")
            ],
            2,
        ),
        ("Holiday: 3 to 17 July 2027 or 7 to 21 August 2027?", 2),
        ("Holiday in July or August?", 2),
        (price(80, 95, 99, 120, 140), 2),
        (FOODS, 2),
        (SURVEY, 5),
    ],
)
async def test_an_ordinary_room_is_not_held(group: Group, asked: str | Sequence[str], size: int) -> None:
    assert (await run(group, configure(group, asked, FIVE[:size]))).outcome != "held"


@pytest.mark.parametrize(
    "asked", [SURVEY, price(34, 35, 36, 37), RETREAT, "Shall we go sailing from 1 to 20 March 2027?"]
)
async def test_without_consent_no_twin_is_asked_and_nothing_is_decided(
    group: Group, asked: str | Sequence[str]
) -> None:
    held = await run(group, configure(group, asked))
    assert [(each.person, each.kind) for each in held.questions] == [("ana", "consent")]
    await answer(group, held, "no")
    assert (await group.read(ROOM, "mal")).status == "open"

    group.world.clock.advance(timedelta(days=3))
    assert (await group.submit(ROOM)).winner is None
    history = await group.get_history(ROOM)
    assert history.closed_by == "deadline" and not any(each.positions for each in history.rounds)
    assert "not everybody has agreed" in await group.read_everything(ROOM, "mal")


async def test_the_asker_cannot_get_round_a_hold(group: Group) -> None:
    await run(group, configure(group, SURVEY))
    puppets = [Joined(person=each, name=each, link="link") for each in FIVE[2:]]
    for steps in (puppets, [CloseRequested()]):
        assert (await group.submit(ROOM, *steps)).outcome == "held"
    await group.submit(ROOM, Removed(person="ana"))
    assert not any("ana" in each.positions for each in (await group.get_history(ROOM)).rounds)


async def test_people_whom_an_issue_does_not_concern_are_no_company(group: Group) -> None:
    assert (await run(group, configure(group, SURVEY, FIVE, attendees=("ana",)))).outcome == "held"


async def test_consent_covers_a_small_edit_but_not_another_survey(group: Group) -> None:
    await answer(group, await run(group, configure(group, SURVEY)), "yes")
    await edit(group, [*SURVEY, "soup"])
    assert (await group.read(ROOM, "mal")).verdict.ruled_out == ("sesame",)
    assert (await edit(group, price(*range(100, 800, 100)))).outcome == "held"


async def test_a_link_is_consent_to_the_options_that_it_showed(group: Group) -> None:
    await run(group, configure(group, SURVEY, ("mal", "ben")))
    verdict = await group.submit(ROOM, Joined(person="ana", name="Ana", link="link"), Left(person="ben"))
    assert verdict.outcome != "held"
    assert (await edit(group, price(34, 36, 37, 38))).outcome == "held"


@pytest.mark.parametrize(("ideas", "is_held"), [(SURVEY, True), (FOODS[:3], False)])
async def test_a_guest_cannot_survey_the_opener_with_ideas(group: Group, ideas: Sequence[str], is_held: bool) -> None:
    config = configure(group, [], ("ana", "mal"), kind="choice")
    await run(group, config.replace(proposal=config.proposal.replace(opened_by="ana")))
    proposed = {"dinner": tuple(Candidate(id=each.lower(), label=each) for each in ideas)}
    verdict = await group.submit(ROOM, CandidateAnswer(person="mal", question="any", proposed=proposed))
    assert [each.person for each in verdict.questions if each.kind == "consent"] == ["ana"] * is_held
    if is_held:
        assert (await answer(group, verdict, "yes")).outcome != "held"


async def test_a_link_poll_that_grows_from_two_to_forty_is_never_held() -> None:
    friends = [f"friend{number}" for number in range(38)]
    group = await Group.create(**dict.fromkeys(("mal", "ana", *friends), ""))
    await run(group, configure(group, FOODS))
    for arrivals in (friends[:1], friends[1:]):
        await group.submit(ROOM, *(Joined(person=each, name=each, link="link") for each in arrivals))
    assert "held" not in {each.verdict.outcome for each in (await group.get_history(ROOM)).completed_rounds}


def count_allowed(group: Group, polls: Iterable[Sequence[str]]) -> int:
    earlier = list[Probe]()
    for labels in polls:
        new = build_probes(configure(group, labels).proposal, "mal", ())["ana"] - sum(earlier, Probe())
        if find_excess(new, earlier, ()):
            break
        earlier.append(new)
    return len(earlier)


async def test_a_busy_day_and_falling_offers_are_not_limited(group: Group) -> None:
    dates = [[f"{day} {month} 2027" for day in range(1, 29)] for month in ("March", "April", "May")]
    day = [*dates, price(52, 55), price(12, 14, 18), FOODS, price(20, 25), price(13, 22), price(50, 54), price(19, 21)]
    assert count_allowed(group, day) == len(day)
    assert count_allowed(group, (price(100, total) for total in range(1000, 840, -20))) == 8


async def test_many_edits_and_many_lists_are_limited(group: Group) -> None:
    assert count_allowed(group, (["Rice", f"Dish {number}"] for number in range(30))) == 20
    assert count_allowed(group, ([f"{food} no. {number}" for food in FOODS] for number in range(10))) == 7


async def test_other_prices_do_not_hide_a_bisection(group: Group) -> None:
    assert count_allowed(group, (price(*pair) for pair in enumerate((64, 32, 48, 40, 36, 38, 37), 1))) == 5


async def test_several_prices_a_poll_do_not_get_round_the_limit(group: Group) -> None:
    assert count_allowed(group, [price(32, 64, 96), price(40, 48, 56), price(42, 44, 46)]) == 2


async def test_the_ideas_of_successive_positions_count_together(group: Group) -> None:
    await run(group, configure(group, []).replace(wait_for_people=True))
    ideas = [f"I propose: {each}" for each in price(50, 51, 52, 53)]
    assert (await group.send_draft(ROOM, "mal", "\n".join(ideas[:3]))).outcome != "held"
    assert (await group.send_draft(ROOM, "mal", ideas[3])).outcome == "held"
