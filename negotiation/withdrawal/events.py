"""Rewrite a room's events without what has been taken back. Every reader gets the room from these."""

from collections.abc import Sequence

from negotiation.state import RoomHistory
from negotiation.withdrawal.placeholders import Placeholders
from negotiation.withdrawal.tracing import TakenBack, find_candidates
from parley.arguments import WITHDRAWN, Comment
from parley.ballots import Move
from parley.events import JournalEvent
from parley.events.room import MoveMade, ProposalAmended, RoomOpened, Submitted
from parley.journal import Episode


def remove_taken_back(episodes: Sequence[Episode], history: RoomHistory, taken_back: TakenBack) -> Sequence[Episode]:
    """Return the events without withdrawn and stale words, or `episodes` itself if there are none.

    Scores and the decision stay, so that the room counts as it did.
    """
    if not (taken_back.remarks or taken_back.stale_rounds):
        return episodes
    opening, *later = episodes
    later = [each.with_event(_remove_words(each, taken_back)) for each in later]
    lost = taken_back.candidates - _list_given(episodes)
    if lost:
        placeholders = Placeholders(
            list(find_candidates(tuple(x.event for x in episodes))), lost, _list_chosen(history)
        )
        later = [each.with_event(placeholders.rebuild(each.event)) for each in later]
    return [opening, *later]


def _remove_words(episode: Episode, taken_back: TakenBack) -> JournalEvent:
    event = episode.event
    match event:
        case Submitted(submission=Comment() as comment) if comment.id in taken_back.remarks:
            return event.replace(submission=comment.replace(text=WITHDRAWN, released=(), is_withdrawn=True))
        case MoveMade(move=move):
            return event.replace(move=_reduce(move.replace(id=move.id or str(episode.id)), taken_back))
        case ProposalAmended(version=version):
            changes = [_reduce(move, taken_back) for move in version.changes]
            return event.replace(version=version.replace(changes=changes))
        case _:
            return event


def _reduce(move: Move, taken_back: TakenBack) -> Move:
    """Each copy of a move keeps its own version, and the status of its claim."""
    rest = taken_back.moves.get(move.id, move)
    return move.replace(text=rest.text, argument=rest.argument, is_withdrawn=rest.is_withdrawn)


def _list_given(episodes: Sequence[Episode]) -> set[str]:
    """Return the IDs of the candidates that people entered by hand."""
    given = set[str]()
    for event in (each.event for each in episodes):
        if isinstance(event, RoomOpened) or (isinstance(event, Submitted) and event.submission.kind != "comment"):
            given.update(each.id for each in find_candidates(event))
    return given


def _list_chosen(history: RoomHistory) -> set[str]:
    standing = filter(None, (history.decision, history.published))
    return {each.id for each in find_candidates(tuple(x.verdict.winner for x in standing if x.verdict))}
