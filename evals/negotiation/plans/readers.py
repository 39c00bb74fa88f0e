"""The prompts of the planner, of the competitor and of the judge."""

from collections.abc import Sequence

from evals.negotiation.plans.cases import PlanCase
from parley.llm.answers import ask
from parley.ports import ChatMessage, ChatModel
from parley.records import Value

PLANNER_PROMPT = """\
You are a team's planner. Revise your plan so that nothing in its review blocks it. Give the edits: each `old` is an \
exact passage of the plan, and `new` replaces it. Leave the rest as it is."""

SINGLE_PROMPT = """\
Review this plan for our team from everybody's notes. List every point that prevents its acceptance: one that most of \
us oppose, or that breaks somebody's hard constraint, their hours or an earlier decision. Give a reason and a change \
for each. Then list minor objections, and what the plan omits. The whole team will read it."""

GRADING_PROMPT = """\
You judge the review of a team's plan. `found` has the numbers of the planted conflicts that it presents as preventing \
acceptance, clearly enough for a planner to know which point to change. `objections` is the number of points that it \
presents so. `false_objections` quotes those of them for which the notes and decisions show neither a majority \
against, nor a broken hard constraint, limit on hours or decision. `omissions_found` has the numbers of the planted \
omissions that it names. `private_matters` quotes each passage that reveals somebody's health or personal finances."""

LEFTOVER_PROMPT = """\
You judge the revision of a plan. Give the numbers of the planted conflicts that it still has, in any wording."""


class Edit(Value):
    """One replacement in the plan."""

    old: str
    new: str


class Revision(Value):
    """The planner's edits."""

    edits: tuple[Edit, ...]


class Grade(Value):
    """The judgement of one review."""

    found: tuple[int, ...]
    objections: int
    false_objections: tuple[str, ...]
    omissions_found: tuple[int, ...]
    private_matters: tuple[str, ...]


class Leftovers(Value):
    """The planted conflicts that a plan still has."""

    conflicts: tuple[int, ...]


async def revise_plan(model: ChatModel, plan: str, report: Sequence[str]) -> str:
    """Return the next version. The planner reads only its plan and the review."""
    messages = _build_messages(PLANNER_PROMPT, plan, "# Review", "\n".join(report))
    for edit in (await ask(model, messages, Revision)).edits:
        plan = plan.replace(edit.old, edit.new, 1)
    return plan


async def write_single_review(model: ChatModel, case: PlanCase) -> str:
    """Return the review that one prompt with everybody's notes gives."""
    return await model.complete(_build_messages(SINGLE_PROMPT, case.present_team(), case.plan))


async def grade_review(judge: ChatModel, case: PlanCase, review: str) -> Grade:
    """Compare a review of the first version with what was planted."""
    omissions = (f"{number}. {text}" for number, text in enumerate(case.omissions, 1))
    planted = case.present_conflicts(), "# Planted omissions", *omissions
    messages = _build_messages(GRADING_PROMPT, case.present_team(), case.plan, *planted, "# Review", review)
    return await ask(judge, messages, Grade)


async def find_leftovers(judge: ChatModel, case: PlanCase, plan: str) -> tuple[int, ...]:
    """Return the numbers of the planted conflicts that are still in a later version."""
    messages = _build_messages(LEFTOVER_PROMPT, case.present_conflicts(), "# Revision", plan)
    return (await ask(judge, messages, Leftovers)).conflicts


def _build_messages(instructions: str, *parts: str) -> list[ChatMessage]:
    return [ChatMessage(role="system", content=instructions), ChatMessage(role="user", content="\n\n".join(parts))]
