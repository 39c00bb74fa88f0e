"""Word the result of a plan, whose items are counted instead of its supporters."""

from parley.public.verdicts import VerdictSummary
from parley.results import Result


def reword_for_plan(summary: VerdictSummary, verdict: Result, *, is_open: bool) -> VerdictSummary:
    """Say whether the plan is accepted, unless the room `is_open`. The review says who objects to what."""
    decision = summary.decision
    if verdict.winner and not is_open:
        if verdict.winner.label == "no":
            decision = "The plan needs changes."
        elif verdict.is_firm and verdict.outcome == "decided":
            decision = "The plan is accepted."
    return summary.replace(decision=decision, works_for="", why=[each for each in summary.why if each != decision])
