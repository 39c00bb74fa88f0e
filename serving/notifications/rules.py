"""Derives who should be notified of what from a room's events."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from memory.notifications.outbox import NotificationDraft, RoomNotifications
from negotiation.config import RoomConfig, read_config
from negotiation.history import RoomHistory, Waiting, parse_payload
from parley.ballots import Verdict
from parley.outcomes import Outcome
from parley.records import Episode, EpisodeKind

_STILL_OPEN: frozenset[Outcome] = frozenset({"no_opinion", "no_candidates", "no_quorum"})
_REMINDER_SHARE = 0.25
_MAX_REMINDER_LEAD_S = 86_400.0


def derive_notifications(episodes: Sequence[Episode], now: datetime) -> RoomNotifications:
    """Return the notifications that apply after all of a room's events. The store tells `changed` from `decided`."""
    history = RoomHistory(episodes)
    config = history.get_config()
    drafts, remind_in_s = list[NotificationDraft](), None
    if not history.is_cancelled:
        drafts += [*_invite(episodes[0]), *_ask(episodes, history, config)]
    if (event := history.current.waiting) and not history.has_new_submissions:
        waiting = parse_payload(Waiting, event.payload)
        began = next(each.version for each in episodes if each.key.endswith(f"waiting:{waiting.what}"))
        awaited = waiting.people
        if waiting.what == "understanding" and config.opened_by:
            awaited = (config.opened_by,)
            drafts.append(NotificationDraft(person=config.opened_by, kind="question", version=began))
        left_s = (waiting.until - now).total_seconds()
        lead_s = min(config.wait_s * _REMINDER_SHARE, _MAX_REMINDER_LEAD_S)
        if left_s > lead_s:
            remind_in_s = left_s - lead_s
        elif left_s > 0:
            drafts += (NotificationDraft(person=person, kind="deadline", version=began) for person in awaited)
    if version := _find_last_change(episodes, history):
        people = dict.fromkeys(filter(None, (*config.proposal.participants, config.opened_by)))
        drafts += (NotificationDraft(person=person, kind="decided", version=version) for person in people)
    return RoomNotifications(project=config.proposal.project, drafts=tuple(drafts), remind_in_s=remind_in_s)


def _invite(opening: Episode) -> Iterator[NotificationDraft]:
    config = read_config(opening.payload)
    for person in config.proposal.participants:
        if person != config.opened_by:
            yield NotificationDraft(person=person, kind="invited", version=opening.version)


def _ask(episodes: Sequence[Episode], history: RoomHistory, config: RoomConfig) -> Iterator[NotificationDraft]:
    """A question dates from when it was first asked, so a recount that repeats it notifies nobody."""
    asking = (each for each in reversed(episodes) if each.kind in (EpisodeKind.WAITING, EpisodeKind.VERDICT))
    first_asked = {question["id"]: each.version for each in asking for question in each.payload.get("questions", ())}
    for person in config.proposal.participants:
        if versions := [first_asked[each.id] for each in history.list_open_questions(person)]:
            yield NotificationDraft(person=person, kind="question", version=max(versions))


def _find_last_change(episodes: Sequence[Episode], history: RoomHistory) -> int | None:
    """Return the version of the last event that changed the result, or None if there has never been a result."""
    results = {
        record.events["verdict"].version: _identify_result(verdict, history.get_config(record))
        for record in history.rounds
        if (verdict := record.verdict)
    }
    version, called_off = None, False
    result: object = None
    announced: object = None
    for episode in episodes:
        result = results.get(episode.version, result)
        if episode.kind is EpisodeKind.ACTION:
            called_off = episode.payload["status"] == "cancelled"
        if (current := "cancelled" if called_off else result) != announced:
            version, announced = episode.version, current
    return version


def _identify_result(verdict: Verdict, config: RoomConfig) -> object:
    """Reduce a verdict to what happens, when, for whom and how firmly. Ballots never cause a notification."""
    if verdict.winner is None and not verdict.subgroups:
        return None if verdict.outcome in _STILL_OPEN else verdict.outcome
    choices = verdict.winner.choices if verdict.winner else ()
    chosen = {(choice.issue, each.label, each.start, each.end) for choice in choices for each in choice.candidates}
    attendees = [issue.attendees for issue in config.proposal.issues]
    return chosen, verdict.subgroups, attendees, verdict.provisional or verdict.outcome == "tied"
