"""Connector for iCal subscription URLs."""

import asyncio
from collections.abc import Mapping
from typing import Any

from ingestion.connectors.base import FetchResult, parse_config
from ingestion.connectors.calendars.snapshots import LiveCalendarConfig, build_snapshot
from ingestion.connectors.calendars.transport import parse_url, send_request
from ingestion.parsers.documents.text import decode_text
from parley.ports import Clock
from parley.settings import CalendarSettings


class IcalConnector:
    """Reads a published calendar over HTTP(S) or webcal."""

    kind = "ical"

    def __init__(self, settings: CalendarSettings, clock: Clock) -> None:
        self._settings, self._clock = settings, clock

    def validate(self, config: Mapping[str, Any]) -> None:
        """Raise `RejectedInputError` if the name or the URL is invalid."""
        parse_url(parse_config(LiveCalendarConfig, config).url.get_secret_value())

    async def fetch(self, config: Mapping[str, Any], cursor: Mapping[str, Any]) -> FetchResult:
        """Fetch the whole calendar, or no file if nothing changed since `cursor`."""
        params = parse_config(LiveCalendarConfig, config)
        address = parse_url(params.url.get_secret_value())
        response = await send_request(self._settings, "GET", address, {"Accept": "text/calendar, */*"})
        text, _ = decode_text(params.name, response.body)
        return await asyncio.to_thread(build_snapshot, self.kind, params.name, text, cursor, self._clock.now())
