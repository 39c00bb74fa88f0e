"""Trace what people have taken back through a room.

An LLM may repeat anything that it has read, whatever it cites. So once a debate has held something that is now taken
back, all that an LLM writes is *stale*, until a round starts afresh.
"""

from collections.abc import Iterator, Sequence
from functools import cached_property

from negotiation.state import RoomHistory, RoundRecord
from negotiation.visibility import RoomPermissions
from parley.arguments import WITHDRAWN, Argument, Comment, Source
from parley.ballots import Move, SealedCandidates
from parley.debate import MEDIATOR
from parley.disclosure import Permissions, collect_named, list_stances
from parley.minutes import Minutes
from parley.options import Candidate
from parley.profile.withheld import fingerprint_sentence
from parley.records import Value


class TakenBack:
    """What a room may no longer show.

    Args:
        granted: What the twins allow now. They do not know what their people wrote or withdrew in the room.
        erased: A person who is being erased, and whose comments go with them.

    Attributes:
        remarks: The IDs of the withdrawn moves and comments.
        stale_rounds: The numbers of the rounds by whose end an LLM may have read something that is taken back.
    """

    def __init__(self, history: RoomHistory, granted: RoomPermissions, erased: str | None = None) -> None:
        self._history, self._granted = history, granted
        self._comments = history.get_submissions().select(Comment)
        self._withdrawals = history.get_config().proposal.withdrawals
        self.remarks = {each.remark for each in self._withdrawals}
        self.remarks.update(
            each.id for each in self._comments if each.person == erased or not self._is_still_released(each)
        )
        self._arguments: dict[tuple[str, Argument], Argument] = {}  # what remains, by speaker and original
        self.stale_rounds = set[int]()
        self._kept_ideas = set[tuple[str, str]]()  # a candidate's ID and its paragraph
        self._lost_ideas = set[tuple[str, str]]()
        for submission in history.get_submissions().values():
            for candidate in find_candidates(submission):
                self._note_idea(candidate, is_lost=isinstance(submission, Comment) and submission.id in self.remarks)
        for candidate in find_candidates(history.get_config(history.rounds[0]).proposal.issues):
            self._note_idea(candidate, is_lost=False)
        for record in history.rounds:
            self._trace_round(record)

    @property
    def is_empty(self) -> bool:
        """Whether everything stands."""
        return not (self.remarks or self.stale_rounds)

    @property
    def candidates(self) -> set[str]:
        """The IDs of the proposed candidates that none of those who put them forward stands by."""
        return {id for id, _ in self._lost_ideas} - {id for id, _ in self._kept_ideas}

    @property
    def paragraphs(self) -> set[str]:
        """The wording of those candidates, and the earlier wording of any that was written again under its title."""
        return {text for _, text in self._lost_ideas - self._kept_ideas if text}

    @property
    def has_lost_wording(self) -> bool:
        """Whether the latest ballot may have been about options, facts or offers whose words are taken back."""
        record = self._history.last_count
        if record.number not in self.stale_rounds:
            return False
        return bool(self.candidates or self.paragraphs) or any(move.term for move in record.moves)

    @property
    def needs_fresh_debate(self) -> bool:
        """Whether the next round must keep nothing of the latest."""
        return self._history.current.number in self.stale_rounds

    @cached_property
    def permissions(self) -> RoomPermissions:
        """What each person allows, with what they wrote in the room and without what they withdrew there."""
        permissions = {}
        for number, granted in self._granted.items():
            permissions[number] = {person: self._apply_remarks(person, each) for person, each in granted.items()}
        return permissions

    def reduce_move(self, move: Move) -> Move:
        """Return what remains of one of the room's moves. Its typed content stays, because the count rests on it."""
        if move.id in self.remarks:
            return move.replace(text="", argument=None, is_withdrawn=True)
        if move.argument is None:
            return move
        return move.replace(argument=self._arguments.get((move.speaker, move.argument)))

    def reduce_comment(self, comment: Comment) -> Comment:
        """Return what remains of one of the room's comments."""
        if comment.id not in self.remarks:
            return comment
        return comment.replace(text=WITHDRAWN, released=(), evidence=(), is_withdrawn=True)

    def keeps_minutes(self, minutes: Minutes) -> bool:
        """Return whether an LLM's part of the record stands. It also read the comments that no round has included."""
        said_at = [self._history.said_at[each.id] for each in self._comments if each.id in self.remarks]
        for record in self._history.closings:
            is_fresh = not any(record.input_version < version < record.written_at for version in said_at)
            if record.written and record.written.minutes == minutes and record.number not in self.stale_rounds:
                return is_fresh
        return False

    def _apply_remarks(self, person: str, granted: Permissions) -> Permissions:
        written = set[str]()
        for comment in self._comments:
            if granted.speaks and comment.person == person and comment.id not in self.remarks:
                written.update([comment.id], (each.id for each in comment.released))
        withdrawn = {id for each in self._withdrawals if each.person == person for id in each.sources}
        if not (written or withdrawn):
            return granted
        named, quotable = (granted.named | written) - withdrawn, (granted.quotable | written) - withdrawn
        return granted.replace(named=named, quotable=quotable)

    def _is_still_released(self, comment: Comment) -> bool:
        """A position goes as a whole when one of the entries that it states is forgotten or made private."""
        granted = self._granted.get(self._history.current.number, {}).get(comment.person, Permissions())
        return not comment.is_withdrawn and comment.entry_ids <= granted.releasable

    def _get_allowed(self, record: RoundRecord, person: str) -> Permissions:
        return self.permissions.get(record.number, {}).get(person, Permissions())

    def _trace_round(self, record: RoundRecord) -> None:
        is_stale = record.number - 1 in self.stale_rounds and not record.is_afresh
        is_stale |= any(each.id in self.remarks for each in self._history.get_config(record).proposal.comments)
        for candidate in find_candidates(record.slate):
            self._note_idea(candidate, is_lost=False)
        for proposed in record.candidates.values():
            self._trace_ideas(record, proposed)
        lost = self._lost_ideas - self._kept_ideas
        is_stale |= any((each.id, each.text) in lost for each in find_candidates(record.candidates))
        if record.moves or record.closed_by:  # the mediator and the record read open ballots
            is_stale |= any(self._has_closed_ballot(record, person) for person in record.sealed_ballots)
        if self._trace_moves(record, is_stale=is_stale):
            self.stale_rounds.add(record.number)

    def _trace_moves(self, record: RoundRecord, *, is_stale: bool) -> bool:
        """Return whether the debate is stale at its end. A restated move stays as fresh as when it was written."""
        listed, has_llm = _list_first_candidates(record), bool(self._history.get_config(record).model)
        for move in record.moves:
            allowed = self._get_allowed(record, move.speaker)
            is_stale |= self._is_taken_back(move, allowed)
            self._note_argument(move, allowed, is_stale=is_stale)
            is_written = has_llm or move.speaker == MEDIATOR or bool(move.argument and move.argument.read)
            is_lost = move.id in self.remarks or (is_stale and is_written)
            for candidate in find_candidates(move.choices):
                if candidate.id not in listed:
                    listed.add(candidate.id)
                    self._note_idea(candidate, is_lost=is_lost or _has_lost_sources(candidate, move.evidence, allowed))
        return is_stale

    def _trace_ideas(self, record: RoundRecord, proposed: SealedCandidates) -> None:
        allowed = self._get_allowed(record, proposed.person)
        is_stale = not allowed.usable.issuperset(proposed.read)
        evidence = {source.candidate: source.evidence for source in proposed.sources}
        for candidate in find_candidates(proposed):
            is_lost = is_stale or _has_lost_sources(candidate, evidence.get(candidate.id, ()), allowed)
            self._note_idea(candidate, is_lost=is_lost)

    def _note_idea(self, candidate: Candidate, *, is_lost: bool) -> None:
        if is_lost:
            self._lost_ideas.add((candidate.id, candidate.text))
        else:
            self._kept_ideas.add((candidate.id, candidate.text))

    def _has_closed_ballot(self, record: RoundRecord, person: str) -> bool:
        """Whether the scores or a reason of an open ballot are no longer shown."""
        if any(each.secret for each in record.list_answers(person)):
            return False
        allowed = self._get_allowed(record, person)
        reasons = collect_named(list_stances(record.sealed_ballots[person]))
        return not allowed.open_ballot or any(id not in allowed.named for id in reasons - self._votes)

    @cached_property
    def _votes(self) -> frozenset[str]:
        """A vote by hand is evidence that needs no permission."""
        return frozenset(self._history.get_submissions())

    def _is_taken_back(self, move: Move, allowed: Permissions) -> bool:
        if move.id in self.remarks:
            return True
        if move.speaker == MEDIATOR:
            return False
        if move.argument is None:
            return not allowed.usable.issuperset(move.evidence)
        is_quotable = all(self._may_quote(each, allowed) for each in move.argument.citations)
        return not (allowed.speaks and is_quotable and allowed.quotable.issuperset(move.argument.read))

    def _note_argument(self, move: Move, allowed: Permissions, *, is_stale: bool) -> None:
        """A stale argument keeps its speaker's quotes, so that nobody can silence others by withdrawing."""
        argument = move.argument
        if argument is None:
            return
        quotes = [each for each in argument.citations if self._may_quote(each, allowed)]
        if not is_stale:
            self._arguments[move.speaker, argument] = argument
        elif quotes:
            self._arguments.setdefault((move.speaker, argument), argument.replace(text="", citations=quotes))

    def _may_quote(self, source: Source, allowed: Permissions) -> bool:
        """Two positions can release one entry in different words."""
        sent_in = {each.id for each in self._comments if source in each.released}
        if not sent_in and fingerprint_sentence(source.text) in allowed.unquotable:
            return False
        return source.id in allowed.quotable and not (sent_in and sent_in <= self.remarks)


def _has_lost_sources(candidate: Candidate, evidence: Sequence[str], allowed: Permissions) -> bool:
    """Return whether none of an idea's evidence may be used, or it is a sentence that may no longer be quoted."""
    is_unquotable = fingerprint_sentence(candidate.text or candidate.label) in allowed.unquotable
    return bool(evidence) and (is_unquotable or allowed.usable.isdisjoint(evidence))


def _list_first_candidates(record: RoundRecord) -> set[str]:
    """Return the IDs of the candidates that were there before the round's debate, if that put any forward."""
    listed = set[str]()
    if any(move.choices for move in record.moves):
        for position in (*record.earlier, record)[0].positions.values():
            listed.update(stance.option for stance in list_stances(position))
    return listed


def find_candidates(value: object) -> Iterator[Candidate]:
    """Yield the candidates in a record, a tuple or a dictionary, at any depth."""
    if isinstance(value, Candidate):
        yield value
    elif isinstance(value, Value):
        yield from find_candidates(dict(value))
    elif isinstance(value, dict):
        yield from find_candidates(tuple(value.values()))
    elif isinstance(value, tuple):
        for each in value:
            yield from find_candidates(each)
