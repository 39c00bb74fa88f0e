"""The words of a notification, for the inbox and for e-mail.

They hold the room's question, its decision, and whether the reader is part of it. Questions and conflicts are never
quoted, because they can name constraints, and third parties store e-mail.
"""

import re
from collections.abc import Sequence
from datetime import datetime
from functools import cached_property
from zoneinfo import ZoneInfo

from memory.journal.registry import Registry
from memory.notifications.inbox import Notification
from negotiation.deadline import find_deadline
from negotiation.results.summary import WILL_RECOUNT
from negotiation.state import RoomHistory
from negotiation.tally.explanation import LLM_FAILURES, state_outcome
from parley.identity import parse_owner, sanitize_title
from parley.journal import Episode
from parley.ports import Journal
from parley.profile.description import describe_interval
from parley.records import Value
from parley.schedule import Interval
from serving.notifications.rules import awaits_organiser
from serving.projection.recounts import read_listed_room
from serving.views.calendar_events import FeedEvent, RoomCalendar
from serving.views.room_view import RoomView

_WORD = re.compile(r"[\w:]+")
_PROMOTED = (
    "The project's owner has made you a member. You see its notes and decisions, and its members can include your twin "
    "in new questions. You can leave on the project's page."
)
_REMOVED_FROM_PROJECT = (
    "The owner has removed you from this project. Nothing of it stays booked for you, and its decisions may no longer "
    "respect what you ruled out."
)
_ACCEPT = "No time suits everybody. You can accept the best attended one, or offer others."
_FIXED_WORDS = {
    "seat": ("Seat requested", "Somebody wants to take part. They wait for your approval."),
    "conflict": (
        "Please check",
        "Something that your twin knows may conflict with this decision or with your vote. "
        "Only you are told. The room shows you what it is, and what you can do.",
    ),
    "reopen_request": ("Asked to reopen", "A participant asks you to reopen this decision. It stands unless you do."),
    "discarded": (
        "Count again?",
        "This result counted somebody whose answers have since been discarded. It stands unless you reopen it.",
    ),
}


class NotificationContent(Value):
    """A heading such as "Decided", what it is about, a sentence or two, and the page's URL fragment to open."""

    heading: str
    title: str
    text: str
    link: str


class NotifiedRoom:
    """What the notifications of all people in one room have in common."""

    def __init__(self, episodes: Sequence[Episode]) -> None:
        self.episodes, self._view = episodes, RoomView(episodes)
        self.history = self._view.history

    @cached_property
    def calendar(self) -> RoomCalendar:
        """The decided times."""
        return RoomCalendar(self._view)


class ContentBuilder:
    """Describes notifications from the current journal. It caches rooms, so keep it only briefly."""

    def __init__(self, journal: Journal, registry: Registry) -> None:
        self._journal, self._registry = journal, registry
        self._rooms: dict[str, NotifiedRoom | None] = {}

    async def load_room(self, stream: str) -> NotifiedRoom | None:
        """Return a room, or None if it is deleted or unreadable. It is read again once it has new events."""
        known = self._rooms.get(stream)
        if known is None or known.history.version != await self._journal.head(stream):
            episodes = await read_listed_room(self._journal, stream)
            self._rooms[stream] = NotifiedRoom(episodes) if episodes else None
        return self._rooms[stream]

    async def describe(self, notification: Notification, timezone: str) -> NotificationContent | None:
        """Return the content with times in the given IANA zone, or None if the room has just been deleted."""
        if notification.stream is None:
            title = sanitize_title((await self._registry.get_project(notification.project)).title, "A project")
            if notification.kind == "promoted":
                link = f"#/projects/{notification.project}"
                return NotificationContent(heading="You are now a member", title=title, text=_PROMOTED, link=link)
            if notification.kind == "removed":
                return NotificationContent(
                    heading="Removed", title=title, text=_REMOVED_FROM_PROJECT, link="#/projects"
                )
            text = "You are invited to this project. Your twin takes part only if you join."
            return NotificationContent(heading="Invited", title=title, text=text, link="#/projects")
        if not (room := await self.load_room(notification.stream)):
            return None
        title = sanitize_title(room.history.get_config().proposal.question, "A decision")
        if notification.kind == "removed":  # They may no longer read the room.
            text = _describe_removal(notification.person, room.history)
            return NotificationContent(heading="Removed", title=title, text=text, link="#/projects")
        heading, text = _describe_room(notification, room, timezone)
        if room.history.waiting_for == "llm" and notification.kind in ("invited", "question", "deadline", "reopened"):
            text += f" The LLM is unavailable, so nothing is final. {WILL_RECOUNT}"
        link = f"#/rooms/{parse_owner(notification.stream)}"
        return NotificationContent(heading=heading, title=title, text=text, link=link)


def _describe_removal(person: str, history: RoomHistory) -> str:
    if person in history.get_config().removed:
        return "The organiser has removed you from this decision. Anything that you ruled out stays out."
    return "The organiser has removed you from this decision, and discarded your answers and any vetoes."


def _describe_room(notification: Notification, room: NotifiedRoom, timezone: str) -> tuple[str, str]:
    """Return the heading and the text."""
    history, person, config = room.history, notification.person, room.history.get_config()
    if notification.kind in _FIXED_WORDS:
        return _FIXED_WORDS[notification.kind]
    if person not in (*config.proposal.participants, config.opened_by):
        return "Changed", "You no longer take part in this decision."
    match notification.kind:
        case "question" if person == config.opened_by and awaits_organiser(history):
            return "Question for you", _ACCEPT
        case "question":
            return "Question for you", _describe_wait(history, timezone)
        case "deadline":
            return "Deadline near", _describe_wait(history, timezone)
        case "reopened":
            return "Reopened", "You can change your vote. Anything that was booked stays until the room closes again."
        case "decided" | "changed" if history.decision:
            return _describe_result(notification, room, timezone)
        case "invited" if history.get_submissions().list_votes(person):
            return "You are in", "You are part of this decision, and the room has your vote."
        case _:
            wait = f" {_describe_wait(history, timezone)}" if config.wait_for_people else ""
            return "Invited", f"You are part of this decision. It has no vote from you yet.{wait}"


def _describe_wait(history: RoomHistory, timezone: str) -> str:
    deadline = find_deadline(history)
    if deadline is None:
        return "Your answer could change the result."
    until = deadline.astimezone(ZoneInfo(timezone))
    return f"The room waits for your answer until {until:%A} {until.day} {until:%B, %H:%M} ({timezone})."


def _describe_times(events: Sequence[FeedEvent], timezone: str, stated: str) -> str:
    """Return a sentence with the decided hours on the reader's clock, or nothing if `stated` has all their words."""
    times = dict.fromkeys(
        ("first on " if each.rrule else "")
        + describe_interval(Interval(start=each.start, end=each.end), ZoneInfo(timezone))
        for each in events
        if each.status != "CANCELLED" and isinstance(each.start, datetime) and isinstance(each.end, datetime)
    )
    listed = "; ".join(times)
    return f" Your time ({timezone}): {listed}." if set(_WORD.findall(listed)) - set(_WORD.findall(stated)) else ""


def _describe_result(notification: Notification, room: NotifiedRoom, timezone: str) -> tuple[str, str]:
    history, person = room.history, notification.person
    if history.is_cancelled:
        return "Cancelled", "This has been called off."
    *earlier, verdict = (record.verdict for record in history.closings if record.verdict)
    config = history.get_config(history.decision)
    text = state_outcome(config, verdict)
    if verdict.llm_failure:
        text += f" {LLM_FAILURES[verdict.llm_failure]}"
    if not verdict.winner:
        if history.status == "closed" and person == config.opened_by and awaits_organiser(history):
            return "Question for you", _ACCEPT
        if verdict.best_attended:
            text += " The organiser can still accept the best attended time, or offer others."
        return "No decision", text

    events = room.calendar.list_events(person)
    text += _describe_times(events, timezone, stated=text if timezone == config.proposal.timezone else "")
    if person in verdict.not_attending:
        text += " It goes ahead without you, as you or your twin said no to it. Nothing is booked for you."
    elif person not in (*config.proposal.participants, config.opened_by):
        text += " You got your seat after it closed, so no vote of yours was counted and nothing is booked for you."
        text += " If it is not possible, tell your twin why."
    elif any(each.status == "TENTATIVE" for each in events):
        text += " It is confirmed in your calendar once it is firm."
    if verdict.provisional:
        return "Provisional", text
    if verdict.is_best_guess:
        return "Best guess", text
    is_change = any(each.winner and (not each.provisional or each.winner != verdict.winner) for each in earlier)
    return "Changed" if notification.kind == "changed" and is_change else "Decided", text
