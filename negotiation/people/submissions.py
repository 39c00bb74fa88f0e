"""Submissions to a room: votes, answers, corrections, recounts and cancellations."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Literal

from pydantic import Field

from parley.errors import RequestError
from parley.options import Candidate, Option
from parley.outcomes import Question, QuestionPart
from parley.proposals import format_option
from parley.questions import Issue
from parley.records import Value

MAX_SCORE = 5.0
YES, NO = "yes", "no"
SIGNED_KINDS = ("vote", "join", "leave", "optional", "required")
"""The submissions whose person is shown even if their ballot is secret."""


class Mark(Value):
    """A person's input on one candidate: `chosen` over the others, `scored`, `fine` or `impossible`."""

    issue: str
    candidate: str
    says: Literal["chosen", "scored", "fine", "impossible"]
    score: float = MAX_SCORE
    evidence: tuple[str, ...] = Field(default=(), exclude_if=lambda ids: not ids)  # see `QuestionPart`
    outdated: bool = Field(default=False, exclude=True)  # the candidate has been edited since
    despite: str = Field(default="", exclude_if=lambda despite: not despite)  # only in events of earlier versions


class Submission(Value):
    """The payload of a `submission` event.

    A later vote, or answer to the same question, replaces the earlier.

    `memory` means that the profile of `person` changed. `understanding` corrects the `issues`, or confirms them if
    empty. `context` means that the project's context changed. `join` and `leave` add and remove `person`, and `expect`
    changes the number of people that the room expects. `optional` and `required` say whether `person` has to attend.
    `retry` follows a `BookingConflict`.
    """

    kind: Literal[
        "vote", "answer", "understanding", "memory", "context", "recount", "cancel", "join", "leave", "expect",
        "optional", "required", "retry",
    ]  # fmt: skip
    person: str | None = None
    name: str = Field(default="", exclude_if=lambda name: not name)  # of the person who joins
    optional: bool = Field(default=False, exclude_if=lambda optional: not optional)  # likewise
    expected: int | None = Field(default=None, exclude_if=lambda expected: expected is None)
    marks: tuple[Mark, ...] = ()
    scores: Mapping[str, float] = Field(default_factory=dict)  # of whole options, by id
    question: str = ""  # the ID of the answered question
    approves: bool | None = None  # of the twin's vote
    confirms: bool | None = Field(default=None, exclude_if=lambda answer: answer is None)  # a term or a change
    proposed: Mapping[str, tuple[Candidate, ...]] = Field(default_factory=dict)  # for open issues
    issues: tuple[Issue, ...] = ()
    outdated: bool = Field(default=False, exclude=True)  # see `mark_outdated`


def mark_outdated(submissions: Mapping[str, Submission], issues: Sequence[Issue]) -> dict[str, Submission]:
    """Flag the votes and answers whose candidates were edited later. Their scores count, but they lift no veto.

    Args:
        submissions: By journal ID, oldest first.
        issues: The issues with which the room opened.
    """
    marked: dict[str, Submission] = {}
    for id, submission in submissions.items():
        if submission.issues and submission.issues != issues:
            marked = {key: _apply_edit(earlier, issues, submission.issues) for key, earlier in marked.items()}
            issues = submission.issues
        marked[id] = submission
    return marked


def _apply_edit(submission: Submission, before: Sequence[Issue], after: Sequence[Issue]) -> Submission:
    marks = []
    for mark in submission.marks:
        is_edited = _find_marked(mark, before) != _find_marked(mark, after)
        marks.append(mark.model_copy(update={"outdated": True}) if is_edited else mark)
    outdated = bool(submission.scores) or any(mark.outdated for mark in marks)
    return submission.model_copy(update={"marks": tuple(marks), "outdated": outdated})


def _find_marked(mark: Mark, issues: Sequence[Issue]) -> Issue | None:
    """Return the mark's issue without the other candidates."""
    for issue in issues:
        if issue.name == mark.issue:
            candidates = tuple(each for each in issue.candidates if each.id == mark.candidate)
            return issue.model_copy(update={"candidates": candidates})
    return None


def has_confirmed_context(submissions: Iterable[Submission]) -> bool:
    """Return whether the planner has reviewed the room since the project's context last changed."""
    return [each.kind for each in submissions if each.kind in ("understanding", "context")][-1:] == ["understanding"]


class BallotPaper:
    """Converts votes and answers into submissions, resolving candidates and options by ID or label."""

    def __init__(self, issues: Sequence[Issue], options: Sequence[Option]) -> None:
        self.issues, self.options = issues, options
        self._marks: dict[str, list[Mark]] = {}  # by name; imported votes repeat each name many times

    def parse_vote(self, person: str, chosen: str | None, scores: Mapping[str, float]) -> Submission:
        """Convert a person's own vote into a submission.

        Args:
            person: The voter's ID.
            chosen: The ID or label of their favourite, if any.
            scores: Scores from 0 to 5, by ID or label.

        Raises:
            RequestError: A name is unknown or ambiguous (422).
        """
        marks = [] if chosen is None else self._resolve_marks(chosen)
        option_scores: dict[str, float] = {}
        for name, score in scores.items():
            first, *more = self._resolve_marks(name)
            if more and (option := self._find_option(name)) is not None:
                option_scores[option.id] = score
            else:
                marks.append(first.model_copy(update={"says": "scored", "score": score}))
        return Submission(kind="vote", person=person, marks=tuple(marks), scores=option_scores)

    def parse_answer(self, question: Question, answer: str) -> Submission:
        """Convert an answer into a submission. Free text proposes comma-separated candidates.

        Raises:
            RequestError: The question has fixed answers and this is not one of them (422).
        """
        normalised = answer.strip().casefold()
        if question.answers and normalised not in {each.casefold() for each in question.answers}:
            raise RequestError(f"{answer!r} is not a valid answer.", 422, f"Use one of: {'; '.join(question.answers)}.")
        submission = Submission(kind="answer", person=question.person, question=question.id)
        if question.kind == "approval":
            return submission.model_copy(update={"approves": normalised == YES})
        if question.kind in ("claim", "commitment", "change"):
            return submission.model_copy(update={"confirms": normalised == YES})
        if question.kind == "proposal":
            (part,) = question.parts
            proposed = {part.issue: (Candidate(id=part.candidate, label=part.label),)} if normalised == YES else {}
            return submission.model_copy(update={"proposed": proposed})
        if question.kind == "unknown":
            return submission.model_copy(update={"marks": _mark_possibility(question, normalised)})
        listed = (each for issue in self.issues if issue.name == question.issue for each in issue.candidates)
        if normalised in {each.label.casefold() for each in listed}:
            return submission.model_copy(
                update={"marks": tuple(self._resolve_marks(f"{question.issue}: {normalised}"))}
            )
        labels = [label for part in answer.split(",") if (label := part.strip()[:100])]
        named = tuple(Candidate(id=label.lower(), label=label) for label in labels)
        marks = tuple(Mark(issue=question.issue, candidate=each.id, says="chosen") for each in named)
        return submission.model_copy(update={"marks": marks, "proposed": {question.issue: named}})

    def _find_option(self, name: str) -> Option | None:
        wanted = name.strip().casefold()
        return next((o for o in self.options if wanted in (o.id, format_option(o, self.issues).casefold())), None)

    def _resolve_marks(self, name: str) -> list[Mark]:
        if name not in self._marks:
            self._marks[name] = self._find_marks(name)
        return list(self._marks[name])

    def _find_marks(self, name: str) -> list[Mark]:
        if (option := self._find_option(name)) is not None:
            return [
                Mark(issue=c.issue, candidate=one.id, says="chosen") for c in option.choices for one in c.candidates
            ]
        listed = [(issue.name, each) for issue in self.issues for each in issue.candidates]
        found = [
            Mark(issue=issue, candidate=each.id, says="chosen")
            for issue, each in listed
            if name.strip().casefold() in map(str.casefold, (each.id, each.label, f"{issue}: {each.label}"))
        ]
        if len(found) != 1:
            names = "; ".join(f"{issue}: {each.label}" for issue, each in listed[:20])
            what_to_do = f"Give an option's id, or one of: {names}." if names else "Wait until the twins have proposed."
            raise RequestError(f"{name!r} names {len(found) or 'no'} options of this room.", 422, what_to_do)
        return found


def format_refusal(part: QuestionPart) -> str:
    """Return the answer that rules out one of several parts of a question."""
    return f"not {part.label}"[:300].strip()


def _mark_possibility(question: Question, answer: str) -> tuple[Mark, ...]:
    says = "fine" if answer == YES else "impossible"
    if not question.parts:
        return (Mark(issue=question.issue, candidate=question.candidate, says=says, despite=question.despite),)
    return tuple(
        Mark(issue=part.issue, candidate=part.candidate, says=says, evidence=part.evidence)
        for part in question.parts
        if answer in (YES, NO, format_refusal(part).casefold())
    )
