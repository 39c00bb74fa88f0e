"""Connector for CalDAV (RFC 4791), which can also write decisions back."""

import asyncio
import hashlib
import logging
import re
import time
from base64 import b64encode
from collections.abc import Callable, Mapping
from contextlib import closing
from typing import Any, override

import httpx
from caldav.davclient import DAVClient, DAVResponse
from caldav.elements import cdav, dav

from ingestion.connectors.base import Connector, ConnectorSettings, FetchResult, retryable_error
from ingestion.connectors.builtin import CalDavConfig
from ingestion.connectors.calendars import build_snapshot
from ingestion.connectors.host import ConnectorHost, parse_url
from ingestion.parsers.base import RejectedInputError

logging.getLogger("caldav").setLevel(logging.CRITICAL + 1)  # Even its errors quote URLs and events.

_COMPONENT = re.compile(r"(?ms)^BEGIN:(VEVENT|VTODO|VTIMEZONE)\r?$.*?(?:^END:\1|\Z)")
_SESSION_S = 300


class CalDavConnector(Connector[CalDavConfig, ConnectorSettings]):
    """Reads events unexpanded, because servers disagree about recurrences."""

    @override
    def validate(self, config: CalDavConfig) -> None:
        """Raise `RejectedInputError` if the URL is invalid. Plain HTTP needs a server with private networks."""
        address = parse_url(config.url.get_secret_value())
        if address.scheme == "http" and not self.settings.networks:
            raise RejectedInputError("bad_connection", "The password would be sent unencrypted.", "Use https://.")

    @override
    async def fetch(self, config: CalDavConfig, cursor: Mapping[str, Any]) -> FetchResult:
        """Fetch the chosen calendars as one file, or no file if nothing changed since `cursor`."""
        components = await asyncio.to_thread(self._run, config, _read_components)
        title = f"X-WR-CALNAME:{config.name} {config.username}"  # The parser finds the owner's address here.
        text = "\n".join(["BEGIN:VCALENDAR", "VERSION:2.0", title, *components, "END:VCALENDAR"])
        return await asyncio.to_thread(build_snapshot, self.host.kind, config.name, text, cursor, self.host.clock.now())

    @override
    async def write(self, config: CalDavConfig, person: str, events: Mapping[str, str]) -> None:
        """Create, update and remove the calendar events of a person's decisions.

        Args:
            events: iCalendar texts by UID. Events that were written for the person earlier and are not listed are
                removed.
        """
        await asyncio.to_thread(self._run, config, lambda calendars: _write_events(calendars, person, events))

    def _run[T](self, config: CalDavConfig, work: Callable[[list[Any]], T]) -> T:
        """Connect, and run `work` on the chosen calendars. Blocks."""
        with closing(_GuardedDavClient(self.host, config)) as client:
            return work(_find_calendars(client, config.calendar))


class _GuardedDavClient(DAVClient):
    """Sends all of the library's requests through the SSRF guard. Use it in a thread without an event loop."""

    def __init__(self, host: ConnectorHost, config: CalDavConfig) -> None:
        self._host = host
        self._root = parse_url(config.url.get_secret_value())
        self._login = b64encode(f"{config.username}:{config.password.get_secret_value()}".encode()).decode()
        self._deadline = time.monotonic() + _SESSION_S
        super().__init__(str(self._root), enable_rfc6764=False)  # That discovery would bypass `request`.

    @override
    def request(
        self, url: str, method: str = "GET", body: Any = "", headers: Any = None, *_args: Any, **_kwargs: Any
    ) -> DAVResponse:
        """Send one of the library's requests through the SSRF guard, with the login.

        Raises `IngestionError` after the session's deadline, and `RejectedInputError` if the URL is no CalDAV server.
        """
        if time.monotonic() > self._deadline:
            raise retryable_error(f"The calendar server took more than {_SESSION_S} seconds")

        sent = {"Content-Type": "text/xml", **(headers or {}), "Authorization": f"Basic {self._login}"}
        data = body.encode() if isinstance(body, str) else body
        answer = asyncio.run(self._host.request(method, str(parse_url(str(url), self._root)), sent, data))
        if method in ("PROPFIND", "REPORT") and (answer.status != 207 or not answer.body):
            advice = "Use the CalDAV URL from your provider's settings."
            raise RejectedInputError("not_found", "There is no CalDAV server at this URL.", advice)

        content = answer.body if answer.status == 207 or method == "GET" else b""
        media_type = "text/xml" if answer.status == 207 else "text/calendar"
        response: Any = httpx.Response(answer.status, headers={"Content-Type": media_type}, content=content)
        return DAVResponse(response, self)


def _find_calendars(client: Any, name: str) -> list[Any]:
    """Return the calendar at the client's URL, or else the account's event calendars called `name`.

    Without a name, those are all of them, and its lists of tasks.

    Raises `RejectedInputError` if there is none.
    """
    direct = client.calendar(url=client.url)
    properties = direct.get_properties([dav.ResourceType()], parse_response_xml=False)
    if properties.tree.find(f".//{cdav.Calendar.tag}") is not None:
        return [direct]

    everything = client.principal().get_calendars()
    calendars = _select_holding(everything, "VEVENT")
    if chosen := [calendar for calendar in calendars if not name or calendar.get_display_name() == name]:
        return chosen if name else everything
    raise RejectedInputError("not_found", "The account has no such calendar.", _advise_choice(calendars))


def _select_holding(calendars: list[Any], component: str) -> list[Any]:
    """Return the calendars that can hold a component, such as "VTODO"."""
    return [calendar for calendar in calendars if component in calendar.get_supported_components()]


def _advise_choice(calendars: list[Any]) -> str:
    """Return the advice that tells the person which calendars they can choose."""
    names = ", ".join(sorted(str(calendar.get_display_name()) for calendar in calendars))
    return f"Set `calendar` to one of: {names}." if names else "Create a calendar first."


def _read_components(calendars: list[Any]) -> list[str]:
    """Download the calendars' events, tasks and time zones as distinct, sorted iCalendar components."""
    items = [event for calendar in _select_holding(calendars, "VEVENT") for event in calendar.get_events()]
    for calendar in _select_holding(calendars, "VTODO"):
        items += calendar.get_todos(include_completed=True)  # Otherwise it omits a task that was opened again.
    return sorted({found[0] for item in items for found in _COMPONENT.finditer(item.data)})


def _write_events(calendars: list[Any], person: str, events: Mapping[str, str]) -> None:
    """Add, update and delete the events written for a person, so that they equal `events` (iCalendar texts by UID).

    A property on each copy identifies its person and contents, so no state is kept and a retry is safe. Raises
    `RejectedInputError` unless exactly one of the calendars takes events.
    """
    calendars = _select_holding(calendars, "VEVENT")
    if len(calendars) != 1:
        raise RejectedInputError("bad_connection", "Write-back needs a single calendar.", _advise_choice(calendars))

    calendar = calendars[0]
    marker = f"X-PARLEY-COPY:{_hash_text(person)}-"
    stored = {str(event.id): event for event in calendar.get_events()}
    for uid, copy in stored.items():
        if uid not in events and marker in copy.data:
            copy.delete()

    for uid, text in events.items():
        revision = marker + _hash_text(text)
        data = text.replace("\nBEGIN:VEVENT\r\n", f"\nBEGIN:VEVENT\r\n{revision}\r\n")
        headers = {"Content-Type": "text/calendar; charset=utf-8"}
        if (copy := stored.get(uid)) is None:
            calendar.client.put(f"{str(calendar.url).rstrip('/')}/{uid}.ics", data, headers | {"If-None-Match": "*"})
        elif marker in copy.data and revision not in copy.data:
            calendar.client.put(str(copy.url), data, headers)


def _hash_text(text: str) -> str:
    """Return the first 16 hex digits of a text's SHA-256."""
    return hashlib.sha256(text.encode()).hexdigest()[:16]
