"""What a site allows and offers a crawler: its robots.txt and sitemaps."""

import re
from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from defusedxml import DefusedXmlException
from defusedxml.ElementTree import ParseError, fromstring
from protego import Protego

from ingestion.connectors.base import retryable_error
from ingestion.connectors.web.client import FetchError, WebClient, WebResponse
from ingestion.connectors.web.links import is_below
from ingestion.connectors.web.ssrf import WebAddress
from ingestion.parsers.base import RejectedInputError
from parley.errors import IngestionError

UrlFilter = Callable[[WebAddress], bool]
RequestGate = Callable[[WebAddress], Awaitable[bool]]

REDIRECTS = frozenset([301, 302, 303, 307, 308])
_MAX_REDIRECTS = 5
_MAX_ROBOTS_BYTES = 500 * 1024  # The minimum that RFC 9309 requires.
_MAX_SITEMAP_BYTES = 2 * 1024 * 1024
_MAX_SITEMAPS = 5
_MAX_SITEMAP_URLS = 10_000


@dataclass(frozen=True)
class RobotsRules:
    """One origin's robots.txt, as it applies to the crawler named `robot`."""

    parsed: Protego
    robot: str

    def allows(self, address: WebAddress) -> bool:
        """Return whether the crawler may fetch a URL."""
        return self.parsed.can_fetch(str(address), self.robot)

    @property
    def delay_s(self) -> float:
        """The requested seconds between requests, or 0 if unspecified."""
        rate = self.parsed.request_rate(self.robot)
        paced = rate.seconds / rate.requests if rate is not None and rate.requests > 0 else 0.0
        return max(0.0, self.parsed.crawl_delay(self.robot) or 0.0, paced)

    @property
    def sitemaps(self) -> list[str]:
        """The first five sitemap URLs."""
        return list(self.parsed.sitemaps)[:_MAX_SITEMAPS]


class RobotsCache:
    """Fetches robots.txt once per origin. `robot` is the user agent without its version."""

    def __init__(self, client: WebClient, user_agent: str) -> None:
        self._client = client
        self.robot = re.split(r"[/ ]", user_agent)[0]
        self._rules: dict[str, RobotsRules | IngestionError | RejectedInputError] = {}

    async def get_rules(self, address: WebAddress) -> RobotsRules:
        """Return the rules for a URL's origin. Following RFC 9309, a missing file allows everything.

        Raises:
            IngestionError: Retryable, if the server fails.
            RejectedInputError: If the host resolves to a forbidden address.
        """
        if address.origin not in self._rules:
            try:
                self._rules[address.origin] = RobotsRules(Protego.parse(await self._fetch_text(address)), self.robot)
            except (IngestionError, RejectedInputError) as error:
                self._rules[address.origin] = error

        cached = self._rules[address.origin]
        if not isinstance(cached, RobotsRules):
            raise cached
        return cached

    async def _fetch_text(self, address: WebAddress) -> str:
        """Download an origin's robots.txt, or return "" if it has none. Raises `IngestionError` if its server fails."""
        url = WebAddress(address.scheme, address.host, address.port, "/robots.txt")
        page = await self._follow_redirects(url)
        if page is None or (400 <= page.status < 500 and page.status != 429) or page.status in REDIRECTS:
            return ""
        if page.status != 200:
            raise retryable_error(f"{address.host} did not serve its robots.txt ({page.status})", page.retry_after_s)
        return page.body.decode("utf-8-sig", "replace").replace("\x00", "")

    async def _follow_redirects(self, address: WebAddress) -> WebResponse | None:
        """Fetch a robots.txt through up to five redirects, or return None if they leave the site.

        Raises a retryable `IngestionError` if the server does not answer.
        """
        page = None
        for _ in range(_MAX_REDIRECTS + 1):
            try:
                page = await self._client.get(address, (), _MAX_ROBOTS_BYTES)
            except FetchError as cause:
                raise retryable_error(f"{address.host} did not serve its robots.txt: {cause}") from cause

            redirect = WebAddress.parse(page.headers.get("location", ""), address)
            if page.status not in REDIRECTS or redirect is None:
                return page
            if redirect.site != address.site or redirect.port not in (address.port, 80, 443):
                return None
            address = redirect
        return page

    async def list_sitemap_pages(
        self, address: WebAddress, accept: UrlFilter, allow_request: RequestGate, limit: int
    ) -> list[WebAddress]:
        """Return up to `limit` URLs below `address` from its site's sitemaps, skipping unreadable ones.

        Args:
            accept: Filters both sitemap and page URLs.
            allow_request: Awaited before each sitemap request. False skips it.
        """
        pending = [WebAddress.parse(location, address) for location in (await self.get_rules(address)).sitemaps]
        accepted: dict[WebAddress, None] = {}
        for _ in range(_MAX_SITEMAPS):
            if not pending or len(accepted) >= limit:
                break
            url = pending.pop(0)
            if url is None or not accept(url) or not await allow_request(url):
                continue

            is_index, listed = await self._fetch_sitemap(url)
            urls = [WebAddress.parse(location, url) for location in listed]
            if is_index:
                pending += urls[:_MAX_SITEMAPS]
            else:
                accepted |= dict.fromkeys(page for page in urls if page and accept(page) and is_below(page, address))
        return list(accepted)[:limit]

    async def _fetch_sitemap(self, address: WebAddress) -> tuple[bool, list[str]]:
        """Download a sitemap, and return whether it is an index, and its URLs. An unreadable one has none."""
        try:
            page = await self._client.get(address, (), _MAX_SITEMAP_BYTES)
        except FetchError, RejectedInputError:
            return False, []
        return parse_sitemap(page.body) if page.status == 200 and not page.too_large else (False, [])


def parse_sitemap(body: bytes) -> tuple[bool, list[str]]:
    """Return whether a sitemap is an index, and its URLs. Invalid or malicious XML gives no URLs."""
    try:
        root = fromstring(body, forbid_dtd=True)
    except ParseError, DefusedXmlException, ValueError:
        return False, []
    locations = root.findall(".//{*}loc")[:_MAX_SITEMAP_URLS]
    return root.tag.endswith("sitemapindex"), [location.text or "" for location in locations]
