"""Rewrite a room's events without what has been taken back. Every reader gets the room from these."""

from collections.abc import Sequence

from negotiation.state import RoomHistory
from negotiation.withdrawal.placeholders import Placeholders
from negotiation.withdrawal.tracing import TakenBack, find_candidates
from parley.events import JournalEvent
from parley.events.room import CandidatesProposed, MoveMade, ProposalAmended, RecordWritten, Submitted
from parley.journal import Episode
from parley.messages import Message


def remove_taken_back(episodes: Sequence[Episode], history: RoomHistory, taken_back: TakenBack) -> Sequence[Episode]:
    """Return the events without withdrawn and stale words, or `episodes` itself if there are none.

    Scores and the decision stay, so that the room counts as it did.
    """
    if taken_back.is_empty:
        return episodes
    opening, *later = episodes
    later = [each.with_event(remove_words(each.event, taken_back)) for each in later]
    chosen = _list_chosen(history)
    paragraphs = taken_back.reduce_paragraphs(chosen)
    if taken_back.candidates or paragraphs:
        candidates = list(find_candidates(tuple(each.event for each in episodes)))
        placeholders = Placeholders(candidates, taken_back.candidates - chosen, paragraphs)
        later = [each.with_event(placeholders.rebuild(each.event)) for each in later]
    return [opening, *later]


def remove_words(event: JournalEvent, taken_back: TakenBack) -> JournalEvent:
    """Return an event without the comments, quotes and prose that have been taken back. Its candidates stay."""
    match event:
        case Submitted(submission=Message() as comment):
            return event.replace(submission=taken_back.reduce_comment(comment))
        case CandidatesProposed(proposed=proposed):
            return event.replace(proposed=taken_back.reduce_echoes(proposed))
        case MoveMade(move=move):
            return event.replace(move=taken_back.reduce_move(move))
        case ProposalAmended(version=version):
            return event.replace(version=version.replace(changes=tuple(map(taken_back.reduce_move, version.changes))))
        case RecordWritten(minutes=minutes) if minutes and not taken_back.keeps_minutes(minutes):
            return RecordWritten()
        case _:
            return event


def _list_chosen(history: RoomHistory) -> set[str]:
    standing = filter(None, (history.decision, history.published))
    return {each.id for each in find_candidates(tuple(x.verdict.winner for x in standing if x.verdict))}
