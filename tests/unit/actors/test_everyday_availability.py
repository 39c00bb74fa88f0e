"""What one chat message does to five times on offer, without a model. The table is `availability.txt`."""

from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from actors.matching.availability import availability
from actors.matching.times import absence
from ingestion.statements.reader import Said, Speaker, statements
from negotiation.charter import Circumstances, RoomRequest, make_charter
from negotiation.minutes import Minutes
from negotiation.room import Room
from parley.ballots import Candidate
from parley.preferences import KnownPreference
from tests.unit.actors.cards import card
from tests.unit.actors.village import PROJECT, Village

NOW = datetime(2026, 12, 25, 12, tzinfo=UTC)
STARTS = [datetime(2027, 1, day, hour, tzinfo=UTC) for day, hour in ((5, 10), (5, 15), (5, 19), (8, 19), (9, 11))]
OFFERED = [Candidate(id="time", label="time", start=start, end=start + timedelta(hours=1)) for start in STARTS]
ALLOWED = {"x": "x", "+": "+", ".": ".+", "?": "x.+"}
TABLE = Path(__file__).with_name("availability.txt").read_text(encoding="utf-8").splitlines()


def marks(message: str) -> str:
    told = statements(message, Speaker(uid="ana", name="Ana"), Said(at=NOW, by="message", turn=True))
    known = card(*(KnownPreference(evidence_id=f"e{at}", preference=each.stored()) for at, each in enumerate(told)))
    found = (availability(known, each, NOW.date()) for each in OFFERED)
    return "".join("x" if each.status == "busy" else "+" if each.leaning > 0 else "." for each in found)


@pytest.mark.slow
@pytest.mark.parametrize("row", [row for row in TABLE if not row.startswith("#")])
def test_a_message_rules_out_the_times_it_means_and_no_others(row: str) -> None:
    wanted, message = row.split(" ", 1)
    found = marks(message)
    assert all(mark in ALLOWED[want] for want, mark in zip(wanted, found, strict=True)), found


@pytest.mark.slow
@pytest.mark.parametrize(
    ("message", "late"), [("I can only do after 6 on weekdays.", True), ("Fridays suit me.", False)]
)
async def test_an_hour_is_found_in_the_evening_only_when_the_day_will_not_do(message: str, late: bool) -> None:
    village = Village({"ana": "Ana", "ben": "Ben"})
    await village.talk("ana", message)
    question = "When can we meet next week for an hour?"
    request = RoomRequest(project=PROJECT, question=question, participants=("ana", "ben"), seed=1)
    charter = make_charter(request, Circumstances(room="r1", names=village.names, asked_at=village.clock.now()))
    seated = {uid: await village.twin(uid) for uid in village.names}
    verdict = await Room(charter, seated, Minutes("r1", village.journal, village.leases, village.clock, "test")).run()
    assert verdict.winner is not None
    assert ("19:00" in verdict.winner.choices[0].candidates[0].label) == late
    assert late or "19:00 to 20:00;" not in verdict.explanation  # nor was it in the lot


@pytest.mark.parametrize(
    ("message", "busy"),
    [
        ("I'm away Saturday the 12th.", True),
        ("I was going to come, but I'm away Saturday the 12th.", True),
        ("I couldn't make Saturday the 12th.", False),
        ("Saturday the 12th didn't work for me, I was busy.", False),
        ("Saturday the 12th: went to the lake, was away all day.", False),
    ],
)
def test_a_weekday_with_its_number_is_the_coming_one_unless_it_is_told_as_past(message: str, busy: bool) -> None:
    now, start = datetime(2026, 9, 20, 12, tzinfo=UTC), datetime(2026, 12, 12, 15, tzinfo=UTC)
    told = statements(message, Speaker(uid="ana", name="Ana"), Said(at=now, by="message", turn=True))
    known = card(*(KnownPreference(evidence_id="e", preference=each.stored()) for each in told))
    offered = Candidate(id="time", label="time", start=start, end=start + timedelta(hours=1))
    assert (availability(known, offered, now.date()).status == "busy") is busy


@pytest.mark.slow
@pytest.mark.parametrize("message", ["Sat 16 working 8-14", "Sat 16 on shift 10:00-18:00", "Tue 19 away all day"])
def test_a_weekday_with_its_day_of_the_month_is_not_every_week(message: str) -> None:
    assert "x" not in marks(message)


def test_a_weekday_with_its_day_of_the_month_keeps_its_hours() -> None:
    [taken] = absence("sat 16th", "Sat 16 working 8-14", NOW.date())
    assert taken.minutes == (8 * 60, 14 * 60)
