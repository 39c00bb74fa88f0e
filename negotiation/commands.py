"""What people ask of a room in their own terms, and how each command is read as a submission.

A command is needed where that depends on the room's state, as for a vote that names an option by its label.
Any other submission is its own command. Nothing here reads a store.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import override

from negotiation.config import choose_mode
from negotiation.debate.commands import read_answer, require_proposal
from negotiation.debate.state import Debate
from negotiation.poll.ballot_form import BallotAnswer, Ratings
from negotiation.poll.ballot_paper import BallotPaper
from negotiation.poll.ballots import build_ballot_form, build_ballot_paper, check_answer, check_filled, check_version
from negotiation.shared.inputs import RoomCommand, RoomInput
from negotiation.shared.messages import write_comment, write_hiding, write_note
from negotiation.shared.seats import Approval, is_needed, require_seat, require_speaker
from negotiation.shared.state import RoomHistory
from parley.errors import RequestError
from parley.journal import StoredEvent
from parley.rooms.config import Mode
from parley.rooms.submissions import (
    Agreed,
    BallotAccepted,
    Joined,
    Left,
    ModeChanged,
    Objected,
    Removed,
    RoomCancelled,
    Submission,
    Vote,
)


@dataclass(frozen=True)
class VoteInput(RoomInput):
    """A vote, with the options that it refers to, and the person's reason for their twin."""

    paper: BallotPaper | None = None
    why: str = ""


type Command = RoomCommand | Submission


def read_command(history: RoomHistory, command: Command) -> RoomInput | None:
    """Return what a command submits to a room, or None if it has no effect. Raises RequestError (404, 409, 422)."""
    return command.read(history) if isinstance(command, RoomCommand) else RoomInput(command)


@dataclass(frozen=True)
class CastVote(RoomCommand):
    """A person's own vote: a filled ballot, or a favourite and scores. Omitted options keep the twin's scores.

    Attributes:
        option: The favourite's ID or label.
        scores: From 0 to 5, by option ID or label.
        answers: The ballot, by issue name and option ID.
        ideas: A new option, by issue name.
        version: That of the ballot which they saw. It is refused if the options have been edited since.
        why: The reason. It is for their twin alone, unless `post_why` makes it a comment, which the twin learns from.
    """

    person: str
    option: str | None = None
    scores: Mapping[str, float] = field(default_factory=dict)
    answers: Mapping[str, Mapping[str, BallotAnswer]] = field(default_factory=dict)
    ideas: Mapping[str, str] = field(default_factory=dict)
    version: int | None = None
    why: str | None = None
    post_why: bool = False

    @override
    def read(self, history: RoomHistory) -> RoomInput:
        require_seat(history.get_config(), self.person)
        return self.parse(history)

    def parse(self, history: RoomHistory) -> RoomInput:
        """Match the vote to the room's options, whether or not its person has a seat. Raises like `read`."""
        check_version(history, self.version)
        paper = build_ballot_paper(history)
        if self.answers or self.ideas:
            form = build_ballot_form(history, self.person)
            vote = form.parse(self.answers, self.ideas)
            paper = BallotPaper(form.issues, paper.options)
        else:
            vote = paper.parse_vote(self.person, self.option, self.scores)

        why = (self.why or "").strip()
        comment = write_comment(history, self.person, why) if self.post_why and why else None
        cast = vote.replace(version=history.get_submissions().version)
        return VoteInput(cast, comment, paper, "" if comment else why)


@dataclass(frozen=True)
class LeaveToTwin(RoomCommand):
    """A person lets their twin's ballot stand, whatever it knows and whatever leads. Only an open room takes it."""

    person: str

    @override
    def read(self, history: RoomHistory) -> RoomInput | None:
        require_seat(history.get_config(), self.person)
        if history.status != "open":
            return None
        return RoomInput(BallotAccepted(person=self.person, is_delegated=True))


@dataclass(frozen=True)
class AcceptBallot(RoomCommand):
    """A person says that their twin's ballot looks right. It has no effect unless the room is open.

    Attributes:
        version: That of the ballot which they saw. It is refused if the options have been edited since.
        predicted: The ratings that they were shown, if their twin has yet to cast its ballot.
    """

    person: str
    version: int | None = None
    predicted: Ratings | None = None

    @override
    def read(self, history: RoomHistory) -> RoomInput | None:
        require_seat(history.get_config(), self.person)
        check_version(history, self.version)
        if history.status != "open":
            return None

        check_filled(history, self.person, self.predicted)
        return RoomInput(BallotAccepted(person=self.person))


@dataclass(frozen=True)
class AnswerQuestion(RoomCommand):
    """A person's answer to the question with the ID `question`. Words for the mediator are posted with `tell_group`."""

    person: str
    question: str
    answer: str
    tell_group: bool = False

    @override
    def read(self, history: RoomHistory) -> RoomInput:
        person = self.person
        require_seat(history.get_config(), person)
        question = history.find_question(self.question)
        if question is None or question.person != person:
            raise RequestError(f"{person} was asked no such question.", 404, "Check your latest questions.")

        if history.get_config().has_debate:
            return read_answer(history, question, self.answer, tell_group=self.tell_group)

        answer = build_ballot_paper(history).parse_answer(question, self.answer)
        check_answer(history, question, answer)
        return RoomInput(answer)


@dataclass(frozen=True)
class PostComment(RoomCommand):
    """A participant's comment. Without an idempotency `key`, a repetition of their latest is taken for a retry."""

    person: str
    text: str
    replies_to: str | None = None
    key: str | None = None

    @override
    def read(self, history: RoomHistory) -> RoomInput:
        require_speaker(history.get_config(), self.person)
        return RoomInput(write_comment(history, self.person, self.text, self.replies_to, self.key))


@dataclass(frozen=True)
class CorrectNote(RoomCommand):
    """A participant replaces what their twin tells the mediator in confidence."""

    person: str
    text: str

    @override
    def read(self, history: RoomHistory) -> RoomInput:
        require_speaker(history.get_config(), self.person)
        return RoomInput(write_note(history, self.person, self.text))


@dataclass(frozen=True)
class HideMessage(RoomCommand):
    """The organiser hides the posted message with this ID."""

    message: str

    @override
    def read(self, history: RoomHistory) -> RoomInput:
        return RoomInput(write_hiding(history, self.message))


@dataclass(frozen=True)
class SwitchMode(RoomCommand):
    """The organiser turns a debate into a poll or back, before anybody has answered or while there is no proposal."""

    mode: Mode

    @override
    def read(self, history: RoomHistory) -> RoomInput | None:
        config = history.get_config()
        if config.mode == self.mode:
            return None
        if config.is_plan or choose_mode(self.mode, config) != self.mode:
            advice = "A debate needs an LLM and cannot be secret, and a plan is always a debate."
            raise RequestError(f"This room cannot become a {self.mode}.", 409, advice)

        answers = [answer for kind in (Vote, Agreed, Objected) for answer in history.get_submissions().select(kind)]
        answers += history.get_submissions().select(BallotAccepted)
        if answers and not (config.has_debate and Debate(history).proposal is None):
            raise RequestError("Somebody has already answered.", 409, "Close this room, and follow it with a poll.")
        return RoomInput(ModeChanged(mode=self.mode))


@dataclass(frozen=True)
class VacateSeat(RoomCommand):
    """A person leaves or is removed. That cancels a room which has not closed, and cannot go on without them.

    For somebody who was removed earlier, it can still end their vetoes. It has no effect for others without a seat.
    """

    departure: Left | Removed

    @override
    def read(self, history: RoomHistory) -> RoomInput | None:
        departure = self.departure
        config = history.get_config()
        has_seat = departure.person in config.question.participants
        ends_vetoes = departure.person in config.removed and (isinstance(departure, Left) or departure.discards_vetoes)
        if not (has_seat or ends_vetoes):
            return None

        ends_room = has_seat and history.status != "closed" and is_needed(departure.person, history)
        return RoomInput(RoomCancelled() if history.is_cancelled or ends_room else departure)


@dataclass(frozen=True)
class TakeSeat:
    """A newcomer takes a seat, unless they have one, and may vote or agree in the same step.

    Attributes:
        join: If somebody else has its name, a number is added.
        seen_version: If the vote has waited for approval, the room's stream version when it was cast.
    """

    join: Joined
    approval: Approval = "needed_if_full"
    vote: CastVote | Agreed | None = None
    seen_version: int | None = None

    def read_vote(self, history: RoomHistory, events: Sequence[StoredEvent]) -> RoomInput | None:
        """Return the vote, about the options that its person saw. Raises RequestError unless it has waited."""
        if self.vote is None:
            return None
        if isinstance(self.vote, Agreed):
            require_proposal(history, self.vote.proposal)
            return RoomInput(self.vote)
        if self.seen_version is None:
            return self.vote.parse(history)

        seen = RoomHistory(stored for stored in events if stored.version <= self.seen_version)
        seen.hide_words_as_in(history)
        try:
            vote = self.vote.parse(seen)
        except RequestError:  # An option has been withdrawn. Their inbox says that the room lacks their vote.
            return None
        return replace(vote, submission=vote.submission.replace(is_delayed=True))

    def find_cast(self, history: RoomHistory, vote: RoomInput) -> StoredEvent | None:
        """Return the event of this vote or agreement, if its person has their seat and it is their latest."""
        person = self.join.person
        if person not in history.get_config().question.participants:
            return None
        votes = history.list_submitted(person, vote.submission.kind)
        return votes[-1] if votes and votes[-1].event.submission == vote.submission else None
