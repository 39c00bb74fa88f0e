"""A twin's word on why it changed its mind. Code derives it from the open ballot, so it costs no turn."""

from collections.abc import Iterator, Sequence

from negotiation.state import RoomHistory
from negotiation.visibility import Visibility
from parley.identity import derive_id
from parley.public.conversation import Remark
from parley.public.moves import PublicMove
from parley.rooms.submissions import Vote
from parley.terms import ChangeOfMind
from parley.text.quotation import escape_label


def announce_changes(visibility: Visibility, history: RoomHistory, moves: Sequence[PublicMove]) -> Iterator[Remark]:
    """Yield a reply to the facts and offers that moved a twin. It quotes the reason if one of its moves does.

    Args:
        moves: Those that the reader sees.
    """
    terms = {move.id: move.term.key for move in visibility.record.moves if move.term and not move.is_withdrawn}
    cited = [source for move in moves if move.argument for source in move.argument.citations]
    for person, change in _list_open_changes(visibility):
        causes = [move.id for move in moves if terms.get(move.id) in change.terms]
        subject = history.merge_candidates(visibility.record).find_target(change)
        if not causes or subject is None:
            continue
        direction = "more" if change.after > change.before else "less"
        yield Remark(
            id=derive_change_id(person, change),
            author=person,
            voice="twin",
            label=f"{visibility.config.format_names([person])}'s twin",
            kind="answer",
            headline=f"That bears on my reasons. I am now {direction} in favour of “{escape_label(subject.label)}”.",
            quotes=tuple(dict.fromkeys(each.text for each in cited if each.id in change.reasons)),
            is_yours=person == visibility.reader.person,
            sources=change.reasons if person == visibility.reader.person else (),
            candidates=(change.candidate,),
            replies_to=tuple(causes),
            version=max(move.version for move in moves if move.id in causes),
        )


def derive_change_id(person: str, change: ChangeOfMind) -> str:
    """Return the ID of the remark that announces a change of mind."""
    return str(derive_id("change", person, change.issue, change.candidate, *change.terms))


def _list_open_changes(visibility: Visibility) -> Iterator[tuple[str, ChangeOfMind]]:
    """To name the fact hints at the reason, so that must be nameable. After a vote by hand, the twin's view is moot."""
    if visibility.config.is_secret or not visibility.record.is_unsealed:
        return
    voters = {vote.person for vote in visibility.submissions.select(Vote)}
    for person, position in sorted(visibility.record.positions.items()):
        allowed = visibility.get_permissions(person)
        for change in position.changes:
            is_nameable = (allowed.named | allowed.quotable).issuperset(change.reasons)
            if is_nameable and visibility.is_open(person) and person not in voters and change.after != change.before:
                yield person, change
