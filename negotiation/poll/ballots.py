"""Builds the ballot that a person is shown, and checks that their answer is about that ballot."""

from negotiation.poll.ballot_form import (
    BallotForm,
    BallotSection,
    Ratings,
    list_standing_marks,
)
from negotiation.poll.ballot_paper import BallotPaper
from negotiation.poll.own_vote import OwnVote
from negotiation.poll.visibility import Visibility
from negotiation.shared.reader import Reader
from negotiation.shared.state import RoomHistory
from parley.errors import RequestError
from parley.rooms.outcomes import Question
from parley.rooms.submissions import CandidateAnswer, Submission


def build_ballot_paper(history: RoomHistory) -> BallotPaper:
    """Return the issues and options on which people can vote now.

    They come from the latest count that has options for the current issues. Without one, there are only the issues.
    """
    question = history.get_config().question
    for record in reversed(history.completed_rounds):
        if record.options and history.get_config(record).question.issues == question.issues:
            options = () if history.is_withheld(record) else record.options  # combinations follow from the votes
            shown = Visibility(history, Reader(insider=True))
            issues = [shown.restrict_issue(issue) for issue in history.build_proposal(record).issues]
            return BallotPaper(issues, list(filter(shown.publish_option, options)))
    return BallotPaper(question.issues, ())


def build_ballot_form(history: RoomHistory, person: str) -> BallotForm:
    """Return the form on which a person marks the room's current options."""
    return BallotForm(history.get_config().question, build_ballot_paper(history).issues, person)


def find_twin_ratings(history: RoomHistory, person: str) -> Ratings:
    """Return the ratings on the latest ballot of a person's twin. There are none before it has cast one."""
    for count in reversed(history.rounds):
        if person in count.ballots:
            return count.ballots[person].index_ratings()
    return {}


def fill_ballot(history: RoomHistory, person: str | None, predicted: Ratings | None = None) -> list[BallotSection]:
    """Return a room's ballot with a person's own answers and their twin's suggestions, or blank if `person` is None.

    `predicted` takes the place of the twin's ballot, for somebody without a seat.
    """
    form = build_ballot_form(history, person or "")
    ruled_out = Visibility(history, Reader(person)).collect_ruled_out()
    if not person:
        return form.list_sections((), {}, ruled_out)

    ratings = find_twin_ratings(history, person) if predicted is None else predicted
    submissions = history.get_submissions()
    marks = list_standing_marks(person, submissions, ratings)
    own = OwnVote(person, submissions)
    settled = {target: own.drop_confirmed(target, rating) for target, rating in ratings.items()}
    return form.list_sections(marks, settled, ruled_out)


def check_version(history: RoomHistory, version: int | None) -> None:
    """Raise RequestError (409) if the room's options were edited since this `version` of its ballot. None passes."""
    if version not in (None, history.get_submissions().version):
        raise RequestError("The options have changed since you opened the ballot.", 409, "Vote on the latest one.")


def check_answer(history: RoomHistory, question: Question, answer: Submission) -> None:
    """Raise RequestError (409) if an answer favours an option that has gone since its question was asked.

    A refusal passes, because a veto stays with its time or label.
    """
    asked_about = history.consents.get_version(question.id)
    removed = history.consents.compare(asked_about, history.get_submissions().version).removed
    marks = answer.marks if isinstance(answer, CandidateAnswer) else ()
    if any(mark.is_in_favour and mark.target in removed for mark in marks):
        raise RequestError("The options have changed since you were asked.", 409, "Vote on the latest ballot.")


def check_filled(history: RoomHistory, person: str, predicted: Ratings | None) -> None:
    """Raise RequestError (409) if a person's ballot has a blank row, or no answer at all.

    `predicted` stands in for a ballot that their twin has yet to cast.
    """
    ratings = find_twin_ratings(history, person) or predicted or {}
    marks = list_standing_marks(person, history.get_submissions(), ratings)
    sections = build_ballot_form(history, person).list_sections(marks, ratings)
    rows = [row for section in sections for row in section.rows]

    if blank := [row.option.label for row in rows if row.is_blank]:
        raise RequestError(f"Your twin does not know your view on: {', '.join(blank)}.", 409, "Vote yourself.")
    if not any(row.answer or row.suggested for row in rows):
        raise RequestError("Your twin has filled in nothing that you could accept.", 409, "Vote yourself.")
