"""What the readers of files and of remote sources work with: built here, in the processes that read."""

from collections.abc import Mapping
from functools import cache, lru_cache, partial

from ingestion.events.mentions import Extract
from ingestion.pipeline import IngestionStores
from ingestion.remotes.fetching import Remote
from memory.encoders.bpe import token_count
from memory.encoders.tokenizer import Wordpieces
from parley.llm.metered import CachedModel
from parley.ports import ChatModel
from parley.settings import Settings
from serving.composition import Adapters

_wordpieces = cache(Wordpieces)


def ingestion_stores(adapters: Adapters, model: ChatModel | None = None) -> IngestionStores:
    """What the readers of files work with. They embed nothing: a tokenizer only."""
    limit = adapters.settings.serve.max_upload_mb * 1024 * 1024
    return IngestionStores(
        documents=adapters.documents,
        originals=adapters.originals,
        registry=adapters.registry,
        journal=adapters.journal,
        clock=adapters.clock,
        wordpieces=_wordpieces().offsets,
        limit_bytes=limit,
        model=model and CachedModel(model, adapters.ledger, adapters.settings.model.name),
        at_once=adapters.settings.model.at_once,
        tokens=partial(token_count, cache=adapters.settings.tiktoken_cache_dir),
        tries=adapters.settings.ingestion.tries,
        retry_s=adapters.settings.ingestion.retry_s,
    )


@lru_cache(maxsize=1)
def extractor(settings: Settings) -> Extract | None:
    """Who finds names in texts: one a process, since its models take a second to load. None: nobody is to."""
    if not settings.ingestion.entities:
        return None
    from ingestion.entities import make_extractor

    return make_extractor(settings).extract


@lru_cache(maxsize=1)
def remotes(settings: Settings) -> Mapping[str, Remote]:
    """Who fetches remote sources, by kind. Their vendors are imported by whoever polls, and by nobody else."""
    from ingestion.remotes.google_calendar import GoogleCalendar
    from ingestion.remotes.linkedin import LinkedInProfile
    from ingestion.remotes.telegram import TelegramChat
    from ingestion.remotes.twitter import TwitterTimeline
    from ingestion.remotes.website import PersonalWebsite

    clock = settings.clock
    made: tuple[Remote, ...] = (
        TwitterTimeline(settings.twitter, clock),
        TelegramChat(settings.telegram, clock),
        GoogleCalendar(settings.google, clock),
        PersonalWebsite(settings.website),
        LinkedInProfile(settings.linkedin, settings.website),
    )
    return {each.kind: each for each in made}
