"""Confidential tastes affect a room only with permission. Confidential constraints count, unnamed."""

from dataclasses import replace
from datetime import timedelta
from typing import Any, cast

import pytest
from parley.debate import Speech, Turn

from actors.twin import Twin
from actors.rating.ballot import Voter
from parley.ballots import Ballot, CountedBallot
from parley.disclosure import DisclosureChange
from parley.errors import RequestError
from parley.options import Candidate, Choice, Option, make_option
from parley.profile.calendars import Busy
from parley.profile.entries import ProfileEntry
from parley.profile.food import Allergy
from parley.profile.time import Availability
from parley.questions.time import TimeIssue
from parley.recommendations import RecommendationRequest
from parley.schedule import Recurrence
from scenarios.simulation.room import build_profile_draft
from serving.schemas.rooms import RoomIn
from serving.services.rooms import build_room_request
from tests.fakes.room_people import RoomHarness, make_config
from tests.fakes.room_people import ScriptedTwin as RoomPerson
from tests.profiles import NOW, make_entry
from tests.unit.actors.world import TwinWorld
from tests.unit.rating.fixtures import (
    PEANUT,
    LiteralMatcher,
    like,
    make_context,
    make_evaluator,
    make_issue,
    make_proposal,
    opt_in,
    pick,
)

CONFIDENTIAL = [
    make_entry(value, private=True, confidential=True)
    for value in (like("karaoke", -1), like("norway"), like("cooking"))
]
OPEN = make_entry(Allergy(allergen="prawn"))
PROPOSAL = make_proposal(
    make_issue("evening", "Karaoke", "Chess"),
    make_issue("country", "Portugal", "Norway"),
    make_issue("snack", "Peanuts", "Prawns"),
    make_issue("cooking", "ana", "ben", kind="assignment"),
)
HOUR = timedelta(hours=1)


async def make_twin(*entries: ProfileEntry, matcher: LiteralMatcher | None = None) -> Twin:
    """Ana's ballot is open, and her twin may name everything that is not private."""
    world = TwinWorld({"ana": "Ana"})
    world.dependencies = replace(world.dependencies, matcher=matcher or LiteralMatcher())
    await world.journal.append([build_profile_draft("ana", entry.id, entry) for entry in entries], "t")
    ana = await world.twin("ana")
    for project in ("trip", "p"):
        await opt_in(ana, project)
    return ana


def list_options() -> list[Option]:
    """Build options that each differ from the first candidates in one issue."""
    first = [Choice(issue=each.name, candidates=each.candidates[:1]) for each in PROPOSAL.issues]
    return [
        make_option([Choice(issue=each.name, candidates=(candidate,)) if c.issue == each.name else c for c in first])
        for each in PROPOSAL.issues
        for candidate in each.candidates[1:]
    ]


async def collect_room_output(one: Twin) -> tuple[Ballot, Ballot, CountedBallot, Speech]:
    """Return everything that a twin sends to a room."""
    opened = PROPOSAL.model_copy(
        update={"issues": tuple(i.model_copy(update={"candidates": ()}) for i in PROPOSAL.issues)}
    )
    ballot = await one.vote(PROPOSAL, list_options())
    move = await one.speak(
        Turn(
            proposal=PROPOSAL,
            options=tuple(list_options()),
            ballot=ballot,
            extendable=tuple(each.name for each in PROPOSAL.issues),
        )
    )
    return (
        await one.propose_candidates(opened),
        await one.take_position(PROPOSAL),
        ballot,
        move,
    )


async def test_confidential_tastes_do_not_change_room_output() -> None:
    assert await collect_room_output(await make_twin(OPEN, *CONFIDENTIAL)) == await collect_room_output(
        await make_twin(OPEN)
    )


async def test_confidential_absence_looks_like_any_unnamed_one() -> None:
    days = [{"label": str(day), "start": NOW.replace(day=day), "end": NOW.replace(day=day) + HOUR} for day in (27, 28)]
    config = make_config(["ana", "ben"], {"issues": [{"name": "day", "options": days}]})
    plain = make_entry(Availability(recurrences=(Recurrence(rrule="FREQ=WEEKLY;BYDAY=FR"),)))
    confidential = plain.model_copy(update={"private": True, "confidential": True, "quote": "Dialysis on Fridays."})
    matcher = LiteralMatcher()
    events_by_run = []
    for known in (plain, confidential):
        harness, ana = RoomHarness(config), await make_twin(known, matcher=matcher)
        if known is plain:
            [entry] = (await ana.profile()).current
            await ana.change_disclosure(DisclosureChange(project="p", entries={entry.id: "counts"}), "unnamed")
        verdict = await harness.room(cast(Any, ana), RoomPerson("ben", {"27": 5})).run()
        assert [each.label for each in verdict.certificate.vetoes] == ["27"]
        events_by_run.append(sorted(each.event.model_dump_json() for each in await harness.events()))
    assert events_by_run[0] == events_by_run[1]
    assert matcher.requests and "Dialysis" not in str(matcher.requests)


async def test_public_allergy_vetoes() -> None:
    [position] = [
        each for each in (await collect_room_output(await make_twin(OPEN)))[1].ratings if each.issue == "snack"
    ]
    assert [rating.option for rating in position.ratings if rating.veto is not None] == ["prawns"]


async def test_recommendations_use_confidential_entries() -> None:
    asked = RecommendationRequest(id="r", context="Tonight?", options=("Karaoke", "Chess"), project=None, asked_at=NOW)
    assert [each.label for each in (await (await make_twin(*CONFIDENTIAL)).recommend(asked)).advice] == [
        "Chess",
        "Karaoke",
    ]


def test_room_of_one_is_rejected_with_advice() -> None:
    with pytest.raises(RequestError) as refused:
        build_room_request(RoomIn(project="trip", question="Karaoke or chess?", participants=["gus"]))
    assert refused.value.status == 422
    assert "POST /recommendations/generate" in refused.value.what_to_do


async def test_appointment_vetoes_without_revealing_its_title() -> None:
    issue = TimeIssue(name="day", candidates=(Candidate(id="a", label="Friday", start=NOW, end=NOW + HOUR),))
    context = make_context(Busy(start=NOW, end=NOW + HOUR, title="dentist"))
    voter, asked, options = Voter(make_evaluator()), make_proposal(issue), [pick(issue, [0])]
    position, ballot = await voter.take_position(context, asked), await voter.vote(context, asked, options)
    assert (veto := ballot.ratings[0].veto) and veto.kind == "calendar"
    speech = await voter.speak(context, Turn(proposal=asked, options=tuple(options), leader=options[0], ballot=ballot))
    assert "dentist" not in f"{position} {ballot} {speech}"


async def test_no_event_of_a_provisional_room_names_the_need() -> None:
    harness = RoomHarness(
        make_config(
            ["ana", "ben"], {"issues": [{"name": "dinner", "options": [{"id": "mystery", "label": "mystery"}]}]}
        )
    )
    verdict = await harness.room(
        cast(Any, await make_twin(make_entry(PEANUT, private=True))), RoomPerson("ben", {"mystery": 5})
    ).run()
    events = str(await harness.events())
    assert verdict.provisional
    assert not any(word in events for word in ("peanut", "allerg"))


async def test_a_private_taste_that_counts_makes_the_ballot_secret_and_gives_no_reason() -> None:
    config = make_config(
        ["ana", "ben"], {"issues": [{"name": "evening", "options": [{"id": "Karaoke", "label": "Karaoke"}]}]}
    )
    ana = await make_twin(make_entry(like("karaoke"), private=True))
    [entry] = (await ana.profile()).current
    await ana.change_disclosure(DisclosureChange(project="p", entries={entry.id: "counts"}), "unticked")
    harness = RoomHarness(config)
    await harness.room(cast(Any, ana), RoomPerson("ben")).run()
    ballot = (await harness.history()).current.counted["ana"]
    assert ballot.secret and ballot.ratings[0].score > 4 and not ballot.ratings[0].reasons
