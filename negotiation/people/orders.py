"""A person's own order of a ranking's items. It is stored as marks, so that it follows the items through edits."""

from collections.abc import Iterable, Mapping, Sequence

from parley.ballots import SealedStance
from parley.errors import RequestError
from parley.profile.decisions import NOT_CHOSEN_SCORE
from parley.questions import Issue
from parley.rooms.submissions import MAX_SCORE, Mark


def mark_order(issue: Issue, order: Sequence[str]) -> list[Mark]:
    """Convert IDs or labels, best first, to marks with falling scores. Last place is no refusal.

    Raises:
        RequestError: An item is unknown or repeated, or there are fewer than two (422).
    """
    known = {each.label.casefold(): each.id for each in issue.candidates}
    known |= {each.id: each.id for each in issue.candidates}
    advice = f"List two or more of these, best first: {'; '.join(each.label for each in issue.candidates)}."
    ids: list[str] = []
    for name in order:
        id = known.get(name) or known.get(name.strip().casefold())
        if id is None or id in ids:
            raise RequestError(f"{name!r} is not on the ballot, or is listed twice.", 422, advice)
        ids.append(id)
    if len(ids) < 2:
        raise RequestError("An order needs at least two items.", 422, advice)
    step = (MAX_SCORE - NOT_CHOSEN_SCORE) / (len(ids) - 1)
    scores = {id: round(MAX_SCORE - index * step, 3) for index, id in enumerate(ids)}
    return [Mark(issue=issue.name, candidate=id, says="ranked", score=score) for id, score in scores.items()]


def list_order(issue: str, marks: Iterable[Mark]) -> tuple[str, ...]:
    """Return the IDs of the candidates that the marks rank in the issue with this name, best first."""
    ranked = [mark for mark in marks if mark.issue == issue and mark.says == "ranked"]
    return tuple(mark.candidate for mark in sorted(ranked, key=lambda mark: -mark.score))


def suggest_order(issue: Issue, stances: Mapping[tuple[str, str], SealedStance]) -> tuple[str, ...]:
    """Return the IDs of a ranking's items on which a twin's `stances` are clear, best first."""
    clear = [stance for (name, _), stance in stances.items() if name == issue.name and stance.is_clear]
    ranked = sorted(clear, key=lambda each: -each.score)
    return tuple(each.option for each in ranked) if issue.is_ordered else ()
