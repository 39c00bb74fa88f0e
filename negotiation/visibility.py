"""Whose part in a round one reader may see, and which of its evidence.

A ballot is visible to its owner. Other participants and the opener see it if it was open when cast and still is. Of the
other ballots, a reader learns which options they rule out, and coarse totals in larger rooms. A public poll also shows
them the votes that were cast by hand.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property

from parley.debate import MEDIATOR
from parley.terms import Term

from negotiation.context.guests import hide_context
from negotiation.people.submissions import Submissions
from negotiation.state import RoundRecord
from parley.ballots import Ballot, CountedBallot, Move
from parley.disclosure import Permissions, collect_evidence, collect_named, list_ratings, seal_ratings
from parley.messages import Message
from parley.public.base import UNDISCLOSED
from parley.public.moves import PublicArgument, PublicSource
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import Reopened, Submission, Vote, is_signed

type RoomPermissions = Mapping[int, Mapping[str, Permissions]]
"""What each participant allows now, by round number and person. A missing person allows nothing."""

_TOTAL_STEPS = ((10, 0.1), (3, 1.0))
"""From this many secret ballots, mean scores are published in these steps. With fewer, they are not published."""


@dataclass(frozen=True)
class Reader:
    """Who reads a room.

    Attributes:
        insider: They take part in it, or opened it.
        is_guest: They are not in its project, so they get nothing of the project's notes and other decisions.
    """

    person: str | None = None
    insider: bool = False
    is_guest: bool = False

    def restrict_config(self, config: RoomConfig) -> RoomConfig:
        """Return as much of a room's configuration as the reader may see."""
        return hide_context(config) if self.is_guest else config


@dataclass(frozen=True)
class Visibility:
    """What `reader` may see of one round, under the `permissions` that each person gives now."""

    config: RoomConfig
    record: RoundRecord
    submissions: Submissions
    permissions: Mapping[str, Permissions]
    reader: Reader

    def get_permissions(self, person: str, *, secret: bool = False) -> Permissions:
        """Return what a person allows. What was `secret` when it was sent stays so."""
        return Permissions() if secret else self.permissions.get(person, Permissions())

    def is_open(self, person: str) -> bool:
        """Return whether the person's ballot is open, and the reader is among those to whom it is."""
        if self.config.is_secret:
            return False
        if not (self.reader.insider and person in self.permissions and self.permissions[person].open_ballot):
            return False
        return not any(answer.secret for answer in self.record.list_answers(person))

    def shows(self, person: str | None) -> bool:
        """Return whether the reader may see this participant's scores. False if `person` is None."""
        return person is not None and (person == self.reader.person or self.is_open(person))

    def names(self, person: str | None) -> bool:
        """Return whether to name a person for what is not a score, such as an absence. A secret poll names nobody."""
        return not self.config.is_secret or person == self.reader.person

    def shows_author(self, submission: Submission) -> bool:
        """Return whether the reader may know whose submission this is."""
        if isinstance(submission, Vote):
            return self.shows_votes or submission.person == self.reader.person
        return is_signed(submission) or (self.shows(submission.person) and not isinstance(submission, Reopened))

    def shows_answering(self, person: str) -> bool:
        """Return whether to show that this person's twin answered."""
        return not self.config.is_secret or self.shows(person)

    def shows_move(self, move: Move) -> bool:
        """Return whether the reader may see a move. Of a secret speaker, they see only what changes the proposal."""
        if not self._may_follow(move) or (move.need and not self.may_name(move.need)):
            return False
        if move.is_withdrawn or (move.kind == "argue" and self.get_argument(move) is None):
            return False
        if self.shows_speaker(move) or move.claim or move.commitment:
            return True
        return bool(move.choices) and (move.secret or move.key in {each.key for each in self.record.changes})

    def shows_speaker(self, move: Move) -> bool:
        """Return whether the reader may know who made a move. With a secret ballot, only an argument is signed."""
        if move.speaker in (MEDIATOR, self.reader.person):
            return True
        is_argued = self.get_argument(move) is not None and move.kind not in (
            "object",
            "accept",
        )  # those show the ballot
        return not move.secret and (is_argued or self.is_open(move.speaker))

    def get_argument(self, move: Move) -> PublicArgument | None:
        """Return as much of a move's argument as the reader may see, or None if that is nothing."""
        argument = move.argument
        if argument is None or move.secret or not self._may_follow(move):
            return None
        text = argument.text if self.shows_prose else ""
        quotes = tuple(each for each in argument.citations if self.may_read(move.speaker, each.id))
        has_no_answer = move.kind == "answer" and not argument.citations
        if not (text or quotes or has_no_answer):
            return None
        return PublicArgument(text=text, citations=PublicSource.pick_each(quotes), replies_to=argument.replies_to)

    @cached_property
    def shows_prose(self) -> bool:
        """Whether the reader may see what LLMs wrote, which may repeat the debate and the project's notes."""
        if not (self.reader.insider and self.reader.is_guest):
            return self.reader.insider
        for move in self.record.moves:
            read = (*move.argument.read, *move.argument.source_ids) if move.argument else ()
            if not all(self.may_read(move.speaker, id) for id in read):
                return False
        return not self.config.proposal.background

    def may_name(self, term: Term) -> bool:
        """Return whether the reader may see the words of a claim, a need or a commitment."""
        if term.excerpt:  # It is shown as long as the quote that it comes from.
            return any(self.get_argument(each) for each in self.record.moves if each.term and each.term.key == term.key)
        return term.person == self.reader.person or term.evidence_id in self.get_permissions(term.person).named

    def mask(self, evidence_id: str) -> str:
        """Return the ID if the reader may see it, otherwise `UNDISCLOSED`."""
        return evidence_id if evidence_id in self._named else UNDISCLOSED

    def keep_named(self, ids: Iterable[str]) -> tuple[str, ...]:
        """Return the evidence IDs that the reader may see."""
        return tuple(id for id in ids if id in self._named)

    @property
    def shows_limits(self) -> bool:
        """Whether the reader may still know every limit on work that was named when the round was counted."""
        for person, position in self.record.positions.items():
            is_named = self.is_open(person) and self.get_permissions(person).named.issuperset(position.named_limits)
            if position.named_limits and not is_named and person != self.reader.person:
                return False
        return True

    @property
    def shows_votes(self) -> bool:
        """Whether the reader sees the votes that were cast by hand."""
        return self.reader.insider and not self.config.is_secret

    @cached_property
    def public_voters(self) -> list[str]:
        """The participants whose votes by hand the reader sees."""
        return list(filter(self.submissions.list_votes, self.config.proposal.participants)) if self.shows_votes else []

    @cached_property
    def hidden(self) -> frozenset[str]:
        """The participants whose part the reader may not see. In a public poll, an absent twin has none."""
        involved = {*self.record.candidates, *self.record.positions, *self.record.counted}
        if self.config.is_secret:
            involved.update(self.config.proposal.participants)
        return frozenset(person for person in involved if not self.shows(person))

    @property
    def shows_everything(self) -> bool:
        """Whether the reader may see all that was counted, and so the texts that were written from it."""
        return not (self.config.is_secret or self.hidden or self._has_withdrawn_reasons)

    @cached_property
    def shows_own_words(self) -> bool:
        """Whether moves keep their speakers' words, which may echo anything that was said before, and project notes."""
        if self.reader.is_guest and self.config.proposal.project_context.rules:
            return False
        for move in self.record.moves:
            if move.speaker != MEDIATOR and not self.get_permissions(move.speaker).named.issuperset(move.evidence):
                return False
        return self._are_speakers_open and not self._has_withdrawn_reasons

    @cached_property
    def total_step(self) -> float | None:
        """The precision of mean scores: 0 if they are exact, None if they are not published.

        The opener chooses who votes on what, so the issue with the fewest secret voters decides. A vote in the grid
        could be subtracted from a mean, so it hides nobody.
        """
        if not self.hidden:
            return 0.0
        if not self.reader.insider:
            return None
        secret = self.hidden.intersection(self.record.counted).difference(self.public_voters)
        voters = secret.difference(self.config.removed)
        fewest = min((sum(map(issue.concerns, voters)) for issue in self.config.proposal.issues), default=0)
        return next((step for least, step in _TOTAL_STEPS if fewest >= least), None)

    def may_read(self, person: str, source: str) -> bool:
        """Return False if the reader is a guest, and the person shared this source only with the project's members."""
        if not self.reader.is_guest or person == self.reader.person or self.get_permissions(person).speaks_freely:
            return True
        return any(source == each.id or source in each.entry_ids for each in self.submissions.select(Message))

    def _may_follow(self, move: Move) -> bool:
        """Somebody who has left still sees their twin's moves, so that they can withdraw them."""
        return self.reader.insider or move.speaker == self.reader.person

    @cached_property
    def _are_speakers_open(self) -> bool:
        speakers = {move.speaker for move in self.record.moves if not move.secret} - {MEDIATOR}
        return all(map(self.is_open, speakers))

    @cached_property
    def _visible_answers(self) -> list[Ballot | CountedBallot]:
        answers = (*self.record.positions.values(), *self.record.counted.values())
        return [answer for answer in answers if self.shows(answer.person)]

    @cached_property
    def _has_withdrawn_reasons(self) -> bool:
        for answer in self._visible_answers:
            stored = tuple(list_ratings(answer))
            if seal_ratings(stored, self.get_permissions(answer.person, secret=answer.secret)) != stored:
                return True
        return False

    @cached_property
    def _named(self) -> frozenset[str]:
        """The evidence IDs that the reader may see: the named ones, and their own."""
        named = {x.term.evidence_id for x in self.record.moves if x.term and x.speaker == self.reader.person}
        for answer in self._visible_answers:
            if answer.person == self.reader.person:
                named |= collect_evidence(list_ratings(answer))
            else:
                permissions = self.permissions[answer.person]
                named |= permissions.named | collect_named(seal_ratings(list_ratings(answer), permissions))
        return frozenset(named)
