"""Who is coming: own answers, twins' estimates, bookings and what a head count reveals."""

from collections import defaultdict
from itertools import product
from typing import Any

import pytest

from negotiation.results.head_count import round_head_count
from parley.errors import RequestError
from parley.rooms.submissions import CloseRequested, ProfileChanged
from tests.unit.privacy.group import Group

BUSY, KEEN, FREE = "I am never free on Fridays.", "I love karaoke.", "I am never free on Mondays."


async def invite(group: Group, more: str = "", **terms: Any) -> str:
    return await group.decide(question=f"Who is coming to karaoke on Friday 6 pm? {more}", issues=(), **terms)


async def reply(group: Group, room: str, **replies: str) -> None:
    for person, answer in replies.items():
        await group.vote(room, person, option=answer)


async def test_a_majority_of_noes_vetoes_nothing_and_only_a_yes_is_booked() -> None:
    group = await Group.create(ana="", ben=BUSY, cy="", di="", ed="", flo=KEEN)
    room = await invite(group)
    await reply(group, room, ana="yes", ben="no", cy="no", di="no", ed="maybe")
    assert (await group.read(room, "ana")).headline == "1 of 6 said yes. Waiting for 1 more person."
    await group.submit(room, CloseRequested())
    summary = (await group.read(room, "ana")).verdict.summary
    assert summary.decision == "Decided: going ahead, with those who said yes."
    assert summary.works_for.endswith("Coming: Ana. Maybe: Ed. Not coming: Ben, Cy and Di. Not answered: Flo.")
    assert await group.list_booked(room) == ["ana"]


async def test_the_minimum_counts_only_yeses_and_follows_late_changes() -> None:
    group = await Group.create(ana="", ben=KEEN)
    room = await invite(group, "Minimum: 2")
    await reply(group, room, ana="yes", ben="maybe")
    assert (await group.read(room, "ana")).winner == "not going ahead"
    await reply(group, room, ben="yes")
    assert await group.list_booked(room) == ["ana", "ben"]
    await reply(group, room, ana="no")
    assert await group.list_booked(room) == []


async def test_estimates_need_an_open_ballot_and_are_never_counted() -> None:
    group = await Group.create(ana=KEEN, ben=BUSY, cy=FREE, di=KEEN)
    for person in ("ana", "ben", "cy"):
        await group.allow_everything(person)
    state = await group.read(await invite(group), "ana")
    (picture,) = state.verdict.summary.pictures
    assert [each.estimate for each in picture.people] == ["likely", "unlikely", None, None]
    assert (state.status, picture.coming, state.turnout.answered) == ("open", 0, 0)


async def test_a_conflict_after_a_yes_is_private_and_keeps_the_person_unbooked() -> None:
    group = await Group.create(ana="", ben="")
    room = await invite(group)
    await reply(group, room, ana="yes")
    await group.world.upload("ana", "diary.md", BUSY, shared=False)
    await group.submit(room, ProfileChanged(person="ana"))
    await reply(group, room, ben="yes")
    await group.submit(room, CloseRequested())
    assert await group.list_booked(room) == ["ben"]
    assert "conflict" in (await group.read(room, "ana")).verdict.summary.for_you
    assert (await group.read(room, "ben")).verdict.summary.works_for == "2 of 2 said yes. Coming: Ana and Ben."
    await reply(group, room, ana="yes")
    assert await group.list_booked(room) == ["ana", "ben"]


async def test_nothing_that_others_read_depends_on_a_secret_twin() -> None:
    seen = set()
    for diary in (BUSY, KEEN):
        group = await Group.create(ana="", ben=diary)
        room = await invite(group, "Minimum: 1")
        await reply(group, room, ana="yes")
        await group.submit(room, CloseRequested())
        seen.add(await group.read_everything(room, "ana"))
    assert len(seen) == 1


async def test_a_small_secret_poll_reads_the_same_whatever_another_answers() -> None:
    seen = set()
    for answer in ("yes", "maybe", "no"):
        group = await Group.create(ana="", ben="")
        room = await invite(group, secret=True)
        await reply(group, room, ana="yes", ben=answer)
        seen.add(await group.read_everything(room, "ana"))
    assert len(seen) == 1


@pytest.mark.parametrize("people", range(2, 11))
def test_a_rounded_count_and_an_own_answer_leave_every_other_answer_open(people: int) -> None:
    possible = defaultdict(set)
    for answers in product((0, 1), repeat=people):
        shown = round_head_count(sum(answers), people)
        assert sum(answers) - 5 < shown <= sum(answers)
        possible[shown, answers[0]].add(answers[1])
    assert all(each == {0, 1} for each in possible.values())


async def test_a_secret_poll_takes_no_minimum() -> None:
    with pytest.raises(RequestError, match="can reveal"):
        await invite(await Group.create(ana="", ben=""), "Minimum: 2", secret=True)


async def test_a_large_secret_poll_publishes_only_the_rounded_count() -> None:
    group = await Group.create(**{f"p{number}": "" for number in range(25)})
    room = await invite(group, secret=True)
    paper = await group.get_paper(room)
    await group.submit(room, *(paper.parse_vote(x, "yes" if n < 14 else "no", {}) for n, x in enumerate(group.twins)))
    state = await group.read(room, "p0")
    assert state.verdict.summary.works_for == "At least 12 of 25 said yes."
    assert not state.totals


async def test_the_latest_answer_holds_in_whichever_form_it_is_given() -> None:
    group = await Group.create(ana="", ben="")
    room = await invite(group)
    await group.vote(room, "ana", answers={"karaoke on Friday 6 pm": {"me": "no"}})
    await reply(group, room, ana="maybe")
    assert "Maybe: Ana." in (await group.read(room, "ben")).verdict.summary.works_for
