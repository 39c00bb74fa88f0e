"""Word the result of a plan, whose items are counted instead of its supporters."""

from typing import override

from negotiation.results.presenter import Presenter
from parley.public.verdicts import VerdictSummary
from parley.questions.plan import PlanIssue


class PlanPresenter(Presenter[PlanIssue]):
    """Says whether the plan is accepted. The review says who objects to what."""

    @override
    def reword(self, summary: VerdictSummary) -> VerdictSummary:
        decision = summary.decision
        if self.choice and not self.is_open:
            if self.choice.label == "no":
                decision = "The plan needs changes."
            elif self.verdict.is_firm and self.verdict.outcome == "decided":
                decision = "The plan is accepted."
        return summary.replace(decision=decision, works_for="", why=[each for each in summary.why if each != decision])
