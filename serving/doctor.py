"""`parley doctor`: check the installation, the stores, the server and the LLM."""

import asyncio
import importlib.metadata
import shutil
import sys
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack, suppress
from dataclasses import dataclass
from typing import Literal

import httpx
from pydantic import SecretStr
from rich.console import Console
from rich.markup import escape

from memory import embedded_postgres
from memory.llm.traffic import RedisTrafficStore
from memory.model_abilities import ModelAbilities
from memory.postgres import Postgres
from memory.streams import RedisStreams
from parley.errors import LlmError, LlmTooLarge, RequestError, SyncError
from parley.extras import EXTRAS, format_install_hint, has_extra
from parley.llm.abilities import check_abilities
from parley.llm.limiter import TrafficStore
from parley.llm.state import describe_trouble
from parley.processes import ServerFailed, make_private
from parley.settings import Settings
from serving.downloads import list_required_extras
from serving.runtime.embedded_servers import list_embedded_servers, postgres_folder, postgres_source, redis_source
from serving.runtime.packages import find_shadowed_packages
from serving.runtime.record import find_server, find_supervisor

type _Check = tuple[bool, str, str]
"""Whether the check passed, its name, and the result or the advice."""

_ADVICE_BY_STATUS = {
    401: "Enter a valid API key. A stored key is never sent to a new address.",
    404: "Check the model's name and the address, which usually ends in /v1.",
    429: "Check your account's credit and rate limits.",
}
_KEY_PACKAGES = ("ray", "autogen-agentchat", "mem0ai", "graphiti-core", "psycopg", "onnxruntime", "pypdf")


@dataclass(frozen=True)
class DoctorFinding:
    """The result of one check. `weak` means usable with limits; `detail` has the result or what to do."""

    status: Literal["ok", "weak", "failed"]
    name: str
    detail: str


_OFFLINE = DoctorFinding("ok", "language model", "none, so Parley runs in offline mode")


async def run_checks(settings: Settings, *, quiet: bool = False) -> list[DoctorFinding]:
    """Run all checks and store which language jobs the configured LLM can do.

    Args:
        quiet: Do not print each finding as it arrives.
    """
    findings: list[DoctorFinding] = []

    def record(finding: DoctorFinding) -> None:
        findings.append(finding)
        colour = {"ok": "green", "weak": "yellow", "failed": "red"}[finding.status]
        line = f"[{colour}]{finding.status:6}[/] {finding.name}: {escape(finding.detail)}"
        Console(highlight=False, soft_wrap=True, quiet=quiet).print(line)

    for check in (
        *_check_packages(),
        *_check_extras(settings),
        *_check_stores(settings),
        *_check_server(settings),
        *_check_optional_features(),
    ):
        record(_build_finding(check))
    try:
        async for finding in _check_active_llm(settings):
            record(finding)
    except (SyncError, ServerFailed) as error:
        record(DoctorFinding("failed", "language model", f"not checked, because Postgres is unavailable: {error}"))
    return findings


async def check_llm(
    settings: Settings, postgres: Postgres, traffic: TrafficStore | None = None
) -> AsyncIterator[DoctorFinding]:
    """Check the LLM's protocol and, if that works, test and store its abilities.

    Args:
        traffic: Shares the queue of a running server.
    """
    is_usable = True
    async for check in _check_protocol(settings, traffic):
        is_usable &= check[0]
        yield _build_finding(check, settings.openai_api_key)
    if is_usable:
        async for check in _check_abilities(settings, postgres, traffic):
            yield _build_finding(check, settings.openai_api_key)


async def require_response(settings: Settings) -> None:
    """Send the LLM one short request.

    Raises:
        RequestError: It failed (409). The endpoint's own message is left out, because it may repeat the key.
    """
    from parley.llm.openai_endpoint import PROBE, OpenAIEndpoint

    # In a thread, because the first import is slow.
    endpoint = await asyncio.to_thread(OpenAIEndpoint, settings, settings.model.name, patience_s=0)
    try:
        with suppress(LlmTooLarge):
            await endpoint.complete(PROBE, None)
    except LlmError as error:
        if isinstance(status := error.context.get("status"), int):
            advice = _ADVICE_BY_STATUS.get(status, "Check the address, the model's name and the API key.")
            raise RequestError(f"The provider answered with HTTP {status}.", 409, advice) from None
        advice = "Check that it is running, and that Parley's server can reach it."
        raise RequestError("No LLM answered at this address.", 409, advice) from None
    finally:
        await endpoint.close()


def _build_finding(check: _Check, key: SecretStr | None = None) -> DoctorFinding:
    usable, name, detail = check
    if not usable:
        return DoctorFinding("failed", name, detail.replace(key.get_secret_value(), "[key]") if key else detail)
    return DoctorFinding("weak" if detail.startswith("weak: ") else "ok", name, detail.removeprefix("weak: "))


async def _check_active_llm(settings: Settings) -> AsyncIterator[DoctorFinding]:
    from serving.llm_connection import ActiveLlm

    if not (settings.has_model or settings.stores.postgres_url or (postgres_folder(settings) / "data").exists()):
        yield _OFFLINE
        return
    async with AsyncExitStack() as stack:
        make_private(settings.folder)
        stack.callback(_stop_unused_postgres, settings)
        postgres = await stack.enter_async_context(Postgres(postgres_source(settings), connections=2))
        llm = ActiveLlm(settings, postgres)
        await llm.refresh()
        if llm.is_unreadable:
            yield DoctorFinding("failed", "language model", "the encryption key has changed; connect it again")
        elif llm.name is None:
            yield _OFFLINE
        else:
            yield DoctorFinding("ok", "language model", f"{llm.name} at {llm.settings.openai_base_url or 'OpenAI'}")
            await stack.enter_async_context(llm.meter.count())
            traffic = None
            if settings.stores.redis_url or find_server(settings):
                redis = RedisStreams(redis_source(settings))
                stack.push_async_callback(redis.close)
                traffic = RedisTrafficStore(redis)
            async for finding in check_llm(llm.settings, postgres, traffic):
                yield finding


def _check_packages() -> Iterator[_Check]:
    supported = sys.version_info[:2] == (3, 12)
    yield supported, "python", sys.version.split()[0] + ("" if supported else "; needs 3.12")
    for name in _KEY_PACKAGES:
        try:
            yield True, name, importlib.metadata.version(name)
        except importlib.metadata.PackageNotFoundError:
            yield False, name, "not installed; reinstall Parley"
    shadowed = find_shadowed_packages()
    yield (
        not shadowed,
        "shadowed packages",
        "; ".join(f"{name} from {place}" for name, place in shadowed.items()) or "none",
    )


def _check_extras(settings: Settings) -> Iterator[_Check]:
    for extra in EXTRAS:
        if has_extra(extra):
            yield True, f"extra {extra}", "installed"
        else:
            yield (
                extra not in list_required_extras(settings),
                f"extra {extra}",
                f"not installed. {format_install_hint(extra)}",
            )


def _check_stores(settings: Settings) -> Iterator[_Check]:
    for server, folder in list_embedded_servers(settings):
        state = "up" if folder.exists() and server.is_alive(folder) else "not running; starts with the server"
        yield True, f"embedded {folder.name}", state
    stores = settings.stores
    for name, url in (("postgres", stores.postgres_url), ("graph", stores.graph_url), ("redis", stores.redis_url)):
        if url:
            yield True, name, f"external ({url.split('@')[-1]})"


def _check_server(settings: Settings) -> Iterator[_Check]:
    found = find_server(settings)
    if found is None:
        yield True, "server", "not running; start it with `parley serve`"
        return
    try:
        health = httpx.get(f"{found.url}/healthz", timeout=10, trust_env=False).json()
    except httpx.HTTPError as error:
        yield False, "server", f"running but not responding at {found.url}: {error}"
        return
    yield (
        health["status"] == "ok",
        "server",
        f"{found.url}, {health['status']}, {health['lag']['rows']} events to project",
    )
    status = health["llm"]["status"] if health.get("llm") else None
    for trouble in describe_trouble(status, health.get("llm_budget")):
        yield True, "server's LLM", f"weak: {trouble}"


async def _check_protocol(settings: Settings, traffic: TrafficStore | None) -> AsyncIterator[_Check]:
    from parley.llm.capabilities import probe_capabilities
    from parley.llm.openai_endpoint import OpenAIEndpoint

    endpoint = OpenAIEndpoint(settings, settings.model.name, traffic, patience_s=settings.model.timeout_s)
    try:
        async for check in probe_capabilities(endpoint, settings.model.evidence_tokens):
            yield check
    finally:
        await endpoint.close()


async def _check_abilities(
    settings: Settings, postgres: Postgres, traffic: TrafficStore | None
) -> AsyncIterator[_Check]:
    # These imports are slow, and only a configured LLM needs them.
    from actors.chat.job import ANSWER
    from actors.matching.job import MATCH
    from actors.moves.job import DEBATE
    from actors.review.llm import SCREEN
    from ingestion.extraction.job import EXTRACT
    from negotiation.parsing.job import PARSE
    from parley.llm.openai_endpoint import OpenAIEndpoint
    from parley.llm.openai_model import OpenAIModel

    jobs = (EXTRACT, MATCH, PARSE, ANSWER, DEBATE, SCREEN)
    async with AsyncExitStack() as stack:
        model = OpenAIModel(OpenAIEndpoint(settings, settings.model.name, traffic))
        stack.push_async_callback(model.close)
        async for check in check_abilities(jobs, model, ModelAbilities(postgres, settings).save):
            yield check


def _stop_unused_postgres(settings: Settings) -> None:
    if settings.stores.postgres_url is None and not (find_server(settings) or find_supervisor(settings)):
        embedded_postgres.stop(postgres_folder(settings))


def _check_optional_features() -> Iterator[_Check]:
    java = shutil.which("java") and shutil.which("mvn")
    yield (
        True,
        "Neo4j for tests",
        "available with `parley neo4j start`" if java else "needs: apt-get install openjdk-17-jre-headless maven",
    )
