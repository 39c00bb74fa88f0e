"""Each person's notifications and e-mail address, and the conflicts they were told about: keys, never words."""

from collections.abc import Collection
from datetime import datetime
from typing import Literal, get_args

from memory.postgres import Postgres, PostgresStore, parse_row
from parley.identity import room_address
from parley.records import Value
from parley.rooms.question import RoomQuestion

NotificationKind = Literal[
    "invited",
    "promoted",
    "seat",
    "question",
    "deadline",
    "decided",
    "changed",
    "reopened",
    "conflict",
    "reopen_request",
    "removed",
    "discarded",
]
NOTIFICATION_KINDS: tuple[NotificationKind, ...] = get_args(NotificationKind)


class Notification(Value):
    """A reference to something that concerns a person. Its text is built whenever it is shown or sent.

    Attributes:
        id: Higher for newer notifications.
        stream: The room's address, or None if it is about the project.
        attempts: How often its e-mail has been tried.
    """

    id: int
    person: str
    project: str
    stream: str | None
    kind: NotificationKind
    created_at: datetime
    read: bool
    attempts: int


class InboxStore(PostgresStore):
    """Reads the notifications that still apply. All methods raise `SyncError` if Postgres fails."""

    async def list_latest(self, person: str, limit: int, offset: int = 0) -> list[Notification]:
        """List a person's notifications, newest first."""
        return await self._postgres.fetch_records(
            Notification, "notifications", person=person, limit=limit, offset=offset
        )

    async def count_unread(self, person: str) -> int:
        """Count a person's unread notifications, up to 100."""
        return await self._postgres.fetch_value("count_unread", person=person)

    async def mark_read(self, person: str, up_to: int | None = None, room: str | None = None) -> None:
        """Mark notifications as read: all of them, or only those up to an ID or about one room."""
        await self._postgres.execute("mark_read", person=person, up_to=up_to, stream=room and room_address(room))


class ConflictStore:
    """Keeps one `conflict` notification per person and room. All methods raise `SyncError` if Postgres fails."""

    def __init__(self, postgres: Postgres, mail_delay_s: float = 0) -> None:
        self._postgres = postgres
        self._mail_delay_s = mail_delay_s

    async def put(self, person: str, proposal: RoomQuestion, causes: Collection[str], *, is_read: bool = False) -> None:
        """Notify a person, unless they have been told of all these causes. What `is_read` is not mailed."""
        await self._postgres.execute(
            "put_conflict",
            person=person,
            project=proposal.project,
            stream=room_address(proposal.room),
            causes=list(causes),
            read=is_read,
            delay_s=self._mail_delay_s,
        )

    async def list_notified(self, stream: str) -> dict[str, list[str]]:
        """Return the causes that each person has been notified of, in the room at this address."""
        return {row[0]: row[1] for row in await self._postgres.fetch_all("people_with_conflict", stream=stream)}

    async def remove(self, person: str, stream: str) -> None:
        """Remove the notification of a conflict that has ended."""
        await self._postgres.execute("drop_conflict", person=person, stream=stream)

    async def get_checked(self, person: str) -> str:
        """Return the hash of the limits against which all of a person's decisions were last checked, or ""."""
        return await self._postgres.fetch_value("checked_limits", person=person) or ""

    async def put_checked(self, person: str, digest: str) -> None:
        """Record that all of a person's decisions have been checked against the limits with this hash."""
        await self._postgres.execute("put_checked_limits", person=person, digest=digest)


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
        row = await self._postgres.fetch_one("email_settings", person=person)
        return parse_row(EmailSettings, row) if row else EmailSettings()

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
        """Mute every kind. Return whether the token is valid."""
        return await self._postgres.execute("unsubscribe", token=token, muted=[*NOTIFICATION_KINDS]) > 0

    async def record_result(self, person: str, error: str | None) -> None:
        """Store why the latest delivery failed, or None if it succeeded."""
        await self._postgres.execute("set_email_error", person=person, error=error)
