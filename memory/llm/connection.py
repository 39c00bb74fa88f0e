"""The encrypted LLM connection. Both functions raise `SyncError` if Postgres fails."""

from memory.postgres import Postgres


async def load_connection(postgres: Postgres) -> str | None:
    """Return the stored connection, if any."""
    return await postgres.fetch_value("llm_connection")


async def save_connection(postgres: Postgres, encrypted: str | None) -> None:
    """Replace the stored connection, or delete it with None."""
    if encrypted is None:
        await postgres.execute("delete_llm_connection")
    else:
        await postgres.execute("save_llm_connection", encrypted=encrypted)
