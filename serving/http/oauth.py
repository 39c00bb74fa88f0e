"""The web page's sign-in: the OAuth authorization code flow with PKCE (RFC 7636).

The server relays both requests, so that the page contacts no other host and the issuer needs no CORS. It acts as a
public client and stores nothing. The issuer checks `redirect_uri`, and the page checks `state`.
"""

from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager
from typing import Annotated, Literal
from urllib.parse import urlsplit

import httpx
from fastapi import APIRouter, Request
from pydantic import BaseModel, Field, HttpUrl, ValidationError

from parley.errors import RequestError
from parley.settings import AuthSettings
from serving.api.schema import Schema
from serving.auth.tokens import LOCAL_ISSUER
from serving.http.authentication import RESOURCE_METADATA_PATH
from serving.http.dependencies import ServicesDep

router = APIRouter(include_in_schema=False)

_Text = Annotated[str, Field(max_length=4096)]


class AuthorizationIn(Schema):
    """The page's parameters for the authorization request."""

    state: _Text
    code_challenge: _Text
    redirect_uri: _Text
    prompt: Literal["login"] | None = None


class TokenIn(Schema):
    """An authorization code and its PKCE verifier."""

    code: _Text
    code_verifier: _Text
    redirect_uri: _Text


class AuthorizationOut(Schema):
    """The issuer's sign-in URL."""

    url: str


class TokenOut(BaseModel):
    """The part of the issuer's token response that the page needs."""

    access_token: str


class _Endpoints(BaseModel):
    authorization_endpoint: HttpUrl
    token_endpoint: HttpUrl


@asynccontextmanager
async def _connect_to_issuer(auth: AuthSettings) -> AsyncGenerator[tuple[httpx.AsyncClient, _Endpoints]]:
    """Discover the issuer's endpoints. Raise a 404 if none is configured, or a 503 if it fails."""
    if auth.issuer is None or auth.issuer == LOCAL_ISSUER or not auth.client_id:
        raise RequestError(
            "Browser sign-in is not configured.", 404, "Set PARLEY_AUTH__ISSUER and PARLEY_AUTH__CLIENT_ID."
        )
    try:
        async with httpx.AsyncClient(timeout=10) as http:
            discovery = await http.get(f"{auth.issuer.rstrip('/')}/.well-known/openid-configuration")
            yield http, _Endpoints.model_validate_json(discovery.content)
    except (httpx.HTTPError, ValidationError) as cause:
        raise RequestError("The issuer is unavailable.", 503, "Try again; check PARLEY_AUTH__ISSUER.") from cause


def build_resource_parameter(auth: AuthSettings) -> dict[str, str]:
    """Return the `resource` parameter (RFC 8707), or nothing if it is disabled or would be invalid.

    Issuers accept only an absolute URI without a fragment.
    """
    is_indicator = bool(urlsplit(auth.audience).scheme) and "#" not in auth.audience
    return {"resource": auth.audience} if auth.send_resource and is_indicator else {}


@router.post("/auth/authorize")
async def authorize(body: AuthorizationIn, services: ServicesDep) -> AuthorizationOut:
    """Build the URL to which the page redirects for sign-in."""
    auth = services.settings.auth
    query = {"response_type": "code", "scope": "openid", "code_challenge_method": "S256"}
    query |= {"client_id": auth.client_id, "audience": auth.audience, **body.model_dump(exclude_none=True)}
    query |= build_resource_parameter(auth)  # `audience` is the same for Auth0
    async with _connect_to_issuer(auth) as (_, endpoints):
        return AuthorizationOut(url=str(httpx.URL(str(endpoints.authorization_endpoint)).copy_merge_params(query)))


@router.post("/auth/token")
async def redeem_code(body: TokenIn, services: ServicesDep) -> TokenOut:
    """Exchange an authorization code for an access token."""
    auth = services.settings.auth
    form = {"grant_type": "authorization_code", "client_id": auth.client_id, **body.model_dump()}
    form |= build_resource_parameter(auth)
    async with _connect_to_issuer(auth) as (http, endpoints):
        response = await http.post(str(endpoints.token_endpoint), data=form)
        if response.is_client_error:
            advice = "Sign in again. At the issuer the page must be a public client (a single-page application)."
            raise RequestError("The issuer refused the sign-in.", 400, advice)
        return TokenOut.model_validate_json(response.content)


@router.get(RESOURCE_METADATA_PATH + "{resource:path}")
async def get_resource_metadata(resource: str, request: Request, services: ServicesDep) -> dict[str, object]:
    """Get the protected resource metadata (RFC 9728), from which MCP clients discover the issuer."""
    issuer = services.settings.auth.issuer
    return {
        "resource": str(request.base_url).rstrip("/") + resource,
        "resource_name": "Parley",
        "bearer_methods_supported": ["header"],
        **({} if issuer in (None, LOCAL_ISSUER) else {"authorization_servers": [issuer]}),
    }
