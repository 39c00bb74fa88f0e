"""Shall we? A question that accepts or declines one subject."""

from collections.abc import Collection, Mapping
from typing import Literal, override

from parley.attributes import NonChoice, OptionAttributes
from parley.errors import RequestError
from parley.issues.base import OWN_ROW, BaseIssue, SubjectIssue
from parley.options import Candidate

_STANDARD_ANSWERS: dict[str, NonChoice | None] = {
    "abstain": "abstention",
    "abstention": "abstention",
    "neither": "none",
    "none of these": "none",
    "none of the above": "none",
}
"""The fixed answers of a ballot paper. Any other wording is typed by the LLM or by the planner."""

MOTION_ANSWERS: dict[str, NonChoice | None] = {"yes": None, "no": None, "maybe": "abstention", **_STANDARD_ANSWERS}


class YesNoIssue(SubjectIssue):
    """Whether to do one thing, its `subject`. Every candidate but "no" commits everybody to it."""

    kind: Literal["yes_no"] = "yes_no"
    candidates: tuple[Candidate, ...] = (Candidate(id="yes", label="yes"), Candidate(id="no", label="no"))

    @override
    def declines(self, candidate: Candidate) -> bool:
        """Return whether the candidate is the answer "no"."""
        return "no" in (candidate.id.casefold(), candidate.label.casefold())

    @override
    def check(self, participants: Collection[str]) -> None:
        """Raise RequestError (400) if the issue is invalid, or lacks the answer "yes" or "no"."""
        super().check(participants)
        if not {"yes", "no"} <= {candidate.label.casefold() for candidate in self.candidates}:
            raise RequestError(f"{self.name!r} cannot be answered with yes or no", what_to_do="leave its options out")

    @override
    def find_outcome(self, candidate: Candidate) -> Candidate:
        """Return the thing proposed, since the project's budget applies to that and not the word "yes"."""
        return self.find_subject(candidate)

    @override
    def list_ballot_rows(self, person: str, participants: Collection[str]) -> dict[str, Candidate]:
        """Return a row that shows the subject and scores "yes", and one for each answer such as "Abstain"."""
        shown = self.subject.replace(id=OWN_ROW)
        rows: dict[str, Candidate] = {}
        for answer in self.candidates:
            if "yes" in (answer.original.id, answer.original.label.casefold()):
                rows[answer.id] = shown
        return rows | {answer.id: answer for answer in self.candidates if not answer.is_choice}

    @property
    @override
    def decides_time(self) -> bool:
        """Always true: a motion settles whether something happens at all."""
        return True

    @property
    @override
    def is_reversible(self) -> bool:
        """Always true: the thing proposed can also be given up."""
        return True

    @override
    def _give_up(self, candidate: Candidate) -> Candidate:
        """Return the form that an answer or the subject takes if the question is about dropping something.

        The words must hold both for "Shall we cancel the karaoke?" and for "Shall we have satay?".
        """
        if self.declines(candidate):
            return candidate.give_up("no")
        if candidate == self.subject.original or candidate.label.casefold() == "yes":
            return candidate.give_up("doing without it")
        return super()._give_up(candidate)


def type_standard_answers[T: BaseIssue](issue: T, question: str) -> T | YesNoIssue:
    """Mark answers such as "Abstain", and turn a list with "yes" and "no" into a yes/no issue about `question`.

    Otherwise twins would check their limits against the word "yes".
    """
    is_motion = {"yes", "no"} <= {candidate.label.casefold() for candidate in issue.candidates}
    answers = MOTION_ANSWERS if is_motion else _STANDARD_ANSWERS
    if issue.subject_kind != "task":
        issue = issue.with_candidates(_type_answer(candidate, answers) for candidate in issue.candidates)

    if isinstance(issue, YesNoIssue):
        return issue.replace(subject=_add_details(issue.subject, issue))
    if not (issue.judges_candidates and is_motion):
        return issue
    subject = _add_details(Candidate(id="plan", label=f"{issue.name}: {question}"[:300]), issue)
    return YesNoIssue(name=issue.name, candidates=issue.candidates, goal=issue.goal, subject=subject)


def _add_details(subject: Candidate, issue: BaseIssue) -> Candidate:
    """Return the subject with the attributes, facts and time of the answer "yes". Twins judge the subject alone."""
    for yes in issue.candidates:
        if yes.label.casefold() == "yes":
            stated = yes.attributes.model_dump(exclude_defaults=True)
            stated["contains"] = tuple(dict.fromkeys((*yes.attributes.contains, *subject.attributes.contains)))
            facts = tuple(dict.fromkeys((*subject.facts, *yes.facts)))
            timed = yes if yes.start else subject
            return subject.with_attributes(**stated).replace(facts=facts, start=timed.start, end=timed.end)
    return subject


def _type_answer(candidate: Candidate, answers: Mapping[str, NonChoice | None]) -> Candidate:
    """Mark a candidate as an abstention or as "none of these" if it is one, and otherwise leave it as it is.

    An answer that chooses nothing has no time or price, even if the question states one for all options.
    """
    stands_for = candidate.attributes.stands_for or answers.get(candidate.label.casefold())
    if stands_for is None:
        return candidate
    return Candidate(id=candidate.id, label=candidate.label, attributes=OptionAttributes(stands_for=stands_for))
