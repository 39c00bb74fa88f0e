"""What a room asks people: one question each, and only if the answer could change the result or make it firm.

A room knows a limit only by its evidence ID, so nothing here can name one.
"""

from collections.abc import Collection, Iterator, Sequence

from negotiation.poll.ballot_paper import LEAVE_TO_TWIN, NO, YES
from negotiation.poll.confirmations import derive_question_id
from negotiation.poll.winner import Ending, TallyInput, list_silent
from negotiation.shared.submissions import Submissions
from parley.issues import Issue
from parley.options import Option
from parley.rooms.outcomes import Question, QuestionKind
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import CandidateAnswer

_MAX_PLAIN_QUESTIONS = 3
_URGENCY: tuple[QuestionKind, ...] = ("unknown", "ballot", "opinion")


def select_questions(
    inputs: TallyInput,
    ending: Ending,
    required: Sequence[Question],
    unrated: Collection[str],
    delegating: set[str],
    submissions: Submissions,
) -> list[Question]:
    """Return the required questions, requests to mark ballots, and a few on availability or opinions: one per person.

    Args:
        inputs: The round's options and final ballots.
        ending: How it ends.
        required: The questions about hard limits.
        unrated: The people whose unknown ratings could change the result.
        delegating: Who leaves their ratings to their twin, and so gets only required questions.
        submissions: Those that the round includes.
    """
    config = inputs.config
    answered = submissions.answered_questions
    excused = {question.person for question in required} | delegating
    requests = [ask_to_mark(person) for person in sorted(unrated) if person not in excused]
    excused.update(unrated)

    found: list[Question] = []
    limit = max(0, _MAX_PLAIN_QUESTIONS - len(required))
    if ending.winner is not None:
        found += _ask_unknowns(inputs, ending.winner, submissions)
        found += _ask_opinions(inputs, inputs.unfilled_issues, config.question.participants)
    elif ending.outcome in ("no_opinion", "no_candidates") and not unrated:
        silent = list_silent(inputs) or config.question.participants
        issues = [*inputs.proposal.issues, *inputs.unfilled_issues]
        found += _ask_opinions(inputs, issues, silent)
        if config.wait_for_people:  # everybody's answer is useful
            limit = len(silent)

    askable = [question for question in found if question.person not in excused and question.id not in answered]
    others = keep_most_urgent(askable)
    return [*required, *requests, *others[:limit]]


def ask_to_mark(person: str) -> Question:
    """Build the request that a person mark their ballot. It names no option, and so says nothing about the count."""
    text = "Please mark your ballot. Your twin does not know your view of every option, and it could change the result."
    id = derive_question_id(person)
    return Question(id=id, person=person, kind="ballot", text=text, answers=(LEAVE_TO_TWIN,))


def keep_most_urgent(questions: Sequence[Question]) -> list[Question]:
    """Keep one question per person: on what is possible for them, else on their ballot, else on their opinion.

    The count that follows its answer asks the next.
    """
    kept: dict[str, Question] = {}
    for question in sorted(questions, key=lambda asked: _URGENCY.index(asked.kind)):
        kept.setdefault(question.person, question)
    return list(kept.values())


def _ask_opinions(inputs: TallyInput, issues: Sequence[Issue], people: Sequence[str]) -> Iterator[Question]:
    """Yield a question for each person's opinion on each issue.

    Rotate through people and issues, so that few questions cover as many of both as possible.
    """
    for turn in range(len(issues)):
        for place, person in enumerate(people):
            issue = issues[(turn + place) % len(issues)]
            yield _build_opinion_question(person, issue, inputs.config.question)


def _build_opinion_question(person: str, issue: Issue, asked: RoomQuestion) -> Question:
    return Question(
        id=derive_question_id(person, issue.name),
        person=person,
        kind="opinion",
        text=issue.ask_opinion(asked.text if len(asked.issues) == 1 else None),
        answers=issue.list_answers(),
        issue=issue.name,
    )


def _ask_unknowns(inputs: TallyInput, winner: Option, submissions: Submissions) -> Iterator[Question]:
    """Ask those whose twins cannot tell whether they are free: one "no" would rule the winner out."""
    answers = submissions.select(CandidateAnswer)
    answered = {(answer.person, *mark.target) for answer in answers for mark in answer.marks}

    for issue, candidate in inputs.proposal.list_parts(winner):
        for person in inputs.opinions.people:
            rating = inputs.opinions.find_rating(person, issue.name, candidate.id)
            is_open = rating and rating.unknowns and (person, issue.name, candidate.id) not in answered
            if is_open:
                subject = candidate.label if issue.judges_candidates else issue.name
                yield Question(
                    id=derive_question_id(person, issue.name, candidate.id),
                    person=person,
                    kind="unknown",
                    text=f"Is “{subject}” possible for you?",
                    answers=(YES, NO),
                    issue=issue.name,
                    candidate=candidate.id,
                )
