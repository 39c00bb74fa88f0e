"""Set and describe the goal of an issue: whether the group picks what it wants, or what it gives up."""

from collections.abc import Sequence

from parley.errors import RequestError
from parley.issues import Issue
from parley.options import Goal

_ASSUMED = {
    "choice": "Assumed: the best-liked option wins.",
    "subset": "Assumed: the best-liked options win.",
    "yes_no": "Assumed: whoever likes what the question names says yes.",
}
_REVERSED = {
    "subset": "This decides what to drop: the least-liked options go.",
    "yes_no": "Here, yes means doing without what the question names.",
}


def apply_goal(issues: Sequence[Issue], goal: Goal | None) -> tuple[Issue, ...]:
    """Return the issues with their goal set: whether the group takes the winner or gives it up.

    Args:
        goal: For the whole question. Dates are given up only if nothing else can be. None keeps each issue's own.

    Raises:
        RequestError: Nothing can be given up (400).
    """
    if goal != "give_up":
        return tuple(issue.with_goal(goal or issue.goal) for issue in issues)

    reversible = [issue for issue in issues if issue.is_reversible]
    if not reversible:
        raise RequestError("this question lists nothing that could be dropped", what_to_do="list the options first")
    reversed_issues = list(filter(_depends_on_taste, reversible)) or reversible
    return tuple(issue.with_goal(goal if issue in reversed_issues else issue.goal) for issue in issues)


def describe_assumption(issues: Sequence[Issue], *, is_guessed: bool) -> str:
    """Return one line on what winning means, or "" if that goes without saying.

    Args:
        is_guessed: Twins' tastes count, and the question was read or judged without an LLM.
    """
    given_up = [issue for issue in issues if issue.goal == "give_up"]
    if given_up and len(issues) > 1:
        names = ", ".join(f"“{issue.name}”" for issue in given_up)
        return f"For {names}, what is liked least is dropped."
    if given_up:
        return _REVERSED.get(given_up[0].kind, "This decides what to drop: the least-liked option goes.")

    for issue in issues:
        if is_guessed and _depends_on_taste(issue):
            return _ASSUMED[issue.kind]
    return ""


def _depends_on_taste(issue: Issue) -> bool:
    """Return whether likes and dislikes decide an issue: a choice, a set or a yes/no that is not only about times."""
    subjects = [subject.original for subject in issue.list_subjects() if subject.is_choice]
    are_times = bool(subjects) and all(subject.is_only_a_time(issue.subject_kind) for subject in subjects)
    return issue.kind in _ASSUMED and not are_times
