"""Connector for a personal website on the public internet."""

import asyncio
import re
from collections.abc import Awaitable, Callable, Mapping
from copy import replace
from importlib.metadata import version
from typing import Any, override

from ingestion.connectors.base import Connector, FetchResult
from ingestion.connectors.builtin import WebsiteConfig, WebsiteSettings
from ingestion.connectors.host import ConnectorHost
from ingestion.connectors.web.client import WebClient, WebClientConfig
from ingestion.connectors.web.crawl import Crawler, CrawlLimits
from ingestion.connectors.web.robots import RobotsCache
from ingestion.connectors.web.ssrf import AddressGuard, Resolver, WebAddress, resolve
from ingestion.parsers.base import RejectedInputError

USER_AGENT = f"ParleyBot/{version('parley')}"


class WebsiteConnector(Connector[WebsiteConfig, WebsiteSettings]):
    """Fetches new and changed pages as the user's own, named by their final URLs.

    `resolve` and `pause` let tests replace DNS and sleeping.
    """

    def __init__(
        self,
        settings: WebsiteSettings,
        host: ConnectorHost,
        limits: CrawlLimits = CrawlLimits(),  # noqa: B008  It is frozen.
        resolve: Resolver = resolve,
        pause: Callable[[float], Awaitable[None]] = asyncio.sleep,
    ) -> None:
        super().__init__(settings, host)
        self._limits = replace(limits, delay_s=limits.delay_s * host.pause_scale)
        self._pause = pause
        guard = AddressGuard.from_networks(settings.networks)
        self._http_config = WebClientConfig(guard, resolve, USER_AGENT, limits.timeout_s)
        self._ports = frozenset(int(port) for port in settings.ports.split(","))

    @override
    def validate(self, config: WebsiteConfig) -> None:
        """Raise `RejectedInputError` if the URL is invalid, or has a forbidden port or IP address."""
        self._parse_address(config)

    @override
    async def fetch(self, config: WebsiteConfig, cursor: Mapping[str, Any]) -> FetchResult:
        """Crawl one batch. `cursor` holds the known pages and the queue of an unfinished crawl."""
        start = self._parse_address(config)
        async with WebClient(self._http_config) as client:
            robots = RobotsCache(client, USER_AGENT)
            crawler = Crawler(client, robots, start, cursor, self._limits, self._ports, self._pause)
            return await crawler.fetch_batch()

    def _parse_address(self, config: WebsiteConfig) -> WebAddress:
        """Return a connection's start address. Raises `RejectedInputError` if it is invalid or a private IP address."""
        text = config.address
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
