"""Show the median of a number or a date."""

from functools import cached_property
from typing import override

from negotiation.numbers.count import NumberCount
from negotiation.results.presenter import Presenter
from parley.figures import DATE, Figure, Median, describe_figures, to_quantity
from parley.public.pictures import NumberMark, NumberPicture
from parley.public.verdicts import VerdictSummary
from parley.questions.number import NumberIssue


class NumberPresenter(Presenter[NumberIssue]):
    """Draws a number line with the public figures, and says how the result follows from all of them."""

    @override
    def draw(self) -> NumberPicture | None:
        marks, median = list[NumberMark](), self._median
        for person in self.visibility.config.proposal.participants:
            marks += self._list_marks(person)
        if not (marks or self.choice):
            return None
        picture = NumberPicture(issue=self.issue.name, unit=self.issue.unit, marks=tuple(marks))
        if self.choice is None or median.amount is None:
            return picture
        result = to_quantity(median.amount, self.issue.unit)
        return picture.replace(result=result, label=self.choice.label, is_rounded=median.is_rounded)

    @override
    def reword(self, summary: VerdictSummary) -> VerdictSummary:
        why = [each for each in summary.why if each != self.issue.counting_note]
        if len(self.visibility.config.proposal.issues) > 1:
            return summary.replace(next_step=self._suggest_next_step()) if self._median.is_blocked else summary
        summary = summary.replace(why=why, for_you=self._describe_own())
        if self.choice or self.verdict.outcome == "no_quorum":
            return summary
        decision = summary.decision if self.is_open else "Nothing was decided."
        return summary.replace(decision=decision, next_step=self._suggest_next_step())

    @override
    def describe_lead(self) -> str:
        if len(self.visibility.config.proposal.issues) > 1:
            return ""
        return f"So far: {self.choice.label}." if self.choice else "There is no result yet."

    @override
    def write_note(self) -> str:
        if len(self.visibility.config.proposal.issues) > 1:
            return f"“{self.issue.name}”: {self._explain()}"
        return self._explain()

    def _explain(self) -> str:
        median = self._median
        limits = "people's hard limits" if median.moved_by == "people" else "the limits of the question and the project"
        if median.is_blocked:
            rounding = " Secret limits are rounded to the safe side, so the exact ones may still overlap."
            return f"No {self._noun} is within all {limits}.{rounding if median.is_rounded else ''}"
        if median.amount is None:
            return f"Nobody has given a {self._noun} yet, and twins do not guess one."
        if self.choice is None:
            return "The median could not be adopted."
        middle = self._describe_median()
        sentence = f"It is as near to {middle} as {limits} allow." if median.moved_by else f"It is {middle}."
        if not median.is_rounded:
            return sentence
        scale = "to a Monday" if self.issue.unit == DATE else "to a coarse scale"
        return f"{sentence} Secret answers were rounded {scale} first, so it need not be anybody's own {self._noun}."

    def _describe_median(self) -> str:
        count = self._median.values
        if self.visibility.config.is_secret:
            return f"the median of people's own {self._noun}s"
        if count == 1:
            return f"the only {self._noun} that was given"
        lower = "earlier" if self.issue.unit == DATE else "lower"
        rule = "" if count % 2 else f" (the {lower} of the middle two)"
        return f"the median of {count} people's own {self._noun}s{rule}"

    def _suggest_next_step(self) -> str:
        if self._median.is_blocked and self._median.moved_by == "question":
            return "The organiser can change the range, or the project's context."
        if self._median.amount is not None and self.verdict.outcome == "all_vetoed":
            return "Whoever cannot accept it can give their limit on their ballot."
        if not self._median.is_blocked:
            return f"Give your own {self._noun} on your ballot, with any hard limit."
        if self._median.is_rounded and not self.visibility.config.is_secret:
            return "Anybody can loosen their limit on their ballot, or show it so that it counts exactly."
        return "Anybody can loosen their limit on their ballot."

    def _describe_own(self) -> str:
        person = self.visibility.reader.person or ""
        if person not in self.visibility.config.proposal.participants:
            return ""
        figures = [each for each in self._count.list_figures(person, self.issue) if each.is_certain]
        counted, sentences = describe_figures(figures), []
        if not any(each.role == "value" for each in figures):
            sentences.append(f"No {self._noun} of yours is counted.")
        if counted:
            rounding = "" if all(each.is_public for each in figures) else " (rounded where it is secret)"
            sentences.append(f"Counted for you: {counted}{rounding}.")
        if any(each.person == person for each in self.verdict.pending):
            sentences.append("It needs your confirmation: please answer the room's question.")
        return " ".join(sentences)

    def _list_marks(self, person: str) -> list[NumberMark]:
        marks = []
        for figure in self._count.list_figures(person, self.issue):
            if figure.amount is not None and figure.is_certain and self._shows(person, figure):
                at = to_quantity(figure.amount, self.issue.unit)
                marks.append(NumberMark(person=person, role=figure.role, at=at, label=figure.describe()))
        return marks

    def _shows(self, person: str, figure: Figure) -> bool:
        """A twin's figure is shown only while its person still allows the words that state it."""
        visibility = self.visibility
        if not figure.is_public:
            return False
        if figure.evidence_id in visibility.submissions:
            return visibility.shows_votes
        return visibility.is_open(person) and figure.evidence_id in visibility.get_permissions(person).usable

    @property
    def _noun(self) -> str:
        return "date" if self.issue.unit == DATE else "value"

    @property
    def _median(self) -> Median:
        return self.visibility.record.medians.get(self.issue.name, Median(issue=self.issue.name))

    @cached_property
    def _count(self) -> NumberCount:
        return NumberCount(self.history, self.visibility.record)
