"""What has been said in a room, and what of it still stands, as a pure function of its events.

A withdrawal hides what it names, and all that an LLM wrote from the room's words after that. No words are traced.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Any

from parley.events.room import (
    BallotCast,
    PassEnded,
    PassStarted,
    PositionWritten,
    ResultReached,
    RoundStarted,
    Submitted,
    TextDrafted,
    TwinReplied,
)
from parley.journal import StoredEvent
from parley.options import Candidate, Option
from parley.rooms.ballots import Ballot
from parley.rooms.debate import DraftRecord, Message, Opening, RedLine, Source, SpeakingMode, Withdrawal
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import CountRetried, GuestsAdmitted, NoteCorrected, PassRequested, Submission

MAX_PASSES = 3
"""After so many, only the organiser or the closing starts another."""


@dataclass
class Contribution[Content]:
    """Words that entered the room at a stream `version`, and were hidden at `hidden_at`, if ever.

    Attributes:
        person: For whom they speak. None for the mediator.
        ids: The message, entries and posts that take them along when they are withdrawn.
        is_own: The person chose the words.
        is_derived: An LLM wrote them after reading the room.
        withdrawal: The one that named them, if that is why they are hidden.
    """

    content: Content
    version: int
    person: str | None = None
    ids: Collection[str] = ()
    is_own: bool = False
    is_derived: bool = False
    hidden_at: int | None = None
    withdrawal: Withdrawal | None = None

    @property
    def is_generated(self) -> bool:
        """Whether it has words that a twin or the mediator wrote, even if a person then sent them unedited."""
        if self.is_own:
            return isinstance(self.content, Message) and bool(self.content.sources)
        return bool(self.content)

    def list_ids(self, *, is_erasure: bool) -> list[str]:
        """Return the `ids` and, for an erasure, those of all else that the writer of a message read."""
        read = self.content.sources if is_erasure and isinstance(self.content, Message) else ()
        return [*self.ids, *read]

    def stands_in(self, input_version: int, end: int) -> bool:
        """Return whether these words had arrived for a round, and were not hidden when it began.

        `input_version` and `end` are the stream versions of its last submission and its last event. A person's own
        words must have come by the first, and others by the second.
        """
        has_arrived = self.version <= (input_version if self.is_own else end)
        return has_arrived and (self.hidden_at is None or self.hidden_at > input_version)


@dataclass
class DebateRound:
    """How far a pass has come.

    Attributes:
        version: The stream version of its start.
        checks: By person, the lines that their twin struck from the latest draft.
        has_rival: An earlier proposal was leading when that draft was written.
    """

    start: PassStarted
    version: int
    has_opened: set[str] = field(default_factory=set)
    has_replied: set[str] = field(default_factory=set)
    drafts: list[DraftRecord] = field(default_factory=list)
    checks: dict[str, tuple[int, ...]] = field(default_factory=dict)
    has_rival: bool = False
    end: PassEnded | None = None

    @property
    def has_failed(self) -> bool:
        """Whether it ended before every twin had checked a text."""
        return bool(self.end and self.end.llm_failure) or not self.checks.keys() >= self.has_opened


class Debate:
    """A room's words. Every list is oldest first, and includes what is hidden; the methods leave that out.

    Attributes:
        contributions: Those of all the other lists, and unchecked drafts.
        openings: Each twin's latest, by person.
        is_pass_wanted: Something since the start of the last pass calls for another.
        has_unheard: A message has come since then.
    """

    def __init__(self) -> None:
        self.passes: list[DebateRound] = []
        self.contributions: list[Contribution[Any]] = []
        self.messages: list[Contribution[Message]] = []
        self.notes: list[Contribution[tuple[Source, ...]]] = []
        self.texts: list[Contribution[DraftRecord]] = []
        self.openings: dict[str, Opening] = {}
        self.is_pass_wanted = True
        self.has_unheard = False
        self._adopted: list[Contribution[Option]] = []
        self._retired: list[int] = []  # the versions at which the mediator gave up its earlier proposals
        self._vetoers: set[str] = set()
        self._withdrawn: set[str] = set()  # the IDs of messages
        self._racing: list[tuple[int, Withdrawal | GuestsAdmitted]] = []  # unknown to writers who are still at work

    @property
    def current(self) -> DebateRound | None:
        """The latest pass."""
        return self.passes[-1] if self.passes else None

    @property
    def running(self) -> DebateRound | None:
        """The pass that has not ended."""
        return self.current if self.current and self.current.end is None else None

    @property
    def is_postponed(self) -> bool:
        """Whether the latest pass waits for the LLM or for unread text."""
        return bool(self.current and self.current.end and self.current.end.is_postponed)

    @property
    def passes_left(self) -> int:
        """How many more passes participants can start."""
        started = [pass_ for pass_ in self.passes if not pass_.start.is_rewrite]
        held = [pass_ for pass_ in started if not (pass_.end and pass_.end.is_postponed)]
        return max(0, MAX_PASSES - len(held))

    def list_messages(self, *, with_withdrawn: bool = False) -> list[Message]:
        """Return the posted messages that stand, with one position for each person.

        Args:
            with_withdrawn: Also those that a withdrawal named, for a caller that leaves out their words.
        """
        latest = {posted.person: posted.content for posted in self.messages if posted.content.kind == "position"}
        standing: dict[str, Message] = {}
        for posted in sorted(self.messages, key=self._place):
            message = posted.content
            is_replaced = message.kind == "position" and not self._is_current(message, latest[message.person])
            if (posted.hidden_at is None or (with_withdrawn and posted.withdrawal)) and not is_replaced:
                standing[message.id] = message
        return list(standing.values())

    def list_comments_since(self, version: int) -> list[Contribution[Message]]:
        """Return the comments that came after a stream version, and still stand."""
        comments = [posted for posted in self.messages if posted.content.kind == "comment"]
        return [comment for comment in comments if comment.version > version and comment.hidden_at is None]

    def list_unheard_comments(self) -> list[Contribution[Message]]:
        """Return the comments that came after the latest pass began, and still stand."""
        starts = [pass_.version for pass_ in self.passes if not pass_.start.is_rewrite]
        return self.list_comments_since(max(starts, default=0))

    def list_hidden_ids(self) -> list[str]:
        """Return the IDs of the posted messages that are hidden, unless a twin has said the same again."""
        standing = {posted.content.id for posted in self.messages if posted.hidden_at is None}
        return [posted.content.id for posted in self.messages if posted.content.id not in standing]

    def collect_used(self, message: str) -> set[str]:
        """Return the IDs of the entries and posts behind a message and its earlier versions, hidden or not."""
        versions = [written.content for written in self.messages if message in written.ids]
        return {id for version in versions for id in version.cited}

    def prepare_ballot(self, person: str, proposal: RoomQuestion) -> RoomQuestion:
        """Return the question for a twin's ballot, with the messages that it reads and the entries that it has cited.

        As a rule, it reads all messages but the replies. An offer may answer a veto, so a twin that has cast one for a
        dealbreaker also reads those replies of others that propose no candidates.
        """
        reads_replies = person in self._vetoers
        messages = [
            message
            for message in proposal.messages
            if message.kind != "reply" or (reads_replies and message.person != person and not message.proposed)
        ]

        posted = [message for message in messages if message.person == person and message.kind == "position"]
        cited = [id for position in posted for id in position.used]
        if opening := self.openings.get(person):
            cited += opening.position.used if opening.position else ()
            cited += (source.id for source in opening.note)
        return proposal.replace(messages=messages, transcript=proposal.messages, cited=cited)

    def has_hidden_since(self, version: int) -> bool:
        """Return whether any words were hidden after this stream version."""
        return any((contribution.hidden_at or 0) > version for contribution in self.contributions)

    def get_note(self, person: str) -> tuple[Source, ...]:
        """Return a person's confidential note: their own correction, or else their twin's."""
        corrections = [note for note in self.notes if note.is_own]
        note = _find_latest(corrections, person) or _find_latest(self.notes, person)
        return note.content if note and note.hidden_at is None else ()

    def get_mode(self, person: str) -> SpeakingMode | None:
        """Return how a twin took part in its latest pass, or None before its first."""
        return self.openings[person].mode if person in self.openings else None

    def has_taken_over(self, person: str) -> bool:
        """Return whether a position of the person was sent, withdrawn or hidden. Their twin then writes none here."""
        return any(
            position.content.id in self._withdrawn or (position.is_own and not position.hidden_at)
            for position in self._list_positions(person)
        )

    def _list_positions(self, person: str) -> list[Contribution[Message]]:
        """Return all of a person's positions, including those that are hidden."""
        return [posted for posted in self.messages if posted.person == person and posted.content.kind == "position"]

    def may_reply(self, person: str) -> bool:
        """Return whether a twin speaks for its person, and none of its messages here was withdrawn or hidden."""
        said = {posted.content.id for posted in self.messages if posted.person == person and not posted.is_own}
        return self.get_mode(person) == "speak_for_me" and said.isdisjoint(self._withdrawn)

    def find_text(self, winner: Option | None) -> DraftRecord | None:
        """Return the mediator's checked record from the last pass that ended.

        Return None if there is none, it is hidden, or it does not explain `winner`. Code then writes the record.
        """
        ended = [pass_.end for pass_ in self.passes if pass_.end]
        if not (ended and ended[-1].text) or self.texts[-1].hidden_at:
            return None
        return ended[-1].text if ended[-1].text.explains(winner) else None

    def list_checked_lines(self, proposed: Option) -> list[str]:
        """Return the lines with which the twins checked a proposal, also struck ones, or none if its text is gone."""
        if self.find_text(proposed) is None:
            return []
        drafts = [draft for pass_ in self.passes if pass_.end for draft in pass_.drafts if draft.explains(proposed)]
        return drafts[-1].list_for_twins() if drafts else []

    def list_crossed(self, winner: Option) -> list[RedLine]:
        """Return the red lines of standing messages that a result crosses.

        They only quote what is posted, so those of a draft count even if it has failed.
        """
        found = [line for opening in self.openings.values() for line in opening.red_lines]
        checked = self.texts[-1].content.red_lines if self.texts else ()
        with_drafts = [pass_ for pass_ in self.passes if pass_.end and pass_.drafts]
        drafted = with_drafts[-1].drafts[-1].red_lines if with_drafts else ()
        checked_messages = {line.message for line in checked}
        found += checked
        found += [line for line in drafted if line.message not in checked_messages]

        standing = {message.id for message in self.list_messages()}
        return [line for line in found if line.message in standing and line.is_crossed_by(winner)]

    def list_proposed(self, input_version: int, end: int) -> list[Mapping[str, tuple[Candidate, ...]]]:
        """Return the candidates that messages add to a round, by issue name. See `Contribution.stands_in`."""
        messages = [posted.content for posted in self.messages if posted.stands_in(input_version, end)]
        distinct = {message.id: message for message in messages}
        return [message.proposed for message in distinct.values() if message.proposed]

    def find_mediated(self, input_version: int, end: int) -> Option | None:
        """Return the mediator's latest proposal that stands in a round, or None. An adopted one outlasts a withdrawal.

        For the arguments, see `Contribution.stands_in`.
        """
        options = {adopted.version: adopted.content for adopted in self._adopted if adopted.version <= input_version}
        for text in self.texts:
            if text.content.is_proposal and text.content.option and text.stands_in(input_version, end):
                options[text.version] = text.content.option

        retired_at = max((version for version in self._retired if version <= end), default=0)
        latest = max(options, default=0)
        return options[latest] if latest > retired_at else None

    @property
    def has_comments_on_text(self) -> bool:
        """Whether a comment has come since the last debate that ended in a checked text, and may outdate it."""
        debates = [pass_ for pass_ in self.passes if pass_.end and pass_.end.text and not pass_.start.is_rewrite]
        return bool(debates and self.list_comments_since(debates[-1].version))

    def record(self, stored: StoredEvent) -> None:
        """Update the passes, messages, notes and drafts with the next event of the room's stream."""
        version = stored.version
        if isinstance(stored.event, BallotCast) and not stored.event.is_check and _has_dealbreaker(stored.event.ballot):
            self._vetoers.add(stored.event.ballot.person)

        match stored.event:
            case Submitted(submission=submission):
                self._record_submission(submission, version)
            case RoundStarted():
                self._racing.clear()
                if self.running:  # its options may have changed
                    self.running.drafts = []
                    self.running.checks = {}
            case PassStarted() as start:
                self.passes.append(DebateRound(start, version))
                if not start.is_rewrite:
                    self.is_pass_wanted = False
                    self.has_unheard = False
            case PositionWritten(opening=opening):
                self._record_opening(opening, version)
            case TwinReplied(person=person, message=message):
                self.passes[-1].has_replied.add(person)
                if message:
                    self._add_message(self.messages, message, version)
            case BallotCast(ballot=ballot, is_check=True):
                self.passes[-1].checks[ballot.person] = ballot.struck_lines
            case TextDrafted(text=text, has_rival=has_rival, is_correction=is_correction):
                if is_correction:
                    self._retired.append(version)
                self.passes[-1].drafts.append(text)
                self.passes[-1].checks = {}
                self.passes[-1].has_rival = has_rival
                self._add([], Contribution(text, version, is_derived=True))
            case PassEnded(text=text) as end:
                self.passes[-1].end = end
                if text:
                    self._add(self.texts, Contribution(text, version, is_derived=True))
            case ResultReached(closed_by=str(), result=result) if result.winner and result.winner.wording:
                self._adopted.append(Contribution(result.winner, version))

    def _record_submission(self, submission: Submission, version: int) -> None:
        """Take in what a submission says or withdraws, and note whether it calls for another pass."""
        match submission:
            case Message():
                self._add_message(self.messages, submission, version)
                self.has_unheard = True
            case NoteCorrected(id=id, person=person, text=text):
                note = (Source(id=id, text=text),) if text else ()
                self._add(self.notes, Contribution(note, version, person, [id], is_own=True))
                self.has_unheard = True
                self._request_pass()
            case PassRequested(person=person):
                self._request_pass(by_organiser=person is None)
            case CountRetried() if self.is_postponed:
                self.is_pass_wanted = True
            case Withdrawal() | GuestsAdmitted():
                if isinstance(submission, Withdrawal) and submission.message:
                    self._withdrawn.add(submission.message)
                self._racing.append((version, submission))
                self._hide(version, submission)

    def _record_opening(self, opening: Opening, version: int) -> None:
        """Take in a twin's position and note. The position is posted only if the twin speaks for its person.

        What a twin has failed to write stands as it was.
        """
        person = opening.person
        earlier = self.openings.get(opening.person)
        self.passes[-1].has_opened.add(person)
        if earlier and opening.is_absent:
            self.openings[person] = earlier.replace(importing=False, llm_failure=None)
            return

        self.openings[person] = opening
        if earlier and opening.llm_failure:
            self.openings[person] = opening.replace(position=earlier.position, red_lines=earlier.red_lines)

        self._add(self.notes, Contribution(opening.note, version, person, [source.id for source in opening.note]))
        if opening.position:
            is_posted = opening.mode == "speak_for_me" and not self.has_taken_over(person)
            self._add_message(self.messages if is_posted else [], opening.position, version)

    def _add_message(self, to: list[Contribution[Message]], message: Message, version: int) -> None:
        """Add a message to one of the lists, with the IDs whose withdrawal will hide it."""
        if message.kind == "position":
            for earlier in self._list_positions(message.person):
                earlier.ids = [*earlier.ids, message.id]  # a position takes its earlier versions along

        is_derived = message.kind == "reply" and not message.proposed  # code writes those that propose
        ids = [message.id, *message.cited]
        self._add(to, Contribution(message, version, message.person, ids, not message.by_twin, is_derived))

    def _add[Content](self, to: list[Contribution[Content]], contribution: Contribution[Content]) -> None:
        """Append a contribution to a list, and apply the withdrawals that came while it was being written."""
        to.append(contribution)
        self.contributions.append(contribution)
        for version, cause in self._racing:
            self._hide(version, cause)

    def _hide(self, version: int, cause: Withdrawal | GuestsAdmitted) -> None:
        """Hide what the cause names, and all that an LLM derived afterwards. Hiding generated words asks for a pass."""
        is_tainted = False
        for contribution in self.contributions:
            if contribution.hidden_at not in (None, version):
                continue

            is_named = _is_named(contribution, cause)
            is_tainted = is_tainted or is_named
            if is_named or (is_tainted and contribution.is_derived):
                contribution.hidden_at = version
                contribution.withdrawal = cause if is_named and isinstance(cause, Withdrawal) else None
                if contribution.is_generated:
                    self._request_pass(by_organiser=cause.person is None)

    def _request_pass(self, *, by_organiser: bool = False) -> None:
        """Note that another pass is wanted, if one is left or the organiser asks."""
        if by_organiser or self.passes_left:
            self.is_pass_wanted = True

    def _is_current(self, position: Message, latest: Message) -> bool:
        """Return whether a position is its person's latest, and has not lapsed.

        A twin's position lapses when its next opening has none.
        """
        return position.id == latest.id and not (position.by_twin and self.openings[position.person].position is None)

    def _place(self, posted: Contribution[Message]) -> tuple[int, str, str]:
        """Return the sort key that gives a message its place in the debate.

        Within a pass, twins speak in turn, whichever of them was quicker.
        """
        if posted.is_own:
            return posted.version, "", ""
        start = max(pass_.version for pass_ in self.passes if pass_.version < posted.version)
        return start, posted.content.kind, posted.content.person


def _has_dealbreaker(ballot: Ballot) -> bool:
    return any(rating.veto and rating.veto.kind == "dealbreaker" for rating in ballot.index_ratings().values())


def _is_named(contribution: Contribution[Any], cause: Withdrawal | GuestsAdmitted) -> bool:
    """Return whether a withdrawal or the admission of guests hides a contribution directly.

    A person's withdrawal hides what it lists of theirs, and with `by_twin` all that their twin wrote. Any other cause
    hides all generated words.
    """
    if isinstance(cause, GuestsAdmitted) or cause.person is None:
        return contribution.is_generated
    if contribution.person != cause.person:
        return False
    is_listed = not {cause.message, *cause.sources}.isdisjoint(contribution.list_ids(is_erasure=cause.is_erasure))
    return is_listed or (cause.by_twin and contribution.is_generated)


def _find_latest[Content](contributions: list[Contribution[Content]], person: str) -> Contribution[Content] | None:
    return next((contribution for contribution in reversed(contributions) if contribution.person == person), None)
