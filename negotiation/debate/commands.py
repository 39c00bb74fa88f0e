"""What people ask of a debate in their own terms, and how that is read as a submission. Nothing here reads a store."""

from dataclasses import dataclass
from typing import override

from negotiation.debate.count import DECLINE, TELL_THEM
from negotiation.debate.passes import announce
from negotiation.debate.schedule import count_passes_left
from negotiation.debate.state import Debate
from negotiation.shared.inputs import RoomCommand, RoomInput
from negotiation.shared.limits import read_limit_answer
from negotiation.shared.messages import write_comment, write_confidence
from negotiation.shared.seats import require_seat, require_speaker
from negotiation.shared.state import RoomHistory
from parley.errors import RequestError
from parley.rooms.outcomes import Question
from parley.rooms.proposals import PrivateQuestion, Proposal
from parley.rooms.submissions import Agreed, Objected, PassRequested, QuestionAnswered


@dataclass(frozen=True)
class Agree(RoomCommand):
    """A participant's own yes to the `proposal` with this ID. It is refused if there is another by now."""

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
        is_veto: The proposal is not possible for them.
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
        objection = Objected(person=self.person, proposal=proposal.resolution.id, words=words.id, is_veto=self.is_veto)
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
        if not count_passes_left(Debate(history), self.person or ""):
            raise RequestError("You have had the twins debate three times.", 409, "Ask the organiser for another pass.")
        return RoomInput(PassRequested(person=self.person))


def require_proposal(history: RoomHistory, id: str | None) -> Proposal:
    """Return the proposal that stands, which must have this ID if one is given. Raises RequestError (409)."""
    config = history.get_config()
    if not config.has_debate:
        advice = "Mark the options on your ballot, say that it looks right, or leave it to your twin."
        raise RequestError("A poll has no proposal to agree or object to.", 409, advice)
    if config.is_under_review:
        raise RequestError("This plan has not been put to the people yet.", 409, "Write a comment, or wait for it.")

    proposal = Debate(history).proposal
    if proposal is None:
        raise RequestError("No proposal is ready yet.", 409, "Write a comment, or read the room again later.")
    if id not in (None, proposal.resolution.id):
        raise RequestError("The proposal has changed.", 409, "Read it again, then agree or object.")
    return proposal


def read_answer(history: RoomHistory, question: Question, answer: str, *, tell_group: bool) -> RoomInput:
    """Read a person's answer to a question that the debate has put to them. Raises RequestError (409, 422).

    Args:
        answer: One of the question's `answers` or, if the mediator asked it, their own words.
        tell_group: Post their words as their message. Otherwise only the mediator reads them.
    """
    answer = answer.strip()
    if question.kind == "private":
        asked = Debate(history).questions.get(question.id)
        if asked is None:
            raise RequestError("That question has been withdrawn.", 409, "Check your latest questions.")
        return _read_words(history, asked, answer, tell_group=tell_group)

    return RoomInput(read_limit_answer(question, answer))


def _read_words(history: RoomHistory, asked: PrivateQuestion, answer: str, *, tell_group: bool) -> RoomInput:
    """Read the answer to a question of the mediator: a refusal, the permission that it asked for, or other words."""
    if not answer:
        raise RequestError("The answer is empty.", 422, f"Write it, or answer “{DECLINE}”.")
    if answer.casefold() == DECLINE.casefold():
        return RoomInput(QuestionAnswered(person=asked.person, question=asked.id))

    if asked.sentence and answer.casefold() == TELL_THEM.casefold():
        words = write_comment(history, asked.person, asked.sentence, key=asked.id)
    elif tell_group:
        words = write_comment(history, asked.person, answer, key=asked.id)
    else:
        words = write_confidence(history, asked.person, answer, asked.id)
    return RoomInput(QuestionAnswered(person=asked.person, question=asked.id, words=words.id), comment=words)
