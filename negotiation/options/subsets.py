"""Decide a subset issue, such as a menu, item by item.

If more items are wanted than there are seats, sequential proportional approval (Thiele, 1895) selects them: people who
are already served weigh less, so that a minority gets something too.
"""

from collections import Counter
from collections.abc import Mapping, Sequence

from negotiation.options.opinions import Opinions
from parley.ballots import NO_OPINION, Candidate, Issue
from parley.outcomes import Member

DEFAULT_SEATS = 10

_OPINION_MARGIN = 0.25  # Scores closer than this to neutral are neither support nor opposition.


def select_members(issue: Issue, opinions: Opinions) -> tuple[Member, ...]:
    """Mark each candidate of a subset issue as in, optional or out, sorted by ID.

    A vetoed item is never in. The next best items fill any requested seats, or one seat of an empty set.
    """
    members = [_assess_member(issue, each, opinions) for each in sorted(issue.candidates, key=lambda each: each.id)]
    wanted = [each for each in members if each.status == "in"]
    selected = _select_proportionally(wanted if issue.personal else _add_minority_favourites(wanted, members), issue)
    for each in sorted((each for each in members if not each.vetoed_by), key=_sum_net_score, reverse=True):
        if len(selected) < (issue.seats or 1) and _is_affordable({*selected, each.id}, issue):
            selected.add(each.id)
    if issue.seats is None and not issue.personal:
        selected = _add_acceptable_items(selected, members, issue)
    unselected = {"in": "optional", "optional": "optional"} if issue.seats is None else {}
    return tuple(
        each.model_copy(update={"status": "in" if each.id in selected else unselected.get(each.status, "out")})
        for each in members
    )


def _assess_member(issue: Issue, candidate: Candidate, opinions: Opinions) -> Member:
    stances = {
        person: opinions.find_stance(person, issue.name, candidate.id) for person in opinions.list_attendees(issue)
    }
    scores = {person: 0.0 if each.veto else each.score for person, each in stances.items() if each and each.is_opinion}
    vetoers = opinions.list_vetoers(issue, candidate.id)
    supporters = len(_list_supporters(scores))
    against = len({*vetoers, *(person for person, score in scores.items() if score <= NO_OPINION - _OPINION_MARGIN)})
    if supporters and against and issue.personal:
        status = "optional"
    elif vetoers or not supporters or supporters < against:
        status = "out"
    else:
        status = "in" if supporters > against else "optional"
    return Member(
        issue=issue.name,
        id=candidate.id,
        label=candidate.label,
        status=status,
        contested=bool(supporters and against),
        scores=scores,
        vetoed_by=vetoers,
    )


def _add_minority_favourites(wanted: Sequence[Member], members: Sequence[Member]) -> list[Member]:
    """For each person who likes none of `wanted`, add the most popular item that they do like."""
    added: dict[str, Member] = {}
    for person in sorted({supporter for each in members for supporter in _list_supporters(each.scores)}):
        liked = [each for each in members if person in _list_supporters(each.scores) and not each.vetoed_by]
        if liked and not any(each in wanted for each in liked):
            best = max(liked, key=_sum_net_score)
            added[best.id] = best
    return [*wanted, *added.values()]


def _add_acceptable_items(selected: set[str], members: Sequence[Member], issue: Issue) -> set[str]:
    """For each person who scores every selected item 0, add the item that they score highest."""
    for person in sorted({person for each in members for person in each.scores}):
        own = {
            each.id: (each.scores.get(person, NO_OPINION), _sum_net_score(each))
            for each in members
            if not each.vetoed_by
        }
        possible = [id for id, (score, _) in own.items() if score and _is_affordable({*selected, id}, issue)]
        if possible and selected.isdisjoint(possible):
            selected = {*selected, max(possible, key=own.__getitem__)}
    return selected


def _list_supporters(scores: Mapping[str, float]) -> list[str]:
    return [person for person, score in scores.items() if score >= NO_OPINION + _OPINION_MARGIN]


def _sum_net_score(member: Member) -> float:
    return round(sum(score - NO_OPINION for score in member.scores.values()), 9)


def _is_affordable(ids: set[str], issue: Issue) -> bool:
    return issue.budget is None or sum(each.price or 0 for each in issue.candidates if each.id in ids) <= issue.budget


def _select_proportionally(wanted: Sequence[Member], issue: Issue) -> set[str]:
    served, selected = Counter[str](), set[str]()

    def gain(member: Member) -> float:
        return round(sum((score - NO_OPINION) / (1 + served[who]) for who, score in member.scores.items()), 9)

    for _ in range(issue.seats or DEFAULT_SEATS):
        affordable = (
            each for each in wanted if each.id not in selected and _is_affordable({*selected, each.id}, issue)
        )
        if (best := max(affordable, key=gain, default=None)) is None:
            break
        selected.add(best.id)
        served.update(_list_supporters(best.scores))
    return selected
