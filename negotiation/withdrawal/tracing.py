"""Trace what people have taken back through a room.

An LLM may repeat anything that it has read, whatever it cites. So once a debate has held something that is now taken
back, all that an LLM writes is *stale*, until a round starts afresh.

Three cases lose only the text that repeats the words: the wording that the group has chosen, a source that nobody
cited, and one that has lapsed without its person's doing.
"""

from collections.abc import Collection, Iterator, Sequence
from functools import cached_property

from negotiation.state import RoomHistory, RoundRecord
from negotiation.visibility import RoomPermissions
from negotiation.withdrawal.placeholders import LOST_WORDING
from negotiation.withdrawal.words import LostWords
from parley.ballots import CountedBallot, Move, SealedCandidates
from parley.debate import MEDIATOR
from parley.disclosure import Permissions, collect_named, list_ratings
from parley.messages import WITHDRAWN, Argument, Message, Source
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
        self._comments = history.get_submissions().select(Message)
        self._withdrawals = history.get_config().proposal.withdrawals
        self.remarks = {each.remark for each in self._withdrawals}
        self.remarks.update(
            each.id for each in self._comments if each.person == erased or not self._is_still_released(each)
        )
        self._arguments: dict[tuple[str, Argument], Argument] = {}  # what remains, by speaker and original
        self.stale_rounds = set[int]()
        self._kept_ideas = set[tuple[str, str]]()  # a candidate's ID and its paragraph
        self._lost_ideas = set[tuple[str, str]]()
        self._remainders: dict[tuple[str, str], str] = {}  # of those paragraphs, without the sentences that must go
        self._lost_sources = set[Source]()
        self._words = LostWords(())  # of the debate that is being traced
        self._trace_room()

    @property
    def is_empty(self) -> bool:
        """Whether everything stands."""
        return not (self.remarks or self.stale_rounds)

    @property
    def candidates(self) -> set[str]:
        """The IDs of the proposed candidates that none of those who put them forward stands by."""
        return {id for id, _ in self._lost_ideas} - {id for id, _ in self._kept_ideas}

    def reduce_paragraphs(self, chosen: Collection[str]) -> dict[str, str]:
        """Map each paragraph that is taken back to what remains of it. Only `chosen` candidates keep any sentences."""
        lost = [(id, text) for id, text in sorted(self._lost_ideas - self._kept_ideas) if text]
        remainders = {text: self._remainders[id, text] for id, text in lost if id in chosen}
        return {text: remainders.get(text, LOST_WORDING) for _, text in lost}

    @property
    def has_lost_wording(self) -> bool:
        """Whether the latest ballot may have been about options, facts or offers whose words are taken back."""
        record = self._history.last_count
        if record.number not in self.stale_rounds:
            return False
        return bool(self._lost_ideas - self._kept_ideas) or any(move.term for move in record.moves)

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
            move = move.replace(text="", argument=None, is_withdrawn=True)
        move = self.reduce_echoes(move)
        if move.argument is None:
            return move
        return move.replace(argument=self._arguments.get((move.speaker, move.argument)))

    def reduce_echoes[T: (Move, SealedCandidates)](self, written: T) -> T:
        """Return a move or a twin's ideas without the unpublished copies of sources that are gone."""
        return written.replace(echoed=[each for each in written.echoed if each not in self._lost_sources])

    def reduce_comment(self, comment: Message) -> Message:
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
        return granted.replace(named=named, quotable=quotable, lapsed=granted.lapsed - withdrawn)

    def _is_still_released(self, comment: Message) -> bool:
        """A position goes as a whole when one of the entries that it states is forgotten or made private."""
        granted = self._granted.get(self._history.current.number, {}).get(comment.person, Permissions())
        return not comment.is_withdrawn and comment.entry_ids <= granted.releasable

    def _get_allowed(self, record: RoundRecord, person: str) -> Permissions:
        return self.permissions.get(record.number, {}).get(person, Permissions())

    def _trace_room(self) -> None:
        history, standing = self._history, set(self._list_standing())
        for comment in self._comments:
            if comment.id in self.remarks:
                self._words = LostWords(standing)
                self._words.lose(comment.text)
                for candidate in find_candidates(comment):
                    self._note_idea(candidate, is_lost=True)
        self._kept_ideas.update((each.id, each.text) for each in self._list_given_candidates())
        is_stale = False
        for record in history.rounds:
            if record.is_afresh or record.number == 1:
                self._words, is_stale = LostWords(standing), False
            elif record.number - 1 in self.stale_rounds:
                self.stale_rounds.add(record.number)
            is_stale |= self._trace_ideas(record)
            is_stale |= self._trace_comments(record)
            is_stale |= self._trace_ballots(record)
            is_stale = self._trace_moves(record, is_stale=is_stale)
            if is_stale:
                self.stale_rounds.add(record.number)

    def _list_given_candidates(self) -> Iterator[Candidate]:
        """Yield those of the question, of the submissions that stand and of the slates, which no debate has shaped."""
        history = self._history
        yield from find_candidates(history.get_config(history.rounds[0]).proposal.issues)
        yield from find_candidates(tuple(record.slate for record in history.rounds))
        for submission in history.get_submissions().values():
            if not (isinstance(submission, Message) and submission.id in self.remarks):
                yield from find_candidates(submission)

    def _list_standing(self) -> Iterator[str]:
        """Yield the question, and all that people have brought to the room and still allow."""
        proposal = self._history.get_config().proposal
        yield from (proposal.question, *proposal.background, *proposal.names.values())
        yield from (each.words for each in self._list_given_candidates())
        yield from (each.text for each in proposal.comments if each.id not in self.remarks)
        for record in self._history.rounds:
            used = [(each.person, each.echoed) for each in record.candidates.values()]
            used += [(move.speaker, _list_sources(move)) for move in record.moves]
            for person, sources in used:
                allowed = self._get_allowed(record, person)
                yield from (each.text for each in sources if self._may_use(each, allowed))

    def _trace_ideas(self, record: RoundRecord) -> bool:
        """Return whether an idea of the first ballot is taken back."""
        withdrawn = set[tuple[str, str]]()
        for proposed in record.candidates.values():
            allowed = self._get_allowed(record, proposed.person)
            has_lost_echoes = self._note_sources(proposed.echoed, allowed)
            sources = {source.candidate: source.evidence for source in proposed.sources}
            for candidate in find_candidates(proposed):
                evidence = sources.get(candidate.id, proposed.read)
                is_lost = _has_lost_sources(candidate, evidence, allowed)
                if is_lost and not allowed.lapsed.issuperset(evidence):
                    withdrawn.add((candidate.id, candidate.text))
                is_lost |= has_lost_echoes and self._words.is_repeated_in(candidate.words)
                self._note_idea(candidate, is_lost=is_lost)
        lost = self._lost_ideas - self._kept_ideas
        if any((each.id, each.text) in lost for each in find_candidates(record.candidates)):
            self.stale_rounds.add(record.number)
        return bool(withdrawn & lost)

    def _trace_comments(self, record: RoundRecord) -> bool:
        """Return whether the round included a comment that is now withdrawn."""
        withdrawn = [each for each in self._history.get_config(record).proposal.comments if each.id in self.remarks]
        for comment in withdrawn:
            self._words.lose(comment.text)
        return bool(withdrawn)

    def _trace_ballots(self, record: RoundRecord) -> bool:
        """Return whether the mediator or the record may have read a ballot or a reason that is taken back."""
        is_taken_back = False
        for ballot in _list_read_ballots(record):
            allowed = self._get_allowed(record, ballot.person)
            lost = collect_named(list_ratings(ballot)) - self._votes - allowed.named
            for reason in _list_reasons(ballot):
                if reason.id in lost:
                    self._words.lose(reason.text)
            is_taken_back |= bool(lost - allowed.lapsed) or not (allowed.open_ballot or allowed.speaks_freely)
            if not allowed.open_ballot:
                self.stale_rounds.add(record.number)
        return is_taken_back

    def _list_readers_of_closed_ballots(self, record: RoundRecord) -> set[str]:
        """A ballot turns secret when an entry behind it is withheld. Its twin and the mediator had read its scores."""
        readers = set[str]()
        for ballot in _list_read_ballots(record):
            if not self._get_allowed(record, ballot.person).open_ballot:
                readers.update([ballot.person, MEDIATOR])
        return readers

    @cached_property
    def _votes(self) -> frozenset[str]:
        """A vote by hand is evidence that needs no permission."""
        return frozenset(self._history.get_submissions())

    def _trace_moves(self, record: RoundRecord, *, is_stale: bool) -> bool:
        """Return whether the debate is stale at its end. A restated move stays as fresh as when it was written."""
        listed, has_llm = _list_first_candidates(record), bool(self._history.get_config(record).model)
        readers = self._list_readers_of_closed_ballots(record)
        for move in record.moves:
            allowed, argument = self._get_allowed(record, move.speaker), move.argument or Argument()
            lost = self._list_lost_evidence(move, allowed)
            is_silenced = move.argument is not None and move.speaker != MEDIATOR and not allowed.speaks
            is_stale |= move.id in self.remarks or is_silenced or bool(lost - allowed.lapsed)
            self._note_lost_words(move, allowed, has_lost_evidence=bool(lost))

            new = [each for each in find_candidates(move.choices) if each.id not in listed]
            listed.update(each.id for each in new)
            texts = [argument.text, *(each.words for each in new)]
            is_hidden = is_stale or bool(lost) or any(map(self._words.is_repeated_in, texts))
            if is_hidden:
                self.stale_rounds.add(record.number)
            self._note_argument(move, allowed, is_stale=is_hidden or move.speaker in readers)
            is_written = has_llm or move.speaker == MEDIATOR or bool(argument.read)
            is_lost = move.id in self.remarks or (is_hidden and is_written)
            for candidate in new:
                self._note_idea(candidate, is_lost=is_lost or _has_lost_sources(candidate, move.evidence, allowed))
        return is_stale

    def _list_lost_evidence(self, move: Move, allowed: Permissions) -> set[str]:
        if move.speaker == MEDIATOR:
            return set()
        if move.argument is None:
            return set(move.evidence) - allowed.usable
        return {each.id for each in move.argument.citations if not self._may_quote(each, allowed)}

    def _note_lost_words(self, move: Move, allowed: Permissions, *, has_lost_evidence: bool) -> None:
        self._note_sources(_list_sources(move), allowed)
        if move.term and (has_lost_evidence or move.id in self.remarks):
            self._words.lose(move.text)
        if move.argument and move.id in self.remarks:
            self._words.lose_prose(move.argument.text)

    def _note_sources(self, sources: Sequence[Source], allowed: Permissions) -> bool:
        """Return whether any of them may no longer be used."""
        lost = [each for each in sources if not self._may_use(each, allowed)]
        for source in lost:
            self._lost_sources.add(source)
            self._words.lose(source.text)
        return bool(lost)

    def _note_idea(self, candidate: Candidate, *, is_lost: bool) -> None:
        idea = (candidate.id, candidate.text)
        if is_lost:
            self._lost_ideas.add(idea)
            self._remainders.setdefault(idea, self._words.remove_from(candidate.text, candidate.label))
        else:
            self._kept_ideas.add(idea)
            self._words.keep(candidate.words)

    def _note_argument(self, move: Move, allowed: Permissions, *, is_stale: bool) -> None:
        """A stale argument keeps its speaker's quotes, so that nobody can silence others by withdrawing."""
        argument = move.argument
        if argument is None:
            return
        quotes = [each for each in argument.citations if self._may_quote(each, allowed)]
        if not is_stale:
            self._arguments[move.speaker, argument] = argument
            self._words.keep(argument.text)
        elif quotes:
            self._arguments.setdefault((move.speaker, argument), argument.replace(text="", citations=quotes))

    def _may_quote(self, source: Source, allowed: Permissions) -> bool:
        return source.id in allowed.quotable and self._may_use(source, allowed)

    def _may_use(self, source: Source, allowed: Permissions) -> bool:
        """Two positions can release one entry in different words."""
        sent_in = {each.id for each in self._comments if source in each.released}
        if not sent_in and fingerprint_sentence(source.text) in allowed.unquotable:
            return False
        return source.id in allowed.usable and not (sent_in and sent_in <= self.remarks)


def _list_sources(move: Move) -> tuple[Source, ...]:
    return (*move.echoed, *(move.argument or Argument()).citations)


def _list_read_ballots(record: RoundRecord) -> Iterator[CountedBallot]:
    """Yield the ballots that were cast openly, if the round has a debate or a record."""
    for person, ballot in record.counted.items():
        if (record.moves or record.closed_by) and not any(each.secret for each in record.list_answers(person)):
            yield ballot


def _list_reasons(ballot: CountedBallot) -> Iterator[Source]:
    for rating in list_ratings(ballot):
        yield from (Source(id=each.evidence_id, text=each.text) for each in rating.grounds)
        if rating.veto:
            yield Source(id=rating.veto.evidence_id, text=rating.veto.reason)


def _has_lost_sources(candidate: Candidate, evidence: Sequence[str], allowed: Permissions) -> bool:
    """Return whether none of an idea's evidence may be used, or it is a sentence that may no longer be quoted."""
    is_unquotable = fingerprint_sentence(candidate.text or candidate.label) in allowed.unquotable
    return bool(evidence) and (is_unquotable or allowed.usable.isdisjoint(evidence))


def _list_first_candidates(record: RoundRecord) -> set[str]:
    """Return the IDs of the candidates that were there before the round's debate, if that put any forward."""
    listed = set[str]()
    if any(move.choices for move in record.moves):
        for position in (*record.earlier, record)[0].positions.values():
            listed.update(rating.option for rating in list_ratings(position))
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
