"""Finds what twins should learn from a room's input. `actors/learning.py` turns that into their events."""

from collections.abc import Collection
from dataclasses import replace

from negotiation.ballots import build_ballot_paper, find_twin_ratings
from negotiation.outcomes.responses import find_leader
from negotiation.people.ballot_paper import BallotPaper
from negotiation.people.own_vote import OwnVote
from negotiation.state import RoomHistory
from parley.options import MEDIATED, Option
from parley.rooms.lessons import GoalLesson, Lesson, VoteLesson
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import Agreed, CandidateAnswer, IssuesReviewed, Mark, Submission, Vote


def find_lesson(history: RoomHistory, submission: Submission, paper: BallotPaper | None, why: str) -> Lesson | None:
    """Return what twins should learn from input that a room is about to store, if anything.

    Args:
        paper: The issues and options that it refers to. By default, the current ones.
        why: The person's reason.
    """
    match submission:
        case Vote() | CandidateAnswer() as vote:
            return _describe_vote(history, vote, paper or build_ballot_paper(history), why)
        case Agreed(person=person) if leader := find_leader(history):
            return _describe_agreement(history, person, leader, history.build_proposal(history.last_count))
        case IssuesReviewed() as review:
            return _find_new_goals(history, review)
        case _:
            return None


def list_closing_lessons(history: RoomHistory, winner: Option | None, members: Collection[str]) -> list[VoteLesson]:
    """Return what `members` have said to the mediator's proposal, if the room is about to adopt it."""
    if winner is None or not winner.wording:
        return []

    adopted = _collect_adopted(history)
    invented = _collect_invented(winner)
    proposal = history.build_proposal(history.current)
    lessons = []
    for person in members:
        own = OwnVote(person, history.get_submissions())
        if own.find_agreement(winner):
            if invented - adopted:  # The twin has learnt the rest at once.
                lessons.append(_describe_agreement(history, person, winner, proposal))
        elif vote := _spread_answer(own, winner, proposal):
            lessons.append(VoteLesson(vote, proposal, (), find_twin_ratings(history, person), adopted))
    return [replace(lesson, adopted=adopted | invented, why=None) for lesson in lessons]


def _spread_answer(own: OwnVote, option: Option, proposal: RoomQuestion) -> Vote | None:
    """Turn a person's answer to the mediator's option into marks on its parts, beside their others on those issues.

    A no counts only against what the mediator added: they may like a listed part, and object to its conditions.
    A part that they marked separately keeps that mark. Returns None if the answer adds nothing.
    """
    answer = own.marks.get((MEDIATED, option.id))
    if answer is None or not answer.mark.is_rating:
        return None

    parts = [mark for mark in _mark_parts(option, own.person, proposal) if mark.target not in own.marks]
    if not answer.mark.is_in_favour:
        parts = [mark for mark in parts if mark.candidate in _collect_invented(option)]
    if not parts:
        return None

    issues = {mark.issue for mark in parts}
    standing = [marked.mark for marked in own.marks.values() if marked.mark.issue in issues]
    answered = [mark.replace(score=answer.mark.score) for mark in parts]
    return Vote(person=own.person, marks=(*standing, *answered))


def _collect_invented(option: Option) -> set[str]:
    """Return the IDs of an option's candidates that the mediator wrote."""
    return {candidate.id for choice in option.choices for candidate in choice.candidates if candidate.is_invented}


def _collect_adopted(history: RoomHistory) -> set[str]:
    """Return the IDs of the candidates with which the room has ever closed."""
    winners = [closing.result.winner for closing in history.closings if closing.result]
    return {id for winner in winners if winner for _, id in winner.with_listed_ids().parts}


def _describe_vote(history: RoomHistory, given: Vote | CandidateAnswer, paper: BallotPaper, why: str) -> VoteLesson:
    """Put a vote or answer beside the twin's ballot and what it replaces."""
    person = given.person
    proposal = history.get_config().proposal.with_issues(paper.issues)
    lesson = VoteLesson(
        given, proposal, paper.options, find_twin_ratings(history, person), _collect_adopted(history), why
    )
    if isinstance(given, CandidateAnswer):
        return lesson

    submissions = history.get_submissions()
    own = OwnVote(person, submissions)
    earlier = submissions.list_votes(person)
    agreed = [mark for option in own.agreements.values() for mark in _mark_parts(option, person, proposal)]
    if not (earlier or agreed):
        return lesson
    last = earlier[-1] if earlier else Vote(person=person)
    return replace(lesson, replaced=last.replace(marks=[*last.marks, *agreed]))


def _describe_agreement(history: RoomHistory, person: str, option: Option, proposal: RoomQuestion) -> VoteLesson:
    """Present an agreement as a yes to its parts, which adds to the person's vote and says nothing of the rivals."""
    agreed = _mark_parts(option, person, proposal)
    issues = {mark.issue for mark in agreed}
    own = OwnVote(person, history.get_submissions())
    standing = [marked.mark for marked in own.marks.values() if marked.mark.issue in issues]
    earlier = [mark for before in own.agreements.values() for mark in _mark_parts(before, person, proposal)]

    vote = Vote(person=person, marks=(*standing, *agreed))
    replaced = Vote(person=person, marks=[mark for mark in earlier if mark.issue in issues])
    expected = find_twin_ratings(history, person)
    return VoteLesson(
        vote, proposal, (), expected, _collect_adopted(history), replaced=replaced, is_agreement=not standing
    )


def _mark_parts(option: Option, person: str, proposal: RoomQuestion) -> list[Mark]:
    """Return a yes to each part of an option, except for other people's tasks."""
    tasks = {task.name for task in proposal.tasks}
    parts = [(issue, id) for issue, id in sorted(option.with_listed_ids().parts) if issue not in tasks or id == person]
    return [Mark(issue=issue, candidate=id, says="scored") for issue, id in parts]


def _find_new_goals(history: RoomHistory, review: IssuesReviewed) -> GoalLesson | None:
    """Return the goals that a review changes, with everybody who has voted or answered. None if it changes none."""
    proposal = history.get_config().proposal
    before = {(issue.name, issue.goal) for issue in proposal.issues}
    changed = [issue for issue in review.issues if (issue.name, issue.goal) not in before]
    if not changed:
        return None

    submissions = history.get_submissions().values()
    voters = {given.person for given in submissions if isinstance(given, Vote | Agreed | CandidateAnswer)}
    return GoalLesson(proposal.room, {issue.name: issue.goal for issue in changed}, sorted(voters))
