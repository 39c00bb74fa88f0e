"""Connector for a public LinkedIn profile page, where robots.txt allows fetching it.

LinkedIn admits only crawlers that it lists. The connector never signs in or poses as a browser. If it is blocked, the
user is advised to upload their export.
"""

import hashlib
import re
from collections.abc import Mapping
from typing import Any, override

from ingestion.connectors.base import (
    Connector,
    ConnectorSettings,
    FetchedFile,
    FetchResult,
    access_error,
    retryable_error,
)
from ingestion.connectors.builtin import LinkedInConfig
from ingestion.connectors.host import ConnectorHost
from ingestion.connectors.web.client import FetchError, WebClient, WebClientConfig, WebResponse
from ingestion.connectors.web.crawl import CrawlLimits
from ingestion.connectors.web.robots import REDIRECTS, RobotsCache
from ingestion.connectors.web.ssrf import AddressGuard, WebAddress, resolve
from ingestion.connectors.website import USER_AGENT
from ingestion.parsers.base import RejectedInputError
from ingestion.parsers.profiles.linkedin_page import LinkedInPageParser
from parley.errors import IngestionError

_EXPORT_ADVICE = (
    "Upload your export instead (LinkedIn: Settings > Data privacy > Get a copy of your data), "
    "or your profile saved as a page or as PDF."
)
_PROFILE = re.compile(r"(?:(?:https?://)?(?:\w{1,3}\.)?linkedin\.com/)?(?:in/)?([\w%-]{3,100})/?(?:[?#].*)?", re.I)
_MAX_REQUESTS = 3


class LinkedInConnector(Connector[LinkedInConfig, ConnectorSettings]):
    """Fetches a profile anonymously. It is attributed to the user only if it has their name."""

    def __init__(
        self, settings: ConnectorSettings, host: ConnectorHost, base_url: str = "https://www.linkedin.com"
    ) -> None:
        super().__init__(settings, host)
        self._base_url = base_url
        self._http_config = WebClientConfig(
            AddressGuard.from_networks(settings.networks), resolve, USER_AGENT, CrawlLimits.timeout_s
        )

    @override
    def validate(self, config: LinkedInConfig) -> None:
        """Raise `RejectedInputError` unless the address is a profile URL or name."""
        self._parse_address(config)

    @override
    async def fetch(self, config: LinkedInConfig, cursor: Mapping[str, Any]) -> FetchResult:
        """Fetch the profile page, returning no file if its hash equals the one in `cursor`."""
        address = self._parse_address(config)
        try:
            async with WebClient(self._http_config) as client:
                body = _require_profile(await self._fetch_page(client, address))
        except FetchError as cause:
            raise retryable_error(f"LinkedIn does not answer: {cause}. {_EXPORT_ADVICE}") from cause
        except IngestionError as cause:
            raise IngestionError(f"{cause}. {_EXPORT_ADVICE}", retryable=True, **cause.context) from cause

        sha256 = hashlib.sha256(body).hexdigest()
        file = FetchedFile(name=f"https://www.linkedin.com{address.target}", media_type="text/html", data=body)
        return FetchResult(files=() if cursor.get("sha256") == sha256 else (file,), cursor={"sha256": sha256})

    async def _fetch_page(self, client: WebClient, address: WebAddress) -> WebResponse:
        """Fetch a profile, following redirects to a renamed one but not to the sign-in page.

        Raises `RejectedInputError` if robots.txt forbids it or there are too many redirects.
        """
        robots = RobotsCache(client, self._http_config.user_agent)
        for _ in range(_MAX_REQUESTS):
            if not (await robots.get_rules(address)).allows(address):
                raise RejectedInputError(
                    "robots", f"LinkedIn's robots.txt does not let {robots.robot} read profiles.", _EXPORT_ADVICE
                )

            page = await client.get(address, ("text/html",), CrawlLimits.page_bytes)
            redirect = WebAddress.parse(page.headers.get("location", ""), address) if page.status in REDIRECTS else None
            if redirect is None or redirect.origin != address.origin or not redirect.target.startswith("/in/"):
                return page
            address = redirect
        raise RejectedInputError("not_found", "LinkedIn redirects too many times.", _EXPORT_ADVICE)

    def _parse_address(self, config: LinkedInConfig) -> WebAddress:
        """Return the address of a connection's profile, or raise `RejectedInputError`."""
        text = config.address
        match = _PROFILE.fullmatch(text)
        if match is None or (address := WebAddress.parse(f"{self._base_url}/in/{match[1]}")) is None:
            raise RejectedInputError(
                "bad_connection",
                f"{text!r} is not a LinkedIn profile URL.",
                "Give it as https://www.linkedin.com/in/name.",
            )
        return address


def _require_profile(page: WebResponse) -> bytes:
    """Return the body if it is a profile. Else raise `RejectedInputError`, or `IngestionError` if a retry may help.

    LinkedIn blocks with status 999, or a sign-in page with 200.
    """
    if page.status == 429 or 500 <= page.status < 600:
        raise retryable_error(f"LinkedIn asks to wait ({page.status})", page.retry_after_s)
    if page.status in (404, 410):
        raise RejectedInputError("not_found", "LinkedIn has no public profile at this address.", _EXPORT_ADVICE)
    if page.too_large:
        raise RejectedInputError("too_large", "The profile's page is too large.", _EXPORT_ADVICE)
    if not LinkedInPageParser().can_parse("profile.html", page.body):
        raise access_error("LinkedIn shows this profile only to people who are signed in.", _EXPORT_ADVICE)
    return page.body
