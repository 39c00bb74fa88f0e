"""Convert the ratings on a card into a vote."""

from collections.abc import Mapping
from typing import Literal, get_args

from negotiation.people.ballot_form import ANSWER_SCORES, BallotAnswer, mark_row
from negotiation.people.submissions import SKIP_CARD
from negotiation.state import RoomHistory
from parley.errors import RequestError
from parley.outcomes import Question, QuestionPart
from parley.questions import Issue
from parley.rooms.submissions import MAX_SCORE, Mark, Vote

CardAnswer = Literal[BallotAnswer, "cannot"]
"""A "no" can be outvoted. "cannot" is a veto."""


def parse_ratings(history: RoomHistory, card: Question, ratings: Mapping[str, CardAnswer | float]) -> Vote:
    """Return the vote for a card, which need not be the person's latest. It is about the options as they were then.

    Args:
        card: A question that the room has asked.
        ratings: An answer or a score from 0 to 5, by the label or the candidate ID of a part. Any may be left out.

    Raises:
        RequestError: The question is no card, or a rating does not fit anything on it (422).
    """
    if card.kind != "rating":
        raise RequestError("This question asks for no ratings.", 422, "Give an `answer`.")
    record = next(each for each in reversed(history.rounds) if card.id in each.questions)
    issues = {issue.name: issue for issue in history.build_proposal(record).issues}
    marks: list[Mark] = []
    for name, rating in ratings.items():
        part = _find_part(card, name)
        if part.issue not in issues:  # its options were withdrawn or erased
            raise RequestError(f"{name!r} is no longer on the ballot.", 409, "Fetch your questions again.")
        marks += _mark_part(issues[part.issue], part, rating)
    return Vote(person=card.person, card=card.id, marks=tuple(marks), version=history.get_submissions(record).version)


def read_ratings(card: Question, answer: str) -> dict[str, CardAnswer | float]:
    """Read one rating for each part of a card, in its order: "yes, if_need_be, 2". Raises RequestError (422)."""
    ratings = [each.strip().casefold().replace(" ", "_") for each in answer.split(",")]
    valid: dict[str, CardAnswer | float] = {word: word for word in get_args(CardAnswer)}
    valid |= {str(score): float(score) for score in range(int(MAX_SCORE) + 1)}
    if len(ratings) != len(card.parts) or not valid.keys() >= set(ratings):
        labels = "; ".join(part.label for part in card.parts)
        advice = (
            f"Answer {SKIP_CARD}, or give yes, if_need_be, no, cannot or 0 to 5, separated by commas, for: {labels}."
        )
        raise RequestError(f"{answer!r} is not a valid answer.", 422, advice)
    return {part.label: valid[rating] for part, rating in zip(card.parts, ratings, strict=True)}


def _mark_part(issue: Issue, part: QuestionPart, rating: CardAnswer | float) -> list[Mark]:
    if rating != "cannot":
        score = ANSWER_SCORES[rating] if isinstance(rating, str) else rating
        return [each.replace(evidence=part.evidence) for each in mark_row(issue, part.candidate, score)]
    rated = (each for each in issue.candidates if each.id == part.candidate)
    if any(map(issue.gives_up, rated)):  # a veto would keep the very thing that they cannot have
        raise RequestError("Dropping something is possible for everybody.", 422, "Answer yes to drop it, or no.")
    veto = Mark(issue=issue.name, candidate=part.candidate, says="impossible")
    return [veto, *_mark_part(issue, part, "no")]


def _find_part(card: Question, name: str) -> QuestionPart:
    found = [part for part in card.parts if part.label.casefold() == name.strip().casefold()]
    if len(found) != 1:
        found = [part for part in card.parts if part.candidate == name]
    if len(found) != 1:
        labels = "; ".join(part.label for part in card.parts)
        raise RequestError(f"{name!r} is not one of the options on this card.", 422, f"Rate any of: {labels}.")
    return found[0]
