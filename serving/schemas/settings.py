"""Schemas for the LLM connection, rereading and connector set-up."""

from typing import Annotated, Literal

from pydantic import ConfigDict, Field, HttpUrl, field_validator

from parley.llm.state import BudgetStatus, LlmState
from parley.settings.groups import Thinking
from serving.schemas.base import Schema

_Token = Annotated[str, Field(max_length=4096, pattern=r"^[!-~]+$")]


class LlmIn(Schema):
    """A chat model."""

    model_config = ConfigDict(
        str_strip_whitespace=True,
        json_schema_extra={"examples": [{"base_url": "http://127.0.0.1:9/v1", "name": "my-model"}]},
    )

    base_url: HttpUrl | None = Field(None, description="An OpenAI-compatible address, or another for the provider.")
    name: str = Field(
        min_length=1, max_length=200, pattern=r"^[ -~]+$", description="`provider:model`, or its name at `base_url`."
    )
    api_key: _Token | None = Field(
        None, repr=False, description="If omitted, the stored key is kept, unless the provider or address changes."
    )
    thinking: Thinking = "low"

    @field_validator("base_url")
    @classmethod
    def _reject_credentials(cls, url: HttpUrl | None) -> HttpUrl | None:
        if url and (url.username or url.password or url.query or url.fragment):
            raise ValueError("use an address without a login, a query or a fragment")
        return url


class LlmChecksIn(Schema):
    """Which model to test."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"candidate": None}]})

    candidate: LlmIn | None = Field(None, description="A model that is not connected yet. Null for the one in use.")


class LlmOut(Schema):
    """The LLM in use. Its key is never returned."""

    source: Literal["environment", "stored", "unreadable", "none"] = Field(
        description="`unreadable`: the server's encryption key has changed, so it runs offline."
    )
    base_url: str | None = Field(description="Only for a stored connection.")
    name: str | None
    has_key: bool
    thinking: Thinking
    default_models: dict[str, str] = Field(description="A current, inexpensive model of each provider.")


class AuthSettingsOut(Schema):
    """How to sign in to this server."""

    required: bool = Field(description="If false, any request from the server's machine has full access.")
    issuer: str | None = Field(description="The token issuer. `local` means built-in sign-in and `parley token`.")
    audience: str
    client_id: str | None = Field(description="The web page's OAuth client ID, for the code flow with PKCE.")
    has_session: bool = Field(default=False, description="The request has a valid cookie of built-in sign-in.")
    needs_setup: bool = Field(default=False, description="The server is shared, but nobody has used a set-up link.")
    sends_email: bool = Field(default=False, description="Sign-in links can be sent by e-mail.")


class ServerOut(Schema):
    """What a client needs to know about this server before anybody signs in."""

    auth: AuthSettingsOut
    model: str | None = Field(description="The LLM in use. Null in offline mode.")
    llm: LlmState | None = Field(description="Null if it could not be read in time.")
    llm_budget: BudgetStatus | None = Field(description="The server's daily budget. Imports pause when it is low.")
    voting_rules: dict[str, str] = Field(description="Labels by name, including those of the operator's plugins.")


class FindingOut(Schema):
    """One result of `parley doctor`. `weak` means usable with limits."""

    status: Literal["ok", "weak", "failed"]
    name: str
    detail: str


class RereadingIn(Schema):
    """Whether to read. A pause begins after the current request."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"running": True}]})
    running: bool


class RereadingOut(Schema):
    """The imports that no LLM has read yet, and an estimate for reading them."""

    model: str | None = Field(description="The LLM that would read them; null in offline mode.")
    files: int
    running: bool
    input_tokens: int
    output_tokens: int
    cost: float | None = Field(description="In US dollars; null if the model's prices are unknown.")
    tokens_left_today: int = Field(description="Beyond that, reading waits for the next day.")


class ConnectorOut(Schema):
    """A kind of remote source."""

    kind: str
    setup: list[str] = Field(description="What the operator must still do. Empty if the connector is ready.")


class GoogleConsentIn(Schema):
    """A redirect URI that is registered with the OAuth client."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"redirect_uri": "https://parley.example/"}]})

    redirect_uri: HttpUrl


class GoogleConsentOut(Schema):
    """Send the person to `url`, and keep `ticket` until they return. It is valid for 15 minutes."""

    url: str
    ticket: str


class GoogleCodeIn(Schema):
    """The ticket, and the parameters that Google added to the redirect URI."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"ticket": "gAAAA", "state": "Xq3", "code": "4/0Ab"}]})

    ticket: _Token
    state: _Token
    code: _Token
