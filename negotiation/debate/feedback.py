"""What a twin learns from its person's answer in a debate. `actors/advising/learning.py` records it."""

from negotiation.debate.state import Debate
from negotiation.room_state.state import RoomHistory
from parley.rooms.feedback import Feedback, PredictionFeedback, RefusalFeedback
from parley.rooms.submissions import Agreed, GuessAnswered, LeftToTwin, Objected
from parley.rooms.verdicts import predict_side

_EVEN_CHANCE = 50


def check_prediction(history: RoomHistory, answer: Agreed | Objected | GuessAnswered) -> Feedback | None:
    """Return whether a twin had expected an answer to the proposal or its guess, or None if it had taken no side."""
    question = history.get_config().question
    if isinstance(answer, GuessAnswered):
        reply = "confirmed" if answer.is_right else "corrected"
        guess = history.conversation.find_message(answer.question)
        sure = guess.sure if guess else None
        return PredictionFeedback(answer.person, question, answer.question, reply, answer.is_right, sure)

    verdict = Debate(history).get_verdict(answer.person)
    expects_indifference = not verdict.vetoes and (verdict.sure or 0) > _EVEN_CHANCE
    side = predict_side(verdict.expected_score) or int(expects_indifference)
    if not side:
        return None

    has_agreed = isinstance(answer, Agreed)
    given = "agreed" if has_agreed else "objected"
    return PredictionFeedback(answer.person, question, answer.proposal, given, has_agreed == (side > 0), verdict.sure)


def note_refusal(history: RoomHistory, answer: Agreed | Objected | LeftToTwin) -> Feedback | None:
    """Return what a twin must know of its person's answer, so that asking again gets nobody past an objection."""
    debate = Debate(history)
    resolution = debate.proposal.resolution if debate.proposal else None
    if resolution is None or not (debate.config.has_planner or resolution.keeps_plan):
        return None
    return RefusalFeedback(answer.person, debate.config.question, resolution, not isinstance(answer, Objected))
