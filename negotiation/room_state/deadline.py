"""When an open room stops waiting for people. The deadline follows from the room's events alone."""

from collections.abc import Iterable, Iterator
from datetime import UTC, datetime, timedelta

from negotiation.room_state.state import RoomHistory
from parley.events.room import ProposalMade
from parley.journal import select
from parley.options import Option
from parley.rooms.config import DEFAULT_WAIT
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import (
    CloseRequested,
    CountRetried,
    DeadlineChanged,
    DeadlinePassed,
    ListsReviewed,
    ProposalSubmitted,
    Reopened,
    ServerWoke,
)
from parley.schedule import Interval, span_days

_RETRY_PAUSES = (timedelta(minutes=5), timedelta(hours=1), timedelta(days=1))
_LLM_PAUSES = tuple(timedelta(minutes=minutes) for minutes in (0.25, 1, 2, 5, 15, 60, 180))
CLOSING_S = 120.0
"""How long a room that has to close now still waits for the LLM."""
_READING_SHARE = 0.1  # of a room's time, which people get after a new proposal, and after the server wakes
_LEAST_FOR_PLANNER = timedelta(days=1)
_NOTICE = timedelta(hours=2)  # between the result and the earliest option
_LONG_WINDOW = timedelta(days=8)  # can spare its first days: "When shall we meet?" must not close tonight


def find_deadline(history: RoomHistory, woke_at: datetime | None = None) -> datetime | None:
    """Return when an open room closes at the latest, or None if it is not open or does not wait for anybody.

    Args:
        woke_at: When the server last started or woke, if the room may not have recorded that yet.
    """
    config = history.get_config() if history.status == "open" else None
    if config is None or config.is_under_review or not (config.wait_for_people or history.waiting_for):
        return None

    opened = history.open_since
    assert opened is not None
    deadline = _find_usual_deadline(history, opened, woke_at)
    if not config.has_planner:
        return deadline

    # People get a day for whatever a planner last put to them, even if it has named an earlier meeting.
    kinds = DeadlineChanged | ProposalSubmitted | ListsReviewed
    put_at = [stored.occurred_at for stored in history.submissions if isinstance(stored.event.submission, kinds)]
    return max(deadline, max([opened, *put_at]) + _LEAST_FOR_PLANNER)


def _find_usual_deadline(history: RoomHistory, opened: datetime, woke_at: datetime | None) -> datetime:
    """Return the intended deadline, moved for the latest proposal and its meetings, and for a server that was off."""
    config = history.get_config()
    deadline = _find_intended_deadline(history, opened)
    reading_time = (deadline - opened) * _READING_SHARE
    options = config.question.options

    if posted := _find_posted(history):
        resolution, posted_at = posted
        options = [resolution]
        since = max(opened, posted_at)
        times = _list_first_times(options, config.question, since)
        deadline = min([max(deadline, posted_at + reading_time), *_list_limits(times, since)])

    woke_at = woke_at or max((wake.at for wake in history.list_since_closing(ServerWoke)), default=opened)
    set_at = [
        stored.occurred_at for stored in history.submissions if isinstance(stored.event.submission, DeadlineChanged)
    ]
    is_too_late = options and all(option.has_begun(woke_at, config.question.zone) for option in options)
    if woke_at <= max([opened, *set_at]) or is_too_late:  # Whoever set the deadline since then knew of the pause.
        return deadline
    times = _list_first_times(options, config.question, woke_at)
    return max(deadline, min([woke_at + reading_time, *_list_limits(times, woke_at)]))


def is_postponed_by(history: RoomHistory, woke_at: datetime) -> bool:
    """Return whether a room that is not closing yet has a later deadline, because the server woke at this time."""
    deadline = find_deadline(history)
    later = find_deadline(history, woke_at)
    return bool(deadline and later and later > deadline) and not is_closing(history)


def _find_intended_deadline(history: RoomHistory, opened: datetime) -> datetime:
    """Return the deadline that was chosen, or else the one that follows from the question's times.

    It moves by the room's time in the queue of passes, as if the question had been asked so much later.
    """
    chosen = _find_chosen_deadline(history)
    if chosen is not None and chosen > opened:  # a draft can outlast its deadline
        return chosen + history.queue_time

    listed_at = opened
    for stored in history.submissions:
        if isinstance(stored.event.submission, ListsReviewed) and stored.event.submission.lists:
            listed_at = max(listed_at, stored.occurred_at)
    periods = _list_periods(history.get_config().question, listed_at)
    return min([opened + history.queue_time + DEFAULT_WAIT, *_list_limits(periods, listed_at + history.queue_time)])


def _find_posted(history: RoomHistory) -> tuple[Option, datetime] | None:
    """Return the resolution that stands in a debate, and since when it has stood unchanged."""
    hidden = history.conversation.list_hidden_versions()
    posted = None
    for stored in select(history.events, ProposalMade):
        made = stored.event
        if stored.version in hidden:
            continue
        if made.is_blocked:
            posted = None
        elif made.proposal and (posted is None or posted[0].id != made.proposal.resolution.id):
            posted = (made.proposal.resolution, stored.occurred_at)
    return posted


def has_noted_deadline(history: RoomHistory) -> bool:
    """Return whether the room has recorded that its present deadline has passed."""
    return any(passed.closes_at == find_deadline(history) for passed in history.list_since_closing(DeadlinePassed))


def find_retry(history: RoomHistory) -> datetime | None:
    """Return when an open room repeats its latest count, or None unless that has failed or lacked the LLM."""
    latest = history.current.result_event
    if history.status != "open" or history.has_new_submissions:
        return None
    awaits_llm = history.waiting_for in ("llm", "budget")
    if latest is None or not (latest.event.result.outcome == "failed" or awaits_llm):
        return None

    retries = len(history.list_since_closing(CountRetried))
    pauses = _LLM_PAUSES if awaits_llm else _RETRY_PAUSES
    return latest.occurred_at + pauses[min(retries, len(pauses) - 1)]


def is_closing(history: RoomHistory) -> bool:
    """Return whether the organiser or the deadline has told an open room to close."""
    return bool(history.list_since_closing(CloseRequested)) or has_noted_deadline(history)


def may_propose(history: RoomHistory) -> bool:
    """Return whether a room may post a proposal or an option. People would not see one that comes as it closes."""
    return not (history.get_config().wait_for_people and is_closing(history))


def find_llm_time(history: RoomHistory, now: datetime) -> float:
    """Return for how many seconds a count that starts `now` may wait for the LLM.

    That is the room's `deadline_s`, cut to the time until it closes, which counts as at least `CLOSING_S`.
    """
    seconds = history.get_config().deadline_s
    closes_at = find_deadline(history)
    if is_closing(history):
        return min(seconds, CLOSING_S)
    if closes_at:
        return min(seconds, max((closes_at - now).total_seconds(), CLOSING_S))
    return seconds


def _find_chosen_deadline(history: RoomHistory) -> datetime | None:
    """Return the deadline that was last set explicitly since the room opened or reopened, if any."""
    chosen = None if history.decision else history.get_config().closes_at
    for submission in (*history.list_since_closing(Reopened), *history.list_since_closing(DeadlineChanged)):
        chosen = submission.closes_at or chosen
    return chosen


def _list_limits(periods: Iterable[Interval], listed_at: datetime) -> Iterator[datetime]:
    """Yield a deadline for each time that is to be decided: two hours before it, or halfway from `listed_at` if later.

    For a period that has begun, it is halfway to its end.
    """
    for period in periods:
        start, end = period.start, period.end
        if start > listed_at:
            yield start.astimezone(UTC) - min(_NOTICE, (start - listed_at) / 2)
        elif end > listed_at:  # such as "today" or "this week"
            yield listed_at + (end - listed_at) / 2


def _list_periods(question: RoomQuestion, listed_at: datetime) -> Iterator[Interval]:
    """Yield each listed time, and a short period in which a time is sought.

    Only the organiser's times count: by proposing an early one, anybody could otherwise cut the vote short.
    """
    yield from _list_first_times(question.options, question, listed_at)

    if question.period and not any(option.facts.meetings for option in question.options):
        window = span_days(question.period.start, question.period.end, question.zone)
        if window.end - window.start < _LONG_WINDOW:
            yield window


def _list_first_times(options: Iterable[Option], question: RoomQuestion, after: datetime) -> list[Interval]:
    """Return the time of each meeting, which for a series is its first from `after` on."""
    meetings = (meeting for option in options for meeting in option.facts.meetings)
    return [time for meeting in meetings for time in meeting.list_times(question.zone, after)[:1]]
