"""Builds the dependencies of file parsers and connectors, in the processes that run them."""

from collections.abc import Collection, Iterator, Mapping
from functools import cache, lru_cache, partial

from actors.knowing.profile.rereading import FoldedEntries
from ingestion.connectors.base import Connector
from ingestion.connectors.kinds import CONNECTOR_KINDS, MissingConnector, list_setup_steps
from ingestion.steps.stores import IngestionStores
from memory.encoders.tokenizer import WordPieceTokenizer
from memory.journal.text_queue import TextQueue
from parley.settings import Settings
from serving.composition import Adapters

_load_tokenizer = cache(WordPieceTokenizer)


def build_ingestion_stores(adapters: Adapters) -> IngestionStores:
    """Build the import pipeline's dependencies."""
    settings = adapters.settings
    return IngestionStores(
        documents=adapters.documents,
        originals=adapters.originals,
        registry=adapters.registry,
        journal=adapters.journal,
        open_queue=partial(TextQueue, adapters.postgres),
        clock=adapters.clock,
        wordpieces=lambda text: _load_tokenizer().offsets(text),  # Reading the queue needs no tokenizer.
        limit_bytes=settings.serve.max_upload_mb * 1024 * 1024,
        fold_profile=FoldedEntries,
        schedule_names=adapters.names.schedule,
        keeps_names=settings.ingestion.entities and not settings.has_gemini,
        model=adapters.model,
        tries=settings.ingestion.tries,
        retry_s=settings.ingestion.retry_s,
        ocr_languages=settings.ingestion.ocr_languages,
        speech_model=settings.ingestion.speech_model,
    )


@lru_cache(maxsize=1)
def load_connectors(settings: Settings) -> Mapping[str, Connector]:
    """Return a connector for every kind of source.

    A kind that the operator has yet to set up gets a `MissingConnector`, which says what is left to do.
    """
    setup_steps = {kind: list_setup_steps(kind, settings) for kind in CONNECTOR_KINDS}
    ready_kinds = [kind for kind, steps in setup_steps.items() if not steps]

    connectors = [*_build_standard_connectors(settings), *_build_optional_connectors(settings, ready_kinds)]
    by_kind = {connector.kind: connector for connector in connectors}
    return {kind: by_kind.get(kind) or MissingConnector(kind, steps) for kind, steps in setup_steps.items()}


def _build_standard_connectors(settings: Settings) -> list[Connector]:
    """Import and build the connectors that need no setup."""
    from ingestion.connectors.calendars import IcalConnector
    from ingestion.connectors.linkedin import LinkedInConnector
    from ingestion.connectors.web.crawl import CrawlLimits
    from ingestion.connectors.website import WebsiteConnector

    crawl_limits = CrawlLimits(delay_s=CrawlLimits.delay_s * settings.pause_scale)
    return [
        IcalConnector(settings.calendars, settings.clock),
        WebsiteConnector(settings.website, crawl_limits),
        LinkedInConnector(settings.website),
    ]


def _build_optional_connectors(settings: Settings, ready_kinds: Collection[str]) -> Iterator[Connector]:
    """Import and build the optional connectors that are set up. The others' SDKs may not be installed."""
    if "caldav" in ready_kinds:
        from ingestion.connectors.caldav import CalDavConnector

        yield CalDavConnector(settings.calendars, settings.clock)

    if "twitter" in ready_kinds:
        from ingestion.connectors.twitter import TwitterConnector

        yield TwitterConnector(settings.twitter, settings.clock)

    if "telegram" in ready_kinds:
        from ingestion.connectors.telegram import TelegramConnector

        yield TelegramConnector(settings.telegram, settings.clock)

    if "google_calendar" in ready_kinds:
        from ingestion.connectors.google_calendar import GoogleCalendarConnector

        yield GoogleCalendarConnector(settings.google, settings.clock)
