"""Convert people's votes and answers into submissions."""

from collections.abc import Mapping, Sequence
from string import punctuation

from parley.errors import RequestError
from parley.issues import Issue
from parley.options import Candidate, Option
from parley.rooms.outcomes import Question, QuestionPart
from parley.rooms.question import format_option
from parley.rooms.submissions import BallotAccepted, CandidateAnswer, Mark, Submission, Vote

YES = "yes"
NO = "no"
LEAVE_TO_TWIN = "leave it to my twin"
SKIP = "go ahead without me"
"""The answer for items that may be there although the person cannot have them."""


class BallotPaper:
    """Converts votes and answers into submissions, resolving candidates and options by ID or label."""

    def __init__(self, issues: Sequence[Issue], options: Sequence[Option]) -> None:
        self.issues = issues
        self.options = options

    def parse_vote(self, person: str, chosen: str | None, scores: Mapping[str, float]) -> Vote:
        """Convert a person's own vote into a submission.

        Args:
            person: The voter's ID.
            chosen: The ID or label of their favourite, if any.
            scores: Scores from 0 to 5, by ID or label.

        Raises:
            RequestError: A name is unknown or ambiguous, or a score is for a combination (422).
        """
        marks = [] if chosen is None else self._resolve_marks(chosen)
        for name, score in scores.items():
            first, *more = self._resolve_marks(name)
            if more:
                raise RequestError(f"{name!r} combines several options.", 422, "Score each of them by itself.")
            marks.append(Mark(issue=first.issue, candidate=first.candidate, says="scored", score=score))
        return Vote(person=person, marks=tuple(marks))

    def parse_answer(self, question: Question, answer: str) -> Submission:
        """Convert an answer into a submission. Free text proposes comma-separated candidates.

        Raises:
            RequestError: It names nothing, or is not one of the question's fixed answers (422).
        """
        normalised = answer.strip().casefold()
        if question.answers and normalised not in {valid.casefold() for valid in question.answers}:
            raise RequestError(f"{answer!r} is not a valid answer.", 422, f"Use one of: {'; '.join(question.answers)}.")

        person = question.person
        id = question.id
        match question.kind:
            case "ballot":
                return BallotAccepted(person=person, question=id)
            case "unknown":
                return CandidateAnswer(person=person, question=id, marks=_mark_possibility(question, normalised))
            case _:
                return self._parse_opinion(question, answer)

    def _parse_opinion(self, question: Question, answer: str) -> CandidateAnswer:
        """Read an answer as the choice of a listed candidate, or else as new candidates separated by commas."""
        person = question.person
        id = question.id
        normalised = answer.strip().casefold()
        issues = [issue for issue in self.issues if issue.name == question.issue]
        listed = [candidate for issue in issues for candidate in issue.candidates]
        if normalised in {candidate.label.casefold() for candidate in listed}:
            marks = tuple(self._resolve_marks(f"{question.issue}: {normalised}"))
            return CandidateAnswer(person=person, question=id, marks=marks)

        labels = [part.strip()[:100] for part in answer.split(",")]
        named = tuple(Candidate(id=label.lower(), label=label) for label in labels if label.strip(punctuation))
        if not named:
            raise RequestError("This answer names nothing.", 422, "Give one or more options, separated by commas.")

        marks = tuple(Mark(issue=question.issue, candidate=candidate.id, says="chosen") for candidate in named)
        return CandidateAnswer(person=person, question=id, marks=marks, proposed={question.issue: named})

    def _find_option(self, name: str) -> Option | None:
        """Return the first option with this ID or label, or None."""
        wanted = name.strip().casefold()
        for option in self.options:
            if wanted in (option.id, format_option(option, self.issues).casefold()):
                return option
        return None

    def _resolve_marks(self, name: str) -> list[Mark]:
        """Return the marks that choose the option or the candidate with this ID or label.

        Raises:
            RequestError: The name is unknown or ambiguous (422).
        """
        option = self._find_option(name)
        if option:
            return [
                Mark(issue=choice.issue, candidate=candidate.id, says="chosen")
                for choice in option.choices
                for candidate in choice.candidates
            ]

        listed = [(issue.name, candidate) for issue in self.issues for candidate in issue.candidates]
        found = []
        for issue, candidate in listed:
            aliases = (candidate.id, candidate.label, candidate.original.label, f"{issue}: {candidate.label}")
            if name.strip().casefold() in map(str.casefold, aliases):
                found.append(Mark(issue=issue, candidate=candidate.id, says="chosen"))

        if len(found) != 1:
            names = "; ".join(f"{issue}: {candidate.label}" for issue, candidate in listed[:20])
            what_to_do = f"Give an option's id, or one of: {names}." if names else "Wait until the twins have proposed."
            problem = f"names {len(found)} options" if found else "is not on the ballot. The options may have changed"
            raise RequestError(f"{name!r} {problem}.", 422, what_to_do)
        return found


def format_refusal(part: QuestionPart) -> str:
    """Return the answer that rules out one of several parts of a question."""
    return f"not {part.label}"[:300].strip()


def _mark_possibility(question: Question, answer: str) -> tuple[Mark, ...]:
    """Convert an answer to "Is this possible for you?" into marks on the parts that it concerns."""
    if answer == SKIP:
        refusals = (Mark(issue=part.issue, candidate=part.candidate, says="scored", score=0) for part in question.parts)
        return (*_mark_possibility(question, YES), *refusals)

    says = "fine" if answer == YES else "impossible"
    if not question.parts:
        return (Mark(issue=question.issue, candidate=question.candidate, says=says),)
    return tuple(
        Mark(issue=part.issue, candidate=part.candidate, says=says, evidence=part.evidence)
        for part in question.parts
        if answer in (YES, NO, format_refusal(part).casefold())
    )
