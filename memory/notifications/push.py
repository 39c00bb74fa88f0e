"""The browsers that get people's notifications by Web Push, and who gets them in no way at all."""

from collections.abc import Collection

from pydantic import Field

from memory.postgres import PostgresStore
from parley.identity import derive_id
from parley.records import Value

MAX_SUBSCRIPTIONS = 10


class PushSubscription(Value):
    """Where a browser's push service takes messages, and the browser's keys for them, in base64url (RFC 8291)."""

    endpoint: str = Field(repr=False)
    p256dh: str = Field(repr=False)
    auth: str = Field(repr=False)

    @property
    def channel(self) -> str:
        """A name for it that does not give its address away."""
        return derive_id("push", self.endpoint).hex


class PushStore(PostgresStore):
    """Stores subscriptions and the server's key. All methods raise `SyncError` if Postgres fails."""

    async def load_key(self) -> bytes:
        """Return the 32 random bytes of the server's private key, which a migration has made."""
        return await self._postgres.fetch_value("push_key")

    async def put(self, person: str, session: str, subscription: PushSubscription) -> None:
        """Store or renew a subscription, which ends with the browser's `session` unless that is empty.

        Beyond `MAX_SUBSCRIPTIONS`, it replaces the one that was renewed longest ago.
        """
        await self._postgres.execute(
            "put_push_subscription", person=person, session=session, most=MAX_SUBSCRIPTIONS, **subscription.model_dump()
        )

    async def list_for_person(self, person: str) -> list[PushSubscription]:
        """List a person's subscriptions, the last renewed first."""
        return await self._postgres.fetch_records(PushSubscription, "push_subscriptions", person=person)

    async def remove(self, person: str, endpoint: str) -> None:
        """Delete a person's subscription, if they have it."""
        await self._postgres.execute("drop_push_subscription", person=person, endpoint=endpoint)

    async def name_unreachable(
        self, people: Collection[str], project: str, *, has_mail: bool, chat_services: list[str]
    ) -> dict[str, str]:
        """Return by UID the names of those people to whom no push, e-mail or chat would bring a project's question.

        Args:
            has_mail: The server sends e-mail.
            chat_services: The names of those on which the server's bot runs.
        """
        rows = await self._postgres.fetch_all(
            "unreachable_people", people=[*people], project=project, has_mail=has_mail, chat_services=chat_services
        )
        return dict(rows)
