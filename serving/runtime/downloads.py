"""Downloads the models and programs that a server needs, so that no worker has to."""

from graph.embedded_falkordb import install_falkordb
from parley.errors import DownloadError
from parley.extras import require_extra
from parley.settings import Settings
from parley.system.models import ENGLISH_ENCODER, GPT2_VOCABULARY, fetch_spacy_model, find_encoder
from parley.system.processes import ServerFailed


def list_required_extras(settings: Settings) -> list[str]:
    """Return the extras without which a server with these settings cannot start."""
    return ["s3"] if settings.s3.bucket else []


def download_dependencies(settings: Settings) -> None:
    """Download whatever these settings need and this machine lacks, with progress on stderr.

    Raises:
        MissingExtraError: The settings need an extra that is not installed.
        ServerFailed: A download failed. The message explains how to work offline.
    """
    from memory.embedded_postgres import install_postgres  # psycopg is slow to import

    for extra in list_required_extras(settings):
        require_extra(extra)

    try:
        for file in GPT2_VOCABULARY.files:
            GPT2_VOCABULARY.fetch(file)
        ENGLISH_ENCODER.fetch("tokenizer.json")  # documents are split by word pieces with any embedder
        if settings.embedding.base_url is None:
            encoder = find_encoder(settings.embedding.model)
            for file in encoder.files:
                encoder.fetch(file)
        fetch_spacy_model()
    except DownloadError as cause:
        raise ServerFailed(str(cause)) from cause

    if settings.stores.postgres_url is None:
        install_postgres()
    if not settings.stores.graph_url:
        install_falkordb()
