"""Turn a twin's ideas into candidates."""

from collections.abc import Iterable

from parley.candidates import derive_candidate_id
from parley.matching import MatchOption, MatchRequest, Screen, Suggestions, assess_typed, list_open_constraints
from parley.options import Candidate


def select_candidates(
    request: MatchRequest, issue: str, candidates: Iterable[Candidate], limit: int, screen: Screen
) -> Suggestions:
    """Keep the first `limit` candidates that are new and violate none of the person's constraints.

    Args:
        request: The person's profile and the options that already exist.
        issue: The name of the issue that the candidates are for.
        screen: Checks an option against the constraints that the typed checks, such as time and price, leave open.
    """
    seen = {derive_candidate_id(option.candidate.label) for option in request.options}
    selected: list[Candidate] = []
    for candidate in candidates:
        if len(selected) >= limit:
            break
        option = MatchOption(issue=issue, candidate=candidate)
        typed = assess_typed(request, option)
        screening = screen(request, option, list_open_constraints(request.profile, option, typed))
        is_new = seen.isdisjoint((candidate.id, derive_candidate_id(candidate.label)))
        if is_new and all(each.status != "violated" for each in (*typed.checks, *screening.checks)):
            seen.add(candidate.id)
            selected.append(candidate)
    return Suggestions(candidates=tuple(selected))
