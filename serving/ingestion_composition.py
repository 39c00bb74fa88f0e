"""Builds the dependencies of file parsers and connectors, in the processes that run them."""

from collections.abc import Mapping, Sequence
from functools import cache, lru_cache, partial

from actors.profile.fold import ProfileFold
from ingestion.connectors.base import Connector
from ingestion.connectors.kinds import CONNECTOR_KINDS, MissingConnector, list_setup_steps
from ingestion.pipeline import IngestionStores
from memory.encoders.tokenizer import WordPieceTokenizer
from memory.journal.text_queue import TextQueue
from parley.journal import StoredEvent
from parley.profile.entries import ProfileEntry
from parley.profile.extraction import Author
from parley.settings import Settings
from serving.composition import Adapters

_wordpieces = cache(WordPieceTokenizer)


def build_ingestion_stores(adapters: Adapters, *, has_llm: bool = False) -> IngestionStores:
    """Build the ingestion pipeline's dependencies. If the server `has_llm`, it extracts nothing."""
    limit = adapters.settings.serve.max_upload_mb * 1024 * 1024
    return IngestionStores(
        documents=adapters.documents,
        originals=adapters.originals,
        registry=adapters.registry,
        journal=adapters.journal,
        open_queue=partial(TextQueue, adapters.postgres),
        clock=adapters.clock,
        wordpieces=_wordpieces().offsets,
        limit_bytes=limit,
        has_llm=has_llm,
        fold_entries=_fold_entries,
        tries=adapters.settings.ingestion.tries,
        retry_s=adapters.settings.ingestion.retry_s,
        ocr_languages=adapters.settings.ingestion.ocr_languages,
        speech_model=adapters.settings.ingestion.speech_model,
    )


def _fold_entries(author: Author, events: Sequence[StoredEvent]) -> Sequence[ProfileEntry]:
    """Fold the entries from the journal. The twin's own profile may lag behind a file that was just imported."""
    fold = ProfileFold(author.uid, author.name, author.timezone)
    fold.read(events)
    return fold.profile.current


@lru_cache(maxsize=1)
def load_connectors(settings: Settings) -> Mapping[str, Connector]:
    """Return the connectors by source kind. Their SDKs are imported on the first call."""
    from ingestion.connectors.calendars import IcalConnector
    from ingestion.connectors.linkedin import LinkedInConnector
    from ingestion.connectors.web.crawl import CrawlLimits
    from ingestion.connectors.website import WebsiteConnector

    steps = {kind: list_setup_steps(kind, settings) for kind in CONNECTOR_KINDS}
    connectors: list[Connector] = [
        IcalConnector(settings.calendars, settings.clock),
        WebsiteConnector(settings.website, CrawlLimits(delay_s=CrawlLimits.delay_s * settings.pause_scale)),
        LinkedInConnector(settings.website),
    ]
    if not steps["caldav"]:
        from ingestion.connectors.caldav import CalDavConnector

        connectors.append(CalDavConnector(settings.calendars, settings.clock))
    if not steps["twitter"]:
        from ingestion.connectors.twitter import TwitterConnector

        connectors.append(TwitterConnector(settings.twitter, settings.clock))
    if not steps["telegram"]:
        from ingestion.connectors.telegram import TelegramConnector

        connectors.append(TelegramConnector(settings.telegram, settings.clock))
    if not steps["google_calendar"]:
        from ingestion.connectors.google_calendar import GoogleCalendarConnector

        connectors.append(GoogleCalendarConnector(settings.google, settings.clock))
    ready = {each.kind: each for each in connectors}
    return {kind: ready.get(kind) or MissingConnector(kind, steps[kind]) for kind in CONNECTOR_KINDS}
