"""Finds what twins should learn from a poll's input. `actors/advising/learning.py` turns that into their events."""

from copy import replace

from negotiation.poll.state import Poll
from negotiation.room_state.state import RoomHistory
from parley.rooms.feedback import Feedback, LimitFeedback, PredictionFeedback, VoteFeedback
from parley.rooms.submissions import LeftToTwin, LimitAnswered, Submission, Vote
from parley.rooms.verdicts import predict_side


def find_feedback(history: RoomHistory, submission: Submission, why: str) -> Feedback | None:
    """Return what a twin should learn from input that a room is about to store, if anything. `why` is the reason."""
    if history.get_config().has_debate or not isinstance(submission, Vote | LimitAnswered | LeftToTwin):
        return None

    poll = Poll(history)
    question = poll.question
    if isinstance(submission, LimitAnswered):
        asked = [option for option in question.options if option.id == submission.option]
        return LimitFeedback(submission, question, asked[0]) if asked else None

    twin_verdicts = poll.get_twin_verdicts(submission.person)
    if isinstance(submission, LeftToTwin):  # "Looks right" is a hit. Otherwise only corrections would be counted.
        has_predicted = any(
            predict_side(twin_verdicts.get_verdict(id).expected_score) for id in submission.options or ()
        )
        return (
            PredictionFeedback(submission.person, question, "", "confirmed", is_right=True) if has_predicted else None
        )

    lists = []
    for listed in question.lists:
        ideas = [idea for idea in submission.proposed.get(listed.name, ()) if idea not in question.options]
        lists.append(replace(listed, options=(*listed.options, *ideas)))

    earlier = [vote for vote in history.get_submissions().select(Vote) if vote.person == submission.person]
    return VoteFeedback(
        submission, replace(question, lists=lists), twin_verdicts, why, earlier[-1] if earlier else None
    )
