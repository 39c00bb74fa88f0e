"""Who is told what leads, and what a result means for its reader."""

from typing import Any
from unittest.mock import Mock

import pytest

from parley.issues.request import IssueRequest
from parley.rooms.submissions import CloseRequested, IssuesReviewed, Reopened
from serving.notifications.content import describe_notification
from serving.notifications.rules import derive_notifications
from serving.room_index import ListedRoom
from tests.fakes.room_people import make_config
from tests.unit.privacy.group import Group
from tests.unit.privacy.polls import Poll, ask

DINNER = ask("dinner", "pizza", "sushi")
TASTES = "I love pizza. I like sushi."


async def list_told(poll: Poll) -> dict[str, int]:
    view = await poll.group.view(poll.room, "ana")
    notifications = derive_notifications(view._events, poll.group.world.clock.now()).notifications
    return {notice.person: notice.version for notice in notifications if notice.kind == "proposed"}


async def test_people_are_told_if_an_option_leads_that_they_have_not_seen() -> None:
    poll = await Poll.open(DINNER, ana="I love ramen. I hate pizza. I hate sushi.")
    await poll.vote(cem="~~")
    longer = make_config(["ana", "ben", "cem"], {"issues": [ask("dinner", "pizza", "sushi", "ramen")]})
    await poll.submit(IssuesReviewed(issues=longer.proposal.issues))
    assert set(await list_told(poll)) == {"cem"}


@pytest.mark.parametrize("terms", [{}, {"ana": TASTES}, {"ana": TASTES, "secret": True}])
async def test_a_poll_does_not_announce_what_leads(terms: dict[str, Any]) -> None:
    poll = await Poll.open(DINNER, **terms)
    await poll.vote(ben="yn")
    assert await list_told(poll) == {}


async def test_a_changed_result_names_the_one_before() -> None:
    poll = await Poll.open(DINNER, ana=TASTES)
    await poll.submit(CloseRequested())
    await poll.submit(Reopened(stays_open=True))
    await poll.vote(ana="ny", ben="ny")
    await poll.submit(CloseRequested())

    room = ListedRoom.from_events((await poll.group.view(poll.room, "ana"))._events)
    content = await describe_notification(Mock(kind="changed", person="cem"), room, Mock(), Mock(), "UTC")
    assert content.text == "Decided: sushi.\nBefore: pizza"


async def test_everybody_reads_only_their_own_tasks() -> None:
    group = await Group.create(ana="I love cooking.", ben="I love driving.", cem="")
    tasks = [
        IssueRequest(name=name, kind="assignment", hours=hours) for name, hours in (("cooking", 3), ("driving", 1))
    ]
    poll = Poll(group, await group.decide(issues=tasks, question="Who does what?", expected=3))

    assert (await poll.read("ana")).you.for_you == ["You have “cooking”, 3 hours."]
    assert (await poll.read("cem")).you.for_you == ["You have no task."]
    assert (await poll.read("outsider")).you.for_you == []


@pytest.mark.parametrize(
    ("start", "end", "expected"),
    [
        ("12T18", "12T20", "Your time (Asia/Tokyo): Sunday 13 June 2027 03:00-05:00."),
        ("12T00", "13T00", "When: Saturday 12 June 2027."),
    ],
)
async def test_hours_are_on_the_readers_clock_and_days_stay(start: str, end: str, expected: str) -> None:
    price = {"amount": 18, "currency": "EUR", "per": "person"}
    times = {"start": f"2027-06-{start}:00Z", "end": f"2027-06-{end}:00Z"}
    options = [{"label": "pizza", "attributes": {"prices": [price]}, **times}, {"label": "sushi"}]
    poll = await Poll.open(IssueRequest(name="dinner", options=options), ana=TASTES)

    view = await poll.group.view(poll.room, "ana")
    assert view.build_state("Asia/Tokyo").you.for_you == [expected, "Price: 18 EUR per person."]


@pytest.mark.parametrize(
    ("headline", "expected"),
    [("Pizza on 12 June at 18:00.", []), ("Pizza on 12 June at 19:00.", ["When: Saturday 12 June 2027 18:00-20:00."])],
)
async def test_a_time_that_the_headline_states_is_not_repeated(headline: str, expected: list[str]) -> None:
    options = [{"label": "pizza", "start": "2027-06-12T18:00Z", "end": "2027-06-12T20:00Z"}, {"label": "sushi"}]
    poll = await Poll.open(IssueRequest(name="dinner", options=options), ana=TASTES)

    view = await poll.group.view(poll.room, "ana")
    assert view.describe_for_reader(view.build_record().replace(headline=headline)) == expected


async def test_an_open_secret_poll_tells_nobody_their_part() -> None:
    poll = await Poll.open(IssueRequest(name="cooking", kind="assignment"), ana="I love cooking.", secret=True)
    assert (await poll.read("ana")).you.for_you == []

    await poll.submit(CloseRequested())
    assert (await poll.read("ana")).you.for_you == ["You have “cooking”."]
