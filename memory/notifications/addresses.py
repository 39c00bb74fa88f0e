"""Each person's e-mail address, and which notifications are sent to it."""

from collections.abc import Collection

from memory.notifications.inbox import NOTIFICATION_KINDS, NotificationKind
from memory.postgres import PostgresStore
from parley.records import Value


class EmailSettings(Value):
    """One person's settings.

    Attributes:
        address: The confirmed address.
        pending_address: An address that replaces it once it is confirmed.
        muted: The kinds that are not sent by e-mail.
        unsubscribe_token: Lets its holder mute everything, and nothing else.
        last_error: Why the latest delivery failed, if it did.
    """

    address: str | None = None
    pending_address: str | None = None
    muted: tuple[NotificationKind, ...] = ()
    unsubscribe_token: str = ""
    last_error: str | None = None


class AddressStore(PostgresStore):
    """Stores e-mail settings. All methods raise `SyncError` if Postgres fails."""

    async def load(self, person: str) -> EmailSettings:
        """Return a person's settings, or the defaults."""
        return await self._postgres.fetch_record(EmailSettings, "email_settings", person=person) or EmailSettings()

    async def find_people(self, address: str) -> list[str]:
        """Return the UIDs of the people who have confirmed this address, ignoring case."""
        return [uid for (uid,) in await self._postgres.fetch_all("people_with_address", address=address)]

    async def request(self, person: str, address: str, token: str) -> None:
        """Store an address that `token` can confirm for one day. Earlier tokens stop working."""
        await self._postgres.execute("request_address", person=person, address=address, token=token.encode())

    async def confirm(self, token: str) -> bool:
        """Confirm an address and queue the last day's notifications for it. Return whether the token is valid."""
        return await self._postgres.fetch_one("confirm_address", token=token.encode()) is not None

    async def remove(self, person: str) -> None:
        """Delete a person's confirmed and pending addresses."""
        await self._postgres.execute("drop_address", person=person)

    async def set_muted(self, person: str, kinds: Collection[NotificationKind]) -> None:
        """Replace the kinds that are not sent to a person."""
        await self._postgres.execute("mute_emails", person=person, muted=[*kinds])

    async def unsubscribe(self, token: str) -> bool:
        """Mute all e-mail notifications for the person with this unsubscribe token. Return whether it is valid."""
        return await self._postgres.execute("unsubscribe", token=token, muted=[*NOTIFICATION_KINDS]) > 0

    async def record_result(self, person: str, error: str | None) -> None:
        """Store why the latest delivery failed, or None if it succeeded."""
        await self._postgres.execute("set_email_error", person=person, error=error)
