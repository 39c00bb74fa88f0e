"""Summarise a room. The summary commits with each result, and stands in for the room's events in every list."""

from datetime import datetime
from functools import partial
from zoneinfo import ZoneInfo

from negotiation.conflicts import describe_closing, find_expiry, span_decisions
from negotiation.debate import count
from negotiation.debate.state import Debate
from negotiation.poll.personal import describe_work
from negotiation.poll.responses import find_leader, find_response
from negotiation.poll.turnout import get_turnout
from negotiation.records import state_result
from negotiation.shared.deadline import find_deadline
from negotiation.shared.state import RoomHistory
from parley.events.room import ResultReached
from parley.rooms.outcomes import Attendance, Turnout
from parley.rooms.question import format_option
from parley.rooms.results import Result
from parley.rooms.summary import Summary

_MAX_OPTIONS = 32


def add_summary(event: ResultReached, history: RoomHistory, now: datetime) -> ResultReached:
    """Return the event that ends the current round, with the summary of the room as it leaves it."""
    return event.replace(summary=summarise_room(history.preview_result(event, now)))


def summarise_room(history: RoomHistory) -> Summary:
    """Summarise a room as of its latest event."""
    config = history.get_config()
    shown = history.published.result if history.published else None
    decided = history.decision.result if history.decision else None
    closings = tuple(describe_closing(history, record) for record in history.closings)
    decision = state_result(history, decided) if decided else ""

    judgements = history.last_count.verdicts if config.has_debate else history.last_count.ballots
    return Summary(
        version=history.version,
        status=history.status,
        phase=history.phase,
        closed_by=history.closed_by,
        closes_at=find_deadline(history),
        turnout=count_answers(history),
        waiting_for=history.waiting_for,
        participants=config.question.participants,
        removed=config.removed,
        is_under_review=history.is_under_review,
        has_debate=config.has_debate,
        lacks_proposal=config.has_debate and Debate(history).proposal is None,
        options=tuple(config.question.list_labels()[:_MAX_OPTIONS]),
        outcome=shown.outcome if shown else None,
        provisional=bool(shown and shown.provisional),
        is_best_guess=bool(shown and shown.is_best_guess),
        winner=_name_winner(history, shown) if shown else None,
        decision=decision,
        closings=closings,
        over_at=find_expiry(closings[-1]) if closings else None,
        period=span_decisions(closings),
        voters=_list_voters(history),
        questions=() if history.is_cancelled else tuple(question.id for question in history.list_open_questions()),
        unconfirmed=[person for person, judged in judgements.items() if judged.has_unread],
        work=_describe_proposed_work(history),
        best_attended=list_offered_times(history),
    )


def count_answers(history: RoomHistory) -> Turnout | None:
    """Return a room's turnout, with the answers that it has yet to count. None if it does not wait for people."""
    counted = get_turnout(history)
    if counted is None or not history.get_config().has_debate or history.status != "open":
        return counted
    answered = len(count.list_answered(Debate(history)))
    return Turnout(answered=answered, expected=counted.expected and max(counted.expected, answered))


def list_offered_times(history: RoomHistory) -> tuple[Attendance, ...]:
    """Return the best attended times that the organiser may accept, if the last count had no winner.

    There are none unless the room is closed, or is reopened and not secret.
    """
    result = history.last_count.result
    if result is None or result.winner:
        return ()
    is_reopened = history.status == "open" and history.decision is not None and not history.is_secret
    return result.best_attended if history.status == "closed" or is_reopened else ()


def _name_winner(history: RoomHistory, result: Result) -> str | None:
    """Return the winner's label for the summary, or None if there is no winner or it may yet be withdrawn.

    What a twin has proposed can be withdrawn until it is adopted.
    """
    asked = history.get_config(history.last_count).question
    if result.winner is None:
        return None
    is_listed = all(asked.find_candidate(*part) for part in result.winner.parts)
    return format_option(result.winner, asked.issues) if is_listed or history.last_count.closed_by else None


def _describe_proposed_work(history: RoomHistory) -> dict[str, list[str]]:
    """Return sentences on each participant's tasks in what leads, with times in the room's zone."""
    leader = find_leader(history)
    asked = history.get_config(history.last_count).question
    if leader is None or not asked.tasks:
        return {}
    return {person: describe_work(asked, leader, person, ZoneInfo(asked.timezone)) for person in asked.participants}


def _list_voters(history: RoomHistory) -> tuple[str, ...]:
    """Return the participants who have an answer that holds for what leads."""
    participants = history.get_config().question.participants
    if history.get_config().has_debate:
        find = partial(count.find_response, Debate(history))
    else:
        find = partial(find_response, history)
    return tuple(sorted(person for person in participants if find(person) != "none"))
