"""What integration tests may ask for."""

from collections import defaultdict
from collections.abc import AsyncIterator, Iterator, Sequence
from pathlib import Path

import pytest

from memory.encoders.embedding import LocalEmbedder
from tests.certificates import write_self_signed
from tests.fakes.inline_sandbox import InlineChild
from tests.integration.twin_fixtures import TwinHarness, open_harness

_VECTORS = defaultdict[str, dict[str, list[float]]](dict)


@pytest.fixture(scope="session")
def root_certificate(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return write_self_signed(tmp_path_factory.mktemp("root"), "nobody.example")


@pytest.fixture
def one_root(root_certificate: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Trust only one root certificate, to save time.

    For clients of plain HTTP: each new one would parse all the world's root certificates, and use none.
    """
    monkeypatch.setenv("SSL_CERT_FILE", str(root_certificate))


@pytest.fixture
def remembered_vectors(monkeypatch: pytest.MonkeyPatch) -> None:
    """Compute each text's vector once, although benchmarks and the library build embedders of their own."""
    embed = LocalEmbedder.embed

    async def embed_new(embedder: LocalEmbedder, texts: Sequence[str]) -> list[list[float]]:
        known = _VECTORS[embedder.model]
        new = [text for text in dict.fromkeys(texts) if text not in known]
        known.update(zip(new, await embed(embedder, new), strict=True))
        return [list(known[text]) for text in texts]

    monkeypatch.setattr(LocalEmbedder, "embed", embed_new)


@pytest.fixture(scope="module")
def fresh_database(migrated_database) -> Iterator[str]:
    """Conninfo of this module's own database, which has the tables already."""
    with migrated_database() as conninfo:
        yield conninfo


@pytest.fixture
def database(migrated_database) -> Iterator[str]:
    """Conninfo of this test's own database."""
    with migrated_database() as conninfo:
        yield conninfo


@pytest.fixture(scope="module")
def inline_sandbox() -> Iterator[None]:
    """Parse harmless files in this process."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("ingestion.parsers.sandbox._start_child", lambda _: InlineChild())
        yield


@pytest.fixture(scope="module")
async def harness(
    tmp_path_factory: pytest.TempPathFactory, fresh_database: str, falkordb_socket: str, inline_sandbox: None
) -> AsyncIterator[TwinHarness]:
    async with open_harness(tmp_path_factory.mktemp("state"), fresh_database, falkordb_socket) as harness:
        yield harness
