"""Guarded requests to calendar servers. Errors never quote a URL, because it may be the credential."""

import re
from collections.abc import Mapping

from ingestion.connectors.base import access_error, retryable_error, silence_loggers
from ingestion.connectors.web.client import FetchError, WebClient, WebClientConfig, WebResponse
from ingestion.connectors.web.ssrf import AddressGuard, WebAddress, resolve
from ingestion.parsers.base import RejectedInputError
from parley.settings import CalendarSettings

silence_loggers("httpcore")

_TIMEOUT_S = 60.0
_MAX_URL_LENGTH = 2000
_MAX_REDIRECTS = 5
_MAX_MB = 20


def parse_url(text: str, base: WebAddress | None = None) -> WebAddress:
    """Parse a calendar's URL, or one that the server at `base` refers to. `webcal` means HTTPS.

    Raises:
        RejectedInputError: If it is invalid, or leads from HTTPS to HTTP.
    """
    address = WebAddress.parse(re.sub(r"(?i)^\s*webcals?://", "https://", text), base, _MAX_URL_LENGTH)
    if address is None:
        advice = "Start it with https:// or webcal://, and leave out user name and password."
        raise RejectedInputError("bad_connection", "The calendar's URL is not valid.", advice)
    if base and (base.scheme, address.scheme) == ("https", "http"):
        advice = "Give the calendar's final https:// URL."
        raise RejectedInputError("forbidden_address", "The calendar server refers to an unencrypted URL.", advice)
    return address


async def send_request(
    settings: CalendarSettings, method: str, address: WebAddress, headers: Mapping[str, str], body: bytes | None = None
) -> WebResponse:
    """Send a request and follow redirects, with the SSRF guard at every step. Credentials stay with their origin.

    Raises:
        RejectedInputError: For a forbidden address, a refusal or an oversized response.
        IngestionError: For a temporary failure.
    """
    config = WebClientConfig(AddressGuard.from_networks(settings.networks), resolve, "Parley", _TIMEOUT_S)
    async with WebClient(config) as client:
        for _ in range(_MAX_REDIRECTS + 1):
            try:
                response = await client.send(method, address, headers, body, _MAX_MB << 20)
            except FetchError as error:
                raise retryable_error(f"The calendar server did not answer: {error}") from None
            except RejectedInputError as error:
                advice = "The server's owner can allow it in PARLEY_CALENDARS__NETWORKS."
                raise RejectedInputError(error.code, str(error), advice) from None

            if response.status not in (301, 302, 303, 307, 308):
                return _check_response(response)
            address = parse_url(response.headers.get("location", ""), address)
            if address.origin != response.address.origin:
                headers = {name: value for name, value in headers.items() if name != "Authorization"}
    raise retryable_error("The calendar server redirects too often")


def _check_response(response: WebResponse) -> WebResponse:
    """Return a successful response, or raise the error that fits its status or size."""
    if response.status in (401, 403):
        advice = "Check the URL, the password and your rights, and connect it again."
        raise access_error("The calendar server denied access.", advice)
    if response.status in (404, 405, 410):
        raise RejectedInputError("not_found", "There is no calendar at this URL.", "Connect it with its current URL.")
    if response.status >= 300:
        raise retryable_error(f"The calendar server answered {response.status}", response.retry_after_s)
    if response.too_large:
        raise RejectedInputError("too_large", f"The calendar exceeds {_MAX_MB} MB.", "Archive its old events.")
    return response
