"""What a site allows and offers a crawler: robots.txt, sitemaps, and a page's links and directives."""

import posixpath
import re
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from urllib.parse import parse_qsl, unquote

from defusedxml import DefusedXmlException
from defusedxml.ElementTree import ParseError, fromstring
from lxml import etree
from protego import Protego

from ingestion.connectors.base import retryable_error
from ingestion.connectors.web.client import FetchError, WebClient, WebResponse
from ingestion.connectors.web.ssrf import WebAddress
from ingestion.parsers.base import RejectedInputError
from ingestion.parsers.documents.markup import TRACKING
from parley.errors import IngestionError

_MAX_LINKS = 2_000
_NOFOLLOW_RELS = {"nofollow", "ugc", "sponsored"}
_REFRESH = re.compile(r"""\s*[12]?\d(?:\.\d*)?[;,\s]+(?:url\s*=\s*)?['"]?([^'"]+)""", re.IGNORECASE)  # Under 30 s.
_FILE_ENDING = re.compile(r"(?:/index|/default)?\.(?:[sx]?html?|php|aspx?)$")

UrlFilter = Callable[[WebAddress], bool]
RequestGate = Callable[[WebAddress], Awaitable[bool]]

REDIRECTS = frozenset([301, 302, 303, 307, 308])
_MAX_REDIRECTS = 5
_MAX_ROBOTS_BYTES = 500 * 1024  # The minimum that RFC 9309 requires.
_MAX_SITEMAP_BYTES = 2 * 1024 * 1024
_MAX_SITEMAPS = 5
_MAX_SITEMAP_URLS = 10_000


def is_below(address: WebAddress, start: WebAddress) -> bool:
    """Return whether an address has the path of `start` or a deeper one, and its query. Hosts are not compared."""
    path, query = _split_target(address)
    root, required = _split_target(start)
    return path.startswith(root) and required == {pair for pair in query if pair[0] in dict(required)}


def _split_target(address: WebAddress) -> tuple[str, set[tuple[str, str]]]:
    """Return the path as a folder ("/ana/" for "/ana.html" and "/ana/index.html"), and the query without tracking."""
    path, _, query = address.target.partition("?")
    path = posixpath.normpath(unquote(path).replace("\\", "/"))
    pairs = {pair for pair in parse_qsl(query, keep_blank_values=True) if not TRACKING.fullmatch(pair[0])}
    return _FILE_ENDING.sub("", path).rstrip("/") + "/", pairs


@dataclass
class PageLinks:
    """A page's distinct links in order (from its first 2,000), canonical URL, `meta` refresh and robots directives."""

    links: list[WebAddress] = field(default_factory=list[WebAddress])
    canonical: WebAddress | None = None
    refresh: WebAddress | None = None
    has_text: bool = False
    rules: set[str] = field(default_factory=set[str])

    @property
    def may_follow(self) -> bool:
        """Whether crawlers may follow the page's links."""
        return not self.rules & {"nofollow", "none"}

    @property
    def may_index(self) -> bool:
        """Whether crawlers may store the page."""
        return not self.rules & {"noindex", "none"}


def extract_links(body: bytes, charset: str, address: WebAddress, header: str, robot: str) -> PageLinks:
    """Stream-parse HTML for links and robots directives, without building a tree.

    Args:
        address: Base for relative links.
        header: Value of the X-Robots-Tag header.
        robot: This crawler's name.
    """
    target = _LinkCollector(address, robot)
    target.add_header(header)
    parser = _build_parser(target, charset)
    for start in range(0, len(body), 1 << 16):
        parser.feed(body[start : start + (1 << 16)])
    if body:
        parser.close()
    return target.result


def _build_parser(target: "_LinkCollector", charset: str) -> "etree.HTMLParser[PageLinks]":
    """Build a streaming HTML parser that reports to `target`. An unknown charset is ignored."""
    try:
        return etree.HTMLParser(target=target, encoding=charset or None, huge_tree=True)
    except LookupError:  # a charset that does not exist
        return etree.HTMLParser(target=target, huge_tree=True)


class _LinkCollector:
    """An lxml parser target that collects a page's links and directives in `result`."""

    def __init__(self, address: WebAddress, robot: str) -> None:
        self._base = address
        self._robot = robot.lower()
        self._seen: set[WebAddress] = set()
        self._remaining = _MAX_LINKS
        self._has_base = False
        self._is_hidden = False
        self.result = PageLinks()

    def start(self, tag: str, attributes: Mapping[str, str]) -> None:
        """Take in an opening tag: a link, a canonical or base URL, a robots directive or a refresh."""
        self._is_hidden = tag in ("script", "style", "title", "noscript")
        if tag in ("a", "area", "frame"):
            self._add_link(attributes)
        elif tag == "link" and "canonical" in attributes.get("rel", "").lower().split():
            self.result.canonical = self.result.canonical or WebAddress.parse(attributes.get("href", ""), self._base)
        elif tag == "meta" and attributes.get("name", "").strip().lower() in ("robots", self._robot):
            self.result.rules |= _parse_directives(attributes.get("content", ""))
        elif tag == "meta" and attributes.get("http-equiv", "").lower() == "refresh":
            if refresh := _REFRESH.match(attributes.get("content", "")):
                self.result.refresh = WebAddress.parse(refresh[1], self._base)
        elif tag == "base" and not self._has_base and (href := attributes.get("href")):
            self._has_base = True
            self._base = WebAddress.parse(href, self._base) or self._base

    def end(self, _: str) -> None:
        """Take in a closing tag, after which text is visible again."""
        self._is_hidden = False

    def data(self, text: str) -> None:
        """Note whether the page has any visible text."""
        self.result.has_text |= bool(text.strip()) and not self._is_hidden

    def add_header(self, header: str) -> None:
        """Apply an X-Robots-Tag such as "noindex, nofollow" or "somebot: noindex"."""
        agent = ""
        for part in header.lower().split(","):
            name, colon, rest = part.partition(":")
            if colon and name.strip() not in ("unavailable_after", "max-snippet", "max-image-preview"):
                agent = name.strip()
                part = rest
            if agent in ("", self._robot):
                self.result.rules |= _parse_directives(part)

    def close(self) -> PageLinks:
        return self.result

    def _add_link(self, attributes: Mapping[str, str]) -> None:
        """Record a link's address, unless it is repeated, marked as not to be followed, or beyond the limit."""
        href = attributes.get("href") or attributes.get("src")
        if not href or self._remaining == 0 or set(attributes.get("rel", "").lower().split()) & _NOFOLLOW_RELS:
            return
        self._remaining -= 1
        address = WebAddress.parse(href, self._base)
        if address is not None and address not in self._seen:
            self._seen.add(address)
            self.result.links.append(address)


def _parse_directives(text: str) -> set[str]:
    return {word.strip() for word in text.lower().split(",")}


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
        """Fetch through up to five redirects; None if they leave the site."""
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
        except (FetchError, RejectedInputError):
            return False, []
        return parse_sitemap(page.body) if page.status == 200 and not page.too_large else (False, [])


def parse_sitemap(body: bytes) -> tuple[bool, list[str]]:
    """Return whether a sitemap is an index, and its URLs. Invalid or malicious XML gives no URLs."""
    try:
        root = fromstring(body, forbid_dtd=True)
    except (ParseError, DefusedXmlException, ValueError):
        return False, []
    locations = root.findall(".//{*}loc")[:_MAX_SITEMAP_URLS]
    return root.tag.endswith("sitemapindex"), [location.text or "" for location in locations]
