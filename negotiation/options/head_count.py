"""Decide whether an event takes place, and who is booked for it."""

from typing import override

from negotiation.options.solver import Solver
from parley.options import Choice
from parley.outcomes import Outcome
from parley.questions.attendance import AttendanceIssue
from parley.rooms.submissions import MAX_SCORE


class AttendanceSolver(Solver[AttendanceIssue]):
    """The event takes place unless it misses its minimum, or the project's context has removed its "yes"."""

    is_decisive = True

    @override
    def solve(self) -> list[Choice]:
        answers = {each.id: each for each in self.issue.candidates}
        coming = sum(map(self._says_yes, self.opinions.people))
        takes_place = "yes" in answers and coming >= (self.issue.min_attendees or 0)
        return [self.issue.choose(answers["yes" if takes_place else "no"])]

    @override
    def judge_outcome(self) -> Outcome:
        """Nobody decides for anybody else, so one answer is a quorum."""
        return "decided" if self.opinions.voters else "no_quorum"

    @override
    def list_absent(self) -> set[str]:
        absent = set(self.opinions.proposal.participants)
        for person in filter(self._says_yes, self.opinions.people):
            stance = self.opinions.find_stance(person, self.issue.name, "yes")
            if stance and not stance.unknown_constraints:
                absent.discard(person)
        return absent

    def _says_yes(self, person: str) -> bool:
        return self.opinions.get_score(person, self.issue.name, "yes") == MAX_SCORE
