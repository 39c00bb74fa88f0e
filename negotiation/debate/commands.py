"""What people ask of a debate in their own terms, and how that is read as a submission. Nothing here reads a store."""

from dataclasses import dataclass
from typing import override

from negotiation.debate.count import DECLINE, TELL_THEM, list_own_vetoers
from negotiation.debate.state import Debate
from negotiation.room_state.inputs import RoomCommand, RoomInput
from negotiation.room_state.limits import read_limit_answer
from negotiation.room_state.messages import write_comment, write_confidence, write_position
from negotiation.room_state.seats import require_seat, require_speaker
from negotiation.room_state.state import RoomHistory
from parley.errors import RequestError
from parley.rooms.outcomes import Question
from parley.rooms.proposals import PrivateQuestion, Proposal, announce
from parley.rooms.submissions import (
    Agreed,
    CloseRequested,
    GuessAnswered,
    Objected,
    PassRequested,
    QuestionAnswered,
)


@dataclass(frozen=True)
class StatePosition(RoomCommand):
    """A participant's own answer to the room's question, before or after a proposal. Their twin learns from it.

    It replaces their twin's guess and, unless it `is_private` to the mediator, their earlier position.
    The very words of that guess confirm it: they are posted as the person's own, and the twin's position stays.
    """

    person: str
    text: str
    is_private: bool = False

    @override
    def read(self, history: RoomHistory) -> RoomInput | None:
        config = history.get_config()
        require_speaker(config, self.person)
        if not config.has_debate:
            raise RequestError("A poll has no positions.", 409, "Vote, or write a comment.")
        if history.status != "open":
            raise RequestError("The question is not open.", 409, "Write a comment, or ask its organiser to open it.")
        text = self.text.strip()
        if not text:
            raise RequestError("A position needs words.", 422, "Say what you want, and why.")

        guess = history.conversation.find_open_guess(self.person)
        is_right = guess is not None and guess.text == text
        if self.is_private:
            words = write_confidence(history, self.person, text, None)
        elif guess and is_right:
            words = write_comment(history, self.person, text, key=guess.id)
        elif _has_confirmed(history, self.person, text):  # This is a retry.
            return None
        else:
            words = write_position(history, self.person, text)

        if guess is None:
            return RoomInput(words)
        return RoomInput(GuessAnswered(person=self.person, question=guess.id, words=words.id, is_right=is_right), words)


def _has_confirmed(history: RoomHistory, person: str, text: str) -> bool:
    """Return whether these words stand as a person's confirmation of a guess."""
    answers = history.get_submissions().select(GuessAnswered)
    said = (history.conversation.find_message(answer.words) for answer in answers if answer.is_right)
    return any(message and (message.person, message.text) == (person, text) for message in said)


@dataclass(frozen=True)
class Agree(RoomCommand):
    """A participant's own yes to the `proposal` with this ID. It reopens an undecided room.

    It is refused if there is another proposal by now.
    """

    person: str
    proposal: str

    @override
    def read(self, history: RoomHistory) -> RoomInput:
        require_seat(history.get_config(), self.person)
        require_proposal(history, self.proposal)
        return RoomInput(Agreed(person=self.person, proposal=self.proposal))


@dataclass(frozen=True)
class Object(RoomCommand):
    """A participant's objection in their own words. Their twin learns from it, and a pass follows.

    Attributes:
        proposal: The ID of the one that they read. By default, the one that stands.
        is_private: The words go to the mediator alone.
        is_veto: The proposal is not possible for them. No further objection takes that back, also to a revision.
    """

    person: str
    text: str
    proposal: str | None = None
    is_private: bool = False
    is_veto: bool = False

    @override
    def read(self, history: RoomHistory) -> RoomInput:
        require_seat(history.get_config(), self.person)
        proposal = require_proposal(history, self.proposal)
        text = self.text.strip()
        if not text:
            raise RequestError("An objection needs words.", 422, "Say what is wrong, or what would do.")

        if self.is_private:
            words = write_confidence(history, self.person, text, announce(proposal).id)
        else:
            words = write_comment(history, self.person, text, announce(proposal).id)
        is_veto = self.is_veto or self.person in list_own_vetoers(Debate(history))
        objection = Objected(person=self.person, proposal=proposal.resolution.id, words=words.id, is_veto=is_veto)
        return RoomInput(objection, comment=words)


@dataclass(frozen=True)
class RequestPass(RoomCommand):
    """A participant, or the organiser, asks for another pass. If the mediator waits for answers, it now proposes."""

    person: str | None
    is_organiser: bool = False

    @override
    def read(self, history: RoomHistory) -> RoomInput:
        if self.is_organiser:
            return RoomInput(PassRequested())

        require_speaker(history.get_config(), self.person)
        return RoomInput(PassRequested(person=self.person))


def require_proposal(history: RoomHistory, id: str | None) -> Proposal:
    """Return the proposal that stands, which must have this ID if one is given. Raises RequestError (409)."""
    config = history.get_config()
    if not config.has_debate:
        advice = "Mark the options on your ballot, say that it looks right, or leave it to your twin."
        raise RequestError("A poll has no proposal to agree or object to.", 409, advice)
    if config.is_under_review:
        raise RequestError("This proposal has not been put to the people yet.", 409, "Write a comment, or wait for it.")

    proposal = Debate(history).proposal
    if proposal is None:
        raise RequestError("No proposal is ready yet.", 409, "Write a comment, or look again later.")
    if id not in (None, proposal.resolution.id):
        raise RequestError("The proposal has changed.", 409, "Read it again, then agree or object.")
    return proposal


def check_closing(history: RoomHistory, request: CloseRequested) -> None:
    """Raise RequestError (409) if the organiser closes an open debate on a proposal that has changed."""
    config = history.get_config()
    if not (config.has_debate and history.status == "open"):
        return

    if request.proposal not in (None, Debate(history).resolution_id):
        raise RequestError("The proposal has changed.", 409, "Read it again, then close the question.")


def read_answer(history: RoomHistory, question: Question, answer: str, *, tell_group: bool) -> RoomInput:
    """Read a person's answer to a question that the debate has put to them. Raises RequestError (409, 422).

    Args:
        answer: One of the question's `answers` or, if it `takes_words`, their own.
        tell_group: Post their words as their message. Otherwise only the mediator reads them.
    """
    answer = answer.strip()
    if not question.takes_words:
        return RoomInput(read_limit_answer(question, answer))
    if not answer:
        raise RequestError("The answer is empty.", 422, f"Write it, or answer “{question.answers[-1]}”.")

    if asked := Debate(history).questions.get(question.id):
        return _read_words(history, asked, answer, tell_group=tell_group)
    raise RequestError("That question is answered or withdrawn.", 409, "Check your latest questions.")


def _read_words(history: RoomHistory, asked: PrivateQuestion, answer: str, *, tell_group: bool) -> RoomInput:
    """Read the answer to a question of the mediator: a refusal, the permission that it asked for, or other words."""
    if answer.casefold() == DECLINE.casefold():
        return RoomInput(QuestionAnswered(person=asked.person, question=asked.id))

    if asked.sentence and answer.casefold() == TELL_THEM.casefold():
        words = write_comment(history, asked.person, asked.sentence, key=asked.id)
    elif tell_group:
        words = write_comment(history, asked.person, answer, key=asked.id)
    else:
        words = write_confidence(history, asked.person, answer, asked.id)
    return RoomInput(QuestionAnswered(person=asked.person, question=asked.id, words=words.id), comment=words)
