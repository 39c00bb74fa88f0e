"""Extract a page's links, canonical URL and robots directives."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from lxml import etree

from ingestion.connectors.web.ssrf import WebAddress

_MAX_LINKS = 2_000
_NOFOLLOW_RELS = {"nofollow", "ugc", "sponsored"}


@dataclass
class PageLinks:
    """A page's distinct links in order (from its first 2,000), canonical URL and robots directives."""

    links: list[WebAddress] = field(default_factory=list[WebAddress])
    canonical: WebAddress | None = None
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
    try:
        return etree.HTMLParser(target=target, encoding=charset or None, huge_tree=True)
    except LookupError:  # a charset that does not exist
        return etree.HTMLParser(target=target, huge_tree=True)


class _LinkCollector:
    """An lxml parser target."""

    def __init__(self, address: WebAddress, robot: str) -> None:
        self._base, self._robot = address, robot.lower()
        self._seen: set[WebAddress] = set()
        self._remaining = _MAX_LINKS
        self._has_base = False
        self.result = PageLinks()

    def start(self, tag: str, attributes: Mapping[str, str]) -> None:
        if tag in ("a", "area"):
            self._add_link(attributes)
        elif tag == "link" and "canonical" in attributes.get("rel", "").lower().split():
            self.result.canonical = self.result.canonical or WebAddress.parse(attributes.get("href", ""), self._base)
        elif tag == "meta" and attributes.get("name", "").strip().lower() in ("robots", self._robot):
            self.result.rules |= _parse_directives(attributes.get("content", ""))
        elif tag == "base" and not self._has_base and (href := attributes.get("href")):
            self._has_base, self._base = True, WebAddress.parse(href, self._base) or self._base

    def add_header(self, header: str) -> None:
        """Apply an X-Robots-Tag such as "noindex, nofollow" or "somebot: noindex"."""
        agent = ""
        for part in header.lower().split(","):
            name, colon, rest = part.partition(":")
            if colon and name.strip() not in ("unavailable_after", "max-snippet", "max-image-preview"):
                agent, part = name.strip(), rest
            if agent in ("", self._robot):
                self.result.rules |= _parse_directives(part)

    def close(self) -> PageLinks:
        return self.result

    def _add_link(self, attributes: Mapping[str, str]) -> None:
        href = attributes.get("href", "")
        if not href or self._remaining == 0 or set(attributes.get("rel", "").lower().split()) & _NOFOLLOW_RELS:
            return
        self._remaining -= 1
        address = WebAddress.parse(href, self._base)
        if address is not None and address not in self._seen:
            self._seen.add(address)
            self.result.links.append(address)


def _parse_directives(text: str) -> set[str]:
    return {word.strip() for word in text.lower().split(",")}
