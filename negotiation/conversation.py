"""Turn a room's moves and comments into one conversation for one reader."""

from collections.abc import Iterator, Sequence

from negotiation.state import RoomHistory
from negotiation.visibility import Visibility
from parley.arguments import Argument, Comment
from parley.debate import MEDIATOR
from parley.options import derive_option_id
from parley.public.conversation import Remark, Wording
from parley.public.moves import PublicMove


class Conversation:
    """What one reader may follow of a room. Comments and withdrawals show at once, before any round includes them."""

    def __init__(self, history: RoomHistory, visibility: Visibility) -> None:
        self._history, self._reader = history, visibility.reader
        self._config = history.get_config()
        self._withdrawn = {each.remark for each in self._config.proposal.withdrawals}

    def list_remarks(self, moves: Sequence[PublicMove]) -> list[Remark]:
        """Return the comments and these published moves, oldest first. Only insiders get any."""
        if not self._reader.insider:
            return []
        remarks = [*map(self.publish_move, moves), *map(self.publish_comment, self._list_comments())]
        ordered = self._sort(remarks)
        shown = {each.id for each in ordered}
        return [each.replace(replies_to=[id for id in each.replies_to if id in shown]) for each in ordered]

    def publish_comment(self, comment: Comment) -> Remark:
        """Return a comment or position, without its content if it has been withdrawn."""
        remark = Remark(
            id=comment.id,
            author=comment.person,
            voice="person",
            label=self._config.format_names([comment.person]),
            kind="position" if comment.is_position else "comment",
            is_yours=comment.person == self._reader.person,
        )
        if comment.id in self._withdrawn:
            return remark.replace(is_withdrawn=True)
        return remark.replace(text=comment.text, replies_to=[comment.replies_to] if comment.replies_to else [])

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
        argument = move.argument or Argument()
        proposed = [candidate for choice in move.choices for candidate in choice.candidates]
        return remark.replace(
            headline=move.text,
            text=argument.text,
            quotes=[source.text for source in argument.citations],
            proposals=[Wording(label=each.label, text=each.text) for each in proposed if each.text],
            option=move.option or (derive_option_id(move.choices) if move.choices else None),
            candidates=[*move.candidates, *(each.id for each in proposed)],
            replies_to=argument.replies_to,
        )

    def _list_comments(self) -> Iterator[Comment]:
        """Yield all comments but the positions that a later one has replaced."""
        listed = self._withdrawn.union(each.id for each in self._config.proposal.comments)
        return (each for each in self._history.get_submissions().select(Comment) if each.id in listed)

    def _sort(self, remarks: Sequence[Remark]) -> list[Remark]:
        """Anonymous moves come last in their version, alphabetically, because their neighbours would identify them."""
        said_at = self._history.said_at
        ends: dict[int | None, int] = {}
        for remark in remarks:
            ends[remark.version] = max(ends.get(remark.version, 0), said_at[remark.id])

        def locate(remark: Remark) -> tuple[int, bool, str, str]:
            place = ends[remark.version] if remark.is_anonymous else said_at[remark.id]
            return place, remark.is_anonymous, remark.headline, remark.id

        return sorted(remarks, key=locate)
