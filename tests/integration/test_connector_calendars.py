"""The guard, change detection and staleness of live calendars."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from unittest.mock import Mock

import pytest

from ingestion.connectors.builtin import ICAL
from ingestion.connectors.calendars import build_snapshot
from ingestion.connectors.host import ConnectorHost, parse_url
from ingestion.connectors.kinds import Connectors
from ingestion.live_calendars import LiveCalendars
from ingestion.parsers.base import RejectedInputError
from ingestion.polling import ConnectorPoller
from memory.journal.connections import ConnectionKey, ConnectionStore
from memory.journal.events import PostgresJournal
from memory.journal.registry import Registry
from memory.postgres import Postgres
from parley.clock import FixedClock
from parley.errors import IngestionError
from parley.events.imports import CalendarCovered
from parley.identity import twin_address
from parley.people import Person
from parley.settings import Settings
from parley.testing.connectors import ConnectorContract, LocalSource
from tests.fakes.connectors import NOW
from tests.fakes.http_server import Answer, HttpServer
from tests.integration.calendar_feeds import CHOIR, SECRET, make_calendar, make_event

LOCAL = {"networks": "127.0.0.1/32"}
CONNECTORS = Connectors(Settings.model_validate({"connectors": {"ical": LOCAL, "caldav": LOCAL}}))
PRIVATE_HOME = b"""<multistatus xmlns="DAV:" xmlns:C="urn:ietf:params:xml:ns:caldav"><response><href>/</href>
<propstat><prop><current-user-principal><href>/</href></current-user-principal>
<C:calendar-home-set><href>http://127.0.0.2/home/</href></C:calendar-home-set></prop>
<status>HTTP/1.1 200 OK</status></propstat></response></multistatus>"""
PRIVATE_REDIRECT = Answer(302, headers={"Location": f"http://127.0.0.2/{SECRET}"})


@pytest.mark.parametrize(
    ("answer", "code"), [(PRIVATE_REDIRECT, "forbidden_address"), (Answer(body=b"<p>Log in</p>"), "malformed")]
)
@pytest.mark.core
async def test_subscription_is_rejected_without_its_url(answer: Answer, code: str) -> None:
    with HttpServer(lambda _: answer) as site, pytest.raises(RejectedInputError) as rejection:
        await CONNECTORS.fetch("ical", {"name": "Work", "url": f"{site.base_url}/{SECRET}"}, {})
    assert rejection.value.code == code
    assert SECRET not in str(rejection.value)


@pytest.mark.parametrize("answer", [PRIVATE_REDIRECT, Answer(207, PRIVATE_HOME, "text/xml")])
@pytest.mark.core
async def test_caldav_server_cannot_lead_into_a_private_network(answer: Answer) -> None:
    config = {"name": "Home", "username": "ana", "password": SECRET}
    with HttpServer(lambda _: answer) as site, pytest.raises(RejectedInputError, match="private network"):
        await CONNECTORS.fetch("caldav", config | {"url": site.base_url}, {})


@pytest.mark.core
async def test_a_key_follows_a_redirect_only_within_its_origin() -> None:
    host = ConnectorHost("diary", FixedClock(NOW), **LOCAL)
    with HttpServer(lambda _: Answer()) as other:
        targets = {"/old": "/new", "/new": other.base_url}
        with HttpServer(lambda request: Answer(302, headers={"Location": targets[request.path]})) as site:
            await host.request("GET", f"{site.base_url}/old", {"Authorization": SECRET, "X-Api-Key": SECRET})

    keys_sent = [list(request.headers.values()).count(SECRET) for request in (*site.requests, *other.requests)]
    assert keys_sent == [2, 2, 0]


@pytest.mark.core
def test_webcal_is_encrypted_and_stays_so() -> None:
    address = parse_url("webcal://calendar.example/a.ics")
    assert str(address) == "https://calendar.example/a.ics"
    with pytest.raises(RejectedInputError, match="unencrypted"):
        parse_url("http://calendar.example/a.ics", address)


def test_only_a_complete_and_changed_or_week_old_calendar_is_imported() -> None:
    now = datetime(2026, 6, 1, tzinfo=UTC)
    text = make_calendar(f"SOURCE:https://a.example/{SECRET}", CHOIR).decode()
    first = build_snapshot("ical", "Work", text, {}, now)
    assert SECRET.encode() not in first.files[0].data
    assert not build_snapshot("ical", "Work", text.replace("20260101", "20260102"), first.cursor, now).files
    assert build_snapshot("ical", "Work", text, first.cursor, now + timedelta(days=7)).files
    with pytest.raises(IngestionError, match="incomplete"):
        build_snapshot("ical", "Work", text[:-10], first.cursor, now)


@pytest.mark.parametrize(("hours", "expected"), [(5, []), (7, [True])])
async def test_long_outage_is_recorded_once(
    postgres: Postgres, clock: FixedClock, hours: int, expected: list[bool]
) -> None:
    await Registry(postgres).put_person(Person(uid="ana", name="Ana"), "t")
    store = ConnectionStore(postgres, clock)
    journal = PostgresJournal(postgres, clock)
    calendars = LiveCalendars(store, journal, clock, lambda _: pytest.fail("no write-back"))
    await store.put(ConnectionKey(person="ana", kind="ical", name="Work"), {}, {}, 900)
    (source,) = await store.list_for_person("ana")
    await store.advance(source, {"read_at": (clock.now() - timedelta(hours=hours)).isoformat()})
    with HttpServer(lambda _: Answer(503)) as site:
        for _ in range(2):
            (source,) = await store.list_for_person("ana")
            with pytest.raises(IngestionError, match="503"):
                await calendars.sync(
                    source, CONNECTORS, lambda: CONNECTORS.fetch("ical", {"name": "Work", "url": site.base_url}, {})
                )
    events = await journal.read_kinds(twin_address("ana"), [CalendarCovered])
    assert [record.event.is_stale for record in events] == expected


@pytest.mark.parametrize(("cursor", "expected"), [({"read_at": NOW.isoformat()}, [True]), ({"page": 3}, [])])
async def test_a_calendar_whose_plugin_is_gone_is_no_longer_trusted(
    postgres: Postgres, clock: FixedClock, cursor: dict[str, object], expected: list[bool]
) -> None:
    uid = f"gone-{len(expected)}"
    await Registry(postgres).put_person(Person(uid=uid, name="Ana"), "t")
    store = ConnectionStore(postgres, clock)
    journal = PostgresJournal(postgres, clock)
    await store.put(ConnectionKey(person=uid, kind="gone", name="Work"), {}, {}, 900)
    (source,) = await store.list_for_person(uid)
    await store.advance(source, cursor)

    poller = ConnectorPoller(store, Mock(), CONNECTORS, LiveCalendars(store, journal, clock, Mock()))
    outcome = await poller.poll(source)

    assert (outcome.again, outcome.reason) == (False, "not_configured")
    events = await journal.read_kinds(twin_address(uid), [CalendarCovered])
    assert [record.event.is_stale for record in events] == expected


class TestCalendarLink(ConnectorContract):
    @pytest.fixture
    def source(self) -> Iterator[LocalSource]:
        events: list[str] = []
        failures: list[Answer] = []
        with HttpServer(lambda _: failures[0] if failures else Answer(body=make_calendar(*events))) as site:
            yield LocalSource(
                kind=ICAL,
                values={"name": "Work", "url": f"{site.base_url}/{SECRET}"},
                secrets=[SECRET],
                publish=lambda words: events.append(make_event(words)),
                revoke=lambda: failures.append(Answer(404)),
                disrupt=lambda: failures.append(Answer(503)),
                now=NOW,
            )
