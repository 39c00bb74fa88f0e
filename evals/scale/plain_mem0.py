"""Plain Mem0 on Parley's table. As a script, it serves searches on a running server's Ray until its input closes."""

import logging
import sys
from typing import Any

from memory import embedded_postgres
from memory.encoders.embedding import make_embedder
from parley.settings import load_settings
from parley.system.compat import bind_serve_replica_to_loopback, disable_mem0_spacy

ROUTE = "/plain-mem0"


def open_plain_mem0(conninfo: str, model: Any) -> Any:
    """Return a `mem0.Memory` on this database, with a `LocalEmbedder`."""
    from typing import override  # Ray does not pickle a global that only a class body uses.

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


def _serve(address: str) -> None:
    """Deploy the search on the Ray cluster at `address`, print its route, and remove it once stdin closes."""
    import ray
    from fastapi import FastAPI, HTTPException
    from ray import serve

    conninfo = embedded_postgres.start_or_join(load_settings().folder / "postgres")

    def create_app() -> FastAPI:
        bind_serve_replica_to_loopback()
        app = FastAPI()
        memory = open_plain_mem0(conninfo, make_embedder(load_settings()))

        @app.post("/{person}")
        def search(person: str, body: dict[str, str]) -> list[str]:
            found = memory.search(body["message"], filters={"user_id": person}, threshold=0.0)["results"]
            if not found:
                raise HTTPException(404)  # Its time would mean nothing.
            return [hit["memory"] for hit in found]

        return app

    quiet = {"enable_access_log": False, "log_level": "WARNING"}

    @serve.deployment(ray_actor_options={"num_cpus": 0}, max_ongoing_requests=1000, logging_config=quiet)
    @serve.ingress(create_app)
    class PlainMem0:
        pass

    ray.init(address=address, log_to_driver=False, logging_level=logging.ERROR)
    try:
        serve.run(PlainMem0.bind(), name="plain", route_prefix=ROUTE)  # pyrefly: ignore[missing-attribute]
    except RuntimeError:  # It only names the deployment.
        sys.exit(serve.status().applications["plain"].deployments["PlainMem0"].message)

    print(ROUTE, flush=True)
    sys.stdin.read()
    serve.delete("plain")


if __name__ == "__main__":
    _serve(sys.argv[1])
