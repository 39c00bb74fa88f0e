"""Snapshots of folded state, which save replaying a whole stream on activation."""

import json
from typing import Any

from memory.postgres import PostgresStore
from parley.records import Fence


class PostgresSnapshots(PostgresStore):
    """Implements `parley.ports.Snapshots`. All methods raise `SyncError` if Postgres fails."""

    async def load(self, address: str, schema: str) -> tuple[int, dict[str, Any]] | None:
        """Return the stream version and state last saved with this schema ID, or None.

        Args:
            address: The address of a journal stream, such as "twin/ana".
            schema: The ID of the state's format, such as "profile-2".
        """
        rows = await self._postgres.fetch_batched("load_snapshot", address=address, shape=schema)
        return (rows[0][0], rows[0][1]) if rows else None

    async def save(self, fence: Fence, version: int, schema: str, state: dict[str, Any]) -> bool:
        """Save the state at `version`. Return False if the fence is stale or the stored state is as new.

        Args:
            fence: The token of the caller's lease. Its address says whose state this is.
            version: The version of the last journal event that the state includes.
            schema: The ID of the state's format, such as "profile-2". `load` must ask for the same one.
        """
        values = {"version": version, "shape": schema, "state": json.dumps(state)}
        return bool(await self._postgres.execute("save_snapshot", **dict(fence), **values))
