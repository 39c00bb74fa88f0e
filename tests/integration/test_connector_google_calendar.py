"""The Google Calendar connector against a local fake API."""

import json
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from ingestion.connectors.base import FetchResult
from ingestion.connectors.builtin import GOOGLE_CALENDAR, GoogleCalendarConfig, GoogleSettings
from ingestion.connectors.google_calendar import GoogleCalendarConnector
from ingestion.parsers.base import ParseOptions, RejectedInputError
from ingestion.parsers.calendars.google import GoogleCalendarParser
from parley.errors import IngestionError
from parley.profile.calendars import derive_live_id
from parley.testing.connectors import ConnectorContract, LocalSource
from tests.fakes.connectors import make_host
from tests.fakes.google_api import ACCESS, CLIENT, REFRESH, SECRET, Calendar, error_response, google_api
from tests.fakes.http_server import Answer, HttpServer

NOW = datetime(2026, 6, 1, 9, tzinfo=UTC)
CONFIG = GoogleCalendarConfig.model_validate({"refresh_token": REFRESH})


def make_connector(server: HttpServer, now: datetime = NOW, client_id: str = CLIENT) -> GoogleCalendarConnector:
    settings = {
        "base_url": server.base_url,
        "client_id": client_id,
        "client_secret": SECRET,
    }
    return GoogleCalendarConnector(GoogleSettings.model_validate(settings), make_host("google_calendar", now))


def event(name: str, **more: Any) -> dict[str, Any]:
    times = {"start": {"dateTime": "2026-06-02T10:00:00+02:00"}, "end": {"dateTime": "2026-06-02T11:00:00+02:00"}}
    return {"id": name, "status": "confirmed", "iCalUID": f"{name}@google.com", "summary": name, **times, **more}


def body(fetched: FetchResult) -> dict[str, Any]:
    (file,) = fetched.files
    return json.loads(file.data)


def list_queries(server: HttpServer) -> list[dict[str, str]]:
    return [request.query for request in server.requests if request.path != "/token"]


async def test_first_poll_fetches_full_window() -> None:
    events = [event(f"event{number}") for number in range(5)]
    with google_api({"ana@club.example": Calendar("Ana", [events], page_size=2)}) as server:
        fetched = await make_connector(server).fetch(CONFIG.model_copy(update={"calendar": "ana@club.example"}), {})
    (file,) = fetched.files
    assert (file.name, file.media_type) == ("google-calendar/ana@club.example.json", "application/json")
    payload = body(fetched)
    assert (payload["kind"], payload["summary"], payload["timeZone"]) == ("calendar#events", "Ana", "Europe/Berlin")
    assert payload["items"] == events
    assert payload["parley"].pop("fetch")
    assert payload["parley"] == {
        "live_id": derive_live_id("google_calendar", "ana@club.example"),
        "whole": True,
        "calendar": "ana@club.example",
        "timeMin": "2026-03-03T09:00:00+00:00",
        "timeMax": "2027-07-06T09:00:00+00:00",
    }
    assert [query["timeMin"] for query in list_queries(server)] == ["2026-03-03T09:00:00+00:00"] * 3
    assert (fetched.cursor["token"], fetched.more) == ("sync-1", False)


async def test_later_polls_fetch_only_changes() -> None:
    remote = Calendar("Ana", [[event("walk"), event("dinner")]])
    with google_api({"primary": remote}) as server:
        first = await make_connector(server).fetch(CONFIG, {})
        remote.changes.append([event("walk", summary="Long walk")])
        changed = await make_connector(server).fetch(CONFIG, first.cursor)
    assert [item["summary"] for item in body(changed)["items"]] == ["Long walk"]
    assert body(changed)["parley"] == {"whole": False, "calendar": "primary"}
    assert list_queries(server)[1]["syncToken"] == "sync-1"


async def test_descriptions_and_attendee_identities_are_not_fetched() -> None:
    guests = [{"email": "tom@club.example", "responseStatus": "accepted"}, {"self": True, "responseStatus": "declined"}]
    private = {"description": "About Tom's pay.", "attendees": guests, "creator": {"email": "tom@club.example"}}
    fields = {"location": "Room 3", "eventType": "default", "transparency": "opaque", "updated": "2026-05-30T10:00:00Z"}
    remote = Calendar("Ana", [[event("talk", **fields, **private)]])
    with google_api({"primary": remote}) as server:
        first = await make_connector(server).fetch(CONFIG, {})
        remote.changes.append([event("talk", **private)])
        changed = await make_connector(server).fetch(CONFIG, first.cursor)
    answers = [{"responseStatus": "accepted"}, {"self": True, "responseStatus": "declined"}]
    assert body(first)["items"] == [event("talk", **fields, attendees=answers)]
    assert body(changed)["items"] == [event("talk", attendees=answers)]
    assert [
        secret for secret in (b"pay", b"tom@") for fetched in (first, changed) if secret in fetched.files[0].data
    ] == []


async def test_all_fields_used_by_parser_are_fetched() -> None:
    times = {"timeZone": "Europe/Lisbon", "dateTime": "2026-06-02T09:00:00+01:00"}
    series = {"recurringEventId": "choir", "originalStartTime": {"dateTime": "2026-06-02T18:00:00Z"}}
    declined = [{"self": True, "responseStatus": "declined"}]
    events = [
        event("a", location="Room 3", updated="2026-05-30T10:00:00Z", start=times, visibility="private"),
        event("choir_20260602T180000Z", **series),
        event("b", transparency="transparent"),
        event("c", eventType="workingLocation"),
        event("d", attendees=declined),
        event("e", start={"date": "2026-06-03"}, end={"date": "2026-06-04"}),
        event("f", recurrence=["RRULE:FREQ=DAILY;COUNT=3"]),
    ]
    with google_api({"primary": Calendar("Ana", [events])}) as server:
        (file,) = (await make_connector(server).fetch(CONFIG, {})).files
    fetched = json.loads(file.data)
    payload = json.dumps({**fetched, "items": events}).encode()
    options = ParseOptions(now=NOW, timezone="Europe/Lisbon")
    document = GoogleCalendarParser().parse("a.json", file.data, options)
    assert document == GoogleCalendarParser().parse("a.json", payload, options)
    assert {found.title for found in document.events} == {"a", "choir_20260602T180000Z", "e", "f"}


async def test_deleted_external_event_keeps_its_uid() -> None:
    series = {"recurringEventId": "choir", "originalStartTime": {"dateTime": "2026-06-02T18:00:00Z"}}
    at_first = [
        event("walk"),
        event("invited", iCalUID="9f2@mail.example"),
        event("choir_20260602T180000Z", iCalUID="choir@choir.example", **series),
    ]
    gone = [{"id": name, "status": "cancelled"} for name in ("walk", "invited", "choir_20260602T180000Z")]
    remote = Calendar("Ana", [at_first])
    with google_api({"primary": remote}) as server:
        first = await make_connector(server).fetch(CONFIG, {})
        remote.changes.append(gone)
        changed = await make_connector(server).fetch(CONFIG, first.cursor)
    items = {item["id"]: item for item in body(changed)["items"]}
    assert items["walk"]["iCalUID"] == "walk@google.com"
    assert items["invited"]["iCalUID"] == "9f2@mail.example"
    assert items["choir_20260602T180000Z"] == {
        "id": "choir_20260602T180000Z",
        "status": "cancelled",
        "iCalUID": "choir@choir.example",
        "recurringEventId": "choir",
        "originalStartTime": {"dateTime": "2026-06-02T18:00:00Z"},
    }


async def test_expired_sync_token_triggers_full_sync() -> None:
    remote = Calendar("Ana", [[event("walk")]])
    with google_api({"primary": remote}) as server:
        first = await make_connector(server).fetch(CONFIG, {})
        remote.expired_tokens.add(str(first.cursor["token"]))
        fetched = await make_connector(server).fetch(CONFIG, first.cursor)
    assert body(fetched)["parley"]["whole"] is True


async def test_full_sync_repeats_as_window_moves() -> None:
    with google_api({"primary": Calendar("Ana", [[event("walk")]])}) as server:
        first = await make_connector(server).fetch(CONFIG, {})
        nearly = await make_connector(server, NOW + timedelta(days=7, seconds=-1)).fetch(CONFIG, first.cursor)
        later = await make_connector(server, NOW + timedelta(days=7)).fetch(CONFIG, nearly.cursor)
    assert (nearly.files, body(later)["parley"]["timeMin"]) == ((), "2026-03-10T09:00:00+00:00")


async def test_empty_calendar_is_a_full_snapshot() -> None:
    with google_api({"primary": Calendar("Ana")}) as server:
        fetched = await make_connector(server).fetch(CONFIG, {})
    assert (body(fetched)["items"], body(fetched)["parley"]["whole"]) == ([], True)


async def test_unknown_calendar_is_not_found() -> None:
    with google_api({}) as server, pytest.raises(RejectedInputError, match="primary") as error:
        await make_connector(server).fetch(CONFIG, {})
    assert error.value.code == "not_found"


@pytest.mark.parametrize(
    ("answer", "wait"),
    [
        (error_response(403, "rateLimitExceeded"), None),
        (Answer(429, b"{}", headers={"retry-after": "30"}), 30.0),
        (Answer(200, b"[1]"), None),
        (Answer(302, headers={"location": "http://127.0.0.1:9/"}), None),
    ],
)
async def test_temporary_failures_are_retryable(answer: Answer, wait: float | None) -> None:
    with google_api({"primary": Calendar("Ana")}, [answer]) as server, pytest.raises(IngestionError) as failed:
        await make_connector(server).fetch(CONFIG, {})
    assert (failed.value.retryable, failed.value.context["retry_after_s"]) == (True, wait)


class TestGoogleCalendar(ConnectorContract):
    @pytest.fixture
    def source(self) -> Iterator[LocalSource]:
        remote = Calendar("Ana")
        failures: list[Answer] = []
        values = {"calendar": "primary", "refresh_token": REFRESH}
        with google_api({"primary": remote}, failures) as server:
            yield LocalSource(
                kind=GOOGLE_CALENDAR,
                values=values,
                settings={"base_url": server.base_url, "client_id": CLIENT, "client_secret": SECRET},
                secrets=[REFRESH, SECRET, ACCESS, "1//revoked"],
                publish=lambda words: remote.changes.append([event(f"event{len(remote.changes)}", summary=words)]),
                revoke=lambda: values.update(refresh_token="1//revoked"),
                disrupt=lambda: failures.append(Answer(503)),
                now=NOW,
            )
