"""Downloads the models and programs that a server needs, so that no worker has to."""

from contextlib import suppress

from parley.errors import DownloadError
from parley.extras import require_extra
from parley.inference.conversion import fetch_converted_bert
from parley.inference.loader import ENGLISH_ENCODER, GPT2_VOCABULARY, MULTILINGUAL_ENCODER, fetch_spacy_model
from parley.processes import ServerFailed
from parley.settings import Settings


def list_required_extras(settings: Settings) -> list[str]:
    """Return the extras without which a server with these settings cannot start."""
    required = {"embedded": not settings.stores.graph_url, "gemini": settings.has_gemini, "s3": settings.s3.bucket}
    return [extra for extra, is_required in required.items() if is_required]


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
        ENGLISH_ENCODER.fetch("vocab.txt")  # documents are split by word pieces with any embedder
        if settings.embedding.base_url is None:
            ENGLISH_ENCODER.fetch("onnx/model.onnx")
            with suppress(DownloadError):  # Without it, large imports are only slower.
                ENGLISH_ENCODER.fetch("onnx/model_quantized.onnx")
            fetch_converted_bert(MULTILINGUAL_ENCODER)
        fetch_spacy_model()
    except DownloadError as cause:
        raise ServerFailed(str(cause)) from cause
    if settings.stores.postgres_url is None:
        install_postgres()
