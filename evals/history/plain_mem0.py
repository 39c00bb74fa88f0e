"""Plain Mem0 on pgvector, as a baseline."""

from typing import Any, override

from parley.system.compat import disable_mem0_spacy


def open_plain_mem0(conninfo: str, model: Any) -> Any:
    """Return a `mem0.Memory` on this database, with a `LocalEmbedder`."""
    import mem0  # after `parley.settings` has switched off its telemetry
    from langchain.embeddings import Embeddings

    class LocalEmbeddings(Embeddings):
        @override
        def embed_query(self, text: str) -> list[float]:
            return self.embed_documents([text])[0]

        @override
        def embed_documents(self, texts: list[str]) -> list[list[float]]:
            return model.embed_sync(texts).tolist()

    disable_mem0_spacy()
    store = {"connection_string": conninfo, "collection_name": "memory", "embedding_model_dims": model.dimension}
    return mem0.Memory.from_config(
        {
            "vector_store": {"provider": "pgvector", "config": store | {"hnsw": False}},
            "embedder": {"provider": "langchain", "config": {"model": LocalEmbeddings()}},
            "llm": {"provider": "openai", "config": {"api_key": "unused", "openai_base_url": "http://llm.invalid"}},
            "history_db_path": ":memory:",
        }
    )
