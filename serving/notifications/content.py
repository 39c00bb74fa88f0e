"""The words of a notification, for the inbox and for e-mail.

They hold only what every member of the project may read: the room's question and its current result. A question to a
person is never quoted, because it can name their constraints.
"""

from collections.abc import Sequence
from datetime import datetime
from zoneinfo import ZoneInfo

from memory.journal.registry import Registry
from memory.notifications.inbox import Notification
from negotiation.history import RoomHistory, Waiting, parse_payload
from negotiation.tally.explanation import describe_alternative, state_outcome
from parley.identity import parse_owner, sanitize_title
from parley.ports import Journal
from parley.profile.description import describe_interval
from parley.records import Episode, EpisodeKind, Value
from parley.schedule import Interval
from serving.api.room_view import RoomView
from serving.integrations.calendar_events import FeedEvent, build_calendar_events
from serving.workers.recounts import read_stream


class NotificationContent(Value):
    """A heading such as "Decided", what it is about, a sentence or two, and the page's URL fragment to open."""

    heading: str
    title: str
    text: str
    link: str


class ContentBuilder:
    """Describes notifications from the current journal. It caches rooms, so use it for one request or message."""

    def __init__(self, journal: Journal, registry: Registry) -> None:
        self._journal, self._registry = journal, registry
        self._rooms: dict[str, list[Episode]] = {}

    async def load_room(self, stream: str) -> list[Episode]:
        """Return a room's events; none if it has been deleted."""
        if stream not in self._rooms:
            self._rooms[stream] = await read_stream(self._journal, stream)
        return self._rooms[stream]

    async def describe(self, notification: Notification, timezone: str) -> NotificationContent | None:
        """Return the content with times in the given IANA zone, or None if the room has just been deleted."""
        if notification.stream is None:
            title = sanitize_title((await self._registry.get_project(notification.project)).title, "A project")
            text = "You are invited to this project. Your twin takes part only if you join."
            return NotificationContent(heading="Invited", title=title, text=text, link="#/projects")
        if not (episodes := await self.load_room(notification.stream)):
            return None
        history = RoomView(episodes).history
        config = history.get_config()
        match notification.kind:
            case _ if notification.person not in (*config.proposal.participants, config.opened_by):
                heading, text = "Changed", "You no longer take part in this decision."
            case "invited":
                heading, text = "Invited", "You are part of this decision. You can follow it, or vote yourself."
            case "question":
                heading, text = "Question for you", _describe_wait(history, timezone)
            case "deadline":
                heading, text = "Deadline near", _describe_wait(history, timezone)
            case _:
                heading, text = _describe_result(episodes, history, is_change=notification.kind == "changed")
                text += _describe_times(build_calendar_events(episodes, notification.person), timezone)
        title = sanitize_title(config.proposal.question, "A decision")
        link = f"#/rooms/{parse_owner(notification.stream)}"
        return NotificationContent(heading=heading, title=title, text=text, link=link)


def _describe_wait(history: RoomHistory, timezone: str) -> str:
    if (verdict := history.current.verdict) and verdict.alternative is not None:
        return describe_alternative(verdict)
    if history.current.waiting is None:
        return "Your answer could change the result."
    waiting = parse_payload(Waiting, history.current.waiting.payload)
    until = waiting.until.astimezone(ZoneInfo(timezone))
    what = {"understanding": "confirmation", "votes": "vote", "answers": "answer"}[waiting.what]
    return f"The room waits for your {what} until {until:%A} {until.day} {until:%B, %H:%M} ({timezone})."


def _describe_times(events: Sequence[FeedEvent], timezone: str) -> str:
    """Return a sentence with the decided hours on the reader's clock, or nothing if there are none."""
    times = dict.fromkeys(
        ("first on " if each.rrule else "")
        + describe_interval(Interval(start=each.start, end=each.end), ZoneInfo(timezone))
        for each in events
        if each.status != "CANCELLED" and isinstance(each.start, datetime) and isinstance(each.end, datetime)
    )
    return f" Your time ({timezone}): {'; '.join(times)}." if times else ""


def _describe_result(episodes: Sequence[Episode], history: RoomHistory, *, is_change: bool) -> tuple[str, str]:
    """Return the heading and the text."""
    record = history.completed_rounds[-1]
    verdict = record.verdict
    assert verdict is not None
    actions = [each.payload["status"] for each in episodes if each.kind is EpisodeKind.ACTION]
    if verdict.outcome == "cancelled" or actions[-1:] == ["cancelled"]:
        return "Cancelled", "This has been called off."
    text = state_outcome(history.get_config(record), verdict)
    if is_change:
        return "Changed", text
    if verdict.winner is None and not verdict.subgroups:
        return "No decision", text
    return "Provisional" if verdict.provisional else "Decided", text
