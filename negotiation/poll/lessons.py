"""Finds what twins should learn from a room's input. `actors/learning.py` turns that into their events."""

from dataclasses import replace

from negotiation.poll.ballot_paper import BallotPaper
from negotiation.poll.ballots import build_ballot_paper, find_twin_ratings
from negotiation.shared.state import RoomHistory
from parley.rooms.lessons import GoalLesson, Lesson, VoteLesson
from parley.rooms.submissions import CandidateAnswer, IssuesReviewed, Submission, Vote


def find_lesson(history: RoomHistory, submission: Submission, paper: BallotPaper | None, why: str) -> Lesson | None:
    """Return what twins should learn from input that a room is about to store, if anything.

    Args:
        paper: The issues and options that it refers to. By default, the current ones.
        why: The person's reason.
    """
    match submission:
        case Vote() | CandidateAnswer() as vote:
            return _describe_vote(history, vote, paper or build_ballot_paper(history), why)
        case IssuesReviewed() as review:
            return _find_new_goals(history, review)
        case _:
            return None


def _describe_vote(history: RoomHistory, given: Vote | CandidateAnswer, paper: BallotPaper, why: str) -> VoteLesson:
    """Put a vote or answer beside the twin's ballot and what it replaces."""
    person = given.person
    question = history.get_config().question.with_issues(paper.issues)
    lesson = VoteLesson(given, question, find_twin_ratings(history, person), why)
    if isinstance(given, CandidateAnswer):
        return lesson

    earlier = history.get_submissions().list_votes(person)
    return replace(lesson, replaced=earlier[-1]) if earlier else lesson


def _find_new_goals(history: RoomHistory, review: IssuesReviewed) -> GoalLesson | None:
    """Return the goals that a review changes, with everybody who has voted or answered. None if it changes none."""
    question = history.get_config().question
    before = {(issue.name, issue.goal) for issue in question.issues}
    changed = [issue for issue in review.issues if (issue.name, issue.goal) not in before]
    if not changed:
        return None

    submissions = history.get_submissions().values()
    voters = {given.person for given in submissions if isinstance(given, Vote | CandidateAnswer)}
    return GoalLesson(question.room, {issue.name: issue.goal for issue in changed}, sorted(voters))
