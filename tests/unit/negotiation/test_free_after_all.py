"""A person's later word that they are free outranks their calendar, also in an open room."""

from datetime import timedelta

import pytest

from negotiation.commands import PostComment
from negotiation.debate.commands import StatePosition
from negotiation.debate.state import Debate
from negotiation.rooms import Rooms
from parley.options import Facts, Meeting
from parley.profile.agenda import check_interval
from parley.profile.calendars import Busy, KnownBusy
from parley.profile.time import Availability
from parley.rooms.requests import OptionRequest
from parley.rooms.submissions import ProfileChanged
from parley.schedule import Interval, Period, Recurrence
from parley.testing import Move, Scenario, entry
from tests.profiles import make_entry, make_profile
from tests.unit.parsers.builders import NOW
from tests.unit.privacy.group import Group, list_ruled_out
from tests.whole_days import write_days

FREE = "I am free on the 17th."
DAY = Interval(start="2026-06-17T00:00:00Z", end="2026-06-18T00:00:00Z")
NEXT_DAY = Interval(start=DAY.end, end=DAY.end + timedelta(days=1))
ON_THE_DAY = Availability(state="available", intervals=[DAY])
HOUR = timedelta(hours=1)


@pytest.mark.parametrize(
    ("value", "said", "appointment", "status"),
    [
        pytest.param(ON_THE_DAY, {}, {"added_at": NOW - HOUR}, "free", id="later word"),
        pytest.param(ON_THE_DAY, {}, {"added_at": NOW + HOUR}, "busy", id="later appointment"),
        pytest.param(ON_THE_DAY, {}, {"is_booking": True}, "busy", id="booking"),
        pytest.param(ON_THE_DAY, {"dated_by": "upload"}, {"added_at": NOW - HOUR}, "busy", id="undated file"),
        pytest.param(
            Availability(state="available", recurrences=[Recurrence(rrule="FREQ=WEEKLY;BYDAY=WE")]),
            {},
            {"added_at": NOW - HOUR},
            "busy",
            id="habit",
        ),
    ],
)
def test_only_a_later_word_on_that_date_lifts_an_appointment(
    value: Availability, said: dict[str, str], appointment: dict[str, object], status: str
) -> None:
    trip = Busy(start=DAY.start, end=NEXT_DAY.end, all_day=True, title="Trip")
    known = KnownBusy(evidence_id="trip", busy=trip, **appointment)
    profile = make_profile(make_entry(value, stated_at=NOW, valid_from=NOW, **said), busy=[known])
    assert [check_interval(profile, day).status for day in (DAY, NEXT_DAY)] == [status, "busy"]


@pytest.fixture
async def group() -> Group:
    """Ana's calendar takes the 17th and the 20th."""
    group = await Group.create(ana="", ben="")
    await group.world.upload("ana", "work.ics", write_days(NOW.date(), {16: "Audit", 19: "Fair"}), shared=False)
    llm = await group.connect_llm(group.world.llm)
    await group.allow("ana", mode="speak_for_me")
    meeting = {"label": "Picnic", "start": "2026-06-17T12:00", "end": "2026-06-17T15:00"}
    move = Move(headline="Picnic on the 17th", facts={"meetings": [meeting]})
    llm.play(Scenario(sentences={FREE: entry("available", dates=["2026-06-17"])}, moves=[move]))
    return group


async def test_a_comment_lifts_a_veto_in_a_poll(group: Group) -> None:
    picnic = Meeting(label="Picnic", start=DAY.start + 12 * HOUR, end=DAY.start + 15 * HOUR)
    room = await group.decide(
        OptionRequest(text="Picnic", facts=Facts(meetings=[picnic])), "Film", wait_for_people=True
    )
    assert list_ruled_out(await group.read(room, "ben")) == ["Picnic"]

    await Rooms(group.world.journal, group.world.clock).submit(room, PostComment("ana", FREE))
    group.world.clock.advance(HOUR)
    await group.submit(room)
    assert list_ruled_out(await group.read(room, "ben")) == []


@pytest.mark.parametrize("place", ["chat", "comment", "confidence"])
async def test_a_blocked_debate_goes_on_with_fewer_days_away(group: Group, place: str) -> None:
    june = Period(start="2026-06-15", end="2026-06-21")
    room = await group.decide(question="When is our picnic?", mode="debate", wait_for_people=True, period=june)
    history = await group.get_history(room)
    assert "Picnic on the 17th" not in (await group.read(room, "ben")).model_dump_json()
    assert len(history.conversation.get_note("ana")) == 2

    rooms = Rooms(group.world.journal, group.world.clock)
    if place == "chat":
        await group.world.chat("ana", FREE)
        group.twins["ana"] = await group.world.twin("ana")
        await rooms.submit(room, ProfileChanged(person="ana"))
        await group.submit(room)  # Her twin checks again, and a pass follows after a pause.
    else:
        said = PostComment("ana", FREE) if place == "comment" else StatePosition("ana", FREE, is_private=True)
        await rooms.submit(room, said)
    group.world.clock.advance(HOUR)
    await group.submit(room)

    history = await group.get_history(room)
    assert "Picnic on the 17th" in (await group.read(room, "ben")).model_dump_json()
    assert not Debate(history).get_verdict("ana").limits
    away = [source.text for source in history.conversation.get_note("ana") if source.text.startswith("Away")]
    assert len(away) == 1
    assert "20" in away[0]
    busy = await group.twins["ana"].representative.list_busy_times(history.get_config().question, june)
    assert [time.start.day for time in busy] == [20]


async def test_a_comment_changes_the_days_away_beside_a_possible_proposal(group: Group) -> None:
    group.world.llm.play(Scenario(moves=[Move(headline="Picnic in July")]))
    june = Period(start="2026-06-15", end="2026-06-21")
    room = await group.decide(question="When is our picnic?", mode="debate", wait_for_people=True, period=june)

    await Rooms(group.world.journal, group.world.clock).submit(room, PostComment("ana", FREE))
    group.world.clock.advance(HOUR)
    await group.submit(room)
    note = Debate(await group.get_history(room)).get_note("ana")
    assert [source.text for source in note if source.text.startswith("Away")] == ["Away all day: 20 Jun 2026."]
