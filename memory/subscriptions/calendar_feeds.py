"""Calendar feeds: one per person, identified by a secret of which only the hash is stored."""

import hashlib
import secrets

from memory.postgres import PostgresStore


class CalendarFeedStore(PostgresStore):
    """Stores feed secrets. All methods raise `SyncError` if Postgres fails."""

    async def renew(self, person: str) -> str:
        """Create and return a person's feed secret, invalidating the previous one."""
        secret = secrets.token_urlsafe(32)
        await self._postgres.execute("put_feed", person=person, sha256=_hash_secret(secret))
        return secret

    async def revoke(self, person: str) -> None:
        """Delete a person's feed, if they have one."""
        await self._postgres.execute("drop_feed", person=person)

    async def find_owner(self, secret: str) -> str | None:
        """Return the person whose feed has this secret, or None."""
        return await self._postgres.fetch_value("feed_owner", sha256=_hash_secret(secret))


def _hash_secret(secret: str) -> str:
    return hashlib.sha256(secret.encode()).hexdigest()
