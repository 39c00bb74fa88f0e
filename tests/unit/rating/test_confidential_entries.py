"""What is confidential counts in a verdict, and gives the group no words."""

from copy import replace
from datetime import timedelta
from typing import Any, cast

import pytest

from actors.representing.judging.judge import Judge
from actors.twin import Twin
from negotiation.config import RoomRequest
from parley.errors import RequestError
from parley.events.room import PositionWritten
from parley.profile.calendars import Busy
from parley.profile.entries import ProfileEntry
from parley.profile.food import Allergy
from parley.profile.time import Availability
from parley.rooms.recommendations import RecommendationRequest
from parley.rooms.verdicts import DraftToJudge
from parley.schedule import Recurrence
from scenarios.simulation.room import build_profile_event
from serving.api.room_setup import require_group
from tests.fakes.room_people import RoomHarness, make_config, make_time
from tests.fakes.room_people import ScriptedTwin as RoomPerson
from tests.profiles import NOW, make_entry
from tests.unit.actors.world import TwinWorld
from tests.unit.rating.fixtures import (
    PEANUT,
    LiteralMatcher,
    like,
    make_fold,
    make_list,
    make_policy,
    make_question,
    opt_in,
    timed,
)

CONFIDENTIAL = [
    make_entry(value, private=True, confidential=True)
    for value in (like("karaoke", -1), like("norway"), like("cooking"))
]
OPEN = make_entry(Allergy(allergen="prawn"))
QUESTION = make_question(
    make_list("evening", "Karaoke", "Chess", takes_ideas=True),
    make_list("country", "Portugal", "Norway"),
    make_list("snack", "Peanuts", "Prawns"),
)
HOUR = timedelta(hours=1)


async def make_twin(*entries: ProfileEntry) -> Twin:
    """Build Ana's twin with these entries. The group may hear all that are not private."""
    world = TwinWorld({"ana": "Ana"})
    world.dependencies = replace(world.dependencies, matcher=LiteralMatcher())
    await world.journal.append([build_profile_event("ana", entry.id, entry) for entry in entries], "t")
    ana = await world.twin("ana")
    for project in ("trip", "p"):
        await opt_in(ana, project)
    return ana


async def test_confidential_tastes_change_verdicts_but_no_words() -> None:
    confiding = await make_twin(OPEN, *CONFIDENTIAL)
    plain = await make_twin(OPEN)
    opening = await plain.representative.write_position(QUESTION, "poll")
    assert (
        replace(await confiding.representative.write_position(QUESTION, "poll"), limits_digest=opening.limits_digest)
        == opening
    )

    check = await confiding.representative.preview_verdicts(QUESTION)
    verdicts = {option.label: check.get_verdict(option.id) for option in QUESTION.options}
    assert verdicts["Karaoke"].rating < 2.5 < verdicts["Norway"].rating
    assert [label for label, verdict in verdicts.items() if verdict.vetoes] == ["Prawns"]


async def test_confidential_absence_looks_like_any_unnamed_one() -> None:
    days = [make_time("Friday", 4 * 24), make_time("Saturday", 5 * 24)]
    config = make_config(["ana", "ben"], {"lists": [{"name": "day", "options": days}]})
    plain = make_entry(Availability(recurrences=(Recurrence(rrule="FREQ=WEEKLY;BYDAY=FR"),)))
    confidential = plain.model_copy(update={"private": True, "confidential": True, "quote": "Dialysis on Fridays."})
    events_by_run = []
    for known in (plain, confidential):
        harness = RoomHarness(config)
        ana = await make_twin(known)
        if known is plain:
            [entry] = (await ana.memory.profile()).current
            await ana.editor.correct(entry.id, "mediator", "unnamed")
        result = await harness.room(cast(Any, ana.representative), RoomPerson("ben", {"Friday": 5})).run()
        assert result.winner.label == "Saturday"
        events_by_run.append(sorted(stored.event.model_dump_json() for stored in await harness.events()))
    assert events_by_run[0] == events_by_run[1]


async def test_recommendations_use_confidential_entries() -> None:
    asked = RecommendationRequest(id="r", context="Tonight?", options=("Karaoke", "Chess"), project=None, asked_at=NOW)
    assert [
        advice.option.label for advice in (await (await make_twin(*CONFIDENTIAL)).recommender.recommend(asked)).advice
    ] == [
        "Chess",
        "Karaoke",
    ]


def test_room_of_one_is_rejected_with_advice() -> None:
    with pytest.raises(RequestError) as refused:
        require_group(RoomRequest(project="trip", question="Karaoke or chess?", participants=["gus"]))
    assert refused.value.status == 422
    assert "for a recommendation" in refused.value.what_to_do


async def test_appointment_vetoes_without_revealing_its_title() -> None:
    question = make_question(make_list("day", timed("Friday", NOW), kind="times"))
    policy = make_policy(Busy(start=NOW, end=NOW + HOUR, title="dentist"))
    response = await Judge(LiteralMatcher(), make_fold()).judge(
        policy, question, DraftToJudge(options=question.options)
    )
    assert [veto.kind for veto in response.twin_verdicts.verdicts[0].vetoes] == ["time"]
    assert "dentist" not in response.model_dump_json()


async def test_only_the_note_of_a_provisional_room_names_the_need() -> None:
    harness = RoomHarness(make_config(["ana", "ben"], {"lists": [{"name": "dinner", "options": ["mystery"]}]}))
    result = await harness.room(
        cast(Any, (await make_twin(make_entry(PEANUT, private=True))).representative), RoomPerson("ben", {"mystery": 5})
    ).run()
    events = str(
        [x for x in await harness.events() if not isinstance(x.event, PositionWritten) or x.event.opening.position]
    )
    assert result.provisional
    assert not any(word in events for word in ("peanut", "allerg"))
