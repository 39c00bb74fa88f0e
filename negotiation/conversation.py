"""Turn a room's moves and comments into one conversation for one reader."""

from collections.abc import Iterator, Mapping, Sequence
from heapq import merge

from parley.debate import MEDIATOR

from negotiation.changes_of_mind import announce_changes
from negotiation.state import RoomHistory
from negotiation.visibility import Reader, Visibility
from parley.messages import Message
from parley.options import derive_option_id
from parley.public.conversation import Remark, Wording
from parley.public.moves import PublicArgument, PublicMove


class Conversation:
    """What one reader may follow of a room. Comments and withdrawals show at once, before any round includes them."""

    def __init__(self, history: RoomHistory, reader: Reader) -> None:
        self._history, self._reader = history, reader
        self._config = history.get_config()
        self._withdrawn = {each.remark for each in self._config.proposal.withdrawals}

    def list_remarks(self, moves: Sequence[PublicMove], visibility: Visibility) -> list[Remark]:
        """Return these published moves in their order, with each comment and change of mind where it belongs."""
        said_at, began = self._history.said_at, dict[int | None, int]()
        for move in sorted(moves, key=lambda each: said_at[each.id]):
            began.setdefault(move.version, said_at[move.id])

        def locate(remark: Remark) -> int:
            """The moment of an anonymous move would tell whose turn it was."""
            return began[remark.version] if remark.is_anonymous else said_at[remark.id]

        comments = map(self.publish_comment, filter(self.shows_comment, self._list_comments()))
        ordered = list(merge(map(self.publish_move, moves), comments, key=locate))
        ordered = _fold_facts(ordered, {move.id: move for move in moves})
        for reply in announce_changes(visibility, self._history, moves):
            last = max(at for at, each in enumerate(ordered) if each.version == reply.version)
            ordered.insert(last + 1, reply)
        shown = {each.id for each in ordered}
        return [each.replace(replies_to=[id for id in each.replies_to if id in shown]) for each in ordered]

    def shows_comment(self, comment: Message) -> bool:
        """Return whether the reader may see a comment. Somebody who has left still sees their own."""
        return self._reader.insider or comment.person == self._reader.person

    def publish_comment(self, comment: Message) -> Remark:
        """Return a comment or position, without its content if it has been withdrawn."""
        if comment.id in self._withdrawn:
            comment = comment.replace(is_withdrawn=True)
        return publish_comment(comment, self._config.format_names([comment.person]), self._reader.person)

    def publish_move(self, move: PublicMove) -> Remark:
        """Return a move, without its content if it has been withdrawn. An anonymous one has no name for any reader."""
        author, label = "", "A twin"
        if move.speaker == MEDIATOR:
            label = "Mediator"
        elif move.speaker and not move.secret:
            author, label = move.speaker, f"{self._config.format_names([move.speaker])}'s twin"
        remark = Remark(
            id=move.id,
            author=author,
            voice="mediator" if move.speaker == MEDIATOR else "twin",
            label=label,
            kind=move.kind,
            version=move.version,
            is_yours=move.speaker == self._reader.person,
        )
        if move.id in self._withdrawn:
            return remark.replace(is_withdrawn=True)
        argument = move.argument or PublicArgument()
        quotes = dict.fromkeys(each.text for each in argument.citations)  # several entries can share a sentence
        sources = {*move.evidence, *(each.id for each in argument.citations)}
        proposed = [candidate for choice in move.choices for candidate in choice.candidates]
        is_only_prose = (
            argument.text
            and move.kind in ("argue", "ask", "answer")
            and not (move.candidates or move.claim or move.need)
        )
        return remark.replace(
            headline="" if is_only_prose else move.text,
            text=argument.text,
            quotes=() if move.claim or move.commitment else tuple(quotes),  # their headline has the words
            sources=sorted(sources) if remark.is_yours else (),
            proposals=[Wording(label=each.label, text=each.text) for each in proposed if each.text],
            option=move.option or (derive_option_id(move.choices) if move.choices else None),
            candidates=[*move.candidates, *(each.id for each in proposed)],
            replies_to=argument.replies_to,
        )

    def _list_comments(self) -> Iterator[Message]:
        """Yield all comments but the positions that a later one has replaced."""
        listed = self._withdrawn.union(each.id for each in self._config.proposal.comments)
        return (each for each in self._history.get_submissions().select(Message) if each.id in listed)


def publish_comment(comment: Message, label: str, reader: str | None) -> Remark:
    """Return a comment of a room or project under its author's name `label`, for the person with the ID `reader`."""
    remark = Remark(
        id=comment.id,
        author=comment.person,
        voice="person",
        label=label,
        kind="position" if comment.is_position else "comment",
        is_yours=comment.person == reader,
    )
    if comment.is_withdrawn:
        return remark.replace(is_withdrawn=True)
    return remark.replace(text=comment.text, replies_to=[comment.replies_to] if comment.replies_to else [])


def _fold_facts(remarks: Sequence[Remark], moves: Mapping[str, PublicMove]) -> list[Remark]:
    """Make each signed fact a part of its speaker's first words from the same source. A contested one stands alone."""
    first_told = dict[tuple[str, str], str]()
    for remark in remarks:
        if remark.author and remark.text:
            for source in _list_cited(moves[remark.id]) if remark.id in moves else [remark.id]:
                first_told.setdefault((remark.author, source), remark.id)
    folded = list(remarks)
    for at, remark in enumerate(remarks):
        move = moves.get(remark.id)
        if move is None or move.claim is None or remark.text or remark.is_withdrawn:
            continue
        if not remark.replies_to and move.claim.status not in ("disputed", "retracted"):
            told = (first_told.get((remark.author, source)) for source in _list_cited(move))
            folded[at] = remark.replace(part_of=next(filter(None, told), None))
    return folded


def _list_cited(move: PublicMove) -> list[str]:
    return [each.id for each in move.argument.citations] if move.argument else []
