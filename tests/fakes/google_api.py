"""A local fake of Google's OAuth endpoints and Calendar `events.list`.

Like the real API, it rejects sync tokens with time bounds, ties page tokens to their query and applies the `fields`
mask. `rejections` are the responses to the first requests, with None for a normal one.
"""

import base64
import hashlib
import json
import re
import secrets
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any, cast
from urllib.parse import unquote, urlencode

from tests.fakes.http_server import Answer, HttpServer, Request

REFRESH = "1//refresh-token"
CLIENT = "client.example"
SECRET = "client-secret"
ACCESS = "ya29.access-token"
BOUNDS = {"timeMin", "timeMax"}
PARAMETERS = {"singleEvents", "maxResults", "syncToken", "pageToken", "fields", "alt", *BOUNDS}
MASK = re.compile(r"\w+|[(),]")


@dataclass
class Calendar:
    """`changes` holds the initial items, followed by the items of each update."""

    summary: str
    changes: list[list[dict[str, Any]]] = field(default_factory=list[list[dict[str, Any]]])
    page_size: int = 2500
    expired_tokens: set[str] = field(default_factory=set[str])


def google_api(calendars: dict[str, Calendar], rejections: Iterable[Answer | None] = ()) -> HttpServer:
    waiting = iter(rejections)
    grants: dict[str, dict[str, str]] = {}

    def answer(request: Request) -> Answer | None:
        if (request.method, request.path) == ("POST", "/token"):
            return _redeem(request.form, grants) if "code" in request.form else _token(request.form)
        if request.path == "/o/oauth2/v2/auth":
            return _consent(request.query, grants)
        if request.headers.get("authorization") != f"Bearer {ACCESS}":
            return _error(401, "authError")
        match request.path.split("/")[1:]:
            case ["calendar", "v3", "calendars", name, "events"] if set(request.query) <= PARAMETERS:
                calendar = calendars.get(unquote(name))
                if calendar is None:
                    return _error(404, "notFound")
                return next(waiting, None) or _events(calendar, request.query)
            case _:
                return None

    return HttpServer(answer)


def error_response(status: int, reason: str) -> Answer:
    return _error(status, reason)


def google_environment(server: HttpServer) -> dict[str, str]:
    return {
        "PARLEY_CONNECTORS__GOOGLE_CALENDAR__CLIENT_ID": CLIENT,
        "PARLEY_CONNECTORS__GOOGLE_CALENDAR__CLIENT_SECRET": SECRET,
        "PARLEY_CONNECTORS__GOOGLE_CALENDAR__BASE_URL": server.base_url,
        "OAUTHLIB_INSECURE_TRANSPORT": "1",
    }


def _consent(query: dict[str, str], grants: dict[str, dict[str, str]]) -> Answer | None:
    """Play a user who agrees at once."""
    required = {"client_id": CLIENT, "response_type": "code", "code_challenge_method": "S256", "access_type": "offline"}
    if not required.items() <= query.items():
        return None
    grants[code := secrets.token_hex()] = query
    result = urlencode({"state": query["state"], "code": code})
    return Answer(302, headers={"location": f"{query['redirect_uri']}?{result}"})


def _redeem(form: dict[str, str], grants: dict[str, dict[str, str]]) -> Answer:
    if (form["client_id"], form["client_secret"]) != (CLIENT, SECRET):
        return _json({"error": "invalid_client"}, 401)
    grant = grants.pop(form["code"], {})
    challenge = base64.urlsafe_b64encode(hashlib.sha256(form["code_verifier"].encode()).digest()).decode().rstrip("=")
    if (grant.get("code_challenge"), grant.get("redirect_uri")) != (challenge, form["redirect_uri"]):
        return _json({"error": "invalid_grant"}, 400)
    tokens = {"access_token": ACCESS, "refresh_token": REFRESH}
    return _json(tokens | {"expires_in": 3599, "token_type": "Bearer", "scope": grant["scope"]})


def _token(form: dict[str, str]) -> Answer:
    expected = {"grant_type": "refresh_token", "client_id": CLIENT, "client_secret": SECRET, "refresh_token": REFRESH}
    if form != expected:
        return _json({"error": "invalid_grant", "error_description": "Token has been expired or revoked."}, 400)
    return _json({"access_token": ACCESS, "expires_in": 3599, "token_type": "Bearer"})


def _events(calendar: Calendar, query: dict[str, str]) -> Answer:
    assert query["singleEvents"] == "true"
    token = query.get("syncToken")
    assert not (token and BOUNDS & set(query)), "a sync token does not go with time bounds"
    if token in calendar.expired_tokens:
        return _error(410, "fullSyncRequired")
    if token is None:
        latest: dict[str, dict[str, Any]] = {item["id"]: item for change in calendar.changes for item in change}
        items = [item for item in latest.values() if item.get("status") != "cancelled"]
    else:
        items = [item for change in calendar.changes[int(token.removeprefix("sync-")) :] for item in change]
    page = query.get("pageToken", f"{token}:0")
    asked, _, first = page.rpartition(":")
    assert asked == str(token), "a page's token goes with the question that gave it"
    last = int(first) + calendar.page_size
    head = {"kind": "calendar#events", "summary": calendar.summary, "timeZone": "Europe/Berlin", "etag": '"p1"'}
    following = {"nextPageToken": f"{token}:{last}"} if last < len(items) else {}
    done = {} if following else {"nextSyncToken": f"sync-{len(calendar.changes)}"}
    whole = {**head, "items": items[int(first) : last], **following, **done}
    return _json(_apply_mask(whole, _parse_mask(iter(MASK.findall(query["fields"])))) if "fields" in query else whole)


def _parse_mask(words: Iterator[str]) -> dict[str, Any]:
    """Parse "kind,items(id)" into {"kind": {}, "items": {"id": {}}}."""
    mask: dict[str, Any] = {}
    name = ""
    for word in words:
        if word == ")":
            break
        if word == "(":
            mask[name] = _parse_mask(words)
        elif word != ",":
            name = word
            mask[name] = {}
    return mask


def _apply_mask(value: Any, mask: dict[str, Any]) -> Any:
    """Keep the fields in the mask. An empty mask keeps all."""
    if isinstance(value, list):
        return [_apply_mask(element, mask) for element in cast(list[Any], value)]
    if not mask or not isinstance(value, dict):
        return value
    return {name: _apply_mask(child, mask[name]) for name, child in cast(dict[str, Any], value).items() if name in mask}


def _error(status: int, reason: str) -> Answer:
    detail = {"domain": "global", "reason": reason, "message": reason}
    return _json({"error": {"code": status, "message": reason, "errors": [detail]}}, status)


def _json(body: dict[str, Any], status: int = 200) -> Answer:
    return Answer(status, json.dumps(body).encode())
