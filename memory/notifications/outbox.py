"""The transactional outbox of notifications: rooms with new events, and reminders, e-mail and pushes that are due.

Triggers fill it. It is separate from the projections' outbox, which a rebuild refills and a graph outage holds up.
"""

from collections.abc import Sequence
from datetime import date, datetime

from pydantic import AwareDatetime, Field

from memory.notifications.inbox import Notification, NotificationKind
from memory.postgres import SQL, Connection, Postgres
from parley.identity import new_transaction
from parley.records import Value


class QueuedRoom(Value):
    """A room whose events up to `version` may cause notifications."""

    stream: str
    version: int


class NewNotification(Value):
    """A notification that applies now. It is new if `version`, of the event that caused it, has increased."""

    person: str
    kind: NotificationKind
    version: int


class RoomNotifications(Value):
    """All notifications that apply to a room.

    Attributes:
        remind_in_s: The seconds until a reminder is due, if one is.
        spared: Who is not told of its comments.
    """

    project: str
    notifications: tuple[NewNotification, ...]
    remind_in_s: float | None = None
    spared: tuple[str, ...] = ()


class ReminderCheck(Value):
    """A project whose notices of the plan may have changed, and the `ids` of the rows that ask to check that."""

    project: str
    ids: list[int]


class PlanReader(Value):
    """A member of a project, or a guest of its room at `stream`."""

    person: str
    timezone: str
    stream: str | None = None


class PlanNotice(Value):
    """A notice of the plan that applies now. Unless it `may_send`, it is kept, but not added.

    Attributes:
        stream: Set for a guest, who reads nothing but their room.
        detail: As in `Notification`. A person gets one notice for each kind and detail.
    """

    person: str
    stream: str | None
    kind: NotificationKind
    detail: str
    may_send: bool


class EventCancellation(Value):
    """What a CANCEL needs once its person no longer has the event. `last_day` is None for a series."""

    start: AwareDatetime | date = Field(union_mode="left_to_right")
    last_day: date | None
    sequence: int


class MailedEvent(Value):
    """A calendar event that a person may have. Without a `sequence` that is unsure, and without `cancellation` over."""

    uid: str
    sequence: int | None
    cancellation: EventCancellation | None


class OrphanedEvent(Value):
    """A mailed event whose person has lost their place in the project or the room. It may be cancelled already."""

    person: str
    stream: str
    uid: str
    cancellation: EventCancellation | None
    attempts: int


class FormerAddress(Value):
    """An address that has yet to be told that it was removed from an account, or that it `is_replaced`."""

    id: int
    person: str
    address: str
    is_replaced: bool
    attempts: int


class NotificationOutbox:
    """Hands out the rooms and notifications that are due, and records what became of them.

    Claimed work is due again after `lease_s` seconds. All methods raise `SyncError` if Postgres fails.
    """

    def __init__(self, postgres: Postgres, lease_s: float = 120.0) -> None:
        self._postgres = postgres
        self._lease_s = lease_s

    async def claim_room(self) -> QueuedRoom | None:
        """Claim the room that has waited longest for its notifications to be updated. None if no room is due."""
        return await self._postgres.fetch_record(QueuedRoom, "claim_notifying_room", lease_s=self._lease_s)

    async def finish_room(self, room: QueuedRoom, current: RoomNotifications, delay_s: float) -> None:
        """Store a room's notifications, hide its other ones, and queue the new ones to be sent in `delay_s`."""
        values = room.model_dump() | {
            "project": current.project,
            "people": [notification.person for notification in current.notifications],
            "kinds": [notification.kind for notification in current.notifications],
            "versions": [notification.version for notification in current.notifications],
            "spared": list(current.spared),
            "again_s": current.remind_in_s,
            "delay_s": delay_s,
            "transaction_id": new_transaction(),
        }

        async def work(connection: Connection) -> None:
            for statement in ("retire_notifications", "put_notifications", "spare_comments", "finish_notifying_room"):
                await connection.execute(SQL[statement], values)

        await self._postgres.run(work)

    async def list_due_checks(self, now: datetime, limit: int) -> list[ReminderCheck]:
        """List up to `limit` projects whose plan has changed, or in which a reminder may be due at `now`."""
        return await self._postgres.fetch_records(ReminderCheck, "due_reminder_checks", now=now, limit=limit)

    async def list_readers(self, project: str) -> list[PlanReader]:
        """List a project's members, and each seat of its guests."""
        return await self._postgres.fetch_records(PlanReader, "plan_readers", project=project)

    async def finish_check(
        self, check: ReminderCheck, notices: Sequence[PlanNotice], again_at: datetime | None
    ) -> None:
        """Store the new notices of a project's plan, hide those that are not listed, and schedule any next check."""
        values = check.model_dump() | {
            "people": [notice.person for notice in notices],
            "streams": [notice.stream for notice in notices],
            "kinds": [notice.kind for notice in notices],
            "details": [notice.detail for notice in notices],
            "may_send": [notice.may_send for notice in notices],
            "again_at": again_at,
            "transaction_id": new_transaction(),
        }

        async def work(connection: Connection) -> None:
            for statement in ("retire_plan_notices", "put_plan_notices", "finish_reminder_checks"):
                await connection.execute(SQL[statement], values)

        await self._postgres.run(work)

    async def claim_notification(self) -> Notification | None:
        """Claim the notification that has been due longest to be mailed or pushed, if any, and count the attempt."""
        return await self._postgres.fetch_record(Notification, "claim_notification", lease_s=self._lease_s)

    async def finish_notification(
        self, notification: Notification, finished: Sequence[str], retry_in_s: float | None
    ) -> None:
        """Take a notification off the queue or, with `retry_in_s`, try it again on all but the `finished` channels."""
        await self._postgres.execute(
            "finish_notification", id=notification.id, finished=[*finished], again_s=retry_in_s
        )

    async def list_mailed_events(self, notification: Notification) -> list[MailedEvent]:
        """List the calendar events that were mailed to this person, of this room's decision."""
        recipient = notification.model_dump(include={"person", "stream"})
        return await self._postgres.fetch_records(MailedEvent, "mailed_events", **recipient)

    async def record_mailed_event(
        self, notification: Notification, uid: str, sequence: int | None, cancellation: EventCancellation | None
    ) -> None:
        """Record the delivery of a calendar event. No `sequence` means that it may or may not have arrived.

        Args:
            uid: The event's iCalendar UID.
            sequence: The iCalendar SEQUENCE number that was delivered.
            cancellation: What is needed to cancel the event later, or None if it is already cancelled.
        """
        recipient = notification.model_dump(include={"person", "stream", "project"})
        await self._postgres.execute(
            "put_mailed_event",
            **recipient,
            uid=uid,
            sequence=sequence,
            cancellation=cancellation and cancellation.model_dump_json(),
        )

    async def claim_orphan(self) -> OrphanedEvent | None:
        """Claim a mailed calendar event whose person has left, and count the attempt.

        None if no such event is due to be cancelled.
        """
        return await self._postgres.fetch_record(OrphanedEvent, "claim_orphaned_event", lease_s=self._lease_s)

    async def finish_orphan(self, event: OrphanedEvent, retry_in_s: float | None = None) -> None:
        """Delete the record of a mailed calendar event or, with `retry_in_s`, schedule another attempt to cancel it."""
        statement = "drop_orphaned_event" if retry_in_s is None else "postpone_orphaned_event"
        await self._postgres.execute(statement, **event.model_dump(exclude={"cancellation"}), again_s=retry_in_s)

    async def claim_former_address(self) -> FormerAddress | None:
        """Claim an e-mail address that has yet to be told of its removal from an account. None if none is due.

        Each attempt has a longer lease.
        """
        return await self._postgres.fetch_record(FormerAddress, "claim_former_address", lease_s=self._lease_s)

    async def drop_former_address(self, former: FormerAddress) -> None:
        """Delete a former address, so that no further warning is sent to it."""
        await self._postgres.execute("drop_former_address", id=former.id)
