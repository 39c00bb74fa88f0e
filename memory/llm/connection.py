"""The encrypted LLM connection. Both functions raise `SyncError` if Postgres fails."""

from memory.postgres import Postgres
from parley.identity import new_transaction


async def load_connection(postgres: Postgres) -> str | None:
    """Return the stored connection, if any."""
    row = await postgres.fetch_one("llm_connection")
    return row[0] if row else None


async def save_connection(postgres: Postgres, encrypted: str | None) -> None:
    """Replace the stored connection, or delete it with None."""
    if encrypted is None:
        await postgres.execute("delete_llm_connection")
    else:
        await postgres.execute("save_llm_connection", encrypted=encrypted, transaction_id=new_transaction())
