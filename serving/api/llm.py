"""Operations to connect and test an LLM, and to let it read earlier imports."""

from dataclasses import asdict
from typing import Literal

from pydantic import ConfigDict, Field, HttpUrl, field_validator

from memory.journal.text_queue import TextQueue
from parley.errors import RequestError
from parley.llm.cause import BUDGET_SHARES, Priority
from parley.settings import Settings
from parley.settings.groups import DEFAULT_MODELS, Thinking
from serving.api.operation import operation, route
from serving.api.schema import Schema, Uid
from serving.api.sources import Credential
from serving.api.uploads import estimate_cost
from serving.auth.access import Access
from serving.auth.rules import OPERATOR_IN_PERSON, is_self
from serving.doctor import check_llm, require_response
from serving.llm_connection import LlmConnection
from serving.services import Services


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
    api_key: Credential | None = Field(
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


@route("GET /settings/llm")
@operation(OPERATOR_IN_PERSON)
async def get_llm(services: Services, access: Access) -> LlmOut:
    """Get the LLM in use, without its key."""
    llm = services.adapters.llm
    await llm.refresh()
    stored = "stored" if llm.name else "unreadable" if llm.is_unreadable else "none"
    return LlmOut(
        source="environment" if services.settings.has_model else stored,
        base_url=None if services.settings.has_model else llm.settings.model.base_url,
        name=llm.name and (llm.settings.model.name or llm.name),
        has_key=bool(llm.settings.llm and llm.settings.llm.account.api_key),
        thinking=llm.settings.model.thinking,
        default_models=DEFAULT_MODELS,
    )


@route("PUT /settings/llm", errors=[409])
@operation(OPERATOR_IN_PERSON)
async def connect_llm(services: Services, access: Access, body: LlmIn) -> LlmOut:
    """Use an LLM from now on, without a restart. Nothing changes unless it answers a short request."""
    llm, connection = services.adapters.llm, await _build_connection(services, body)
    async with llm.meter.count():
        await require_response(connection.apply(services.settings))
    await llm.save(connection)
    return await get_llm(services, access)


@route("DELETE /settings/llm", status=204, errors=[409])
@operation(OPERATOR_IN_PERSON)
async def disconnect_llm(services: Services, access: Access) -> None:
    """Delete the stored connection and its key, and return to offline mode."""
    await services.adapters.llm.refresh()
    _require_editable(services.settings)
    await services.adapters.llm.save(None)


@route("POST /settings/llm/checks", errors=[409])
@operation(OPERATOR_IN_PERSON)
async def run_llm_checks(services: Services, access: Access, body: LlmChecksIn) -> list[FindingOut]:
    """Run the LLM checks of `parley doctor`, which can take minutes. The last one sums them up."""
    llm = services.adapters.llm
    await llm.refresh()
    settings = llm.settings
    if body.candidate:
        settings = (await _build_connection(services, body.candidate)).apply(services.settings)
    _require_llm(settings)
    async with llm.meter.count():
        return [FindingOut(**asdict(each)) async for each in check_llm(settings, llm.traffic)]


@route("GET /people/{uid}/rereading", errors=[404])
@operation(is_self("uid"))
async def get_rereading(services: Services, access: Access, uid: Uid) -> RereadingOut:
    """Get the remaining cost of reading offline imports again. This sends nothing to the LLM."""
    adapters, llm = services.adapters, services.adapters.llm
    await adapters.registry.get_person(uid)
    queue = TextQueue(adapters.postgres, uid)
    queued = await queue.measure("again")
    files = queued or await queue.measure("offline")
    cost = estimate_cost(files.values())
    spent = await adapters.ledger.get_cost_today(uid)
    budget = int(llm.settings.model.tokens_per_day * BUDGET_SHARES[Priority.BACKGROUND])
    return RereadingOut(
        model=llm.name,
        files=len(files),
        running=bool(queued),
        input_tokens=cost.tokens_read,
        output_tokens=cost.tokens_written,
        cost=llm.compute_dollars(cost),
        tokens_left_today=max(0, budget - spent.tokens),
    )


@route("PUT /people/{uid}/rereading", status=202, errors=[404, 409])
@operation(is_self("uid"))
async def set_rereading(services: Services, access: Access, uid: Uid, body: RereadingIn) -> RereadingOut:
    """Start, continue or pause reading offline imports with the LLM.

    Corrections stay, and nothing forgotten returns.
    """
    await services.adapters.registry.get_person(uid)
    queue = TextQueue(services.adapters.postgres, uid)
    if body.running:
        await access.spend("uploads")
        _require_llm(services.adapters.llm.settings)
        await queue.move("offline", "again")
    else:
        await queue.move("again", "offline")
    return await get_rereading(services, access, uid)


async def _build_connection(services: Services, body: LlmIn) -> LlmConnection:
    """Keep the stored key if none is given, but never for another provider or address."""
    await services.adapters.llm.refresh()
    _require_editable(services.settings)
    base_url = str(body.base_url).rstrip("/") if body.base_url else None
    connection = LlmConnection(name=body.name, base_url=base_url, api_key=body.api_key, thinking=body.thinking)
    old, new = services.adapters.llm.settings.llm, connection.apply(services.settings).llm
    if new is None:
        raise RequestError("The model has no provider.", 422, "Write its name as provider:model, or give an address.")
    if old and old.account.api_key and (old.provider, old.account.base_url) == (new.provider, new.account.base_url):
        return connection.replace(api_key=body.api_key or old.account.api_key.get_secret_value())
    return connection


def _require_editable(environment: Settings) -> None:
    if environment.has_model:
        advice = "Change it there, or remove its key, address and name and restart."
        raise RequestError("The LLM is set in the server's environment.", 409, advice)


def _require_llm(settings: Settings) -> None:
    if not settings.has_model:
        raise RequestError("No LLM is connected.", 409, "The operator can connect one in the settings.")
