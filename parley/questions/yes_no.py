"""Shall we? A question that accepts or declines one subject."""

from collections.abc import Collection
from typing import Literal, override

from parley.errors import RequestError
from parley.options import Candidate
from parley.questions.base import OWN_ROW, BaseIssue, SubjectIssue


class Motion(SubjectIssue):
    """A subject to accept or decline. Every candidate but "no" commits everybody to it."""

    candidates: tuple[Candidate, ...] = (Candidate(id="yes", label="yes"), Candidate(id="no", label="no"))

    @override
    def declines(self, candidate: Candidate) -> bool:
        return "no" in (candidate.id.casefold(), candidate.label.casefold())

    @override
    def check(self, participants: Collection[str]) -> None:
        super().check(participants)
        if not {"yes", "no"} <= {candidate.label.casefold() for candidate in self.candidates}:
            raise RequestError(f"{self.name!r} cannot be answered with yes or no", what_to_do="leave its options out")

    @override
    def find_outcome(self, candidate: Candidate) -> Candidate:
        return self.subject

    @override
    def list_ballot_rows(self, person: str, participants: Collection[str]) -> dict[str, Candidate]:
        shown = self.subject.replace(id=OWN_ROW)
        return {each.id: shown for each in self.candidates if "yes" in (each.id, each.label.casefold())}

    @property
    @override
    def decides_time(self) -> bool:
        return True


class YesNoIssue(Motion):
    """Whether to do one thing, which is its `subject`."""

    kind: Literal["yes_no"] = "yes_no"


def recognise_yes_no[T: BaseIssue](issue: T, question: str) -> T | YesNoIssue:
    """Turn a list that includes "yes" and "no" into a yes/no issue about `question`. Return other issues as they are.

    Otherwise twins would check their constraints against the word "yes".
    """
    labels = {candidate.label.casefold() for candidate in issue.candidates}
    if not (issue.judges_candidates and {"yes", "no"} <= labels):
        return issue
    subject = Candidate(id="plan", label=f"{issue.name}: {question}"[:300])
    return YesNoIssue(name=issue.name, candidates=issue.candidates, attendees=issue.attendees, subject=subject)
