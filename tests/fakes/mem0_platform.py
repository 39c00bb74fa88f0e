"""Mem0's platform on 127.0.0.1, after its OpenAPI document and its pages on filters and direct import (August 2026).

As there: ids are the server's, a text that its scope holds is dropped, metadata is compared only for equality.
"""

import asyncio
import json
import threading
from typing import Any
from uuid import uuid4

import numpy as np

from parley.ports import Embedder
from tests.fakes.http_server import Answer, HttpServer, Request

KEY = "m0-a-key"
_SCOPE = ("user_id", "agent_id", "app_id", "run_id")

type Row = dict[str, Any]


class Mem0Platform:
    """`failing`: the status every request is answered with."""

    def __init__(self, embedder: Embedder) -> None:
        self.server = HttpServer(self._answer)
        self.rows: dict[str, Row] = {}
        self.failing: int | None = None
        self._embedder = embedder
        self._vectors = dict[str, np.ndarray]()
        self._lock = threading.Lock()

    def _answer(self, request: Request) -> Answer | None:
        if self.failing or request.headers.get("authorization") != f"Token {KEY}":
            return Answer(self.failing or 401, json.dumps({"detail": f"Refused: {request.body!r}"}).encode())
        route = {
            "GET /v1/ping/": lambda _: {"status": "ok", "org_id": "o", "project_id": "p", "user_email": None},
            "POST /v3/memories/add/": self._add,
            "POST /v3/memories/": self._list,
            "POST /v3/memories/search/": self._search,
            "DELETE /v1/batch/": self._delete,
        }.get(f"{request.method} {request.path}")
        with self._lock:
            return route and Answer(body=json.dumps(route(json.loads(request.body or "{}") | request.query)).encode())

    def _add(self, body: Row) -> Row:
        assert body["infer"] is False, "else it is queued, and reworded by a model"
        [message] = body["messages"]
        row = {"memory": message["content"], **{key: body.get(key) for key in _SCOPE}}
        if any(row.items() <= stored.items() for stored in self.rows.values()):
            return {"status": "SUCCEEDED", "results": []}
        id = str(uuid4())
        self.rows[id] = row | {"id": id, "metadata": body.get("metadata"), "created_at": "2026-12-01T00:00:00Z"}
        return {"status": "SUCCEEDED", "results": [{"id": id, "data": {"memory": row["memory"]}, "event": "ADD"}]}

    def _list(self, body: Row) -> Row:
        page = int(body.get("page", 1))
        size = int(body.get("page_size", 100))
        assert size <= 200
        rows = [{key.replace("run_", "session_"): value for key, value in row.items()} for row in self._found(body)]
        more = f"{self.server.base_url}/v3/memories/?page={page + 1}" if page * size < len(rows) else None
        return {"count": len(rows), "next": more, "previous": None, "results": rows[(page - 1) * size : page * size]}

    def _search(self, body: Row) -> Row:
        assert 1 <= body.get("top_k", 10) <= 1000
        rows = self._found(body)
        vectors = self._vectors
        if new := list({body["query"], *(row["memory"] for row in rows)} - vectors.keys()):
            vectors.update(zip(new, np.array(asyncio.run(self._embedder.embed(new))), strict=True))
        found = [
            row | {"score": cosine / 2, "score_breakdown": {"semantic": cosine, "bm25": 0.0, "entity": 0.0}}
            for row in rows
            if (cosine := max(0.0, float(vectors[body["query"]] @ vectors[row["memory"]])))
            >= body.get("threshold", 0.1)
        ]
        return {"results": sorted(found, key=lambda row: -row["score"])[: body.get("top_k", 10)]}

    def _delete(self, body: Row) -> Row:
        assert len(body["memories"]) <= 1000
        for memory in body["memories"]:
            del self.rows[memory["memory_id"]]
        return {"message": "Successfully deleted"}

    def _found(self, body: Row) -> list[Row]:
        return [row for row in self.rows.values() if _matches(row, body["filters"])]


def _matches(row: Row, condition: Row) -> bool:
    [(key, wanted)] = condition.items()
    if key in ("AND", "OR"):
        return (all if key == "AND" else any)(_matches(row, clause) for clause in wanted)
    if key == "metadata":
        return wanted.items() <= (row["metadata"] or {}).items()
    assert key in _SCOPE
    return row[key] in wanted["in"] if isinstance(wanted, dict) else row[key] is not None and wanted in ("*", row[key])
