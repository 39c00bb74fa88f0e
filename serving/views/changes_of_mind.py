"""Tell a person why their twin changed its mind in a room. Nobody else may read this."""

from collections.abc import Iterator, Mapping
from textwrap import shorten

from parley.terms import ChangeOfMind

from negotiation.view import RoundView
from parley.proposals import Proposal
from serving.schemas.disclosure import Notice
from serving.views.room_view import RoomView

_MAX_REASON_CHARS = 300


def report_changes(person: str, view: RoomView, words: Mapping[str, str]) -> Iterator[Notice]:
    """Yield a notice for each rating that facts and offers have moved.

    Args:
        view: The room as that person reads it, so that nothing is quoted which has been taken back.
        words: Their own words, by evidence ID.
    """
    history = view.history
    record = next((each for each in reversed(history.completed_rounds) if person in each.positions), None)
    if record is None:
        return
    proposal = history.merge_candidates(record)
    words = {**words, **{each.id: each.text for each in history.get_config().proposal.list_comments(person)}}
    how = "vote yourself" if history.status == "open" else "reopen the vote, or ask the organiser to, and vote yourself"
    for change in record.positions[person].changes:
        news = _quote_news(change, view.get_round(record))
        reasons = dict.fromkeys(words[id] for id in change.reasons if id in words)
        quoted = " ".join(f"“{shorten(each, _MAX_REASON_CHARS, placeholder='…')}”" for each in reasons)
        lines = (
            _describe_change(change, proposal),
            f"What it heard: {news or 'something that the room does not show now.'}",
            f"Your reason: {quoted or 'something that you have since removed.'}",
            f"To overrule it, {how}. Your own vote always comes first.",
        )
        entry = next(iter(change.reasons), "")
        yield Notice(kind="moved", room_id=proposal.room, project=proposal.project, entry=entry, text="\n".join(lines))


def _describe_change(change: ChangeOfMind, proposal: Proposal) -> str:
    subject = proposal.find_target(change)
    label = subject.label if subject else change.issue
    before, after = f"{change.before:.1f}", f"{change.after:.1f}"
    if before == after:
        return f"Your twin checked “{label}” against your limits again. Its score stays at {after} out of 5."
    return f"Your twin's score for “{label}” went from {before} to {after} out of 5."


def _quote_news(change: ChangeOfMind, shown: RoundView) -> str:
    moves = (move for move in shown.record.moves if move.term and move.term.key in change.terms)
    texts = dict.fromkeys(
        move.text for move in map(shown.publish_move, moves) if move and (move.claim or move.commitment)
    )
    return " ".join(text if text.startswith("“") else f"“{text}”" for text in texts)
