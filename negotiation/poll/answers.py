"""What one person has told a poll themselves: marks, answers about limits, and what they leave to their twin."""

from collections.abc import Iterable
from copy import replace
from dataclasses import dataclass, field

from negotiation.room_state.limits import correct_verdict
from parley.options import MAX_RATING, NO_OPINION, Option, OptionList
from parley.rooms.public_poll import Answer
from parley.rooms.submissions import Left, LeftToTwin, LimitAnswered, Mark, Removed, Submission, Vote
from parley.rooms.verdicts import Breach, Verdict

RATINGS: dict[Answer, float] = {"yes": MAX_RATING, "if_need_be": 3.0, "no": 0.0}
NO_BELOW = 1.0
"""A lower rating refuses an option."""
_YES_FROM = 3.5
OWN_WORD = ""
"""In place of an evidence ID: the veto is the person's own No."""


@dataclass
class Answers:
    """One person's input, as far as it stands.

    Attributes:
        marks: Those of their latest vote, by option ID.
        accepted: The IDs of the options to which they said "Looks right".
        has_delegated: They leave it to their twin, whatever the options are.
        has_responded: They have voted or accepted their ballot, even if that no longer covers every option.
    """

    marks: dict[str, Mark] = field(default_factory=dict)
    limits: list[LimitAnswered] = field(default_factory=list)
    accepted: set[str] = field(default_factory=set)
    has_delegated: bool = False
    has_responded: bool = False

    def has_marked(self, option: str) -> bool:
        """Return whether they have marked the option with this ID, but not as neutral, like a favourite's rivals."""
        return option in self.marks and self.marks[option].rating != NO_OPINION

    def favours(self, option: str) -> bool:
        """Return whether they have marked the option with this ID above neutral."""
        return option in self.marks and self.marks[option].rating > NO_OPINION

    def refuses(self, option: str) -> bool:
        """Return whether they have marked the option with this ID No."""
        return option in self.marks and self.marks[option].rating < NO_BELOW

    def apply(self, verdict: Verdict, own_veto: Breach | None) -> Verdict:
        """Return their twin's verdict as it counts. A mark replaces it, except for limits that the twin learned later.

        Args:
            own_veto: What a No to this option is in any case, as it is to a time or a task.
        """
        verdict = correct_verdict(verdict, self.limits)
        mark = self.marks.get(verdict.option)
        if mark is None:
            return verdict

        verdict = replace(verdict, rating=mark.rating)
        if self.favours(mark.option):
            vetoes = [breach for breach in verdict.vetoes if breach.evidence_id not in mark.despite]
            doubts = [breach for breach in verdict.doubts if breach.evidence_id not in mark.despite]
            return replace(verdict, vetoes=vetoes, doubts=doubts, misses=())
        if not self.refuses(mark.option):
            return verdict

        vetoes = [*verdict.vetoes, *verdict.doubts]
        if not vetoes and (own_veto or mark.despite):
            vetoes = [own_veto or Breach(evidence_id=OWN_WORD)]
        return replace(verdict, vetoes=vetoes, doubts=())


def read_answers(given: Iterable[Submission]) -> Answers:
    """Replay one person's submissions, oldest first."""
    answers = Answers()
    for submission in given:
        match submission:
            case Vote(marks=marks, accepted=accepted):
                answers.marks = {mark.option: mark for mark in marks}
                answers.accepted.update(accepted)
                answers.limits = [
                    said for said in answers.limits if said.is_possible or not answers.favours(said.option)
                ]
            case LimitAnswered(question=question, option=option):
                answers.limits = [*(said for said in answers.limits if said.question != question), submission]
                if not submission.is_possible and answers.favours(option):
                    answers.marks[option] = replace(answers.marks[option], despite=())
            case LeftToTwin(options=None):
                answers.has_delegated = True
            case LeftToTwin(options=tuple(options)):
                answers.accepted.update(options)
            case Left() | Removed(discards_vetoes=True):
                answers = Answers()
            case Removed():
                answers = Answers(answers.marks, answers.limits)
        answers.has_responded |= isinstance(submission, Vote | LeftToTwin)
    return answers


def list_rows(listed: OptionList) -> tuple[Option, ...]:
    """Return the options of a list that are marked. On a motion that is "Yes" alone, from which "No" follows."""
    return listed.options[:1] if listed.is_motion else listed.options


def find_answer(rating: float | None) -> Answer | None:
    """Return a rating (0 to 5) in words. There are none for indifference, a mild dislike or an unknown rating."""
    if rating is None or NO_BELOW <= rating <= NO_OPINION:
        return None
    if rating < NO_BELOW:
        return "no"
    return "yes" if rating >= _YES_FROM else "if_need_be"
