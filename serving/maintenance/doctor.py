"""`parley doctor`: check the installation, the stores, the server and the LLM."""

import importlib.metadata
import sys
from collections import defaultdict
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack, aclosing, suppress
from functools import partial
from itertools import chain

import httpx
from rich.console import Console
from rich.markup import escape

from ingestion.connectors.base import ConnectorKind
from ingestion.connectors.kinds import Connectors
from ingestion.parsers.base import Parser, RejectedInputError
from memory import embedded_postgres
from memory.llm import RedisTrafficStore
from memory.postgres import Postgres
from memory.redis_streams import RedisStreams
from offline import fallback
from parley.errors import LlmError, RequestError, SyncError
from parley.extras import EXTRAS, format_install_hint, has_extra
from parley.llm.abilities import DoctorFinding, check_abilities, check_context
from parley.llm.endpoint import LlmEndpoint
from parley.llm.job import AbilityTest
from parley.llm.limiter import TrafficStore
from parley.llm.prices import describe_models
from parley.llm.traffic import describe_trouble
from parley.plugins import PluginError, PluginGroup, list_plugins, load_plugin
from parley.ports import ChatModel
from parley.settings import Settings
from parley.settings.groups import JOB_MODELS
from parley.settings.model_choice import ModelChoice
from parley.system.models import ENGLISH_ENCODER, MULTILINGUAL_ENCODER
from parley.system.processes import ServerFailed, make_private
from serving.bot.messenger import ChatOutage, ChatRefusal, ChatService, list_admins, open_messenger
from serving.runtime.downloads import list_required_extras
from serving.runtime.embedded_servers import list_embedded_servers, postgres_folder, postgres_source, redis_source
from serving.runtime.packages import find_shadowed_packages
from serving.runtime.record import find_server, find_supervisor

_CHAT_PROMPT_TOKENS = 1_000  # besides the evidence
_MAX_DETAIL_CHARS = 700  # Google names the exceeded quota only after some 400.
_SAMPLED_TEXTS = 1_000
_KEY_PACKAGES = ("ray", "autogen-agentchat", "mem0ai", "graphiti-core", "psycopg", "onnxruntime", "pypdf")
_PLUGIN_KINDS: dict[PluginGroup, type] = {
    "parley.parsers": Parser,
    "parley.connectors": ConnectorKind,
    "parley.messengers": ChatService,
}

_OFFLINE = DoctorFinding("ok", "language model", "none, so Parley runs in offline mode")


async def run_checks(settings: Settings, *, quiet: bool = False) -> list[DoctorFinding]:
    """Run all checks. They only advise, and change nothing.

    Args:
        quiet: Do not print each finding as it arrives.
    """
    findings: list[DoctorFinding] = []

    def record(finding: DoctorFinding) -> None:
        """Keep a finding, and print it in the colour of its status."""
        findings.append(finding)
        colour = {"ok": "green", "weak": "yellow", "failed": "red"}[finding.status]
        line = f"[{colour}]{finding.status:6}[/] {finding.name}: {escape(finding.detail)}"
        Console(highlight=False, soft_wrap=True, quiet=quiet).print(line)

    installation = chain(_check_packages(), _check_extras(settings), _check_plugins(), _check_connectors(settings))
    for finding in chain(installation, _check_stores(settings), _check_server(settings)):
        record(finding)
    for service in settings.bot:
        record(await _check_bot(service, settings))
    try:
        async for finding in _check_models(settings):
            record(finding)
    except (SyncError, ServerFailed) as error:
        record(DoctorFinding("failed", "language model", f"not checked, because Postgres is unavailable: {error}"))
    return findings


async def _check_bot(service: str, settings: Settings) -> DoctorFinding:
    """Check the bot's token and keys on one chat service, without taking any message or key from a running bot."""
    name = f"chat bot on {service}"
    try:
        async with open_messenger(service, settings) as messenger:
            address = messenger.address
    except (PluginError, ChatRefusal, ChatOutage) as error:
        return DoctorFinding("failed", name, str(error))
    except Exception as error:  # noqa: BLE001  A plug-in can raise anything, and its message may quote a token.
        return DoctorFinding("failed", name, f"Its plug-in raised {type(error).__name__}.")
    if not list_admins(service, settings):
        advice = f"set PARLEY_BOT__{service.upper()}__ADMINS"
        return DoctorFinding("weak", name, f"{address}, but nobody may link a group: {advice}")
    return DoctorFinding("ok", name, address)


async def check_llm(settings: Settings, traffic: TrafficStore | None = None) -> AsyncIterator[DoctorFinding]:
    """Check each model's connection and announced shutdown, and test it on its own jobs.

    Args:
        traffic: Shares a server's queues.
    """
    tests: dict[str, tuple[AbilityTest, ChatModel]] = {}
    async with AsyncExitStack() as stack:
        for choice, its_tests in _list_tests(settings).items():
            title = "model" if choice == settings.llm else "fast model"
            endpoint = LlmEndpoint(choice, settings, traffic, settings.model.timeout_s)
            stack.push_async_callback(endpoint.aclose)
            with suppress(LlmError):  # The next check reports it.
                if shutdown := (await endpoint.connect()).describe_shutdown():
                    yield DoctorFinding("weak", f"{title}, shutdown", shutdown)
            tests |= {f"{title}, {name}": (test, endpoint) for name, test in its_tests.items()}

        try:
            await require_response(settings)
        except RequestError as error:
            yield DoctorFinding("failed", "model, connection", f"{error} {error.program_advice}")
            return

        async for finding in check_abilities(tests):
            yield finding


async def require_response(settings: Settings) -> None:
    """Send one short request to each model that has a job.

    Raises:
        RequestError: It failed (409). The advice has the provider's own words, without the key.
    """
    for choice in dict.fromkeys(map(settings.get_llm, JOB_MODELS)):
        await _require_answer(choice, settings)


async def _require_answer(choice: ModelChoice, settings: Settings) -> None:
    """Probe one model, and raise RequestError (409) with advice if that fails."""
    try:
        async with aclosing(LlmEndpoint(choice, settings, patience_s=0)) as endpoint:
            await endpoint.probe()
    except LlmError as error:
        cause: BaseException = error
        while isinstance(cause, LlmError) and cause.__cause__:
            cause = cause.__cause__

        detail = str(cause)
        if key := choice.account.api_key:
            detail = detail.replace(key.get_secret_value(), "[key]")

        advice = f"Check the name {choice.name}, the API key and any address, which usually ends in /v1."
        if error.context.get("has_advice") or error.context.get("busy"):
            advice = "Then try again." if error.context.get("has_advice") else "Try again later, or check your plan."
        is_about_key = getattr(cause, "status_code", None) in (401, 403)  # Providers then quote a part of it.
        if detail and cause is not error and not is_about_key:
            advice += f" Details: {detail[:_MAX_DETAIL_CHARS]}"
        raise RequestError(str(error), 409, advice) from None


async def _check_models(settings: Settings) -> AsyncIterator[DoctorFinding]:
    """Check the search model, and the LLM that the server would use: that of the settings, or one from the page."""
    from serving.providers.llm_connection import ActiveLlm

    if not (settings.has_model or settings.stores.postgres_url or (postgres_folder(settings) / "data").exists()):
        yield _OFFLINE
        return

    async with AsyncExitStack() as stack:
        make_private(settings.folder)
        stack.callback(_stop_unused_postgres, settings)
        postgres = await stack.enter_async_context(Postgres(postgres_source(settings), connections=2))
        yield await _check_search_model(settings, postgres)

        llm = ActiveLlm(settings, postgres)
        await llm.refresh()

        if llm.source == "unreadable":
            yield DoctorFinding("failed", "language model", "the encryption key has changed; connect it again")
        elif (choice := llm.settings.llm) is None:
            yield _OFFLINE
        else:
            yield DoctorFinding(
                "ok", "language model", f"{choice.name} at {choice.account.base_url or choice.provider}"
            )
            yield DoctorFinding("ok", "jobs and cost", describe_models(llm.settings))

            await stack.enter_async_context(llm.meter.count())
            traffic = None
            if settings.stores.redis_url or find_server(settings):
                redis = RedisStreams(redis_source(settings))
                stack.push_async_callback(redis.close)
                traffic = RedisTrafficStore(redis)
            async for finding in check_llm(llm.settings, traffic):
                yield finding


async def _check_search_model(settings: Settings, postgres: Postgres) -> DoctorFinding:
    """Suggest the multilingual search model if the English one is in use, and most of a sample of texts is not English.

    Texts whose language is unclear, such as "ok", do not count. Raises SyncError.
    """
    from memory.retrieval.postgres_index import PostgresIndex  # A server's API imports this module, and needs no index.

    model = settings.embedding.model
    texts = await PostgresIndex(postgres).sample_texts(_SAMPLED_TEXTS)
    languages = [language for text in texts if (language := fallback.guess_language(text))]
    if model != ENGLISH_ENCODER.name or 2 * languages.count("en") >= len(languages):
        return DoctorFinding("ok", "search model", model)

    advice = f"Stop the server, set PARLEY_EMBEDDING__MODEL={MULTILINGUAL_ENCODER}, and run `parley rebuild`"
    return DoctorFinding("weak", "search model", f"it knows only English, and most text here is not. {advice}")


def _check_packages() -> Iterator[DoctorFinding]:
    """Report the versions of Python and the main dependencies, and any package that hides one of ours."""
    yield DoctorFinding("ok", "python", sys.version.split()[0])
    for name in _KEY_PACKAGES:
        try:
            yield DoctorFinding("ok", name, importlib.metadata.version(name))
        except importlib.metadata.PackageNotFoundError:
            yield DoctorFinding("failed", name, "not installed; reinstall Parley")

    shadowed = find_shadowed_packages()
    places = "; ".join(f"{name} from {place}" for name, place in shadowed.items())
    yield DoctorFinding("failed" if shadowed else "ok", "shadowed packages", places or "none")


def _check_extras(settings: Settings) -> Iterator[DoctorFinding]:
    """Report which extras are installed. A missing one fails only if the settings need it."""
    for extra in EXTRAS:
        if has_extra(extra):
            yield DoctorFinding("ok", f"extra {extra}", "installed")
        else:
            status = "failed" if extra in list_required_extras(settings) else "ok"
            yield DoctorFinding(status, f"extra {extra}", f"not installed. {format_install_hint(extra)}")


def _check_plugins() -> Iterator[DoctorFinding]:
    """Load every plug-in. Name those that load, and say why each other one does not."""
    for group, kind in _PLUGIN_KINDS.items():
        title = group.removeprefix("parley.")
        loaded = []
        for name in list_plugins(group):
            if kind is ChatService and name in ("matrix", "telegram") and not has_extra("bot"):
                continue  # Parley's own are optional, and `_check_extras` has said how to get them.
            try:
                load_plugin(group, name, kind)
                loaded.append(name)
            except PluginError as error:
                yield DoctorFinding("failed", title, str(error))

        if list_plugins(group):
            yield DoctorFinding("ok", title, ", ".join(loaded) or "none")
        else:
            yield DoctorFinding("failed", title, "not even Parley's own are installed; install Parley again")


def _check_connectors(settings: Settings) -> Iterator[DoctorFinding]:
    """Build each connector that has settings or needs none. Loading its plug-in does not yet import its SDK."""
    connectors = Connectors(settings)
    ready = [kind for kind in connectors.kinds if not connectors.list_setup_steps(kind)]
    for kind in sorted({*ready, *settings.connectors}):
        try:
            connectors.build(kind)
        except RejectedInputError as error:
            yield DoctorFinding("failed", f"connector {kind}", f"{error} {error.program_advice}")


def _check_stores(settings: Settings) -> Iterator[DoctorFinding]:
    """Report whether each embedded database is running, and name the external ones."""
    for server, folder in list_embedded_servers(settings):
        state = "up" if folder.exists() and server.is_alive(folder) else "not running; starts with the server"
        yield DoctorFinding("ok", f"embedded {folder.name}", state)

    stores = settings.stores
    for name, url in (("postgres", stores.postgres_url), ("graph", stores.graph_url), ("redis", stores.redis_url)):
        if url:
            yield DoctorFinding("ok", name, f"external ({url.split('@')[-1]})")


def _check_server(settings: Settings) -> Iterator[DoctorFinding]:
    """Report whether the local server is running, its health, and any trouble with its LLM."""
    found = find_server(settings)
    if found is None:
        yield DoctorFinding("ok", "server", "not running; start it with `parley serve`")
        return

    try:
        health = httpx.get(f"{found.url}/healthz", timeout=10, trust_env=False).json()
    except httpx.HTTPError as error:
        yield DoctorFinding("failed", "server", f"running but not responding at {found.url}: {error}")
        return

    detail = f"{found.url}, {health['status']}, {health['lag']['rows']} events to project"
    yield DoctorFinding("ok" if health["status"] == "ok" else "failed", "server", detail)
    status = health["llm"]["status"] if health.get("llm") else None
    for trouble in describe_trouble(status):
        yield DoctorFinding("weak", "server's LLM", trouble)
    if notice := health.get("llm_budget_notice"):
        yield DoctorFinding("weak", "server's budget", notice)


def _list_tests(settings: Settings) -> dict[ModelChoice, dict[str, AbilityTest]]:
    """Return each model's tests by name: its context length, one for each of its jobs, and the judge's for settling."""
    # These imports are slow, and only a configured LLM needs them.
    from actors.chatting.job import ANSWER
    from actors.knowing.profile.summaries import SUMMARISE
    from actors.knowing.scanning import PICK
    from actors.representing.discretion import RATE_WORDS
    from actors.representing.judging.llm import JUDGE
    from actors.representing.judging.sureness import check_sureness
    from actors.representing.speaking_llm import WRITE_POSITION
    from ingestion.extraction.job import EXTRACT
    from negotiation.debate.mediator_llm import PROPOSE
    from negotiation.questions.job import PARSE

    context = partial(check_context, tokens=settings.model.evidence_tokens + _CHAT_PROMPT_TOKENS)
    tests = defaultdict[ModelChoice, dict[str, AbilityTest]](lambda: {"context length": context})
    scans = [PICK] if settings.may_scan else []
    for job in (EXTRACT, JUDGE, PARSE, PROPOSE, RATE_WORDS, ANSWER, WRITE_POSITION, SUMMARISE, *scans):
        if job.test:
            tests[settings.get_llm(job.name)][job.name] = job.test
    tests[settings.get_llm(JUDGE.name)]["settling"] = partial(check_sureness, least_sure=settings.room.sure_to_settle)
    return tests


def _stop_unused_postgres(settings: Settings) -> None:
    """Stop the embedded Postgres, which the checks may have started, unless a server is using it."""
    if settings.stores.postgres_url is None and not (find_server(settings) or find_supervisor(settings)):
        embedded_postgres.stop(postgres_folder(settings))
