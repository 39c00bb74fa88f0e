"""Connector for a personal website on the public internet."""

import asyncio
import re
from collections.abc import Awaitable, Callable, Mapping
from importlib.metadata import version
from typing import Any

from pydantic import Field

from ingestion.connectors.base import ConnectorConfig, FetchResult, parse_config, run_with_timeout
from ingestion.connectors.web.client import WebClient, WebClientConfig
from ingestion.connectors.web.crawl import BATCH_S, Crawler, CrawlLimits
from ingestion.connectors.web.robots import RobotsCache
from ingestion.connectors.web.ssrf import AddressGuard, Resolver, WebAddress, resolve
from ingestion.parsers.base import RejectedInputError
from parley.settings import WebsiteSettings

USER_AGENT = f"ParleyBot/{version('parley')}"


class WebsiteConfig(ConnectorConfig):
    """The URL to start from. The scheme defaults to https."""

    address: str = Field(min_length=3, max_length=250)


class WebsiteConnector:
    """Fetches new and changed pages as the user's own, named by their final URLs.

    `resolve` and `pause` let tests replace DNS and sleeping.
    """

    kind = "website"

    def __init__(
        self,
        settings: WebsiteSettings,
        limits: CrawlLimits,
        resolve: Resolver = resolve,
        pause: Callable[[float], Awaitable[None]] = asyncio.sleep,
    ) -> None:
        self._limits = limits
        self._pause = pause
        guard = AddressGuard.from_networks(settings.networks)
        self._http_config = WebClientConfig(guard, resolve, USER_AGENT, limits.timeout_s)
        self._ports = frozenset(int(port) for port in settings.ports.split(","))

    def validate(self, config: Mapping[str, Any]) -> None:
        """Raise `RejectedInputError` if the URL is invalid, or has a forbidden port or IP address."""
        self._parse_address(config)

    async def fetch(self, config: Mapping[str, Any], cursor: Mapping[str, Any]) -> FetchResult:
        """Crawl one batch. `cursor` holds the known pages and the queue of an unfinished crawl."""
        start = self._parse_address(config)
        limits = self._limits
        timeout_s = 2 * BATCH_S + 10 * limits.timeout_s
        async with WebClient(self._http_config) as client:
            crawler = Crawler(client, RobotsCache(client, USER_AGENT), start, cursor, limits, self._ports, self._pause)
            return await run_with_timeout(timeout_s, start.host, crawler.fetch_batch())

    def _parse_address(self, config: Mapping[str, Any]) -> WebAddress:
        """Return a connection's start address. Raises `RejectedInputError` if it is invalid or a private IP address."""
        text = parse_config(WebsiteConfig, config).address
        address = WebAddress.parse(text if "://" in text else f"https://{text}")
        if address is None or address.port not in self._ports or "." not in address.host:
            raise RejectedInputError(
                "bad_connection",
                f"{text!r} is not the address of a website that can be read.",
                "Give it as https://name.example/, without user name and password.",
            )

        if re.fullmatch(r"[\d.]+", address.host) and not self._http_config.guard.allows(address.host):
            raise RejectedInputError(
                "forbidden_address", f"{text!r} is not on the public internet.", "Only public sites are read."
            )
        return address
