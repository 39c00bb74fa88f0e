"""Turn a twin's ideas into candidates."""

from collections.abc import Iterable

from actors.matching.constraints import assess_typed, list_open_constraints
from actors.matching.interface import MatchOption, MatchRequest, Screen, Suggestions
from parley.attributes import OptionAttributes
from parley.ballots import Candidate
from parley.text.foods import translate_food
from parley.text.words import list_content_words, stem


def build_candidate(label: str, attributes: OptionAttributes | None = None) -> Candidate:
    """Build a candidate whose ID is the same whoever proposes it, in the singular or the plural."""
    label = " ".join(label.split())
    return Candidate(
        id=_derive_id(label), label=label[:1].upper() + label[1:], attributes=attributes or OptionAttributes()
    )


def select_candidates(
    request: MatchRequest, issue: str, candidates: Iterable[Candidate], limit: int, screen: Screen
) -> Suggestions:
    """Keep the first `limit` candidates that are new and violate none of the person's constraints."""
    seen = {_derive_id(option.candidate.label) for option in request.options}
    selected: list[Candidate] = []
    for candidate in candidates:
        if len(selected) >= limit:
            break
        option = MatchOption(issue=issue, candidate=candidate)
        typed = assess_typed(request, option)
        screening = screen(request, option, list_open_constraints(request.profile, option, typed))
        is_new = seen.isdisjoint((candidate.id, _derive_id(candidate.label)))
        if is_new and all(each.status != "violated" for each in (*typed.checks, *screening.checks)):
            seen.add(candidate.id)
            selected.append(candidate)
    return Suggestions(candidates=tuple(selected))


def _derive_id(label: str) -> str:
    return ("-".join(map(stem, list_content_words(translate_food(label)))) or label.casefold())[:128]
